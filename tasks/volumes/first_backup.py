"""The backup that follows an application's first deployment."""

from fleet.backup import contents, volume_status
from fleet.backup.repository import is_configured
from fleet.cluster.volumes import Volume
from fleet.errors import BackupFailed
from fleet.host import locks
from fleet.settings import Settings
from tasks.backup import second
from tasks.backup.save import save
from tasks.retry import Log
from tasks.volumes.backup import save_volume

_LOCK_SECONDS = 120.0  # a nightly backup may hold the lock for hours


def is_due(settings: Settings, volume: Volume) -> bool:
    """Not in a deleted volume's place: the owner may be about to restore its newest backup."""
    if not (is_configured(settings) and volume_status.is_wanted(settings, volume)):
        return False
    last = volume_status.read(settings).get(volume.id, volume_status.Latest())
    return last.saved_at is None and last.size is None


def make(settings: Settings, volume: Volume, log: Log) -> None:
    """The home is saved too: a restore needs its record of the application, and the job."""
    lock = contents.lock_path(settings)
    with locks.hold(lock, what="The backup lock", timeout=_LOCK_SECONDS, waiting=log.info):
        outcome = save_volume(settings, volume.name, volume.machine)
        if not outcome.backup:
            raise BackupFailed(outcome.sentence())
        log.info("%s", outcome.sentence())
        try:
            for warning in save(settings).warnings:
                log.warning("%s", warning)
        finally:
            if copied := second.copy_volume(settings, volume.name, volume.machine):
                (log.info if copied.succeeded else log.warning)("%s", copied.text)
