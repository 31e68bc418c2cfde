"""Word a duration in the reader's language. Pure.

Babel is imported on use, because most commands never word one.
"""

from typing import Literal

from fleet.base.messages import LANGUAGES, join_and

_Length = Literal["long", "short"]
_UNITS = {"day": 86_400, "hour": 3_600, "minute": 60, "second": 1}


def duration(seconds: float, language: str = "en", length: _Length = "long") -> str:
    """A duration in the largest unit that it fills twice: "90 seconds", "3 days"."""
    unit = next((unit for unit, size in _UNITS.items() if seconds >= 2 * size), "second")
    return _amount(max(0, int(seconds // _UNITS[unit])), unit, language, length)


def exact_duration(seconds: float, language: str) -> str:
    """A duration in full, of at least a second: "1 hour and 20 minutes"."""
    rest, parts = max(1, round(seconds)), []
    for unit, size in _UNITS.items():
        count, rest = divmod(rest, size)
        if count:
            parts.append(_amount(count, unit, language, "long"))
    return join_and(parts, language)


def ago(seconds: float, language: str) -> str:
    """Roughly how long ago something happened: "2 days ago"."""
    from babel.dates import format_timedelta  # noqa: PLC0415

    return format_timedelta(-max(1, int(seconds)), add_direction=True, locale=_locale(language))


def _amount(count: int, unit: str, language: str, length: _Length) -> str:
    from babel.units import format_unit  # noqa: PLC0415

    return format_unit(count, f"duration-{unit}", length, locale=_locale(language))


def _locale(language: str) -> str:
    return language if language in LANGUAGES else "en"
