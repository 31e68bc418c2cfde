"""A real Nomad dev agent on loopback that runs shell scripts as jobs."""

import json
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import httpx
import psutil

from fleet.home.settings import load_settings
from runtime.lab_access import VERSIONS
from runtime.up.laboratory.cluster_programs import ensure_nomad
from tests.conftest import free_port
from tests.support.waiting import wait_for

# These fingerprinters would contact cloud metadata addresses and Vault.
_NO_PROBES = "env_aws,env_gce,env_azure,env_digitalocean,vault"


class DevNomad:
    """One server and client, named `machine`. The files in `chroot` enable the `exec` driver.

    With the URL of a `consul`, it registers services there. `volumes` are host volumes' folders.
    `config_files` hold more of its configuration.
    """

    def __init__(
        self,
        folder: Path,
        machine: str,
        chroot: dict[str, str] | None = None,
        consul: str = "",
        volumes: Sequence[Path] = (),
        *,
        version: str = VERSIONS["nomad"],
        config_files: Sequence[Path] = (),
    ) -> None:
        self.machine, self.port = machine, free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        config = {
            "name": machine,
            "data_dir": str(folder / "data"),
            "bind_addr": "127.0.0.1",
            "log_level": "warn",
            "disable_update_check": True,
            "ports": {"http": self.port, "rpc": free_port(), "serf": free_port()},
            "consul": {
                "address": consul.removeprefix("http://") or f"127.0.0.1:{free_port()}",
                "auto_advertise": False,
                "server_auto_join": False,
                "client_auto_join": False,
            },
            "client": {
                "network_interface": "lo",
                "cpu_total_compute": 2000,
                "memory_total_mb": 2048,
                "gc_disk_usage_threshold": 100,
                "options": {
                    "fingerprint.denylist": _NO_PROBES if consul else f"{_NO_PROBES},consul",
                    "driver.allowlist": "raw_exec,exec" if chroot else "raw_exec",
                },
                **({"chroot_env": chroot} if chroot else {}),
                **({"host_volume": {x.name: {"path": str(x)} for x in volumes}} if volumes else {}),
            },
        }
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "nomad.json").write_text(json.dumps(config))
        self._log = folder / "nomad.log"
        command = [ensure_nomad(load_settings(), version), "agent", "-dev"]
        command += [f"-config={file}" for file in (folder / "nomad.json", *config_files)]
        with self._log.open("ab") as log:
            self._process = subprocess.Popen(command, stdout=log, stderr=log)

    def api(self, method: str, path: str, body: Any = None) -> Any:
        """Call Nomad's HTTP API below /v1."""
        url = f"{self.url}/v1/{path}"
        response = httpx.request(method, url, json=body, trust_env=False, timeout=60)
        assert response.is_success, response.text
        return response.json()

    def run_job(self, name: str, script: str, *, count: int = 1, kind: str = "service") -> None:
        """Start a job with a port `http` and a task `main`, and wait until it has started."""
        task = {
            "Name": "main",
            "Driver": "raw_exec",
            "Config": {"command": "/bin/sh", "args": ["-c", script]},
            "Resources": {"CPU": 50, "MemoryMB": 64},
            "LogConfig": {"MaxFiles": 5, "MaxFileSizeMB": 1},
        }
        group = {
            "Name": "main",
            "Count": count,
            "Networks": [{"DynamicPorts": [{"Label": "http"}]}],
            "EphemeralDisk": {"SizeMB": 20},
            "Tasks": [task],
        }
        self.api("POST", "jobs", {"Job": {"ID": name, "Type": kind, "TaskGroups": [group]}})

        def has_started() -> bool:
            states = [
                a["ClientStatus"] for a in self.api("GET", "allocations") if a["JobID"] == name
            ]
            return sum(state in {"running", "complete"} for state in states) >= count

        wait_for(f"the job {name} to start", has_started)

    def is_ready(self) -> bool:
        assert self._process.poll() is None, self._log.read_text()[-2000:]
        with suppress(httpx.TransportError, AssertionError):
            return any(node["Status"] == "ready" for node in self.api("GET", "nodes"))
        return False

    def signal(self, number: int) -> None:
        self._process.send_signal(number)

    def stop(self) -> None:
        """Stop the agent and its jobs."""
        if self._process.poll() is not None:
            return
        agent = psutil.Process(self._process.pid)
        family = [agent, *agent.children(recursive=True)]
        self._process.terminate()
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(60)
        for process in family:
            with suppress(psutil.NoSuchProcess):
                process.kill()
        self._process.wait()


@contextmanager
def dev_nomad(
    folder: Path,
    machine: str = "lab-1",
    *,
    chroot: dict[str, str] | None = None,
    consul: str = "",
    volumes: Sequence[Path] = (),
) -> Iterator[DevNomad]:
    """A running agent; set `nomad_url` to its `url`."""
    nomad = DevNomad(folder, machine, chroot, consul, volumes)
    try:
        wait_for("Nomad's client to be ready", nomad.is_ready)
        yield nomad
    finally:
        nomad.stop()
