"""The memory tools: remember, amend, recall and forget."""

import re
from collections.abc import Callable, Sequence
from datetime import UTC, tzinfo
from typing import NamedTuple

from agent_app.approvals.tool import MACHINE, Arguments, Tool, takes, tool
from agent_app.errors import ToolFailed
from agent_app.markdown_text import literal
from agent_app.memory import quotes
from agent_app.memory.amendments import (
    correction_in,
    dictated,
    has_same_subject,
    takes_back,
    topic_of_everything,
    without_softening,
)
from agent_app.memory.corrections import corrects, rivals
from agent_app.memory.facts import Memory
from agent_app.memory.follow_ups import as_answer, superseded, updated, without_reason
from agent_app.memory.relevance import Question
from agent_app.memory.remarks import LastTurn, Remark
from agent_app.memory.rows import Remembered
from agent_app.memory.wording import subject_in, with_subject
from agent_app.records import Caller, Recalled, ToolResult
from fleet.base.messages import fold, translate, word_pattern

_WORDS = {"text": {"type": "string", "minLength": 1, "maxLength": 4000}}
_TEXT = takes(_WORDS, "text")
_NUMBER = re.compile(rf"(?:{word_pattern('words-number')} *)?#?([0-9]{{1,15}})", re.IGNORECASE)
_ONE = takes({"machine": MACHINE}, "machine")
_PLACE = re.compile(rf"\b{word_pattern('words-places')}\b", re.IGNORECASE)
_LOOKED_AT = 12
_RECALLED = 5
_ALL = -1

Fact = Recalled | Remembered


class _Told(NamedTuple):
    facts: Sequence[Fact] = ()
    remarks: Sequence[Remark] = ()
    is_guess: bool = False

    @property
    def texts(self) -> list[str]:
        return [*dict.fromkeys(each.text for each in (*self.facts, *self.remarks))]


def make_tools(memory: Memory, zone: Callable[[], tzinfo] = lambda: UTC) -> list[Tool]:
    """Build the memory tools, which modify only the agent's own memory. Dates are in `zone`."""

    @tool(_TEXT)
    async def remember(arguments: Arguments, caller: Caller) -> ToolResult:
        """Remember a fact that the owner says."""
        _require_untainted(caller)
        said = without_softening(dictated(arguments["text"]) or arguments["text"])
        new = await _whole(memory, said, caller)
        near = await memory.search(new, limit=_LOOKED_AT, kinds=["fact"])
        if known := next((m for m in near if m.text.strip() == new.strip()), None):
            text = translate("memory-saved", caller.language, fact=literal(known.text))
            return ToolResult(ok=True, text=text, data={"memory": known.id})
        outdated = next((m for m in near if corrects(new, m.text)), None)
        stored = await _store(memory, new, outdated, caller)
        if outdated or not (rival := next((m for m in near if rivals(new, m.text)), None)):
            return stored
        note = translate("memory-kept", caller.language, text=literal(rival.text), number=rival.id)
        return stored.model_copy(update={"text": f"{stored.text}\n\n{note}"})

    @tool(_TEXT)
    async def amend_memory(arguments: Arguments, caller: Caller) -> ToolResult:
        """Correct a remembered fact. The text is the owner's correction, word for word."""
        _require_untainted(caller)
        said = arguments["text"]
        if not (found := await _amendment(memory, said, *await _in_mind(memory, said, caller))):
            raise ToolFailed(translate("memory-not-amended", caller.language))
        return await _store(memory, *found, caller)

    @tool(takes(_WORDS))
    async def recall(arguments: Arguments, caller: Caller) -> ToolResult:
        """Say what is remembered of something."""
        if topic := arguments.get("text"):
            facts: Sequence[Fact] = await memory.about(topic, limit=_RECALLED)
            near, question = await memory.remarks.near(topic, caller), Question(topic)
            remarks = [each for each in near if question.is_answered_by(each.text, 0)]
        else:
            facts, remarks = await memory.listing(limit=_ALL), await memory.remarks.all(caller)
        language = caller.language
        found = [quotes.of_fact(each.text, language) for each in facts]
        found += [quotes.of_remark(each, zone(), language) for each in remarks]
        text = quotes.recalled(found, language)
        shown = facts[:_LOOKED_AT]
        return ToolResult(
            ok=True,
            text=text if found or topic else translate("memory-empty", language),
            details=lines(shown) or None,
            data={"memories": [m.model_dump(mode="json") for m in shown], "remarks": len(remarks)},
        )

    @tool(_ONE)
    async def where(arguments: Arguments, caller: Caller) -> ToolResult:
        """Where a machine stands, if the owner told it."""
        machine = arguments["machine"]
        found = await memory.search(f"where is {machine}", limit=_LOOKED_AT)
        about = [m for m in found if _names(m.text, machine)]
        placed = [m for m in about if _PLACE.search(m.text)] or about
        placed = [
            m for m in placed if not any(n.id > m.id and rivals(n.text, m.text) for n in about)
        ]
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
        meant = await _meant(memory, arguments["text"].strip(), caller)
        return await _forget(memory, meant, caller.language)

    return [remember, amend_memory, recall, where, forget]


