"""Reads requests whose items only the stored lists can tell: "got everything but the tea". Pure."""

import re
from collections.abc import Iterable
from dataclasses import replace

from agent_app.household.reading import LIST_TOOLS, Reading, Situation, call_of
from agent_app.household.sentence import Pieces, Sentence
from agent_app.household.vocabulary import expressions, pattern
from agent_app.lists.words import ListName, fitting, items_in, list_named


def reading_of(sentence: Sentence, situation: Situation) -> Reading | None:
    before = situation.before
    if (
        before.is_done
        and before.tool in LIST_TOOLS
        and _parts(sentence, "reading_back") is not None
    ):
        name = before.calls[-1].arguments.get("list")
        return Reading((call_of("read_list", sentence.language, list=name),))
    if sentence.is_question:
        return None
    return _moved(sentence, situation) or _all_but(sentence, situation)


def before_what_is_left(sentence: Sentence) -> Sentence | None:
    """What precedes a closing "what's left"."""
    hit = pattern("what_is_left").search(sentence.masked)
    first = sentence.pieces[: sentence.masked.count(" ", 0, hit.start())] if hit else ()
    return (
        replace(sentence, source=sentence.source[: first[-1].end], pieces=first) if first else None
    )


def _moved(sentence: Sentence, situation: Situation) -> Reading | None:
    """The items are added first, so that a full list loses none."""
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
    """A stored item stays whole, even with a comma or an "and" in it."""
    return "\n".join(f'"{item}"' if items_in(item) != [item] else item for item in items)


def _parts(sentence: Sentence, kind: str) -> dict[str, Pieces] | None:
    """The named parts of the form of this kind that the whole sentence has."""
    masked = sentence.masked
    for form in expressions(kind):
        hit = re.search(rf"(?<!\w){form}$", masked)
        opening = (
            pattern("interjections", "requesting", "joints").sub("", masked[: hit.start()])
            if hit
            else ""
        )
        if hit and not opening.strip():
            return {
                name: sentence.pieces[masked.count(" ", 0, hit.start(name)) :][: len(words.split())]
                for name, words in hit.groupdict().items()
                if words
            }
    return None
