"""Each entry's last pass, in `tests/passes.json`. It is committed, so it outlives a machine."""

import json
from collections.abc import Callable
from datetime import datetime
from pathlib import Path

from filelock import FileLock
from pydantic import TypeAdapter, ValidationError

from fleet.base.frozen import Frozen
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest

FILE = "tests/passes.json"


class Pass(Frozen):
    """`digest` is that of the entry's inputs, which may include edits on top of `commit`.

    `wall` and `cpu` are seconds, if they were measured.
    """

    digest: str
    commit: str
    at: datetime
    wall: float | None = None
    cpu: float | None = None


_FORMAT = TypeAdapter(dict[str, Pass])


def read(checkout: Path) -> dict[str, Pass]:
    try:
        return _FORMAT.validate_json((checkout / FILE).read_bytes())
    except FileNotFoundError:
        return {}
    except ValidationError as error:
        raise InvalidRequest(
            f"{FILE} cannot be read: {error.errors()[0]['msg']}.",
            remedy="After a merge conflict, keep each entry's newer line.",
        ) from None


def record(checkout: Path, name: str, new: Pass) -> None:
    _edit(checkout, lambda passes: passes | {name: new})


def void(checkout: Path, name: str, digest: str) -> None:
    """Withdraw the entry's pass if it was for this digest. Its times stay."""

    def without(passes: dict[str, Pass]) -> dict[str, Pass]:
        if (last := passes.get(name)) and last.digest == digest:
            passes[name] = last.model_copy(update={"digest": ""})
        return passes

    _edit(checkout, without)


def _edit(checkout: Path, change: Callable[[dict[str, Pass]], dict[str, Pass]]) -> None:
    """One line for each entry keeps merges simple. `stale` and `changed` may write at once."""
    with FileLock(checkout / ".venv/passes.lock"):
        passes = sorted(change(read(checkout)).items())
        lines = (f"  {json.dumps(name)}: {each.model_dump_json()}" for name, each in passes)
        atomic_write(checkout / FILE, "{\n" + ",\n".join(lines) + "\n}\n")
