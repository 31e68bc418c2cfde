"""Members with real Consul and Nomad agents on loopback, and Muster's certificates.

SSH, systemd and the roles are fakes: a tunnel yields the agents' own ports.
"""

import json
import shutil
import subprocess
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import httpx

from fleet.cluster import credentials, servers
from fleet.home.settings import Settings, load_settings
from fleet.machines.records import Machine
from runtime.up.laboratory.cluster_programs import ensure_consul, ensure_nomad
from standalone.base.errors import Unreachable
from tests.conftest import free_port
from tests.support.cluster import ready_machine

_QUICK = {"server_stabilization_time": "5s", "last_contact_threshold": "2s"}


class Agent:
    """The Consul or Nomad of one machine, whose files are below `root`."""

    def __init__(self, program: str, root: Path) -> None:
        self.program, self.folder = program, root / f"etc/{program}.d/muster"
        self.data, self.log = root / f"var/lib/{program}", root / f"{program}.log"
        self.http, self.rpc, self.serf = free_port(), free_port(), free_port()
        self.process: subprocess.Popen[bytes] | None = None
        self.folder.mkdir(parents=True)

    def start(self) -> None:
        self.kill()
        is_consul = self.program == "consul"
        binary = (ensure_consul if is_consul else ensure_nomad)(load_settings())
        flag = "-config-file" if is_consul else "-config"
        files = [f"{flag}={self.folder / name}.json" for name in ("settings", "joining")]
        with self.log.open("ab") as log:
            self.process = subprocess.Popen([binary, "agent", *files], stdout=log, stderr=log)

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
        self.process = None

    def keep_only_itself(self) -> None:
        """What `cluster recover` does on the last server."""
        data = self.data if self.program == "consul" else self.data / "server"
        own = {"id": (data / "node-id").read_text().strip(), "address": f"127.0.0.1:{self.rpc}"}
        (data / "raft/peers.json").write_text(json.dumps([own]))


