"""Apply a short correction to a fact: "no, on Tuesday" changes the day and keeps the hour. Pure.

A correction that could mean two things, or has a word that fits nowhere, changes nothing.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from babel.dates import get_day_names, get_month_names

from fleet.base.messages import LANGUAGES, fold, word_list

_LONGEST, _LONGEST_DICTATED = 300, 20_000
_MOST_NEW_WORDS = 5


def any_of(*keys: str) -> str:
    """An expression for any whole item of these word lists."""
    words = sorted({word for key in keys for word in word_list(key)}, key=len, reverse=True)
    return rf"(?:\b(?:{'|'.join(map(re.escape, words))})(?![\w'-]))"


def _compiled(expression: str) -> re.Pattern[str]:
    return re.compile(expression, re.IGNORECASE)


_DAYS = {code: [*get_day_names(locale=code).values()] for code in LANGUAGES}
_MONTHS = {code: [*get_month_names(locale=code).values()] for code in LANGUAGES}
_WEEKDAY = "|".join(name for names in _DAYS.values() for name in names)
_MONTH = "|".join(name for names in _MONTHS.values() for name in names)
_RELATIVE, _UNIT = any_of("memory-words-relative-days"), any_of("memory-words-clock")
_HOUR = (
    rf"(?:{any_of('memory-words-hour-parts')} )?"
    rf"(?:\d\d?(?:[:.]\d\d)?|{any_of('memory-words-hours')})"
)
_DAY_LEAD, _TIME_LEAD = any_of("memory-words-before-day"), any_of("memory-words-before-time")
_END = r"(?![\w-])"
# Each kind is searched in what the earlier ones left.
_KINDS = {
    "name": _compiled(r"(?P<lead>)\b(?P<value>[^\W\d_]+-\d+)\b"),
    "day": _compiled(
        rf"(?P<lead>(?:{_DAY_LEAD} )*)\b(?P<value>(?:{_WEEKDAY})s?|{_RELATIVE}"
        rf"|\d\d?(?:st|nd|rd|th|\.\d\d?\.)|\d\d?\.?(?= (?:{_MONTH})\b)){_END}"
    ),
    "month": _compiled(
        rf"(?P<lead>(?:{any_of('memory-words-before-month')} )?)\b(?P<value>{_MONTH})\b"
    ),
    "time": _compiled(
        rf"(?P<lead>(?:{_TIME_LEAD} )?)\b(?P<value>{_HOUR}(?P<unit> ?(?:[ap]m|{_UNIT}))?){_END}"
    ),
    "number": _compiled(r"(?P<lead>)\b(?P<value>\d+(?:[ .,/-]\d+)*)\b"),
    "colour": _compiled(rf"(?P<lead>)(?P<value>{any_of('memory-words-colours')})"),
}
_CALENDAR = ("day", "month", "time")

_MARK = any_of("words-contradiction", "memory-words-apologies", "memory-words-restating")
_MARKS = _compiled(rf"^(?:{_MARK}[\s,.:!–-]*)+|,? {any_of('memory-words-afterthoughts')}$")
_RESTATING = _compiled(any_of("memory-words-restating"))
_PARTICLES = _compiled(rf"{any_of('memory-words-particles')} ")
_PRONOUN, _COPULA = any_of("memory-words-pronouns"), any_of("memory-words-copulas")
_IT_IS = _compiled(rf"^(?:{_PRONOUN} {_COPULA}|{any_of('memory-words-it-is')}) ")
_LEADING_PRONOUN = _compiled(rf"^{_PRONOUN} ")
_NOT, _BUT = any_of("words-instead"), any_of("memory-words-but")
_SWAPS = (
    _compiled(rf"(?:.*? )??{_NOT} (?P<old>[^,]+?)(?:,? {_BUT}|,) (?P<new>.+)"),
    _compiled(rf"(?P<new>.+?),?(?: {any_of('words-and')})? {_NOT} (?P<old>.+)"),
)
_PREPOSITION, _ARTICLE = any_of("words-prepositions"), any_of("memory-words-articles")
_LOCATED = any_of("words-located")
_PLACE = _compiled(rf"(?P<lead>{_PREPOSITION} )(?P<value>[^\0,]+?)(?= \0|,| {_LOCATED}$|$)")
_PHRASE = _compiled(any_of("words-prepositions", "memory-words-company"))
_SAYS_MORE = _compiled(rf"[.;!?] |{any_of('words-conjunctions')}")
_NO_VALUE = _compiled(any_of("memory-words-no-value", "words-negations", "memory-words-pronouns"))
_FILLER = _compiled(rf"{_PRONOUN}|{_COPULA}|{_ARTICLE}|{any_of('memory-words-it-is', 'words-and')}")
_PLEASE = any_of("memory-words-please")
_REQUEST = _compiled(
    rf"(?s)(?P<fact>.+?\S)(?:[,.;]| [–-]|(?<=[!?])|(?P<unpunctuated>)) "
    rf"(?:{_PLEASE},? ){{0,3}}"
    rf"{any_of('memory-words-keep-that')}(?:,? {_PLEASE})?[.! ]*"
)
_DICTATION = _compiled(
    rf"(?s)(?:{_PLEASE},? ){{0,3}}{any_of('memory-words-dictating')}[,:]?\s+(?P<fact>.+)"
)
_ADDED = rf"(?:{any_of('memory-words-adding', 'memory-words-please')},? )"
_NOTING = _compiled(
    rf"(?:{_ADDED}*{any_of('memory-words-noting')}"
    rf"|{any_of('memory-words-adding')},? {_ADDED}*{any_of('memory-words-dictating')})"
    rf"[,:]? (?:{any_of('memory-words-that')} )?+(?!{any_of('memory-words-no-fact')})"
    r"(?P<fact>[^?\s]+ [^?\s]+ [^?]+)"
)
_SOFTENING = re.compile(
    rf"^(?:{any_of('memory-words-softening')}[,:]? )+(?:{any_of('memory-words-that')} )?(?=\S)"
)
_FORGET = (
    rf"(?:{any_of('memory-words-please', 'words-requesting')},? )*{any_of('memory-words-forget')}"
)
_EVERYTHING = _compiled(
    rf"(?P<verb>{_FORGET} )?{any_of('memory-words-everything')}"
    rf"(?:,? {any_of('memory-words-told')})?"
    rf"(?: {any_of('memory-words-about')} (?P<topic>.+?))?(?:,? {_PLEASE})?[.!? ]*"
)
_ASKING = _compiled(rf"{any_of('memory-words-before-verb')}$|^{any_of('memory-words-asking')}")


class _Value(NamedTuple):
    kind: str
    start: int
    lead: str
    text: str

    @property
    def end(self) -> int:
        return self.start + len(self.lead) + len(self.text)


def dictated(text: str) -> str | None:
    """The fact in "the bins go out on Tuesdays, please remember that"; None for other texts.

    The templates read "remember that …", unless it is too long for them.
    """
    text = text.strip()
    if len(text) > _LONGEST and (found := _DICTATION.fullmatch(text)):
        return found["fact"]
    if len(text) <= _LONGEST and (found := _NOTING.fullmatch(text)):
        return found["fact"]
    found = _REQUEST.fullmatch(text) if len(text) <= _LONGEST_DICTATED else None
    if found is None or not found["fact"].split()[2:]:
        return None
    return None if found["unpunctuated"] == "" and _ASKING.search(found["fact"]) else found["fact"]


def without_softening(fact: str) -> str:
    """A fact without the "please:" that a template leaves of "remember please: …"."""
    return _SOFTENING.sub("", fact)


def takes_back(text: str) -> bool:
    """Whether a text is only "forget it"."""
    said = (correction_in(text) or text).casefold().strip(" .!")
    said = re.sub(rf"^{_PLEASE},? |,? {_PLEASE}$", "", said)
    return said in word_list("memory-words-forget-that")


def topic_of_everything(text: str, *, needs_verb: bool = False) -> str | None:
    """The topic in "forget everything about Mia", "" for "forget everything", or else None."""
    found = _EVERYTHING.fullmatch(text.strip()) if len(text) <= _LONGEST else None
    if found is None or (needs_verb and not found["verb"]):
        return None
    return found["topic"] or ""


def parts_of_value(text: str) -> set[str]:
    """Which of "day", "month" and "time" a text names, and "other" for any further words."""
    values, rest = _values(text, _CALENDAR)
    is_more = _words(re.sub(f"(?i){_PREPOSITION}|{_ARTICLE}", "", rest))
    return {each.kind for each in values} | ({"other"} if is_more else set())


def asks_for_memory(text: str) -> bool:
    """Whether only the store can answer: "what do you remember", unlike "what do you know"."""
    return bool(re.search(any_of("memory-words-recalling"), text, re.IGNORECASE))


def correction_in(text: str) -> str | None:
    """A text without its "no", "actually" or "I meant"; None if it has none, or is a question."""
    text, ending = _with_ending_apart(" ".join(text.replace("’", "'").split()))
    if "?" in text or len(text) > _LONGEST:
        return None
    rest = _MARKS.sub("", text)
    is_marked = rest != text or any(swap.fullmatch(text) for swap in _SWAPS)
    return f"{rest}{ending}" if rest and is_marked else None


def amended(fact: str, said: str) -> str | None:
    """The fact after a correction; None if `said` does not clearly change a part of it."""
    if max(len(fact), len(said)) > _LONGEST or re.search(f"(?i){_FORGET}", said):
        return None
    fact, ending = _with_ending_apart(fact)
    text, new_ending = _with_ending_apart(correction_in(said) or said)
    text = _PARTICLES.sub("", text)
    if swap := next(filter(None, (each.fullmatch(text) for each in _SWAPS)), None):
        new = _swapped(fact, swap["old"], swap["new"])
    else:
        new = _with_values(fact, text) or _with_place(fact, text)
        new = new or _with_ending(fact, text, may_be_bare=bool(_RESTATING.search(said)))
    if not new:
        return None
    # The sign may belong to the last word, as in a password.
    if new.split()[-1:] == text.split()[-1:]:
        return (
            None if new + new_ending.rstrip(".") == fact + ending.rstrip(".") else new + new_ending
        )
    return None if fold(new) == fold(fact) else new + ending


def _with_ending_apart(text: str) -> tuple[str, str]:
    """A text, and the full stops and exclamation marks at its end."""
    bare = text.strip().rstrip(".!")
    return bare, text.strip().removeprefix(bare)


def has_same_subject(one: str, other: str) -> bool:
    """Whether two sentences begin with the same noun, and not with a pronoun."""
    first = [_words(re.sub(f"(?i){_ARTICLE}", "", text))[:1] for text in (one, other)]
    return first[0] == first[1] and not (_LEADING_PRONOUN.match(one) or _IT_IS.match(one))


def _swapped(fact: str, old: str, new: str) -> str | None:
    """Apply "Tuesday, not Monday". The denied words must be in the fact."""
    denied = [*re.finditer(rf"(?i)(?<![\w-]){re.escape(old)}{_END}", fact)]
    if len(denied) != 1:
        return None
    whole = _with_values(fact, new) or _with_place(fact, new)
    if whole and fold(old) not in fold(whole):
        return whole
    before, after = fact[: denied[0].start()], fact[denied[0].end() :]
    words = _LEADING_PRONOUN.sub("", _IT_IS.sub("", new)).split()
    repeats_verb = bool(words) and fold(words[0]) in _words(before)
    while words[1:] and fold(words[0]) in _words(before):
        del words[0]
    # "Not with Ann, she moved away" gives a reason, and nothing to put in Ann's place.
    is_clause = _LEADING_PRONOUN.match(new) and not (_IT_IS.match(new) or repeats_verb)
    is_alike = bool(_PHRASE.match(old)) == bool(_PHRASE.match(" ".join(words)))
    if is_clause or not is_alike or len(words) > _MOST_NEW_WORDS:
        return None
    return f"{before}{' '.join(words)}{after}"


def _with_values(fact: str, text: str) -> str | None:
    """Put each day, time, number or colour of a correction in the place of the fact's own."""
    values, rest = _values(text)
    if not values or not _repeats(rest, fact):
        return None
    for value in values:
        known = _values(fact)[0]
        same = [each for each in known if each.kind == value.kind]
        if value.kind == "number" and not same:  # "no, 11" after "at 10"
            same = [each for each in known if each.kind != "name" and each.text[0].isdigit()]
        dates = [each for each in known if each.kind in _CALENDAR]
        if any(fold(each.text) == fold(value.text) for each in same):
            continue
        if len(same) == 1 and not _drops_month(value, same[0], known):
            fact = f"{fact[: same[0].start]}{_fitted(value, same[0])}{fact[same[0].end :]}"
        elif not same and dates and value.kind in _CALENDAR:
            at = max(each.end for each in dates)
            fact = f"{fact[:at]} {value.lead}{value.text}{fact[at:]}"
        else:
            return None
    return fact


