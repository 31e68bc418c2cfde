"""Makes the calls for requests about lists. Pure.

Each function returns None if the request's values do not fit its intent.
"""

import re
from collections.abc import Sequence
from difflib import get_close_matches

from agent_app.household.frames import WEIGHTY
from agent_app.household.reading import LIST_TOOLS, Before, Reading, Situation, Waiting, call_of
from agent_app.household.request import Request
from agent_app.household.sentence import TIMES, Mark, Sentence, plain_words, spelt
from agent_app.household.vocabulary import has, is_a, pattern
from agent_app.intents.tokens import QUOTED, unquoted
from agent_app.lists.words import (
    SHOPPING,
    TODO,
    ListName,
    are_items,
    fitting,
    is_same,
    items_in,
    list_named,
)
from agent_app.markdown_text import literal
from fleet.base.messages import fold, join_and

_LONGEST_GOODS, _ALIKE, _UNMISTAKABLE = 5, 0.85, 10
_FULL_STOP = re.compile(r"[^\W\d]{4}[.!?] +\w")
_BULLET = re.compile(r"^\s*(?:[-*•]|\d+[.)])\s+(.+)$", re.MULTILINE)


def add(request: Request) -> Reading | None:
    _widen_to_reference(request)
    name = _list_of(request)
    if _begins_with_a_purpose(request):
        return request.refuse(request.call("add_to_list", list=name), request.span)
    is_continued = request.inside and request.situation.before.tool in LIST_TOOLS
    inside = spelt(request.inside)
    is_food = has(inside, "staples", "goods") and not has(inside, "placing")
    if name is None and not is_continued and is_food and request.says("noting"):
        name = _title(request, SHOPPING)
    if name is None and not (is_continued or _is_about_entries(request)):
        return None
    # "Put milk back on the list" opens an item again, and "milk on the list?" asks.
    is_return = is_a(spelt(request.inside[-1:]), "returning") and not _is_for_tasks(name)
    if is_return or (request.is_value_first and request.sentence.is_question):
        return None
    reading = _with_items(request, "add_to_list", name)
    if reading is None or reading.question:
        return reading
    if doubtful := _doubtful(request, name):
        return request.refuse(reading, doubtful)
    is_nameless = _is_new(request) and not name
    return request.ask(reading, Waiting.LIST, "household-which-list") if is_nameless else reading


def _begins_with_a_purpose(request: Request) -> bool:
    """Whether the value runs on from the list's name, as in "a packing list | for the trip"."""
    start, pieces = request.span.start, request.sentence.pieces
    follows_list = start and pieces[start - 1].word == Mark.LIST
    return bool(follows_list) and is_a(pieces[start].word, "purposes")


def _doubtful(request: Request, name: str | None) -> list[int]:
    """The positions of words that only look like a part of an item, or of the list's name."""
    sentence = request.sentence
    # In "wang some tea on the list", the first word is a verb that no example has.
    has_verb = request.is_value_first and is_a(spelt(request.inside[1:2]), "determiners", "some")
    if has_verb and not _is_for_tasks(name):
        return [0]
    if _is_new(request) or list_named(name or "") in request.situation.lists:
        return []
    # "Add eggs to the list for Anna" starts no list of that name.
    names = (
        (at, fold(sentence.said([p])))
        for at, p in enumerate(sentence.pieces)
        if p.word == Mark.LIST
    )
    return [at for at, said in names if has(said, "purposes")]


def need(request: Request) -> Reading | None:
    inside = spelt(request.inside)
    if not inside or request.sentence.is_question or is_a(inside, "referring", "unnamed"):
        return None
    goods = [plain_words(item) for item in items_in(request.value)]
    if has(inside, "fleet") or any(has(" ".join(words[-1:]), "abstract") for words in goods):
        return None
    if pattern("abstract").match(inside):
        return None
    name = _list_of(request) or _title(request, SHOPPING)
    reading = _with_items(request, "add_to_list", name)
    is_timed = any(piece.word in TIMES for piece in request.inside)
    if reading and (is_timed or any(words[_LONGEST_GOODS:] for words in goods)):
        return request.refuse(reading, request.span)
    return reading


def remove(request: Request) -> Reading | None:
    return _edited(request, "remove_from_list", is_explicit=False)


def tick(request: Request) -> Reading | None:
    return _edited(request, "tick_off", is_explicit=request.says("ticking"))


def untick(request: Request) -> Reading | None:
    return _edited(request, "untick", is_explicit=request.says("ticking"))


def _edited(request: Request, tool: str, *, is_explicit: bool) -> Reading | None:
    """Read a request to change existing list items with `tool`.

    If no list is mentioned, "got the milk" counts only while milk is on a list.
    """
    _widen_to_reference(request)
    name, inside, situation = _list_of(request), spelt(request.inside), request.situation
    if is_a(inside, "quantities"):
        return None
    if is_a(inside, "referring"):
        is_meant = situation.before.tool in LIST_TOOLS or request.says("entries")
    else:
        request.is_grounded = is_on_a_list(_with_commas(request), situation)
        is_named = is_explicit and inside and not has(inside, "fleet")
        is_meant = is_named or request.is_grounded or _is_about_entries(request)
    if not is_meant and name is None:
        return None
    reading = _with_items(request, tool, name)
    if reading and not reading.question and (meant := _respelt(_with_commas(request), situation)):
        guess = request.call(tool, items=meant, list=name)
        # "Pears" are no misspelt "peas", but a long name is hardly another thing's.
        if tool != "remove_from_list" and len(meant) >= _UNMISTAKABLE:
            return guess
        return request.ask(guess, Waiting.YES, "household-these-items", items=literal(meant))
    return reading


