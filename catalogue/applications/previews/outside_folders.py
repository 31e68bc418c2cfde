"""Look at the paths that an application mounts on its machine, and at the room for them."""

import shutil
from collections.abc import Collection, Sequence
from contextlib import suppress
from itertools import chain

from catalogue.applications.previews import placing
from catalogue.machines.previews.stored_data import stored_on
from catalogue.operation import Cluster
from clients.ssh.shell import SECONDS, Shell
from fleet.applications import outside_folders, sharing
from fleet.applications.compose import backup_choices
from fleet.applications.compose.application import Application
from fleet.applications.compose.privileges import mounts
from fleet.applications.outside_folders import Decision, Found
from fleet.backups import folder_users
from fleet.backups.places import is_held_by
from fleet.backups.repository import Repository, repository_of
from fleet.base.messages import localized
from fleet.cluster.jobs.deployments import NO_SET_UP, SetUp
from fleet.machines import data_disk
from fleet.machines.records import Machine
from standalone.base.errors import BackupFailed, ConfigurationFailed

# Docker's folder has every application's containers, and the other one a running backup.
_WORK_FOLDERS = ("/var/lib/docker", "/var/cache/muster-backup")


def decide(
    cluster: Cluster, application: Application, machine: Machine, set_up: SetUp = NO_SET_UP
) -> tuple[Application, Decision]:
    """Ask the machine, and add to the backup what holds data. Raises MusterError."""
    settings, name = cluster.settings, application.name
    users = [each for each in folder_users.read(settings) if each.machine == machine.name]
    saved = [path for each in users if each.name != name for path in each.kept]
    moved = [path for each in users if each.name == name for path in each.in_volume]
    mounted = {x.source for x in mounts(application.config) if x.source.startswith("/")}
    paths = sorted(each for each in mounted if not sharing.is_in(each, moved))
    # What the machine has found before may be outdated.
    undecided = backup_choices.undecided(backup_choices.with_found(application, {}).config)
    unsized = [each for each in undecided if not sharing.is_in(each, saved)]
    found = _look(Shell(settings, machine), paths, unsized) if paths else {}
    kinds = outside_folders.kinds(application.config, found)
    application = backup_choices.with_found(application, kinds)
    if not backup_choices.undecided(application.config):
        return application, Decision()
    reserved = [x.path for x in stored_on(settings, machine) if x.path and x.kind != "disk"]
    reached = placing.summary(settings, application).reaches.values()
    reserved += [*(folder.path for each in reached for folder in each), *_WORK_FOLDERS]
    reserved.append(data_disk.volume_folder(machine, name))
    room = _room(cluster, set_up)
    decision = outside_folders.decide(application.config, found, saved, reserved, room)
    return backup_choices.with_defaults(application, decision.joining), decision


def _look(shell: Shell, paths: Sequence[str], measured: Collection[str]) -> dict[str, Found]:
    """What is at each path. This works before the role `compose` has run."""
    asked = (("size" if x in measured else "kind", x.replace("$$", "$")) for x in paths)
    command = ["sh", "-c", outside_folders.PROBE, "sh", *chain.from_iterable(asked)]
    text = shell.output(command, seconds=SECONDS + outside_folders.MEASURE_SECONDS * len(measured))
    with suppress(ValueError):
        return outside_folders.parse(paths, text)
    raise localized(ConfigurationFailed, "outside-not-measured", machine=shell.machine.name)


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
