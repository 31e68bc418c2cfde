"""The hourly check and repair of the cluster."""

import asyncio
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import partial

from prefect.logging import get_run_logger

from clients.cluster import connection as asked
from clients.cluster import programs, runner_updates
from clients.cluster.nomad_jobs import Jobs
from clients.errors import Refused, ServiceUnreachable
from fleet.applications.job_history import history_of
from fleet.cluster import clocks, credentials, signing_keys, upgrades, volumes
from fleet.cluster import servers as cluster
from fleet.cluster.status import ClusterStatus, Finding
from fleet.health import failed_repairs
from fleet.health.failed_repairs import FailedRepair
from fleet.home import todo
from fleet.machines.cluster_label import CLIENT, LABEL
from fleet.machines.records import Machine
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run, machines_held
from flows.runtime.step import run_step, step
from flows.steps.applications import reconcile
from flows.steps.cluster.former_agent import stop_former_agent
from flows.steps.cluster.jobs import on_jobs
from flows.steps.cluster.join import (
    CERTIFICATES,
    PLAYBOOK,
    form_cluster,
    join_cluster,
    play,
    wait_for_votes,
)
from flows.steps.cluster.stray_voters import expel_strays, revoke_lost
from flows.steps.models.better_model import offer_better_model
from flows.steps.models.repair import repair_models, repair_pools
from standalone.base.errors import InvalidRequest, MusterError, Unreachable
from tasks.applications.names import shadowing
from tasks.applications.volumes import certify
from tasks.base.retry import Log

_FLOW = "check-cluster"
_CLOCKS = "clocks.yaml"


@lifecycle_flow(name=_FLOW)
def check_cluster() -> str:
    """Repair the cluster where possible, and report the other problems.

    Renews expiring and expired certificates, corrects wrong clocks, replaces a server whose disk
    begins to fail, promotes more servers once there are enough machines, and gives members back
    their language models. Fails if a running server stays without its vote.
    """
    run, log = current_run(), get_run_logger()
    if not credentials.is_formed(run.settings):
        return "There is no cluster."
    members = cluster.members(run.records.fleet())
    if cluster.is_shut_down(members):
        return "The cluster is switched off."
    findings = _update_runners(run, members)  # first, because a repair can start applications
    status, problems, differences = _read_status(run, members), list[Finding](), list[Finding]()
    if members and not status.leader:
        problems = _find_leader(run, members, log)
        status = _read_status(run, members)
    if members and status.leader:  # before any member is configured from outdated records
        stop_former_agent(run)
        compare = partial(reconcile.compare, run, members, log)
        differences = run_step("compare with the cluster", compare)
    if status.leader and _join_new_machines(run, log):
        members = cluster.members(run.records.fleet())
        status = _read_status(run, members)
    if members and status.leader:
        problems = _repair(run, members, log)
        differences = reconcile.repeat_if_failed(run, members, log, differences)
        status = _read_status(run, cluster.members(run.records.fleet()))
        working = {member.name for member in status.members if member.is_in}
        able = [machine for machine in cluster.candidates(members) if machine.name in working]
        repair_pools(run, log)
        problems += repair_models(run, able, log)
        offer_better_model(run, log)
        findings += _versions(run, able)
        findings += _unapproved_keys(run, able)
        findings += _certify_applications(run, able)
        if status.leader:
            run_step("reschedule jobs", lambda: reconcile.reschedule(run, log))
    # The health checks report wrong clocks, unless they are switched off.
    (problems if run.settings.health_every else findings).extend(_clocks(run, members, log))
    # The cluster's watch reports what is still broken, with these attempts as its evidence.
    redact, now = history_of(run.settings).redact, datetime.now(UTC)
    attempts = [FailedRepair(at=now, where=e.where, text=redact(e.text)) for e in problems]
    failed_repairs.write(run.settings, attempts)
    known = {problem.where for problem in problems}
    broken = [*problems, *(each for each in status.findings if each.where not in known)]
    texts = [each.text for each in (*broken, *differences, *findings)]
    texts += _jobs(run) if status.leader else []
    for text in texts:
        log.warning(text)
    entries = [run.todo_entry(f"{_FLOW}+{f.topic}", f.where, _FLOW, f.text) for f in findings]
    todo.update(run.settings.todo_file, entries, todo.no_longer_found(_FLOW, entries, now))
    return _outcome(run, status, texts, log)