def _respelt(said: str, situation: Situation) -> str:
    """The item that one misspelt word is nearest to."""
    texts = {fold(item.text): item.text for items in situation.lists.values() for item in items}
    near = [] if is_on_a_list(said, situation) else get_close_matches(fold(said), texts, 1, _ALIKE)
    return texts[near[0]] if near else ""


def clear(request: Request) -> Reading | None:
    name = _list_of(request)
    is_meant = name is not None or request.says("several_lists")
    return request.call("clear_list", list=name) if is_meant else None


def tidy(request: Request) -> Reading | None:
    """Remove the ticked items, but only if a word asks for removal: "well done" does not."""
    return without_the_ticked(request) if request.says("removing") else None


def without_the_ticked(request: Request) -> Reading:
    return request.call("clear_list", list=_list_of(request), only_ticked=True)


def means_the_ticked(sentence: Sentence) -> bool:
    """Whether a sentence names the ticked items, has a word for removing, and says nothing else."""
    rest, found = pattern("the_ticked").subn("", sentence.masked)
    others = pattern("removing").sub("", rest).split()
    is_plain = all(word == Mark.LIST or is_a(word, "harmless", "tidying") for word in others)
    is_order = has(rest, "removing") and not has(sentence.masked, "asking", "telling_of")
    return found == 1 and is_order and is_plain and others.count(Mark.LIST) <= 1


def wanted(sentence: Sentence) -> Reading | None:
    """Read the items of "Jo needs new socks". They are added only if the next clause says so."""
    hit = pattern("wanting").match(sentence.masked)
    if not hit or has(sentence.masked, *WEIGHTY, "fleet", "subjects"):
        return None
    pieces = sentence.pieces[len(hit[0].split()) :]
    said = sentence.said(pieces)
    is_long = any(plain_words(item)[_LONGEST_GOODS:] for item in items_in(said))
    is_timed = any(piece.word in TIMES for piece in sentence.pieces)
    if is_long or is_timed or not are_plain_items(said, sentence.language):
        return None
    return Reading((call_of("add_to_list", sentence.language, items=said),))


def read(request: Request) -> Reading | None:
    # After an answer, "read the items" may mean those of that answer.
    is_other = request.situation.before.answer and not request.says("subjects")
    return (
        None if is_other or _is_new(request) else request.call("read_list", list=_list_of(request))
    )


def to_buy(request: Request) -> Reading | None:
    if request.situation.before.tool in LIST_TOOLS and request.says("lacking"):
        return request.call("read_list", list=_list_of(request))  # the list just spoken of
    return request.call("read_list", list=_list_of(request) or _title(request, SHOPPING))


def to_do(request: Request) -> Reading | None:
    return request.call("read_list", list=_list_of(request) or _title(request, TODO))


def find(request: Request) -> Reading | None:
    is_general = is_a(spelt(request.inside), "unnamed", "quantities")
    if not request.inside or is_general or has(spelt(request.inside), *WEIGHTY):
        return None
    if not are_items(request.value, request.sentence.language):
        return None
    name, situation = _list_of(request), request.situation
    request.is_grounded = is_on_a_list(request.value, situation)
    is_meant = name is not None or request.is_grounded or situation.before.tool in LIST_TOOLS
    return request.call("find_on_list", items=request.value, list=name) if is_meant else None


def lists(request: Request) -> Reading | None:
    return None if has(request.sentence.masked, "fleet") else request.call("show_lists")


def asks_for_advice(request: Request, has_more: bool) -> bool:
    """Whether it is like "give me a packing list" or "make a packing list for Spain"."""
    names = (list_named(piece.value) for piece in request.frame if piece.word == Mark.LIST)
    is_special = any(name and name.key not in {SHOPPING, TODO} for name in names)
    return is_special and not request.inside and (has_more or request.says("advised"))


def is_on_a_list(said: str, situation: Situation) -> bool:
    texts = [item.text for items in situation.lists.values() for item in items]
    return any(fitting(item, texts) for item in items_in(said))


def are_plain_items(said: str, language: str, *, are_tasks: bool = False) -> bool:
    """Whether words are items alone, without an exception, a condition or another request."""
    items = [" ".join(plain_words(item)) for item in items_in(QUOTED.sub("x", said))]
    is_ordering = not are_tasks and any(pattern("orders").match(each) for each in items[1:])
    is_qualified = any(has(each, "negations", "exceptions", "conditions") for each in items)
    is_qualified |= any(is_a(each, "orders", "pronouns") for each in items)
    has_further = has(" ".join(plain_words(said)), "further") or _FULL_STOP.search(unquoted(said))
    return are_items(said, language) and not (is_ordering or is_qualified or has_further)


