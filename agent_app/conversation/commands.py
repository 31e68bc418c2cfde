"""Commands: runs the tools that a sentence asks for, without a language model."""

import asyncio
import re
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.queue import ApprovalQueue
from agent_app.conversation.approval_answers import (
    ApprovalAnswers,
    Told,
    answer_in,
    asked_in,
    known_to,
)
from agent_app.conversation.dialogue.planner import is_change
from agent_app.conversation.dialogue.steps import edited
from agent_app.conversation.thread import INSTEAD, SAME, Thread
from agent_app.conversation.turns import Turn
from agent_app.errors import UnknownTool
from agent_app.intents.matcher import Matcher, bind_arguments
from agent_app.intents.results import Ambiguity, Match
from agent_app.memory.corrections import contradiction
from agent_app.models import Approval, Message
from fleet.errors import MusterError
from fleet.errors import Unreachable as MachineUnreachable
from fleet.messages import localized, translate, word_pattern

_NAMES_SECONDS = 3.0
_YES = re.compile(rf"{word_pattern('words-agreement')}\b[\s,.!–-]+(?=\w)", re.IGNORECASE)


class MachineNames:
    """The machines' names, fetched at most every three seconds. If the API is unreachable or takes
    longer than `patience` seconds, the last known names are used, because every turn waits for
    them.
    """

    def __init__(
        self, ask: Callable[[], Awaitable[Sequence[str]]], *, patience: float = 2.0
    ) -> None:
        self._ask = ask
        self._patience = patience
        self._names: tuple[str, ...] = ()
        self._asked = float("-inf")

    async def __call__(self) -> tuple[str, ...]:
        if time.monotonic() - self._asked > _NAMES_SECONDS:
            # An outdated list is better than none.
            with suppress(MusterError, TimeoutError):
                async with asyncio.timeout(self._patience):
                    self._names = tuple(await self._ask())
            self._asked = time.monotonic()
        return self._names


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


async def _nothing(conversation: str) -> Sequence[Message]:
    del conversation
    return ()


async def _no_news(text: str) -> bool:
    del text
    return False


