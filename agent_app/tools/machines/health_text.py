"""Formats a machine's health for the chat. Pure."""

from datetime import datetime

from babel.dates import format_timedelta

from agent_app.plain_text import one_line
from agent_app.tools.query.wording import value_text
from fleet.messages import Text, translate
from fleet.models import Machine


def is_down(machine: Machine) -> bool:
    return machine.health.status in {"offline", "off"}


def down_words(machine: Machine, language: str, now: datetime) -> str:
    """Describe a machine that is down: "lab-1 is offline, last seen 5 minutes ago"."""
    health = machine.health
    planned = health.downtime.kind if health.status == "off" and health.downtime else None
    return translate(
        "health-down-since" if health.last_seen else "health-down",
        language,
        machine=machine.name,
        status=Text(f"health-status-{planned or health.status}"),
        ago=_ago(health.last_seen or now, language, now),
    )


def warnings(machine: Machine, language: str) -> list[str]:
    """Return a phrase for each of a machine's health problems, other than being down."""
    health = machine.health
    found = [
        Text(f"health-{problem.kind.replace('_', '-')}", subject=one_line(problem.subject, 80))
        for problem in health.problems
        if problem.kind != "offline"
    ]
    if health.status == "unknown" and machine.ready_at:
        found.append(Text("health-status-unknown"))
    if health.status == "online":
        found += [
            Text("health-warning", reading=reading.name, amount=round(amount))
            for reading, amount in health.readings.warnings().items()
        ]
    return [each.to(language) for each in found]


def readings_sentence(machine: Machine, language: str, now: datetime) -> str:
    """Describe an online machine's health metrics and their age."""
    readings = machine.health.readings
    if readings.at is None:
        return translate("health-no-readings", language)
    parts = (
        f"{translate('query-label', language, attribute=reading.name)}: "
        + value_text(reading.name, value, now, language)
        for reading, value in readings.values().items()
        if reading.column
    )
    ago = _ago(readings.at, language, now)
    return translate("health-readings", language, ago=ago, readings="; ".join(parts))


def _ago(moment: datetime, language: str, now: datetime) -> str:
    seconds = min(-1, int((moment - now).total_seconds()))
    return format_timedelta(seconds, add_direction=True, locale=translate("when-locale", language))
