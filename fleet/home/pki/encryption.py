"""Authenticated encryption of files, used for backups."""

import os
import secrets
from pathlib import Path

from fleet.home.settings import Settings
from fleet.home.state.reading import intact
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest

_MAGIC = b"muster-sealed-1\n"
_KEY_BYTES = 32
_NONCE_BYTES = 12


def backup_key(settings: Settings) -> Path:
    """Return the path of the backup encryption key, creating the key on first use."""
    path = settings.home / "keys" / "backup_key"
    if not intact(settings.home, path).exists():
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        atomic_write(path, f"{secrets.token_hex(_KEY_BYTES)}\n".encode("ascii"), 0o600)
    return path


def is_sealed(content: bytes) -> bool:
    return content.startswith(_MAGIC)


def seal(content: bytes, key: Path) -> bytes:
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM  # noqa: PLC0415

    nonce = os.urandom(_NONCE_BYTES)
    return _MAGIC + nonce + AESGCM(_read(key)).encrypt(nonce, content, _MAGIC)


def unseal(sealed: bytes, key: Path) -> bytes:
    """Decrypt a file's content. Raises InvalidRequest for a wrong key or a modified file."""
    from cryptography.exceptions import InvalidTag  # noqa: PLC0415
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM  # noqa: PLC0415

    start = len(_MAGIC) + _NONCE_BYTES
    try:
        return AESGCM(_read(key)).decrypt(sealed[len(_MAGIC) : start], sealed[start:], _MAGIC)
    except InvalidTag, ValueError:
        raise InvalidRequest(
            f"The key in {key} does not open this file, or the file is damaged.",
            remedy="Pass the key that the file was encrypted with: --key FILE",
        ) from None


def _read(key: Path) -> bytes:
    try:
        content = bytes.fromhex(key.read_text(encoding="ascii"))
    except (OSError, ValueError) as error:
        raise InvalidRequest(f"The key {key} cannot be read: {error}") from error
    if len(content) != _KEY_BYTES:
        raise InvalidRequest(f"{key} is not a key of {_KEY_BYTES} bytes.")
    return content
