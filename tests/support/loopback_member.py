"""A real sshd on loopback as the machine of an application. Docker and apt-get are scripts."""

import os
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest
from sqlalchemy import update

from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import release_of
from fleet.applications.job_files import JobFile
from fleet.cluster import volumes
from fleet.cluster.credentials import folder_of
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from fleet.machines.registry.tables import MachineRow
from fleet.machines.ssh_options import write_known_hosts
from tests.conftest import free_port
from tests.support.waiting import wait_for

_SERVICES = {
    "web": {
        "user": "1234:1235",
        "ports": [{"target": 80, "published": "8080"}],
        "volumes": [
            {"type": "bind", "source": "./films", "target": "/media", "read_only": True},
            {"type": "bind", "source": "./cache", "target": "/data"},
        ],
    },
    "db": {"user": "0:0", "volumes": [{"type": "volume", "source": "db", "target": "/data"}]},
}
_CONFIG = {"services": {n: x | {"image": "i"} for n, x in _SERVICES.items()}, "volumes": {"db": {}}}
WIKI = JobFile(text="services:", application=Application(name="wiki", config=_CONFIG))


@dataclass(frozen=True)
class Member:
    """`programs` is its whole PATH, and `folder` the application's volume."""

    settings: Settings
    registry: Registry
    programs: Path
    folder: Path

    def script(self, name: str, text: str) -> None:
        (self.programs / name).write_text(f"#!/bin/sh\n{text}\n")
        (self.programs / name).chmod(0o755)

    def hold(self, file: JobFile) -> None:
        """Leave what a deployment does before the start."""
        assert file.application
        (self.folder / "release.json").write_text(
            release_of(file.application, {"i": "i"}, {"i": ()})
        )
        records.write(self.settings.home, records.Record(present=records.Version(file=file)))
        folder_of(self.settings).mkdir(exist_ok=True)
        volumes.set_given(self.settings, "attic-3", {"wiki": volumes.Folder(path=str(self.folder))})

    def deploy_wiki(self) -> Path:
        """Return the folder behind /media."""
        self.hold(WIKI)
        for path in "files/films", "files/cache", "volumes/db":
            (self.folder / path).mkdir(parents=True)
        return self.folder / "files/films"


@contextmanager
def loopback_member(settings: Settings, registry: Registry, top: Path) -> Iterator[Member]:
    """The registry's machine attic-3. It lacks rsync."""
    if os.geteuid() or not (shutil.which("rsync") and os.path.exists("/usr/sbin/sshd")):
        pytest.skip("needs root, rsync and sshd")
    member, port = Member(settings, registry, top / "bin", top / "volume"), free_port()
    for folder in member.programs, member.folder, settings.ssh_key_file.parent, Path("/run/sshd"):
        folder.mkdir(parents=True, exist_ok=True)
    (member.programs / "python3").symlink_to(os.path.realpath(sys.executable))
    (member.programs / "sh").symlink_to("/bin/sh")
    member.script("apt-get", f"/bin/ln -s {shutil.which('rsync')} {member.programs}")
    for key in (each for each in (top / "host", settings.ssh_key_file) if not each.exists()):
        subprocess.run(["ssh-keygen", "-qted25519", "-N", "", "-C", "", "-f", key], check=True)
    (top / "sshd.conf").write_text(
        f"ListenAddress 127.0.0.1:{port}\nHostKey {top}/host\nPidFile none\nStrictModes no\n"
        f"AuthorizedKeysFile {settings.ssh_key_file}.pub\nAuthenticationMethods publickey\n"
        f'ForceCommand PATH={member.programs} exec /bin/sh -c "${{SSH_ORIGINAL_COMMAND:-sh}}"\n'
    )
    change = update(MachineRow).filter_by(name="attic-3")
    with registry.write() as session:
        keys, variables = [(top / "host.pub").read_text().strip()], {"ansible_port": port}
        session.execute(change.values(address="127.0.0.1", ssh_host_keys=keys, variables=variables))
        write_known_hosts(settings, machine := machines.get(session, "attic-3"))
        assert port == machine.ssh_port

    def listens() -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    with subprocess.Popen(["/usr/sbin/sshd", "-De", "-f", top / "sshd.conf"]) as sshd:
        try:
            wait_for("sshd", listens)
            yield member
        finally:
            sshd.terminate()
            records.forget(settings.home, "wiki")
            (folder_of(settings) / "attic-3.volumes").unlink(missing_ok=True)
            with registry.write() as session:
                session.execute(change.values(address=None, ssh_host_keys=[], variables={}))
