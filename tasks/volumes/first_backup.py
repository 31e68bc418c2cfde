"""The backup that follows a job's first deployment."""

from fleet.backup import contents
from fleet.backup.volume_status import lacks_first as is_due
from fleet.cluster.volumes import Volume
from fleet.errors import BackupFailed
from fleet.host import locks
from fleet.settings import Settings
from tasks.backup import second
from tasks.backup.save import save
from tasks.retry import Log
from tasks.volumes.backup import save_volume

__all__ = ["is_due", "make"]

_LOCK_SECONDS = 120.0  # a scheduled backup may hold the lock for hours


def make(settings: Settings, volume: Volume, log: Log) -> str:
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
    return f"{outcome.sentence()} {copied.text}" if copied else outcome.sentence()
