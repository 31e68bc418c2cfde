"""Build the files that PCs boot and install from, and make them live."""

import time
from collections.abc import Callable
from typing import Any

from prefect.logging import get_run_logger

from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.runtime.step import run_step
from tasks.assets.netboot_build import Outcome, build_assets
from tasks.retry import Log

ASSETS_BUILT = "assets-built"
_TELL_EVERY = 5.0


@lifecycle_flow(name="build-netboot-assets")
def build_netboot_assets() -> str:
    """Download the installer, packages and boot loaders from the Debian mirror into one verified
    snapshot, and publish it. Does nothing if they are unchanged.
    """
    run, log = current_run(), get_run_logger()
    outcome = build_assets(run.settings, logged_progress(log), step=run_step)
    for note in outcome.notes:
        log.info(note)
    log.info(outcome.describe())
    if outcome.built or outcome.switched:
        run.records.note_fleet(ASSETS_BUILT, outcome.describe(), figures_of(outcome))
    return outcome.id


def logged_progress(log: Log, clock: Callable[[], float] = time.monotonic) -> Callable[..., None]:
    """A callback that logs each new step at once, and percentages every few seconds."""
    told, last = clock() - _TELL_EVERY, ""

    def progress(what: str, percent: int | None) -> None:
        nonlocal told, last
        is_due = (percent or 0) >= 100 or clock() - told >= _TELL_EVERY  # noqa: PLR2004
        if what != last if percent is None else is_due:
            log.info("%s%s", what, "" if percent is None else f" ({percent} %)")
            told = clock()
        last = what

    return progress


def figures_of(outcome: Outcome) -> dict[str, Any]:
    """Return the payload of a build's timeline event."""
    return {
        "assets": outcome.id,
        "fetched_bytes": outcome.fetched,
        "removed": list(outcome.removed),
        "pinned": [f"{pin.name} {pin.version} sha256:{pin.sha256}" for pin in outcome.pins],
        "notes": list(outcome.notes),
    }
