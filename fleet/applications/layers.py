"""The databases that containers keep in their own layers, where no backup reaches them.

The monitor asks the machines, and `checks.py` has their last answers.
"""

from collections.abc import Collection, Iterable, Iterator
from pathlib import Path, PurePosixPath

from fleet.applications.compose import checks, privileges
from fleet.applications.compose.application import Application
from fleet.applications.compose.checks import Database
from fleet.base.finding import Finding
from fleet.cluster import volumes
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed


def by_application(home: Path) -> dict[str, tuple[Database, ...]]:
    return {name: each.layers.databases for name, each in checks.read(home).items() if each.layers}


def of(home: Path, name: str) -> tuple[Database, ...]:
    return by_application(home).get(name, ())


def shown(found: Iterable[Database], services: Collection[str] | None = None) -> tuple[str, ...]:
    """The descriptions of the databases of these services, or of all services."""
    return tuple(str(each) for each in found if services is None or each.service in services)


def lost_by(found: Iterable[Database], old: Application, new: Application) -> tuple[str, ...]:
    """The databases that deploying `new` would delete. Pure.

    A database under a new mount survives, because the runner copies it there.
    """
    own = [x for x in privileges.mounts(new.config) if x.is_backed_up and not x.is_joined]

    def is_copied(database: Database) -> bool:
        targets = (x.target for x in own if x.service == database.service and x.is_writable)
        return any(map(PurePosixPath(database.path).is_relative_to, targets))

    return shown((each for each in found if not is_copied(each)), _recreated(old, new))


def _recreated(old: Application, new: Application) -> set[str]:
    """The services whose containers Compose, or the runner's `remove_if_stale`, replaces."""
    parts = (
        new.config.get(kind, {}).get(name, each) != each
        for kind in ("volumes", "networks", "configs")
        for name, each in old.config.get(kind, {}).items()
    )
    if any(parts) or (old.closed == "all") != (new.closed == "all"):
        return {*old.services}
    changed = {name for name, each in old.services.items() if new.services.get(name) != each}
    joining = {f"service:{each}" for each in changed}
    return changed | {n for n, each in old.services.items() if each.get("network_mode") in joining}


def findings(settings: Settings) -> Iterator[Finding]:
    """Yield a finding for each application that keeps a database in a container's layer."""
    known = by_application(settings.home)
    try:
        placed = volumes.read(settings).volumes if any(known.values()) else ()
    except SetupFailed:  # a damaged record has its own item
        return
    for volume in placed:
        if found := known.get(volume.name):
            yield Finding(
                kind="database_in_container",
                severity="critical",
                machine=volume.machine,
                subject=volume.name,
                values={"databases": ", ".join(shown(found))},
            )
