"""Record a deleted volume again, once a restore has unpacked its files."""

from clients.cluster import volume_jobs
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.cluster import adoption, job_names, job_secrets, volumes
from fleet.compose import records
from fleet.models import Machine
from tasks.retry import Log
from tasks.volumes.jobs import VolumeJobs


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
