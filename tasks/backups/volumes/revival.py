"""Record a deleted volume again: its backups, and itself once a restore has unpacked one."""

import re
from contextlib import suppress

from clients.cluster import volume_jobs
from clients.repository_files.files import FolderFiles
from clients.repository_files.opening import open_files
from clients.repository_files.sftp import SftpFiles
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications import adoption, job_secrets, records
from fleet.backups import status, volume_status
from fleet.backups.losses import repositories
from fleet.backups.volume_repositories import name_of, volume_ids
from fleet.cluster import volumes
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import BackupFailed, SetupFailed
from tasks.backups import work
from tasks.backups.volumes.jobs import VolumeJobs
from tasks.base.retry import Log


def rediscover(settings: Settings) -> None:
    """Record the volumes of which only a repository remains. REST has no list of folders."""
    prefix = name_of(status.read(settings.home).home_id, "")
    pattern, names = re.compile(rf"{re.escape(prefix)}([a-z0-9-]+)_([\w.-]+)"), list[str]()
    for repository in repositories(settings):
        with suppress(BackupFailed, SetupFailed), open_files(settings, repository) as files:
            names += files.top() if isinstance(files, FolderFiles | SftpFiles) else ()
    stored = {"/".join(found.groups()) for found in map(pattern.fullmatch, names) if found}
    if unknown := stored - {*volume_ids(settings)}:
        with work.locked(settings):
            for each in unknown:
                volume_status.update(settings, each)


def revive(jobs: VolumeJobs, machine: Machine, log: Log) -> None:
    """An application returns as removed, with its data kept. The caller holds the backup lock.

    It is not started: root would run a Compose file that a member wrote, and nobody has approved.
    """
    settings, volume, name = jobs.settings, jobs.volume, jobs.volume.name
    copy = adoption.parse_copy(name, Runner(Shell(settings, machine)).record(volume.path))
    # A plain job can write anything into its volume.
    if copy and not jobs.ask(lambda nomad: volume_jobs.services(nomad, name)):
        job_secrets.keep(settings.home, name, copy.present.file.secrets())
        job_names.remember(settings.home, name)
        records.write(settings.home, records.Record(present=copy.present, is_removed=True))
        log.info("To start %s with this data, deploy it again: muster job deploy FILE", name)
    volumes.record_move(settings, volume)
