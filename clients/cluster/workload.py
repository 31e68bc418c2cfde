"""Inspect and move the cluster's workload, for operations that take machines offline."""

import asyncio
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Any

import httpx

from clients.cluster.connection import answering, no_leader, on_nomad, read_status
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.nomad_responses import name_of
from clients.ssh.tunnel import tunnel
from fleet.applications.job_history import history_of
from fleet.base.frozen import Frozen
from fleet.base.host.addresses import own_addresses
from fleet.cluster.impact import Allocation
from fleet.cluster.servers import leading, members
from fleet.cluster.status import ClusterStatus
from fleet.home.settings import Settings
from fleet.machines.records import Machine

_CONSUL_PORT, _NOMAD_PORT = 8500, 4646
_TIMEOUT_SECONDS = 10


class Snapshot(Frozen):
    """The state of a cluster with a leader. Consul and Nomad elect leaders separately."""

    status: ClusterStatus
    leaders: frozenset[str]
    allocations: tuple[Allocation, ...] = ()
    has_nomad: bool = False


def control_node(machines: Sequence[Machine]) -> str | None:
    """Return the name of the machine that hosts this process, if it is among the machines."""
    own = own_addresses()
    return next((machine.name for machine in machines if machine.address in own), None)


async def snapshot(settings: Settings, machines: Sequence[Machine]) -> Snapshot:
    """The cluster's present state. Raises ServiceUnreachable without a leader, or Refused."""
    status = await read_status(settings, machines)
    if status.leader is None:
        raise no_leader()
    leaders = frozenset({status.leader.name})
    # Consul lists a dead server as alive for some seconds.
    alive = {server.name for server in status.servers if server.is_alive}
    dead = alive - await answering(settings, [each for each in machines if each.name in alive])
    status = ClusterStatus(
        members=tuple(
            each.model_copy(update={"is_alive": False}) if each.name in dead else each
            for each in status.members
        )
    )
    if all(member.runs_jobs is None for member in status.members):
        return Snapshot(status=status, leaders=leaders)
    found, peers, leader = await on_nomad(
        settings, machines, lambda nomad: (allocations(nomad), nomad.peers(), nomad.leader())
    )
    return Snapshot(
        status=status,
        leaders=leaders | leading(machines, peers, leader),
        allocations=tuple(each for each in found if each.machine not in dead),
        has_nomad=True,
    )


def on_jobs[T](settings: Settings, machines: Sequence[Machine], work: Callable[[Jobs], T]) -> T:
    """Call `work` with the client for the cluster's jobs. Call it from a thread."""
    history = history_of(settings)
    return asyncio.run(on_nomad(settings, members(machines), lambda n: work(Jobs(n, history))))


async def has_rejoined(settings: Settings, machines: Sequence[Machine], machine: Machine) -> bool:
    """Whether the machine is an active member again and its Consul and Nomad report a leader.

    The cluster's view alone may date from before a quick reboot. Raises if either is unreachable.
    """
    status = await read_status(settings, machines)
    member = next((each for each in status.members if each.name == machine.name), None)
    if status.leader is None or member is None or not member.is_in:
        return False
    async with (
        tunnel(settings, machine, _CONSUL_PORT, _NOMAD_PORT) as (consul, nomad),
        httpx.AsyncClient(trust_env=False, timeout=_TIMEOUT_SECONDS) as http,
    ):
        ports = [consul, nomad] if member.runs_jobs else [consul]
        for port in ports:
            try:
                leader = await http.get(f"http://127.0.0.1:{port}/v1/status/leader")
            except httpx.TransportError:
                return False
            if not leader.is_success or ":" not in leader.text:
                return False
    return True


def allocations(nomad: Nomad) -> tuple[Allocation, ...]:
    """The allocations that run or are starting."""
    with nomad.errors():
        found = nomad.api.allocations.get_allocations(namespace="*")
    return tuple(
        Allocation(
            id=each["ID"],
            job=name_of(each, "JobID"),
            group=each["TaskGroup"],
            machine=each["NodeName"],
            kind=each["JobType"],
            is_healthy=_is_healthy(each),
        )
        for each in found
        if each["ClientStatus"] in {"pending", "running"}
    )


def wanted_instances(nomad: Nomad, jobs: Collection[str]) -> dict[str, int]:
    """How many instances each of these jobs should have. Stopped jobs are left out."""
    return {job.name: job.wanted for job in Jobs(nomad).listing() if job.name in jobs}


def unplaced_jobs(nomad: Nomad) -> frozenset[str]:
    """Return the jobs that are waiting for free capacity, each with its revision."""
    with nomad.errors():
        query = {"status": "blocked", "namespace": "*"}
        evaluations = nomad.api.evaluations.request(method="get", params=query).json()
        blocked = {name_of(each, "JobID") for each in evaluations if each["Status"] == "blocked"}
        return frozenset(
            f"{name_of(each)}@{each['JobModifyIndex']}"
            for each in (nomad.api.jobs.get_jobs(namespace="*") if blocked else ())
            if name_of(each) in blocked and not each["Stop"] and each["Type"] != "system"
        )


def start_drain(nomad: Nomad, name: str) -> None:
    """Start moving a machine's jobs away, without a deadline that would kill them.

    Nomad system jobs cannot move, so they run until the machine shuts down.
    """
    for node in nomad.nodes():
        if node.name == name:
            with nomad.errors():
                spec = {"Deadline": 0, "IgnoreSystemJobs": True}
                nomad.api.node.drain_node_with_spec(node.id, spec)


def replace_allocation(nomad: Nomad, allocation: Allocation) -> None:
    """Stop an allocation, so that Nomad starts a new one."""
    with nomad.errors():
        nomad.api.allocation.request(allocation.id, "stop", method="post")
    if allocation.kind == "system":
        Jobs(nomad).reschedule(allocation.job)


def _is_healthy(found: Mapping[str, Any]) -> bool:
    if (found["ClientStatus"], found["DesiredStatus"]) != ("running", "run"):
        return False
    # Nomad judges the health of service jobs only.
    is_judged = found["JobType"] == "service"
    return not is_judged or bool((found.get("DeploymentStatus") or {}).get("Healthy"))
