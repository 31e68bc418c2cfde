"""Rules for Muster itself: its programs, registry, files and notifications. Pure."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Literal, NamedTuple

from fleet.conditions.finding import Finding, Fix, id_of
from fleet.conditions.rule import Before, known, rule
from fleet.host.live_runs import LiveRun
from fleet.settings import Settings

WATCH = "muster"
# Renewal starts 60 days ahead, so a certificate this close to its expiry has missed it.
_EXPIRY_WARNING = timedelta(days=30)
_DISK_HYSTERESIS = 2
_AMPLE_BYTES = 20 * 10**9
_FULL_BYTES = 50 * 10**6
# Each kind explains the failure of these units on the control node.
_UNITS = {
    "prefect_down": "muster-prefect.service",
    "worker_stopped": "muster-worker.service",
    "page_down": "muster-agent.service",
    "certificate_expiring:https": "muster-certificate.service",
}
# The finding that follows when one of these threads stops.
_UNWATCHED = {"collector": "unknown", "cluster": "unknown:cluster"}


class Program(NamedTuple):
    """A program's state is unknown while it is starting or slow."""

    state: Literal["answers", "silent", "unknown"]
    evidence: str = ""


class Route(NamedTuple):
    """A target of notifications. `recipient` is 0 if its URL has only one."""

    id: str
    number: int
    recipient: int
    service: str
    is_failing: bool


class Certificate(NamedTuple):
    """`expires` is None if the file is unreadable."""

    role: str
    machine: str
    expires: datetime | None


@dataclass(frozen=True)
class Files:
    """The home's filesystem and files. `machine` is this computer, if it belongs to the fleet."""

    is_control_node: bool
    machine: str
    mount: str
    used_percent: float
    free_bytes: int
    missing_boot_files: tuple[str, ...]
    certificates: tuple[Certificate, ...]
    missing_repository: str = ""


@dataclass(frozen=True)
class Own:
    """What Muster sees of itself. `clock` is the monotonic time, as in `runs`."""

    now: datetime
    settings: Settings
    prefect: Program
    worker: Program
    agent: Program
    stopped_threads: tuple[str, ...]
    routes: tuple[Route, ...]
    heartbeat_error: str | None
    registry_error: str
    files: Files | None
    is_pool_paused: bool | None = None
    runs: Mapping[str, LiveRun | None] = field(default_factory=dict)
    clock: float = 0.0


@rule("critical", hold=30)
def prefect_down(own: Own, before: Before) -> Iterator[Finding]:
    """Prefect neither answers nor is busy starting; ends when it answers."""
    causes = (registry_failing.kind,) if own.registry_error else ()
    yield from _silence(own, own.prefect, before, causes)


@rule("critical", hold=30)
def worker_stopped(own: Own, before: Before) -> Iterator[Finding]:
    """The worker sends no heartbeat and is not busy; ends with its next heartbeat."""
    if own.prefect.state == "silent":
        yield Finding(causes=(prefect_down.kind,))
    else:
        yield from _silence(own, own.worker, before)


@rule("warning")
def pool_paused(own: Own, _: Before) -> Iterator[Finding]:
    """Somebody has paused the work pool in Prefect; ends when it is resumed."""
    if known(own.is_pool_paused):
        yield Finding(values={"pool": own.settings.work_pool})


@rule("warning")
def run_stalled(own: Own, before: Before) -> Iterator[Finding]:
    """A run's step has made no progress for `stalled_after`; ends when it does, or the run ends."""
    for run_id, run in own.runs.items():
        if run is None:
            yield from (old for old in before if old.values["run"] == run_id)
        elif (silent := own.clock - run.moved_at) >= own.settings.stalled_after:
            yield Finding(
                subject=run_id[:8],
                values={
                    "run": run_id,
                    "name": f"{run.name} ({run.step})" if run.step else run.name,
                    "output": " | ".join(run.output[-2:]) or "none",
                },
                evidence="\n".join(run.output),
                since=own.now - timedelta(seconds=silent),
                fix=Fix(tool="cancel_run", arguments={"run": run_id}),
            )


@rule("critical", hold=30)
def page_down(own: Own, before: Before) -> Iterator[Finding]:
    """The agent neither answers nor is busy starting; ends when it answers."""
    yield from _silence(own, own.agent, before)


@rule("critical")
def thread_stopped(own: Own, _: Before) -> Iterator[Finding]:
    """A thread of the API has died, or has hung for five minutes; ends when it runs again."""
    for name in own.stopped_threads:
        yield Finding(subject=name, values=_host(own))


@rule("critical", hold=15)
def registry_failing(own: Own, _: Before) -> Iterator[Finding]:
    """The registry cannot be written, as on a full disk; ends when a write succeeds."""
    if own.registry_error:
        values = {"home": str(own.settings.home), "reason": "other", **_host(own)}
        if own.files and own.files.free_bytes < _FULL_BYTES:
            values |= {"reason": "full", "mount": own.files.mount}
        yield Finding(values=values, evidence=own.registry_error)


