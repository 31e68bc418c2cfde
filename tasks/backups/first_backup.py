"""The backup that follows a job's first deployment."""

from functools import partial

from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed
from tasks.backups import second, work
from tasks.backups.save import save
from tasks.backups.save_volumes import save_volume
from tasks.base.retry import Log

_LOCK_SECONDS = 120.0  # a scheduled backup may hold the lock for hours


def make(settings: Settings, volume: Volume, log: Log, timeout: float = _LOCK_SECONDS) -> str:
    """The home is saved too: a restore needs its record of the application, and the job."""
    return work.resumable(settings, partial(_make, settings, volume, log), timeout=timeout)


def _make(settings: Settings, volume: Volume, log: Log) -> str:
    outcome = save_volume(settings, volume.name, volume.machine)
    if not outcome.backup:
        raise BackupFailed(outcome.sentence())
    log.info("%s", outcome.sentence())
    copy = partial(second.copy_volume, settings, volume.name, volume.machine)
    with second.also_on_failure(copy):
        for warning in save(settings).warnings:
            log.warning("%s", warning)
    if copied := copy():
        (log.info if copied.succeeded else log.warning)("%s", copied.text)
    return f"{outcome.sentence()} {copied.text}" if copied else outcome.sentence()
