"""The memory tools: remember, amend, recall and forget."""

import re
from collections.abc import Sequence

from agent_app.approvals.tool import MACHINE, Arguments, Tool, takes, tool
from agent_app.errors import ToolFailed
from agent_app.memory.amendments import amended, correction_in, dictated, has_same_subject
from agent_app.memory.corrections import corrects
from agent_app.memory.facts import Memory
from agent_app.memory.relevance import Question
from agent_app.memory.rows import Remembered
from agent_app.records import Caller, Recalled, ToolResult
from fleet.base.messages import fold, translate, word_pattern

_TEXT = takes({"text": {"type": "string", "minLength": 1, "maxLength": 4000}}, "text")
_NUMBER = re.compile(rf"(?:{word_pattern('words-number')} *)?#?([0-9]{{1,15}})", re.IGNORECASE)
_ONE = takes({"machine": MACHINE}, "machine")
_PLACE = re.compile(rf"\b{word_pattern('words-places')}\b", re.IGNORECASE)
_LOOKED_AT = 12
_RECALLED = 5

Fact = Recalled | Remembered


def make_tools(memory: Memory) -> list[Tool]:
    """Build the memory tools, which modify only the agent's own memory."""

    @tool(_TEXT)
    async def remember(arguments: Arguments, caller: Caller) -> ToolResult:
        """Remember a fact that the owner says."""
        _require_untainted(caller)
        new = dictated(arguments["text"]) or arguments["text"]
        near = await memory.search(new, limit=_LOOKED_AT, kinds=["fact"])
        if known := next((m for m in near if m.text.strip() == new.strip()), None):
            text = translate("memory-saved", caller.language, fact=known.text)
            return ToolResult(ok=True, text=text, data={"memory": known.id})
        return await _store(memory, new, next(iter(outdated_by(new, near)), None), caller)

    @tool(_TEXT)
    async def amend_memory(arguments: Arguments, caller: Caller) -> ToolResult:
        """Correct a remembered fact. The text is the owner's correction, word for word."""
        _require_untainted(caller)
        said = arguments["text"]
        newest = await memory.listing(kind="fact", limit=_LOOKED_AT)
        told = [each for each in newest if each.source == _source(caller)]
        if not (found := await _amendment(memory, said, *told[:1])):
            raise ToolFailed(translate("memory-not-amended", caller.language))
        return await _store(memory, *found, caller)

    @tool(_TEXT)
    async def recall(arguments: Arguments, caller: Caller) -> ToolResult:
        """Say what is remembered of something."""
        found = await memory.about(arguments["text"], limit=_RECALLED)
        data = {"memories": [m.model_dump(mode="json") for m in found]}
        return ToolResult(
            ok=True,
            text=recalled_text(found, caller.language),
            details=lines(found) or None,
            data=data,
        )

    @tool(_ONE)
    async def where(arguments: Arguments, caller: Caller) -> ToolResult:
        """Where a machine stands, if the owner told it."""
        machine = arguments["machine"]
        found = await memory.search(f"where is {machine}", limit=_LOOKED_AT)
        about = [m for m in found if _names(m.text, machine)]
        placed = [m for m in about if _PLACE.search(m.text)] or about
        return ToolResult(
            ok=bool(placed),
            text=place_text(machine, placed[:1], caller.language),
            details=lines(about) or None,
            data={"memories": [m.model_dump(mode="json") for m in placed[:1]]},
        )

    @tool(_TEXT)
    async def forget(arguments: Arguments, caller: Caller) -> ToolResult:
        """Forget the one remembered fact that the text or its number names."""
        _require_untainted(caller)
        wanted = arguments["text"].strip()
        if number := _NUMBER.fullmatch(wanted):
            named = await memory.get(int(number[1]))
        else:
            named = await _one_that_fits(memory, wanted, caller.language)
        await memory.forget(named.id)
        text = translate("memory-forgotten", caller.language, text=named.text)
        return ToolResult(ok=True, text=text)

    return [remember, amend_memory, recall, where, forget]


