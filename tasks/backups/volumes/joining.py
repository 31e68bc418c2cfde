"""Before a backup, add to it the data that an application mounts and that it still lacks.

A deployment does that too. But a path may have come to hold data since, another application may
have stopped backing it up, or the version may have been deployed or restored without it.
"""

from collections.abc import Sequence
from contextlib import ExitStack

from catalogue.applications.previews import outside_folders
from catalogue.operation import Cluster
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications import records
from fleet.applications.basis import lock_path
from fleet.applications.compose import privileges
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded, MusterError, SetupFailed


def join_mounts(
    settings: Settings, fleet: Sequence[Machine], machine: Machine, volume: Volume
) -> None:
    """Update the application's record and its release, without a restart. Raises MusterError."""
    with ExitStack() as held:
        try:
            lock = locks.hold(lock_path(settings, volume.name), what=volume.name, timeout=0)
            held.enter_context(lock)
            record = records.read(settings.home, volume.name)
        except DeadlineExceeded, SetupFailed:
            return  # neither a change that waits for this backup nor a damaged record may end it
        if record and _mounts_outside(record):
            _join(Cluster(settings, list(fleet)), machine, volume, record)


def _mounts_outside(record: records.Record) -> bool:
    mounts = privileges.mounts(record.present.application.config)
    return any(each.source.startswith("/") for each in mounts)


def _join(cluster: Cluster, machine: Machine, volume: Volume, record: records.Record) -> None:
    application = record.present.application
    try:
        application, _ = outside_folders.decide(cluster, application, machine)
    except MusterError:  # a network share that hangs must not end the backups of the other data
        if not privileges.found_at(application.config):
            raise
    if privileges.joined(application.config):
        Runner(Shell(cluster.settings, machine)).join(volume.path, application)
    if application != record.present.application:
        file = record.present.file.model_copy(update={"application": application})
        present = record.present.model_copy(update={"file": file})
        records.write(cluster.settings.home, record.model_copy(update={"present": present}))
