"""Make what a first application needs. A retry skips what exists."""

from prefect.logging import get_run_logger

from catalogue.operation import Cluster
from fleet.backup.repository import is_configured, is_on, own_kit, repository_of
from fleet.cluster import credentials, servers
from flows.backup_home import backup_home
from flows.build_cluster import build_cluster
from flows.runtime.runs import Run
from flows.runtime.step import run_step
from flows.steps import standing_schedules
from flows.steps.join_cluster import play_again
from tasks.backup import setup


def create_cluster(run: Run) -> None:
    if not (servers.members(run.records.fleet()) and credentials.is_formed(run.settings)):
        build_cluster.fn()


def set_up_backups(run: Run, backup_on: str, copy_on: str | None) -> None:
    """A repository that the owner has chosen since the approval stays."""
    settings, named = run.settings, Cluster(run.settings, run.records.fleet()).machine
    if not is_configured(settings):
        first = setup.on_machine(settings, named(backup_on))
        play_again(setup.PLAYBOOK, [named(backup_on)])
        run_step("create the repository", lambda: setup.adopt(settings, first))
    elif not is_on(repository_of(settings), named(backup_on)):
        return
    run_step("start the schedules", lambda: standing_schedules.update(settings))
    if copy_on and not repository_of(settings).second:
        second = setup.on_machine(settings, named(copy_on))  # with the first one's password
        play_again(setup.PLAYBOOK, [named(copy_on)])
        run_step("create the second repository", lambda: setup.adopt_second(settings, second))
    backup_home.fn()
    get_run_logger().warning("Copy the recovery kit to another computer: %s", own_kit(settings))
