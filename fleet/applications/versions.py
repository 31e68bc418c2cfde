"""An application's deployments, updates and rollbacks: `jobs/versions/NAME.json` in the home.

Nomad's versions of its job count each stop and start, and do not contain its Compose file.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path

from fleet.applications import changes, records
from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES, Text
from fleet.home.state.reading import read_or_warn
from standalone.base.atomic_files import atomic_write
from standalone.base.remote_text import sanitize

_KEPT = 50


class Entry(Frozen):
    """`changes` has no secrets, and is by language. `edition` is the version of a store's entry."""

    number: int
    at: datetime
    edition: str = ""
    is_rollback: bool = False
    changes: Mapping[str, tuple[str, ...]] = {}


class Journal(Frozen):
    entries: tuple[Entry, ...] = ()


def read(home: Path, present: records.Version) -> Sequence[Entry]:
    """An application's versions, oldest first. Without a journal, only the present one is known."""
    if journal := read_or_warn(home, _path(home, present.application.name), Journal):
        return journal.entries
    at = datetime.fromtimestamp(present.revision / 1e9, UTC)  # a revision is a file's mtime
    return [Entry(number=1, at=at, edition=_edition(present))] if present.revision else []


def add(
    home: Path, old: records.Version, new: records.Version, *, is_rollback: bool = False
) -> None:
    """Record the step from `old` to `new`. Repeating it, with `new` as `old`, adds nothing."""
    known = read(home, old)
    lines = list(differences(old, new)) if known else []
    if known and not lines and (not is_rollback or known[-1].is_rollback):
        return
    hide = old.file.secrets().then(new.file.secrets()).hider()
    entry = Entry(
        number=known[-1].number + 1 if known else 1,
        at=datetime.now(UTC),
        edition=_edition(new),
        is_rollback=is_rollback,
        changes={code: tuple(hide(each.to(code)) for each in lines) for code in LANGUAGES},
    )
    (path := _path(home, new.application.name)).parent.mkdir(0o700, parents=True, exist_ok=True)
    atomic_write(path, Journal(entries=(*known, entry)[-_KEPT:]).model_dump_json(), 0o600)


def forget(home: Path, name: str) -> None:
    _path(home, name).unlink(missing_ok=True)


def differences(old: records.Version, new: records.Version) -> Iterator[Text]:
    """Describe what changed between two versions. Pure."""
    before, after = old.application, new.application
    yield from changes.differences(before, after)
    edited = (path for path, data in after.files.items() if before.files.get(path) != data)
    if paths := ", ".join(map(sanitize, edited)):
        yield Text("version-files", paths=paths)
    if before.images == after.images and (renewed := {*new.images} - {*old.images}):
        names = sorted(sanitize(each.partition("@")[0]) for each in renewed)
        yield Text("version-images", images=", ".join(names))
    if before.closed and not after.closed:
        yield Text("version-opened")


def _edition(version: records.Version) -> str:
    return origin.version if (origin := version.file.origin) else ""


def _path(home: Path, name: str) -> Path:
    return home / "jobs" / "versions" / f"{name}.json"
