"""What the updater stores: its status, which is also its journal, and each update's plan."""

import json
import sys
from contextlib import AbstractContextManager
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, Literal, Self

from standalone.base import locks
from standalone.base.atomic_files import atomic_write, sync_paths
from standalone.base.errors import SetupFailed
from standalone.base.product import IS_INSTALLED, PRODUCT
from standalone.updater.source import WORK, Source, Stored

NODE_WORK = Path("/var/lib/muster-update")
NODE_SETTINGS = Path("/etc/muster")
"""It has the status and the socket too: the agent's Nomad job sees it, and only root writes it."""
OWN_COMMAND = "MUSTER_UPDATER"
"""Set for the updater's own commands. No others start while an update is unfinished."""

Step = Literal["prepare", "wait", "backup", "install", "check", "restore", "start"]


@dataclass(frozen=True)
class Offer(Source):
    """The source's newest version. It has `count` new commits, and `news` their subjects."""

    installed: str = ""
    count: int = 0
    news: list[str] = field(default_factory=list)
    at: str = ""


@dataclass(frozen=True)
class Attempt(Stored):
    """One update. `error` is why it goes back by itself, and `obstacle` why it cannot."""

    id: str
    old: str
    new: str
    at: str
    step: Step = "prepare"
    tries: int = 0
    outcome: Literal["unfinished", "updated", "failed", "rolled-back"] = "unfinished"
    error: str = ""
    obstacle: str = ""

    @property
    def goes_back(self) -> bool:
        return self.step in {"restore", "start"}

    def reversed(self, error: str = "") -> Self:
        """The way back. Before the installation there is nothing to restore. Pure."""
        step = "restore" if self.step in {"install", "check", "restore"} else "start"
        return replace(self, step=step, outcome="unfinished", error=error or self.error)


@dataclass(frozen=True)
class UpdateStatus(Stored):
    """`undoable` is the update that a rollback would undo."""

    offer: Offer | None = None
    latest: Attempt | None = None
    undoable: Attempt | None = None
    machines_behind: bool = False
    machines_error: str = ""


@dataclass(frozen=True)
class Plan(Stored):
    """The installation to update. On a control node, only root's files may fill it."""

    kind: Literal["clone", "package", "control-node"]
    product: str
    venv: str
    home: str
    environment: dict[str, str] = field(default_factory=dict)
    up_options: list[str] = field(default_factory=list)
    up_folder: str = "/"


@dataclass(frozen=True)
class Workplace:
    """The updater's folder. Each update has a folder in it, with the code from before."""

    folder: Path

    @classmethod
    def of_product(cls) -> Self:
        if (PRODUCT / ".checkout.tar").exists():
            return cls(NODE_WORK)
        return cls((Path(sys.prefix) if IS_INSTALLED else PRODUCT) / WORK)

    @property
    def is_node(self) -> bool:
        return self.folder == NODE_WORK

    @property
    def program(self) -> Path:
        return self.folder / "updater.pyz"

    @property
    def log(self) -> Path:
        return self.folder / "log"

    @property
    def mirror(self) -> Path:
        return self.folder / "source.git"

    @property
    def is_unfinished(self) -> bool:
        return (self.folder / "unfinished").exists()

    @property
    def is_locked(self) -> bool:
        return locks.is_held(self.folder / "lock")

    def locked(self, timeout: float = 2) -> AbstractContextManager[int]:
        self.folder.mkdir(mode=0o755, exist_ok=True)
        return locks.exclusively(self.folder / "lock", what="The updater", timeout=timeout)

    def mark(self, *, unfinished: bool) -> None:
        """The launchers and systemd look for this file."""
        if unfinished:
            (self.folder / "unfinished").touch()
        else:
            (self.folder / "unfinished").unlink(missing_ok=True)
        sync_paths(self.folder)

    def read(self) -> UpdateStatus:
        """Raises SetupFailed if the journal is damaged."""
        parts = {"offer": Offer, "latest": Attempt, "undoable": Attempt}
        try:
            values = json.loads(self._status.read_bytes()) if self._status.exists() else {}
            inner = {key: kind.of(values[key]) for key, kind in parts.items() if values.get(key)}
        except (ValueError, TypeError, AttributeError):
            raise SetupFailed(
                f"The updater's journal {self._status} is damaged, so the last update cannot be "
                "rolled back.",
                remedy="Delete the file, then run: ./muster self update",
            ) from None
        return UpdateStatus.of(values | inner)

    def note(self, **changes: Any) -> None:
        """Change the status. The caller holds the lock."""
        atomic_write(self._status, replace(self.read(), **changes).to_json())

    @property
    def _status(self) -> Path:
        return (NODE_SETTINGS if self.is_node else self.folder) / "update-status.json"


def now() -> str:
    return datetime.now(UTC).isoformat()


def short(commit: str) -> str:
    return commit[:7] or "unknown"
