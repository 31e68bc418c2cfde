"""A machine that keeps backups: a real sshd on loopback, and a small disk. Needs root."""

import os
import shutil
import socket
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path

import jinja2

from fleet.backups.repository import Repository
from fleet.home.settings import Settings
from fleet.machines.registry.database import open_registry
from standalone.base.product import PRODUCT
from tasks.backups import setup
from tasks.machines.ssh import ensure_key
from tests.conftest import free_port
from tests.support.backups import create_cheap_repository, small_disk
from tests.support.health import add_ready
from tests.support.waiting import wait_for


@contextmanager
def keeper(
    settings: Settings, name: str, address: str = "127.0.0.1", **columns: object
) -> Iterator[tuple[Repository, Path]]:
    """Register the machine, and yield its empty repository and its disk.

    sshd has the settings of the role backup_target, for an account that exists here.
    """
    port, host_key = free_port(), ensure_key(settings.home.with_name(f"{name}_host_key"))
    pinned = [Path(f"{host_key}.pub").read_text().strip()]
    with closing(open_registry(settings.registry_url)) as registry:
        machine = add_ready(registry, name, address=address, ssh_host_keys=pinned, **columns)
    made = setup.on_machine(settings, machine)
    assert made.sftp is not None
    login = made.sftp.model_copy(update={"port": port, "user": "nobody"})
    with (
        tempfile.TemporaryDirectory(prefix="muster-sftp-", dir="/run") as top,
        small_disk(Path(top, "repositories"), "48m") as disk,
    ):
        os.chmod(top, 0o755)
        create_cheap_repository(disk / str(made.home_id))
        for each in (disk, *disk.rglob("*")):
            shutil.chown(each, "nobody")
        key = (settings.home / "keys/backup_ed25519.pub").read_text()
        Path(top, "authorized_keys").write_text(f"restrict {key}")
        with _sshd(Path(top), address, port, host_key):
            yield made.model_copy(update={"sftp": login}), disk


@contextmanager
def _sshd(folder: Path, address: str, port: int, host_key: Path) -> Iterator[None]:
    role = jinja2.Template((PRODUCT / "roles/backup_target/templates/sshd.conf.j2").read_text())
    limits = role.render(backup_target_folder=folder).replace("muster-backup", "nobody")
    own = f"ListenAddress {address}:{port}\nHostKey {host_key}\nPidFile none\n"
    config = host_key.with_suffix(".conf")
    config.write_text(f"{own}Subsystem sftp internal-sftp\n{limits}\n")
    os.makedirs("/run/sshd", exist_ok=True)
    with subprocess.Popen(["/usr/sbin/sshd", "-D", "-f", config]) as sshd:
        try:
            wait_for("sshd", lambda: is_listening(port, address))
            yield
        finally:
            sshd.terminate()


def is_listening(port: int, address: str) -> bool:
    with socket.socket() as client:
        return client.connect_ex((address, port)) == 0


def fill(disk: Path, leave: int = 0) -> Path:
    """Use up all but that many bytes of a small disk; return the file that does."""
    file = disk / "other-data"
    with suppress(OSError), file.open("ab", buffering=0) as stream:
        while stream.write(bytes(2**20)):
            pass
    os.truncate(file, file.stat().st_size - leave)
    return file
