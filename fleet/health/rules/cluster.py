"""Rules for the cluster and its members. They belong to the watch "cluster". Pure."""

from collections.abc import Iterator
from datetime import timedelta

from fleet.base.finding import Finding, Fix, id_of
from fleet.cluster.servers import strays
from fleet.health.cluster_view import CONSUL, DOWN, NOMAD, Member, View
from fleet.health.rule import Before, rule
from fleet.health.rules import cluster_jobs
from fleet.health.rules.cluster_causes import (
    AWAY,
    HOLD,
    absence,
    causes_on,
    failed_repairs,
    is_item,
    is_just_back,
    kept,
    waited_for,
)

_CHECK = Fix(tool="flow_check_cluster")
_NEVER = timedelta(days=36_500).total_seconds()
# After a partition, Nomad can take a minute longer than Consul to come back.
_RECONNECT = timedelta(seconds=75)
_GRACE = "grace_until"
_NEXT_CHECK = timedelta(seconds=15)


@rule("critical", hold=HOLD + 10)
def no_leader(view: View, before: Before) -> Iterator[Finding]:
    """Consul's or Nomad's servers have no leader. Ends when one of them knows a leader."""
    earlier, found = {each.subject: each for each in before}, dict[str, Finding]()
    for program, has_leader in view.leaders.items():
        old = earlier.get(program)
        if has_leader is None:
            yield from kept(view, filter(None, [old]))
        elif not has_leader:
            causes = _lost_quorum(view, old, program)
            causes = causes or [_certificate(name) for name in view.expired]
            follows = not causes and CONSUL in found and not found[CONSUL].causes
            states = [f"{m.name}: {m.agents.get(program) or 'unknown'}" for m in view.servers]
            found[program] = Finding(
                subject=program,
                values={"follows": int(follows)},
                evidence="\n".join([*states, *failed_repairs(view, old, ["cluster"])]),
                causes=()
                if is_item(old, view)
                else ((id_of("no_leader", subject=CONSUL),) if follows else ()) + tuple(causes),
                fix=_CHECK,
            )
    yield from found.values()


def _lost_quorum(view: View, old: Finding | None, program: str) -> list[str]:
    """The causes of the absent servers, if the others are too few to elect a leader."""
    absent = [(m, own) for m in view.servers if (own := causes_on(m, view, old, [program]))]
    if 2 * len(absent) < len(view.servers):  # one that has just returned may cause an election
        absent = [(m, own) for m, own in absent if m.presence == "here" and absence(m, view, old)]
    return [cause for _, own in absent for cause in own]


@rule("critical", hold=HOLD + 10)
def cluster_unreachable(view: View, before: Before) -> Iterator[Finding]:
    """No server can be asked, or Muster's token is refused. Ends when the requests work."""
    old = next(iter(before), None)
    if view.errors:
        causes = [absence(each, view, old) for each in view.servers]
        # One working server would be enough, unless a run changes the whole cluster.
        is_explained = all(causes) or any(m.presence == "busy" for m in view.servers)
        ids = [each for own in causes for each in own if is_explained]
        ids += [
            id_of("ssh_login_failing", each.name)
            for each in view.servers
            if not any(each.agents.values())
        ]
        yield Finding(
            values={"reason": next(iter(view.errors.values()))},
            evidence="\n".join(dict.fromkeys(view.errors.values())),
            causes=() if is_item(old, view) else tuple(ids),
            fix=_CHECK,
        )
    elif not all(view.leaders.values()):
        yield from kept(view, before)


@rule("warning")
def cluster_unfinished(view: View, _: Before) -> Iterator[Finding]:
    """A cluster's creation or recovery has stopped halfway. Ends when a run has formed it."""
    if not view.unfinished:
        return

    def machines(program: str, *answers: str | None) -> str:
        found = (m for (m, p), said in view.unfinished.items() if p == program and said in answers)
        return ", ".join(sorted(found))

    names = {program: machines(program, *DOWN) for program in (CONSUL, NOMAD)}
    names["silent"] = machines(CONSUL, None)
    yield Finding(
        values=names | {f"has_{key}": int(bool(each)) for key, each in names.items()},
        causes=tuple(id_of(AWAY, each.name) for each in view.members if each.presence == "busy"),
        fix=Fix(tool="flow_build_cluster"),
    )


@rule("critical", hold=HOLD)
def agent_down(view: View, before: Before) -> Iterator[Finding]:
    """A member's Consul or Nomad is stopped, hangs or is cut off. Ends when it works again."""
    earlier = {(each.machine, each.subject): each for each in before}
    for member in view.members:
        for program, state in member.agents.items():
            old = earlier.get((member.name, program))
            if state in DOWN:
                verb = "start" if state == "stopped" else "restart"
                arguments = {"machine": member.name, "service": program}
                fix = Fix(tool=f"{verb}_service", arguments=arguments)
                if member.is_fenced and program == NOMAD:
                    verb, fix = "repair", _CHECK
                reconnects = (state == "cut_off" and old) or _fails_over(member, program, view)
                yield Finding(
                    machine=member.name,
                    subject=program,
                    values={"state": state, "verb": verb, **_grace(state, old, view)},
                    evidence="\n".join(failed_repairs(view, old, [member.name, "cluster"])),
                    causes=_agent_causes(member, program, view, old),
                    due=view.now + _RECONNECT if reconnects else None,
                    fix=fix,
                )
            elif old and (state is None or (state == "runs" and old.values["state"] == "cut_off")):
                yield from kept(view, [old])


def _fails_over(member: Member, program: str, view: View) -> bool:
    """A client misses heartbeats until it gives up on a silent server (hashicorp/nomad#14869)."""
    is_unheard = program == NOMAD and member.agents[NOMAD] in {"cut_off", "missing"}
    return is_unheard and any(
        each.presence in {"offline", "undecided"} or each.agents.get(NOMAD) in {"hangs", "missing"}
        for each in view.servers
        if each.name != member.name
    )


