"""The household's computers, and what its owner knows. The PCs get their addresses by DHCP."""

import json
import shlex
import shutil
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any
from unittest.mock import patch

from fleet.home.pki.authority import authority_of
from lab import machine
from lab.provision import machine_files
from tests.support.control_node import NAME, Node
from tests.support.home_network import DHCP_CLIENT
from tests.support.household.client import Client
from tests.support.kernel_machine import INSTALL
from tests.support.laptop import SECONDS, Laptop
from tests.support.waiting import wait_for

KEEPER, OTHER, SPARE = "cellar", "loft", "spare"
OWN, SHARED = "/seeded", "/photos"
"""Where a container has its volume, and the shared folder."""
GALLERY = "gallery"
"""The application that mounts the shared folder without `--back-up`."""


@dataclass
class Application:
    client: Client
    machine: str
    port: int
    edition: int = 1
    password: str = ""
    shares: bool = False
    files: set[str] = field(default_factory=set)
    backed_up: set[str] = field(default_factory=set)
    """The records and files that the last backup has."""

    @property
    def data(self) -> set[str]:
        return self.client.acknowledged | self.files

    def accept_loss(self) -> None:
        """The owner gives up what came after the last backup."""
        self.client.acknowledged &= self.backed_up
        self.files &= self.backed_up

    def accept_loss_of_shared(self, kept: set[str]) -> None:
        self.files = {each for each in self.files if SHARED not in each or each in kept}


class House:
    """`control` is the PC that Muster runs on; before the move, that is none."""

    def __init__(self, laptop: Laptop) -> None:
        self.laptop, self.lab, self.source = laptop, laptop.stand.settings, laptop.folder / "source"
        self.control, self.pcs = "", list[str]()
        self.applications, self.revoked = dict[str, Application](), list[str]()
        self.watts, self.switched_off = 40, set[str]()
        self.may_have_lost_check = False
        self.second_repository, self.retired = "", set[str]()

    @property
    def node(self) -> Node:
        return self.node_of(self.control)

    def node_of(self, pc: str) -> Node:
        leased = replace(machine.get_machine(self.lab, pc), address=self.address(pc))
        return Node(self.lab, leased, self.laptop.folder)

    @property
    def dead(self) -> set[str]:
        return {KEEPER, OTHER} & self.switched_off - set(self.pcs) - self.retired

    @property
    def can_back_up(self) -> bool:
        return bool({KEEPER, self.second_repository} & set(self.pcs) - self.retired)

    @property
    def living(self) -> dict[str, Application]:
        """The applications whose PC is on."""
        return {name: x for name, x in self.applications.items() if x.machine not in self.dead}

    def sharing_with(self, name: str) -> list[str]:
        shares = self.applications[name].shares
        return [
            other for other, x in self.applications.items() if shares and x.shares and other != name
        ]

    def locate_applications(self) -> None:
        """After Muster has chosen their machines."""
        for volume in self.muster("volume", "list", "--json"):
            if volume["name"] in self.applications:
                self.applications[volume["name"]].machine = volume["machine"]

    def add_application(
        self, name: str, machine: str, port: int, written: Iterable[str] = ()
    ) -> Application:
        ca = authority_of(self.laptop.settings).browser_certificate
        client = Client(self.laptop.stand, ca, name, written)
        self.applications[name] = Application(client, machine, port)
        return self.applications[name]

    def attempt(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        if not self.control:
            return self.laptop.attempt(*arguments)
        return self.node.attempt("muster", *arguments, timeout=2 * SECONDS)

    def muster(self, *arguments: str) -> Any:
        done = self.attempt(*arguments)
        assert 0 == done.returncode, f"{shlex.join(arguments)}: {done.stdout}{done.stderr}"
        return json.loads(done.stdout) if "--json" in arguments else done.stdout

    def on(self, pc: str, script: str) -> str:
        node = Node(self.lab, machine.get_machine(self.lab, pc), self.laptop.folder)
        return node.inside("sh", "-ec", script, timeout=2 * SECONDS).strip()

    def root(self, pc: str) -> Path:
        return Path(f"/proc/{machine.get_machine(self.lab, pc).leader_pid}/root")

    def address(self, pc: str) -> str:
        script = "ip -4 -brief address show eth0 dynamic | grep -oP '[0-9.]+(?=/)' || :"
        return wait_for(f"{pc}'s lease", lambda: self.on(pc, script), SECONDS)

    def add_pc(self, pc: str, hostname: str = "") -> None:
        """A plain Debian 13."""
        machine.boot(
            self.lab, pc, machine_files(hostname, self.laptop.stand.subnet) if hostname else ()
        )
        (self.root(pc) / DHCP_CLIENT.path[1:]).write_bytes(DHCP_CLIENT.content)
        self.on(pc, f"apt-get -qq update; {INSTALL} dhcpcd-base")
        self.on(pc, "systemctl enable --now dhcp-client")
        self.address(pc)
        self.pcs.append(pc)

    def switch_on(self, pc: str) -> None:
        with patch.object(machine, "wait_for_sshd"):  # it would ask at the laboratory's address
            machine.boot(self.lab, pc)
        wait_for(f"{pc} to boot", lambda: self._has_booted(pc), SECONDS)
        self.pcs.append(pc)
        if pc == self.control:
            self.node.allow_sandbox()

    def switch_off(self, pc: str) -> None:
        machine.crash(self.lab, pc)
        machine.stop(self.lab, pc)  # otherwise the kernel would still answer at its address
        self.pcs.remove(pc)
        self.switched_off.add(pc)

    def pc_of(self, name: str) -> str:
        """A control node's replacement has its name."""
        return self.control if self.control and name == NAME else name

    def bring_source(self, pc: str) -> str:
        shutil.copytree(self.source / ".git", self.root(pc) / "srv/muster.git", dirs_exist_ok=True)
        return "/srv/muster.git"

    def _has_booted(self, pc: str) -> bool:
        return (self.root(pc) / "run/dhcpcd").exists()