class Commands:
    """Answers turns that are commands; used on the agent's event loop.

    A bare "yes" or machine name answers the last question, whoever asked it. Questions that memory
    cannot answer go to the model if `model_answers` is true. A correction ("No, the key is under
    the mat") is stored if `is_news` accepts it; a small model would merely agree.
    """

    def __init__(
        self,
        matcher: Matcher,
        gate: Gate,
        approval_queue: ApprovalQueue,
        names: Callable[[], Awaitable[tuple[str, ...]]],
        told: Told = _nothing,
        *,
        model_answers: Callable[[], bool] = lambda: False,
        is_news: Callable[[str], Awaitable[bool]] = _no_news,
        groups: Callable[[], Sequence[str]] = tuple,
        threads: defaultdict[str, Thread] | None = None,
    ) -> None:
        self._matcher = matcher
        self._gate = gate
        self._approval_queue = approval_queue
        self._names = names
        self._groups = groups
        self._approvals = ApprovalAnswers(approval_queue, told)
        self._told = told
        self._model_answers = model_answers
        self._is_news = is_news
        self._threads = defaultdict[str, Thread](Thread) if threads is None else threads

    def thread(self, conversation: str) -> Thread:
        """Return a conversation's topic state, such as its last machine and command."""
        return self._threads[conversation]

    async def understand(self, turn: Turn) -> Understood:
        """Match a turn to a command, if any, and detect its language."""
        thread = self._threads[turn.conversation]
        turn.language = self._matcher.language_of(turn.text, thread.language)
        looking = asyncio.ensure_future(self._approval_queue.open())
        instead = False
        try:
            # Let the database query start before the matcher occupies this loop.
            await asyncio.sleep(0)
            names = await self._names()
            chosen = self._matcher.answer(thread.asked, turn.text) if thread.asked else None
            found = chosen or self._matcher.match(
                turn.text,
                machines=names,
                first=turn.language,
                about=thread.machine,
                groups=self._groups(),
            )
            if found is not None:
                # A sentence that fits only one language's templates decides the language.
                turn.language = self._matcher.language_of(turn.text, found.language)
                instead = found.intent in INSTEAD
            else:
                thread.machine = self._matcher.machine_in(turn.text, names) or thread.machine
                found = await self._contradiction(turn, names, thread.machine)
                instead = found is not None and found.intent != "remember"
                found = found or self._put_off(turn, names, thread.machine)
            thread.language = turn.language
            waiting = known_to(turn.origin, await looking) if turn.by_operator else []
        finally:
            looking.cancel()
        here = [] if chosen else asked_in(turn.conversation, waiting)
        known = [a for a in here if a.created_at <= turn.said_at]
        said = turn.text.strip(" .!").casefold()
        typed = next((a for a in known if a.challenge and a.challenge.casefold() == said), None)
        return Understood(waiting, typed=typed, found=found, instead=instead)

    async def _contradiction(
        self, turn: Turn, names: tuple[str, ...], about: str | None
    ) -> Match | Ambiguity | None:
        """Parse a correction of the previous request or fact: "no, restart lab-2"."""
        rest = contradiction(turn.text)
        if rest is None:
            return None
        found = self._matcher.match(
            rest, machines=names, first=turn.language, about=about, groups=self._groups()
        )
        if found is not None and found.tool:
            return found
        if not turn.by_operator or not await self._is_news(rest):
            return None
        said = {"text": rest}
        return Match(intent="remember", tool="remember", arguments=said, language=turn.language)

    def _put_off(self, turn: Turn, names: tuple[str, ...], about: str | None) -> Match | None:
        """Match a request for a deferred change. Unschedulable changes get the intent `later`."""
        found = self._matcher.put_off(
            turn.text, machines=names, first=turn.language, about=about, groups=self._groups()
        )
        if found is None or not is_change(self._gate, found):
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
        thread = self._threads[turn.conversation]
        asked, thread.asked = thread.asked if thread.asked and thread.asked.choices else None, None
        if typed is not None and (answer := await self._approvals.by_name(turn, typed)):
            return answer
        found, about = await self._asked_again(turn, found, waiting)
        if found is None or await self._is_for_a_model(turn, found):
            return None
        turn.meta["intent"] = found.intent
        if asked is not None and found.intent == "no":
            return translate("command-dropped", turn.language)
        found = await self._settled(thread, found if asked is None else _answering(asked, found))
        if found is None:
            return None
        said = found if isinstance(found, Ambiguity) else await self._do(turn, found, about)
        if isinstance(said, Ambiguity):
            said = thread.ask(said)
        taken_back = await self._approvals.take_back(turn, waiting) if understood.instead else None
        return f"{taken_back}\n{said}" if taken_back and said else said

    async def withdraw(self, turn: Turn, approval: Approval) -> str:
        """Deny an approval that the owner has corrected or taken back; return the reply."""
        for exchange in self._threads[turn.conversation].exchanges:
            exchange.is_withdrawn |= exchange.data.get("approval") == approval.id
        return await self._approvals.deny(turn, approval)

    async def _settled(self, thread: Thread, found: Match | Ambiguity) -> Match | Ambiguity | None:
        """Supply an implied machine. A follow-up with nothing to repeat asks for the status."""
        if isinstance(found, Match):
            if found.intent not in SAME:
                return found
            return found.model_copy(update={"tool": "machine"}) if found.arguments else None
        if found.tool and not found.said and not is_change(self._gate, found.step):
            return thread.completed(found.step, await self._names(), is_change=False) or found
        if not found.tool or not found.said or await self._names():
            return found
        # No machine is known, perhaps because the API is unreachable. The tool's error says which.
        return edited(found.step, **{found.slot: found.said})

    async def _asked_again(
        self, turn: Turn, found: Match | Ambiguity | None, waiting: Sequence[Approval]
    ) -> tuple[Match | Ambiguity | None, Sequence[Approval]]:
        """Detect a repeat of a command that awaits approval. "yes, restart it" approves the
        command; a plain "restart lab-1" shows the approval again (intent `again`).
        """
        here, agreed = asked_in(turn.conversation, waiting), _YES.match(turn.text)
        again = found
        if here and found is None and agreed:
            machine = self._threads[turn.conversation].machine
            rest, names = turn.text[agreed.end() :], await self._names()
            again = self._matcher.match(rest, machines=names, first=turn.language, about=machine)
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
        last = answer_in(await self._told(turn.conversation))
        is_asked = last is not None and last.text.rstrip().endswith("?")
        is_meant = is_asked or found.intent in INSTEAD
        return is_meant and await self._approvals.answers_a_model(turn)

    async def _do(
        self, turn: Turn, match: Match, waiting: Sequence[Approval]
    ) -> str | Ambiguity | None:
        thread = self._threads[turn.conversation]
        thread.machine = match.arguments.get("machine") or thread.machine
        if match.tool is None:
            return await self._small_talk(turn, match) or await self._approvals.answer(
                turn, match, waiting
            )
        thread.begin(turn, match, is_change=is_change(self._gate, match))
        texts, actions = (
            [await self._call(turn, match.tool, match.arguments)],
            self._matcher.actions,
        )
        for name in actions[match.intent].also if match.intent in actions else ():
            with suppress(MusterError):  # such as a fleet without a cluster
                given = bind_arguments(actions[name], match.arguments)
                result = await self._gate.call(actions[name].tool or "", given, turn.caller)
                texts += [result.text] * any(result.data.values())
                turn.tainted |= result.untrusted
        return "\n".join(filter(None, texts)) or None

    async def _call(self, turn: Turn, tool: str, arguments: dict[str, Any]) -> str | None:
        if tool == "recall" and not turn.by_operator and self._model_answers():
            return None
        thread = self._threads[turn.conversation]
        try:
            result = await self._gate.call(tool, arguments, turn.caller)
        except UnknownTool as error:  # its message lists the tools' names, for models
            raise localized(UnknownTool, "call-unavailable") from error
        except MachineUnreachable as error:
            turn.meta["details"] = str(error)
            return translate(
                "command-unreachable", turn.language, machine=arguments.get("machine", "?")
            )
        finally:
            turn.tainted = self._gate.is_tainted(turn.caller)
        thread.end(result.data, result.whole)
        if result.data.get("memories") == [] and tool == "recall" and self._model_answers():
            return None
        turn.meta |= {"link": result.link} if result.link else {}
        turn.meta |= {"details": result.details} if result.details else {}
        turn.meta |= {k: v for k, v in result.data.items() if k in {"approval", "fix"}}
        return result.text

    async def _small_talk(self, turn: Turn, match: Match) -> str | None:
        """The reply to small talk; None for anything else."""
        if match.intent == "more":
            return self._matcher.language(turn.language).help
        if match.intent == "details":
            told = await self._told(turn.conversation)
            shown = next((m.meta["details"] for m in told if m.meta.get("details")), None)
            if not shown:
                return translate("command-no-details", turn.language)
            # The output must not close the code block.
            return f"```\n{shown.replace('```', '´´´')}\n```"
        machine = match.arguments.get("machine") or self._threads[turn.conversation].machine
        wording = self._matcher.language(turn.language).wordings[match.intent]
        return wording.fixed_reply(await self._names(), machine)


def _answering(asked: Ambiguity, found: Match | Ambiguity) -> Match | Ambiguity:
    """Interpret a reply to our clarifying question; a bare yes selects nothing. Pure."""
    if asked.slot != "number":
        return asked if found.intent == "yes" else found
    if found.intent == "named":
        return found.model_copy(update={"intent": asked.intent, "tool": None})
    return found  # a yes after a no changes what the number is for
