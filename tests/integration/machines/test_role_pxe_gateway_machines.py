"""The role pxe_server as a gateway, between two laboratory machines.

The PC's only cable leads to the control node, so it reaches the laboratory's mirror only through
NAT. Like an installed PC, it has dhcpcd, systemd-timesyncd, and the frozen mirror as its source.
"""

import json
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass

import pytest
import yaml
from jinja2 import Template

from lab import machine
from lab.proxy_process import ensure_proxy
from standalone.base.product import PRODUCT
from tests.integration.machines.test_role_common import Run, Site, boot, close_connections
from tests.support.laboratory import laboratory
from tests.support.pxe import wait_until

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1200)]

ADDRESS = "10.20.0.1"
OWN_NETWORK = {
    "pxe_server_mode": "dhcp",
    "pxe_server_interface": "wire0",
    "pxe_server_address": ADDRESS,
    "pxe_server_netmask": "255.255.255.0",
    "pxe_server_range_start": "10.20.0.50",
    "pxe_server_range_end": "10.20.0.250",
}
OFF = {"pxe_server_forwarding": False, "pxe_server_dns": False, "pxe_server_ntp": False}
FROZEN_ONLY = f"""
cd /etc/apt
cat sources.list.d/*.sources > debian.sources
rm sources.list.d/* /var/lib/apt/lists/*_Packages*
printf '%s\\n' 'Types: deb' 'URIs: http://{ADDRESS}/debian' 'Suites: trixie' 'Components: main' \
    'Signed-By: /usr/share/keyrings/muster-archive.asc' > sources.list.d/muster.sources
"""
# It does not start in a container. Without any capability it asks for the time, but cannot set it.
TIMESYNCD = """
mkdir /etc/systemd/system/systemd-timesyncd.service.d
printf '%s\\n' '[Unit]' ConditionVirtualization= ConditionCapability= \
    '[Service]' AmbientCapabilities= CapabilityBoundingSet= \
    > /etc/systemd/system/systemd-timesyncd.service.d/no-clock.conf
systemctl daemon-reload
systemctl start dbus systemd-timesyncd
"""


@dataclass(frozen=True)
class Network:
    node: Site
    pc_pid: int

    def on_pc(self, script: str) -> str:
        command = ["nsenter", f"--target={self.pc_pid}", "--all", "sh", "-ec", script]
        done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=300)
        assert 0 == done.returncode, done.stdout + done.stderr
        return done.stdout

    def play(self, *arguments: str, **variables: object) -> Run:
        """Apply the role to the control node."""
        values = OWN_NETWORK | {"pxe_server_https_listen": [], "bootstrap_agent_joins": False}
        return self.node.play("--tags", "pxe_server", *arguments, variables=values | variables)

    def choose_sources(self) -> None:
        """Run the role common's step for apt's sources on the PC."""
        tasks = (PRODUCT / "roles/common/tasks/sources.yml").read_text()
        script = yaml.safe_load(tasks)[0]["ansible.builtin.shell"]["cmd"]
        self.on_pc("set +e\n" + Template(script).render(ansible_check_mode=False))


@pytest.fixture(scope="module")
def network(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Network]:
    folder = tmp_path_factory.mktemp("gateway")
    with laboratory(folder / "home") as settings:
        ensure_proxy(settings)
        node, pc = boot(settings, folder), machine.boot(settings, "pc")
        view = settings.inventory_dir / "machines.yaml"
        groups = json.loads(view.read_text()) | {"control_nodes": {"hosts": {"node-1": {}}}}
        view.write_text(json.dumps(groups))
        assert pc.leader_pid is not None
        made = Network(node, pc.leader_pid)
        made.on_pc("apt-get update; apt-get install --yes dhcpcd-base systemd-timesyncd")
        made.on_pc(f"{FROZEN_ONLY}\n{TIMESYNCD}\nip link delete eth0")
        cable = f"link add wire0 type veth peer name wire0 netns {pc.netns}"
        netns = machine.get_machine(settings, "node-1").netns
        subprocess.run(["ip", "-n", netns, *cable.split()], check=True)
        node.inside("sh", "-ec", f"ip address add {ADDRESS}/24 dev wire0; ip link set wire0 up")
        yield made
        close_connections(folder)


def applied(run: Run) -> int:
    assert 0 == run.code, run.output
    return run.changed


def test_a_pc_with_only_the_frozen_mirror_gets_packages_and_time(network: Network) -> None:
    """The control node starts as earlier releases left it: it names itself as router, in vain."""
    assert applied(network.play(**OFF))
    network.on_pc("systemd-run --wait --property=KillMode=process dhcpcd --waitip=4 wire0")
    network.choose_sources()
    assert "muster.sources\n" == network.on_pc("ls /etc/apt/sources.list.d")

    assert applied(network.play("--check"))
    assert applied(network.play())
    network.choose_sources()
    assert "debian.sources\n" == network.on_pc("ls /etc/apt/sources.list.d")
    assert "-security" in network.on_pc("apt-cache policy")
    assert "htop" in network.on_pc("apt-get install --yes htop >&2; htop --version")
    assert f"nameserver {ADDRESS}" in network.on_pc("cat /etc/resolv.conf")
    wait_until(
        lambda: "Stratum=10" in network.on_pc("timedatectl show-timesync"),
        what="timesyncd to accept an answer",
        seconds=90,
    )
    assert f"ServerAddress={ADDRESS}" in network.on_pc("timedatectl show-timesync")
    assert 0 == applied(network.play())

    network.node.inside("systemctl", "restart", "nftables")
    wait_until(
        lambda: "masquerade" in network.node.inside("nft", "list", "ruleset"),
        what="the rules to return after Debian's firewall has flushed them",
    )

    assert applied(network.play(**OFF))
    assert "muster" not in network.node.inside("nft", "list", "ruleset").lower()
    assert ":123 " not in network.node.inside("ss", "-lnu")

    network.node.inside("systemd-run", "dnsmasq", "--keep-in-foreground")
    wait_until(lambda: ":53 " in network.node.inside("ss", "-lnu"), what="another DNS server")
    assert "already has a DNS server" in network.play().output
