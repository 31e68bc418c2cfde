"""Chooses a sentence's intent by the classifier's scores, and checks that no word is ignored."""

import re
from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import dropwhile, islice, product, takewhile

from agent_app.household import list_calls, list_phrases, question_calls, reminder_calls
from agent_app.household.asides import Parted, partings, pointing_back
from agent_app.household.follow_ups import fragment, reply_to
from agent_app.household.frames import WEIGHTY, Frames, positions
from agent_app.household.grounding import (
    after_remark,
    timer_named_in,
    with_its_day,
    with_its_noun,
    with_its_verb,
)
from agent_app.household.reading import (
    CHANGES,
    DISCARDING,
    LIST_CHANGES,
    LIST_TOOLS,
    Before,
    Reading,
    Situation,
    Waiting,
    call_of,
)
from agent_app.household.request import Request, quoted
from agent_app.household.sentence import TIMES, Mark, Piece, Sentence, spelt
from agent_app.household.typos import keeps_the_texts, mendings, with_mended_times
from agent_app.household.vocabulary import has, intents, is_a
from agent_app.intents.normalize import phrase, with_digits
from agent_app.intents.results import Match, edited
from agent_app.markdown_text import literal
from fleet.base.messages import fold, join_and, translate
from fleet.base.times.zones import zones_named

Scorer = Callable[[Sentence], Awaitable[Mapping[str, float]]]

NONE, MESSAGE = "none", "message"
_SETTING = frozenset({"timer", "reminder", "alarm"})
_REPEATABLE = frozenset({"cancel", "pause", "resume", "skip"})
_ADJUSTING = frozenset({"pause", "resume", "lengthen", "shorten"})
_REMEMBERING = frozenset({"remember", "forget", "amend_memory"})
# What a clause that names items asks for, and what the next may then say of "them".
_SAME_ITEMS = frozenset(
    {("add_to_list", "add_to_list"), *product(("tick_off", "remove_from_list"), repeat=2)}
)
# The score from which a reading is taken, and what each unread word adds to that.
_LEAST, _LEAST_UNNAMED, _PER_UNREAD = 0.15, 0.3, 0.06
# How much the examples of other subjects count against a sentence whose every word is explained.
_IF_ALL_IS_READ = 0.5
_KIN = (
    _SETTING,
    frozenset({"reminders", "agenda", "occasion"}),
    frozenset({"remove", "tick", "clear", "tidy"}),
    frozenset({"read", "find", "lists", "to_buy", "to_do"}),
    frozenset({"clock", "date", "count"}),
)
_KIN_SHARE, _RUNNER_UP, _PER_DOUBT = 0.5, 0.65, 0.12
_CONSIDERED, _MOST_UNREAD, _MOST_CUTS = 4, 8, 6
# Within so many words, a negation or a question word makes a sentence no order at all.
_OPENING = 4


def _undo(request: Request) -> Reading | None:
    """Read an undo request that names a list, timer or reminder, or follows a household change.

    A bare "undo" after anything else may be about the machines.
    """
    words, before = request.sentence.masked, request.situation.before
    kinds = {"list": Mark.LIST in words, "timer": "timer" in words, "reminder": has(words, "nouns")}
    what = next((kind for kind, is_named in kinds.items() if is_named), "")
    name = next((piece.value for piece in request.take(Mark.LIST)), "")
    if what:
        return request.call("undo_household", what=what, list=name, deleted=has(words, "restoring"))
    follows_change = before.is_done and before.tool in CHANGES | _REMEMBERING
    return request.call("undo_household") if follows_change else None


_CALLS: Mapping[str, Callable[[Request], Reading | None]] = {
    "timer": reminder_calls.timer,
    "reminder": reminder_calls.reminder,
    "alarm": reminder_calls.alarm,
    "reminders": reminder_calls.reminders,
    "agenda": reminder_calls.agenda,
    "occasion": reminder_calls.occasion,
    "cancel": reminder_calls.cancel,
    "silence": reminder_calls.silence,
    "pause": reminder_calls.pause,
    "resume": reminder_calls.resume,
    "skip": reminder_calls.skip,
    "lengthen": reminder_calls.lengthen,
    "shorten": reminder_calls.shorten,
    "move": reminder_calls.move,
    "snooze": reminder_calls.snooze,
    "add": list_calls.add,
    "need": list_calls.need,
    "remove": list_calls.remove,
    "tick": list_calls.tick,
    "untick": list_calls.untick,
    "clear": list_calls.clear,
    "tidy": list_calls.tidy,
    "read": list_calls.read,
    "to_buy": list_calls.to_buy,
    "to_do": list_calls.to_do,
    "find": list_calls.find,
    "lists": list_calls.lists,
    "clock": question_calls.clock,
    "date": question_calls.date,
    "count": question_calls.count,
    "convert": question_calls.convert,
    "undo": _undo,
}