def _drops_month(new: _Value, old: _Value, known: list[_Value]) -> bool:
    """Whether a weekday would replace the number of a date, as in "Friday March"."""
    is_weekday = new.kind == "day" and old.text[0].isdigit() and not new.text[0].isdigit()
    return is_weekday and any(each.kind == "month" for each in known)


def _fitted(new: _Value, old: _Value) -> str:
    """The new value with the old one's preposition and unit, and in its language."""
    if re.fullmatch(_RELATIVE, new.text, re.IGNORECASE):
        return new.text
    if new.kind == "number" and old.kind != "number":
        return old.lead + re.sub(r"[\d:.]*\d", new.text, old.text, count=1)
    for names in (_DAYS, _MONTHS):
        places = [
            {code: at for code in names for at, name in enumerate(names[code]) if name == word}
            for word in (new.text.title(), old.text.title())
        ]
        if all(places) and places[0].keys().isdisjoint(places[1]):
            return old.lead + names[next(iter(places[1]))][next(iter(places[0].values()))]
    unit = re.search(r"(?i)(?<=\d) ?[ap]m$", old.text) if new.text[-1].isdigit() else None
    return f"{new.lead or old.lead}{new.text}{unit[0] if unit else ''}"


def _with_place(fact: str, text: str) -> str | None:
    """Apply "in the shed" or "it's the shed"."""
    old, new = _place(fact), _place(text)
    if old and new and _repeats(text[: new.start()] + text[new.end() :], fact, _LOCATED):
        value, start = new[0], old.start()
    elif old and re.match(_ARTICLE, value := _IT_IS.sub("", text), re.IGNORECASE):
        start = old.start("value")
        if len(value.split()) > (2 if value == text else 3):  # not "the dog barks"
            return None
    else:
        return None
    is_unclear = _SAYS_MORE.search(f"{old[0]} {value}") or _NO_VALUE.search(value)
    is_unclear = is_unclear or re.search(
        f"(?i){any_of('memory-words-states')}", f"{old[0]} {value}"
    )
    return None if is_unclear else f"{fact[:start]}{value}{fact[old.end() :]}"


