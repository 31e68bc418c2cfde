"""Run the tasks of a split model's job without a cluster. Needs root, stunnel and LuaJIT.

Nomad parses the job, and its commands and stunnel settings run as they are. The head has one
network namespace and the workers share another, joined by a link of 1 Gbit/s.
"""

import json
import os
import re
import secrets
import signal
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from itertools import count
from pathlib import Path
from typing import Any

from fleet.cluster.jobs.templates import render_own
from fleet.home.settings import Settings
from fleet.models.description import Model
from fleet.models.splitting import Part, Team
from flows.steps.models.jobs import split_variables, variables_for
from runtime.up.laboratory.cluster_programs import ensure_nomad
from standalone.base.product import PRODUCT
from tasks.models.gguf_header import read_header
from tasks.models.llama_cpp import build_cache
from tests.support.waiting import wait_for

_SECONDS = 600
Block = dict[str, Any]


class SplitJob:
    """Machine 0 is the head. One machine alone runs the job of a whole model.

    `cores` has each machine's CPU. The files of machine N are in `folder`/N.
    """

    def __init__(
        self, folder: Path, file: Path, layers: Sequence[int], cores: Sequence[int], net: str
    ) -> None:
        self.folder, self._cores, self._net = folder, cores, net
        self._running: dict[tuple[int, str], subprocess.Popen[bytes]] = {}
        model = _model_of(file)
        *workers, head = _groups(model, layers)
        self._groups, ports = [head, *workers], count(20000)
        self._ports = [
            {each["Label"]: next(ports) for each in group["Networks"][0]["DynamicPorts"]}
            for group in self._groups
        ]
        engine = build_cache.build(Settings(), lambda *_: None).parent
        experts = folder / "experts"
        (experts / "models").mkdir(parents=True)
        (experts / "models" / f"{model.sha256}.gguf").symlink_to(file)
        (experts / "bin").symlink_to(engine)
        (experts / "pool.py").symlink_to(PRODUCT / "roles/expert/files/pool.py")
        (experts / "serve").write_text(f'exec {engine}/llama-server "$@"\n')
        (experts / "key").write_text(key := secrets.token_hex())
        (experts / "header").write_text(f"Authorization: Bearer {key}")
        (experts / "secret").write_text(f"experts:{secrets.token_hex()}\n")

    def start(self, *machines: int) -> None:
        """Start those tasks of the machines, by default of all, that do not run."""
        for machine in machines or range(len(self._groups)):
            for task in self._groups[machine]["Tasks"]:
                known = self._running.get((machine, task["Name"]))
                if known is None or known.poll() is not None:
                    self._running[machine, task["Name"]] = self._start(machine, task)

    def kill(self, *machines: int) -> None:
        """Kill all processes of the machines, by default of all."""
        for machine, task in list(self._running):
            if machine in machines or not machines:
                process = self._running.pop((machine, task))
                with suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)
                process.wait()

    def plug(self, *, connected: bool) -> None:
        """Without the link, no side learns that its connections are gone."""
        _ip("-n", f"{self._net}-1", "link", "set", "nic", "up" if connected else "down")

    def head_status(self) -> int | None:
        return self._running[0, "serve"].poll()

    def log(self, machine: int) -> str:
        return (self.folder / str(machine) / "log").read_text(errors="replace")

    def sent(self) -> int:
        """The bytes that have left the head's network card."""
        [link] = json.loads(_ip("-n", f"{self._net}-0", "-json", "-stats", "link", "show", "nic"))
        return link["stats64"]["tx"]["bytes"]

    def is_healthy(self) -> bool:
        assert self.head_status() is None, self.log(0)[-3000:]
        try:
            return bool(self.call("health"))
        except subprocess.CalledProcessError:
            return False

    def wait(self) -> None:
        wait_for("the model to load", self.is_healthy, _SECONDS)

    def call(self, path: str, body: Mapping[str, Any] | None = None) -> Any:
        """Send a request to the head's API. Raises CalledProcessError."""
        url = f"http://127.0.0.1:{self._ports[0]['http']}/{path}"
        curl = ["curl", "--silent", "--fail", "--noproxy", "*", "--max-time", str(_SECONDS), url]
        curl += ["--header", f"@{self.folder}/experts/header"]
        curl += ["--json", json.dumps(body)] if body else []
        return json.loads(_ip("netns", "exec", f"{self._net}-0", *curl))

    def _start(self, machine: int, task: Block) -> subprocess.Popen[bytes]:
        home = self.folder / str(machine)
        for name in ("local", "pool"):
            (home / name).mkdir(parents=True, exist_ok=True)
        known = {f"NOMAD_PORT_{name}": str(port) for name, port in self._ports[machine].items()}
        known["NOMAD_TASK_DIR"] = str(home / "local")
        mounts = {"experts": self.folder / "experts", "pool": home / "pool"}

        def filled(text: str) -> str:
            text = re.sub(r"(?<![\w/])/(experts|pool)\b", lambda m: str(mounts[m[1]]), text)
            return re.sub(r'\$\{(\w+)\}|\{\{ env "(\w+)" \}\}', lambda m: known[m[1] or m[2]], text)

        for template in task["Templates"] or ():
            (home / template["DestPath"]).write_text(filled(template["EmbeddedTmpl"]))
        command = ["ip", "netns", "exec", f"{self._net}-{min(machine, 1)}"]
        command += ["taskset", "--cpu-list", str(self._cores[machine])]
        command += map(filled, [task["Config"]["command"], *task["Config"]["args"]])
        # llama-server counts the host's cores, not those that it may use.
        environment = {"PATH": f"{os.defpath}:/usr/sbin", "LLAMA_ARG_THREADS": "1"}
        environment |= known | (task["Env"] or {})
        with (home / "log").open("ab") as log:
            return subprocess.Popen(
                command, stdout=log, stderr=log, env=environment, start_new_session=True
            )


