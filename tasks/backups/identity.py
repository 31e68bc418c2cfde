"""A control node's identity outside of the home: its SSH host keys and its ids in the cluster.

A backup has these files in `identity/`, under their absolute paths.
"""

import asyncio
import io
import os
import pwd
import tarfile
from collections.abc import Sequence
from pathlib import Path

from clients.ssh import client as ssh
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.atomic_files import atomic_write

FOLDER = "identity"
HOST_KEYS = tuple(
    f"etc/ssh/ssh_host_{kind}_key{end}"
    for kind in ("ed25519", "ecdsa", "rsa")
    for end in ("", ".pub")
)
# A cluster snapshot knows its members by these ids, and Consul reserves a name for its id.
CLUSTER_IDS = (
    "var/lib/consul/node-id",
    "var/lib/nomad/client/client-id",
    "var/lib/nomad/client/secret-id",
)


def save(settings: Settings, own: Machine, backup: Path) -> None:
    """Copy the files over SSH, since only root can read them. Raises MusterError."""
    names = (*HOST_KEYS, *CLUSTER_IDS)
    command = f"tar --create --dereference --ignore-failed-read --directory=/ {' '.join(names)}"
    packed = asyncio.run(ssh.run(settings, own, command))
    with tarfile.open(fileobj=io.BytesIO(packed), mode="r:") as archive:
        for entry in archive:
            if entry.name in names and (file := archive.extractfile(entry)):
                _write(backup / FOLDER / entry.name, file.read(), 0o600)


def put_back(backup: Path, names: Sequence[str], previous: Path, root: Path = Path("/")) -> None:
    """Install the saved files, and keep those that they replace below `previous`. Needs root."""
    for name in names:
        saved, target, kept = backup / FOLDER / name, root / name, previous / FOLDER / name
        if not saved.is_file() or (target.exists() and target.read_bytes() == saved.read_bytes()):
            continue
        if target.exists() and not kept.exists():
            _write(kept, target.read_bytes(), 0o600)
        # Consul runs as a user that may not exist yet, in a folder that its role closes to others.
        _write(target, saved.read_bytes(), 0o644 if name.endswith((".pub", "node-id")) else 0o600)


def host_keys() -> tuple[str, ...]:
    """This computer's public SSH host keys, without their comments."""
    files = (Path("/", name) for name in HOST_KEYS if name.endswith(".pub"))
    return tuple(" ".join(file.read_text().split()[:2]) for file in files if file.exists())


def authorize(user: str, keys: Sequence[str]) -> None:
    """Let these public keys log in as the user, beside the present ones. Needs root."""
    account = pwd.getpwnam(user)
    file = Path(account.pw_dir, ".ssh", "authorized_keys")
    lines = file.read_text().splitlines() if file.exists() else []
    if missing := [key for key in keys if key not in lines]:
        _write(file, "".join(f"{line}\n" for line in (*lines, *missing)).encode(), 0o600)
        for path in (file.parent, file):
            os.lchown(path, account.pw_uid, account.pw_gid)


def _write(path: Path, content: bytes, mode: int) -> None:
    os.makedirs(path.parent, mode=0o700, exist_ok=True)
    atomic_write(path, content, mode)
