"""The one place where conditions are computed. Every entrance and the notifier ask here."""

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy.orm import Session

from fleet.applications import layers
from fleet.backups import problems, replacement, unsaved_mounts, volume_problems
from fleet.backups import status as backup_status
from fleet.base.finding import Finding
from fleet.cluster import servers, standby, standby_report, volumes
from fleet.health.conditions import Condition, Mute, Status, conditions
from fleet.health.rules import absence, muster, requests, silence, units
from fleet.health.rules import standby as of_standby
from fleet.health.stored import alerts, mutes, watches
from fleet.home import active, todo
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL
from fleet.machines.readings.records import Watched
from fleet.machines.registry import health, machines
from standalone.base import locks
from standalone.base.errors import SetupFailed


@dataclass(frozen=True)
class Snapshot:
    """Everything that is wrong at one time, also what is not yet due, muted or a consequence."""

    at: datetime
    fleet: list[Watched]
    findings: list[Finding]
    mutes: list[Mute]

    def conditions(self, language: str = "en") -> list[Condition]:
        return conditions(self.findings, self.mutes, self.at, language)


def snapshot(
    session: Session, settings: Settings, now: datetime, *, started_at: datetime | None
) -> Snapshot:
    """Collect the findings. `started_at` is when the monitor started; None if it is not running."""
    fleet, watched = health.watched(session), watches.listing(session)
    if not (standing := active.read(settings)).is_active:  # all else that it knows is out of date
        kind, values = standing.reason()
        return Snapshot(now, fleet, [Finding(kind=kind, values=values)], [])
    failed = requests.failed_requests(todo.read(settings.todo_file))
    delay = settings.scaled_wait(settings.notify_delay)
    members = {e.name for e in fleet if LABEL in e.labels and not settings.nomad_url}
    findings = [
        *(
            finding if finding.machine == each.name else _about(each.name, finding)
            for each in fleet
            for finding in each.health.findings(now)
            if not (each.name in members and units.is_failed_agent(finding))
        ),
        *(finding for each in watched for finding in each.findings),
        *problems.find(settings, session, fleet, now),
        *layers.findings(settings),
        *unsaved_mounts.findings(settings),
        *_of_standby(session, settings, fleet, now, started_at),
        *requests.waiting_approvals(alerts.approvals(session, now), delay),
        *requests.failed_setups(fleet, failed),
        *failed,
    ]
    findings = _advised(session, settings, volume_problems.with_restores(settings, findings))
    if settings.health_every:
        valid_until = {each.name: each.valid_until for each in watched}
        findings += silence.unwatched(fleet, valid_until, started_at, now)
    return Snapshot(now, fleet, muster.explained(findings), mutes.listing(session, now))


def status(
    session: Session, settings: Settings, found: Snapshot, language: str, limit: int | None
) -> Status:
    """The status, with `limit` machines, of which those that need the owner come first."""
    everything = found.conditions(language)
    attention = tuple(each for each in everything if each.muted_until is None)
    urgent = {each.machine for each in attention}
    shown = sorted(found.fleet, key=lambda each: each.name not in urgent)[:limit]
    return Status(
        ok=not attention,
        at=found.at,
        attention=attention,
        muted=tuple(each for each in everything if each.muted_until),
        counts=Counter(each.health.as_of(found.at).status for each in found.fleet),
        energy=health.total_energy(session, settings, found.fleet, found.at),
        machines=tuple(
            health.overview(
                session,
                settings,
                now=found.at,
                only=None if limit is None else [each.id for each in shown],
            )
        ),
    )


def _of_standby(
    session: Session,
    settings: Settings,
    fleet: Sequence[Watched],
    now: datetime,
    started_at: datetime | None,
) -> Iterator[Finding]:
    has_choice = (settings.home / standby.CHOICE).exists()
    with suppress(SetupFailed):  # a damaged file must not stop the other notifications
        report = standby_report.read(settings, machines.listing(session)) if has_choice else None
        # After a start, the first contact and the first refresh are still to come.
        if report and started_at and now - started_at >= of_standby.PATIENCE:
            saved_at = backup_status.read(settings.home).saved_at
            is_refreshing = locks.is_held(settings.locks_dir / "standby.lock")
            yield from of_standby.stale(report, saved_at, now, is_refreshing=is_refreshing)
        if last := standby.last_takeover(settings):
            former = (each.health for each in fleet if each.name == last.former)
            yield from of_standby.took_over(
                last,
                now,
                standby_report.takeover_words(settings, last),
                has_standby=report is not None,
                is_back=any(of_standby.has_returned(each, last) for each in former),
                has_applications=bool(volumes.read(settings).on(last.former)),
            )


def _advised(session: Session, settings: Settings, findings: Sequence[Finding]) -> list[Finding]:
    """Fit the advice for offline machines to what Muster does, or has done, about them."""
    names = {each.machine for each in findings if each.kind == "offline"}
    offline = [each for each in machines.listing(session) if each.name in names] if names else []
    paths = {each.name: locks.machine_lock_path(settings.locks_dir, each.id) for each in offline}
    locked = {name for name, path in paths.items() if locks.is_held(path)}
    silent = [each for each in servers.members(offline) if each.name not in locked]
    return absence.lost(absence.busy(findings, locked), replacement.aftermath(settings, silent))


def _about(machine: str, finding: Finding) -> Finding:
    """The machine was renamed, or an earlier release stored the finding."""
    return finding.model_copy(update={"machine": machine})
