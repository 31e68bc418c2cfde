"""Commands: runs the tools that a sentence asks for, without a language model."""

import asyncio
import re
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.queue import ApprovalQueue
from agent_app.conversation.approval_answers import ApprovalAnswer, asked_in
from agent_app.conversation.dialogue.planner import is_change
from agent_app.conversation.dialogue.thread import INSTEAD, SAME, Thread
from agent_app.conversation.store_wishes import wish_in
from agent_app.conversation.turns import Turn
from agent_app.errors import UnknownTool
from agent_app.intents.matcher import Matcher, bind_arguments
from agent_app.intents.results import Ambiguity, Match, edited
from agent_app.memory.amendments import amended, asks_for_memory, correction_in, dictated
from agent_app.memory.corrections import contradiction
from agent_app.records import Approval, Message, Origin
from agent_app.reminders.sentences import answer_to
from fleet.base.messages import localized, word_list, word_pattern
from standalone.base.errors import MusterError
from standalone.base.errors import Unreachable as MachineUnreachable

_NAMES_SECONDS = 3.0
_AMEND = "amend_memory"
_YES = re.compile(rf"{word_pattern('words-agreement')}\b[\s,.!–-]+(?=\w)", re.IGNORECASE)


@dataclass
class MachineNames:
    """The machines' names, fetched at most every three seconds. If the API is unreachable or takes
    longer than `patience` seconds, the last known names are used, because every turn waits for
    them. The first list gets `first_patience`: without one, the fleet would seem empty.
    """

    ask: Callable[[], Awaitable[Sequence[str]]]
    patience: float = 2.0
    first_patience: float = 10.0  # below the client's timeout, which would count as a refusal
    _is_first: bool = True
    _known: tuple[str, ...] = ()
    _asked: float = float("-inf")

    async def __call__(self) -> tuple[str, ...]:
        if time.monotonic() - self._asked > _NAMES_SECONDS:
            seconds = self.first_patience if self._is_first else self.patience
            with suppress(MusterError):  # a refusal comes at once, so the long wait is kept
                with suppress(TimeoutError):
                    async with asyncio.timeout(seconds):
                        self._known = tuple(await self.ask())
                self._is_first = False
            self._asked = time.monotonic()
        return self._known


@dataclass(frozen=True)
class Understood:
    """A parsed turn. `typed` is the approval whose challenge was typed, `found` the command,
    `instead` whether it replaces the last request, `waiting` the open approvals, oldest first.
    """

    waiting: Sequence[Approval]
    typed: Approval | None = None
    found: Match | Ambiguity | None = None
    instead: bool = False

    @property
    def is_command(self) -> bool:
        return self.typed is not None or self.found is not None