class Quorum:
    """`fleet` and `retired` stand for the registry."""

    def __init__(self, settings: Settings, folder: Path, programs: Sequence[str]) -> None:
        self.settings, self.folder, self.programs = settings, folder, programs
        self.fleet: dict[str, Machine] = {}
        self.retired: list[Machine] = []
        self.agents: dict[str, dict[str, Agent]] = {}

    def add(self, **roles: str) -> None:
        for name, role in roles.items():
            self.fleet[name] = ready_machine(name, "127.0.0.1", ())
            self.label({self.fleet[name].id: role})
            self.agents[name] = {x: Agent(x, self.folder / name) for x in self.programs}
        self.configure(list(roles))

    def label(self, roles: dict[str, str]) -> None:
        for name, each in self.fleet.items():
            if each.id in roles:
                self.fleet[name] = each.model_copy(update={"labels": {"cluster": roles[each.id]}})

    def configure(self, names: Sequence[str]) -> None:
        """Write the settings and certificates, and restart the agents."""
        secrets = credentials.folder_of(self.settings)
        for machine in (self.fleet[name] for name in names):
            credentials.prepare(self.settings, [machine], datetime.now(UTC))
            for agent in self.agents[machine.name].values():
                for file in "ca.crt", f"{machine.id}/node.crt", f"{machine.id}/node.key":
                    shutil.copy(secrets / file, agent.folder)
                make = self._consul if agent.program == "consul" else self._nomad
                for name, content in zip(
                    ("settings", "joining"), make(machine, agent), strict=True
                ):
                    (agent.folder / f"{name}.json").write_text(json.dumps(content))
                agent.start()

    def _joining(self, program: str) -> tuple[int, dict[str, Any]]:
        names = [name for name, each in self.fleet.items() if servers.is_server(each)]
        addresses = [f"127.0.0.1:{self.agents[name][program].serf}" for name in names]
        return len(names), {"retry_join": addresses, "retry_interval": "1s"}

    def _consul(self, machine: Machine, agent: Agent) -> tuple[dict[str, Any], dict[str, Any]]:
        token, is_server = credentials.token_of(self.settings, "consul"), servers.is_server(machine)
        ports = {"http": agent.http, "server": agent.rpc, "serf_lan": agent.serf}
        settings = {
            **_shared(agent),
            **_tls(agent),
            "node_name": machine.name,
            "node_meta": {"nomad": "yes" if "nomad" in self.programs else "no"},
            "server": is_server,
            "ports": ports | {"serf_wan": -1, "dns": -1},
            "verify_incoming": True,
            "verify_outgoing": True,
            "performance": {"raft_multiplier": 2},
            "acl": {
                "enabled": True,
                "default_policy": "deny",
                "tokens": {"master": token, "agent": token},
            },
        }
        number, joining = self._joining("consul")
        return settings, joining | ({"bootstrap_expect": number} if is_server else {})

    def _nomad(self, machine: Machine, agent: Agent) -> tuple[dict[str, Any], dict[str, Any]]:
        unused = dict.fromkeys(("auto_advertise", "server_auto_join", "client_auto_join"), False)
        settings = {
            **_shared(agent),
            "name": machine.name,
            "advertise": dict.fromkeys(("http", "rpc", "serf"), "127.0.0.1"),
            "ports": {"http": agent.http, "rpc": agent.rpc, "serf": agent.serf},
            "tls": {"rpc": True, **_tls(agent)},
            "consul": {"address": f"127.0.0.1:{free_port()}", **unused},
            "server": {"enabled": True, "raft_multiplier": 2},
        }
        number, joining = self._joining("nomad")
        return settings, {"server": {"bootstrap_expect": number, "server_join": joining}}

    def switch_off(self, *names: str) -> None:
        for name in names:
            for agent in self.agents[name].values():
                agent.kill()

    def switch_on(self, *names: str) -> None:
        for name in names:
            for agent in self.agents[name].values():
                agent.start()

    def votes(self, name: str, program: str) -> dict[str, bool]:
        """Whether each Raft peer votes, as this machine's leader says; empty without a leader."""
        url = f"http://127.0.0.1:{self.agents[name][program].http}/v1/operator/raft/configuration"
        token = {"X-Consul-Token": credentials.token_of(self.settings, "consul")}
        try:
            answer = httpx.get(url, headers=token, trust_env=False).raise_for_status()
        except httpx.HTTPError:
            return {}
        return {x["Node"].removesuffix(".global"): x["Voter"] for x in answer.json()["Servers"]}

    def voters(self, name: str) -> list[set[str]]:
        """Those of each program."""
        found = (self.votes(name, program) for program in self.programs)
        return [{peer for peer, votes in each.items() if votes} for each in found]

    @asynccontextmanager
    async def fake_tunnel(self, _: Settings, to: Machine, *ports: int) -> AsyncIterator[list[int]]:
        own = list(self.agents[to.name].values())
        if not own[0].process:
            raise Unreachable(f"{to.name} is off.")
        yield [each.http for each in (own[0], own[-1])][: len(ports)]

    async def fake_ssh(self, _: Settings, on: Machine, command: str, given: bytes) -> None:
        """Run a command that ends by restarting an agent."""
        command = command.replace("/etc/", f"{self.folder / on.name}/etc/")
        script = command.replace("systemctl restart", "echo")
        program = subprocess.check_output(script, shell=True, input=given)
        self.agents[on.name][program.decode().strip()].start()


def _shared(agent: Agent) -> dict[str, Any]:
    return {
        "datacenter": "muster",
        "data_dir": str(agent.data),
        "bind_addr": "127.0.0.1",
        "autopilot": _QUICK,
        "disable_update_check": True,
    }


def _tls(agent: Agent) -> dict[str, Any]:
    files = {"ca_file": "ca.crt", "cert_file": "node.crt", "key_file": "node.key"}
    paths = {key: str(agent.folder / name) for key, name in files.items()}
    return paths | {"verify_server_hostname": True}