def _grace(state: str, old: Finding | None, view: View) -> dict[str, float]:
    """An agent that runs again needs time to connect. A later `due` would hide its open item."""
    if state != "cut_off" or old is None:
        return {}
    is_back = old.values["state"] != state
    end = (view.now + _RECONNECT).timestamp() if is_back else float(old.values.get(_GRACE, 0))
    return {_GRACE: end} if end > view.now.timestamp() else {}


def is_locked_out(finding: Finding) -> bool:
    """Whether a member's Nomad is fenced, or stays cut off despite a leader and a working Consul.

    Neither ends without a repair.
    """
    is_nomad = (finding.kind, finding.subject) == (agent_down.kind, NOMAD)
    may_return = finding.causes or finding.due or _GRACE in finding.values
    is_out = finding.values.get("state") == "cut_off" or finding.values.get("verb") == "repair"
    return is_nomad and is_out and not may_return


def _certificate(machine: str) -> str:
    return id_of("certificate_expiring", machine, "member")


def _agent_causes(member: Member, program: str, view: View, old: Finding | None) -> tuple[str, ...]:
    if member.presence != "offline" and is_item(old, view):
        return ()
    if causes := absence(member, view, old):
        return causes
    # The agent is to blame only if its machine has answered since the trouble began.
    if old and old.since and member.seen_at and member.seen_at < old.since < view.now - _NEXT_CHECK:
        return (id_of(AWAY, member.name),)
    if member.name in view.expired:
        return (_certificate(member.name),)
    is_isolated = program == NOMAD and {*member.agents.values()} <= {"cut_off", "missing"}
    if is_isolated and CONSUL in member.agents:
        return (id_of("agent_down", member.name, CONSUL),)
    return ()


@rule("warning", hold=HOLD)
def member_drained(view: View, before: Before) -> Iterator[Finding]:
    """A member gets no jobs though nobody asked Muster for that, or a job is down without it."""
    earlier = {each.machine: each for each in before}
    down = (job for job in view.jobs or () if job.why == "unplaced" and not job.up)
    needed = {member.name for job in down for member in waited_for(job, view)}
    for member in view.members:
        old = earlier.get(member.name)
        is_unwanted = not member.is_drain_requested or member.name in needed
        if member.is_drained is None:
            yield from kept(view, filter(None, [old]))
        elif member.is_drained and is_unwanted:
            if causes_on(member, view, None, [NOMAD]) and not is_item(old, view):
                continue
            yield Finding(
                machine=member.name,
                values={"requested": int(member.is_drain_requested)},
                fix=Fix(
                    tool="flow_drain_machine", arguments={"machine": member.name, "back": "true"}
                ),
            )


@rule("warning", hold=60)
def wrong_vote(view: View, before: Before) -> Iterator[Finding]:
    """A server has no vote in the quorum, or a client has one. Ends when they match."""
    earlier = {(each.machine, each.subject): each for each in before}
    for member in view.members:
        for program, state in member.agents.items():
            old, votes = earlier.get((member.name, program)), member.votes.get(program)
            if votes is None or state != "up":
                yield from kept(view, filter(None, [old]))
            elif votes != member.is_server and (is_item(old, view) or member.presence == "here"):
                yield Finding(
                    machine=member.name,
                    subject=program,
                    values={"votes": int(votes)},
                    evidence="\n".join(failed_repairs(view, old, [member.name])),
                    fix=_CHECK,
                )


@rule("critical", hold=HOLD)
def stray_voter(view: View, before: Before) -> Iterator[Finding]:
    """A machine that is no member, such as a retired one, has a vote. Ends when it has none."""
    roles, earlier = {m.name: m.is_server for m in view.members}, {x.subject: x for x in before}
    names = {name for voters in view.voters.values() for name in strays(voters, roles)}
    if view.members and view.leaders.keys() - view.voters.keys():
        names |= earlier.keys()
    for name in sorted(names):
        evidence = "\n".join(failed_repairs(view, earlier.get(name), [name]))
        yield Finding(subject=name, evidence=evidence, fix=_CHECK)


@rule("warning", hold=20 * 60)
def maintenance_overdue(view: View, _: Before) -> Iterator[Finding]:
    """Work on a member has kept an agent or a job down for 20 minutes. Ends with either."""
    troubled = [job for job in (*(view.jobs or ()), *(view.models or ())) if job.why]
    troubled = [job for job in troubled if job.name not in view.paused]
    needed = {name for job in troubled for name in job.machines}
    needed |= {m.name for job in troubled if job.why == "unplaced" for m in waited_for(job, view)}
    if view.errors or False in view.leaders.values():
        needed |= {each.name for each in view.servers}
    for member in view.members:
        is_down = any(state in DOWN for state in member.agents.values())
        if member.presence == "busy" and (is_down or member.name in needed):
            yield Finding(machine=member.name)


@rule("warning", hold=_NEVER)
def member_away(view: View, _: Before) -> Iterator[Finding]:
    """Never an item: a member that is away or just back explains what is down without it."""
    for member in view.members:
        is_well = all(state == "up" for state in member.agents.values()) and not member.is_drained
        if member.presence != "here" or not is_well or is_just_back(member, view):
            is_heard = member.agents.get(CONSUL) == "up"
            yield Finding(machine=member.name, values={"heard": int(is_heard)})


RULES = (
    no_leader,
    cluster_unreachable,
    cluster_unfinished,
    agent_down,
    member_drained,
    wrong_vote,
    stray_voter,
    maintenance_overdue,
    member_away,
    *cluster_jobs.RULES,
)
