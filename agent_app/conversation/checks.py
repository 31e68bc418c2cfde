"""The one list of checks that a sure candidate must pass, whichever reader found it.

A check changes nothing. It returns False if it has no objection, True to doubt the candidate, or
else what to do in its place, such as a question.
"""

import re
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace

from agent_app.conversation import misreadings
from agent_app.conversation.calls import is_incomplete
from agent_app.conversation.decision import GUESSING, SECOND_OPINIONS, UNASKED, Candidate, Source
from agent_app.conversation.dialogue.choices import quoted
from agent_app.conversation.dialogue.gist import Gist
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.planner import is_change
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.steps import QUERY, on, selection_of
from agent_app.conversation.dialogue.thread import Question
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.sentence import Sentence, once
from agent_app.conversation.vetting import Vetter
from agent_app.intents.meaning.interpreter import Interpretation, Verdict
from agent_app.intents.results import Ambiguity, Match, Plan
from agent_app.intents.selections import Site
from agent_app.intents.tokens import Kind, values
from agent_app.tools.query.question import read_question
from fleet.machines.selection import ALL

_SURVEYS = frozenset({QUERY, "troubleshoot"})

Check = Callable[[Candidate, Sentence], Awaitable[Candidate | bool]]


async def checked(candidate: Candidate, sentence: Sentence) -> Candidate:
    """The candidate after the first check that objects. Its doubt is that check's name."""
    for name, check in CHECKS.items() if candidate.is_sure else ():
        if objection := await check(candidate, sentence):
            return replace(candidate, doubt=name) if objection is True else objection
    return candidate


@once
async def firm_command(sentence: Sentence) -> Match | Ambiguity | None:
    """What the templates have matched, unless a check doubts it."""
    is_loose = (await checked(Candidate(Source.TEMPLATE), sentence)).doubt
    return None if is_loose else sentence.command


@once
async def meaning_of(sentence: Sentence) -> Interpretation | None:
    """The classifier's reading, which is not sure if a check doubts it."""
    meaning = await sentence.classified()
    if meaning and (await checked(Candidate(Source.CLASSIFIER), sentence)).doubt:
        ignored = tuple(await misreadings.left_out(sentence))
        return replace(meaning, verdict=Verdict.UNSURE, sure=None, ignored=ignored)
    return meaning


def _of(source: Source, is_misread: Callable[[Sentence], Awaitable[bool]]) -> Check:
    """Make a check for the candidates of one source. Variants were already checked on their own."""

    async def check(candidate: Candidate, sentence: Sentence) -> bool:
        return candidate.source is source and not candidate.variant and await is_misread(sentence)

    return check


async def _every_word(candidate: Candidate, sentence: Sentence) -> Candidate | bool:
    """Store nothing for the household while a word that matters is unread."""
    if candidate.source in {Source.HOUSEHOLD, Source.CHOICE}:
        return False  # its reader has read every word, or the owner has seen the call
    household, steps = sentence.sources.household, _steps(candidate)
    machines = sentence.site.machines
    why = await household.objection(sentence.text, sentence.language, steps, machines=machines)
    return bool(why) and Candidate(
        Source.HOUSEHOLD, move=Move(text=why), meta={"tool": steps[0].tool}
    )


async def _respelt_thing(candidate: Candidate, sentence: Sentence) -> bool:
    is_read = not (candidate.is_exact or candidate.source in SECOND_OPINIONS)
    is_bare = candidate.call is not None and not candidate.call.arguments
    return is_read and is_bare and await misreadings.has_respelt_a_thing(sentence)


async def _described_machines(candidate: Candidate, sentence: Sentence) -> Candidate | bool:
    """Ask which machines a look means, if it drops their description: "grandma's computers"."""
    if not (dropped := await _dropped(candidate, sentence)):
        return False
    said = (await sentence.named()).every
    kinds = [word for word in dropped if has(rf"{re.escape(word)}(?:\W?s)? <plurals>", said)]
    question = sentence.turn.translate("dialogue-unclear", said=quoted(sentence.turn, kinds))
    return bool(kinds) and _asking(candidate, sentence, question)


async def _vague_look(candidate: Candidate, sentence: Sentence) -> Candidate | bool:
    """Mark a look that may cover more machines than were meant, for the sake of the next turn."""
    if candidate.is_exact or _changes(candidate, sentence):
        return False
    is_vague = await _dropped(candidate, sentence) or await _is_unclear(candidate, sentence)
    return bool(is_vague) and replace(candidate, move=replace(candidate.move, is_vague=True))