@dataclass(frozen=True)
class Commands:
    """Answers turns that are commands; used on the agent's event loop.

    A bare "yes" or machine name answers the last question, whoever asked it. Questions that memory
    cannot answer go to the model if `model_answers` is true. A correction ("No, the key is under
    the mat") amends the fact just stored, or an older one if `is_news` accepts it.
    """

    matcher: Matcher
    gate: Gate
    approval_queue: ApprovalQueue
    names: Callable[[], Awaitable[tuple[str, ...]]]
    told: Callable[[str], Awaitable[Sequence[Message]]] | None = None
    """Returns the agent's last answer in a conversation and its notices since, newest first."""
    model_answers: Callable[[], bool] = lambda: False
    is_news: Callable[[str], Awaitable[bool]] | None = None
    groups: Callable[[], Sequence[str]] = tuple
    threads: defaultdict[str, Thread] = field(default_factory=lambda: defaultdict(Thread))
    _shown: dict[str, list[str]] = field(default_factory=dict)

    def thread(self, conversation: str) -> Thread:
        """Return a conversation's topic state, such as its last machine and command."""
        return self.threads[conversation]

    async def understand(self, turn: Turn) -> Understood:
        """Match a turn to a command, if any, and detect its language."""
        thread = self.threads[turn.conversation]
        turn.language = self.matcher.language_of(turn.text, thread.language)
        looking = asyncio.ensure_future(self.approval_queue.open())
        instead = False
        try:
            # Let the database query start before the matcher occupies this loop.
            await asyncio.sleep(0)
            names = await self.names()
            chosen = self.matcher.answer(thread.asked, turn.text) if thread.asked else None
            reminder = thread.last.data.get("reminder", {})
            chosen = chosen or answer_to(reminder, turn.text, turn.language)
            found = chosen or _about_a_fact(turn, thread)
            found = found or self.matcher.match(turn.text, **await self._context(turn))
            if not isinstance(found, Match):
                found = await wish_in(turn, self.gate.settings) or found
            if found is not None:
                # A sentence that fits only one language's templates decides the language.
                turn.language = self.matcher.language_of(turn.text, found.language)
                instead = found.intent in INSTEAD
            else:
                thread.machine = self.matcher.machine_in(turn.text, names) or thread.machine
                found = await self._contradiction(turn)
                instead = found is not None and found.intent != _AMEND
                found = found or await self._put_off(turn)
            thread.language = turn.language
            waiting = await looking if turn.by_operator else []
        finally:
            looking.cancel()
        if turn.origin is Origin.MCP:  # these clients see only the approvals made over MCP
            waiting = [each for each in waiting if each.origin is Origin.MCP]
        here = [] if chosen else asked_in(turn.conversation, waiting)
        known = [a for a in here if a.created_at <= turn.said_at]
        said = turn.text.strip(" .!").casefold()
        typed = next((a for a in known if a.challenge and a.challenge.casefold() == said), None)
        return Understood(waiting, typed=typed, found=found, instead=instead)

    async def _context(self, turn: Turn) -> dict[str, Any]:
        """What the matcher needs besides the text."""
        names, about = await self.names(), self.threads[turn.conversation].machine
        return {"machines": names, "groups": self.groups(), "first": turn.language, "about": about}

    async def _approvals(self, turn: Turn) -> ApprovalAnswer:
        told = await self.told(turn.conversation) if self.told else ()
        shown = self._shown.setdefault(turn.conversation, [])
        return ApprovalAnswer(self.approval_queue, turn, told, shown)

    async def _contradiction(self, turn: Turn) -> Match | Ambiguity | None:
        """Parse a correction of the previous request or fact: "no, restart lab-2"."""
        rest = contradiction(turn.text)
        found = self.matcher.match(rest, **await self._context(turn)) if rest else None
        if found is not None and found.tool:
            return found
        if not (turn.by_operator and self.is_news and correction_in(turn.text)):
            return None
        return _with_text(turn, _AMEND, turn.text) if await self.is_news(turn.text) else None

    async def _put_off(self, turn: Turn) -> Match | None:
        """Match a request for a deferred change. Unschedulable changes get the intent `later`."""
        found = self.matcher.put_off(turn.text, **await self._context(turn))
        if found is None or not is_change(self.gate, found):
            return None
        if "when" in found.arguments:
            return found
        return Match(intent="later", tool=None, arguments={}, language=found.language)

    async def answer(self, turn: Turn, understood: Understood | None = None) -> str | None:
        """Run the turn's command and return the reply; None if the turn is not a command.

        Raises MusterError if the command fails.
        """
        understood = understood or await self.understand(turn)
        waiting, typed, found = understood.waiting, understood.typed, understood.found
        thread = self.threads[turn.conversation]
        asked, thread.asked = thread.asked if thread.asked and thread.asked.choices else None, None
        if typed is not None and (answer := await (await self._approvals(turn)).by_name(typed)):
            return answer
        found, about = await self.asked_again(turn, found, waiting)
        if found is None or await self._is_for_a_model(turn, found):
            return None
        turn.meta["intent"] = found.intent
        if asked is not None and found.intent == "no":
            return turn.translate("command-dropped")
        found = await self._settled(thread, found if asked is None else _answering(asked, found))
        if found is None:
            return None
        said = found if isinstance(found, Ambiguity) else await self._do(turn, found, about)
        if isinstance(said, Ambiguity):
            thread.asked, said = said, said.question
        replaced = (await self._approvals(turn)).requested if understood.instead else None
        denials = [await self.withdraw(turn, each) for each in waiting if each.id == replaced]
        return said and "\n".join([*denials, said])

    async def withdraw(self, turn: Turn, approval: Approval) -> str:
        """Deny an approval that the owner has corrected or taken back; return the reply."""
        for exchange in self.threads[turn.conversation].exchanges:
            exchange.is_withdrawn |= exchange.data.get("approval") == approval.id
        return await (await self._approvals(turn)).deny(approval)

    async def _settled(self, thread: Thread, found: Match | Ambiguity) -> Match | Ambiguity | None:
        """Supply an implied machine. A follow-up with nothing to repeat asks for the status."""
        if isinstance(found, Match):
            if found.intent not in SAME:
                return found
            return found.model_copy(update={"tool": "machine"}) if found.arguments else None
        if found.tool and not found.said and not is_change(self.gate, found.step):
            return thread.completed(found.step, await self.names(), is_change=False) or found
        if not found.tool or not found.said or await self.names():
            return found
        # No machine is known, perhaps because the API is unreachable. The tool's error says which.
        return edited(found.step, **{found.slot: found.said})

    async def asked_again(
        self, turn: Turn, found: Match | Ambiguity | None, waiting: Sequence[Approval]
    ) -> tuple[Match | Ambiguity | None, Sequence[Approval]]:
        """Detect a repeat of a command that awaits approval. "yes, restart it" approves the
        command; a plain "restart lab-1" shows the approval again (intent `again`).
        """
        here, agreed = asked_in(turn.conversation, waiting), _YES.match(turn.text)
        again = found
        if here and found is None and agreed:
            again = self.matcher.match(turn.text[agreed.end() :], **await self._context(turn))
        about = [
            asked
            for asked in here
            if isinstance(again, Match)
            and again.tool == asked.tool
            and again.arguments.items() <= asked.arguments.items()
            # "Restart lab-1" is a new request while "restart lab-1 tonight" waits.
            and (agreed or not {"when", "reboot"} & (asked.arguments.keys() - again.arguments))
        ]
        if not about:
            return found, waiting
        if not agreed:
            turn.meta["again"] = True
        intent = "yes" if agreed else "approvals"
        return Match(intent=intent, tool=None, arguments={}, language=turn.language), about

    async def _is_for_a_model(self, turn: Turn, found: Match | Ambiguity) -> bool:
        """Whether a bare machine name or "no, lab-2" replies to the model's last message."""
        if found.intent not in {"named", *INSTEAD}:
            return False
        reply = await self._approvals(turn)
        is_asked = reply.last is not None and reply.last.text.rstrip().endswith("?")
        return (is_asked or found.intent in INSTEAD) and reply.answers_a_model

    async def _do(
        self, turn: Turn, match: Match, waiting: Sequence[Approval]
    ) -> str | Ambiguity | None:
        thread = self.threads[turn.conversation]
        noted = self.matcher.machine_in(match.arguments.get("text", ""), await self.names())
        thread.machine = match.arguments.get("machine") or noted or thread.machine
        if match.tool is None:
            return await self._without_tool(turn, match, waiting)
        thread.begin(turn, match, is_change=is_change(self.gate, match))
        actions = self.matcher.actions
        texts = [await self._call(turn, match.tool, match.arguments)]
        for name in actions[match.intent].also if match.intent in actions else ():
            with suppress(MusterError):  # such as a fleet without a cluster
                given = bind_arguments(actions[name], match.arguments)
                result = await self.gate.call(actions[name].tool or "", given, turn.caller)
                if any(result.data.values()):
                    texts.append(result.text)
                turn.tainted |= result.untrusted
        return "\n".join(filter(None, texts)) or None

    async def _call(self, turn: Turn, tool: str, arguments: dict[str, Any]) -> str | None:
        if tool == "recall" and not turn.by_operator and self.model_answers():
            return None
        thread = self.threads[turn.conversation]
        try:
            result = await self.gate.call(tool, arguments, turn.caller)
        except UnknownTool as error:  # its message lists the tools' names, for models
            raise localized(UnknownTool, "call-unavailable") from error
        except MachineUnreachable as error:
            turn.meta["details"] = str(error)
            return turn.translate("command-unreachable", machine=arguments.get("machine", "?"))
        finally:
            turn.tainted = self.gate.is_tainted(turn.caller)
        thread.end(result.data)
        is_unfit = result.data.get("unfit") or (
            result.data.get("memories") == []
            and tool == "recall"
            and not asks_for_memory(turn.text)
        )
        if is_unfit and self.model_answers():
            return None
        turn.meta |= {"link": result.link} if result.link else {}
        turn.meta |= {"details": result.details} if result.details else {}
        turn.meta |= {k: v for k, v in result.data.items() if k in {"approval", "fix"}}
        return result.text

    async def _without_tool(
        self, turn: Turn, match: Match, waiting: Sequence[Approval]
    ) -> str | Ambiguity | None:
        """Answer small talk, a request for help or details, or a turn about approvals."""
        language = self.matcher.language(turn.language)
        if match.intent == "more":
            return language.help
        machine = self.threads[turn.conversation].machine
        if fixed := language.wordings[match.intent].fixed_reply(await self.names(), machine):
            return fixed
        reply = await self._approvals(turn)
        if match.intent != "details":
            return await reply.answer(match, waiting)
        if shown := next(filter(None, (each.meta.get("details") for each in reply.told)), None):
            return f"```\n{shown.replace('```', '´´´')}\n```"  # it must not close the code block
        return turn.translate("command-no-details")