@dataclass(frozen=True)
class Clause:
    """One request of a turn. `unread` are positions in its sentence."""

    intent: str
    request: Request
    reading: Reading
    unread: Sequence[int]
    score: float

    @property
    def tool(self) -> str:
        return self.reading.calls[0].tool or ""


class Interpreter:
    def __init__(self, score: Scorer) -> None:
        self.score = score
        self.frames = {name: Frames(intents()[name]) for name in _CALLS}

    async def read(self, sentence: Sentence, situation: Situation) -> Reading | None:
        """The calls that a turn asks for, or a question; None if it is not the household's."""
        sentence = list_phrases.with_its_list(with_mended_times(sentence), situation)
        for right in mendings(sentence):
            reading = await self._as_typed(right, situation)
            if reading and keeps_the_texts(reading, sentence):
                return reading
        return await self._as_typed(sentence, situation)

    async def _as_typed(self, sentence: Sentence, situation: Situation) -> Reading | None:
        if not sentence.pieces:
            return None
        if reply := reply_to(sentence, situation):
            return reply
        sentence = list_phrases.without_its_purpose(with_its_day(sentence, situation.before))
        return (
            list_phrases.reading_of(sentence, situation)
            or await self._about_the_same_items(sentence, situation)
            or await self._with_what_is_left(sentence, situation)
            or await self._by_clauses(sentence, situation)
        )

    async def _by_clauses(self, sentence: Sentence, situation: Situation) -> Reading | None:
        clauses = await self.clauses(sentence, situation)
        if not _is_clear(clauses) and (continued := fragment(sentence, situation)):
            return continued
        if not _is_clear(clauses):
            clauses = await self._completed(sentence, situation) or clauses
        if not _leaves_no_room(clauses) and (
            found := await self._beside_a_remark(sentence, situation)
        ):
            return found
        return _reading_of(clauses, sentence.language) if clauses else None

    async def _about_the_same_items(
        self, sentence: Sentence, situation: Situation
    ) -> Reading | None:
        """One clause names the items, and the next says what to do with "them"."""
        for first, rest in islice(pointing_back(sentence), 1):
            named = await self._as_typed(first, situation) or list_calls.wanted(first)
            if not named or named.question or named.calls[1:]:
                return None
            call = named.calls[0]
            after = replace(situation, before=Before(named.calls, is_done=True))
            then = await self._as_typed(rest, after) if "items" in call.arguments else None
            if not then or (call.tool, then.calls and then.calls[0].tool) not in _SAME_ITEMS:
                return None
            # "Add tea to the list, and put it on the packing list" names two lists.
            if Mark.LIST not in first.masked:
                own = edited(then.calls[0], items=call.arguments["items"])
                return replace(then, calls=(own, *then.calls[1:]))
        return None

    async def _with_what_is_left(self, sentence: Sentence, situation: Situation) -> Reading | None:
        """Read a change to a list that is followed by "what's left"."""
        first = list_phrases.before_what_is_left(sentence)
        reading = await self._as_typed(first, situation) if first else None
        if not reading or reading.question or reading.calls[-1].tool not in LIST_CHANGES:
            return None
        name = reading.calls[-1].arguments.get("list")
        return Reading((*reading.calls, call_of("read_list", sentence.language, list=name)))

    async def _completed(self, sentence: Sentence, situation: Situation) -> list[Clause]:
        """The reading of a sentence with the noun or the verb that it leaves out."""
        if fuller := with_its_verb(sentence, situation.before):
            return await self.clauses(fuller, situation)
        if fuller := with_its_noun(sentence, situation):
            clause = await self._clause(fuller, situation)
            if clause and not clause.unread and clause.intent not in _SETTING:
                return [clause]
        return []

    async def _beside_a_remark(self, sentence: Sentence, situation: Situation) -> Reading | None:
        """The request in a turn that also gives a reason, or tells something."""
        cuts = islice(partings(sentence), _MOST_CUTS)
        for parted in sorted(cuts, key=lambda each: (not each.is_joined, each.is_idle)):
            known = after_remark(parted.aside, situation)
            clauses = await self.clauses(parted.request, known)
            if not _is_clear(clauses):
                clauses = await self._completed(parted.request, known)
            if not _is_clear(clauses) or _is_machines(
                sentence.said(parted.aside), clauses[0].request
            ):
                continue
            # In "Ben's cereal, milk and tea on the list", the beginning is an item too.
            is_cut = clauses[0].request.is_value_first and parted.aside[0] is sentence.pieces[0]
            if parted.is_idle or not (is_cut and clauses[0].tool in LIST_CHANGES):
                both = await self._with_the_remark(sentence, parted, clauses, situation)
                return both or _despite(sentence, parted, clauses)
        return None

    async def _with_the_remark(
        self, sentence: Sentence, parted: Parted, clauses: Sequence[Clause], situation: Situation
    ) -> Reading | None:
        """Read a remark beside a list request as a second request, such as "the shelf is done"."""
        if clauses[-1].tool not in LIST_TOOLS or parted.may_matter:
            return None
        own = _reading_of(clauses, sentence.language).calls
        pieces = [*dropwhile(lambda piece: is_a(piece.word, "joints"), parted.aside)]
        after = replace(situation, before=Before(own, is_done=True))
        other = await self._clause(replace(sentence, pieces=pieces), after) if pieces else None
        if not (other and _is_clear([other]) and other.tool in {"tick_off", "add_to_list"}):
            return None
        items = {*phrase(other.reading.calls[0].arguments["items"])}
        is_same = any(items & {*phrase(call.arguments.get("items", ""))} for call in own)
        if is_same or not (other.request.is_grounded or parted.may_ask_more):
            return None
        is_first = parted.aside[0] is sentence.pieces[0]
        both = _reading_of([other, *clauses] if is_first else [*clauses, other], sentence.language)
        is_plain = parted.is_joined or clauses[-1].tool not in CHANGES
        return both if is_plain else _offered(both, sentence.language)

    async def clauses(self, sentence: Sentence, situation: Situation) -> list[Clause]:
        """The requests of a sentence, in order; none if it is not about the household."""
        for first, rest in [*_cuts(sentence)][-_MOST_CUTS:]:
            if others := await self.clauses(first, situation):
                second = self._repeating(others[-1], rest) or await self._clause(rest, situation)
                if second and _stand_apart(others[-1], second):
                    return [*others, second]
        whole = await self._clause(sentence, situation)
        return [whole] if whole else []

    def _repeating(self, first: Clause, rest: Sentence) -> Clause | None:
        """A clause that borrows its verb: "put tea on this list, and socks on that list"."""
        has_lists = all(Mark.LIST in each.masked for each in (first.request.sentence, rest))
        if not (has_lists if first.tool in LIST_CHANGES else first.intent in _REPEATABLE):
            return None
        before = first.request.sentence.pieces[: first.request.span.start or None]
        verb = [*takewhile(_is_verb, before)]
        whole = replace(rest, pieces=[*verb, *rest.pieces])
        second = self._read_as(first.intent, whole, first.request.situation, first.score)
        if not second or second.unread or is_a(rest.pieces[0].word, "orders", *WEIGHTY):
            return None
        shared = {piece.word for piece in first.request.frame}
        is_alike = all(
            p.word in shared or is_a(p.word, "determiners") for p in second.request.frame
        )
        # "Cancel all timers and reminders" is one request.
        is_own = rest.pieces[1:] and not any(piece in verb for piece in second.request.inside)
        return second if is_alike and is_own else None

    async def _clause(self, sentence: Sentence, situation: Situation) -> Clause | None:
        if list_calls.means_the_ticked(sentence):
            request = Request(sentence, situation, self.frames["tidy"], range(0), is_grounded=True)
            return Clause("tidy", request, list_calls.without_the_ticked(request), (), 1)
        scores = await self.score(sentence)
        against = scores[NONE] + max(0, scores[MESSAGE])
        ranked = sorted(_CALLS, key=scores.__getitem__, reverse=True)[:_CONSIDERED]
        cued = (name for name in ranked if scores[name] > 0 and _has_cue(name, sentence.masked))
        found = (self._read_as(name, sentence, situation, scores[name]) for name in cued)
        fitting = [e for e in found if e and _is_likely(e, _support(e.intent, scores), against)]
        # A change never wins over a much likelier reading just because its value takes any word.
        least = _RUNNER_UP * max((each.score for each in fitting), default=0)
        rivals = (each for each in fitting if each.tool not in CHANGES or each.score >= least)
        return max(rivals, key=_rank, default=None)

    def _read_as(
        self, name: str, sentence: Sentence, situation: Situation, score: float
    ) -> Clause | None:
        value = self.frames[name].value_in(sentence)
        clause = self._with_value(name, sentence, situation, score, value)
        # Wherever a timer's name stands, it says which one is meant.
        is_open = name in _ADJUSTING and (clause is None or clause.unread)
        if is_open and (value := timer_named_in(sentence, situation)):
            named = self._with_value(name, sentence, situation, score, value)
            return named if named and _is_clear([named]) else clause
        return clause

    def _with_value(
        self, name: str, sentence: Sentence, situation: Situation, score: float, value: range
    ) -> Clause | None:
        request = Request(sentence, situation, self.frames[name], value)
        if not (reading := _CALLS[name](request)) or _names_a_machine(request, reading):
            return None
        clause = Clause(name, request, reading, request.unread(reading), score)
        is_other = clause.tool in CHANGES and (_is_no_order(clause) or _is_no_dish(clause))
        return None if is_other else clause