def _outcome(run: Run, status: ClusterStatus, texts: Sequence[str], log: Log) -> str:
    """Raises DeadlineExceeded unless a missing vote was only an election or a server's start."""
    if status.without_vote:
        wait_for_votes(run)
    if not texts:
        log.info("the cluster is well")
    return " ".join(texts)


def _join_new_machines(run: Run, log: Log) -> bool:
    """Join the machines that became ready while the cluster was forming."""
    known = cluster.candidates(run.records.fleet())
    new = [machine for machine in known if LABEL not in machine.labels]
    if not new:
        return False
    with _held(run, new, log) as held:
        here = [each for each in cluster.candidates(held) if LABEL not in each.labels]
        if here:
            run.records.label({machine.id: CLIENT for machine in here})
            join_cluster(run, [machine.name for machine in here], log)
    return bool(here)


@contextmanager
def _held(run: Run, machines: Sequence[Machine], log: Log) -> Iterator[list[Machine]]:
    """Lock the machines that answer, and yield those that still do, as they are then.

    The run that held one before may have joined, rebooted, switched off or retired it.
    """
    here = asyncio.run(asked.present(run.settings, machines))
    with machines_held(run, here, log):
        yield asyncio.run(asked.present(run.settings, [run.records.machine(m.id) for m in here]))


@step("read cluster status")
def _read_status(run: Run, members: Sequence[Machine]) -> ClusterStatus:
    """The cluster's status; empty if no server responds."""
    try:
        return asyncio.run(asked.read_status(run.settings, members))
    except ServiceUnreachable, Refused:
        return ClusterStatus()


def _find_leader(run: Run, members: Sequence[Machine], log: Log) -> list[Finding]:
    """Restore the leader if a quorum of servers is reachable; return the remaining problems.

    Also renews the members' certificates, which expire if the control node is off for a year.
    """
    here = asyncio.run(asked.present(run.settings, members))
    servers = [machine for machine in here if cluster.is_server(machine)]
    if 2 * len(servers) <= sum(map(cluster.is_server, members)):
        return []
    now = datetime.now(UTC)
    if ended := credentials.expired(run.settings, here, now):
        log.warning("the certificates of %s have expired and are being renewed", ", ".join(ended))
    credentials.prepare(run.settings, here, now)
    with machines_held(run, here, log):
        try:
            play(CERTIFICATES, here)
            play(PLAYBOOK, servers, "consul")
        except MusterError as error:
            text = f"The cluster has no leader, although a quorum of servers is reachable. {error}"
            return [Finding(topic="leader", where="cluster", text=text)]
    return []


def _repair(run: Run, members: Sequence[Machine], log: Log) -> list[Finding]:
    """Renew expired credentials, repair members, and replace unsuitable servers.

    Returns what could not be repaired.
    """
    with _held(run, members, log) as held:
        members, here = cluster.members(run.records.fleet()), cluster.members(held)
        names = {machine.name for machine in here}
        status = _read_status(run, members)
        if not status.leader:
            return []
        strays = expel_strays(run, status, here, log)
        if strays and not status.has_own_quorum:  # a restart could cut off the votes that it needs
            return strays
        revoke_lost(run, [each for each in members if each.name not in names])
        renewed = credentials.prepare(run.settings, here, datetime.now(UTC))
        if made := asyncio.run(asked.ensure_agent_tokens(run.settings, members)):
            log.info("new tokens for members: %d", made)
        # Also of those that are off now: a server stays one over night.
        wanted = credentials.wanted_servers(run.settings, len(members))
        choices = cluster.choose(members, wanted=wanted)
        changing = {c.machine.name for c in choices if c.is_server != cluster.is_server(c.machine)}
        broken = names & {member.name for member in status.members if not member.is_in}
        if problems := _rejoin(run, members, broken, names, log):
            return strays + problems
        if changing and changing <= names:
            form_cluster(run, [c for c in choices if c.machine.name in names], log)
        elif renewed:
            log.info("certificates were renewed")
            join_cluster(run, sorted(names), log)
        elif outdated := _outdated(run, here):
            log.info("applying new cluster settings to %s", ", ".join(outdated))
            join_cluster(run, outdated, log)
        elif stale := asyncio.run(programs.with_old_signing_key(run.settings, here)):
            log.info("fetching HashiCorp's new signing key on %s", ", ".join(stale))
            join_cluster(run, stale, log)
    return strays


