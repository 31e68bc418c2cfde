"""Drain a machine for maintenance, or make it eligible for jobs again."""

import asyncio

from prefect.logging import get_run_logger

from clients.cluster.connection import on_nomad
from clients.cluster.nomad import Nomad
from fleet.cluster import servers, volumes
from fleet.errors import InvalidRequest
from flows.run_playbook import MachineName
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run, label_run
from flows.runtime.step import run_step
from flows.steps.expert_moves import move_models_away, restore_models

_SECONDS = 600.0


@lifecycle_flow(name="drain-machine", flow_run_name="{machine}")
def drain_machine(machine: MachineName, back: bool = False) -> str:
    """Drain a machine so that it can be switched off, or end its drain.

    A language model that only this machine serves answers elsewhere before it stops here.

    Args:
        machine: The machine's name.
        back: Give the machine jobs again.
    """
    run, log = current_run(), get_run_logger()
    chosen = run.records.machine(machine)
    label_run([chosen.name])
    if back and not volumes.read(run.settings).is_applied(chosen.name):
        raise InvalidRequest(
            f"{chosen.name} may still offer the old copy of a volume that has moved.",
            remedy="Reconfigure it first: muster cluster create",
        )

    def work(nomad: Nomad) -> None:
        if back:
            nomad.undrain(chosen.name)
        else:
            nomad.drain(chosen.name, _SECONDS, log.info)

    members = servers.members(run.records.fleet())
    if not back:
        move_models_away(run, members, chosen, log)
    name = "undrain" if back else "drain"
    run_step(name, lambda: asyncio.run(on_nomad(run.settings, members, work)), retry=True)
    if back:
        restore_models(run, members, chosen, log)
    told = f"{chosen.name} {'gets jobs again' if back else 'runs no jobs now'}."
    log.info(told)
    return told
