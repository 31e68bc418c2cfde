"""The stored settings that name where Muster sends data."""

from pathlib import Path

from fleet.home.configuration import editable_store
from fleet.home.settings import EDITABLE


def remove_all(path: Path) -> None:
    """Remove them from a copy of `settings.json`, and keep the rest. Raises SetupFailed."""
    addresses = {name for name, each in EDITABLE.items() if each.is_secret}
    stored = editable_store.read(path.parent)
    editable_store.write(path.parent, {k: v for k, v in stored.items() if k not in addresses})
