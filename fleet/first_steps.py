"""The checklist of a new fleet. Pure."""

from collections.abc import Collection, Iterable, Mapping
from typing import Literal

from fleet.cluster.servers import LABEL
from fleet.models import Frozen

StepName = Literal[
    "pc", "cluster", "application", "model", "notifications", "control-node", "backup"
]


class Progress(Frozen):
    """How far the fleet has been set up, as far as the API knows."""

    has_pc: bool
    has_cluster: bool
    has_notifications: bool
    has_backup: bool
    has_application: bool = False
    can_move: bool = False
    """Whether Muster runs under `up`, and has a real PC that could be its control node."""


class Step(Frozen):
    """A first step. `unknown` means that its data cannot be read now."""

    name: StepName
    state: Literal["done", "open", "unknown"]


def progress_of(
    machines: Iterable[tuple[str, str | None, Mapping[str, str]]],
    own: Collection[str],
    *,
    has_notifications: bool,
    has_backup: bool,
    has_application: bool = False,
    can_move: bool = False,
) -> Progress:
    """Judge the machines that have been ready, each given as name, address and labels.

    `own` has the addresses and the name of Muster's own computer, which is not an added PC.
    """
    ready = list(machines)
    return Progress(
        has_pc=any(name not in own and address not in own for name, address, _ in ready),
        has_cluster=any(LABEL in labels for _, _, labels in ready),
        has_notifications=has_notifications,
        has_backup=has_backup,
        has_application=has_application,
        can_move=can_move,
    )


def checklist(progress: Progress | None, *, has_model: bool) -> list[Step]:
    """The steps in order. Without `progress`, the cluster's models cannot be found either."""
    known: dict[StepName, bool | None] = {
        "pc": progress.has_pc if progress else None,
        "cluster": progress.has_cluster if progress else None,
        "application": progress.has_application if progress else None,
        "model": has_model or (None if progress is None else False),
        "notifications": progress.has_notifications if progress else None,
        # Before the backup, which belongs on another machine than the control node.
        **({"control-node": False} if progress and progress.can_move else {}),
        "backup": progress.has_backup if progress else None,
    }
    return [
        Step(name=name, state="unknown" if is_done is None else "done" if is_done else "open")
        for name, is_done in known.items()
    ]