def _with_items(request: Request, tool: str, name: str | None) -> Reading | None:
    inside, language = spelt(request.inside), request.sentence.language
    lacking = request.call(tool, list=name)
    if is_a(inside, "referring"):
        return _with_last_items(request, lacking)
    if not inside or is_a(inside, "unnamed"):
        return request.ask(lacking, Waiting.ITEMS, "household-which-items", tool=tool)
    if has(inside, "forbidding"):
        return None
    if request.is_value_first and (has(inside, *WEIGHTY) or pattern("orders").match(inside)):
        return None  # "she said milk goes on the list"
    is_nested = Mark.LIST in inside.split()
    if is_nested or not are_plain_items(request.value, language, are_tasks=_is_for_tasks(name)):
        return request.refuse(lacking, request.span)
    items = request.value if _is_for_tasks(name) else _with_commas(request)
    return request.call(tool, items=items, list=name)


def _with_commas(request: Request) -> str:
    """Insert the commas that dictation omits: in "eggs milk and tea", not in "milk chocolate"."""
    sentence, said = request.sentence, request.value
    known = [item.text for items in request.situation.lists.values() for item in items]
    if not request.inside or any(is_same(said, text) for text in known):
        return said
    start = sentence.source.index(said, max(0, request.inside[0].end - len(said)))
    for at in reversed(request.span[1:]):
        last, following = sentence.pieces[at - 1], spelt(sentence.pieces[at : request.span.stop])
        is_next = is_a(last.word, "staples") and pattern("staples", "goods").match(following)
        is_name = pattern("one_product").match(f"{last.word} {following}")
        if is_next and not is_name and sentence.gap(at) == " ":
            said = f"{said[: last.end - start]},{said[last.end - start :]}"
    return said


def _with_last_items(request: Request, lacking: Reading) -> Reading:
    """The call for "those things": what the last answer lists."""
    call, language = lacking.calls[0], request.sentence.language
    items, is_clear = items_of(request.situation.before)
    if not items:
        return request.ask(lacking, Waiting.ITEMS, "household-which-items", tool=call.tool)
    reading = request.call(call.tool or "", **call.arguments, items="\n".join(items))
    if is_clear:
        return reading
    shown = join_and([*map(literal, items)], language)
    return request.ask(reading, Waiting.YES, "household-these-items", items=shown)


def items_of(before: Before) -> tuple[Sequence[str], bool]:
    """The things that the last turn named, and whether it named no others."""
    if before.is_done and before.tool in LIST_TOOLS and "items" in before.calls[-1].arguments:
        return items_in(before.calls[-1].arguments["items"]), True
    answer = re.sub(r"\*\*|\\", "", before.answer)
    if bullets := [each.strip(" .") for each in _BULLET.findall(answer)]:
        short = [each for each in bullets if not each.split()[_LONGEST_GOODS + 1 :]]
        return short, short == bullets
    series = [*filter(None, map(_series_in, re.split(r"(?<=[.!?])\s+|\n", answer)))]
    return (series[0], not series[1:]) if series else ((), False)


def _series_in(sentence: str) -> Sequence[str]:
    """The items of "Bring a hat, a towel and soap." or "You need: rice, eggs"."""
    openings = re.finditer(rf"(?i):|{pattern('enumerating').pattern}:?", sentence)
    for opening in reversed([*openings]):
        items = items_in(sentence[opening.end() :].strip(" .!"))
        if items[1:] and not any(each.split()[_LONGEST_GOODS:] for each in items):
            return items
    return ()


def _list_of(request: Request) -> str | None:
    """The list's name: "" for a mere "the list", None if the frame has none."""
    piece = request.take_one(Mark.LIST)
    return piece.value if piece else None


def _widen_to_reference(request: Request) -> None:
    """Make "it" or "what I need for that" the value, if it is all between the verb and the list."""
    words = [piece.word for piece in request.sentence.pieces]
    for start in (at + 1 for at, word in enumerate(words) if is_a(word, "orders", "imperatives")):
        ends = (
            at
            for at in range(len(words), start, -1)
            if is_a(" ".join(words[start:at]), "referring")
        )
        end = next(ends, 0)
        if end and {*request.span} <= {*range(start, end)}:
            request.span = range(start, end)


def _is_for_tasks(name: str | None) -> bool:
    return list_named(name or "") == ListName(TODO)


def _is_about_entries(request: Request) -> bool:
    """Whether it is like "add an item", which says neither which nor where."""
    is_unnamed = not request.inside or is_a(spelt(request.inside), "unnamed")
    return is_unnamed and has(request.sentence.masked, "entries")


def _is_new(request: Request) -> bool:
    words = [piece.word for piece in request.frame]
    before = words[: words.index(Mark.LIST)][-1:] if Mark.LIST in words else []
    return is_a("".join(before), "indefinite")


def _title(request: Request, key: str) -> str:
    return ListName(key).title(request.sentence.language)
