"""Decide which conditions to notify and when: delay, bundling and flap damping. Pure."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from fleet.base.error_details import split_details
from fleet.base.finding import Finding
from fleet.health.conditions import Condition
from fleet.health.outbox import News, Notice
from fleet.home import todo
from standalone.base.redaction import Redactor

HEALTH = "health"
APPROVAL = f"{HEALTH}+approval:"
NOMAD_JOB = "nomad-job+"
"""With a job's name, the flow of the entry in TODO.md about that job's failure."""
# A condition that came back must stay away this many times longer to count as resolved.
_FLAP_FACTOR = 12

Key = tuple[str, str]
"""An alert's (topic, machine name); also the flow and machine of its TODO.md entry."""


@dataclass(frozen=True)
class Alert:
    """A condition, active until `closed_at`. `episodes` counts its occurrences.

    `notified` means that the alert was queued, but not yet its recovery. An alert with `expires_at`
    is a pending approval, which expires at that time and needs no recovery message.
    """

    topic: str
    machine: str
    text: str
    opened_at: datetime
    closed_at: datetime | None = None
    expires_at: datetime | None = None
    episodes: int = 1
    notified: bool = False

    @property
    def key(self) -> Key:
        return self.topic, self.machine

    @property
    def line(self) -> str:
        return self.text if self.machine == todo.SEVERAL else f"{self.machine}: {self.text}"


@dataclass(frozen=True)
class Timing:
    """The delays before sending an alert and before sending its recovery message."""

    delay: timedelta
    recovery: timedelta

    def has_lasted(self, finding: Finding, now: datetime) -> bool:
        return finding.is_due(now) and now - (finding.since or now) >= self.delay

    def is_settled(self, alert: Alert, now: datetime) -> bool:
        """Whether the alert has been closed long enough to count as recovered."""
        wait = self.recovery * (_FLAP_FACTOR if alert.episodes > 1 else 1)
        return alert.closed_at is not None and now - alert.closed_at >= wait


def is_own(entry: todo.Listed) -> bool:
    """Whether the entry only mirrors an alert."""
    return entry.flow_run_id == todo.NO_RUN and not entry.flow.startswith(NOMAD_JOB)


def key_of(finding: Finding) -> Key:
    """The key of a finding's alert. A failed request keeps that of its entry."""
    own = f"{HEALTH}+{finding.kind}:{finding.subject}"
    return finding.subject if finding.kind == "todo" else own, finding.machine or todo.SEVERAL


def id_of(key: Key) -> str:
    """An alert's key as text, for an outbox."""
    return " ".join(key)


def advance(
    known: Sequence[Alert], present: Mapping[Key, str], now: datetime, timing: Timing
) -> Iterator[Alert]:
    """Open, close and drop alerts to match the `present` conditions; yield the result."""
    # PostgreSQL refuses a null byte, and would then store none of the alerts.
    new = {key: text.replace("\0", " ") for key, text in present.items()}
    for alert in known:
        text = new.pop(alert.key, None)
        if alert.expires_at is not None:
            if now < alert.expires_at:
                yield alert
        elif text is not None:
            episodes = alert.episodes + (alert.closed_at is not None)
            opened_at = now if timing.is_settled(alert, now) else min(alert.opened_at, now)
            yield replace(alert, text=text, opened_at=opened_at, closed_at=None, episodes=episodes)
        elif alert.closed_at is None:
            yield replace(alert, closed_at=now)
        elif alert.notified or now - alert.closed_at < timing.recovery * _FLAP_FACTOR:
            yield alert
    for (topic, machine), text in new.items():
        yield Alert(topic, machine, text, opened_at=now)


def due(alerts: Sequence[Alert], now: datetime, timing: Timing) -> list[Alert]:
    """Return the alerts to send now. Once one is due, pending alerts are batched with it."""
    opened = [each for each in alerts if each.closed_at is None and not each.notified]
    closed = [each for each in alerts if each.closed_at is not None and each.notified]
    found = []
    if any(now - each.opened_at >= timing.delay for each in opened):
        found += opened
    if any(timing.is_settled(each, now) for each in closed):
        soon = now + timing.recovery
        found += [each for each in closed if timing.is_settled(each, soon)]
    return found


def marked(alerts: Sequence[Alert], sent: Sequence[Alert], *, has_targets: bool) -> list[Alert]:
    """The alerts after the messages about `sent` were queued."""
    changed = set(sent if has_targets else alerts)
    return [
        replace(each, notified=has_targets and each.closed_at is None) if each in changed else each
        for each in alerts
    ]


def news(
    alerts: Sequence[Alert],
    sent: Sequence[Alert],
    conditions: Iterable[Condition],
    findings: Mapping[str, Finding],
    language: str,
    run_url: Callable[[str], str] | None = None,
    *,
    has_lasted: Callable[[Finding], bool] = lambda _: True,
    redact: Callable[[str], str] = Redactor(),  # noqa: B008 - it has no state
) -> News:
    """What every target should know. `alerts` are marked, and `conditions` are in `language`.

    With `run_url`, a failed run comes with its link. A consequence is news once it `has_lasted`.
    """
    announced = frozenset(id_of(e.key) for e in alerts if e.notified)
    notices = dict[str, Notice]()
    for each in conditions:
        finding = findings[each.id]
        if (key := id_of(key_of(finding))) in announced and not each.muted_until:
            cause, details = split_details(finding.message(language))
            summary = each.model_copy(update={"text": cause}).line
            text = redact(each.line) + (f"\n{run_url(each.run)}" if run_url and each.run else "")
            critical = {
                caused.id: redact(effect)
                for caused in (findings[name] for name in each.consequences)
                if caused.severity == "critical"
                and (effect := caused.message(language, "consequence"))
            }
            notices[key] = Notice(
                kind=each.kind,
                text=text,
                summary=redact(summary),
                remedy=each.remedy,
                details=redact(details),
                machine=finding.machine,
                critical=critical,
                lasting=frozenset(name for name in critical if has_lasted(findings[name])),
            )
    resolved = {id_of(each.key): each.episodes for each in sent if each.closed_at}
    return News(open=notices, resolved=resolved, announced=announced)


def todo_entries(
    alerts: Sequence[Alert], shown: Mapping[Key, Condition], now: datetime, timing: Timing
) -> tuple[list[todo.Entry], list[todo.Entry]]:
    """The entries to add to TODO.md, and all that stay open: also muted and flapping ones."""
    new, staying = list[todo.Entry](), list[todo.Entry]()
    for alert in alerts:
        is_over = alert.closed_at and (alert.episodes == 1 or timing.is_settled(alert, now))
        if is_over or not alert.topic.startswith(f"{HEALTH}+"):
            continue
        condition = shown.get(alert.key)
        entry = todo.Entry(
            at=now,
            flow=alert.topic,
            machine=alert.machine,
            step="agent" if alert.expires_at else HEALTH,
            reason=f"{condition.text.rstrip('.')}. {condition.remedy}" if condition else "",
            flow_run_id=todo.NO_RUN,
            attempt=0,
            run_url="",
            excerpt=condition.evidence if condition else "",
        )
        staying.append(entry)
        if condition:
            new.append(entry)
    return new, staying
