"""Make what a first application needs."""

from prefect.logging import get_run_logger

from catalogue.operation import Cluster
from fleet.backup.repository import is_configured, is_on, own_kit, repository_of
from fleet.cluster import credentials, servers
from flows.build_cluster import build_cluster
from flows.runtime.runs import Run
from flows.setup_backup import setup_backup


def create_cluster(run: Run) -> None:
    if not (servers.members(run.records.fleet()) and credentials.is_formed(run.settings)):
        build_cluster.fn()


def set_up_backups(run: Run, backup_on: str, copy_on: str | None) -> None:
    """A repository that the owner has chosen since the approval stays."""
    settings, keeper = run.settings, Cluster(run.settings, run.records.fleet()).machine(backup_on)
    if is_configured(settings) and not is_on(repository_of(settings), keeper):
        return
    setup_backup.fn(machine=backup_on, copy_on=copy_on)
    get_run_logger().warning("Copy the recovery kit to another computer: %s", own_kit(settings))
