"""What the owner is told about the standby: which it is, how fresh, and how it takes over."""

from collections.abc import Sequence
from datetime import datetime
from functools import partial
from typing import Any

from fleet.base.durations import exact_duration
from fleet.base.frozen import Frozen
from fleet.base.messages import Text, Worded
from fleet.cluster import standby
from fleet.cluster.standby import Lag, Takeover
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from fleet.machines.states import MachineState


class StandbyReport(Frozen):
    """The fields from `lag` on are those of `Freshness`; `since` is None before the first contact.

    `is_automatic`: the cluster allows a takeover without the owner, whenever the copy is fresh.
    `is_off`: the machine has a planned downtime. `is_watching`: its watch has just given a sign of
    life; without the watch, it neither takes over nor reports a dead control node.
    """

    machine: str
    is_automatic: bool
    is_off: bool = False
    is_watching: bool = False
    lag: Lag = "incomplete"
    since: datetime | None = None
    detail: str = ""
    rest_at: datetime | None = None
    is_armed: bool = False


def read(settings: Settings, fleet: Sequence[Machine]) -> StandbyReport | None:
    """The report on the standby; None if there is no standby. Raises DamagedFile."""
    if not (machine := standby.chosen(settings, fleet)):
        return None
    known = dict[str, Any]()
    if (state := standby.freshness(settings)) and state.machine == machine.id:
        known = state.model_dump(exclude={"machine", "watched_until"})
        known["is_watching"] = state.watched_until is not None
    is_automatic = standby.is_automatic(machine, own_machine(fleet), fleet)
    is_off = machine.health.downtime is not None
    return StandbyReport(machine=machine.name, is_automatic=is_automatic, is_off=is_off, **known)


def has_copy(settings: Settings) -> bool:
    """Whether a standby has got a whole copy, and with it the recovery kit."""
    state = standby.freshness(settings) if (settings.home / standby.CHOICE).exists() else None
    return bool(state and state.rest_at and state.lag != "incomplete")


def candidates(settings: Settings, fleet: Sequence[Machine]) -> tuple[str, ...]:
    """The names of the machines that could become the standby; none under `up`."""
    if not control_node.addresses():
        return ()
    taken = (own_machine(fleet), standby.chosen(settings, fleet))
    return tuple(x.name for x in fleet if x.state is MachineState.READY and x not in taken)


def follows(settings: Settings) -> list[Text]:
    """The note about the standby in the plan of an update or rollback; empty without a standby."""
    return [Text("standby-follows-update")] if (settings.home / standby.CHOICE).exists() else []


def how(settings: Settings, machine: str, *, is_automatic: bool) -> Text:
    """The sentence that says whether the takeover is automatic or manual."""
    return Text(
        "standby-automatic" if is_automatic else "standby-by-hand",
        machine=machine,
        host=control_node.name(),
        patience=Worded(partial(exact_duration, settings.takeover_after)),
    )


def sentences(settings: Settings, report: StandbyReport | None) -> list[Text]:
    """The answer to "what happens if the control node dies?", with the last takeover."""
    lines = _present(settings, report)
    if last := standby.last_takeover(settings):
        words = takeover_words(settings, last)
        lines.append(Text("standby-last-takeover", former=last.former, **words))
    return lines


def takeover_words(settings: Settings, takeover: Takeover) -> dict[str, str]:
    """The values for a takeover's messages: its local times, and this computer's name."""
    times = {"at": takeover.at, "recent_at": takeover.recent_at, "rest_at": takeover.rest_at}
    words = {name: local_time(settings, moment) for name, moment in times.items()}
    return words | {"host": control_node.name()}


def _present(settings: Settings, report: StandbyReport | None) -> list[Text]:
    if report is None:
        return [Text("standby-none"), Text("standby-offer")]
    words = {"machine": report.machine, "host": control_node.name()}
    lines = [Text("standby-is", **words)]
    if report.is_off:
        return [*lines, Text("standby-off")]
    if report.lag:
        since = local_time(settings, report.since) if report.since else "none"
        reason = Text(f"standby-lag-{report.lag.replace('_', '-')}")
        lines.append(Text("standby-lags", since=since, reason=reason))
    else:
        lines.append(Text("standby-fresh"))
    if not report.rest_at:
        return lines
    lines.append(Text("standby-rest", time=local_time(settings, report.rest_at)))
    if not (report.lag or report.is_watching):
        return [*lines, Text("standby-unwatched", **words)]
    if report.is_automatic and not report.is_armed:
        return [*lines, Text("standby-not-armed", **words)]
    return [*lines, how(settings, report.machine, is_automatic=report.is_automatic)]


def local_time(settings: Settings, moment: datetime) -> str:
    return f"{moment.astimezone(settings.zone):%F %H:%M}"