async def _store(memory: Memory, new: str, old: Fact | None, caller: Caller) -> ToolResult:
    if old:
        number = await memory.update(old.id, new, source=_source(caller))
    else:
        number = await memory.add("fact", new, _source(caller))
    stored = {"fact": (await memory.get(number)).text, "text": old.text if old else ""}
    text = translate("memory-replaced" if old else "memory-saved", caller.language, **stored)
    return ToolResult(ok=True, text=text, data={"memory": number})


async def _one_that_fits(memory: Memory, wanted: str, language: str) -> Recalled:
    """The memory that has all words of a request. Raises ToolFailed, with the related ones."""
    near, question = await memory.search(wanted, limit=_LOOKED_AT), Question(wanted)
    fitting = [m for m in near if fold(m.text).rstrip(".") == fold(wanted)][:1]
    fitting = fitting or [m for m in near if m.kind == "fact" and question.names(m.text)]
    fitting = fitting or [m for m in near if is_quoted(m.text, wanted)]
    if len(fitting) != 1:
        related = fitting or await memory.about(wanted, limit=_RECALLED)
        key = "memory-which" if related else "memory-no-match"
        raise ToolFailed(translate(key, language, memories=lines(related)))
    return fitting[0]


def outdated_by(new: str, memories: Sequence[Recalled]) -> list[Recalled]:
    """The memories that a new fact corrects. Pure."""
    return [memory for memory in memories if corrects(new, memory.text)]


async def is_news(memory: Memory, text: str) -> bool:
    """Whether a text names a stored fact, and corrects it."""
    return await _amendment(memory, text) is not None


async def _amendment(memory: Memory, said: str, *told: Fact) -> tuple[str, Fact] | None:
    """The new text and the old fact: the one just `told`, or else the one that is named."""
    for fact in told:
        if new := amended(fact.text, said):
            return new, fact
    text = correction_in(said) or said
    near = await memory.search(text, limit=_LOOKED_AT, kinds=["fact"])
    named = [(amended(m.text, said), m) for m in near if has_same_subject(text, m.text)]
    found = [(new, fact) for new, fact in named if new]
    if len(found) == 1:
        return found[0]
    return next(((text, fact) for fact in outdated_by(text, near)), None)


def _source(caller: Caller) -> str:
    return f"{caller.requester} in {caller.conversation}"


def recalled_text(memories: Sequence[Recalled], language: str = "en") -> str:
    """Format recalled memories in their original wording. Pure."""
    heading = translate("memory-recalled", language, count=len(memories))
    quotes = [translate("quoted", language, text=memory.text.strip()) for memory in memories]
    return (" " if len(quotes) == 1 else "\n- ").join([heading, *quotes])


def place_text(machine: str, found: Sequence[Recalled], language: str = "en") -> str:
    """Describe a machine's physical location in the owner's original wording. Pure."""
    if found:
        return translate("memory-place", language, text=found[0].text.strip())
    return translate("memory-no-place", language, machine=machine)


def _names(text: str, machine: str) -> bool:
    """Whether a text names a machine, ignoring separators: "lab 1" matches lab-1."""
    squeezed = re.sub(r"[\W_]+", "-", text.casefold())
    return f"-{machine}-" in f"-{squeezed.strip('-')}-"


def is_quoted(text: str, said: str) -> bool:
    """Whether the request quotes all or most of a memory. Pure."""
    return said.lower() in text.lower() and 2 * len(said) >= len(text)


def _require_untainted(caller: Caller) -> None:
    """Refuse to change the memory in a turn that has read untrusted text."""
    if caller.tainted:
        raise ToolFailed(
            "This conversation contains untrusted text, so the model may not change the memory.",
            remedy="Remember only the exact words of the owner's message, before any other call. "
            "The owner can also say “remember that …” or “forget …”.",
        )


def lines(memories: list[Recalled]) -> str:
    """Memories as lines with their numbers, dates and sources. Pure."""
    return "\n".join(f"#{m.id} ({m.kind}, {m.at:%Y-%m-%d}, {m.source}) {m.text}" for m in memories)
