"""Build the assets in a flow run, or in this process if no control plane is running."""

from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any

from cli.flow_run import run_to_end
from cli.output.progress import Reporter
from cli.packages import ensure_assets_packages
from cli.registry import registry
from fleet.registry import events
from fleet.settings import Settings
from tasks.assets.netboot_build import build_assets

DEPLOYMENT = "build-netboot-assets/build-netboot-assets"


def build_here(settings: Settings) -> None:
    """Build the boot assets in this process and record the build in the timeline."""
    reporter = Reporter()
    ensure_assets_packages(reporter)
    with reporter.step("boot assets") as step:
        outcome = build_assets(settings, lambda what, _: step.detail(what))
        step.what = outcome.describe()
    for line in outcome.notes:
        reporter.say(f"  {line}")
    if outcome.built or outcome.switched:
        figures = {"assets": outcome.id, "notes": list(outcome.notes)}
        note(settings, "assets-built", outcome.describe(), figures)


def build_by_flow(settings: Settings) -> None:
    """Build the boot assets in a flow run and print its log. Raises RunFailed, SetupFailed."""
    ensure_assets_packages(Reporter())
    run_to_end(settings, DEPLOYMENT, {})


def note(settings: Settings, kind: str, message: str, data: Mapping[str, Any]) -> None:
    """Add an event to the registry's timeline that is not tied to a machine."""
    with registry(settings) as opened, opened.write() as session:
        events.record(session, at=datetime.now(UTC), kind=kind, message=message, data=dict(data))
