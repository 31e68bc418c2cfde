"""What Muster sees of itself, for the rules about it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal, NamedTuple

from fleet.home.live_runs import LiveRun
from fleet.home.settings import Settings
from fleet.rooms.overview import ShownRoom


class Program(NamedTuple):
    """A program's state is unknown while it is starting or slow."""

    state: Literal["answers", "silent", "unknown"]
    evidence: str = ""


class Route(NamedTuple):
    """A target of notifications. `recipient` is 0 if its URL has only one."""

    id: str
    number: int
    recipient: int
    service: str
    is_failing: bool


class Certificate(NamedTuple):
    """`expires` is None if the file is unreadable."""

    role: str
    machine: str
    expires: datetime | None


@dataclass(frozen=True)
class Files:
    """The home's filesystem and files. `machine` is this computer, if it belongs to the fleet."""

    is_control_node: bool
    machine: str
    mount: str
    used_percent: float
    free_bytes: int
    missing_boot_files: tuple[str, ...]
    certificates: tuple[Certificate, ...]
    missing_repository: str = ""
    public_certificate_failure: str = ""


@dataclass(frozen=True)
class Own:
    """What Muster sees of itself. `clock` is the monotonic time, as in `runs`."""

    now: datetime
    settings: Settings
    prefect: Program
    worker: Program
    agent: Program
    stopped_threads: tuple[str, ...]
    routes: tuple[Route, ...]
    heartbeat_error: str | None
    registry_error: str
    files: Files | None
    is_pool_paused: bool | None = None
    runs: Mapping[str, LiveRun | None] = field(default_factory=dict)
    clock: float = 0.0
    watcher_error: str | None = ""
    rooms: Sequence[ShownRoom] | None = ()


def host_values(own: Own) -> dict[str, str]:
    """Where the logs are: on a control node in systemd's journal, else in the home."""
    is_unit = bool(own.files and own.files.is_control_node)
    logs = "journal" if is_unit else str(own.settings.logs_dir)
    return {"logs": logs, "own": own.files.machine if own.files else ""}