def _about_a_fact(turn: Turn, thread: Thread) -> Match | None:
    """Match "…, remember that", and a turn that corrects or withdraws the fact just stored."""
    if fact := dictated(turn.text):
        return _with_text(turn, "remember", fact)
    if not (turn.by_operator and (fact := _just_stored(thread))):
        return None
    said = correction_in(turn.text)
    if (said or turn.text).casefold().strip(" .!") in word_list("memory-words-forget-that"):
        return _with_text(turn, "forget", fact)
    return _with_text(turn, _AMEND, turn.text) if said and amended(fact, turn.text) else None


def _just_stored(thread: Thread) -> str | None:
    """The fact that the last turn stored, after the corrections that followed it."""
    fact = None
    for exchange in thread.exchanges:
        step = exchange.steps[-1] if exchange.steps and exchange.has_result else None
        if step and step.tool == _AMEND:
            fact = fact and amended(fact, step.arguments["text"])
        else:
            fact = step.arguments["text"] if step and step.tool == "remember" else None
    return fact


def _with_text(turn: Turn, tool: str, text: str) -> Match:
    return Match(intent=tool, tool=tool, arguments={"text": text}, language=turn.language)


def _answering(asked: Ambiguity, found: Match | Ambiguity) -> Match | Ambiguity:
    """Interpret a reply to our clarifying question; a bare yes selects nothing. Pure."""
    if asked.slot != "number":
        return asked if found.intent == "yes" else found
    if found.intent == "named":
        return found.model_copy(update={"intent": asked.intent, "tool": None})
    return found  # a yes after a no changes what the number is for
