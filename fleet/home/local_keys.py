"""Local keys: one authenticates the agent to the API, one `./muster chat` to the agent.

Each key is in a file that only its owner can read. Servers get only the key's digest. Prefect's
password is kept in the same way.
"""

import contextlib
import os
import secrets
import tempfile
from dataclasses import dataclass
from pathlib import Path

from fleet.home.keys import digest_of
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

_KEY_BYTES = 32
_SHORTEST = 32
_LONGEST = 256


@dataclass(frozen=True)
class LocalKeys:
    """Hex SHA-256 digests of the agent's API key and of the key `muster chat` sends."""

    operator_digest: str
    chat_digest: str


def ensure_local_keys(settings: Settings) -> LocalKeys:
    """Return the digests of both keys; make keys that are missing. Raises SetupFailed."""
    return LocalKeys(
        operator_digest=digest_of(_ensure(settings.operator_key_file)),
        chat_digest=digest_of(_ensure(settings.chat_key_file)),
    )


def ensure_prefect_password(settings: Settings) -> None:
    """Make Prefect's password, unless it exists or the settings have one. Raises SetupFailed."""
    if settings.prefect_auth_string is None:
        _ensure(settings.prefect_password_file)


def read_key(path: Path) -> str:
    """The key in a file. Raises SetupFailed when there is none."""
    try:
        key = path.read_text(encoding="ascii").strip()
    except FileNotFoundError as error:
        raise SetupFailed(
            f"There is no key at {path}.",
            remedy="`./muster up` creates the key. To use another key file, pass --key-file.",
        ) from error
    except (OSError, UnicodeDecodeError) as error:
        raise SetupFailed(
            f"The key at {path} cannot be read.", remedy="Run this as the user that owns it."
        ) from error
    if not key or len(key) > _LONGEST or not key.isprintable() or " " in key:
        raise SetupFailed(
            f"{path} does not contain a key.",
            remedy="Delete the file; `./muster up` creates a new key.",
        )
    return key


def _ensure(path: Path) -> str:
    try:
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        if not path.exists():
            _make(path)
        path.chmod(0o600)
    except OSError as error:
        raise SetupFailed(
            f"The key {path} cannot be written: {error.strerror or error}.",
            remedy="Make its folder writable, or choose another MUSTER_HOME.",
        ) from error
    key = read_key(path)
    if len(key) < _SHORTEST:
        raise SetupFailed(
            f"The key at {path} is too short.",
            remedy="Delete the file; `./muster up` creates a new key.",
        )
    return key


def _make(path: Path) -> None:
    """Write a new key to `path` atomically, unless another process wrote one first."""
    descriptor, written = tempfile.mkstemp(prefix=f".{path.name}.", dir=path.parent)
    try:
        with os.fdopen(descriptor, "w") as file:
            file.write(f"{secrets.token_urlsafe(_KEY_BYTES)}\n")
            file.flush()
            os.fsync(file.fileno())
        with contextlib.suppress(FileExistsError):
            os.link(written, path)
    finally:
        os.unlink(written)
