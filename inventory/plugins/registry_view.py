"""Inventory plugin: the generated view of the registry, wherever MUSTER_HOME is."""

import os
import sys
from pathlib import Path

from ansible.inventory.data import InventoryData
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.inventory.yaml import InventoryModule as YamlInventory

DOCUMENTATION = """
name: registry_view
short_description: Machines from the registry's generated inventory view
description:
  - Reads C(inventory/machines.yaml) in Muster's home. That is E(MUSTER_HOME), else C(home) in
    E(MUSTER_CONFIG) or in the checkout's C(site/muster.toml), else the checkout's C(var).
  - The view is absent before the first machine is registered; that is an empty inventory.
options:
  plugin:
    description: Names this plugin.
    choices: [registry_view]
  yaml_extensions:
    description: Extensions that the view may have.
    type: list
    elements: string
    default: [.yaml]
"""


class InventoryModule(YamlInventory):
    """Ansible's own YAML inventory, read from the place where the registry's view is kept."""

    NAME = "registry_view"

    def parse(
        self, inventory: InventoryData, loader: DataLoader, path: str, cache: bool = True
    ) -> None:
        """Add the hosts of the view to `inventory`; `path` is the file that names this plugin."""
        view = _home(Path(path).resolve().parent.parent) / "inventory" / "machines.yaml"
        if view.is_file():
            super().parse(inventory, loader, str(view), cache)


def _home(checkout: Path) -> Path:
    """Muster's home, as its own settings name it.

    Ansible's Python may lack pydantic, so this uses only the part of Muster that works without.
    """
    home = os.environ.get("MUSTER_HOME")
    if not home:
        if str(checkout) not in sys.path:
            sys.path.append(str(checkout))
        from fleet.base.loose_names import as_saved  # noqa: PLC0415
        from fleet.home.configuration.files import read_config  # noqa: PLC0415

        named = os.environ.get("MUSTER_CONFIG")
        config = Path(named) if named else as_saved(checkout / "site" / "muster.toml")
        home = read_config(config).get("home", checkout / "var")
    return Path(home).expanduser()
