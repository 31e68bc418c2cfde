"""Decides which files the standby gets on every change, and when the others are sent again."""

import hashlib
import json
from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import lru_cache
from pathlib import Path
from typing import Any

from fleet.backups import contents, status
from fleet.cluster.standby import Lag
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.home.state.files import declaration_of
from fleet.machines.records import Machine

_DRAWER = Path("agent/drawer")
_AGENTS_DATABASE = Path("databases/agent.db")


@lru_cache(maxsize=16_384)
def is_recent(name: Path) -> bool:
    """Whether a path is sent at each change: the agent's data, access, facts and choices. Pure."""
    if name.parts[0] != "home":
        return name == _AGENTS_DATABASE
    inner = name.relative_to("home")
    if inner.match(".*.tmp") or (inner.parent.name and not is_recent(name.parent)):
        return False
    declared = declaration_of(inner)
    return declared is None or declared.kind.is_kept or inner.is_relative_to(_DRAWER)


def recent_files(settings: Settings) -> dict[str, Path]:
    """The sources of the home's recent files, by their paths in a backup."""
    found = contents.home_entries(settings, (), lambda name: is_recent("home" / name))
    return {f"home/{name}": source for name, source in found if is_recent("home" / name)}


def change_marks(settings: Settings) -> list[tuple[int, int]]:
    """Modification times and sizes that cheaply reveal most changes to the home.

    The first pair is for the agent's database.
    """

    def mark(*paths: Path) -> tuple[int, int]:
        found = [path.stat() for path in paths if path.exists()]
        return sum(each.st_mtime_ns for each in found), sum(each.st_size for each in found)

    home, agent = settings.home, settings.agent_dir
    return [mark(agent / "agent.db", agent / "agent.db-wal"), mark(home, agent, home / "keys")]


def edition(settings: Settings, fleet: Sequence[Machine], now: datetime) -> str:
    """A digest that changes with each backup, update or change of the machines, and daily."""
    known = sorted(
        (m.id, m.name, m.address or "", m.can_be_managed, m.ssh_host_keys) for m in fleet
    )
    chosen = json.dumps({m.id: (m.labels, m.variables) for m in fleet}, sort_keys=True)
    parts = (control_node.stamp(), status.read(settings.home).saved_at, known, chosen, now.date())
    return hashlib.sha256(repr(parts).encode()).hexdigest()[:16]


def lag_of(rest: Mapping[str, Any] | None, stamp: str) -> Lag:
    """Why the standby is behind, given the label of its `rest` part; "" if it is not. Pure."""
    if rest is None:
        return "incomplete"
    return "" if rest["stamp"] == stamp else "other_version"
