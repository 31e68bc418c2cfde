"""What a control node still has to do after a restore has replaced its home.

The record and each open task are files in one folder, until the control node works again. Tasks
survive a second restore, so a new disk is still known as new after Consul was installed on it.
"""

from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Literal, get_args

from fleet.backups.choice import Dated, best_first
from fleet.backups.contents import lock_path, work_folder
from fleet.cluster import servers
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from standalone.base import locks
from standalone.base.atomic_files import atomic_write

Task = Literal["volumes", "cluster"]


def folder(settings: Settings) -> Path:
    return work_folder(settings) / "recovering"


def is_under_way(settings: Settings) -> bool:
    """Whether a restore has replaced the home, and has not yet brought back the rest."""
    return record(settings).exists()


def is_stalled(settings: Settings) -> bool:
    """Whether a recovery is unfinished, and no command works on it."""
    return is_under_way(settings) and not locks.is_held(lock_path(settings))


def record(settings: Settings) -> Path:
    """The file that describes the restore."""
    return folder(settings) / "restored.json"


def add(settings: Settings, *tasks: Task) -> None:
    for task in tasks:
        atomic_write(folder(settings) / task, "")


def is_open(settings: Settings, task: Task) -> bool:
    return (folder(settings) / task).exists()


def close(settings: Settings, task: Task) -> None:
    (folder(settings) / task).unlink(missing_ok=True)


def end(settings: Settings) -> None:
    """Close all tasks. The record goes last, so that none outlives it."""
    for task in get_args(Task):
        close(settings, task)
    record(settings).unlink()


def lost_server(settings: Settings, fleet: Sequence[Machine]) -> Machine | None:
    """This control node, if it was the cluster's only server and its disk is new."""
    own = own_machine(fleet) if is_open(settings, "cluster") else None
    return own if own and [own] == list(filter(servers.is_server, fleet)) else None


def newest_cluster_backup(settings: Settings) -> Path | None:
    """The newest cluster snapshot in the home; a backup adds a fresh one there."""
    files = (settings.home / "backups").glob("*.backup")
    found = (Dated(id=str(x), time=datetime.fromtimestamp(x.stat().st_mtime, UTC)) for x in files)
    return next((Path(each.id) for each in best_first(found, datetime.now(UTC))), None)
