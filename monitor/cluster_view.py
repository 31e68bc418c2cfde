"""Build the view for the cluster's rules from a survey and from what Muster has planned."""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from clients.cluster.consul import HealthCheck
from clients.cluster.job_monitor import Explanation
from clients.cluster.job_status import Observed
from clients.cluster.job_views import EXPERT, Context, Start, failing_checks
from clients.cluster.survey import Survey
from fleet.cluster import credentials, drains, volumes
from fleet.cluster.jobs.deployments import CONTAINERS_CHECK
from fleet.health import cluster_view
from fleet.health.cluster_view import CONSUL, DOWN, NOMAD, Job, Member
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL, SERVER
from fleet.machines.readings.records import Watched
from standalone.base import locks
from standalone.base.errors import SetupFailed
from standalone.base.remote_text import sanitize

_OF_NOMAD = re.compile(r"_nomad-[a-z]+-+([0-9a-f-]{36})")
_LOADING = "Loading model"  # llama-server's answer to its health check
_LONGEST_REASON = 200


def member_of(
    settings: Settings,
    machine: Watched,
    found: Survey,
    programs: Sequence[str],
    electing: Collection[str],
    now: datetime,
) -> Member:
    """A member that runs these programs. The `electing` ones have had no leader just now."""
    name, agents = machine.name, dict[str, cluster_view.Agent | None]()
    for program in programs:
        is_heard = name in found.heard[program] if program in found.heard else None
        if program in electing and not is_heard:  # it needs time to find the new leader
            is_heard = None
        agents[program] = cluster_view.agent_of(
            found.answers.get((name, program)), is_heard=is_heard
        )
    is_locked = locks.is_held(locks.machine_lock_path(settings.locks_dir, machine.id))
    presence = cluster_view.presence_of(
        machine, now, is_locked=is_locked, every=settings.health_every
    )
    is_drained = found.nodes.get(name, {}).get("SchedulingEligibility") == "ineligible"
    is_given_up = credentials.is_given_up(settings, machine)
    return Member(
        name=name,
        is_server=machine.labels[LABEL] == SERVER and not is_given_up,
        presence="off" if is_given_up and presence != "here" else presence,
        agents=agents,
        is_drained=is_drained if NOMAD in found.heard or NOMAD not in programs else None,
        is_drain_requested=is_drained and drains.is_requested(settings, machine.id),
        votes={program: name in voters for program, voters in found.voters.items()},
        back_at=cluster_view.back_at(machine.health),
        seen_at=machine.health.last_seen if settings.health_every else None,
        is_fenced=agents.get(NOMAD) == "stopped" and _has_moved_volume(settings, name),
    )


def _has_moved_volume(settings: Settings, machine: str) -> bool:
    try:
        return not volumes.read(settings).is_applied(machine)
    except SetupFailed:  # a damaged file is a condition of its own
        return False


def context_of(found: Survey, members: Sequence[Member], proven: Collection[Start]) -> Context:
    """What judges a job, besides its own allocations."""
    dead = {each.name for each in members if each.is_dead} & found.nodes.keys()
    return Context(
        nodes={**found.nodes, **{name: {**found.nodes[name], "Status": "down"} for name in dead}},
        checks=None if found.checks is None else _by_allocation(found.checks),
        unseen={each.name for each in members if each.agents[CONSUL] in DOWN},
        proven=proven,
        expects_checks=CONSUL in found.leaders,
        back_at={each.name: each.back_at for each in members},
    )


def _by_allocation(checks: Sequence[HealthCheck]) -> Mapping[str, Sequence[HealthCheck]]:
    found = defaultdict[str, list[HealthCheck]](list)
    for check in checks:
        if allocation := _OF_NOMAD.match(check.service_id):
            found[allocation[1]].append(check)
    return dict(found)


def explained(
    job: Job,
    observed: Observed,
    context: Context,
    known: Explanation | None,
    redact: Callable[[str], str],
) -> Job:
    """The job with its reason: what its checks say, or what Nomad's events and logs do."""
    if job.why in {"unhealthy", "slow"}:
        return _with_outputs(job, failing_checks(observed, context), redact)
    return replace(job, reason=known.reason, evidence=known.evidence) if known else job


def other_models(checks: Sequence[HealthCheck], redact: Callable[[str], str]) -> Iterator[Job]:
    """The models that run outside of Nomad, and whose check fails."""
    for each in checks:
        is_ours = each.service == EXPERT and not _OF_NOMAD.match(each.service_id)
        if is_ours and each.status == "critical":
            name, machine = sanitize(each.service_id), sanitize(each.node)
            why = "starting" if _LOADING in each.output else "unhealthy"
            job = Job(name, "model", why, wanted=1, machine=machine, machines=(machine,))
            yield _with_outputs(job, [each], redact)


def _with_outputs(job: Job, checks: Sequence[HealthCheck], redact: Callable[[str], str]) -> Job:
    lines = [sanitize(redact(f"{each.node}: {each.name}: {each.output}")) for each in checks]
    output = checks[0].output if checks else ""
    if checks and checks[0].name == CONTAINERS_CHECK:  # Consul puts its request before the answer
        output = output.split(" Output: ", 1)[-1]
    reason = sanitize(redact(output), _LONGEST_REASON)
    return replace(job, reason=reason, evidence="\n".join(lines))
