"""The one answer to a turn that nothing is sure of: what Muster knows, and what it could do."""

import asyncio
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from agent_app.conversation.calls import is_incomplete
from agent_app.conversation.checks import meaning_of
from agent_app.conversation.dialogue.choices import CANNOT, WITHDRAW, call_of, menu, quoted
from agent_app.conversation.dialogue.planner import is_change
from agent_app.conversation.dialogue.reader import BLANK
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.thread import Choice
from agent_app.conversation.dialogue.words import has, pattern
from agent_app.conversation.guesses import Guesser
from agent_app.conversation.household import is_household
from agent_app.conversation.sentence import Sentence
from agent_app.conversation.topics import topic_of
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.meaning.interpreter import MOST_CHOICES, Verdict
from agent_app.intents.results import Match
from agent_app.intents.subjects import takes_text
from agent_app.memory.wording import names_own_things, question_in
from agent_app.records import Recalled
from agent_app.tools.memory import recalled_text
from agent_app.tools.recollection import UNKNOWN
from fleet.base.messages import has_message, translate, word_pattern
from fleet.base.plain_text import one_line
from fleet.health.conditions import Condition
from fleet.machines.operations.output import for_anybody, without_logs
from standalone.base.errors import MusterError

_MOST_MEMORIES, _MOST_CONDITIONS, _LONGEST_CONDITION = 2, 5, 200
_STATUS_SECONDS = 2.0


async def guesser_of(sentence: Sentence, vetoed: Match | None = None) -> Guesser:
    """Gather what a turn may be about. `vetoed` is a change that it does not clearly order."""
    turn, thread, site, sources = sentence.turn, sentence.thread, sentence.site, sentence.sources
    conditions, words, facts = await _conditions(sentence), await sentence.words(), ()
    meaning = await meaning_of(sentence)
    meaning = meaning or await words.by_keywords(turn.text[:LONGEST_TEXT], site)
    if turn.by_operator:
        noted = [s.arguments["text"] for s in thread.last.steps if s.tool == "remember"]
        text = pattern("<things>").sub(lambda m: [*noted, thread.machine or m[0]][0], turn.text)
        facts = await sources.memory.recall(text, limit=_MOST_MEMORIES, kinds=["fact"])
        facts = facts or await _notes_on_machine(sentence)
    tokens = await sentence.tokens()
    guesser = Guesser(
        turn, tokens, meaning, thread, site, words, sources.gate, conditions, facts, vetoed
    )
    about = thread.machine if meaning.verdict is Verdict.SEVERAL else None
    fuller = [await sources.model.interpret(text, site, about) for text in guesser.completions()]
    return replace(guesser, fuller=[*filter(None, fuller)])


async def placed(sentence: Sentence, guesser: Guesser, *, is_unknown: bool = False) -> Guesser:
    """Tell the guesser whether the turn is about the household and names nothing of the fleet.

    `is_unknown` means that the turn has already been answered with "I don't know".
    """
    text, topic = sentence.text, await topic_of(sentence)
    if topic.has_fleet_words or topic.is_for_the_fleet:
        return guesser
    follows_fleet = any(not is_household(step.tool) for step in sentence.thread.last.steps)
    is_free = not (topic.task or topic.is_order or follows_fleet or sentence.last_approval)
    is_near = names_own_things(text) or bool(topic.talk and question_in(text))
    is_near = is_near and not has(word_pattern("house-how-to"), text)  # the manual may know
    return replace(guesser, is_at_home=is_unknown or (is_free and is_near))


def question_for(sentence: Sentence, guesser: Guesser) -> tuple[str, Sequence[Choice]]:
    """The text and its choices. Both may be empty."""
    turn, language, gate = sentence.turn, sentence.language, sentence.sources.gate
    meaning = guesser.meaning
    if guesser.is_recalled:
        turn.meta["intent"] = "recall"
        return recalled_text(guesser.facts, language), ()
    conditions = guesser.fitting[:_MOST_CONDITIONS]
    found = guesser.vetoed or sentence.command
    first = guesser.titled([found] if isinstance(found, Match) and is_change(gate, found) else [])
    choices = _distinct([*first, *guesser.choices()])[:MOST_CHOICES]
    if sentence.last_approval:
        choices.append(_own(turn, WITHDRAW))
    choices += [_own(turn, CANNOT)] if choices else []
    # A memory alone is no answer to an order.
    facts = guesser.facts if choices or not guesser.is_imperative else ()
    # By ear, the question would be cut off after a memory or a list of conditions.
    parts = [recalled_text(facts, language)] if facts and not (choices and turn.is_by_ear) else []
    question = menu(choices, language, by_ear=turn.is_by_ear) if choices else ""
    if choices and guesser.is_beyond_us and not sentence.last_approval:
        turn.meta["intent"] = CANNOT
        return f"{translate('doubt-cannot', language)}\n\n{question}", choices
    if conditions and choices and not turn.is_by_ear:
        turn.tainted = True  # machines supply parts of these texts
        visible = without_logs if turn.by_operator else for_anybody
        causes = (gate.redact(visible(each.line)) for each in conditions)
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
    elif guesser.is_at_home and not parts and question_in(turn.text):
        turn.meta["intent"] = UNKNOWN
        parts.append(translate("memory-unknown", language))
    return "\n\n".join(parts), choices


async def _notes_on_machine(sentence: Sentence) -> Sequence[Recalled]:
    """For an unclear question about a machine, the nearest note that names it."""
    text = sentence.text
    named = [re.escape(name) for name in sentence.site.machines if name in text]
    if not (named and has("^<question_words>", text)):
        return ()
    near = await sentence.sources.memory.search(text, limit=1, kinds=["fact"])
    return [each for each in near if any(has(n, text) and has(n, each.text) for n in named)]


async def _conditions(sentence: Sentence) -> Sequence[Condition]:
    if not sentence.turn.sees_fleet:
        return ()
    with suppress(MusterError, TimeoutError):
        async with asyncio.timeout(_STATUS_SECONDS):
            return (await sentence.sources.status(sentence.language)).attention
    return ()


def other_choices(guesser: Guesser, taken: Match | None) -> list[Choice]:
    """What else a turn may mean, beside the call that was chosen, or beside talk."""
    own = [Choice("", taken)] if taken else []
    return _distinct([*own, *guesser.choices()])[len(own) :][:MOST_CHOICES]


def likeliest_look(guesser: Guesser, *, is_question: bool, is_handed_over: bool) -> Match | None:
    """The look that answers an unclear question, a turn that a model takes to be about the fleet,
    or a terse turn that most resembles one.
    """
    is_order = guesser.is_imperative or guesser.is_beyond_us or guesser.exceeds_one_call
    is_noted = guesser.is_recalled or (is_question and guesser.facts)  # the note comes first
    if is_noted or (is_order and not is_question):
        return None
    calls = [each.match for each in guesser.choices() if each.match.tool]
    whole = (
        c for c in (calls if is_question or is_handed_over else calls[:1]) if not is_incomplete(c)
    )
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
