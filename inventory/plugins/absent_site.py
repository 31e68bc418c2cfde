"""Inventory plugin: a clone's `site/inventory`, which ansible.cfg names, need not exist."""

from pathlib import Path

from ansible.plugins.inventory import BaseInventoryPlugin

DOCUMENTATION = """
name: absent_site
short_description: No hosts, for a site folder without an inventory
description:
  - Any other source that cannot be read is still an error.
"""


class InventoryModule(BaseInventoryPlugin):
    NAME = "absent_site"

    def verify_file(self, path: str) -> bool:
        return Path(path).match("site/inventory") and not Path(path).exists()
