"""The generated inventory, under the name that released flows and stored results use."""

from fleet.cluster.inventory import FILE_NAME, InventoryView, refresh, render

__all__ = ["FILE_NAME", "InventoryView", "refresh", "render"]
