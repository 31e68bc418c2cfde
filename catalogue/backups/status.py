"""The fact `backup`. It reads the home's records, so it answers for a machine that is off."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, tzinfo
from functools import partial
from typing import Literal

from catalogue.fact import Rows, fact, some
from clients.ssh.shell import Shell
from fleet.base.messages import Text


@dataclass(frozen=True)
class Backup:
    """`newest` is the last good backup; `failure` is the reason if a later attempt failed."""

    kind: Literal["home", "volume"]
    name: str
    newest: datetime | None
    failure: str | None = None
    excluded: bool = False


@fact(Backup, tool="newest_backup", uses_ssh=False, is_like_ssh=False)
def backup(shell: Shell) -> Rows:
    """The newest backups of Muster's home and a machine's volumes, and what is lost if it dies."""
    from fleet.backups import losses, places, status, volume_status  # noqa: PLC0415 - slow
    from fleet.cluster import volumes  # noqa: PLC0415 - slow

    settings = shell.settings
    home, latest = status.read(settings.home), volume_status.read(settings)
    rows = [Backup("home", "", home.saved_at, "; ".join(home.failures.values()) or None)]
    for each in volumes.read(settings).on(shell.machine.name):
        last = latest.get(each.id, volume_status.Latest())
        is_skipped = not volume_status.is_wanted(settings, each)
        rows.append(Backup("volume", each.name, last.saved_at, last.failure, is_skipped))
    [loss] = losses.read(settings, [shell.machine], places.known_fleet(settings))
    return Rows(rows, partial(_summary, settings.zone, losses.sentence(loss, settings.zone)))


def _summary(zone: tzinfo, loss: Text, machine: str, rows: Sequence[Backup]) -> Text:
    def time(at: datetime | None) -> str:
        return f"{at.astimezone(zone):%F %H:%M}" if at else "never"

    home, *volumes = rows
    saved = [each.newest for each in volumes if each.newest and not each.excluded]
    unsaved = [each.name for each in volumes if each.excluded or not each.newest]
    failed = [each.name or "Muster" for each in rows if each.failure and not each.excluded]
    return Text(
        "backup-summary",
        machine=machine,
        home=time(home.newest),
        volumes="unsaved" if unsaved else "saved" if saved else "none",
        oldest=time(min(saved, default=None)),
        unsaved=some(unsaved),
        failures=len(failed),
        failed=some(failed),
        loss=loss,
    )
