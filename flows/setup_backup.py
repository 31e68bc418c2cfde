"""Choose where backups go, and make the first one."""

from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from catalogue.home.editable import editing
from fleet.backups import kit_copy
from fleet.backups.repository import Repository, repository_of
from flows.backup_home import backup_home
from flows.run_playbook import MachineName, play_on_held, resolve_limit, resolve_playbook
from flows.runtime import standing_schedules
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run, machines_held
from flows.runtime.step import run_step
from standalone.base.errors import InvalidRequest
from tasks.backups import setup
from tasks.backups.second import also_on_failure
from tasks.machines import ssh

DraftId = Annotated[str, Field(pattern=r"^[0-9a-f-]{36}$")]


@lifecycle_flow(name="setup-backup")
def setup_backup(
    machine: MachineName | None = None,
    draft: DraftId | None = None,
    copy_on: MachineName | None = None,
    as_copy: bool = False,
) -> str:
    """Keep Muster's backups on a machine, or at an address, and make the first backup there.

    Args:
        machine: The machine that is to keep the backups.
        draft: The id under which the page has stored a folder or an address.
        copy_on: The machine that is to get a copy of every backup, unless another place does.
        as_copy: Make the machine or the draft the second repository, and keep the first.
    """
    run = current_run()
    if as_copy:
        _add_copy(run, machine, draft)
        return _first_backup(run)
    editing.refuse_overridden(run.settings, editing.REPOSITORY)
    repository = run_step("prepare the repository", lambda: _prepared(run, machine, draft))
    run_step("open or create the repository", lambda: setup.adopt(run.settings, repository))
    run_step("start the schedules", lambda: standing_schedules.update(run.settings))
    second = repository_of(run.settings).second
    if copy_on and (second is None or second.is_own):
        with also_on_failure(backup_home.fn):  # the first repository still gets its backup
            _add_copy(run, copy_on, None)
    return _first_backup(run)


def _first_backup(run: Run) -> str:
    return f"{backup_home.fn()} {kit_copy.reminder(run.settings)}".strip()


def _add_copy(run: Run, name: str | None, draft: str | None) -> None:
    copy = run_step("prepare the second repository", lambda: _prepared(run, name, draft))
    run_step("create the second repository", lambda: setup.adopt_second(run.settings, copy))


def _prepared(run: Run, name: str | None, draft: str | None) -> Repository:
    if draft and not name:
        return setup.at_address(run.settings, editing.repository_in(run.settings, draft))
    if draft or not name:
        raise InvalidRequest("Name either a machine or a draft.")
    machine = resolve_limit(name, run.records.fleet())[0]
    repository = setup.on_machine(run.settings, machine)
    with machines_held(run, [machine], get_run_logger()):
        ssh.pin_fleet(run.settings, run.records.fleet())
        play_on_held(run, machine, resolve_playbook(setup.PLAYBOOK, run.settings), {}, ())
    return repository