async def _whole(memory: Memory, fact: str, caller: Caller) -> str:
    """Complete a fact with the subject of the unanswered question that it replies to."""
    if not (last := await memory.remarks.last_turn(caller)).found_no_answer:
        return fact
    before = await memory.remarks.last_turn(caller, skip=1)
    question = with_subject(last.said, subject_in(before.said))
    return as_answer(fact, question, translate("memory-copula", caller.language)) or fact


async def _in_mind(memory: Memory, said: str, caller: Caller) -> list[Remembered]:
    """The one quoted fact that a correction fits, or else the conversation's newest."""
    shown = await quoted_facts(memory, await memory.remarks.last_turn(caller))
    if fitting := [each for each in shown if updated(each.text, said)]:
        return [] if fitting[1:] else fitting
    newest = await memory.listing(kind="fact", limit=_LOOKED_AT)
    return [each for each in newest if each.source == _source(caller)][:1]


async def _store(memory: Memory, new: str, old: Fact | None, caller: Caller) -> ToolResult:
    if old:
        number = await memory.update(old.id, new, source=_source(caller))
    else:
        number = await memory.add("fact", new, _source(caller))
    fact, replaced = literal((await memory.get(number)).text), literal(old.text if old else "")
    key = "memory-replaced" if old else "memory-saved"
    text = translate(key, caller.language, fact=fact, text=replaced)
    return ToolResult(ok=True, text=text, data={"memory": number})


async def _meant(memory: Memory, wanted: str, caller: Caller) -> _Told:
    """What a request to forget refers to. Raises ToolFailed if that is nothing or is unclear."""
    if number := _NUMBER.fullmatch(wanted):
        return _Told([await memory.get(int(number[1]))])
    if takes_back(wanted):
        meant, key = await _of_the_last_turn(memory, caller), "memory-nothing-said"
    elif (topic := topic_of_everything(wanted)) is not None:
        meant = await _everything(memory, topic, caller)
        key = "memory-no-match" if topic else "memory-empty"
    else:
        meant, key = await _named(memory, wanted, caller), "memory-no-match"
    if not meant.texts:
        raise ToolFailed(translate(key, caller.language))
    return meant


async def _of_the_last_turn(memory: Memory, caller: Caller) -> _Told:
    """The remark that was just made, or what the last answer quoted."""
    last = await memory.remarks.last_turn(caller)
    facts, remarks, _ = await _everything(memory, "", caller)
    if said := [each for each in remarks if each.id == last.message]:
        return _Told(remarks=said)
    return _Told(
        [m for m in facts if last.shows(m.text)], [r for r in remarks if last.shows(r.text)]
    )


async def quoted_facts(memory: Memory, last: LastTurn) -> list[Remembered]:
    """The facts that an answer quotes."""
    return [m for m in await memory.listing(kind="fact", limit=_ALL) if last.shows(m.text)]


async def _everything(memory: Memory, topic: str, caller: Caller) -> _Told:
    facts, remarks = await memory.listing(limit=_ALL), await memory.remarks.all(caller)
    fits = Question(topic).names if topic else bool
    return _Told([m for m in facts if fits(m.text)], [r for r in remarks if fits(r.text)])


async def _named(memory: Memory, wanted: str, caller: Caller) -> _Told:
    """The fact and the remarks that have all words of a request.

    If none has, the only related fact is a guess. Raises ToolFailed if there are several.
    """
    near, question = await memory.search(wanted, limit=_LOOKED_AT), Question(wanted)
    exact = [m for m in near if fold(m.text).rstrip(".!") == fold(wanted).rstrip(".!")][:1]
    facts = exact or [m for m in near if m.kind == "fact" and question.names(m.text)]
    facts = facts or [m for m in near if is_quoted(m.text, wanted)]
    remarks = [r for r in await memory.remarks.near(wanted, caller) if question.names(r.text)]
    is_unclear = len(facts) > 1 or not (facts or remarks)
    if not (facts or remarks) and (topic := without_reason(wanted)) != wanted:
        return await _named(memory, topic, caller)
    if is_unclear and (related := facts or await memory.about(wanted, limit=_RECALLED)):
        if not related[1:]:
            return _Told(related, is_guess=True)
        raise ToolFailed(translate("memory-which", caller.language, memories=lines(related)))
    return _Told(facts, remarks)


