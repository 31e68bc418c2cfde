"""Bring machines into the cluster: the steps that several flows share."""

import asyncio
import time
from collections.abc import Callable, Coroutine, Sequence
from datetime import UTC, datetime
from typing import Any
from urllib.parse import urlsplit

from clients.cluster import connection as asked
from clients.cluster import self_test
from clients.errors import Refused, ServiceUnreachable
from clients.ssh import client as ssh
from fleet.base.host.addresses import is_in_subnet_of
from fleet.cluster import credentials, servers
from fleet.cluster.status import ClusterStatus
from fleet.machines.cluster_label import CLIENT, LABEL, SERVER
from fleet.machines.groups import NO_CLUSTER
from fleet.machines.own_computer import own_member
from fleet.machines.records import Machine
from flows.playbooks import unit_logs
from flows.run_playbook import run_playbook
from flows.runtime import standing_schedules
from flows.runtime.runs import Run
from flows.runtime.step import logged_as_step, run_step
from flows.steps.machines.configure import unless_lost
from standalone.base.errors import DeadlineExceeded
from tasks.base.retry import Log

PLAYBOOK = "cluster.yaml"
RECOVERY = "cluster_recovery.yaml"
CERTIFICATES = "cluster_certificates.yaml"
_JOINING_SECONDS = 180.0
_POLL_SECONDS = 1.0
_REMEDY = "Retry this run. The machines' logs say more: journalctl -u consul -u nomad"


def join_cluster(run: Run, names: Sequence[str], log: Log, *, restart: bool = False) -> str:
    """Configure the machines labelled `cluster` as members, and wait for them to join.

    The caller holds the machines' locks. Returns the resulting cluster status.
    """
    members = servers.members(run.records.fleet())
    joining = [machine for machine in members if machine.name in names]
    run_step(
        "issue certificates", lambda: credentials.prepare(run.settings, joining, datetime.now(UTC))
    )
    is_formed = credentials.is_formed(run.settings)
    if not is_formed:
        play(PLAYBOOK, joining, "consul")
    # Nomad asks for Consul when it starts, and again only later, so it needs its token before.
    with unit_logs.quoting_agents(run.settings, joining):
        polled_step(
            "create Consul tokens", lambda: asked.ensure_agent_tokens(run.settings, members)
        )
    tags = ("all", "rejoin") if restart else ()
    (play_again if restart else play)(PLAYBOOK, joining, *(tags if is_formed else ("nomad",)))
    for machine in joining:
        credentials.mark_as_up_to_date(run.settings, machine)
        credentials.mark_as_given_up(run.settings, machine, given_up=False)
    with unit_logs.quoting_agents(run.settings, joining):
        polled_step("bootstrap Nomad ACLs", lambda: asked.bootstrap_nomad(run.settings, members))
        status = polled_step("wait for members", lambda: _complete(run, members, names))
    told = " ".join(status.sentences())
    if not is_formed:
        credentials.mark_as_formed(run.settings)
        standing_schedules.update(run.settings)
    log.info("%s", told)
    return told


def form_cluster(run: Run, choices: Sequence[servers.Choice], log: Log) -> str:
    """Apply the chosen server and client roles. The caller holds the machines' locks."""
    for choice in choices:
        log.info(choice.sentence())
    turns, told = [choices], ""
    if credentials.is_formed(run.settings):
        status = asyncio.run(asked.read_status(run.settings, run.records.fleet()))
        turns = servers.turns(choices, [each.name for each in status.servers if each.votes])
    for turn in turns:
        run.records.label({c.machine.id: SERVER if c.is_server else CLIENT for c in turn})
        told = join_cluster(run, [choice.machine.name for choice in turn], log)
    return told


def wait_for_leader(run: Run) -> None:
    """Wait until an existing cluster has a leader. Raises DeadlineExceeded.

    Changing servers needs a leader; relabelling without one would lose the current server list.
    """
    members = servers.members(run.records.fleet())
    if members and credentials.is_formed(run.settings):
        polled_step("wait for a leader", lambda: _complete(run, members, ()))


