"""A machine's provisioning on the command line. It has no run until the outbox submits it."""

import typer

from clients.prefect.client import Prefect
from fleet.machines.records import Provisioning
from fleet.machines.registry import machines, provisionings
from fleet.machines.registry.database import Registry
from fleet.machines.states import ACTIVE_PROVISIONING_STATES, MachineState
from runtime.terminal.flow_run import lines_until, shown
from standalone.base.errors import UnknownMachine

_SHORTEST_ID = 8
_UNPROVISIONED = {MachineState.CALLED_HOME, MachineState.FAILED}


def find(registry: Registry, wanted: str) -> Provisioning | None:
    """Find a provisioning by its id's prefix, or the newest one of an unprovisioned machine."""
    key = wanted.strip().lower()
    with registry.read() as session:
        found = provisionings.beginning_with(session, key) if len(key) >= _SHORTEST_ID else []
        if not found:
            try:
                machine = machines.get(session, key)
            except UnknownMachine:
                return None
            if machine.state in _UNPROVISIONED:
                found = provisionings.listing(session, machine=machine.id, limit=1)
    return found[0] if len(found) == 1 else None


def has_run(prefect: Prefect, provisioning: Provisioning) -> bool:
    """Whether Prefect has the provisioning's run: not if it was never submitted, or was lost."""
    run_id = provisioning.flow_run_id
    return run_id is not None and run_id in prefect.runs([run_id])


def follow(registry: Registry, prefect: Prefect, provisioning: Provisioning) -> Provisioning:
    """Print a provisioning's log to standard error until it and its run have ended."""
    current = provisioning

    def has_ended() -> bool:
        nonlocal current
        with registry.read() as session:
            current = provisionings.get(session, provisioning.id)
        return _has_ended(prefect, current)

    for line in lines_until(prefect, lambda: current.flow_run_id, has_ended):
        typer.echo(shown(line), err=True)
    return current


def _has_ended(prefect: Prefect, provisioning: Provisioning) -> bool:
    """Whether both the provisioning and its run have ended. The registry lags after a retry."""
    if provisioning.state in ACTIVE_PROVISIONING_STATES:
        return False
    if provisioning.flow_run_id is None:
        return True
    run = prefect.runs([provisioning.flow_run_id]).get(provisioning.flow_run_id)
    return run is None or run.has_ended
