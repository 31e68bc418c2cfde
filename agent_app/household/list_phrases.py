"""Reads requests that only the stored lists can resolve: "got everything but the tea". Pure."""

import re
from collections.abc import Iterable
from dataclasses import replace
from itertools import pairwise

from agent_app.household.asides import without_idle_end
from agent_app.household.frames import WEIGHTY
from agent_app.household.grounding import named_in
from agent_app.household.list_calls import are_plain_items, is_on_a_list
from agent_app.household.reading import LIST_CHANGES, LIST_TOOLS, Reading, Situation, call_of
from agent_app.household.sentence import TIMES, Mark, Pieces, Sentence, plain_words, spelt
from agent_app.household.vocabulary import expressions, has, is_a, pattern
from agent_app.lists.words import SHOPPING, ListName, fitting, items_in, list_named

_LONGEST_ITEM = 4
_EDITS = {"in_the_basket": "tick_off", "not_got": "untick", "not_needed": "remove_from_list"}


def reading_of(sentence: Sentence, situation: Situation) -> Reading | None:
    if asked := _asked(sentence, situation):
        return asked
    changes = (_moved, _all_but, _edited, _needed, _with_amount)
    for each in () if sentence.is_question else without_idle_end(sentence):
        if reading := next(filter(None, (change(each, situation) for change in changes)), None):
            return reading
    return None


def with_its_list(sentence: Sentence, situation: Situation) -> Sentence:
    """Replace "the camping one" with the list's name, if there is a camping list."""
    if "one" not in sentence.masked.split():
        return sentence
    for hit in re.finditer(
        r"(?i)\b(?:on|to|off|from) (?:the|my|our) (\w+(?: \w+)?) one\b", sentence.source
    ):
        said = {*plain_words(hit[1])}
        titles = [name.title(sentence.language) for name in situation.lists]
        own = [title for title in titles if said <= {*plain_words(title)}]
        is_reminder = any(said <= {*plain_words(each.text)} for each in situation.reminders)
        if len(own) == 1 and not is_reminder:
            text = sentence.source[: hit.start(1)] + own[0] + sentence.source[hit.end() :]
            return Sentence.of(text, sentence.language)
    return sentence


def without_its_purpose(sentence: Sentence) -> Sentence:
    """Drop a list's purpose: "for the trip" in "start a packing list for the trip with gloves"."""
    pieces = sentence.pieces
    for at, (name, word) in enumerate(pairwise(pieces), 1):
        if not (name.word == Mark.LIST and name.value and is_a(word.word, "purposes")):
            continue
        for end in range(at + 2, min(at + _LONGEST_ITEM + 2, len(pieces))):
            if ":" in sentence.gap(end) or pattern("holding").match(spelt(pieces[end:])):
                is_plain = not has(spelt(pieces[at:end]), *WEIGHTY, "subjects", "fleet")
                return (
                    replace(sentence, pieces=[*pieces[:at], *pieces[end:]])
                    if is_plain
                    else sentence
                )
    return sentence


def _asked(sentence: Sentence, situation: Situation) -> Reading | None:
    before, language = situation.before, sentence.language
    is_continued = before.is_done and before.tool in LIST_TOOLS
    name = before.calls[-1].arguments.get("list") if is_continued else None
    if _parts(sentence, "reading_back") is not None and is_continued:
        return Reading((call_of("read_list", language, list=name),))
    parts = _parts(sentence, "written_down") or (is_continued and _parts(sentence, "on_there"))
    if parts and _are_goods(sentence, parts["items"]):
        said = sentence.said(parts["items"])
        if (
            is_continued
            or has(spelt(parts["items"]), "staples", "goods")
            or is_on_a_list(said, situation)
        ):
            return Reading((call_of("find_on_list", language, items=said, list=name),))
    return None


def _edited(sentence: Sentence, situation: Situation) -> Reading | None:
    """Read a statement that changes a list item: "wipes are in the basket".

    Names of timers and reminders are excluded, since "the rice is done" may mean a timer.
    """
    for kind, tool in _EDITS.items():
        parts = _parts(sentence, kind)
        if (
            parts
            and _are_goods(sentence, parts["items"])
            and not named_in(parts["items"], situation)
        ):
            said = sentence.said(parts["items"])
            if _holding(items_in(said), (), situation):
                return Reading((call_of(tool, sentence.language, items=said),))
    return None


