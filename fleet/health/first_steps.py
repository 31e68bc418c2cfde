"""The checklist of a new fleet. Pure.

A step is done once its result has been seen to work. A choice or a label only shows that it has
begun: such a step stays open, and says what is left.
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime
from typing import Any, Literal

from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES, translations
from fleet.health.rules.cluster import cluster_unfinished, cluster_unreachable, no_leader
from fleet.health.stored.watches import Watch

StepName = Literal[
    "certificate",
    "time-zone",
    "pc",
    "cluster",
    "control-node",
    "backup",
    "kit",
    "standby",
    "model",
    "room",
    "application",
    "notifications",
]


class Progress(Frozen):
    """How far the fleet has been set up, as far as the API knows.

    None means that it has worked before, and cannot be confirmed now.
    """

    has_pc: bool
    has_cluster: bool | None = False
    has_notifications: bool
    has_backup: bool
    """Whether a backup has succeeded, and the owner has its kit."""
    is_backed_up: bool = False
    has_application: bool = False
    unproven_applications: tuple[str, ...] = ()
    """Those that no run has seen healthy. They may have become so since."""
    has_time_zone: bool = False
    has_room: bool = False
    has_only_first_model: bool = False
    """Whether the cluster has no other model than the one that a control node began with."""
    can_move: bool = False
    """Whether Muster runs under `up`, and has a real PC that could be its control node."""
    can_restore: bool = False
    """Whether this is a new control node, which the page can replace with a backup."""
    own_machine: str = ""
    """The control node's name, if it is one of the machines."""
    has_data_disk: bool = False
    """Whether `own_machine` has one."""
    has_standby: bool | None = False
    standby_candidates: tuple[str, ...] = ()
    left: Mapping[StepName, Mapping[str, str]] = {}
    """What is left of each step that has begun, in each language."""


class Step(Frozen):
    """A first step. `unknown` means that its data cannot be read now.

    Only a browser knows whether it trusts the CA with this `fingerprint`, so `certificate` is
    always open. `backup` names the control node as `machine`, whose data disk could keep backups.
    `standby` has the machines that can be chosen as `candidates`. An open step that has begun says
    what is `left`, in each language.
    """

    name: StepName
    state: Literal["done", "open", "unknown"]
    fingerprint: str = ""
    machine: str = ""
    has_data_disk: bool = False
    can_restore: bool = False
    candidates: tuple[str, ...] = ()
    left: Mapping[str, str] = {}


def progress_of(
    machines: Iterable[tuple[str, str | None, Mapping[str, str]]],
    own: Collection[str],
    **known: Any,
) -> Progress:
    """Judge the machines that have been ready, each given as name, address and labels.

    `own` has the addresses and the name of Muster's own computer, which is not an added PC.
    `known` has the other fields.
    """
    has_pc = any(name not in own and address not in own for name, address, _ in machines)
    return Progress(has_pc=has_pc, **known)


def cluster_works(watch: Watch | None, now: datetime) -> bool:
    """Whether the cluster's watch has looked lately, and its servers answer with a leader."""
    if watch is None or watch.valid_until < now:
        return False
    kinds = {no_leader.kind, cluster_unreachable.kind}
    return not any(each.kind in kinds and each.is_due(now) for each in watch.findings)


def left_of_cluster(watch: Watch | None, now: datetime) -> dict[str, str]:
    """What the machines of an unfinished cluster have last answered, in each language."""
    findings = watch.findings if watch and now <= watch.valid_until else ()
    found = next((each for each in findings if each.kind == cluster_unfinished.kind), None)
    if found is None or found.causes:
        return translations("first-left-cluster")
    return {language: f"{found.message(language)}." for language in LANGUAGES}


def checklist(progress: Progress | None, *, has_model: bool, fingerprint: str = "") -> list[Step]:
    """The steps in order. Without `progress`, the cluster's models cannot be found either."""
    has_model &= not (progress and progress.has_only_first_model)
    known: dict[StepName, bool | None] = {
        **({"certificate": False} if fingerprint and progress else {}),
        "time-zone": progress.has_time_zone if progress else None,
        "pc": progress.has_pc if progress else None,
        "cluster": progress.has_cluster if progress else None,
        # Before the backup, which belongs on another machine than the control node.
        **({"control-node": False} if progress and progress.can_move else {}),
        "backup": (progress.is_backed_up or progress.has_backup) if progress else None,
        "kit": progress.has_backup if progress else None,
        **({"standby": progress.has_standby} if progress and _can_stand_by(progress) else {}),
        "model": has_model or (None if progress is None else False),
        "room": progress.has_room if progress else None,
        "application": progress.has_application if progress else None,
        "notifications": progress.has_notifications if progress else None,
    }
    details: dict[StepName, dict[str, Any]] = {"certificate": {"fingerprint": fingerprint}}
    if progress:
        details["standby"] = {"candidates": progress.standby_candidates}
        details["backup"] = {
            "machine": progress.own_machine,
            "has_data_disk": progress.has_data_disk,
            "can_restore": progress.can_restore,
        }
    return [
        Step(
            name=name,
            state="unknown" if is_done is None else "done" if is_done else "open",
            left=progress.left.get(name, {}) if progress and is_done is False else {},
            **details.get(name, {}),
        )
        for name, is_done in known.items()
    ]


def _can_stand_by(progress: Progress) -> bool:
    return progress.has_standby is not False or bool(progress.standby_candidates)
