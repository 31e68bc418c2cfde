"""Reads follow-ups to the last turn: an answer, a correction, one more item. Pure."""

import re

from agent_app.household.frames import WEIGHTY
from agent_app.household.list_calls import are_plain_items, is_on_a_list
from agent_app.household.reading import Reading, Situation, Waiting, call_of
from agent_app.household.rescheduling import rescheduled
from agent_app.household.sentence import TIMES, Mark, Sentence, plain_words
from agent_app.household.sequels import sequel
from agent_app.household.vocabulary import expressions, has, is_a, pattern
from agent_app.intents.results import Match, edited
from agent_app.lists.words import items_in
from agent_app.reminders.sentences import answer_to
from fleet.base.messages import translate

_LONGEST_ITEM, _LONGEST_EXPECTED = 4, 12
_REPEATABLE = frozenset({"add_to_list", "tick_off", "remove_from_list"})


def reply_to(sentence: Sentence, situation: Situation) -> Reading | None:
    """Read a reply to Muster's question, or a short follow-up about a reminder or answer."""
    before, language = situation.before, sentence.language
    if call := answer_to(before.data.get("reminder", {}), sentence.source, language):
        return Reading((call,))
    if call := rescheduled(sentence, situation) or sequel(sentence, situation):
        return Reading((call,))
    waiting = before.calls[0].intent if before.calls and not before.is_done else ""
    if waiting not in {Waiting.YES, Waiting.ITEMS, Waiting.LIST, Waiting.UNIT}:
        return None
    if is_a(re.sub(r" (thanks|thank you|danke)$", "", sentence.masked), "refusing"):
        return Reading((), translate("household-dropped", language))
    rest = pattern("agreeing", "affirming").sub("", sentence.masked).strip()
    if waiting == Waiting.YES and has(sentence.masked, "agreeing") and not rest:
        return Reading(tuple(call_of(c.tool or "", language, **c.arguments) for c in before.calls))
    return None


def fragment(sentence: Sentence, situation: Situation) -> Reading | None:
    """Read bare items or a name that continue the last request about a list."""
    before = situation.before
    if not before.calls or sentence.is_question:
        return None
    last = before.calls[-1]
    again = call_of(before.tool, sentence.language, **last.arguments)
    if before.is_done:
        call = _replacing(sentence, again, situation) or _continuing(sentence, again)
    else:
        call = _completing(sentence, again, last.intent)
    return Reading((call,)) if call else None


def _completing(sentence: Sentence, call: Match, waiting: str) -> Match | None:
    said, name = sentence.said(sentence.pieces), _name_in(sentence)
    if waiting == Waiting.ITEMS and _are_things(said, sentence.language, are_expected=True):
        return edited(call, items=said)
    if waiting == Waiting.LIST and _are_things(name, sentence.language):
        return edited(call, list=f"{name} list")
    units = [piece for piece in sentence.pieces if not is_a(piece.word, "harmless")]
    if waiting == Waiting.UNIT and [piece.word for piece in units] == [Mark.UNIT]:
        return edited(call, to=sentence.said(units))
    return None


def _replacing(sentence: Sentence, last: Match, situation: Situation) -> Match | None:
    """Read a correction of a list item: "no, not potatoes, sweet potatoes"."""
    if not (parts := _parts(sentence, "replacing")):
        return None
    added = items_in(last.arguments["items"]) if last.tool == "add_to_list" else []
    old = parts.get("old") or (added[0] if len(added) == 1 else "")
    new, language = parts["new"], sentence.language
    call = call_of("replace_on_list", language, old=old, new=new, list=last.arguments.get("list"))
    return call if is_on_a_list(old, situation) and _are_things(new, language) else None


def _continuing(sentence: Sentence, last: Match) -> Match | None:
    """Read further items for the last list call: "and soap too"."""
    if last.tool not in _REPEATABLE or not (parts := _parts(sentence, "continuing")):
        return None
    is_timed = any(piece.word in TIMES for piece in sentence.pieces)
    is_plain = _are_things(parts["new"], sentence.language) and not is_timed
    return edited(last, items=parts["new"]) if is_plain else None


def _name_in(sentence: Sentence) -> str:
    pieces = [p for p in sentence.pieces if not is_a(p.word, "determiners", "harmless", "naming")]
    said = next((p.value for p in pieces if p.word == Mark.LIST), None) or sentence.said(pieces)
    return re.sub(r"(?i)[ -]?liste?$", "", said)


def _are_things(said: str, language: str, *, are_expected: bool = False) -> bool:
    """Whether words are items, and no new request or remark."""
    longest = _LONGEST_EXPECTED if are_expected else _LONGEST_ITEM
    items = [plain_words(item) for item in items_in(said)]
    words = " ".join(plain_words(said))
    is_remark = all(is_a(word, "harmless", "agreeing") for word in words.split())
    is_request = has(words, *WEIGHTY, "fleet", "requests") or any(each[longest:] for each in items)
    is_order = not are_expected and pattern("orders").match(words)
    return not (is_remark or is_request or is_order) and are_plain_items(said, language)


def _parts(sentence: Sentence, kind: str) -> dict[str, str]:
    """The named parts of the first form of this kind that the sentence has, as they were said."""
    text, starts = "", []
    for at, piece in enumerate(sentence.pieces):
        if not text and is_a(piece.word, "amending"):
            continue
        text += " , " if text and re.search(r"[,;.–—]| - ", sentence.gap(at)) else " " * bool(text)
        starts.append((len(text), piece))
        text += piece.word
    hit = next(filter(None, (re.fullmatch(form, text) for form in expressions(kind))), None)
    return {
        name: sentence.said([p for start, p in starts if hit.start(name) <= start < hit.end(name)])
        for name in (hit.groupdict() if hit else ())
        if hit
    }
