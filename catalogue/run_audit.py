"""The audit log's entries about a flow run, judged by the run's history.

A start or a retry ends as its own attempt did. A cancellation is `ok` if it stopped its attempt,
and `failed` if it came too late.
"""

from collections.abc import Callable, Iterator, Sequence
from datetime import UTC, datetime
from pathlib import Path

from catalogue.deployments import PREFECT_USER
from catalogue.entries import all_operations
from catalogue.run_titles import run_titles
from clients.prefect.attempts import Attempt, attempts_of, is_musters
from clients.prefect.failures import PREVIEW, can_begin_again, never_began, reason_of
from clients.prefect.responses import FlowRun, RunState
from fleet.base.messages import translate
from fleet.home.audit import AuditReport, Requester
from fleet.machines.operations.results import AuditEntry, MachineResult

RETRY, CANCEL = "retry_run", "cancel_run"


def ended(
    entry: AuditEntry,
    run: FlowRun,
    history: Sequence[RunState],
    results: Callable[[], Sequence[MachineResult]],
) -> AuditEntry | None:
    """The entry with its outcome; None while its attempt goes on."""
    attempts = attempts_of(history)
    attempt = _attempt_of(entry, attempts)
    will_restart = never_began(run, now=datetime.now(UTC)) and can_begin_again(history)
    if attempt is None or (end := attempt.end) is None or will_restart:
        return None
    is_cancelled, reason = end.type == "CANCELLED", reason_of(end.message, "")
    done = ""
    # The results are those of the last attempt that has published any.
    is_current = len(attempts) == 1 or (attempt is attempts[-1] and end.type == "COMPLETED")
    if attempt.cancellation and is_current and run.is_operation:
        found = sorted(results(), key=lambda each: each.status == "skipped")
        done = " ".join(each.sentence() for each in found)
    if entry.action == CANCEL and is_cancelled:
        return entry.ended("ok", done)
    if entry.action == CANCEL:
        how = "completed" if end.type == "COMPLETED" else "failed"
        return entry.ended("failed", f"It came too late: the run {how}. {done}".strip())
    if end.type == "COMPLETED":
        return entry.ended("ok")
    return (
        entry.ended("cancelled", done or reason) if is_cancelled else entry.ended("failed", reason)
    )


def missing(
    run: FlowRun, history: Sequence[RunState], known: Sequence[AuditEntry], site: Path
) -> Iterator[tuple[AuditReport, datetime]]:
    """The requests that did not pass through Muster and are not `known`, each with its time."""
    requests: list[tuple[str, RunState]] = []
    for number, attempt in enumerate(attempts_of(history)):
        if number and not is_musters(attempt.start):
            requests.append((RETRY, attempt.start))
        if attempt.cancellation and not is_musters(attempt.cancellation):
            requests.append((CANCEL, attempt.cancellation))
    has_start = any(each.action not in {RETRY, CANCEL} for each in known)
    if history and not has_start and _is_requested_change(run):
        who = str(run.parameters.get("requested_by", PREFECT_USER))
        entry = all_operations(site).get(run.deployment)
        action = entry.tool if entry else run.deployment.replace("-", "_")
        by = Requester(who=who, entrance="prefect", change=f"{run.id}-start")
        report = by.asks(action, run_titles(run, site))
        yield report.ended("started", run=run.id), run.start_time or history[0].timestamp
    for action, state in requests:
        if state.id not in {each.change for each in known}:
            key, named = f"title-{action.replace('_', '-')}", run_titles(run, site)
            titles = {code: translate(key, code, what=what) for code, what in named.items()}
            by = Requester(who=PREFECT_USER, entrance="prefect", change=state.id)
            yield by.asks(action, titles).ended("started", run=run.id), state.timestamp


def _attempt_of(entry: AuditEntry, attempts: Sequence[Attempt]) -> Attempt | None:
    """The attempt that an entry began or cancelled: the one where that is closest in time."""

    def distance(attempt: Attempt) -> float:
        state = attempt.start if entry.action == RETRY else attempt.cancellation or attempt.end
        return abs(((state or attempt.start).timestamp - entry.at).total_seconds())

    if entry.action == RETRY:
        return min(attempts[1:] or attempts, key=distance, default=None)
    if entry.action == CANCEL:
        return min(attempts, key=distance, default=None)
    return next(iter(attempts), None)


def _is_requested_change(run: FlowRun) -> bool:
    """Previews, and Muster's own hourly and nightly runs, are not."""
    is_routine = PREVIEW in run.tags or "auto-scheduled" in run.tags
    return run.is_operation or (run.deployment in all_operations() and not is_routine)
