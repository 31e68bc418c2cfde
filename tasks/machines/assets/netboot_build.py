"""The steps of building the assets, used by the flow and by the command line."""

from collections.abc import Callable
from typing import Any

from fleet.base.frozen import Frozen
from fleet.home.apt.sources import find_mirrors
from fleet.home.settings import Settings
from fleet.machines.installation.assets import Pin, check_version, live_id, version_dir
from tasks.base.cache import Progress
from tasks.machines.assets import asset_versions, netboot_assets
from tasks.machines.assets.archive_key import ArchiveKey
from tasks.machines.assets.asset_pins import read_pins
from tasks.machines.assets.netboot_assets import Plan
from tasks.machines.assets.udebs import unpinned

Step = Callable[[str, Callable[[], Any]], Any]
"""Runs a step and returns its result; a flow makes it a Prefect task with this name."""


class Outcome(Frozen):
    """The result of a build. `fetched` is in bytes; `removed` has ids of older versions."""

    id: str
    built: bool
    switched: bool
    live: str | None
    fetched: int = 0
    pins: tuple[Pin, ...] = ()
    notes: tuple[str, ...] = ()
    removed: tuple[str, ...] = ()

    def describe(self) -> str:
        """Summarise the outcome in one line."""
        if self.built:
            return f"assets {self.id} built and live"
        if self.switched:
            return f"nothing new: assets {self.id} already existed; they are live now"
        if self.live != self.id:
            return (
                f"nothing new: assets {self.id} already exist, but {self.live} are live; "
                f"to switch: ./muster assets rollback {self.id}"
            )
        return f"nothing new: assets {self.id} are live and complete"


def build_assets(
    settings: Settings,
    progress: Progress,
    *,
    step: Step = lambda _name, call: call(),
) -> Outcome:
    """Snapshot the mirror's current packages and make them live; a no-op if nothing changed.

    The mirror comes from the settings or from the host's apt sources. After a failure, the next
    call reuses everything that was fetched, and the live version stays. Raises UnpinnedPackages,
    AptFailed, MirrorFailed, SetupFailed.
    """
    mirror = find_mirrors(settings).debian
    with asset_versions.building(settings, progress) as scratch:
        seen = step(
            "observe the archive",
            lambda: netboot_assets.observe(settings, mirror, scratch / "observed", progress),
        )
        key = ArchiveKey(settings).ensure()
        plan = netboot_assets.decide(seen, key, read_pins(settings))
        if is_intact(settings, plan.id):
            return _unchanged(settings, plan)
        fetched = step(
            "fetch packages", lambda: netboot_assets.fetch(settings, plan, mirror, progress)
        )
        staged = scratch / "staged"
        manifest = step(
            "make the version",
            lambda: netboot_assets.build(settings, plan, staged, scratch, progress),
        )
        progress("checking every file", None)
        step("publish", lambda: asset_versions.publish(settings, staged, manifest))
        before = live_id(settings)
        # At once, because `_unchanged` takes a version that is not live for one that was rolled
        # back.
        switched = asset_versions.make_live(settings, plan.id, checked=True)
        removed = asset_versions.prune(settings, before)
    return Outcome(
        id=plan.id,
        built=True,
        switched=switched,
        live=plan.id,
        fetched=fetched,
        pins=plan.pins,
        notes=plan.notes,
        removed=tuple(removed),
    )


def find_unpinned(settings: Settings, progress: Progress) -> tuple[Pin, ...]:
    """List unsigned packages awaiting an operator's acceptance. Raises like `build_assets`."""
    mirror = find_mirrors(settings).debian
    with asset_versions.building(settings, progress) as scratch:
        seen = netboot_assets.observe(settings, mirror, scratch, progress)
    if seen.udebs_signed:
        return ()
    return tuple(unpinned(netboot_assets.choose_udebs(seen).taken, read_pins(settings)))


def is_intact(settings: Settings, version_id: str) -> bool:
    """Whether this asset version is on disk and all its files match its manifest."""
    folder = version_dir(settings, version_id)
    return folder.is_dir() and not check_version(folder)


def _unchanged(settings: Settings, plan: Plan) -> Outcome:
    """Return the outcome when no build is needed. A rolled-back version is not reactivated."""
    switched = live_id(settings) is None and asset_versions.make_live(settings, plan.id)
    return Outcome(
        id=plan.id,
        built=False,
        switched=switched,
        live=live_id(settings),
        pins=plan.pins,
        notes=plan.notes,
    )
