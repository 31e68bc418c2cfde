"""The grammar: each part of a time is a pattern of tokens, and what a match says. Pure.

In a pattern, as in the text that it matches, a space follows every token.
"""

import re
from collections.abc import Callable
from fractions import Fraction

from fleet.base.times.rules import DAY, HOUR, LAST, MONTHS, WEEK
from fleet.base.times.said import PERIODS, Clock, Length, Said
from fleet.base.times.words import WEEKDAYS

Reader = Callable[[re.Match[str]], Said]
PARTS: list[tuple[re.Pattern[str], Reader]] = []
"""The longest match wins, and among equals the first. A reader may raise ValueError."""

UNIT = "(?:seconds?|minutes|hours|h|days|weeks|months|years) "
WEEKDAY = f"(?:{'|'.join(WEEKDAYS)}) "
PERIOD = f"(?:{'|'.join(PERIODS)}) "
ORDINAL = r"(?:\d\d? th|\d\d?\.|(?:20 )?second) "
_FRACTION = r"\d/[1-9] "
_AMOUNT = (
    rf"(?:(?:\d{{1,6}}(?:\.\d\d?)? |a (?=and ))(?:(?:and )?{_FRACTION})?|{_FRACTION}|a (?!second ))"
    rf"(?:more )?{UNIT}(?:and {_FRACTION}(?!{UNIT}))?"
)
_UNCOUNTED = rf"(?!{UNIT}|th |times |more |am |pm |oclock |{_FRACTION})"
# "1h30" and "2 minutes 30" leave out the last unit.
_REST = rf"(?:(?<=hours )|(?<=minutes )|(?<= h ))[0-5]\d {_UNCOUNTED}"
_LENGTH = rf"(?P<length>(?:a (?=\d))?{_AMOUNT}(?:(?:and |, )?{_AMOUNT})*(?:{_REST})?)"
_AND = "(?:, and |and |, )"
_MONTH = r"month(?P<month>\d+) "
_YEAR = r"(?:(?:, )?(?P<year>[12]\d{3}) )?"
_ON_WEEKDAY = f"(?P<weekday>{WEEKDAY}(?:, )?(?:on )?(?:the )?)?"
_END = "end (?=(?:of )?(?:the |this |next |every )?month)"
_DAY_OF_MONTH = f"(?:{ORDINAL}(?:days )?|last days |{_END})"
_DAYS = f"(?P<days>{_DAY_OF_MONTH}(?:{_AND}(?:on )?(?:the )?{_DAY_OF_MONTH})*)"
_NTH = f"(?:{ORDINAL}|last |penultimate )"
_TURNS = {"this": 0, "next": 1, "afternext": 2, "last": -1, "penultimate": -2}
_TURN = f"(?P<turn>{'|'.join(_TURNS)}) "
_AHEAD = {"ereyesterday": -2, "yesterday": -1, "today": 0, "tomorrow": 1, "overmorrow": 2}
_SECONDS = {"second": 1, "seconds": 1, "minutes": 60, "hours": 3600, "h": 3600}
_DAYS_IN = {"days": 1, "weeks": WEEK}
_MONTHS_IN = {"months": 1, "years": 12}
_OFFSET = (
    r"(?:quarter|\d\d? minutes|5|10|20|25) (?:past|to) |(?:quarter|5|10|20|25) (?:after|before) "
    r"|\d\d? (?:past|after) |half (?:past )?|halfto "
)
_DIAL, _LONGEST_MONTH = 12, 31


def part(pattern: str) -> Callable[[Reader], Reader]:
    def register(reader: Reader) -> Reader:
        PARTS.append((re.compile(pattern), reader))
        return reader

    return register


# Dates


