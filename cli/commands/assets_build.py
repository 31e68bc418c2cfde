"""Build the assets in a flow run, or in this process if no control plane is running."""

import sys
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

import typer

from catalogue.machines.provisioning import build_netboot_assets
from cli.operation_run import follow_log, submit
from fleet.home.settings import Settings
from fleet.machines.installation.assets import Pin
from fleet.machines.registry import events
from runtime.opening import registry
from runtime.packages import ensure_assets_packages
from runtime.terminal.flow_run import RunFailed
from runtime.terminal.progress import Reporter
from standalone.base.errors import SetupFailed
from tasks.machines.assets import asset_pins
from tasks.machines.assets.netboot_build import Outcome, build_assets, find_unpinned
from tasks.machines.assets.udebs import UNSIGNED, UnpinnedPackages

_NAMES_SHOWN = 8


def build_here(settings: Settings, *, accept_unsigned: bool = False) -> None:
    """Build the boot assets in this process and record the build in the timeline."""
    reporter = Reporter()
    ensure_assets_packages(reporter)
    outcome = _build(settings, reporter)
    if isinstance(outcome, UnpinnedPackages):
        decide_unsigned(settings, outcome.pins, accept_unsigned=accept_unsigned)
        outcome = _build(settings, reporter)
    if isinstance(outcome, UnpinnedPackages):
        raise outcome  # the mirror has changed since the question
    for line in outcome.notes:
        reporter.say(f"  {line}")
    if outcome.built or outcome.switched:
        figures = {"assets": outcome.id, "notes": list(outcome.notes)}
        note(settings, "assets-built", outcome.describe(), figures)


def _build(settings: Settings, reporter: Reporter) -> Outcome | UnpinnedPackages:
    with reporter.step("boot assets") as step:
        try:
            outcome = build_assets(settings, lambda what, _: step.detail(what))
        except UnpinnedPackages as unsigned:
            step.what = "read the mirror's lists of packages"
            return unsigned
        step.what = outcome.describe()
    return outcome


def build_by_flow(settings: Settings, *, accept_unsigned: bool = False) -> None:
    """Build the boot assets in a flow run and print its log. Raises RunFailed, SetupFailed."""
    reporter = Reporter()
    ensure_assets_packages(reporter)
    try:
        follow_log(submit(build_netboot_assets, {}))
    except RunFailed as failure:
        if UNSIGNED not in failure.detail:
            raise
        with reporter.step("looking for packages without a signature") as step:
            pins = find_unpinned(settings, lambda what, _: step.detail(what))
        if pins:
            decide_unsigned(settings, pins, accept_unsigned=accept_unsigned)
        follow_log(submit(build_netboot_assets, {}))


def decide_unsigned(settings: Settings, pins: Sequence[Pin], *, accept_unsigned: bool) -> None:
    """Pin these packages if the flag or the user at a terminal says so.

    Raises UnpinnedPackages otherwise.
    """
    ask_about_unsigned(pins, accept_unsigned=accept_unsigned)
    accept_pins(settings, pins)


def ask_about_unsigned(pins: Sequence[Pin], *, accept_unsigned: bool) -> None:
    """Raise UnpinnedPackages unless the flag or the user at a terminal accepts these packages."""
    typer.echo(describe_unsigned(pins))
    if not (accept_unsigned or (sys.stdin.isatty() and typer.confirm("Accept them and go on?"))):
        raise UnpinnedPackages(pins)


def describe_unsigned(pins: Sequence[Pin]) -> str:
    """What is unsigned, why, and what accepting means. Pure."""
    names = ", ".join(pin.name for pin in pins[:_NAMES_SHOWN])
    more = f" and {len(pins) - _NAMES_SHOWN} more" if len(pins) > _NAMES_SHOWN else ""
    return (
        f"{UNSIGNED} {len(pins)} of the installer's packages: {names}{more}.\n"
        "The mirror's index of them differs from the signed one, as happens around a point "
        "release,\nso only this mirror claims that they are Debian's. They run as root on every PC "
        "that you install.\nAccepted packages are remembered by SHA-256; a changed one is asked "
        "about again."
    )


def accept_pins(settings: Settings, pins: Sequence[Pin]) -> None:
    """Remember these unsigned packages as accepted, and record that in the timeline."""
    asset_pins.accept(settings, pins)
    figures = {"pinned": [f"{pin.name} {pin.version} {pin.sha256}" for pin in pins]}
    note(settings, "assets-pinned", f"{len(pins)} unsigned packages accepted", figures)


def note(settings: Settings, kind: str, message: str, data: Mapping[str, Any]) -> None:
    """Add an event to the registry's timeline that is not tied to a machine."""
    try:
        with registry(settings) as opened, opened.write() as session:
            events.record(
                session, at=datetime.now(UTC), kind=kind, message=message, data=dict(data)
            )
    except SetupFailed as error:
        typer.echo(f"The timeline misses this change: {error.detail}", err=True)