def _is_clear(clauses: Sequence[Clause]) -> bool:
    return bool(clauses) and not any(each.unread or each.reading.question for each in clauses)


def _leaves_no_room(clauses: Sequence[Clause]) -> bool:
    """Whether the clauses' values cannot contain a side remark.

    A remark inside a reminder's text is kept as part of that text.
    """
    for each in clauses:
        if each.intent == "reminder" and each.request.inside:
            return bool(clauses[1:]) or not each.unread or each.unread[-1] > each.request.span.start
    if clauses[1:] and not clauses[0].unread:
        return True
    if not _is_clear(clauses):
        return False
    request = clauses[0].request
    # One item that is on a list does not vouch for the words after it.
    if clauses[0].tool in LIST_CHANGES and has(spelt(request.inside[1:]), "statement_openers"):
        return False
    is_odd = has(spelt(request.inside), "orders", "speakers", "therefore", "stating_verbs")
    return (request.is_grounded or not request.inside[2:]) and not (
        is_odd and request.is_value_first
    )


def _despite(whole: Sentence, parted: Parted, clauses: Sequence[Clause]) -> Reading:
    """The request's calls, or a question if the remark may change them."""
    sentence = parted.request
    reading, language = _reading_of(clauses, sentence.language), sentence.language
    days = [piece for piece in parted.aside if piece.word in TIMES]
    call = reading.calls[0]
    if call.tool == "skip_reminder" and "day" not in call.arguments and len(days) == 1:
        return Reading((edited(call, day=days[0].value), *reading.calls[1:]), reading.question)
    is_change = any(call.tool in CHANGES for call in reading.calls)
    if is_change and parted.may_ask_more:
        aside = replace(sentence, source=whole.source, pieces=parted.aside)
        return _without(reading, quoted(aside, range(len(aside.pieces))), language)
    situation = clauses[0].request.situation
    may_matter = parted.may_matter or any(_bears_on(e, parted, situation) for e in reading.calls)
    return _offered(reading, language) if is_change and may_matter else reading


