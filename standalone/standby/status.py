"""The status file of the standby's watch, and the socket on which it takes a takeover request."""

from __future__ import annotations

import json
import socket
from dataclasses import asdict, dataclass
from pathlib import Path

from standalone.base.atomic_files import atomic_write
from standalone.standby.decision import Verdict

RUN = Path("/run/muster-standby")
REQUESTS = RUN / "take-over.sock"
"""Root and Muster's user can write to it."""
_FILE = RUN / "status.json"


@dataclass(frozen=True)
class Status:
    """`control` is the control node's name. Times are in seconds since the epoch.

    `recent_at` is the last moment at which reminders, lists, keys and rooms were known to be the
    control node's. `rest_at` is the time of the remaining copy. `error` is the last attempt's.
    """

    control: str
    verdict: Verdict
    recent_at: float | None = None
    rest_at: float | None = None
    is_taking_over: bool = False
    error: str = ""
    attempts: int = 0

    @property
    def can_take_over(self) -> bool:
        """Whether the watch would accept a takeover request now."""
        has_copy = self.recent_at is not None and self.rest_at is not None
        return has_copy and self.verdict != "following" and not self.is_taking_over


def read() -> Status | None:
    """The watch's current status; None unless this computer is a standby."""
    try:
        return Status(**json.loads(_FILE.read_bytes()))
    except FileNotFoundError:
        return None


def write(status: Status) -> None:
    atomic_write(_FILE, json.dumps(asdict(status)))


def ask_to_take_over() -> None:
    """Ask the watch to take over, which it ignores while the control node answers.

    Raises OSError.
    """
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as asking:
        asking.sendto(b"take over", str(REQUESTS))