def _needed(sentence: Sentence, situation: Situation) -> Reading | None:
    parts, before = _parts(sentence, "needed_too"), situation.before
    if not (parts and _are_goods(sentence, parts["items"])):
        return None
    is_continued = before.is_done and before.tool == "add_to_list"
    if not (is_continued or has(spelt(parts["items"]), "staples", "goods")):
        return None
    shopping = ListName(SHOPPING).title(sentence.language)
    name = before.calls[-1].arguments.get("list") if is_continued else shopping
    said = sentence.said(parts["items"])
    return Reading((call_of("add_to_list", sentence.language, items=said, list=name),))


def _with_amount(sentence: Sentence, situation: Situation) -> Reading | None:
    """Read a new amount for an item that is on a list: "make that two packs of rice"."""
    parts = _parts(sentence, "new_amount") if situation.before.tool in LIST_CHANGES else None
    if not (parts and _are_goods(sentence, parts["new"])):
        return None
    old, new = sentence.said(parts["items"]), sentence.said(parts["new"])
    call = call_of("replace_on_list", sentence.language, old=old, new=new)
    return Reading((call,)) if _holding([old], (), situation) else None


def _are_goods(sentence: Sentence, pieces: Pieces) -> bool:
    said, words = sentence.said(pieces), spelt(pieces)
    is_other = has(words, *WEIGHTY, "speakers", "stating_verbs", "subjects", "fleet", "abstract")
    is_long = any(plain_words(item)[_LONGEST_ITEM:] for item in items_in(said))
    is_timed = any(piece.word in TIMES for piece in pieces)
    return not (is_other or is_long or is_timed) and are_plain_items(said, sentence.language)


def before_what_is_left(sentence: Sentence) -> Sentence | None:
    """What precedes a closing "what's left"."""
    hit = pattern("what_is_left").search(sentence.masked)
    first = sentence.pieces[: sentence.masked.count(" ", 0, hit.start())] if hit else ()
    return (
        replace(sentence, source=sentence.source[: first[-1].end], pieces=first) if first else None
    )


def _moved(sentence: Sentence, situation: Situation) -> Reading | None:
    """Read a request to move items to another list.

    The items are added before they are removed, so none is lost if the target list is full.
    """
    if not (parts := _parts(sentence, "moving_items")):
        return None
    said, language, goal = sentence.said(parts["items"]), sentence.language, parts["to"][0].value
    source = _holding(items_in(said), parts.get("from", ()), situation)
    if source is None or (list_named(goal) or source).key == source.key:
        return None
    own = [item.text for item in situation.lists[source]]
    items = _quoted(own[fitting(each, own)[0]] for each in items_in(said))
    added = call_of("add_to_list", language, items=items, list=goal)
    return Reading(
        (added, call_of("remove_from_list", language, items=items, list=source.title(language)))
    )


def _all_but(sentence: Sentence, situation: Situation) -> Reading | None:
    if not (parts := _parts(sentence, "got_all_but")):
        return None
    lacking, language = items_in(sentence.said(parts["items"])), sentence.language
    if not (name := _holding(lacking, parts.get("from", ()), situation)):
        return None
    own = [item.text for item in situation.lists[name] if not item.is_done]
    left = {at for each in lacking for at in fitting(each, own)}
    items = _quoted(text for at, text in enumerate(own) if at not in left)
    call = call_of("tick_off", language, items=items, list=name.title(language))
    return Reading((call,)) if items else None


def _holding(items: list[str], named: Pieces, situation: Situation) -> ListName | None:
    """The only list on which each of these words means one item."""
    wanted = list_named(named[0].value) if named else None
    names = [
        name
        for name, own in situation.lists.items()
        if wanted is None or wanted.key == name.key
        if all(len(fitting(each, [item.text for item in own])) == 1 for each in items)
    ]
    return names[0] if items and len(names) == 1 else None


def _quoted(items: Iterable[str]) -> str:
    """One item per line, in quotes if a comma or an "and" would otherwise split it."""
    return "\n".join(f'"{item}"' if items_in(item) != [item] else item for item in items)


def _parts(sentence: Sentence, kind: str) -> dict[str, Pieces] | None:
    """The named parts of the form of this kind that the whole sentence has."""
    masked, opening = sentence.masked, pattern("interjections", "amending", "requesting", "joints")
    for form in expressions(kind):
        if hit := re.fullmatch(rf"(?:{opening.pattern} )*{form}", masked):
            return {
                name: sentence.pieces[masked.count(" ", 0, hit.start(name)) :][: len(words.split())]
                for name, words in hit.groupdict().items()
                if words
            }
    return None
