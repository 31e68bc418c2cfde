"""The README's way to real PCs, by a user without root in a fresh clone on a plain Debian 13.

The laptop is a laboratory machine. Nobody logs in to the PC, and no base system is prebuilt.
"""

import json
import re
import shutil
import sqlite3
import subprocess
import tempfile
from contextlib import closing, suppress
from dataclasses import dataclass
from pathlib import Path

import pytest

from fleet.base.host.namespaces import run_in_namespace
from lab import machine, pc
from lab.addresses import lab_names
from lab.proxy_process import ensure_proxy
from lab.store import load_record
from lab.wheels import WHEELS, bring_wheels
from standalone.base.product import PRODUCT
from tests.support.approving import approve_pcs
from tests.support.browser import browser_page
from tests.support.lan import LanStand, lan_stand

pytestmark = [pytest.mark.root, pytest.mark.timeout(3 * 3600)]

LAPTOP, PC = "laptop-9", "old-pc"
SECONDS = 1800


@dataclass(frozen=True)
class Laptop:
    stand: LanStand
    home: Path

    def run(self, script: str, *, check: bool = True) -> str:
        command = machine.console_command(self.stand.settings, LAPTOP, ["sh", "-ec", script])
        done = subprocess.run(
            command, input="", capture_output=True, text=True, timeout=SECONDS, check=False
        )
        assert not (check and done.returncode), done.stdout + done.stderr
        return done.stdout + done.stderr

    def muster(self, arguments: str, *options: str, check: bool = True) -> str:
        """The laboratory has no package index and no model hub, and its PCs have no screen."""
        variables = f"PIP_NO_INDEX=1 PIP_FIND_LINKS={WHEELS} MUSTER_LOCAL_EXPERT=false"
        variables += " MUSTER_INSTALL_SERIAL_CONSOLE=true"
        as_user = "systemd-run -q --uid=anna --working-directory=/home/anna/muster"
        how = " ".join(options or ["--pipe"])
        return self.run(f"{as_user} {how} env {variables} ./muster {arguments}", check=check)

    def output(self) -> str:
        """What `up` has printed."""
        return (self.home / "up.out").read_text(errors="replace")


def laptop_with_a_clone(stand: LanStand) -> Laptop:
    ensure_proxy(stand.settings)
    booted = machine.boot(stand.settings, LAPTOP)
    bring_wheels(stand.settings, booted)
    laptop = Laptop(stand, Path(f"/proc/{booted.leader_pid}/root/home/anna"))
    laptop.run(f"useradd -m anna; ip route replace default via {stand.subnet.gateway}")
    laptop.run("apt-get update; apt-get -y purge 'python3*-venv'; touch ~anna/up.out")
    clone = stand.settings.home / "clone"
    subprocess.run(["git", "clone", "-q", "--depth=1", PRODUCT.as_uri(), clone], check=True)
    shutil.copytree(clone, laptop.home / "muster", symlinks=True)
    laptop.run("chown -R anna: ~anna; apt-get -y --no-install-recommends install git")
    return laptop


def approve(link: str, name: str) -> str:
    with browser_page() as page:
        page.set_default_timeout(180_000)
        page.goto(link)
        page.wait_for_selector("#state.good")
        return approve_pcs(page, [name])


def rows_of(home: Path, query: str) -> list:
    """Ask a copy of the registry: polling with a command would take the emulated PC's CPU time."""
    with tempfile.TemporaryDirectory() as folder, suppress(OSError, sqlite3.DatabaseError):
        for name in ("registry.db", "registry.db-wal"):
            shutil.copy(home / name, folder)
        with closing(sqlite3.connect(f"{folder}/registry.db")) as database:
            return database.execute(query).fetchall()
    return []


def test_a_pc_becomes_ready_after_one_stop_for_packages() -> None:
    with lan_stand(with_base=False) as stand:
        laptop = laptop_with_a_clone(stand)
        [packages] = re.findall(
            "sudo apt-get install (.*) &&", laptop.muster("up --lan", check=False)
        )
        laptop.run(f"apt-get install -y --no-install-recommends {packages}")
        # The flag answers the question that a mirror raises around a point release.
        laptop.muster("up --lan --accept-unsigned", "-p StandardOutput=append:/home/anna/up.out")
        stand.wait(lambda: re.search("Everything runs|✗|→ ", laptop.output()), "`up`", SECONDS)
        assert "Everything runs" in laptop.output()
        assert "apt-get" not in laptop.output() + laptop.muster("stick muster.iso")

        stick = Path(shutil.copy(laptop.home / "muster/muster.iso", stand.settings.home))
        pc.create(stand.settings, PC, stick=stick)
        pc.power_on(stand.settings, PC)
        stand.wait(lambda: "To install" in stand.serial(PC), "its name", SECONDS, PC)
        name = re.findall(r"This PC is (\S+)\.", stand.serial(PC))[0]
        link = re.findall(r"http://\S+", laptop.muster("sign-in"))[0]
        netns = lab_names(stand.settings.home).machine_netns(
            load_record(stand.settings, LAPTOP).number
        )
        assert pc.DEFAULT_DISK in run_in_namespace(netns, lambda: approve(link, name))

        ended = "SELECT 1 FROM machines WHERE state IN ('ready', 'failed')"
        folder = laptop.home / "muster/var"
        stand.wait(lambda: rows_of(folder, ended), "its configuration", 4 * SECONDS, PC)
        print(laptop.muster(f"machine show {name}"))  # noqa: T201
        assert ["ready"] == [
            each["state"] for each in json.loads(laptop.muster("machine list --json"))
        ]