@rule("warning")
def home_disk_full(own: Own, before: Before) -> Iterator[Finding]:
    """The home's disk is at `disk_full_percent`, with under 20 GB free; ends 2 points below."""
    files = known(own.files)
    limit = own.settings.disk_full_percent - _DISK_HYSTERESIS * bool(before)
    is_short = bool(before) or files.free_bytes < _AMPLE_BYTES
    if not files.machine and files.used_percent >= limit and is_short:
        yield Finding(values={"percent": round(files.used_percent), "mount": files.mount})


@rule("warning")
def boot_files_missing(own: Own, _: Before) -> Iterator[Finding]:
    """Network boot is set up, but a boot file is missing or truncated; ends when all are there."""
    if missing := known(own.files).missing_boot_files:
        yield Finding(evidence=", ".join(missing), fix=Fix(tool="flow_build_netboot_assets"))


@rule("warning")
def backup_repository_missing(own: Own, _: Before) -> Iterator[Finding]:
    """The folder that got the last backup no longer holds a repository; ends when it does."""
    if folder := known(own.files).missing_repository:
        yield Finding(values={"folder": folder})


@rule("warning")
def certificate_expiring(own: Own, before: Before) -> Iterator[Finding]:
    """A certificate was not renewed, and expires within 30 days; ends when it is renewed."""
    members = list[str]()
    for role, machine, expires in known(own.files).certificates:
        if expires is None:
            yield from (old for old in before if (old.subject, old.machine) == (role, machine))
        elif expires - own.now < _EXPIRY_WARNING:
            is_over = expires <= own.now
            yield Finding(
                machine=machine,
                subject=role,
                severity="critical" if is_over else "warning",
                values={"day": f"{expires:%F}", "expired": "yes" if is_over else "no"},
                causes=(id_of("offline", machine), *members[:1]) if machine else (),
            )
            members += [id_of(certificate_expiring.kind, machine, role)] if machine else []


@rule("warning")
def notification_failing(own: Own, _: Before) -> Iterator[Finding]:
    """A notification URL is invalid, hangs or has failed twice in a row; ends on a delivery."""
    for each in own.routes:
        if each.is_failing:
            values = {"number": each.number, "recipient": each.recipient, "service": each.service}
            yield Finding(subject=each.id, values=values)


@rule("warning")
def heartbeat_failing(own: Own, _: Before) -> Iterator[Finding]:
    """Two calls of `heartbeat_url` in a row have failed; ends when one succeeds."""
    if error := known(own.heartbeat_error):
        yield Finding(values={"reason": error})


RULES = (
    prefect_down,
    worker_stopped,
    pool_paused,
    run_stalled,
    page_down,
    thread_stopped,
    registry_failing,
    home_disk_full,
    boot_files_missing,
    backup_repository_missing,
    certificate_expiring,
    notification_failing,
    heartbeat_failing,
)


def explained(findings: Sequence[Finding]) -> list[Finding]:
    """Add Muster's own failures as causes to the findings of other watches that they explain."""
    kinds = {each.kind for each in RULES}
    own = [each for each in findings if each.kind in kinds]
    if not own:
        return list(findings)
    return [
        each.model_copy(update={"causes": (*each.causes, *causes)})
        if (causes := [cause.id for cause in own if _explains(cause, each)])
        else each
        for each in findings
    ]


def is_blind(findings: Iterable[Finding], now: datetime) -> bool:
    """Whether a part of the monitor has stopped, so that silence does not mean health."""
    kinds = {"unknown", thread_stopped.kind, registry_failing.kind}
    return any(each.kind in kinds and each.is_due(now) for each in findings)


def _explains(cause: Finding, effect: Finding) -> bool:
    if effect.kind == "unit_failed":
        return effect.subject == _UNITS.get(cause.id)
    if cause.kind == backup_repository_missing.kind:
        return effect.kind in {"backup_failed", "backup_unreadable", "backup_old"}
    if cause.kind == thread_stopped.kind:
        return effect.id == _UNWATCHED.get(cause.subject)
    if cause.kind != registry_failing.kind:
        return False
    mount = cause.values.get("mount", "-")
    full = {home_disk_full.kind, f"disk_full:{cause.values.get('own')}:{mount}"}
    is_unwatched = effect.kind == "unknown" and effect.subject != "stopped"
    return is_unwatched or (mount != "-" and effect.id in full)


def _silence(
    own: Own, program: Program, before: Before, causes: tuple[str, ...] = ()
) -> Iterator[Finding]:
    if program.state == "silent":
        yield Finding(values=_host(own), evidence=program.evidence, causes=causes)
    elif program.state == "unknown":
        # Only a finding that counted stays; any other would become due without evidence.
        yield from (old for old in before if old.due is None and not old.causes)


def _host(own: Own) -> dict[str, str]:
    """Where the logs are: on a control node in systemd's journal, else in the home."""
    is_unit = bool(own.files and own.files.is_control_node)
    logs = "journal" if is_unit else str(own.settings.logs_dir)
    return {"logs": logs, "own": own.files.machine if own.files else ""}
