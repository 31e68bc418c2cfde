"""What explains trouble in the cluster, and what is kept while nothing can be seen. Pure."""

from collections.abc import Iterable, Iterator
from datetime import timedelta

from fleet.base.finding import Finding, id_of
from fleet.health.cluster_view import DOWN, NOMAD, Job, Member, View

AWAY, MAINTENANCE = "member_away", "maintenance_overdue"
HOLD = 22
"""Seconds: three rounds must agree. An election, or a restart of an agent or task, is shorter."""
_JUST_BACK = timedelta(seconds=75)
_STILL_BOOTING = timedelta(seconds=20)
_KINDS = {"offline": ("offline", AWAY), "failed": ("failed", AWAY), "busy": (MAINTENANCE,)}


def is_item(old: Finding | None, view: View) -> bool:
    """Whether the owner already sees this finding. Planned work must not hide it again."""
    return old is not None and not old.causes and old.is_due(view.now)


def is_just_back(member: Member, view: View, within: timedelta = _JUST_BACK) -> bool:
    return member.back_at is not None and abs(view.now - member.back_at) < within


def absence(member: Member, view: View, old: Finding | None = None) -> tuple[str, ...]:
    """The causes if the machine itself is not available, or the trouble dates from that time."""
    if member.presence != "here":
        return tuple(id_of(kind, member.name) for kind in _KINDS.get(member.presence, (AWAY,)))
    away = id_of(AWAY, member.name)
    continues = old and not {away, id_of(MAINTENANCE, member.name)}.isdisjoint(old.causes)
    is_back = is_just_back(member, view, _JUST_BACK if continues else _STILL_BOOTING)
    return (away,) if is_back else ()


def causes_on(
    member: Member, view: View, old: Finding | None, programs: Iterable[str]
) -> tuple[str, ...]:
    """The causes if the machine, or its agent of one of these programs, is not available."""
    down = (each for each in programs if member.agents.get(each) in DOWN)
    return absence(member, view, old) or tuple(id_of("agent_down", member.name, e) for e in down)


def waited_for(job: Job, view: View, old: Finding | None = None) -> list[Member]:
    """The members without which a job cannot be placed."""
    # Nomad forgets an allocation after an hour, and a dead machine after a day.
    earlier = str(old.values.get("machines", "")).split(", ") if old else ()
    named = (view.by_name.get(name) for name in dict.fromkeys((*job.machines, *earlier)))
    found = [each for each in named if each and not each.takes_jobs]
    if found or job.is_bound:
        return found
    return [m for m in view.members if m.presence in {"asleep", "busy"} and not m.takes_jobs]


def waits_because(member: Member, view: View, old: Finding | None, job: Job) -> tuple[str, ...]:
    """The causes of a job that waits for this member."""
    is_drained = member.is_drained and (not member.is_drain_requested or not job.up)
    other = id_of("member_drained" if is_drained else AWAY, member.name)
    return causes_on(member, view, old, [NOMAD]) or (other,)


def kept(view: View, before: Iterable[Finding]) -> Iterator[Finding]:
    """The findings that stay without evidence: items, and what an absent machine still explains."""
    for old in before:
        named = (view.by_name.get(each.split(":")[1]) for each in old.causes if ":" in each)
        present = {c for m in named if m for c in causes_on(m, view, None, m.agents)}
        if is_item(old, view) or present.intersection(old.causes):
            yield old


def failed_repairs(view: View, old: Finding | None, places: Iterable[str]) -> list[str]:
    """What the hourly check has tried in these places since the trouble began."""
    since, wanted = (old and old.since) or view.now, set(places)
    return [
        f"The cluster check could not repair this at {each.at:%F %T}Z: {each.text}"
        for each in view.repairs
        if each.where in wanted and each.at >= since
    ]
