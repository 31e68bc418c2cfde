"""The pool that a placement offers, and the owner's answer. The flows and the page share this."""

from pathlib import Path

from fleet.base.frozen import Frozen
from fleet.cluster import credentials
from fleet.home.settings import Settings
from fleet.home.state.reading import intact, read_or_warn
from standalone.base.atomic_files import atomic_write

ARTIFACT = "offer"
"""The key of the Prefect artifact with a plan's `Offer` as JSON, or `null` if it has no pool."""
_YES, _NO = "yes", "no"


class Holder(Frozen):
    """A machine that must stay on, with its number of layers and their memory in bytes."""

    machine: str
    layers: int
    memory: int


class Offer(Frozen):
    """What a pool would give and cost. `quick` is the title of the small model beside it.

    The waits for talk and for an action are estimates unless `is_measured`; the times to compile
    and to start always are. A download or a build that is already there counts 0.
    """

    model: str
    title: str
    parts: tuple[Holder, ...]
    quick: str = ""
    talk_seconds: float
    action_seconds: float
    is_measured: bool = False
    download_bytes: int = 0
    compile_seconds: float = 0
    start_seconds: float = 0


class Told(Frozen):
    """The ids of the `machines` that Muster has looked at, and the `models` that it has offered."""

    machines: frozenset[str] = frozenset()
    models: frozenset[str] = frozenset()


def read_answer(settings: Settings) -> bool | None:
    """Whether the owner approved a pool or declined it; None if neither. Raises DamagedFile."""
    path = intact(settings.home, _answer_path(settings))
    return path.read_text("utf-8").strip() == _YES if path.exists() else None


def record_answer(settings: Settings, *, is_wanted: bool) -> None:
    atomic_write(_answer_path(settings), _YES if is_wanted else _NO)


def read_told(settings: Settings) -> Told:
    return read_or_warn(settings.home, _told_path(settings), Told) or Told()


def record_told(settings: Settings, told: Told) -> None:
    atomic_write(_told_path(settings), told.model_dump_json())


def _answer_path(settings: Settings) -> Path:
    return credentials.folder_of(settings) / "model-pool"


def _told_path(settings: Settings) -> Path:
    return credentials.folder_of(settings) / "model-offers.json"