@part(rf"{_ON_WEEKDAY}(?P<year>\d{{4}})-(?P<month>\d\d)-(?P<days>\d\d) ")
@part(rf"{_ON_WEEKDAY}(?P<days>\d\d?)\.(?P<month>\d\d?)\.(?P<year>\d{{4}})? ")
@part(r"(?<= on )(?P<days>\d\d?)\.(?P<month>\d\d?) ")
@part(rf"{_ON_WEEKDAY}(?P<days>1[3-9]|[23]\d)/(?P<month>\d\d?)(?:/(?P<year>\d{{4}}))? ")
@part(rf"{_ON_WEEKDAY}(?P<month>\d\d?)/(?P<days>1[3-9]|[23]\d)(?:/(?P<year>\d{{4}}))? ")
@part(rf"{_ON_WEEKDAY}(?P<days>\d\d?(?: th|\.)) (?P<month>\d\d?)(?: th|\.) {_YEAR}")
@part(rf"{_ON_WEEKDAY}{_DAYS}(?:of |in )?{_MONTH}{_YEAR}")
@part(rf"{_ON_WEEKDAY}(?P<days>\d\d? )(?:of )?{_MONTH}{_YEAR}")
@part(rf"{_ON_WEEKDAY}{_MONTH}(?:the )?(?P<days>{ORDINAL}|\d\d? {_UNCOUNTED}){_YEAR}")
@part(rf"(?:(?<= the )|(?<= on )|(?<= every )|(?=\d\d? th |last days |end )){_DAYS}")
@part(rf"(?P<weekday>{WEEKDAY}(?:, )?(?:on )?the )(?P<days>{ORDINAL})(?!{WEEKDAY})")
def day_of_month(found: re.Match[str]) -> Said:
    given = found.groupdict()
    days, month, year = _ordinals(found["days"]), int(given.get("month") or 0), given.get("year")
    if not all(day == LAST or 0 < day <= _LONGEST_MONTH for day in days):
        raise ValueError("no such day")
    if given.get("month") and month not in MONTHS:
        raise ValueError("no such month")
    return Said(
        days=days,
        months=(month,) if month else (),
        year=int(year or 0),
        weekdays=_weekdays(given.get("weekday") or ""),
    )


@part(f"(?:in )?{_MONTH}{_YEAR}")
def month(found: re.Match[str]) -> Said:
    return Said(months=(int(found["month"]),), year=int(found["year"] or 0))


@part(r"in (?:the years )?(?P<year>[12]\d{3}) ")
def year(found: re.Match[str]) -> Said:
    return Said(year=int(found["year"]))


@part(r"holiday:(?P<name>\S+) (?:(?P<year>[12]\d{3}) )?")
def holiday(found: re.Match[str]) -> Said:
    return Said(holiday=found["name"], year=int(found["year"] or 0))


@part(f"(?P<name>{'|'.join(_AHEAD)}) ")
def day_ahead(found: re.Match[str]) -> Said:
    return Said(ahead=_AHEAD[found["name"]])


@part(f"(?:in )?(?:the )?{_TURN}(?P<unit>weeks|months|years) ")
@part("(?P<unit>weeks|months|years) (?P<turn>afternext) ")
@part("(?:(?<= the )|(?<= for ))(?P<unit>weeks) (?!before |after )")
def week_month_or_year(found: re.Match[str]) -> Said:
    return Said(around=(found["unit"], _TURNS[found.groupdict().get("turn", "this")]))


@part(rf"{_TURN}(?={WEEKDAY}|weekend |month\d|holiday:)")
@part(r"(?:(?<= mon )|(?<= tue )|(?<= wed )|(?<= thu )|(?<= fri )|(?<= sat )|(?<= sun ))afternext ")
@part("(?<= weekend )afternext ")
def turn(found: re.Match[str]) -> Said:
    return Said(turn=_TURNS[found[0].strip()])


@part(WEEKDAY)
def weekday(found: re.Match[str]) -> Said:
    return Said(weekdays=_weekdays(found[0]))


@part(f"(?:from )?(?:every )?{WEEKDAY}(?:to|till|dash) (?:every )?{WEEKDAY}")
def weekday_range(found: re.Match[str]) -> Said:
    first, last = _weekdays(found[0])
    days = ((first + number) % WEEK for number in range((last - first) % WEEK + 1))
    return Said(weekdays=tuple(days), repeats=True)


# "In 3 working days" is no series at 3 o'clock.
@part(r"(?<! in \d )(?<! in \d\d )(?<!^ \d )(?<!^ \d\d )workdays ")
def workdays(_: re.Match[str]) -> Said:
    return Said(weekdays=(0, 1, 2, 3, 4), repeats=True)


@part("weekend ")
def weekend(_: re.Match[str]) -> Said:
    return Said(is_weekend=True)


@part(f"(?P<nth>{_NTH}(?:{_AND}(?:the )?{_NTH})*)(?P<weekday>{WEEKDAY})")
def weekday_of_month(found: re.Match[str]) -> Said:
    [day] = _weekdays(found["weekday"])
    return Said(places=tuple((nth, day) for nth in _ordinals(found["nth"])))


@part("(?:of |in )(?:the |a )?months |(?<= the )months |in every months ")
def of_the_month(found: re.Match[str]) -> Said:
    if found[0] == "in a months ":
        raise ValueError("a delay")
    return Said(is_of_month=True, repeats="every" in found[0])


# Lengths


