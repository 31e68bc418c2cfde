"""Muster in a fresh clone on a laboratory machine, with its own laboratory inside of that.

The machine is a plain Debian 13. All that it is given is what the Internet would give it: mirrors
of Debian, PyPI and conda-forge, and the speech models. Muster has to install whatever else
it needs.

With `MUSTER_TEST_LAPTOP=<folder>` it keeps running after the tests, and the next ones use it.
`python -m tests.support.bare_debian up|refresh|restart|down|shell [MACHINE]` then manages it.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import cached_property
from ipaddress import IPv4Network
from pathlib import Path
from typing import Any

import httpx
import psutil
import rattler
from playwright.sync_api import Page
from rattler.index import index_fs
from rattler.package_streaming import download_to_path

from agent_app.sandbox import compose
from clients import restic_program
from clients.conda_forge import find_package
from fleet.base.host.namespaces import run_in_namespace
from fleet.base.processes.async_tasks import run_blocking
from fleet.home.settings import Settings
from lab import machine as lab_machine
from lab.control_node import MODELS_FOLDER
from lab.proxy_process import ensure_proxy
from lab.teardown import cleanup_leftovers
from lab.wheels import WHEELS, bring_wheels, cached_download
from runtime.lab_access import VERSIONS
from runtime.up.laboratory import cluster_programs
from standalone.base.product import PRODUCT
from tests.support.browser import HEADLESS_SHELL, browser_page
from tests.support.control_node import Node
from tests.support.laboratory import require_laboratory
from tests.support.updates import git, publish_checkout
from tests.support.waiting import wait_for

UP = ("up", "--lab", "2", "--cluster")
_DEFAULTS = {name: each.default for name, each in Settings.model_fields.items()}
_GATEWAY = IPv4Network(_DEFAULTS["lab_subnet"])[1]
AGENT_URL = f"http://127.0.0.1:{_DEFAULTS['agent_port']}"
API_URL = f"http://127.0.0.1:{_DEFAULTS['api_port']}"
WAIT_MS = 120_000
# Read at import: within a test, the settings of whoever runs it are out of sight.
KEPT = os.environ.get("MUSTER_TEST_LAPTOP")
_NAME, _SUBNET, _SECONDS = "laptop", "10.214.57.0/24", 2400
_CONDA = "/var/cache/conda"
_CONDA_PACKAGES = (
    ("docker-compose", *compose._PINNED),
    ("nomad", VERSIONS["nomad"], cluster_programs._NOMAD_SHA256[VERSIONS["nomad"]]),
    ("restic", restic_program.VERSION, restic_program._SHA256),
)
# The laboratory has no model hub, unless a test starts one on this port.
HUB_PORT = 38420
_MUSTER = ("env", "--chdir=/root/muster", "HOME=/root", "MUSTER_LOCAL_EXPERT=false")
_MUSTER += ("PIP_NO_INDEX=1", f"PIP_FIND_LINKS={WHEELS}", f"CONDA_CHANNEL_ALIAS=file://{_CONDA}")
_MUSTER += (f"HF_ENDPOINT=http://127.0.0.1:{HUB_PORT}", f"MUSTER_MODELS_FOLDER={MODELS_FOLDER}")
# The page's enrolment line needs an address that the machines reach.
_MUSTER += (f"MUSTER_PUBLIC_URL=http://{_GATEWAY}:{_DEFAULTS['api_port']}", "./muster")
# The machine's disk is an overlay, which cannot hold the disks of further machines.
_PREPARE = "mkdir muster/var; mount -t tmpfs -o mode=0700 tmpfs muster/var"
_PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


class Laptop:
    """Muster's own computer. `root` and `home` are its files as the tests see them."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.machine = lab_machine.get_machine(settings, _NAME)
        self.root = Path(f"/proc/{self.machine.leader_pid}/root")
        self.home = self.root / "root/muster/var"

    def command(self, *words: str, machine: str = "") -> list[str]:
        """The command that runs these words as root on a machine, by default on the laptop."""
        leader = self._leader(machine) if machine else self.machine.leader_pid
        enter = ["nsenter", f"--target={leader}", "--all", "env", "--chdir=/root", "-i"]
        return [*enter, _PATH, "HOME=/root", "USER=root", "LANG=C.UTF-8", *words]

    def run(self, *words: str, machine: str = "", typed: str = "") -> str:
        """What the command prints. It must succeed."""
        done = subprocess.run(
            self.command(*words, machine=machine),
            input=typed,
            capture_output=True,
            text=True,
            check=False,
            timeout=_SECONDS,
            start_new_session=True,
        )
        assert done.returncode == 0, f"{machine} {words}: {done.stdout}{done.stderr}"
        return done.stdout.strip()

    def shell(self, script: str, machine: str = "") -> str:
        return self.run("sh", "-ec", script, machine=machine)

    def muster(self, *words: str, typed: str = "") -> str:
        return self.run(*_MUSTER, *words, typed=typed)

    def request(self, method: str, path: str, **options: Any) -> httpx.Response:
        """Call the agent's /api/PATH with the key of Muster's own command line."""
        key = (self.home / "keys/agent_chat_key").read_text().strip()
        headers = {"Authorization": f"Bearer {key}", "Accept": "application/json"}
        options |= {"headers": headers, "trust_env": False, "timeout": 120}
        url = f"{AGENT_URL}/api/{path}"
        return run_in_namespace(self.machine.netns, lambda: httpx.request(method, url, **options))

    def get(self, path: str) -> Any:
        answer = self.request("GET", path)
        assert answer.is_success, answer.text
        return answer.json()

    @cached_property
    def server(self) -> str:
        """The machine that was ready first."""
        is_server = "grep -rlE '^ *server *= *true|\"server\": true' /etc/consul.d || true"
        return next(name for name in self.running() if self.shell(is_server, name))

    @cached_property
    def clients(self) -> list[str]:
        return [name for name in ("lab-1", "lab-2") if name != self.server]

    def running(self) -> dict[str, int]:
        """The first process of each machine that is switched on."""
        found = {}
        for process in psutil.Process(self.machine.leader_pid).children(recursive=True):
            with suppress(psutil.Error):
                if process.name() == "systemd" and (parent := process.parent()):
                    named = re.search(r"nspawn .*--hostname=(\S+)", " ".join(parent.cmdline()))
                    found |= {named[1]: process.pid} if named else {}
        return dict(sorted(found.items()))

    def _leader(self, machine: str) -> int:
        leader = self.running().get(machine)
        assert leader, f"{machine} is off"
        return leader

    @contextmanager
    def browser(self, width: int = 1440, height: int = 900) -> Iterator[Page]:
        """A Chromium in the laptop's network, signed in as the owner."""
        program = self.settings.home.with_name("chromium")
        enter = f"nsenter --net=/run/netns/{self.machine.netns}"
        if not program.exists():
            program.write_text(f'#!/bin/sh\nexec {enter} {HEADLESS_SHELL} "$@"\n')
            program.chmod(0o755)
        with browser_page(width, height, program=program) as page:
            page.set_default_timeout(WAIT_MS)
            self.sign_in(page)
            yield page

    def sign_in(self, page: Page) -> None:
        page.goto(self.request("POST", "sign-in-links", json={}).json()["url"])
        page.wait_for_selector("#state.good")

    def output(self) -> str:
        """What `up` has printed."""
        return (self.root / "root/up.out").read_text()

    def start(self) -> None:
        (self.root / "root/up.out").write_text("")
        # Ctrl-C reaches only `up`.
        unit = ("StandardOutput=append:/root/up.out", "KillSignal=SIGINT", "KillMode=mixed")
        properties = (f"--property={each}" for each in (*unit, "TasksMax=infinity"))
        self.run("systemd-run", "--unit=up", "--collect", *properties, *_MUSTER, *UP)
        wait_for("`up`", lambda: re.search("Everything runs|✗|^→ ", self.output(), re.M), _SECONDS)
        assert "Everything runs" in self.output(), self.output()

    def stop(self) -> None:
        self.shell("systemctl stop up || true")

    def copy_code(self) -> None:
        """Bring the clone up to this checkout."""
        for name in git(PRODUCT, "ls-files", "-co", "--exclude-standard", ":!tests").splitlines():
            source, target = PRODUCT / name, self.root / "root/muster" / name
            if source.is_file() and not (
                target.exists() and target.read_bytes() == source.read_bytes()
            ):
                target.parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(source, target)

    def refresh(self, *programs: str) -> None:
        """Run this checkout's code, while the machines keep running."""
        self.copy_code()
        socket = "unix:///root/muster/var/run/supervisor.sock"
        (self.root / "root/control.conf").write_text(f"[supervisorctl]\nserverurl={socket}\n")
        control = "muster/.venv/bin/supervisorctl -c control.conf"
        self.shell(f"{control} restart {' '.join(programs or ('api', 'agent', 'worker'))}")

        def answers() -> bool:
            with suppress(httpx.TransportError):
                return self.request("GET", "fleet").is_success
            return False

        wait_for("the agent", answers, 300)


