"""Model jobs that Muster has stopped by itself, and may therefore start again without approval.

They are keys of the saved placement, so the owner's next placement replaces them.
"""

import json
from collections.abc import Collection
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

from pydantic import ValidationError

from fleet.base.frozen import Frozen
from fleet.cluster.jobs.model_names import is_split
from fleet.home.settings import Settings
from fleet.models.choices import last_order, order_path
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import MusterError

_PAUSED, _RESTING, _PLANNED_ON = "paused", "resting", "planned_on"


class Pause(Frozen):
    """Pools that stay stopped until the `runs` have ended, even if those are killed.

    Afterwards they start as they were on their `machines`, unless the pause `needs_plan`.
    """

    jobs: frozenset[str]
    machines: frozenset[str]
    runs: frozenset[str]
    needs_plan: bool
    at: datetime


def read(settings: Settings) -> Pause | None:
    with suppress(ValidationError):
        return Pause.model_validate(last_order(settings).get(_PAUSED))
    return None


def due(settings: Settings, own_run: str = "") -> Pause | None:
    """The pause, if none of its runs is alive besides the caller's."""
    pause = read(settings)
    if pause is None or (pause.runs - {own_run}).intersection(locks.held_runs(settings.locks_dir)):
        return None
    return pause


def add(
    settings: Settings,
    run: str,
    jobs: Collection[str] = (),
    machines: Collection[str] = (),
    *,
    needs_plan: bool,
) -> None:
    """Begin a pause, or extend the present one."""
    old = read(settings)
    pause = Pause(
        jobs=frozenset({*jobs, *(old.jobs if old else ())}),
        machines=frozenset({*machines, *(old.machines if old else ())}),
        runs=frozenset({run, *(old.runs if old else ())} - {""}),
        needs_plan=needs_plan or bool(old and old.needs_plan),
        at=datetime.now(UTC),
    )
    write(settings, pause)


def write(settings: Settings, pause: Pause) -> None:
    update(settings, {_PAUSED: pause.model_dump(mode="json")})


def end(settings: Settings, pause: Pause | None) -> None:
    """End this pause, unless another run has extended it meanwhile."""
    if pause and pause == read(settings):
        update(settings, {_PAUSED: None})


def resting(settings: Settings) -> frozenset[str]:
    """The jobs for which an automatic placement found no room."""
    return frozenset(last_order(settings).get(_RESTING, ()))


def without_room(settings: Settings) -> frozenset[str]:
    """The resting pools that are not about to be planned anew; none if the file is damaged."""
    with suppress(MusterError):
        pause = read(settings)
        return frozenset(filter(is_split, resting(settings))).difference(
            pause.jobs if pause else ()
        )
    return frozenset()


def set_resting(settings: Settings, jobs: Collection[str], machines: Collection[str]) -> None:
    """Record the jobs that found no room on these machines."""
    update(settings, {_RESTING: sorted(jobs), _PLANNED_ON: sorted(machines)})


def has_new_room(settings: Settings, machines: Collection[str]) -> bool:
    """Whether a pool rests, and was last planned without one of these machines."""
    planned_on = last_order(settings).get(_PLANNED_ON, ())
    return any(map(is_split, resting(settings))) and bool({*machines} - {*planned_on})


def offer_room(settings: Settings, run: str) -> None:
    """Memory has become free: plan a resting pool anew once the run has ended."""
    if any(map(is_split, resting(settings))):
        add(settings, run, needs_plan=True)


def update(settings: Settings, changes: dict[str, Any]) -> None:
    """Change keys of the saved placement; None removes one.

    This takes no lock, because a placement can hold the models' lock for a whole download.
    """
    order = {"machines": {}} | last_order(settings) | changes
    kept = {key: value for key, value in order.items() if value is not None}
    atomic_write(order_path(settings), json.dumps(kept))
