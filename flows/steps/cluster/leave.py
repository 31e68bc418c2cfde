"""Take a machine out of the cluster: its jobs move first, then another server takes its place."""

import asyncio
from collections.abc import Sequence

from clients.cluster import connection as asked
from fleet.base.messages import Text
from fleet.cluster import credentials, servers
from fleet.machines.cluster_label import CLIENT
from fleet.machines.records import Machine
from flows.runtime.runs import Run, machines_held
from flows.runtime.step import run_step, step
from flows.steps.cluster.join import form_cluster, join_cluster, play
from tasks.base.retry import Log

_LEAVING = "cluster_leaving.yaml"
_DRAIN_SECONDS = 600.0


def leave_cluster(run: Run, leaving: Machine, log: Log) -> None:
    """Remove a cluster member, even if unreachable. The caller holds the machine's lock."""
    members = servers.members(run.records.fleet())
    here = asyncio.run(asked.present(run.settings, members))
    if servers.is_server(leaving) and not any(map(servers.is_server, here)):
        log.warning("no server answers, so the cluster does not learn that %s left", leaving.name)
        credentials.revoke(run.settings, leaving)
    elif leaving.id in {each.id for each in here}:
        _leave(run, leaving, members, here, log)
    else:
        _forget(run, leaving, here, log)
    if not any(servers.is_server(each) for each in _others(run.records.fleet(), leaving)):
        log.info("no server is left: the next cluster begins anew")
        credentials.mark_as_forming(run.settings)
    credentials.forget(run.settings, leaving)


def _leave(
    run: Run, leaving: Machine, members: Sequence[Machine], here: Sequence[Machine], log: Log
) -> None:
    """Drain a member and hand over its server role, then remove it."""
    if others := _others(members, leaving):
        log.info("the jobs of %s move to other machines", leaving.name)
        run_step(
            "drain",
            lambda: asyncio.run(asked.drain(run.settings, members, leaving.name, _DRAIN_SECONDS)),
        )
        if servers.is_server(leaving):
            choices = _choose(run, _others(here, leaving))
            with machines_held(run, [choice.machine for choice in choices], log):
                form_cluster(run, [*choices, _farewell(leaving)], log)
    play(_LEAVING, [leaving])
    if others:
        # Read again: only those that are servers now know all of Nomad.
        _remove_member(run, run.records.fleet(), leaving)


def _forget(run: Run, leaving: Machine, here: Sequence[Machine], log: Log) -> None:
    """Remove an unreachable member, and replace it if it was a server.

    Its disk keeps its settings, with which it would join again, so its certificate is revoked.
    """
    # Servers cannot change while a dead one still has a vote.
    _remove_member(run, here, leaving)
    credentials.revoke(run.settings, leaving)
    if servers.is_server(leaving):
        run.records.label({leaving.id: CLIENT})
        with machines_held(run, here, log):
            form_cluster(run, _choose(run, here), log)
    else:  # the hourly check configures the clients
        with machines_held(run, deciding := list(filter(servers.is_server, here)), log):
            join_cluster(run, [each.name for each in deciding], log)
    _remove_member(run, run.records.fleet(), leaving)  # joining has created its tokens again


@step("remove member")
def _remove_member(run: Run, members: Sequence[Machine], leaving: Machine) -> None:
    asyncio.run(asked.remove_member(run.settings, members, leaving))


def _others(machines: Sequence[Machine], leaving: Machine) -> list[Machine]:
    return [each for each in servers.members(machines) if each.id != leaving.id]


def _choose(run: Run, machines: Sequence[Machine]) -> list[servers.Choice]:
    """Reselect the cluster's servers."""
    number = len(machines)
    wanted = credentials.wanted_servers(run.settings, number) or servers.number_of_servers(number)
    return servers.choose(machines, wanted=wanted)


def _farewell(machine: Machine) -> servers.Choice:
    why = Text("cluster-why-leaving")
    return servers.Choice(machine=machine, is_server=False, why=why)
