"""Checks that the calls of a model or a template account for every word of the turn."""

from collections.abc import Sequence

from agent_app.household.frames import positions
from agent_app.household.interpreter import MESSAGE, Clause, Interpreter
from agent_app.household.reading import CHANGES, DISCARDING, Situation
from agent_app.household.request import quoted
from agent_app.household.sentence import TIMES, Sentence, plain_words
from agent_app.household.vocabulary import has, intents, is_a
from agent_app.intents.results import Match
from fleet.base.messages import translate

# The intents whose examples show how a tool is asked for.
_INTENTS = {
    "set_timer": ("timer",),
    "set_reminder": ("reminder", "alarm"),
    "change_reminder": ("move", "lengthen", "shorten", "snooze"),
    "cancel_reminder": ("cancel", "skip", "silence"),
    "skip_reminder": ("skip", "cancel"),
    "pause_timer": ("pause",),
    "resume_timer": ("resume",),
    "add_to_list": ("add", "need"),
    "remove_from_list": ("remove", "tick"),
    "tick_off": ("tick",),
    "untick": ("untick",),
    "clear_list": ("clear", "tidy"),
}
_QUALIFYING = ("negations", "exceptions", "conditions")
_QUALIFIER_WORDS = 4
_ADDING = frozenset({"set_timer", "set_reminder", "add_to_list"})
_CLEAR = 0.35


async def objection(
    interpreter: Interpreter,
    sentence: Sentence,
    situation: Situation,
    calls: Sequence[Match],
    *,
    is_whole: bool,
) -> str:
    """Why the calls must not be made, for the owner; "" if nothing speaks against them."""
    changes = [call for call in calls if call.tool in CHANGES and call.tool in _INTENTS]
    if not changes or not sentence.pieces or is_a(sentence.masked, "agreeing"):
        return ""
    language = sentence.language
    given = {w for call in calls for v in call.arguments.values() for w in plain_words(str(v))}
    clauses = await interpreter.clauses(sentence, situation)
    if clauses[1:]:
        own = max(clauses, key=lambda each: _overlap(each, changes, given))
        others = [each.request.sentence for each in clauses if each is not own]
        is_swallowed = any({*plain_words(each.said(each.pieces))} <= given for each in others)
        if is_swallowed or (is_whole and len(calls) < len(clauses)):
            words = quoted(others[0], range(len(others[0].pieces)))
            return translate("household-second", language, words=words)
        sentence = sentence if is_whole else own.request.sentence
    if await _is_for_somebody_else(interpreter, sentence, changes):
        return translate("household-only-you", language)
    if not all(_is_asked_for(call, sentence, clauses) for call in changes):
        return translate("household-unasked", language)
    unread = _unread(interpreter, sentence, changes, given)
    return translate("household-unread", language, words=quoted(sentence, unread)) if unread else ""


def _overlap(clause: Clause, calls: Sequence[Match], given: set[str]) -> tuple[bool, int]:
    sentence = clause.request.sentence
    shared = given.intersection(plain_words(sentence.said(sentence.pieces)))
    return any(call.tool == clause.tool for call in calls), len(shared)


async def _is_for_somebody_else(
    interpreter: Interpreter, sentence: Sentence, calls: Sequence[Match]
) -> bool:
    if not any(call.tool in _ADDING for call in calls):
        return False
    scores = await interpreter.score(sentence)
    is_message = max(scores, key=scores.__getitem__) == MESSAGE or has(sentence.masked, "telling")
    own = has(sentence.masked, "subjects") and not has(sentence.masked, "others", "others_woken")
    return not own and (is_message or has(sentence.masked, "others", "others_woken"))


def _is_asked_for(call: Match, sentence: Sentence, clauses: Sequence[Clause]) -> bool:
    """Whether the sentence really asks for a call that adds or removes something.

    A removal needs a word for removing, and "got the milk" must not add milk.
    """
    if any(each.tool == call.tool for each in clauses) or call.tool not in _ADDING | DISCARDING:
        return True
    if any(each.score >= _CLEAR and each.tool not in _ADDING for each in clauses):
        return False
    cues = filter(None, (intents()[name].cue for name in _INTENTS[call.tool or ""]))
    is_replacing = call.tool == "remove_from_list" and has(sentence.masked, *_QUALIFYING)
    return call.tool in _ADDING or is_replacing or any(cue.search(sentence.masked) for cue in cues)


def _unread(
    interpreter: Interpreter, sentence: Sentence, calls: Sequence[Match], given: set[str]
) -> list[int]:
    """The times, exceptions, conditions and negations that the calls' arguments lack."""
    pieces = sentence.pieces
    words = [piece.word for piece in pieces]
    lacking = {at for at, p in enumerate(pieces) if not {*plain_words(sentence.said([p]))} <= given}
    is_timed = any(call.tool in _ADDING or call.tool == "change_reminder" for call in calls)
    unread = {at for at in lacking if is_timed and words[at] in TIMES}
    # "Don't let me forget" is a way of asking, as the examples show.
    frames = (interpreter.frames[name] for call in calls for name in _INTENTS[call.tool or ""])
    doubts = [{*each.unexplained(words, range(0))} & lacking for each in frames]
    for at in positions(words, *_QUALIFYING) & lacking:
        qualifier = {*range(at, min(len(words), at + _QUALIFIER_WORDS))}
        is_correction = at == 0 and is_a(words[0], "amending")
        if not is_correction and all(qualifier & each for each in doubts):
            unread |= qualifier
    return sorted(unread)