@part(f"(?:in |after )(?:about )?{_LENGTH}(?:time |fromnow )?")
@part(f"{_LENGTH}fromnow ")
@part(rf"at (?!\d\d? h ){_LENGTH}")
def delay(found: re.Match[str]) -> Said:
    return Said(delay=_length(found["length"]))


@part(f"{_LENGTH}ago ")
@part(f"before {_LENGTH}")
def ago(found: re.Match[str]) -> Said:
    return Said(delay=-_length(found["length"]))


@part(f"(?:by |at )?{_LENGTH}(?:more|later) ")
@part(f"(?:for )?(?:more |by ){_LENGTH}")
def longer(found: re.Match[str]) -> Said:
    return Said(delay=_length(found["length"]), is_added=True)


@part(f"(?:by |at )?{_LENGTH}less ")
@part(f"less {_LENGTH}")
def shorter(found: re.Match[str]) -> Said:
    return Said(delay=-_length(found["length"]), is_added=True)


@part(f"{_LENGTH}(?P<way>before|beforehand|after|afterwards|from) ")
@part(
    "(?:(?<= the )|(?<= on ))(?P<length>days |weeks )(?P<way>before|beforehand|after|afterwards) "
)
def shift(found: re.Match[str]) -> Said:
    length = _length(found["length"])
    return Said(shift=-length if found["way"].startswith("before") else length)


@part(f"for (?:about )?{_LENGTH}(?:long )?")
@part(f"(?:for |in )?(?:the )?next {_LENGTH}(?:long )?")
@part(f"{_LENGTH}long ")
def lasting(found: re.Match[str]) -> Said:
    if "more" in found[0]:
        return Said(delay=_length(found["length"]), is_added=True)
    return Said(lasting=_length(found["length"]))


@part(_LENGTH)
def bare_length(found: re.Match[str]) -> Said:
    is_added = "more" in found[0]
    return Said(delay=_length(found["length"]), is_added=is_added, is_bare=not is_added)


# Times of day


@part(
    rf"(?P<at>(?:at |by )(?:at |about )?)?(?<! from )(?P<offsets>(?:{_OFFSET}){{1,2}})"
    rf"(?:(?P<hour>\d\d?)\.? (?!{UNIT}|th |times )(?:oclock )?(?P<half>am |pm )?|midnight )"
)
@part(
    r"(?P<at>(?:at |by )(?:at |about )?)?(?:midnight |(?P<hour>\d\d?)"
    rf"(?:[:.](?P<minute>\d\d)(?::00)?| (?:oclock )?(?P<spoken>(?:0 |(?<=oclock ))\d|\d\d))?\.? "
    rf"(?!(?!h ){UNIT}|th |times |more |{_FRACTION})(?(spoken)(?!month\d|before |h ))"
    r"(?:oclock |h )?(?P<half>am |pm )?)"
)
@part(r"(?P<at>at |by )?(?P<hour>\d\d?)(?P<minute>\d\d) (?:oclock )?(?P<half>am |pm )")
@part(rf"(?P<at>at |(?<= for ))(?P<hour>\d\d?)(?P<minute>\d\d) {_UNCOUNTED}")
def clock(found: re.Match[str]) -> Said:
    given = found.groupdict("")
    offset = sum(map(_offset, re.findall(_OFFSET, given.get("offsets", ""))))
    if not given["hour"]:
        return Said(clocks=(Clock(DAY + offset, is_exact=True),))
    hour, half = int(given["hour"]), given.get("half", "").strip()
    minute = int((given.get("minute") or given.get("spoken") or "0").split()[-1])
    if minute >= HOUR or hour * HOUR + minute > DAY or (half == "am" and hour > _DIAL):
        raise ValueError("no such time")
    is_exact = bool(half) or hour > _DIAL or given["hour"].startswith("0")
    if half and hour <= _DIAL:
        hour = hour % _DIAL + (_DIAL if half == "pm" else 0)
    minutes = hour * HOUR + minute + offset
    return Said(
        clocks=(Clock(minutes % DAY if minutes < 0 else minutes, is_exact),),
        is_bare=bool(re.fullmatch(r"[\d. ]+", found[0])),
    )


@part(f"(?:in |at )?(?:the )?(?P<name>{PERIOD})")
def period(found: re.Match[str]) -> Said:
    return Said(periods=(found["name"].strip(),))


@part(r"zone:(?P<name>\S+) (?:time )?")
def zone(found: re.Match[str]) -> Said:
    return Said(zone=found["name"])


@part("sharp ")
def emphasis(_: re.Match[str]) -> Said:
    return Said()


# Repetitions


