"""The README's two commands, as root in a fresh clone, on Debian 12.

The computer is a laboratory machine, so its own laboratory runs inside of that.
The entry `e2e/buttons` starts in the same way on Debian 13.
"""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from lab import machine
from lab.wheels import WHEELS, bring_wheels
from tests.support.control_node import Node, laboratory
from tests.support.laboratory import debian
from tests.support.updates import publish_checkout
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]
_SECONDS = 2400
# The laboratory has no package index and no model hub.
_MUSTER = ("env", "--chdir=/root/muster", "HOME=/root", "MUSTER_LOCAL_EXPERT=false")
_MUSTER += ("PIP_NO_INDEX=1", f"PIP_FIND_LINKS={WHEELS}", "./muster")
# The machine's disk is an overlay, which cannot hold the disks of further machines.
_PREPARE = "mkdir muster/var; mount -t tmpfs -o mode=0700 tmpfs muster/var; touch up.out"


def test_up_and_chat(tmp_path: Path) -> None:
    with debian("bookworm"), laboratory(tmp_path, "10.214.57.0/24") as settings:
        laptop = Node(settings, machine.boot(settings, "laptop"), tmp_path)
        bring_wheels(settings, laptop.machine)
        publish_checkout(tmp_path / "source")
        shutil.copytree(tmp_path / "source", laptop.root / "root/muster")
        laptop.inside("sh", "-ec", _PREPARE)
        assert laptop.attempt("sh", "-c", "command -v python3.14").returncode

        in_background = ("systemd-run", "--unit=up", "-p", "StandardOutput=append:/root/up.out")
        laptop.inside(*in_background, *_MUSTER, "up", "--lab", "1")
        output = (laptop.root / "root/up.out").read_text
        wait_for("`up`", lambda: re.search("Everything runs|✗|→ ", output()), _SECONDS)
        print(output())  # noqa: T201
        assert "Everything runs" in output()

        chat = [*_MUSTER, "chat", "install htop on lab-1"]
        command = machine.console_command(settings, "laptop", chat)
        answer = subprocess.check_output(command, input="y\n", text=True, timeout=_SECONDS)
        assert "htop is now installed on lab-1" in answer
        laptop.inside(*_MUSTER, "lab", "console", "lab-1", "--", "htop", "--version")
        python = laptop.inside("readlink", "-f", "muster/.venv/bin/python")
        assert re.fullmatch(r"/usr/local/lib/muster-python/\w+/bin/python3\.14\n", python)
        assert laptop.inside("python3", "--version").startswith("Python 3.11.")
