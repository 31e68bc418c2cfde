"""A member's runner and nginx in a network namespace. Only SSH and systemctl are fakes."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest

from clients.ssh import compose
from fleet.applications import bundle
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from tasks.applications.volumes import certify
from tests.support.cluster import ready_machine
from tests.support.pxe import running, wait_until

_NGINX = """user root; pid {0}/nginx.pid; error_log {0}/nginx.log; events {{}}
http {{ access_log off; include /run/muster-compose/*.conf; }}"""
_SYSTEMCTL = """#!/bin/sh
echo "$@" >>{0}/systemctl.log
case $1 in
    is-enabled) echo enabled ;;
    reload-or-restart)
        ls {0}/run/muster-compose >{0}/files-at-reload
        exec nginx -c {0}/nginx.conf -s reload ;;
esac
"""


def relocated(text: str, root: Path) -> str:
    for path in ("/run/muster-", "/run/systemd", "/var/lib/muster-compose"):
        text = text.replace(path, f"{root}{path}")
    return text


@dataclass(frozen=True)
class Member:
    netns: str
    address: str
    root: Path

    @property
    def enter(self) -> list[str]:
        path = f"PATH={self.root}:{os.environ['PATH']}"
        return ["nsenter", f"--net=/run/netns/{self.netns}", "env", path]

    def run(self, code: str) -> str:
        """Run Python among the runner's modules, as an application's task does."""
        command = [*self.enter, sys.executable, "-c", f"import front, ports, proxy\n{code}"]
        return subprocess.check_output(command, cwd=self.root / "runner", text=True, timeout=120)

    def serve(self, name: str, port: int, module: str = "front") -> None:
        pem = f"open('{self.root}/{name}/tls.pem', 'rb').read()"
        self.run(f"import {module}; {module}.serve('{name}', '127.0.0.1', {port}, {pem})")

    def certify(self, settings: Settings, name: str) -> list[str]:
        """As a deployment and the hourly check do."""
        (folder := self.root / name).mkdir(exist_ok=True)
        volume = Volume(name=name, machine="pc", origin="pc", path=str(folder))
        return certify(settings, ready_machine("pc", self.address, ()), volume)


@contextmanager
def member(netns: str, address: str, root: Path, nginx: str = "") -> Iterator[Member]:
    """`nginx` replaces a configuration like Debian's."""
    made = Member(netns, address, root)
    for folder in ("runner", "run"):
        (root / folder).mkdir(parents=True)
    for each in bundle.SOURCES.glob("*.py"):
        (root / "runner" / each.name).write_text(relocated(each.read_text(), root))
    (root / "packed.py").write_text(bundle.program(root / "runner"))
    (root / "nginx.conf").write_text(relocated(nginx or _NGINX.format(root), root))
    (root / "systemctl").write_text(_SYSTEMCTL.format(root))
    (root / "systemctl").chmod(0o755)
    command = ["nginx", "-c", f"{root}/nginx.conf", "-g", "daemon off;"]
    with running(netns, command, root / "nginx.out"), pytest.MonkeyPatch.context() as patch:
        patch.setattr(compose, "RUNNER", (sys.executable, "-IBu", f"{root}/packed.py"))
        patch.setattr(compose, "ssh_command", lambda *_: [*made.enter, "sh", "-c"])
        patch.setattr(compose, "write_known_hosts", lambda *_: None)
        patch.setattr(compose.Shell, "user", "root")
        wait_until((root / "nginx.pid").exists, what="nginx", seconds=60)
        yield made