def _place(text: str) -> re.Match[str] | None:
    """The place after the verb. "On Monday" is none."""
    masked = _values(text, _CALENDAR)[1]
    verb = re.search(f"{_LOCATED} ", masked, re.IGNORECASE)
    return _PLACE.search(masked, verb.end() if verb else 0)


def _with_ending(fact: str, text: str, *, may_be_bare: bool) -> str | None:
    """Replace what follows the words that both share: "he hates olives", "it's rooibos"."""
    if it_is := _IT_IS.match(text):
        said, anchor = text[it_is.end() :], _COPULA
    else:
        words = _LEADING_PRONOUN.sub("", text).split()
        starts = (r"\s+".join(map(re.escape, words[:n])) for n in range(len(words) - 1, 0, -1))
        anchor = next((rf"\b{s}" for s in starts if re.search(rf"(?i)\b{s}{_END}", fact)), "")
        said = " ".join(words[len(anchor.split(r"\s+")) if anchor else 0 :])
        if not (anchor or may_be_bare) or _FILLER.fullmatch(anchor.removeprefix(r"\b")):
            return None
    # After "dass", German has the verb last.
    verb = f"(?:{anchor or _COPULA}){_END}"
    found = re.search(rf"(?i){verb} (?P<old>.+)", fact) or re.search(
        rf"(?i)(?P<old>\S+) {verb}$", fact
    )
    if found is None or len(said.split()) > _MOST_NEW_WORDS or _NO_VALUE.search(said):
        return None
    old = found["old"]
    says_more = _SAYS_MORE.search(f"{old} {said}") or re.search(_COPULA, said, re.IGNORECASE)
    if says_more or _values(old)[0] or _place(old) or _values(said, _CALENDAR)[0]:
        return None
    before = fact[: found.start("old")]
    if (first := said.partition(" "))[2] and _words(before)[-1:] == _words(first[0]):
        said = first[2]  # "it's called Swallow"
    return f"{before}{said}{fact[found.end('old') :]}"


def _values(text: str, kinds: tuple[str, ...] = tuple(_KINDS)) -> tuple[list[_Value], str]:
    """A text's values, and the text with NUL in their places."""
    values = []
    for kind in kinds:
        for value in [*_of_kind(kind, text)]:
            values.append(value)
            text = text[: value.start] + "\0" * (value.end - value.start) + text[value.end :]
    return values, text


def _of_kind(kind: str, text: str) -> Iterator[_Value]:
    for found in _KINDS[kind].finditer(text):
        if kind != "time" or found["lead"] or found["unit"] or re.search("[: ]", found["value"]):
            yield _Value(kind, found.start(), found["lead"], found["value"])


def _repeats(rest: str, fact: str, also: str = "(?!)") -> bool:
    """Whether the rest of a correction only has words of the fact, and pronouns."""
    rest = re.sub(also, " ", _FILLER.sub(" ", rest), flags=re.IGNORECASE)
    return {word.removesuffix("s") for word in _words(rest)} <= {
        word.removesuffix("s") for word in _words(fact)
    }


def _words(text: str) -> list[str]:
    return re.findall(r"\w+", fold(text))
