"""Findings for a standby that is not ready, and for a recent takeover. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta

from fleet.base.finding import Finding, id_of
from fleet.cluster.jobs.names import AGENT_JOB
from fleet.cluster.standby import FLOW, Takeover
from fleet.cluster.standby_report import StandbyReport
from fleet.health.cluster_view import Job
from fleet.machines.readings.records import Health

PATIENCE = timedelta(minutes=5)
_BEHIND_BACKUPS = timedelta(hours=3)
# Without backups, the copy is refreshed daily.
_OLDEST = timedelta(days=2)
_NEWS_FOR = timedelta(days=3)


def stale(
    report: StandbyReport, saved_at: datetime | None, now: datetime, *, is_refreshing: bool
) -> Iterator[Finding]:
    """Yield a finding if the standby's copy is old or its watch silent, except in planned downtime.

    `saved_at` is the time of the home's newest backup.
    """
    if report.is_off or (is_refreshing and report.lag != "unreachable"):
        return
    name, rest_at = report.machine, report.rest_at
    stem = Finding(
        kind="standby_stale",
        machine=name,
        evidence=report.detail,
        causes=(id_of("offline", name), id_of("todo", name, FLOW)),
    )
    lag = report.lag.replace("_", "-") or ("" if report.is_watching else "unwatched")
    if lag and report.since:
        dated = {"since": report.since, "due": report.since + PATIENCE}
        yield stem.model_copy(update={"values": {"lag": lag}, **dated})
    elif rest_at and ((saved_at or rest_at) - rest_at > _BEHIND_BACKUPS or now - rest_at > _OLDEST):
        yield stem.model_copy(update={"values": {"lag": "old"}, "since": rest_at})


def without_former_agent(jobs: Sequence[Job], host: str) -> list[Job]:
    """After a takeover by `host`, the agent's job is no problem where it fails elsewhere."""
    return [job for job in jobs if job.name != AGENT_JOB or not job.why or host in job.machines]


def has_returned(health: Health, takeover: Takeover) -> bool:
    """The standby's copy shows the former control node as online until a check says otherwise."""
    return health.status == "online" and (health.last_seen or takeover.at) > takeover.at


def took_over(
    takeover: Takeover,
    now: datetime,
    words: Mapping[str, str],
    *,
    has_standby: bool,
    is_back: bool,
    has_applications: bool,
) -> Iterator[Finding]:
    """Yield a finding for three days after a takeover, or until there is a new standby.

    `is_back` and `has_applications` describe the former control node.
    """
    if has_standby or now - takeover.at > _NEWS_FOR:
        return
    facts = {"by_hand": int(takeover.is_by_hand), "waiting": int(has_applications and not is_back)}
    yield Finding(
        kind="took_over",
        subject=takeover.former,
        values={**words, **facts},
        since=takeover.at,
        remedy_variant="back" if is_back else "",
    )
