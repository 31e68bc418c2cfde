"""What the owner is told about the standby: which it is, how fresh, and how it takes over."""

import socket
from collections.abc import Sequence
from datetime import datetime
from functools import partial

from fleet.base.durations import exact_duration
from fleet.base.frozen import Frozen
from fleet.base.messages import Text, Worded
from fleet.cluster import standby
from fleet.cluster.standby import Lag
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine


class Report(Frozen):
    """The fields from `lag` on are those of `Freshness`; `since` is None before the first contact.

    `is_automatic`: the cluster allows a takeover without the owner, whenever the copy is fresh.
    """

    machine: str
    is_automatic: bool
    lag: Lag = "incomplete"
    since: datetime | None = None
    detail: str = ""
    rest_at: datetime | None = None
    is_armed: bool = False


def read(settings: Settings, fleet: Sequence[Machine]) -> Report | None:
    """None without a standby. Raises DamagedFile."""
    if not (machine := standby.chosen(settings, fleet)):
        return None
    state = standby.freshness(settings)
    known = state.model_dump(exclude={"machine"}) if state and state.machine == machine.id else {}
    is_automatic = standby.is_automatic(machine, own_machine(fleet), fleet)
    return Report(machine=machine.name, is_automatic=is_automatic, **known)


def control_name() -> str:
    """A control node's name in Muster is its hostname."""
    return socket.gethostname()


def how(settings: Settings, machine: str, *, is_automatic: bool) -> Text:
    """Whether the standby takes over by itself, or by hand."""
    return Text(
        "standby-automatic" if is_automatic else "standby-by-hand",
        machine=machine,
        host=control_name(),
        patience=Worded(partial(exact_duration, settings.takeover_after)),
    )


def sentences(settings: Settings, report: Report | None) -> list[Text]:
    """The answer to "what happens if the control node dies?"."""
    if report is None:
        return [Text("standby-none"), Text("standby-offer")]
    words = {"machine": report.machine, "host": control_name()}
    lines = [Text("standby-is", **words)]
    if report.lag:
        since = local_time(settings, report.since) if report.since else "none"
        lines.append(Text("standby-lags", since=since, reason=reason(report.lag)))
    else:
        lines.append(Text("standby-fresh"))
    if report.rest_at:
        lines.append(Text("standby-rest", time=local_time(settings, report.rest_at)))
    if report.is_automatic and not report.is_armed:
        return [*lines, Text("standby-not-armed", **words)]
    return [*lines, how(settings, report.machine, is_automatic=report.is_automatic)]


def reason(lag: Lag) -> Text:
    return Text(f"standby-lag-{lag.replace('_', '-')}")


def local_time(settings: Settings, moment: datetime) -> str:
    return f"{moment.astimezone(settings.zone):%F %H:%M}"
