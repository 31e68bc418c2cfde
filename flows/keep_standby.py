"""Flows that set up, refresh and remove the standby control node."""

import asyncio
from contextlib import suppress
from functools import partial
from pathlib import Path

from prefect.logging import get_run_logger

from catalogue.home.previews.standby import check_standby
from clients.cluster import standby_licence
from fleet.applications.known_secrets import redactor
from fleet.backups import status
from fleet.cluster import credentials, standby
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from flows.run_playbook import MachineName, resolve_limit
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run, label_run, machines_held
from flows.runtime.step import run_step
from flows.steps.control_node import prepare
from standalone.base import locks
from standalone.base.errors import MusterError, SetupFailed, Unreachable
from standalone.base.polling import wait_until
from tasks.base.retry import Log
from tasks.home.move.target import Target
from tasks.home.standby import send_rest
from tasks.machines import ssh


@lifecycle_flow(name=standby.FLOW)
def keep_standby(machine: MachineName, only_refresh: bool = False) -> str:
    """Make a machine the standby, which holds every key and takes over if the control node dies.

    Args:
        machine: The machine that is to stand by.
        only_refresh: Do nothing unless it is the standby already.
    """
    run, log = current_run(), get_run_logger()
    settings, fleet = run.settings, run.records.fleet()
    chosen = resolve_limit(machine, fleet)[0]
    label_run([chosen.name])
    with locks.hold(_lock(run), what="The standby", timeout=settings.lock_timeout):
        before = standby.chosen(settings, fleet)
        is_new = before is None or before.id != chosen.id
        if only_refresh and is_new:
            return f"{chosen.name} is no longer the standby."
        target = _target(run, chosen, log)
        with machines_held(run, [chosen], log):
            ssh.pin_host_keys(settings, chosen)
            run_step("check the machine", partial(check_standby, settings, chosen, fleet))
            prepare(target, as_standby=True)
            if before and is_new:
                _give_up(run, before)
                _delete_copy(run, before, log)
            standby.mark_former(settings, chosen, has_keys=False)
            standby.choose(settings, chosen)
        run_step(
            "copy the home", lambda: send_rest(settings, chosen, run.records.fleet()), retry=True
        )
        run_step("check its watch", target.revive_watch, retry=True)
        run_step("wait until it is in step", partial(_wait_until_in_step, run, chosen))
    log.info(told := f"{chosen.name} is the standby, and is in step.")
    return told


@lifecycle_flow(name=standby.REMOVING_FLOW)
def remove_standby(only_former: bool = False) -> str:
    """Go on without a standby, and delete the keys and the copy that it holds.

    Args:
        only_former: Keep the standby, and delete the copies of former ones that were off.
    """
    run, log = current_run(), get_run_logger()
    settings, fleet = run.settings, run.records.fleet()
    with locks.hold(_lock(run), what="The standby", timeout=settings.lock_timeout):
        chosen = None if only_former else standby.chosen(settings, fleet)
        if not only_former:
            _give_up(run, chosen)
        former = [each for each in fleet if each.id in standby.former(settings)]
        found = [each for each in former if each == chosen or each.health.status == "online"]
        label_run([each.name for each in found])
        with machines_held(run, found, log):
            told = [_delete_copy(run, each, log) for each in found]
    return " ".join(told) or "There is no standby."


def _give_up(run: Run, machine: Machine | None) -> None:
    if machine:
        standby.mark_former(run.settings, machine, has_keys=True)
    standby.choose(run.settings, None)
    if credentials.is_formed(run.settings):
        with suppress(MusterError):  # the API's thread tries again
            asyncio.run(standby_licence.write(run.settings, run.records.fleet(), ""))


def _delete_copy(run: Run, machine: Machine, log: Log) -> str:
    """Delete a former standby's copy, and return a sentence about the result.

    An unreachable machine is no error: it may be dead, and must not block choosing a new standby.
    """
    told = f"{machine.name} is no longer the standby, and its copy is deleted."
    dismiss = partial(_target(run, machine, log).dismiss, status.read(run.settings.home).home_id)
    try:
        run_step(f"delete the copy on {machine.name}", dismiss)
        standby.mark_former(run.settings, machine, has_keys=False)
    except Unreachable:
        told = (
            f"{machine.name} is no longer the standby, but it does not answer, so its disk still "
            "has every key. Muster deletes them when it is back. If it is dead, erase that disk."
        )
    log.info(told)
    return told


def _lock(run: Run) -> Path:
    return run.settings.locks_dir / "standby.lock"


def _target(run: Run, machine: Machine, log: Log) -> Target:
    redact, again = redactor(run.settings), f"muster control-node standby {machine.name}"
    return Target(run.settings, machine, lambda line: log.info("%s", redact(line)), again)


def _wait_until_in_step(run: Run, machine: Machine) -> None:
    """Wait until the API's feed thread reports that the standby is in step and watching."""
    settings, fleet = run.settings, run.records.fleet()
    is_automatic = standby.is_automatic(machine, own_machine(fleet), fleet)

    def is_in_step() -> bool:
        state = standby.freshness(settings)
        if state is None or state.machine != machine.id or not state.is_ready:
            return False
        return state.is_armed or not is_automatic

    try:
        wait_until(is_in_step, what=f"{machine.name} to be in step", timeout=settings.run_timeout)
    except MusterError as error:
        state = standby.freshness(settings)
        cause = "Consul has no leader."
        if state and not state.is_ready:
            cause = state.detail if state.lag else "Its watch does not answer."
        raise SetupFailed(f"{error.detail} {cause}", remedy="See: muster status") from None
