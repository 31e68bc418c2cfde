"""The owner's choices of language models, and the saved placement, among the cluster's files."""

import json
from collections.abc import Collection
from pathlib import Path
from typing import Any

from pydantic import TypeAdapter, ValidationError

from fleet.base.frozen import Frozen
from fleet.cluster import credentials
from fleet.home.settings import Settings
from fleet.home.state.reading import read_json
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import StorageFailed

AUTO = "auto"
PARTIAL = "partial"
"""A key of the saved placement: the owner chose single machines, and never placed all models."""


class ModelChoice(Frozen):
    """What the owner wants a machine to serve. A stopped machine keeps `model` for its start."""

    model: str = AUTO
    is_stopped: bool = False

    @property
    def is_fixed(self) -> bool:
        """Whether a placement must leave the machine as the owner set it."""
        return self.is_stopped or self.model != AUTO


_CHOICES = TypeAdapter(dict[str, ModelChoice])


def read(settings: Settings) -> dict[str, ModelChoice]:
    """The choices by machine id. Raises StorageFailed, because a guess could undo them."""
    path = _path(settings)
    try:
        return _CHOICES.validate_json(path.read_bytes())
    except FileNotFoundError:
        return {}
    except (OSError, ValidationError) as error:
        raise StorageFailed(
            f"{path} cannot be read.", remedy="Restore it, or delete it and choose again."
        ) from error


def record(settings: Settings, machine_id: str, choice: ModelChoice) -> None:
    """Store a machine's choice. The caller holds the lock of the models."""
    atomic_write(_path(settings), _CHOICES.dump_json(read(settings) | {machine_id: choice}))


def order_path(settings: Settings) -> Path:
    """Path of the saved placement: the user's request and each machine's `expert` files."""
    return credentials.folder_of(settings) / "experts.json"


def last_order(settings: Settings) -> dict[str, Any]:
    """The saved placement; empty if there is none."""
    return read_json(settings.home, order_path(settings), dict[str, Any]) or {}


def put_back(
    settings: Settings,
    order: dict[str, Any],
    choices: dict[str, ModelChoice],
    kept: Collection[str],
) -> None:
    """Return to an earlier placement and its choices. The machines in `kept` keep their new files.

    The caller holds the lock of the models.
    """
    if choices != read(settings):
        atomic_write(_path(settings), _CHOICES.dump_json(choices))
    now = last_order(settings)
    new = {name: files for name, files in now.get("machines", {}).items() if name in kept}
    if not (order or new):
        order_path(settings).unlink(missing_ok=True)
        return
    earlier = {"wish": order.get("wish", {}), "machines": order.get("machines", {}) | new}
    atomic_write(order_path(settings), json.dumps(order | now | earlier))


def _path(settings: Settings) -> Path:
    return credentials.folder_of(settings) / "model-choices.json"
