"""The time zones of places, by their names in any language.

Cities, countries and zones come from the system's zone data and from CLDR.
`locales/<language>/places.yaml` adds states, and large cities that give no zone its name.
"""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from functools import cache
from pathlib import Path
from zoneinfo import TZPATH, ZoneInfo

import yaml
from babel import Locale
from babel.core import get_global
from babel.dates import get_timezone_location

from fleet.base.messages import LANGUAGES, LOCALES, fold, word_list

_OFFSET = re.compile(r"(?:utc|gmt) ?([+-]) ?0?(\d\d?)")
_FURTHEST_OFFSETS = {"+": 14, "-": 12}


def zones_named(text: str) -> tuple[str, ...]:
    """The zones of "New York", "Japan" or "Pacific time". Empty for an unknown place.

    A country has one zone for each of its different times.
    """
    if offset := _OFFSET.fullmatch(fold(text).strip()):
        sign, hours = offset[1], int(offset[2])
        is_real = hours <= _FURTHEST_OFFSETS[sign]
        # These zones' names have the opposite sign.
        return (f"Etc/GMT{'-' if sign == '+' else '+'}{hours}",) if is_real else ()
    name, places = _key(text), _places()
    # German makes an adjective of a city: "Londoner Zeit".
    endings = ("", *word_list("times-place-endings"))
    zones = next(filter(None, (places.get(name.removesuffix(each)) for each in endings)), None)
    if zones is None and "," in text:  # "Portland, Oregon"
        city, _, region = text.partition(",")
        within = zones_named(region.replace(",", " "))
        times = {*map(_offsets, within)}
        return tuple(each for each in zones_named(city) if _offsets(each) in times) or within
    distinct: dict[tuple[timedelta | None, ...], str] = {}
    for zone in zones or ():
        distinct.setdefault(_offsets(zone), zone)
    return tuple(distinct.values())


def city_of(zone: str, language: str) -> str:
    """The city that names a zone, or the offset from UTC that it stands for."""
    if zone.startswith("Etc/GMT"):
        return f"UTC{-int(zone.removeprefix('Etc/GMT')):+}"
    if zone == "UTC":
        return zone
    return get_timezone_location(ZoneInfo(zone), _locale(language), return_city=True)


def _offsets(zone: str) -> tuple[timedelta | None, ...]:
    year = datetime.now().year
    return tuple(ZoneInfo(zone).utcoffset(datetime(year, month, 15)) for month in (1, 7))


def _key(name: str) -> str:
    plain = unicodedata.normalize("NFKD", fold(name)).encode("ascii", "ignore").decode()
    ignored = word_list("times-place-words")
    return " ".join(word for word in re.findall(r"[a-z0-9]+", plain) if word not in ignored)


def _locale(language: str) -> Locale:
    return Locale.parse(language if language in LANGUAGES else "en")


@cache
def _places() -> Mapping[str, Sequence[str]]:
    """The zones of each place name. If two places share a name, the one added later wins."""
    named = [*(each for code in LANGUAGES for each in _regions(code))]
    named += [(zone, [zone]) for zone in _countries()]
    named += [(city_of(zone, code), [zone]) for code in LANGUAGES for zone in _countries()]
    named += [(zone.rpartition("/")[2], [zone]) for zone in _countries()]
    for path in (LOCALES / code / "places.yaml" for code in LANGUAGES):
        written = yaml.safe_load(path.read_text("utf-8")) if path.exists() else {}
        named += [(name, zones.split()) for zones, names in written.items() for name in names]
    return {key: zones for name, zones in named if (key := _key(name))}


def _regions(language: str) -> Iterator[tuple[str, list[str]]]:
    """Zones that span countries, such as Central European Time, and then the countries."""
    locale, members = _locale(language), defaultdict[str, list[str]](list)
    for zone, country in _countries().items():
        members[country].append(zone)
        members[get_global("meta_zones").get(zone, "")].append(zone)
    for region, names in locale.meta_zones.items():
        long = names.get("long", {})
        if members[region] and (name := long.get("generic") or long.get("standard")):
            yield name, members[region]
    yield from ((name, members[code]) for code, name in locale.territories.items() if members[code])


@cache
def _countries() -> Mapping[str, str]:
    """Each zone with its country's code. A country's most populous zone usually comes first."""
    tables = (Path(folder, "zone.tab") for folder in TZPATH)
    lines = next((each.read_text("utf-8").splitlines() for each in tables if each.exists()), [])
    rows = (line.split("\t") for line in lines if not line.startswith("#"))
    return {row[2]: row[0] for row in rows}
