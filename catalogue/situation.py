"""Observe what the guard needs to know, and no more. Call it from a thread."""

import asyncio
from collections.abc import Iterator, Sequence
from contextlib import closing, suppress

from catalogue.guard import (
    Disturbances,
    Situation,
    interrupts_muster,
    touches_cluster,
    touches_data,
)
from catalogue.machines.previews.stored_data import stored_on
from clients.cluster import workload
from clients.prefect.client import Prefect
from clients.prefect.failures import NOT_RECORDED
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.cluster import servers, standby
from fleet.cluster.jobs import names as job_names
from fleet.home import flow_names
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from fleet.rooms.overview import names_on
from standalone.base.errors import MusterError


def observe(
    settings: Settings, fleet: Sequence[Machine], disturbances: Disturbances, own_run: str = ""
) -> Situation:
    """The situation in which these disturbances would happen."""
    members = {each.name for each in servers.members(fleet)}
    control_node, cluster, runs = workload.control_node(fleet), None, []
    if any(name in members and touches_cluster(each) for name, each in disturbances.items()):
        with suppress(MusterError):  # the guard counts that as a loss
            cluster = asyncio.run(workload.snapshot(settings, fleet))
    if (own := disturbances.get(control_node or "")) and interrupts_muster(own):
        runs = [f"{m.name} ({m.state})" for m in fleet if m.state is MachineState.INSTALLING]
        with suppress(MusterError), closing(Prefect(settings)) as prefect:  # else nothing can start
            runs += [
                flow_names.shown(f"{run.deployment} ({run.name})")
                for run in prefect.live_runs()
                if run.id != own_run and not run.parent_task_run_id and run.flow not in NOT_RECORDED
            ]
    logins = {
        each.name: Shell(settings, each).user
        for each in fleet
        if each.name in disturbances and disturbances[each.name].users
    }
    data = {
        each.name: stored_on(settings, each)
        for each in fleet
        if each.name in disturbances and touches_data(disturbances[each.name])
    }
    approved = [m.name for m in fleet if servers.is_server(m) and m.state is MachineState.APPROVED]
    applications = job_names.applications(settings.home)
    return Situation(members, control_node, cluster, logins, runs, data, approved, applications)


def room_notes(
    settings: Settings, fleet: Sequence[Machine], disturbances: Disturbances
) -> Iterator[Text]:
    """What the disturbances do to rooms. It needs no consent, so stored schedules still run."""
    for machine in fleet:
        if change := disturbances.get(machine.name):
            is_stripped = any(each.partition(":")[0] == "alsa-utils" for each in change.removes)
            fates = {"retired": change.retires, "stripped": is_stripped, "wiped": change.wipes}
            if fate := next((name for name, holds in fates.items() if holds), change.outage):
                for room in names_on(settings, machine):
                    yield Text("room-disturbed", room=room, machine=machine.name, fate=fate)


def standby_notes(
    settings: Settings, fleet: Sequence[Machine], disturbances: Disturbances
) -> Iterator[Text]:
    """What it means that the standby is switched off or erased. It needs no consent either."""
    gone = [x for x in fleet if (d := disturbances.get(x.name)) and (d.wipes or d.outage == "off")]
    if gone and (machine := standby.chosen(settings, gone)):
        yield Text("standby-disturbed", machine=machine.name)