def wait_for_votes(run: Run) -> None:
    """Wait until every server that is alive votes. Raises DeadlineExceeded."""

    async def all_vote() -> None:
        status = await _complete(run, servers.members(run.records.fleet()), ())
        if names := ", ".join(each.name for each in status.without_vote):
            raise ServiceUnreachable(f"Servers without a vote: {names}.")

    polled_step("wait for the servers' votes", all_vote)


def verify_consul(run: Run, machines: Sequence[Machine], log: Log) -> None:
    """Run the self-test through these members. The caller holds their locks."""
    members = [run.records.machine(each.id) for each in machines]  # with their new labels
    log.info("%s", polled_step("test Consul", lambda: self_test.run(run.settings, members)))


def play(playbook: str, machines: Sequence[Machine], *tags: str) -> None:
    """Run a playbook on machines, as a step of the present run."""
    limit = ",".join(machine.name for machine in machines)
    name = " ".join(("run", playbook, *tags))
    subflow = run_playbook.with_options(flow_run_name=name)
    with logged_as_step(name):
        unless_lost(
            lambda: subflow(limit=limit, playbook=playbook, tags=list(tags)),
            lambda: run_playbook.fn(limit=limit, playbook=playbook, tags=list(tags)),
        )


def play_again(playbook: str, machines: Sequence[Machine], *tags: str) -> None:
    """Like `play`, but a retry of the run repeats it.

    Prefect matches finished subflows by their position, which is wrong once a retry plans anew.
    """
    limit = ",".join(machine.name for machine in machines)
    run_step(
        " ".join(("run", playbook, *tags)),
        lambda: run_playbook.fn(limit=limit, playbook=playbook, tags=list(tags)),
    )


def join_if_there_is_one(run: Run, machine_id: str, log: Log) -> None:
    """Join a configured machine to the cluster, if one exists. Existing members rejoin, because
    they may have been reinstalled.
    """
    machine = run.records.machine(machine_id)
    is_new = LABEL not in machine.labels
    if servers.is_excluded(machine):
        return
    if is_new and (address := _unreachable_control_node(run, machine)):
        run.records.change_labels(machine_id, {NO_CLUSTER: ""})
        log.warning("%s cannot reach %s, so it stays out of the cluster.", machine.name, address)
    elif credentials.is_formed(run.settings):
        if is_new:
            run.records.label({machine_id: CLIENT})
        join_cluster(run, [machine.name], log)


def _unreachable_control_node(run: Run, machine: Machine) -> str | None:
    """This control node's address in the cluster, if the machine has no route to it.

    That is so on the owner's home network, when the PCs have a network of their own.
    """
    own = own_member(run.records.fleet())
    if not (own and own.address and machine.address):
        return None
    if is_in_subnet_of(own.address, machine.address):
        return None
    port = urlsplit(run.settings.api_url).port or 443
    probe = f"timeout 10 bash -c ': </dev/tcp/{own.address}/{port}' || echo unreachable"
    said = run_step("check the route", lambda: asyncio.run(ssh.run(run.settings, machine, probe)))
    return own.address if b"unreachable" in said else None


async def _complete(run: Run, members: Sequence[Machine], names: Sequence[str]) -> ClusterStatus:
    """The cluster's status. Raises ServiceUnreachable until the named machines have joined."""
    status = await asked.read_status(run.settings, members)
    away = [member.name for member in status.members if member.name in names and not member.is_in]
    if away or not status.leader:
        raise ServiceUnreachable(f"Still waiting for: {', '.join(away) or 'a leader'}.")
    return status


def polled_step[T](name: str, call: Callable[[], Coroutine[Any, Any, T]]) -> T:
    """A step that is retried while the cluster elects a leader. Raises DeadlineExceeded."""
    return run_step(name, lambda: _poll(call))


def _poll[T](call: Callable[[], Coroutine[Any, Any, T]]) -> T:
    deadline = time.monotonic() + _JOINING_SECONDS
    while True:
        try:
            return asyncio.run(call())
        except (
            ServiceUnreachable,
            Refused,
        ) as error:  # each server learns of a new token a little later
            if time.monotonic() > deadline:
                raise DeadlineExceeded(
                    f"The cluster is not complete after {_JOINING_SECONDS:.0f} s. {error.detail}",
                    remedy=(isinstance(error, ServiceUnreachable) and error.remedy) or _REMEDY,
                ) from error
        time.sleep(_POLL_SECONDS)
