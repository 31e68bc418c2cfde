"""The standby control node as the active Muster knows it: the choice, its copy, a takeover."""

from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Literal

from fleet.base.frozen import Frozen
from fleet.cluster import servers
from fleet.home import active, backup_wanted
from fleet.home.settings import Settings
from fleet.home.state.reading import read_json, read_or_warn
from fleet.machines.cluster_label import LABEL
from fleet.machines.records import Machine
from standalone.base.atomic_files import atomic_write

FLOW, REMOVING_FLOW = "keep-standby", "remove-standby"
CHOICE, TAKEOVER = Path("standby.json"), Path("takeover.json")
_FORMER = "former-standbys"
Lag = Literal["", "unreachable", "other_version", "incomplete"]
"""Why a standby is not fresh: no connection, not this Muster's code or settings, no whole copy."""


class Choice(Frozen):
    """`machine` is a machine's id."""

    machine: str


class Freshness(Frozen):
    """The state of the standby. `since` is when it last became ready, or stopped being so.

    `rest_at` is the time of the part that follows each backup. `is_armed`: it would take over by
    itself. `detail` is in English, and may quote the machine. `watched_until` is when the last sign
    of life from its watch expires; None if the last heartbeat brought none.
    """

    machine: str
    since: datetime
    lag: Lag = ""
    detail: str = ""
    rest_at: datetime | None = None
    is_armed: bool = False
    watched_until: datetime | None = None

    @property
    def is_ready(self) -> bool:
        return not self.lag and self.watched_until is not None

    def at(self, now: datetime) -> Freshness:
        """The state without evidence that has expired by `now`. Pure."""
        if self.watched_until is None or now < self.watched_until:
            return self
        since = self.since if self.lag else self.watched_until
        return self.model_copy(update={"watched_until": None, "is_armed": False, "since": since})


class Takeover(Frozen):
    """How this computer took over from the machine named `former`.

    Reminders, lists, memories, keys and rooms are those of `recent_at`; runs, readings and the
    audit log are those of `rest_at`.
    """

    former: str
    at: datetime
    recent_at: datetime
    rest_at: datetime
    is_by_hand: bool


def chosen(settings: Settings, fleet: Sequence[Machine]) -> Machine | None:
    """The standby, unless there is none or it is retired. Raises DamagedFile."""
    choice = read_json(settings.home, settings.home / CHOICE, Choice)
    named = (each for each in fleet if choice and each.id == choice.machine)
    return next((each for each in named if each.can_be_managed), None)


def choose(settings: Settings, machine: Machine | None) -> None:
    if machine is None:
        (settings.home / CHOICE).unlink(missing_ok=True)
        backup_wanted.ask(settings.home)
    else:
        atomic_write(settings.home / CHOICE, Choice(machine=machine.id).model_dump_json())


def may_have_taken_over(settings: Settings) -> bool:
    """Whether the standby may be the active Muster now, and have revoked keys that work here."""
    return (settings.home / CHOICE).exists() and not active.may_speak(settings)


def former(settings: Settings) -> set[str]:
    """The ids of the machines that were off when they stopped being the standby."""
    return {each.name for each in settings.home.glob(f"{_FORMER}/*")}


def mark_former(settings: Settings, machine: Machine, *, has_keys: bool) -> None:
    marker = settings.home / _FORMER / machine.id
    if has_keys:
        marker.parent.mkdir(0o700, exist_ok=True)
        marker.touch()
    else:
        marker.unlink(missing_ok=True)


def is_automatic(standby: Machine, own: Machine | None, fleet: Sequence[Machine]) -> bool:
    """Whether a majority of servers can outlive the control node, and confirm its death. Pure."""
    are_members = own is not None and LABEL in own.labels and LABEL in standby.labels
    return are_members and servers.failure_tolerance(sum(map(servers.is_server, fleet))) > 0


def freshness(settings: Settings) -> Freshness | None:
    """The last recorded state of the standby; None before the first contact.

    Callers must check its `machine`, which may be an earlier standby.
    """
    state = Freshness.from_file(_freshness_path(settings))
    return state and state.at(datetime.now(UTC))


def publish(settings: Settings, state: Freshness) -> None:
    _freshness_path(settings).parent.mkdir(0o700, exist_ok=True)
    atomic_write(_freshness_path(settings), state.model_dump_json())


def forget_freshness(settings: Settings) -> None:
    _freshness_path(settings).unlink(missing_ok=True)


def last_takeover(settings: Settings) -> Takeover | None:
    return read_or_warn(settings.home, settings.home / TAKEOVER, Takeover)


def _freshness_path(settings: Settings) -> Path:
    return settings.home / "run" / "standby.json"
