"""Open settings and registry for a command."""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, TypeVar

from cli.up.claim import holder
from fleet.backup.contents import refuse_unfinished_restore
from fleet.errors import SetupFailed
from fleet.registry.database import Registry, open_registry
from fleet.settings import Settings, load_settings

if TYPE_CHECKING:
    from clients.cluster.nomad_jobs import Jobs
    from fleet.models import Machine

T = TypeVar("T")


def settings() -> Settings:
    """Load the settings from the environment and muster.toml.

    A running `up`'s addresses take precedence, since its options may have changed them.
    """
    loaded = load_settings()
    running = holder(loaded)
    if running is None:
        return loaded
    return load_settings(**running.model_dump(exclude={"pid", "since"}))


def settings_for_machines() -> Settings:
    """Return the settings, plus the SSH proxy for lab machines if the lab network is up."""
    from fleet.host.namespaces import namespace_path
    from lab.addresses import lab_names, ssh_proxy_entry

    loaded = settings()
    if not namespace_path(lab_names(loaded.home).netns).exists():
        return loaded
    return loaded.model_copy(update={"ssh_proxies": (ssh_proxy_entry(loaded), *loaded.ssh_proxies)})


@contextmanager
def registry(loaded: Settings | None = None) -> Iterator[Registry]:
    """Open the registry and close it at the end. Raises SetupFailed."""
    chosen = loaded or settings()
    _check_home(chosen)
    refuse_unfinished_restore(chosen)
    opened = open_registry(chosen.registry_url)
    try:
        yield opened
    finally:
        opened.close()


def known_machines(loaded: Settings) -> "list[Machine]":
    """Return all machines that are not retired, sorted by name."""
    from fleet.host.inventory_groups import with_inventory_groups
    from fleet.registry import machines

    with registry(loaded) as opened, opened.read() as session:
        found = machines.listing(session)
    return with_inventory_groups(loaded, found)


def on_jobs(loaded: Settings, work: "Callable[[Jobs], T]") -> T:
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