def _rejoin(
    run: Run, members: Sequence[Machine], broken: set[str], held: set[str], log: Log
) -> list[Finding]:
    """Restart the broken members, and report those that stay out."""
    problems = []
    for name in sorted(broken):
        try:
            join_cluster(run, [name], log, restart=True)
        except MusterError as error:
            problems.append(Finding(topic="member", where=name, text=str(error)))
    if problems and _restart_stuck_leader(run, members, held, log):
        working = {each.name for each in _read_status(run, members).members if each.is_in}
        problems = [each for each in problems if each.where not in working]
    return problems


def _restart_stuck_leader(run: Run, members: Sequence[Machine], held: set[str], log: Log) -> bool:
    """Only the leader promotes a server, so restarting that server may not help."""
    leader = _read_status(run, members).stuck_leader
    if leader is None or leader.name not in held:
        return False
    log.warning("a server still has no vote, so the leader %s restarts", leader.name)
    try:
        join_cluster(run, [leader.name], log, restart=True)
        wait_for_votes(run)
    except MusterError as error:
        log.warning("%s", error)
        return False
    return True


def _outdated(run: Run, members: Sequence[Machine]) -> list[str]:
    """The members that were last configured before this release, or before a volume moved."""
    placement = volumes.read(run.settings)
    return [
        each.name
        for each in members
        if not (credentials.is_up_to_date(run.settings, each) and placement.is_applied(each.name))
    ]


def _unapproved_keys(run: Run, members: Sequence[Machine]) -> list[Finding]:
    """Ask the owner to approve a new signing key of HashiCorp."""
    return [
        Finding(topic=f"key:{key}", where="cluster", text=signing_keys.request_for_approval([key]))
        for key in asyncio.run(programs.unapproved_signing_keys(run.settings, members))
    ]


def _update_runners(run: Run, members: Sequence[Machine]) -> list[Finding]:
    """The health checks report the members that do not answer."""
    return [
        Finding(topic="runner", where=name, text=str(runner_updates.failure(name, error)))
        for name, error in runner_updates.update(run.settings, members).items()
        if not isinstance(error, Unreachable)
    ]


def _certify_applications(run: Run, members: Sequence[Machine]) -> Iterator[Finding]:
    placement = volumes.read(run.settings)
    for machine in members:
        here = [x for x in placement.on(machine.name) if x.name in placement.applications]
        for volume in here:
            try:
                problems = certify(run.settings, machine, volume)
                problems += shadowing(run.settings, volume.name) if here[1:] else []
            except MusterError as error:
                problems = [f"The certificate of {volume.name}.local cannot be renewed. {error}"]
            if text := " ".join(problems):
                yield Finding(topic=f"certificate:{volume.name}", where=machine.name, text=text)


@step("check versions")
def _versions(run: Run, members: Sequence[Machine]) -> list[Finding]:
    """Report the members that an upgrade has not reached."""
    findings = list[Finding]()
    for program, version in credentials.versions(run.settings).items():
        found = asyncio.run(programs.running_versions(run.settings, members, program))
        if text := upgrades.left_behind(program, version, found):
            findings.append(Finding(topic=f"version:{program}", where="cluster", text=text))
    return findings


def _clocks(run: Run, members: Sequence[Machine], log: Log) -> list[Finding]:
    """Correct wrong clocks; report those that cannot be set, such as a container's."""
    ahead = asyncio.run(asked.clocks(run.settings, members))
    if off := [machine for machine in members if machine.name in clocks.wrong(ahead)]:
        with machines_held(run, off, log):
            play(_CLOCKS, off)
        ahead = asyncio.run(asked.clocks(run.settings, members))
    return clocks.findings(ahead)


@step("check jobs")
def _jobs(run: Run) -> list[str]:
    """Describe the Nomad jobs that fail, are down or cannot be placed."""

    def look(jobs: Jobs) -> list[str]:
        return [
            " ".join(report.sentences)
            for job in jobs.listing()
            if job.is_failing or job.waiting or job.health == "pending"
            for report in [jobs.report(job.name)]
            if job.is_failing or report.state.is_down or report.obstacles
        ]

    try:
        return on_jobs(run, look)
    except InvalidRequest:  # a cluster without Nomad
        return []