def _bears_on(call: Match, parted: Parted, situation: Situation) -> bool:
    """Whether a remark may say which things are to go, or in which zone a time is meant."""
    words = [piece.word for piece in parted.aside]
    if call.tool == "clear_list" and situation.before.tool == "find_on_list":
        return True  # the remark names an item
    if call.tool in {"set_reminder", "change_reminder"}:
        places = (
            " ".join(words[at + 1 : at + n]) for at in positions(words, "being_in") for n in (2, 3)
        )
        return any(place and zones_named(place) for place in places)
    may_be_items = call.tool in LIST_CHANGES and has(" ".join(words), "staples", "goods", "adding")
    return parted.is_vague and (call.tool in DISCARDING or may_be_items)


def _without(reading: Reading, words: str, language: str) -> Reading:
    calls = join_and([_described(call) for call in reading.calls], language)
    question = translate("household-without", language, words=words, calls=calls)
    return reading.asking(Waiting.YES, question)


def _offered(reading: Reading, language: str) -> Reading:
    calls = join_and([_described(call) for call in reading.calls], language)
    return reading.asking(Waiting.YES, translate("household-shall-i", language, calls=calls))


def _reading_of(clauses: Sequence[Clause], language: str) -> Reading:
    """All of a turn's calls, or a question if any word that could change one is unread."""
    whole = Reading(tuple(call for each in clauses for call in each.reading.calls))
    for each in clauses:
        if each.reading.question and not clauses[1:]:
            return each.reading
        if each.reading.question:
            words = quoted(each.request.sentence, range(len(each.request.sentence.pieces)))
            return whole.asking(
                Waiting.NOTHING, translate("household-unread", language, words=words)
            )
    if unread := [e.request.quoted(e.unread) for e in clauses if e.unread and _needs_all(e)]:
        words = ", ".join(unread)
        if any(map(_is_garbled, clauses)):
            refusal = translate("household-unread", language, words=words)
            return whole.asking(Waiting.NOTHING, refusal)
        return _without(whole, words, language)
    for at, each in enumerate(clauses):
        # In "remind me to taste it and stop the timer", the second half may be the reminder's text.
        may_be_text = at and "text" in clauses[at - 1].reading.calls[0].arguments
        sentence = each.request.sentence
        if each.tool in DISCARDING and (may_be_text or sentence.is_question):
            words = quoted(sentence, range(len(sentence.pieces)))
            return whole.asking(Waiting.YES, translate("household-now", language, words=words))
    return whole


