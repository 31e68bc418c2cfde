"""The repairs that the last hourly check tried in vain. They are evidence for conditions."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from pydantic import TypeAdapter, ValidationError

from fleet.base.frozen import Frozen
from fleet.cluster.credentials import folder_of
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write

_FILE = "failed-repairs.json"


class FailedRepair(Frozen):
    """`where` is a machine's name, or "cluster"."""

    at: datetime
    where: str
    text: str


_REPAIRS = TypeAdapter(Sequence[FailedRepair])


def read(settings: Settings) -> Sequence[FailedRepair]:
    """The repairs; none if the file is missing or damaged."""
    with suppress(OSError, ValidationError):
        return _REPAIRS.validate_json((folder_of(settings) / _FILE).read_bytes())
    return ()


def write(settings: Settings, repairs: Sequence[FailedRepair]) -> None:
    atomic_write(folder_of(settings) / _FILE, _REPAIRS.dump_json(repairs), 0o600)