@part(f"(?:every |all ){_LENGTH}")
@part(f"(?:every |all )(?P<length>{_AMOUNT})")
@part(f"(?:every |all )(?P<nth>other |{ORDINAL})?(?P<unit>{UNIT})")
def interval(found: re.Match[str]) -> Said:
    if text := found.groupdict().get("length"):
        return _every(text)
    number = {None: 1, "other ": 2}.get(found["nth"]) or _ordinals(found["nth"])[0]
    return _every(f"{number} {found['unit']}")


@part(
    rf"every (?:other |2 th |2\. |second )(?P<what>{WEEKDAY}|weekend |{PERIOD})"
    r"(?!(?:of |in |the |a |every )*month)"
)
def every_other(found: re.Match[str]) -> Said:
    if (what := found["what"].strip()) in PERIODS:
        return _every("2 days ") | Said(periods=(what,))
    return _every("2 weeks ") | Said(weekdays=_weekdays(what), is_weekend=what == "weekend")


@part(rf"(?P<number>\d\d?|a) times (?:a |per |on |in the |every )(?P<unit>{UNIT})")
@part(rf"every (?P<unit>{UNIT})(?P<number>\d\d?|a) times ")
def frequency(found: re.Match[str]) -> Said:
    number = 1 if found["number"] == "a" else int(found["number"])
    said = _every(f"1 {found['unit']}")
    if not number or (said.step and number > 1):
        raise ValueError("no even interval")
    return said | Said(frequency=number)


@part(rf"(?:every )+(?={WEEKDAY}|{PERIOD}|{_NTH}|weekend |workdays |month\d|holiday:|at |on |in )")
@part(r"every (?=\d\d? month\d|\d\d?\.\d\d?\. )")
def repeating(_: re.Match[str]) -> Said:
    return Said(repeats=True)


@part(r"(?P<number>[1-9]\d{0,2}) times ")
def count(found: re.Match[str]) -> Said:
    return Said(count=int(found["number"]))


def _every(text: str) -> Said:
    length = _length(text)
    if sum(map(bool, (length.months, length.days, length.seconds))) != 1 or length.seconds % HOUR:
        raise ValueError("no interval")
    if length.seconds:
        return Said(repeats=True, step=length.seconds // HOUR)
    number, unit = (length.months, "months") if length.months else (length.days, "days")
    larger, size = ("years", 12) if length.months else ("weeks", WEEK)
    is_larger = larger in text and number % size == 0
    return Said(repeats=True, every=(number // size, larger) if is_larger else (number, unit))


def _length(text: str) -> Length:
    """Parse a length. Raises ValueError unless the units get smaller, or for part of a month."""
    amounts = [*map(_amount, re.findall(_AMOUNT, text) or [f"1 {text}"])]
    if rest := re.search(r"(hours|h|minutes) (\d\d) $", text):
        amounts.append((Fraction(rest[2]), "seconds" if rest[1] == "minutes" else "minutes"))
    order = [*_SECONDS, *_DAYS_IN, *_MONTHS_IN]
    sizes = [order.index(unit) for _, unit in amounts]
    months, days, seconds = (
        sum(number * size.get(unit, 0) for number, unit in amounts)
        for size in (_MONTHS_IN, _DAYS_IN, _SECONDS)
    )
    if sizes != sorted({*sizes}, reverse=True) or months % 1:
        raise ValueError(text)
    return Length(int(months), int(days), round(seconds + days % 1 * DAY * HOUR))


def _amount(text: str) -> tuple[Fraction, str]:
    words = text.split()
    numbers = (Fraction(1 if w == "a" else w) for w in words if w == "a" or w[0].isdigit())
    return sum(numbers, Fraction()), next(w for w in words if re.fullmatch(UNIT, f"{w} "))


def _offset(text: str) -> int:
    amount, way = text.split(maxsplit=1)[0], text.rsplit(maxsplit=1)[-1]
    minutes = {"quarter": 15, "half": 30, "halfto": 30}.get(amount) or int(amount)
    if minutes >= HOUR:
        raise ValueError(text)
    return -minutes if way in {"to", "before", "halfto"} else minutes


def _ordinals(text: str) -> tuple[int, ...]:
    named = {"20 second": 22, "second": 2, "last": LAST, "end": LAST, "penultimate": -2}
    return tuple(named.get(w) or int(w) for w in re.findall(rf"{'|'.join(named)}|\d+", text))


def _weekdays(text: str) -> tuple[int, ...]:
    return tuple(WEEKDAYS.index(word) for word in text.split() if word in WEEKDAYS)