async def _unasked_change(candidate: Candidate, sentence: Sentence) -> Candidate | bool:
    """An inferred change that the whole turn does not order is at most offered."""
    call, move, changes = candidate.call, candidate.move, _changes(candidate, sentence)
    asks_back = call and candidate.source is Source.CLASSIFIER and is_incomplete(call)
    if candidate.is_exact or asks_back or not changes:
        return False
    gist, said, last = await sentence.gist(), (await sentence.named()).every, sentence.thread.last
    vetter = Vetter(gist, said, await sentence.clauses(), last, _open_steps(candidate, sentence))
    read, matcher = candidate.variant or sentence.text, sentence.sources.matcher
    if all(
        vetter.is_asked(s) and not misreadings.has_rival(matcher, read, s, gist) for s in changes
    ):
        return False
    if move.is_guess or move.withdraws:
        return replace(candidate, move=replace(move, is_guess=True))
    return True


async def _unclear_machines(candidate: Candidate, sentence: Sentence) -> Candidate | bool:
    """Ask which machines a change means, if it follows a vague look."""
    if not (_changes(candidate, sentence) and await _is_unclear(candidate, sentence)):
        return False
    return _asking(candidate, sentence, sentence.turn.translate("dialogue-which"))


CHECKS: dict[str, Check] = {
    "unknown machine": _of(Source.TEMPLATE, misreadings.names_no_machine),
    "unknown memory": _of(Source.TEMPLATE, misreadings.names_no_memory),
    "unknown job": _of(Source.TEMPLATE, misreadings.names_no_job),
    "only a question": _of(Source.TEMPLATE, misreadings.only_asks),
    "forbidden look": _of(Source.TEMPLATE, misreadings.is_forbidden),
    "complaint": _of(Source.TEMPLATE, misreadings.is_complaint),
    "word as a program": _of(Source.TEMPLATE, misreadings.names_no_program),
    "word as a name": _of(Source.LOOSE_TEMPLATE, misreadings.names_a_thing),
    "word left out": _of(Source.CLASSIFIER, misreadings.leaves_out_a_word),
    "vague reading": _of(Source.CLASSIFIER, misreadings.is_vague),
    "every word": _every_word,
    "respelt thing": _respelt_thing,
    "described machines": _described_machines,
    "vague look": _vague_look,
    UNASKED: _unasked_change,
    "unclear machines": _unclear_machines,
}


def _steps(candidate: Candidate) -> Sequence[Match]:
    return Plan.of(candidate.call).steps if candidate.call else ()


def _changes(candidate: Candidate, sentence: Sentence) -> list[Match]:
    return [step for step in _steps(candidate) if is_change(sentence.sources.gate, step)]


def _open_steps(candidate: Candidate, sentence: Sentence) -> list[Match]:
    """The steps that a turn may complete or correct without ordering them again."""
    last = sentence.thread.last
    steps = last.steps if sentence.last_approval or last.is_withdrawn else []
    asked = sentence.thread.question.steps if candidate.source is Source.DIALOGUE else ()
    return [*asked, *steps]


async def _is_unclear(candidate: Candidate, sentence: Sentence) -> bool:
    """Whether "them" may be fewer machines than the last look showed."""
    is_answer = sentence.thread.question.is_for_the_dialogue or candidate.source is Source.CHOICE
    if is_answer or not (sentence.thread.is_vague and _is_broad(candidate, sentence.site)):
        return False
    return not _names_machines((await sentence.named()).every, await sentence.gist())


def _names_machines(said: str, gist: Gist) -> bool:
    """Whether a turn selects machines by itself. "All of them" does not."""
    named = {*values(gist.words.tokens(said, gist.site), Kind.SELECTION)}
    return bool(named - {ALL} if has("<several>|<plural_things>", said) else named)


def _is_broad(candidate: Candidate, site: Site) -> bool:
    return any(_is_for_many(step, site) for step in _steps(candidate))


def _is_for_many(step: Match, site: Site) -> bool:
    selection = selection_of(step) or ([ALL] if step.tool in _SURVEYS else [])
    return bool(selection[1:] or {*selection} & {ALL, *site.groups})


async def _dropped(candidate: Candidate, sentence: Sentence) -> list[str]:
    """The words that a guessed read-only call ignores, but that may narrow down its machines.

    These are qualifiers, and words that the intent's examples lack.
    """
    look, site = candidate.call, sentence.site
    is_guess = candidate.source in GUESSING and _is_broad(candidate, site)
    if not (look and is_guess) or _changes(candidate, sentence):
        return []
    words, said = await sentence.words(), (await sentence.named()).every
    intent = look.intent if look.intent in words.catalogue.intents else "query"
    unread = read_question(said, site.machines, site.groups).unknown
    used = [w for w in unread if words.is_phrasing(w, intent) or w in look.arguments.values()]
    return [w for w in unread if w not in used or words.catalogue.patterns["qualifiers"].match(w)]


def _asking(candidate: Candidate, sentence: Sentence, text: str) -> Candidate:
    """A question for the machines, in place of the call."""
    site = sentence.site
    steps = [on(step, [HERE]) if _is_for_many(step, site) else step for step in _steps(candidate)]
    question = Question(tuple(steps), "machine", tuple(site.machines))
    move = Move(text=text, withdraws=candidate.move.withdraws, question=question)
    return Candidate(candidate.source, move=move)
