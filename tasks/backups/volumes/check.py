"""Read a share of every volume's backups back, and another share each time."""

import subprocess
from datetime import UTC, datetime

from clients.restic_errors import RepositoryUnavailable
from clients.volume_backups import VolumeBackups
from fleet.backups import status, volume_status
from fleet.backups.volume_repositories import volume_ids
from fleet.backups.volume_status import Latest
from fleet.base.frozen import Frozen
from fleet.base.sizes import size_text
from fleet.cluster import volumes
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed
from tasks.backups import work


class Verified(Frozen):
    """The bytes that a check has read of those stored, and the volumes that it covered."""

    read: int
    stored: int
    volumes: tuple[str, ...]

    def sentence(self) -> str:
        amount = f"{size_text(self.read)} of {size_text(self.stored)}"
        covered = f", with the volumes {', '.join(self.volumes)}" if self.volumes else ""
        share = self.read / self.stored if self.stored else 1
        return f"Read {amount} ({share:.0%}) of all backups without an error{covered}."


def check_volumes(settings: Settings, step: work.Steps = work.quietly) -> Verified:
    """Check each volume, and record the outcomes. Needs the backup lock. Raises BackupFailed."""
    amounts, failures = dict[str, tuple[int, int]](), list[str]()
    repository = VolumeBackups(settings)
    names = {each.id: str(each) for each in volumes.read(settings).volumes}
    for volume_id in volume_ids(settings):
        name = names.get(volume_id, volume_id)
        try:
            with step(f"check the volume {name}"):
                if amount := _check(settings, repository, volume_id, volume_id in names):
                    amounts[name] = amount
        except RepositoryUnavailable:
            raise
        except BackupFailed as error:
            volume_status.update(settings, volume_id, damage=error.detail)
            failures.append(f"The volume {name} failed its check. {error.detail}")
    if failures:
        raise BackupFailed(" ".join(failures), remedy="See docs/guides/backup.md, 'Damage'.")
    with step("read older backups"):
        checks = status.read(settings.home).checks
        others = repository.check_share(checks)
    status.update(settings.home, checks=checks + 1)
    read, stored = (sum(each) for each in zip(others, *amounts.values(), strict=True))
    return Verified(read=read, stored=stored, volumes=tuple(amounts))


def _check(
    settings: Settings, repository: VolumeBackups, volume_id: str, exists: bool
) -> tuple[int, int] | None:
    """A share that fails is read again next time, so a failure ends only with its cause."""
    last, began = volume_status.read(settings).get(volume_id, Latest()), datetime.now(UTC)
    backups, read, stored = repository.backups(volume_id), 0, 0
    has_files = any(each.root for each in backups)
    if exists and last.saved_in == repository.repository.name and not has_files:
        raise BackupFailed(f"Its backups are gone from {last.saved_in}.")
    if has_files:
        read, stored = repository.own(volume_id).check_share(last.checks)
    elif backups:
        repository.dump_archive(backups[-1], subprocess.DEVNULL)
    else:
        return None
    outcome = {"verified_at": began, "verified_share": read / stored if stored else 1.0}
    volume_status.update(settings, volume_id, **outcome, checks=last.checks + 1, damage=None)
    return read, stored