def _is_garbled(clause: Clause) -> bool:
    """Whether a call may mix up two requests, so that a hasty yes would store nonsense."""
    pieces, value = clause.request.sentence.pieces, spelt(clause.request.inside)
    has_other_time = any(pieces[at].word in TIMES for at in clause.unread)
    if clause.intent in _SETTING:
        return has_other_time and bool(value)
    return clause.tool in LIST_CHANGES and has(value, "therefore", "discarding")


def _described(call: Match) -> str:
    """A call in a few words, with the owner's own for its values."""
    said = (literal(each) for each in call.arguments.values() if isinstance(each, str))
    values = ", ".join(each for each in said if not each.startswith(("#", "\\#")))
    tool = "clear_ticked" if call.arguments.get("only_ticked") else call.tool
    action = translate("household-action", call.language, tool=tool)
    return f"{action} ({values})" if values else action


def _needs_all(clause: Clause) -> bool:
    """Whether a clause's unread words must block its call.

    A question is answered despite an unknown word, unless that begins another request.
    """
    words = [piece.word for piece in clause.request.sentence.pieces]
    joint = min(
        positions(words, "joints", "conditions") - {0, *clause.request.span}, default=len(words)
    )
    is_further = has(" ".join(words[joint:]), "further", "orders") and clause.unread[-1] > joint
    return clause.tool in CHANGES or is_further


def _rank(clause: Clause) -> float:
    """A clause's score, lowered for unread words and for intents that set something."""
    doubts = len(clause.unread) + (clause.intent in _SETTING)
    return clause.score - _PER_DOUBT * doubts


def _is_verb(piece: Piece) -> bool:
    """Whether a word before a request's object may be its verb."""
    return piece.word not in Mark and not is_a(piece.word, "determiners", "nouns")


def _has_cue(intent: str, words: str) -> bool:
    cue = intents()[intent].cue
    return cue is None or cue.search(words) is not None


def _support(intent: str, scores: Mapping[str, float]) -> float:
    """An intent's score, with a share of those of the intents that are easily confused with it."""
    kin = next((group for group in _KIN if intent in group), frozenset()) - {intent}
    return scores[intent] + _KIN_SHARE * sum(max(0, scores[name]) for name in kin)


def _is_likely(clause: Clause, score: float, against: float) -> bool:
    request, unread = clause.request, len(clause.unread)
    if clause.tool in CHANGES and not _has_cue(clause.intent, spelt(request.frame)):
        return False
    first = request.sentence.pieces[0].word
    if clause.tool not in CHANGES and 0 in clause.unread and is_a(first, "discarding"):
        return False
    # A day alone, as in "on Friday", answers somebody and asks nothing.
    is_bare = all(p.word in TIMES or is_a(p.word, "time_leads") for p in request.sentence.pieces)
    unknown = spelt([request.sentence.pieces[at] for at in clause.unread])
    if clause.intent in {"agenda", "clock", "date"} and (is_bare or has(unknown, "nouns")):
        return False
    # "What day is Thanksgiving" is not answered with today's date.
    before = spelt([request.sentence.pieces[at - 1] for at in clause.unread if at])
    if clause.tool == "current_time" and has(before, "copulas"):
        return False
    is_named = request.is_grounded or has(request.sentence.masked, "subjects")
    if clause.intent in {"add", "lists"} and list_calls.asks_for_advice(request, bool(unread)):
        return False
    per_unread = _PER_UNREAD / 2 if is_named else _PER_UNREAD
    least = (_LEAST if is_named else _LEAST_UNNAMED) + per_unread * unread
    rival = against * _IF_ALL_IS_READ if is_named and not unread else against
    return unread <= _MOST_UNREAD and score >= least and score > rival


