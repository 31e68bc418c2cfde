"""Give the standby the part of its copy that follows each backup."""

from collections.abc import Sequence
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

from clients.ssh import standby_link
from fleet.backups import standby_copy
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from tasks.backups import identity, save, work


def send_rest(settings: Settings, machine: Machine, fleet: Sequence[Machine]) -> None:
    """Send the standby the `rest` part of its copy.

    A restore may interrupt this, as it may a backup.

    Raises MusterError.
    """

    def send() -> None:
        label = {
            "stamp": control_node.stamp(),
            "edition": standby_copy.edition(settings, fleet, datetime.now(UTC)),
        }
        with work.scratch(settings, "standby") as folder:
            save.assemble(settings, None, folder)
            files = standby_link.scan(rest_of(folder), {})
            command = standby_link.receiver_command(settings, machine, "rest")
            with closing(standby_link.Link(settings, machine, command)) as link:
                link.send(files, label)

    work.resumable(settings, send)


def rest_of(backup: Path) -> dict[str, Path]:
    """A backup's files that are not sent on every change, without the SSH host keys."""
    names = (path.relative_to(backup) for path in backup.rglob("*"))
    return {
        str(name): backup / name
        for name in names
        if not (standby_copy.is_recent(name) or name.is_relative_to(identity.FOLDER))
    }
