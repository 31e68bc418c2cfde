"""The one answer to a turn that nothing is sure of: what Muster knows, and what it could do."""

import asyncio
import re
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass, replace

from agent_app.conversation.calls import Calls, is_incomplete
from agent_app.conversation.commands import Understood
from agent_app.conversation.dialogue.choices import CANNOT, WITHDRAW, call_of, menu, quoted
from agent_app.conversation.dialogue.planner import is_change
from agent_app.conversation.dialogue.reader import BLANK
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.thread import Choice
from agent_app.conversation.dialogue.words import has, pattern
from agent_app.conversation.guesses import Guesser
from agent_app.conversation.household import is_household
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.interpreter import MOST_CHOICES, Interpretation, Verdict
from agent_app.intents.results import Match
from agent_app.intents.subjects import takes_text
from agent_app.memory.facts import Memory
from agent_app.records import Recalled
from agent_app.tools.memory import recalled_text
from fleet.base.messages import has_message, translate
from fleet.base.plain_text import one_line
from fleet.health.conditions import Condition, Status
from fleet.machines.operations.output import for_anybody, without_logs
from standalone.base.errors import MusterError

_MOST_MEMORIES, _MOST_CONDITIONS, _LONGEST_CONDITION = 2, 5, 200
_STATUS_SECONDS = 2.0


@dataclass(frozen=True)
class Doubt:
    """`status` returns the fleet's conditions in a language."""

    calls: Calls
    memory: Memory
    status: Callable[[str], Awaitable[Status]] | None

    async def guess(self, turn: Turn, meaning: Interpretation | None) -> Guesser:
        """Gather what a turn may be about."""
        calls, conditions = self.calls, await self._conditions(turn.language)
        thread, words = calls.commands.thread(turn.conversation), await calls.model.interpreter()
        site, facts = await calls.site(), ()
        meaning = meaning or await words.by_keywords(turn.text[:LONGEST_TEXT], site)
        if turn.by_operator:
            noted = [s.arguments["text"] for s in thread.last.steps if s.tool == "remember"]
            text = pattern("<things>").sub(lambda m: [*noted, thread.machine or m[0]][0], turn.text)
            facts = await self.memory.recall(text, limit=_MOST_MEMORIES, kinds=["fact"])
            facts = facts or await self._notes_on_machine(turn.text, site.machines)
        guesser = Guesser(
            turn, meaning, deepcopy(thread), site, words, calls.gate, conditions, facts
        )
        about = thread.machine if meaning.verdict is Verdict.SEVERAL else None
        fuller = [await calls.model.interpret(text, site, about) for text in guesser.completions()]
        return replace(guesser, fuller=[*filter(None, fuller)])

    async def answer(
        self, turn: Turn, understood: Understood, meaning: Interpretation | None, *first: Choice
    ) -> tuple[str, Sequence[Choice]]:
        """The text and its choices, beginning with `first`. Both may be empty."""
        guesser = await self.guess(turn, meaning)
        calls, language, meaning = self.calls, turn.language, guesser.meaning
        if guesser.is_recalled:
            turn.meta["intent"] = "recall"
            return recalled_text(guesser.facts, language), ()
        conditions = guesser.fitting[:_MOST_CONDITIONS]
        found = turn.guess or understood.found
        if isinstance(found, Match) and is_change(calls.gate, found):
            first += tuple(guesser.titled([found]))
        choices = _distinct([*first, *guesser.choices()])[:MOST_CHOICES]
        if calls.last_approval(turn, understood):
            choices.append(_own(turn, WITHDRAW))
        choices += [_own(turn, CANNOT)] if choices else []
        # A memory alone is no answer to an order.
        facts = guesser.facts if choices or not guesser.is_imperative else ()
        # By ear, the question would be cut off after a memory or a list of conditions.
        parts = (
            [recalled_text(facts, language)] if facts and not (choices and turn.is_by_ear) else []
        )
        question = menu(choices, language, by_ear=turn.is_by_ear) if choices else ""
        if choices and guesser.is_beyond_us and not calls.last_approval(turn, understood):
            turn.meta["intent"] = CANNOT
            return f"{translate('doubt-cannot', language)}\n\n{question}", choices
        if conditions and choices and not turn.is_by_ear:
            turn.tainted = True  # machines supply parts of these texts
            visible = without_logs if turn.by_operator else for_anybody
            causes = (calls.gate.redact(visible(each.line)) for each in conditions)
            lines = [one_line(each, _LONGEST_CONDITION) for each in causes]
            parts.append("\n- ".join([translate("doubt-conditions", language), *lines]))
        if has_message(key := f"meaning-{meaning.verdict}"):
            parts.append(translate(key, language, words=quoted(turn, meaning.ignored)))
        elif meaning.ignored and choices:
            parts.append(translate("doubt-words", language, words=quoted(turn, meaning.ignored)))
        elif choices and not parts:
            parts.append(translate("doubt-sorry", language))
        if choices:
            parts.append(question)
        return "\n\n".join(parts), choices

    async def _notes_on_machine(self, text: str, machines: Sequence[str]) -> Sequence[Recalled]:
        """For an unclear question about a machine, the nearest note that names it."""
        named = [re.escape(name) for name in machines if name in text]
        if not (named and has("^<question_words>", text)):
            return ()
        near = await self.memory.search(text, limit=1, kinds=["fact"])
        return [each for each in near if any(has(n, text) and has(n, each.text) for n in named)]

    async def _conditions(self, language: str) -> Sequence[Condition]:
        with suppress(MusterError, TimeoutError):
            async with asyncio.timeout(_STATUS_SECONDS):
                return (await self.status(language)).attention if self.status else ()
        return ()


def other_choices(guesser: Guesser, taken: Match | None, *first: Choice) -> list[Choice]:
    """What else a turn may mean, beside the call that was chosen, or beside talk."""
    own = [Choice("", taken)] if taken else []
    return _distinct([*own, *first, *guesser.choices()])[len(own) :][:MOST_CHOICES]


def likeliest_look(guesser: Guesser, guess: Match | None, *, is_question: bool) -> Match | None:
    """The look that answers an unclear question, or a terse turn that most resembles one."""
    is_order = guesser.is_imperative or guesser.is_beyond_us or guesser.exceeds_one_call
    if guesser.is_recalled or (is_order and not is_question):
        return None
    calls = [c for c in (guess, *(each.match for each in guesser.choices())) if c and c.tool]
    whole = (c for c in (calls if is_question else calls[:1]) if not is_incomplete(c))
    whole = (c for c in whole if not is_household(c.tool))
    looks = (c for c in whole if not (is_change(guesser.gate, c) or takes_text(c.tool)))
    return next(looks, None)


def _own(turn: Turn, intent: str) -> Choice:
    label = translate("doubt-choice", turn.language, intent=intent)
    return Choice(label, call_of(turn, intent, None, {}))


def _distinct(choices: Sequence[Choice]) -> list[Choice]:
    return [c for at, c in enumerate(choices) if not any(_is_same(c, e) for e in choices[:at])]


def _is_same(one: Choice, other: Choice) -> bool:
    """Whether `one` is the other's call, perhaps with blanks in it."""
    mine, theirs = one.match.arguments, other.match.arguments
    filled = {key: theirs.get(key) if v in (BLANK, HERE) else v for key, v in mine.items()}
    return one.label == other.label or (one.match.tool, filled) == (other.match.tool, theirs)