@contextmanager
def started_laptop() -> Iterator[Laptop]:
    require_laboratory()
    if KEPT:
        yield _kept(Path(KEPT))
        return
    with tempfile.TemporaryDirectory(prefix="muster-e2e-", ignore_cleanup_errors=True) as folder:
        settings = _settings(Path(folder))
        try:
            yield _set_up(settings)
        finally:
            cleanup_leftovers(settings)


def _settings(folder: Path) -> Settings:
    return Settings(home=folder / "home", lab_subnet=_SUBNET)


def _kept(folder: Path) -> Laptop:
    settings = _settings(folder)
    is_running = any(each.leader_pid for each in lab_machine.list_machines(settings))
    return Laptop(settings) if is_running else _set_up(settings)


def _set_up(settings: Settings) -> Laptop:
    ensure_proxy(settings)
    lab_machine.boot(settings, _NAME)
    laptop, source = Laptop(settings), settings.home.with_name("source")
    bring_wheels(settings, laptop.machine)
    mirror = cached_download(settings, json.dumps(_CONDA_PACKAGES), _mirror_conda_forge)
    shutil.copytree(mirror, f"{laptop.root}{_CONDA}/conda-forge")
    publish_checkout(source)
    shutil.copytree(source, laptop.root / "root/muster")
    laptop.shell(_PREPARE)
    node = Node(settings, laptop.machine, source.parent)
    node.allow_sandbox()
    node.bring_speech_models()
    lacking = "python3.14 restic gpg git docker nomad consul mmdebstrap bwrap"
    assert "" == laptop.shell(f"for each in {lacking}; do command -v $each || true; done")
    laptop.start()
    return laptop


def _mirror_conda_forge(folder: Path) -> None:
    async def download(index: Path) -> None:
        (packages := folder / "linux-64").mkdir()
        for package in _CONDA_PACKAGES:
            (record,) = await find_package(*package, index)
            client = rattler.Client.default_client()
            await download_to_path(client, record.url, packages / record.file_name)
        await index_fs(folder)

    with tempfile.TemporaryDirectory() as index:
        run_blocking(download(Path(index)))


def main(action: str, *words: str) -> None:
    assert KEPT, __doc__
    if action == "down":
        cleanup_leftovers(_settings(Path(KEPT)))
        shutil.rmtree(KEPT)
        return
    laptop = _kept(Path(KEPT))
    if action == "refresh":
        laptop.refresh(*words)
    elif action == "restart":
        laptop.stop()
        laptop.copy_code()
        laptop.start()
    elif action == "shell":
        subprocess.run(laptop.command("bash", machine="".join(words)), check=False)


if __name__ == "__main__":
    main(*sys.argv[1:])
