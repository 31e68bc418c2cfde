"""The tool that answers "what time is it", here and elsewhere."""

import asyncio
from datetime import datetime
from zoneinfo import ZoneInfo

from babel.dates import format_date

from agent_app.approvals.tool import Arguments, Tool, takes, tool
from agent_app.records import Caller, ToolResult
from fleet.base.messages import join_and, translate
from fleet.base.times import placing
from fleet.base.times.doubts import TimeMissing
from fleet.base.times.reading import read
from fleet.base.times.zones import city_of, zones_named
from fleet.home.settings import Settings

_PLACE = {"type": "string", "maxLength": 100, "description": "Only for another city or country"}
_AT = {"type": "string", "maxLength": 100, "description": "Only to convert a time, such as 3 pm"}


def is_place(text: str, _language: str = "") -> bool:
    return bool(zones_named(text))


def tell_time(arguments: Arguments, now: datetime, language: str) -> ToolResult:
    """The time here or in a `place`: now, or `at` another time. Pure."""
    place, at = (arguments.get(key, "").strip() for key in ("place", "at"))
    zones = zones_named(place) if place else ()
    if place and not zones:
        return _unfit(translate("times-unknown-place", language, place=place))
    try:
        moment = _moment(at, now) if at else now
    except ValueError, OverflowError, StopIteration, TimeMissing:
        return _unfit(translate("times-no-moment", language, text=at))
    times = join_and([_written(moment, zone, language) for zone in zones], language)
    times = times or _written(moment.astimezone(now.tzinfo), "", language)
    given_in = "" if moment.tzinfo is now.tzinfo else str(moment.tzinfo)
    if at and (zones or given_in):
        given = _written(moment, given_in, language)
        text = translate("times-equal", language, time=given, times=times)
    elif at or zones:
        text = translate("times-then" if at else "times-there", language, times=times)
    else:
        day = _day(now, language)
        text = translate("time-now", language, time=f"{now:%H:%M}", day=day, zone=f"{now:%Z}")
    return ToolResult(ok=True, text=text, data={"now": now.isoformat(timespec="seconds")})


def clock_tool(settings: Settings) -> Tool:
    @tool(takes({"place": _PLACE, "at": _AT}))
    async def current_time(arguments: Arguments, caller: Caller) -> ToolResult:
        """The current time and date, here or in another place."""
        now = datetime.now(settings.zone)
        return await asyncio.to_thread(tell_time, arguments, now, caller.language)

    return current_time


def _moment(text: str, now: datetime) -> datetime:
    said = read(text)
    moment = said and placing.place(said, now)
    if not isinstance(moment, datetime):
        raise ValueError(text)
    return moment


def _written(moment: datetime, zone: str, language: str) -> str:
    """Word a time in `zone`, or as the local time if `zone` is empty."""
    moment = moment.astimezone(ZoneInfo(zone)) if zone else moment
    values = {"time": f"{moment:%H:%M}", "day": _day(moment, language)}
    if not zone:
        return translate("times-here", language, **values)
    return translate("times-in-city", language, city=city_of(zone, language), **values)


def _day(moment: datetime, language: str) -> str:
    return format_date(moment, "full", locale=translate("when-locale", language))


def _unfit(text: str) -> ToolResult:
    return ToolResult(ok=False, text=text, data={"unfit": True})
