"""All rules for Muster itself, and which other findings they explain. Pure."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from fleet.base.finding import Finding
from fleet.health.rules.own_files import (
    backup_repository_missing,
    boot_files_missing,
    certificate_expiring,
    home_disk_full,
    public_certificate_failed,
    registry_failing,
)
from fleet.health.rules.own_notifications import (
    heartbeat_failing,
    notification_failing,
    watcher_failing,
)
from fleet.health.rules.own_programs import (
    page_down,
    pool_paused,
    prefect_down,
    run_stalled,
    thread_stopped,
    worker_stopped,
)
from fleet.health.rules.rooms import room_deaf, room_silent, room_without_machine

WATCH = "muster"
# Each kind explains the failure of these units on the control node.
_UNITS = {
    "prefect_down": "muster-prefect.service",
    "worker_stopped": "muster-worker.service",
    "page_down": "muster-agent.service",
    "certificate_expiring:https": "muster-certificate.service",
}
# The finding that follows when one of these threads stops.
_UNWATCHED = {"collector": "unknown", "cluster": "unknown:cluster"}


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
    public_certificate_failed,
    notification_failing,
    heartbeat_failing,
    watcher_failing,
    room_deaf,
    room_silent,
    room_without_machine,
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