def _is_no_dish(clause: Clause) -> bool:
    """Whether a sentence without the word "timer" has a duration too long for one.

    "The cake takes an hour" asks for a timer, but "the parcel takes a week" does not.
    """
    is_bare = clause.intent == "timer" and not clause.request.says("nouns")
    return is_bare and has(
        fold(clause.reading.calls[0].arguments.get("duration", "")), "long_units"
    )


def _is_no_order(clause: Clause) -> bool:
    """Whether a sentence negates a change, asks about it or reports it."""
    words = [piece.word for piece in clause.request.sentence.pieces]
    doubting = positions(words, "negations", "questions") & {*clause.unread}
    frame = spelt(clause.request.frame)
    is_odd = clause.unread or has(spelt(clause.request.inside), "remark_verbs")
    is_remark = bool(is_odd) and has(clause.request.sentence.masked, "remarking")
    is_asking = has(clause.request.sentence.masked, "asking") and not has(frame, "conditions")
    return (
        min(doubting, default=_OPENING) < _OPENING
        or is_asking
        or is_remark
        or has(frame, "altering")
        or has(clause.request.sentence.masked, "done_by_another")
    )


def _names_a_machine(request: Request, reading: Reading) -> bool:
    sentence = request.sentence
    said = sentence.said(sentence.pieces)
    if request.value and _may_name_a_machine(request, reading.calls[0]):
        said = said.replace(request.value, " ", 1)
    return _is_machines(said, request)


def _is_machines(said: str, request: Request) -> bool:
    words = f" {' '.join(with_digits(phrase(said), request.sentence.language))} "
    return any(f" {' '.join(phrase(name))} " in words for name in request.situation.machines)


def _may_name_a_machine(request: Request, call: Match) -> bool:
    """Whether a household request may contain a machine's name without being for the fleet.

    A reminder's text or a task may, and a timer may be called "kitchen" like a machine.
    """
    if "items" in call.arguments:
        return bool(request.inside[2:]) and not has(spelt(request.inside), "joints")
    if call.tool == "set_reminder" and request.says("reminding"):
        return True
    is_numbered = re.search(r"\w-\d", request.value)
    return has(request.sentence.masked, "nouns") and not is_numbered


def _cuts(sentence: Sentence) -> Iterator[tuple[Sentence, Sentence]]:
    """The ways to part a sentence before a last clause that names a subject of its own."""
    pieces = sentence.pieces
    for at in range(len(pieces) - 1, 0, -1):
        is_joint = is_a(pieces[at].word, "joints") and not is_a(pieces[at - 1].word, "joints")
        if is_joint or (
            re.search(r"[,;.!?\n]", sentence.gap(at)) and not is_a(pieces[at - 1].word, "joints")
        ):
            start = at
            while start < len(pieces) and is_a(pieces[start].word, "joints"):
                start += 1
            first, rest = pieces[:at], pieces[start:]
            if has(spelt(rest), "subjects") and has(spelt(first), "subjects", "openers"):
                source = sentence.source[: pieces[at].start]
                yield replace(sentence, source=source, pieces=first), replace(sentence, pieces=rest)


def _stand_apart(first: Clause, second: Clause) -> bool:
    """Whether two clauses are two requests, unlike "add milk | and eggs to the list"."""
    has_lists = [Mark.LIST in each.request.sentence.masked for each in (first, second)]
    frame = second.request.frame
    if first.tool not in CHANGES and has(first.request.sentence.masked, "stating"):
        return False  # "I have a meeting at noon, set an alarm"
    has_verb = not all(p.word in Mark or is_a(p.word, "determiners", "nouns") for p in frame)
    if not (has_verb or second.tool in CHANGES):
        return False
    if second.request.is_value_first:
        return has(spelt(frame), "nouns") and second.tool == "set_timer"
    # A word that the second reading cannot explain is the first one's last item.
    is_last_item = first.tool in LIST_CHANGES and second.tool not in CHANGES and 0 in second.unread
    is_alike = is_last_item or first.intent == second.intent
    is_completion = has_lists[1] and not has_lists[0] and is_alike
    is_pointing = is_a(spelt(second.request.inside), "referring")
    is_unfinished = first.reading.question and first.tool == second.tool
    return not (is_completion or is_unfinished or (is_pointing and has_lists[1]))
