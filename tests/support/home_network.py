"""A home network in namespaces: a router with dnsmasq, PCs with dhcpcd, and `up --lan`.

Muster's computer is the namespace of the laboratory's bridge. Only its address is set by hand.
"""

import json
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from unittest.mock import patch

from fleet.base.host.namespaces import namespace_path, run_in_namespace
from fleet.base.processes import marked
from fleet.home.settings import Settings
from fleet.machines.installation.assets import live_dir
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from lab import machine as lab_machine
from lab import network
from lab.addresses import allocate_number, lab_names, lab_subnet
from lab.provision import InjectedFile
from lab.proxy_process import ensure_proxy
from lab.store import load_record
from runtime.packages import CONTROL_PLANE, ensure_packages
from runtime.terminal.progress import Reporter
from runtime.up.laboratory.cluster_programs import ensure_consul, ensure_nomad
from tests.support.cluster import digest, make_site
from tests.support.flows import running
from tests.support.laboratory import inside, laboratory
from tests.support.muster_up import _plain_environment
from tests.support.waiting import wait_for

DHCP_CLIENT = InjectedFile(
    "/etc/systemd/system/dhcp-client.service",
    b"""[Unit]
Before=network-online.target avahi-daemon.service

[Service]
# The laboratory has given the card an address.
ExecStartPre=ip -4 address flush dev eth0
ExecStart=dhcpcd --nobackground --ipv4only --noipv4ll --nodev --clientid eth0
ExecStopPost=ip -4 address flush dev eth0

[Install]
WantedBy=multi-user.target
""",
)


class HomeNetwork:
    """`leases` has the last byte of each PC's address, and `prefix` the first three."""

    def __init__(self, settings: Settings, leases: dict[str, int], stack: ExitStack) -> None:
        self.settings, self.leases = settings, leases
        self.prefix = lab_subnet(settings).gateway.rpartition(".")[0]
        self._netns, self._router = lab_names(settings.home).netns, ""
        self._stack, self._dhcp = stack, stack.enter_context(ExitStack())
        self._registry = stack.enter_context(closing(open_registry(settings.registry_url)))
        self._environment = _plain_environment() | settings.to_environment()
        self._muster = [*_enter(self._netns), sys.executable, "-P", "-m", "cli"]

    @property
    def own_address(self) -> str:
        return f"{self.prefix}.1"

    @property
    def addresses(self) -> dict[str, str]:
        return {name: f"{self.prefix}.{last}" for name, last in self.leases.items()}

    def start(self) -> None:
        ensure_proxy(self.settings)
        said = self.settings.home / "up.out"
        command = [*self._muster, "up", "--lan", "--lan-interface", network.BRIDGE]
        up = self._stack.enter_context(running(command, self._environment, said))
        for name in self.leases:
            lab_machine.boot(self.settings, name, inject=[DHCP_CLIENT])
            self.on(name, "apt-get update")
            self.on(name, "apt-get install --yes dhcpcd-base")
        subnet = lab_subnet(self.settings)
        number = allocate_number("router", [self._number(name) for name in self.leases], subnet)
        self._router = network.attach(lab_names(self.settings.home), subnet, number)
        self.configure_router()
        for name in self.leases:
            self.on(name, "systemctl enable --now dhcp-client")
        self.wait_for_leases(*self.leases)
        wait_for("`up`", lambda: "Everything runs." in said.read_text() or up.poll(), 900)
        assert up.poll() is None, said.read_text()

    def enrol(self, name: str) -> None:
        added = self.muster("machine", "add", name, "--no-careful", "--json")
        self.on(name, json.loads(added)["command"])

    def configure_router(self) -> None:
        """Restart the DHCP server with the present leases."""
        self._dhcp.close()
        _set_address(self._router, network.INTERFACE, f"{self.prefix}.254")
        command = [*_enter(self._router), "dnsmasq", "--no-daemon", "--conf-file=/dev/null"]
        command += ["--port=0", "--leasefile-ro", "--dhcp-authoritative"]
        command += [f"--dhcp-range={self.prefix}.0,static"]
        for name, address in self.addresses.items():
            command.append(f"--dhcp-host={network.mac_address(self._number(name))},{address}")
        log = self.settings.home / "router.out"
        self._dhcp.enter_context(running(command, self._environment, log))

    def wait_for_leases(self, *names: str) -> None:
        def has_lease(name: str) -> bool:
            return f" {self.addresses[name]}/" in self.on(name, "ip -4 address show eth0")

        wait_for("the leases", lambda: all(map(has_lease, names)))

    def cut_power(self) -> None:
        """Muster's computer has a battery."""
        for name in self.leases:
            lab_machine.crash(self.settings, name)

    def power_on(self, prefix: str) -> None:
        """Start the PCs behind a router with this subnet."""
        self.prefix = prefix
        self.configure_router()
        _set_address(self._netns, network.BRIDGE, self.own_address)
        # The laboratory would restore its own subnet, and wait for the machines there.
        with patch.object(network, "up"), patch.object(lab_machine, "wait_for_sshd"):
            for name in self.leases:
                lab_machine.boot(self.settings, name)

    def on(self, name: str, script: str, *arguments: str) -> str:
        return inside(self.settings, name, "sh", "-ec", script, "sh", *arguments)

    def here[T](self, action: Callable[[], T]) -> T:
        """Call `action` on Muster's computer."""
        return run_in_namespace(self._netns, action)

    def muster(self, *arguments: str) -> str:
        done = subprocess.run(
            [*self._muster, *arguments],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            env=self._environment,
            timeout=1800,
            check=False,
        )
        assert 0 == done.returncode, done.stdout + done.stderr
        return done.stdout

    def fleet(self) -> list[Machine]:
        with self._registry.read() as session:
            return machines.listing(session)

    def _number(self, name: str) -> int:
        return load_record(self.settings, name).number


@contextmanager
def home_network(folder: Path, leases: dict[str, int]) -> Iterator[HomeNetwork]:
    """The network before its `start`, with a site in `folder`."""
    with laboratory(folder / "home") as base, ExitStack() as stack:
        ensure_packages([*CONTROL_PLANE, "dnsmasq-base", "restic"], Reporter())
        variables: dict[str, str | bool] = {"common_mdns_enabled": True}
        for program, path in (("consul", ensure_consul(base)), ("nomad", ensure_nomad(base))):
            variables |= {f"{program}_file": str(path), f"{program}_file_sha256": digest(path)}
        make_site(folder / "site", variables)
        settings = Settings(home=base.home, site=folder / "site", agent=False)
        _fake_boot_files(settings)
        mark = (marked.HOME_MARK, str(settings.home))
        stack.callback(lambda: marked.end(marked.marked(*mark), grace=2.0))
        yield HomeNetwork(settings, leases, stack)


def _fake_boot_files(settings: Settings) -> None:
    """No PC is installed here, and `up --lan` would take minutes to build real ones."""
    live_dir(settings).parent.mkdir(parents=True)
    live_dir(settings).symlink_to("fake")


def _enter(netns: str) -> list[str]:
    return ["nsenter", f"--net={namespace_path(netns)}", "--"]


def _set_address(netns: str, card: str, address: str) -> None:
    for words in (["flush"], ["add", f"{address}/24"]):
        subprocess.run(["ip", "-n", netns, "-4", "address", *words, "dev", card], check=True)
