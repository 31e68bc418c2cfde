"""The files that a standby keeps: the two parts of its copy, and the control node's order."""

from __future__ import annotations

import json
import re
import time
from contextlib import AbstractContextManager
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any, Literal, NamedTuple

from standalone.base.atomic_files import atomic_write
from standalone.standby import copy_store
from standalone.standby.status import RUN

Part = Literal["recent", "rest"]
"""Together they are a backup. `recent` follows each change, and `rest` each backup."""
LICENCE_KEY = "muster/standby"
"""In Consul, for as long as the standby is in step: the `licence` of its order."""
_WATCH_SECONDS = 60.0


@dataclass(frozen=True)
class Order:
    """The control node's instructions to its standby: what to watch, and which messages to send.

    `host` and `port` are the control node's SSH address. Its planned downtime ends at
    `rests_until`, in seconds since the epoch. `licence` is empty if no quorum could confirm its
    death. `messages` has a title and a body for each occasion.
    """

    control: str
    control_id: str
    term: int
    host: str
    port: int
    patience: float
    host_keys: list[str] = field(default_factory=list)
    rests_until: float = 0
    licence: str = ""
    consul_token: str = field(default="", repr=False)
    urls: list[str] = field(default_factory=list, repr=False)
    messages: dict[str, list[str]] = field(default_factory=dict)


class Call(NamedTuple):
    """The times of Muster's heartbeats.

    `heard_at` is the last one, by the monotonic clock. `in_step_at` is the last one at which the
    copy was up to date, by the wall clock.
    """

    heard_at: float
    in_step_at: float


@dataclass(frozen=True)
class Place:
    """The files, below the `root` of the standby's file system. Only root can read them."""

    root: Path = Path("/")

    @property
    def folder(self) -> Path:
        return self.root / "var/lib/muster-standby"

    @property
    def is_dormant(self) -> bool:
        return (self.root / "etc/muster/standby").exists()

    @property
    def unfollowed(self) -> Path:
        """A marker: the control node ran for long without heartbeats, so the copy may be old."""
        return self.folder / "unfollowed"

    @property
    def asked(self) -> Path:
        """Exists while the owner's request to take over is open."""
        return self.folder / "asked"

    @property
    def loaded(self) -> Path:
        """A file with the term that the home would begin, written once the copy is restored."""
        return self.folder / "loaded"

    def latest_term(self) -> int:
        """The number of the latest term that any Muster has written to this machine."""
        terms = self.root / "var/lib/muster-terms"
        text = terms.read_text(errors="replace") if terms.exists() else ""
        return max(map(int, re.findall(r'"number":(\d+),', text)), default=0)

    def copy(self, part: Part) -> AbstractContextManager[copy_store.CopyStore]:
        self.folder.mkdir(0o700, exist_ok=True)
        return copy_store.opened(self.folder / f"{part}.db")

    def label(self, part: Part) -> dict[str, Any] | None:
        with self.copy(part) as store:
            return store.label()

    def order(self) -> Order | None:
        try:
            return Order(**json.loads((self.folder / "order.json").read_bytes()))
        except FileNotFoundError:
            return None

    def accept(self, order: Order) -> None:
        if order != self.order():
            atomic_write(self.folder / "order.json", json.dumps(asdict(order)), 0o600)

    def last_call(self) -> Call | None:
        """Muster's last heartbeat; None if there has been none since this computer booted."""
        try:
            return Call(*json.loads(self._call.read_bytes()))
        except FileNotFoundError:
            return None

    def note(self, call: Call) -> None:
        self._call.parent.mkdir(exist_ok=True)
        atomic_write(self._call, json.dumps(call))

    def recent_at(self) -> float | None:
        """The last time at which the `recent` part is known to have matched the control node."""
        label, call = self.label("recent"), self.last_call()
        return max(label["at"], call.in_step_at if call else 0) if label else None

    def note_round(self) -> None:
        """Record that the watch has just finished a round."""
        self._round.parent.mkdir(exist_ok=True)
        atomic_write(self._round, json.dumps(time.monotonic()))

    def is_watching(self) -> bool:
        """Whether the watch has finished a round in the last minute."""
        try:
            return time.monotonic() - json.loads(self._round.read_bytes()) < _WATCH_SECONDS
        except FileNotFoundError:
            return False

    @property
    def _call(self) -> Path:
        return self.root / RUN.relative_to("/") / "call.json"

    @property
    def _round(self) -> Path:
        return self._call.with_name("round.json")
