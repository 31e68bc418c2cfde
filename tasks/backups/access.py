"""Access does not go back in time: what was withdrawn after a backup stays withdrawn.

A restored home grants only what its later states still grant. Those are the present home, and the
newest backup. Keys and rooms that were added after the backup are lost like any other change.
"""

import filecmp
import re
import stat
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from clients import sqlite
from clients.restic import Restic, Snapshot
from fleet.backups import status
from fleet.backups.contents import Manifest
from fleet.base.written import UndecodableText, decoded
from fleet.home import active, keys
from fleet.home.configuration.files import parse
from fleet.home.settings import Settings
from fleet.home.state.files import NAMED_KEYS, OWNER_KEYS
from fleet.home.state.survey import is_damaged
from fleet.machines import owner_keys
from fleet.rooms import records as rooms
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import BackupFailed, SetupFailed
from tasks.backups.databases import copy_path

_SSH_KEY = Path("keys/operator_ed25519")
_OWNERS_SSH_KEYS, _SETTINGS = "home" / OWNER_KEYS, Path("site/muster.toml")
_API_KEY = re.compile(r"[\w-]{43}")
_DIGEST = re.compile(r"[0-9a-f]{64}", re.IGNORECASE)
# No key has this digest. An empty `agent_keys` would let `agent_open_on_loopback` apply.
_NO_KEY = "0" * 64


def _limit_settings(path: Path, later: str) -> None:
    """Overwrite the digests of the keys that the `later` settings lack, and keep the rest."""
    stored = path.read_bytes()
    if revoked := _digests(stored) - _digests(later.encode()):
        text = without_keys(decoded(stored), revoked)
        atomic_write(path, text, stat.S_IMODE(path.stat().st_mode))


def _digests(settings: bytes) -> set[str]:
    found = parse(settings, _SETTINGS.name)
    return set(_DIGEST.findall(f"{found.get('agent_keys')} {found.get('api_keys')}".lower()))


def configured_keys(backup: Path) -> set[str]:
    """The digests of the keys that an unpacked backup's settings grant."""
    with suppress(OSError, ValueError, SetupFailed):
        return _digests((backup / _SETTINGS).read_bytes())
    return set()


def without_keys(settings: str, digests: set[str]) -> str:
    return re.sub("|".join(digests), _NO_KEY, settings, flags=re.IGNORECASE)


def _keep_later_key(path: Path, later: str) -> None:
    """Replace a restored API key with its later value.

    The key `owner` is revoked by deleting it, after which Muster makes a new one.
    """
    if _API_KEY.fullmatch(later.strip()) and later != path.read_text(encoding="ascii"):
        atomic_write(path, later, 0o600)


# By its path in a backup, what limits a restored file to the rights in its later text.
_LIMITS: dict[Path, Callable[[Path, str], None]] = {
    "home" / NAMED_KEYS: keys.limit_to,
    "home" / rooms.FILE: rooms.limit_to,
    Path("home/keys/agent_chat_key"): _keep_later_key,
    _OWNERS_SSH_KEYS: owner_keys.limit_to,
    _SETTINGS: _limit_settings,
}


def newest_access(restic: Restic, backup: Snapshot) -> dict[Path, str] | None:
    """The files that grant access in the home's newest backup; None if that is `backup`.

    Unreadable backups are skipped: `backup` may have been chosen because the later ones are
    damaged.
    """
    own = [each for each in restic.snapshots() if each.home_id == backup.home_id]
    later = [each for each in own if each.time > backup.time and each.id != backup.id]
    for snapshot in reversed(later):
        with suppress(BackupFailed):
            return _access_in(restic, snapshot)
    return {} if later else None


def limit_by_later_backups(restic: Restic, folder: Path, copy: Snapshot) -> None:
    """Withdraw from a standby's copy in `folder` what a backup from after it no longer grants."""
    if (newest := newest_access(restic, copy)) is not None:
        limit(folder, newest)
        limit_sessions(copy_path(folder, "agent", "sqlite"), set())


def _access_in(restic: Restic, snapshot: Snapshot) -> dict[Path, str]:
    restic.manifest(snapshot.id)
    found = dict[Path, str]()
    for name in _LIMITS:
        try:
            found[name] = restic.text_of(snapshot.id, str(name))
        except BackupFailed as error:
            if name == _OWNERS_SSH_KEYS and "not found in snapshot" in str(error):
                found[name] = ""  # the file goes with its last key
    return found


def is_later_state(settings: Settings, backup: Snapshot, manifest: Manifest, home: Path) -> bool:
    """Whether the present home descends from the one in the folder `home`.

    A new installation does not, nor does a computer that Muster had left before the backup.
    """
    ours, theirs = settings.home / _SSH_KEY, home / _SSH_KEY
    has_same_key = ours.is_file() and theirs.is_file() and filecmp.cmp(ours, theirs, shallow=False)
    is_same = has_same_key or status.read(settings.home).home_id == backup.home_id
    standing = active.read(settings)
    return is_same and (standing.is_damaged or standing.term.number >= (manifest.term or 0))


def present_access(settings: Settings) -> dict[Path, str]:
    """The intact files that grant access. A missing one may be the reason for the restore."""
    found, home = dict[Path, str](), settings.home
    if (home / _SSH_KEY).exists() and not (home / OWNER_KEYS).exists():
        found[_OWNERS_SSH_KEYS] = ""  # the file goes with its last key
    for name in _LIMITS:
        inner = Path(*name.parts[1:])
        if name == _SETTINGS or not is_damaged(home, inner):
            with suppress(OSError, UndecodableText):
                path = (settings.site if name == _SETTINGS else home) / inner
                found[name] = decoded(path.read_bytes())
    return found


def limit(folder: Path, later: dict[Path, str]) -> None:
    """Withdraw from the backup in `folder` all that its intact `later` files no longer grant."""
    for name, text in later.items():
        if (folder / name).is_file():
            with suppress(ValueError, SetupFailed):
                _LIMITS[name](folder / name, text)


def sessions_in(database: Path) -> set[str] | None:
    """The digests of the browsers' cookies in the agent's database; None if it is unreadable."""
    try:
        return sqlite.values(database, "sign_ins")
    except BackupFailed:
        return None


def limit_sessions(database: Path, kept: set[str] | None) -> None:
    """End all sessions in a copy of the agent's database but the `kept`; with None, none.

    Sign-in links always go, since they may have been used.
    """
    if (present := sessions_in(database)) is None:  # the backup has no such table
        return
    ended = set[str]() if kept is None else present - kept
    deletions = [f"DELETE FROM sign_ins WHERE digest = '{each}'" for each in ended]  # noqa: S608 - hex
    sqlite.execute(database, ["DELETE FROM sign_in_links", *deletions])