@contextmanager
def split_job(
    folder: Path, file: Path, layers: Sequence[int], cores: Sequence[int]
) -> Iterator[SplitJob]:
    """The job, not yet started, for a GGUF file with these `layers` on each machine."""
    net = f"muster-split-{secrets.token_hex(3)}"
    with ExitStack() as stack:
        for side in (f"{net}-0", f"{net}-1"):
            _ip("netns", "add", side)
            stack.callback(_ip, "netns", "delete", side)
        peer = ("peer", "name", "nic", "netns", f"{net}-1")
        _ip("-n", f"{net}-0", "link", "add", "nic", "type", "veth", *peer)
        for machine in range(len(layers)):
            address = f"{_address(machine)}/24"
            _ip("-n", f"{net}-{min(machine, 1)}", "address", "add", address, "dev", "nic")
        for side in (f"{net}-0", f"{net}-1"):
            for link in ("lo", "nic"):
                _ip("-n", side, "link", "set", link, "up")
            shaping = ("tbf", "rate", "1gbit", "burst", "128kb", "latency", "30ms")
            _ip("netns", "exec", side, "tc", "qdisc", "add", "dev", "nic", "root", *shaping)
        job = SplitJob(folder, file, layers, cores, net)
        stack.callback(job.kill)
        yield job


def _model_of(file: Path) -> Model:
    size = file.stat().st_size
    with file.open("rb") as stream:
        idle = read_header(stream.read, file.name).idle
    named = dict.fromkeys(("name", "title", "licence", "quant", "domains"), "test")
    sizes = {"size": size, "memory": size, "reads": size - idle, "context": 8192}
    return Model.model_validate(named | sizes | {"sha256": "0" * 64, "tools": False, "file": file})


def _groups(model: Model, layers: Sequence[int]) -> list[Block]:
    parts = tuple(
        Part(machine=f"pc-{number}", address=_address(number), layers=own, memory=model.memory)
        for number, own in enumerate(layers)
    )
    values = variables_for(model, [model]) | {"machines": ["pc-0"], "moves": False}
    values |= split_variables(Team(model=model, parts=parts), (), [p.machine for p in parts])
    text = render_own(PRODUCT / "no-site", "llamacpp-rpc" if parts[1:] else "expert", values)
    command = [ensure_nomad(Settings()), "job", "run", "-output", "-"]
    return json.loads(subprocess.check_output(command, input=text.encode()))["Job"]["TaskGroups"]


def _address(machine: int) -> str:
    return f"192.0.2.{machine + 1}"


def _ip(*words: str) -> str:
    return subprocess.check_output(["ip", *words], text=True)
