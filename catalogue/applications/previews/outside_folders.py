"""Look at the folders that an application writes on its machine, and at the room for them."""

import shutil
from contextlib import suppress

from catalogue.applications.previews import placing
from catalogue.machines.previews.stored_data import stored_on
from catalogue.operation import Cluster
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications import outside_folders, sharing
from fleet.applications.compose import backup_choices
from fleet.applications.compose.application import Application
from fleet.applications.outside_folders import Decision
from fleet.backups import folder_users
from fleet.backups.places import is_held_by
from fleet.backups.repository import Repository, repository_of
from fleet.cluster.jobs.deployments import SetUp
from fleet.machines import data_disk
from fleet.machines.records import Machine
from standalone.base.errors import BackupFailed


def decide(cluster: Cluster, application: Application, machine: Machine, set_up: SetUp) -> Decision:
    """Decide which of an application's undecided folders join its backup. Raises MusterError."""
    settings = cluster.settings
    if not (paths := backup_choices.undecided(application.config)):
        return Decision()
    others = (x for x in folder_users.read(settings) if x.name != application.name)
    saved = [path for each in others if each.machine == machine.name for path in each.kept]
    if not (paths := [each for each in paths if not sharing.is_in(each, saved)]):
        return Decision()
    found = Runner(Shell(settings, machine)).measure(paths)
    reserved = [x.path for x in stored_on(settings, machine) if x.path and x.kind != "disk"]
    reserved += placing.summary(settings, application).reaches
    return outside_folders.decide(found, reserved, _room(cluster, set_up))


def _room(cluster: Cluster, set_up: SetUp) -> int | None:
    """The free bytes of the fullest repository; None if no free space is known."""
    free = [_free_on(cluster.named(x)) for x in (set_up.backup_on, set_up.copy_on) if x]
    if not free:
        with suppress(BackupFailed):
            both = repository_of(cluster.settings).both
            # As a second one, the local repository takes only what it has room for.
            chosen = [each for each in both if not each.is_own] or both
            free = [_free_in(cluster, each) for each in chosen]
    return min((each for each in free if each is not None), default=None)


def _free_in(cluster: Cluster, repository: Repository) -> int | None:
    if repository.folder:
        with suppress(OSError):
            return shutil.disk_usage(repository.folder).free
    # Also for the local repository, which the agent cannot see while it is a job.
    keepers = (each for each in cluster.fleet if is_held_by(repository, each))
    return next(map(_free_on, keepers), None) if repository.sftp or repository.is_own else None


def _free_on(keeper: Machine) -> int | None:
    free = {each.mount: each.free_bytes for each in keeper.health.readings.filesystems or ()}
    return free.get(data_disk.MOUNT) if keeper.data_disk else free.get("/var", free.get("/"))
