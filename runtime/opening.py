"""Open settings, registry and Prefect for a command. Importing this module is cheap."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from typing import TYPE_CHECKING

from standalone.base.errors import SetupFailed

if TYPE_CHECKING:
    from clients.cluster.nomad_jobs import Jobs
    from clients.prefect.client import Prefect
    from fleet.home.settings import Settings
    from fleet.machines.records import Machine
    from fleet.machines.registry.database import Registry


def settings(*, strict: bool = True) -> Settings:
    """Load the settings from the environment and muster.toml.

    A running `up`'s addresses take precedence, since its options may have changed them.
    """
    from fleet.home import lan
    from fleet.home.settings import load_settings
    from runtime.claim import holder

    loaded = load_settings(strict=strict)
    running = holder(loaded)
    if running is not None:
        loaded = load_settings(strict=strict, **running.model_dump(exclude={"pid", "since"}))
        return lan.as_served(loaded) if loaded.lan else loaded
    with suppress(SetupFailed):  # most commands need no network
        return lan.on_lan(loaded) if loaded.lan else loaded
    return loaded


def settings_for_machines(*, strict: bool = True) -> Settings:
    """Return the settings, plus the SSH proxy for lab machines if the lab network is up."""
    from runtime.lab_access import with_ssh_proxy

    return with_ssh_proxy(settings(strict=strict))


@contextmanager
def registry(loaded: Settings | None = None, *, only_audit: bool = False) -> Iterator[Registry]:
    """Open the registry and close it at the end. Raises SetupFailed.

    With `only_audit`, a missing or broken registry gives an audit log that is not kept.
    """
    from fleet.backups.contents import refuse_unfinished_restore
    from fleet.machines.registry.database import open_registry

    chosen = loaded or settings()
    _check_home(chosen)
    refuse_unfinished_restore(chosen)
    with closing(
        _for_audit(chosen) if only_audit else open_registry(chosen.registry_url)
    ) as opened:
        yield opened


def _for_audit(loaded: Settings) -> Registry:
    from sqlalchemy import create_engine

    from fleet.machines.registry.database import Registry, open_registry
    from fleet.machines.registry.tables import Base

    # Opening one would create it, and the first `up` would take the home for a used one.
    if loaded.database_url is not None or os.path.exists(loaded.home / "registry.db"):
        try:
            return open_registry(loaded.registry_url)
        except SetupFailed as error:
            sys.stderr.write(f"The audit log misses this change: {error.detail}\n")
    Base.metadata.tables["audit"].create(engine := create_engine("sqlite://"))
    return Registry(engine)


def open_prefect(loaded: Settings) -> closing[Prefect]:
    """A client of Prefect, for a `with` statement."""
    from clients.prefect.client import Prefect

    return closing(Prefect(loaded))


def known_machines(loaded: Settings) -> list[Machine]:
    """Return all machines that are not retired, sorted by name."""
    from fleet.machines.ansible.inventory_groups import with_inventory_groups
    from fleet.machines.registry import machines

    with registry(loaded) as opened, opened.read() as session:
        found = machines.listing(session)
    return with_inventory_groups(loaded, found)


def shown_machines(loaded: Settings) -> list[Machine]:
    """Like `known_machines`, for commands that change nothing: `variables` may be missing.

    A running API answers in a fraction of the time that loading SQLAlchemy takes.
    """
    from clients.status import fetch_machines

    found = fetch_machines(loaded)
    return known_machines(loaded) if found is None else found


def cluster_members(loaded: Settings) -> list[Machine]:
    """Return the machines that belong to the cluster."""
    from fleet.cluster import servers

    return servers.members(known_machines(loaded))


def on_jobs[T](loaded: Settings, work: Callable[[Jobs], T]) -> T:
    """Call `work` with the client for the cluster's Nomad jobs."""
    from clients.cluster import workload

    return workload.on_jobs(loaded, known_machines(loaded), work)


def _check_home(settings: Settings) -> None:
    """Raise SetupFailed if the registry is in a Muster home that belongs to another user."""
    home = settings.home
    if settings.database_url is None and home.exists() and not os.access(home, os.W_OK | os.X_OK):
        raise SetupFailed(
            f"You may not write to Muster's home {home}.",
            remedy="Run the same command as its owner (root, if root ran `up`), or name another "
            "home: MUSTER_HOME.",
        )
