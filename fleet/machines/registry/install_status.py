"""Where a PC is on its way to `ready`, in the words that page, chat and commands share. Pure."""

import math
from collections.abc import Sequence
from datetime import datetime

from fleet.base.messages import LANGUAGES, Text, translate
from fleet.machines.records import (
    Grant,
    GrantKind,
    InstallStage,
    InstallStatus,
    InstallWord,
    Machine,
    Wording,
)
from fleet.machines.registry import grant_rules
from fleet.machines.states import MachineState

Stage = InstallStage

_PHASES = ("started", "disk-chosen", "partitioned", "base-installed")
_STEPS: dict[Stage, int] = {
    **dict.fromkeys((Stage.STARTING, Stage.RESTART), 1),
    **dict.fromkeys((Stage.FIRST_START, Stage.NOT_BACK), 4),
    **dict.fromkeys((Stage.CONFIGURING, Stage.SETUP_FAILED), 5),
    Stage.READY: 6,
}
_STEP_OF_PHASE = {"disk-chosen": 2, "partitioned": 2, "base-installed": 3}
_IN_INSTALLER = {Stage.INSTALLING, Stage.SILENT, Stage.INSTALL_FAILED}
_APPROVE = "muster machine approve {name} --disk SERIAL --wipe"
_COMMANDS = {
    Stage.UNSEEN: "muster machine inspect {name}",
    Stage.WAITING: "muster machine approve --waiting",
    Stage.AWAY: "muster machine approve --waiting",
    Stage.EXPIRED: _APPROVE,
    Stage.WITHDRAWN: _APPROVE,
    Stage.SILENT: _APPROVE,
    Stage.INSTALL_FAILED: _APPROVE,
    Stage.NOT_BACK: "muster doctor {name}",
    Stage.SETUP_FAILED: "muster runs list --on {name}",
}
_APPROVABLE = {
    *(Stage.WAITING, Stage.AWAY, Stage.EXPIRED, Stage.WITHDRAWN),
    *(Stage.SILENT, Stage.INSTALL_FAILED, Stage.SETUP_FAILED),
}
_NEEDS_OWNER = {*_APPROVABLE, Stage.UNSEEN, Stage.INSPECT_RESTART, Stage.RESTART, Stage.NOT_BACK}


def status(
    machine: Machine,
    grant: Grant | None,
    *,
    now: datetime,
    after: float,
    is_waiting: bool = False,
    warnings: Sequence[Text] = (),
) -> InstallStatus:
    """The status of a machine, given its newest boot grant.

    `after` is how many seconds of silence are a problem. `is_waiting`: the PC is on, and asks for
    its approval.
    """
    word = _word(grant, now, after)
    stage = _stage(machine, grant, word, is_waiting=is_waiting)
    if stage is Stage.FIRST_START and grant and _seconds_since(grant, now) > after:
        stage = Stage.NOT_BACK
    phase = grant.phase if grant and grant.phase in _PHASES else "loading"
    left = (grant.expires_at - now).total_seconds() if grant else 0
    values = {
        "machine": machine.name,
        "phase": phase,
        "disk": (grant.disk.value if grant and grant.disk else "") or "none",
        "minutes": math.ceil(left / 60),
        "silence": int(_seconds_since(grant, now) // 60) if grant else 0,
        "reason": (machine.reason or "none").removeprefix("the installer gave up: ").rstrip("."),
        "waiting": "yes" if is_waiting else "no",
    }
    words = {
        language: Wording(
            title=translate(f"stage-{stage}", language, **values),
            detail=translate(f"stage-{stage}-detail", language, **values),
        )
        for language in LANGUAGES
    }
    command = _COMMANDS.get(stage, "").format(name=machine.name)
    remedy = f"{words['en'].detail} Run: {command}" if command else words["en"].detail
    warned = {code: tuple(each.to(code) for each in warnings) for code in LANGUAGES}
    return InstallStatus(
        word=word,
        text=words["en"].title,
        remedy="\n".join((remedy, *warned["en"])),
        stage=stage,
        step=_STEP_OF_PHASE.get(phase, 1) if stage in _IN_INSTALLER else _STEPS.get(stage, 0),
        is_waiting=is_waiting,
        needs_owner=stage in _NEEDS_OWNER,
        can_approve=stage in _APPROVABLE,
        words=words,
        warnings=warned,
    )


def _seconds_since(grant: Grant, now: datetime) -> float:
    return (now - (grant.finished_at or grant_rules.last_heard(grant))).total_seconds()


def _word(grant: Grant | None, now: datetime, after: float) -> InstallWord:
    if grant is None:
        return "none"
    if grant.revoked_at is not None:
        return "revoked"
    if grant.finished_at is not None:
        return "ended"
    if grant.claimed_at is None:
        return "waiting" if grant_rules.is_live(grant, now) else "expired"
    return "stale" if grant_rules.is_stale(grant, now=now, after=after) else "running"


def _stage(machine: Machine, grant: Grant | None, word: InstallWord, *, is_waiting: bool) -> Stage:
    installs = grant is not None and grant.kind is GrantKind.INSTALL
    if not installs and word == "waiting" and not is_waiting:
        return Stage.INSPECT_RESTART
    if not installs and word in {"waiting", "running"}:
        return Stage.INSPECTING
    match machine.state:
        case MachineState.APPROVED | MachineState.INSTALLING if installs:
            stage = {
                "waiting": Stage.STARTING if is_waiting else Stage.RESTART,
                "expired": Stage.EXPIRED,
                "running": Stage.INSTALLING,
                "stale": Stage.SILENT,
            }.get(word, Stage.WITHDRAWN)
        case MachineState.DISCOVERED | MachineState.APPROVED if machine.booted_at:
            known = Stage.WAITING if is_waiting else Stage.AWAY
            stage = known if machine.inspected_at else Stage.UNSEEN
        case MachineState.FAILED:
            has_run = machine.boot_id and (not installs or (grant and grant.outcome == "installed"))
            stage = Stage.SETUP_FAILED if has_run else Stage.INSTALL_FAILED
        case state:
            stage = {
                MachineState.INSTALLED: Stage.FIRST_START,
                MachineState.CALLED_HOME: Stage.CONFIGURING,
                MachineState.CONFIGURING: Stage.CONFIGURING,
                MachineState.READY: Stage.READY,
            }.get(state, Stage.NONE)
    return stage
