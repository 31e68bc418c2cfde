"""The owner's public SSH keys, which every machine gets: one OpenSSH line each, in the home."""

from collections.abc import Callable
from pathlib import Path

from fleet.home import backup_wanted
from fleet.home.settings import Settings
from fleet.home.state.reading import intact, warn_if_empty
from standalone.base import locks
from standalone.base.atomic_files import atomic_write

_LOCK_SECONDS = 30


def read(settings: Settings) -> list[str]:
    path = intact(settings.home, _path(settings))
    warn_if_empty(path)
    return path.read_text(encoding="utf-8").splitlines() if path.exists() else []


def update(settings: Settings, change: Callable[[list[str]], list[str]]) -> bool:
    """Replace the keys with what `change` makes of them. Returns whether they differ."""
    with locks.exclusively(
        settings.locks_dir / "owner-keys.lock", what="The list of SSH keys", timeout=_LOCK_SECONDS
    ):
        before = read(settings)
        if (after := change(before)) != before or not after:
            _write(_path(settings), after)
    if before and not after:  # no file is left whose time would show the change
        backup_wanted.ask(settings.home)
    return after != before


def _write(path: Path, keys: list[str]) -> None:
    if keys:
        atomic_write(path, "".join(f"{key}\n" for key in keys))
    else:
        path.unlink(missing_ok=True)  # an empty file would look like damage


def _path(settings: Settings) -> Path:
    return settings.home / "owner_keys.pub"
