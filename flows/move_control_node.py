"""Prepare a machine to become the control node. `up` hands over once this run has ended."""

import time
from functools import partial

from prefect.logging import get_run_logger

from catalogue.home.previews.moving import check_move
from fleet.applications.known_secrets import redactor
from fleet.backups import control_node_move
from fleet.machines.states import MachineState
from flows.run_playbook import MachineName, resolve_limit
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run, label_run, machines_held
from flows.runtime.step import run_step
from flows.steps.control_node import prepare
from standalone.base import locks, progress
from standalone.base.errors import DeadlineExceeded
from tasks.base.retry import Log
from tasks.home.move.target import Target
from tasks.machines import ssh

_POLL_SECONDS = 2.0
# Until its call home, a PC that is being installed knows only this computer's address.
_INSTALLING = frozenset({MachineState.INSTALLING, MachineState.INSTALLED})


@lifecycle_flow(name=control_node_move.FLOW)
def move_control_node(machine: MachineName) -> str:
    """Make a machine the control node, with everything that this Muster has.

    Args:
        machine: The machine that is to run Muster.
    """
    run, log = current_run(), get_run_logger()
    settings, redact = run.settings, redactor(run.settings)
    chosen = resolve_limit(machine, run.records.fleet())[0]
    target = Target(settings, chosen, lambda line: log.info("%s", redact(line)))
    label_run([chosen.name])
    with locks.hold(settings.locks_dir / "move.lock", what="The move", timeout=0):
        with machines_held(run, [chosen], log):
            ssh.pin_host_keys(settings, chosen)
            run_step("check the machine", partial(check_move, settings, chosen))
            prepare(target)
        run_step("wait for other work", partial(_wait_until_idle, run, log))
        control_node_move.write(
            settings, control_node_move.Move(machine=chosen, run=run.id), "prepared"
        )
    told = (
        f"{chosen.name} is prepared. Muster now stops here, and starts at "
        f"{control_node_move.page_url(chosen)}. "
        "The terminal of `muster up` then shows a sign-in link."
    )
    log.info(told)
    return told


def _wait_until_idle(run: Run, log: Log) -> None:
    deadline, shown = time.monotonic() + run.settings.run_timeout, ""
    while busy := _other_work(run):
        if time.monotonic() > deadline:
            raise DeadlineExceeded(
                f"The move still waits for {busy}.", remedy="Retry it when that has ended."
            )
        if busy != shown:
            log.info("Waiting for %s.", shown := busy)
        progress.report()
        time.sleep(_POLL_SECONDS)


def _other_work(run: Run) -> str:
    found = [f"the installation of {m.name}" for m in run.records.fleet() if m.state in _INSTALLING]
    runs = set(locks.held_runs(run.settings.locks_dir)) - {run.id}
    return ", ".join([*found, *(["other runs"] if runs else [])])
