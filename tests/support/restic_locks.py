"""Locks in a backup repository: one that a live restic holds, and ones that are made up.

`python restic_locks.py PIPE` holds a lock in a control node's repository.
"""

import hashlib
import json
import os
import sys
from base64 import b64decode
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from cryptography.hazmat.primitives.ciphers import Cipher
from cryptography.hazmat.primitives.ciphers.algorithms import AES
from cryptography.hazmat.primitives.ciphers.modes import CTR, ECB
from cryptography.hazmat.primitives.poly1305 import Poly1305

from clients.restic import Restic
from fleet.backups.repository import repository_of
from fleet.home.settings import Settings, load_settings


def hold_lock(settings: Settings, pipe: Path) -> None:
    """restic takes an exclusive lock, and then waits for a new password that never comes."""
    restic = Restic(settings, repository_of(settings))
    restic._run("key", "passwd", f"--new-password-file={pipe}")


def has_reader(pipe: Path) -> int | None:
    """The pipe's writing end, once restic reads it. restic gives up when that is closed."""
    with suppress(OSError):
        return os.open(pipe, os.O_WRONLY | os.O_NONBLOCK)
    return None


def fake_lock(restic: Restic, folder: Path, host: str, at: datetime, *, exclusive: bool) -> Path:
    """Store a lock as restic's design document describes it."""
    key, nonce = json.loads(restic._run("cat", "--no-lock", "masterkey")), os.urandom(16)
    lock = {"time": at.isoformat(), "exclusive": exclusive, "hostname": host, "pid": os.getpid()}
    cipher = Cipher(AES(b64decode(key["encrypt"])), CTR(nonce))
    sealed = cipher.encryptor().update(json.dumps(lock).encode())
    mask = Cipher(AES(b64decode(key["mac"]["k"])), ECB()).encryptor().update(nonce)
    data = nonce + sealed + Poly1305.generate_tag(b64decode(key["mac"]["r"]) + mask, sealed)
    (file := folder / "locks" / hashlib.sha256(data).hexdigest()).write_bytes(data)
    return file


if __name__ == "__main__":
    hold_lock(load_settings(), Path(sys.argv[1]))
