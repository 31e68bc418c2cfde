"""Build the files that PCs boot and install from, and make them live."""

from typing import Any

from prefect.logging import get_run_logger

from flows.runtime.hooks import lifecycle_flow
from flows.runtime.progress import logged_progress
from flows.runtime.runs import current_run
from flows.runtime.step import run_step
from tasks.machines.assets.netboot_build import Outcome, build_assets

ASSETS_BUILT = "assets-built"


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


def figures_of(outcome: Outcome) -> dict[str, Any]:
    """Return the payload of a build's timeline event."""
    return {
        "assets": outcome.id,
        "fetched_bytes": outcome.fetched,
        "removed": list(outcome.removed),
        "pinned": [f"{pin.name} {pin.version} sha256:{pin.sha256}" for pin in outcome.pins],
        "notes": list(outcome.notes),
    }
