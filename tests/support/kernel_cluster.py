"""`./muster up` with a cluster of two, whose client runs Debian 13's kernel under QEMU.

The server stays a container. It is also the network's router and has its Docker registry.
"""

import json
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from fleet.base.host.namespaces import connect
from fleet.cluster import credentials, servers
from fleet.home.settings import Settings
from fleet.machines.data_disk import MOUNT
from lab.addresses import lab_names
from tests.conftest import free_port
from tests.support.backups import keep_kit, stop_hourly_backups
from tests.support.cluster import make_site
from tests.support.compose_lab import SERVE_IMAGES
from tests.support.kernel_machine import INSTALL, SECONDS, KernelMachine, in_container
from tests.support.muster_up import Stand
from tests.support.waiting import wait_for

REGISTRY = "registry.test"
IMAGE = f"{REGISTRY}:5000/busybox:1"
_VARIABLES = {
    "cluster_docker": True,
    "nomad_host_volumes": {
        "early": "/srv/early",
        "late": {"path": f"{MOUNT}/volumes/late", "backup": False},
    },
    "nomad_task_swap": False,
}
# The member's slow clock delays its heartbeats.
_WAIT_FOR_HEARTBEATS = """
sed -Ei 's/("(heartbeat_grace|failover_heartbeat_ttl)": )"[^"]*"/\\1"1h"/' \\
    /etc/nomad.d/muster/settings.json
systemctl restart nomad
"""
_ALLOW_REGISTRY = f"""
mkdir -p /etc/docker
echo '{{"insecure-registries": ["{REGISTRY}:5000"]}}' >/etc/docker/daemon.json
"""
_PUSH = f"""
{INSTALL} busybox-static restic
tar -C /usr -c bin/busybox | docker import - {IMAGE}
docker push {IMAGE}
sed -i /{REGISTRY}/d /etc/hosts
"""


@dataclass(frozen=True)
class KernelCluster:
    """`member` has Docker and the volume `early`, and keeps the backups.

    Its volume `late`, on a future data disk, is configured but has no folder.
    """

    stand: Stand
    server: str
    member: KernelMachine

    def muster(self, *arguments: str) -> str:
        return self.stand.muster(*arguments, seconds=SECONDS)

    def nomad(self, path: str) -> Any:
        header = f"X-Nomad-Token: {credentials.token_of(self.stand.settings, 'nomad')}"
        url = f"http://127.0.0.1:4646/v1/{path}"
        return json.loads(self.stand.on_machine(self.server, "curl", "-sH", header, url))

    def node(self) -> Any:
        """The member, as Nomad sees it."""
        [found] = [each for each in self.nomad("nodes") if each["Name"] == self.member.name]
        return self.nomad(f"node/{found['ID']}")

    def boot(self, *disks: str) -> None:
        """Switch the member on, and wait until Nomad and Muster have noticed."""
        self.member.power_on(*disks)
        self.member.run("journalctl -b -fn all -u nomad | grep -q 'registration complete'")

        def is_online() -> bool:
            return self.stand.machine(self.member.name).health.status not in {"off", "offline"}

        wait_for("the member to be online", is_online, SECONDS)

    def deploy(self, name: str, driver: str, port: int, volume: str) -> None:
        """Deploy inspected.nomad.j2."""
        values = {"name": name, "driver": driver, "port": port, "volume": volume, "image": IMAGE}
        self.muster(
            "job", "deploy", "inspected", "--yes", *(f"--set={k}={v}" for k, v in values.items())
        )

    def ask(self, port: int, question: str) -> str:
        """Wait for that job's answer, asking from the network."""

        def answer() -> str:
            netns, address = lab_names(self.stand.settings.home).netns, self.member.record.address
            with suppress(OSError), connect(netns, address, port, timeout=120) as connection:
                connection.sendall(f"GET /cgi-bin/ask?{question} HTTP/1.0\r\n\r\n".encode())
                text = b"".join(iter(lambda: connection.recv(4096), b""))
                return text.partition(b"\r\n\r\n")[2].decode().strip()
            return ""

        return wait_for(f"the job on port {port} to answer {question}", answer, SECONDS)


@contextmanager
def kernel_cluster() -> Iterator[KernelCluster]:
    """The cluster, with its member converted and switched off."""
    # Unix sockets live below it: a short path.
    with tempfile.TemporaryDirectory(prefix="muster-e2e-", ignore_cleanup_errors=True) as name:
        folder = Path(name)
        make_site(folder / "site", {})
        chosen: dict[str, Any] = {
            **{port: free_port() for port in ("api_port", "prefect_port", "agent_port")},
            "home": folder / "home",
            "site": folder / "site",
            "agent": True,
            "local_expert": False,
            "embedder": "off",
            # Nothing listens there, so the laboratory builds its own repository.
            "hashicorp_mirror": f"http://127.0.0.1:{free_port()}",
            # Under emulation, a login and a health check take seconds of CPU time.
            "connect_timeout": 60,
            "health_every": 30,
        }
        with closing(Stand(Settings(**chosen), 2, only=chosen)) as stand:
            stand.start()
            stand.wait_until_up()
            yield _prepared(stand, folder / "qemu")


def _prepared(stand: Stand, folder: Path) -> KernelCluster:
    settings, choices = stand.settings, servers.choose(stand.machines())
    client, server = (each.machine for each in sorted(choices, key=lambda each: each.is_server))
    made = KernelCluster(stand, server.name, KernelMachine(settings, client.name, folder))
    variables = settings.site / "inventory" / "host_vars" / f"{client.name}.yaml"
    variables.parent.mkdir(exist_ok=True)
    variables.write_text(yaml.safe_dump(_VARIABLES))
    in_container(settings, server.name, SERVE_IMAGES)
    in_container(settings, client.name, _ALLOW_REGISTRY)
    stand.muster("cluster", "create", "--yes", seconds=2 * SECONDS)
    in_container(settings, client.name, f"echo {server.address} {REGISTRY} >>/etc/hosts{_PUSH}")
    # Under emulation, these would take minutes to install.
    in_container(
        settings, client.name, f"{INSTALL} --no-install-recommends docker-compose python3-zeroconf"
    )
    made.muster("backup", "setup", "--machine", client.name)
    keep_kit(made.muster)
    stop_hourly_backups(made.muster)
    in_container(settings, server.name, _WAIT_FOR_HEARTBEATS)
    made.member.serve_leases(server.name, REGISTRY)
    in_container(settings, client.name, f"rm -r {MOUNT}")
    made.member.convert()
    return made
