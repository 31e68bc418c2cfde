"""Make what a first application needs."""

from prefect.logging import get_run_logger

from catalogue.operation import Cluster
from clients.restic_program import ensure_restic
from fleet.backups import kit_copy
from fleet.backups.defaults import can_keep
from fleet.backups.local import lacks_place
from fleet.backups.repository import is_on, repository_of
from fleet.base.host.addresses import own_addresses
from fleet.cluster import credentials, servers
from flows.backup_home import backup_home
from flows.build_cluster import build_cluster
from flows.runtime import standing_schedules
from flows.runtime.runs import Run
from flows.runtime.step import run_step
from flows.setup_backup import setup_backup
from tasks.backups import local


def create_cluster(run: Run) -> None:
    if not (servers.members(run.records.fleet()) and credentials.is_formed(run.settings)):
        build_cluster.fn()


def set_up_backups(run: Run, backup_on: str, copy_on: str | None) -> None:
    """Set up the approved backups, unless the owner has chosen another repository since."""
    settings, keeper = run.settings, Cluster(run.settings, run.records.fleet()).machine(backup_on)
    if not (lacks_place(settings) or is_on(repository_of(settings), keeper)):
        return
    run_step("get restic", lambda: ensure_restic(settings))
    if not can_keep(keeper, own_addresses()):
        run_step("create the local repository", lambda: local.start(settings))
        run_step("start the schedules", lambda: standing_schedules.update(settings))
        backup_home.fn()
        return
    setup_backup.fn(machine=backup_on, copy_on=copy_on)
    if reminder := kit_copy.reminder(settings):
        get_run_logger().warning("%s", reminder)