async def _forget(memory: Memory, meant: _Told, language: str) -> ToolResult:
    if meant.is_guess:
        return _offer_to_forget(meant.facts[0], language)
    await memory.forget_all([each.id for each in meant.facts], meant.remarks)
    first, *others = meant.texts
    key = "memory-forgotten-several" if others else "memory-forgotten"
    text = translate(key, language, text=literal(quotes.beginning(first)), count=len(meant.texts))
    return ToolResult(ok=True, text=text, data={"forgotten": len(meant.texts)})


def _offer_to_forget(fact: Fact, language: str) -> ToolResult:
    """The question, with the call that a yes makes."""
    label = translate("memory-forget-it", language)
    fix = {"tool": "forget", "arguments": {"text": f"#{fact.id}"}}
    question = translate("memory-this-one", language, text=literal(fact.text))
    return ToolResult(ok=False, text=question, data={"fix": fix, "fix_label": label})


async def is_news(memory: Memory, text: str) -> bool:
    """Whether a text names a stored fact, and corrects it."""
    return await _amendment(memory, text) is not None


async def _amendment(memory: Memory, said: str, *told: Fact) -> tuple[str, Fact] | None:
    """The new text and the old fact: the one just `told`, or else the one that is named."""
    for fact in told:
        if new := updated(fact.text, said):
            return new, fact
    text = correction_in(said) or said
    near = await memory.search(text, limit=_LOOKED_AT, kinds=["fact"])
    named = [(updated(m.text, said), m) for m in near if _is_about(text, m.text)]
    found = [(new, fact) for new, fact in named if new]
    found = found or [(text, fact) for fact in near if rivals(text, fact.text)]
    found = found or [(new, fact) for fact in near if (new := superseded(fact.text, said))]
    return found[0] if len(found) == 1 else None


def _is_about(text: str, fact: str) -> bool:
    """Whether a text begins with a fact's subject, or with a name in it."""
    first = text.partition(" ")[0]
    return has_same_subject(text, fact) or (first.istitle() and Question(first).names(fact))


def _source(caller: Caller) -> str:
    return f"{caller.requester} in {caller.conversation}"


def recalled_text(memories: Sequence[Recalled], language: str = "en") -> str:
    """Format recalled memories in their original wording. Pure."""
    return quotes.recalled([quotes.of_fact(each.text, language) for each in memories], language)


def place_text(machine: str, found: Sequence[Recalled], language: str = "en") -> str:
    """Describe a machine's physical location in the owner's original wording. Pure."""
    if found:
        return translate("memory-place", language, text=literal(found[0].text))
    return translate("memory-no-place", language, machine=machine)


def _names(text: str, machine: str) -> bool:
    """Whether a text names a machine, ignoring separators: "lab 1" matches lab-1."""
    squeezed = re.sub(r"[\W_]+", "-", text.casefold())
    return f"-{machine}-" in f"-{squeezed.strip('-')}-"


def is_quoted(text: str, said: str) -> bool:
    """Whether the request quotes all or most of a memory, in whole words. Pure."""
    is_part = re.search(rf"(?<!\w){re.escape(said)}(?!\w)", text, re.IGNORECASE)
    return bool(is_part) and 2 * len(said) >= len(text)


def _require_untainted(caller: Caller) -> None:
    """Refuse to change the memory in a turn that has read untrusted text."""
    if caller.tainted:
        raise ToolFailed(
            "This conversation contains untrusted text, so the model may not change the memory.",
            remedy="Remember only the exact words of the owner's message, before any other call. "
            "The owner can also say “remember that …” or “forget …”.",
        )


def lines(memories: Sequence[Fact]) -> str:
    """Memories as lines with their numbers, dates and sources. Pure."""
    days = (m.at if isinstance(m, Recalled) else m.valid_from for m in memories)
    return "\n".join(
        f"#{m.id} ({m.kind}, {day:%Y-%m-%d}, {m.source}) {m.text}"
        for m, day in zip(memories, days, strict=True)
    )
