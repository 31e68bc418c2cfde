"""`up --lan` of a user without root, a router, and a cluster, in namespaces."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from agent_app.sandbox.compose import _downloaded
from fleet.base.checksums import sha256_of
from fleet.base.processes import marked
from fleet.home.settings import Settings
from lab import machine, network, pc
from lab.proxy_process import ensure_proxy
from lab.wheels import WHEELS, bring_wheels
from runtime.up.laboratory.cluster_programs import ensure_consul, ensure_nomad
from runtime.up.laboratory.control_agent import expert_packages
from standalone.base.product import PRODUCT
from tests.support.backups import keep_kit
from tests.support.cluster import make_site
from tests.support.control_node import NAME, Node
from tests.support.lan import LanStand, lan_stand
from tests.support.muster_up import wait_until

SECONDS = 1800
_SERVER = "attic"
_OWNERS_ACCOUNT = """useradd --create-home anna
echo 'anna ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/anna
su anna -c "mkdir ~/.ssh; echo '$0' >~/.ssh/authorized_keys"
echo 'PermitRootLogin no' >/etc/ssh/sshd_config.d/owner.conf
systemctl try-reload-or-restart ssh"""
# The checkout and the cache may be in root's folder, so the user may read any file.
_AS_USER = (
    *("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"),
    *("--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search"),
    "--securebits=+no_setuid_fixup",
)
_SETTINGS = """
local_expert = false
voice = false
embedder = "off"
offline = true
install_serial_console = true
start_timeout = 600
connect_timeout = 30
stt_key = "hush-{{ 4711 }}"
"""
_JOB = """
job "sleeper" {
  task "sleeper" {
    driver = "exec"
    config {
      command = "/bin/sleep"
      args    = ["77d"]
    }
    resources {
      cpu    = 20
      memory = 32
    }
  }
}
"""


class Laptop:
    """The owner's computer. `node` is the machine that Muster moves to."""

    def __init__(self, stand: LanStand, folder: Path) -> None:
        self.stand, self.folder = stand, folder
        self.settings = Settings(home=folder / "home", agent_port=8000)
        self.stick, self.key = folder / "muster.iso", ""
        self.schedules: list[str] = []
        self.product, self.chosen_settings = PRODUCT, tomllib.loads(_SETTINGS)
        self.boot_machine()

    def boot_machine(self) -> None:
        self.node = Node(self.stand.settings, machine.boot(self.stand.settings, NAME), self.folder)

    def start(self, *arguments: str) -> subprocess.Popen[bytes]:
        """Start a command. `said` has its output."""
        with (self.folder / f"{arguments[0]}.out").open("wb") as out:
            command = self._command(*arguments)
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=out, stderr=out)
        self.stand.running.callback(marked.end_child, process, grace=60)
        return process

    def said(self, command: str = "up") -> str:
        return (self.folder / f"{command}.out").read_text()

    def muster(self, *arguments: str) -> Any:
        done = self.attempt(*arguments)
        assert 0 == done.returncode, done.stdout + done.stderr
        return json.loads(done.stdout) if "--json" in arguments else done.stdout

    def attempt(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        command = self._command(*arguments)
        return subprocess.run(command, capture_output=True, text=True, check=False, timeout=SECONDS)

    def start_up(self) -> None:
        self.up = self.start("up", "--lan", "--lan-interface", network.BRIDGE)
        self.wait("`up`", lambda: "Everything runs." in self.said(), self.up)

    def wait(self, what: str, done: Callable[[], Any], by: subprocess.Popen[bytes]) -> None:
        """Wait for something that this process must bring about."""
        wait_until(lambda: done() or by.poll() is not None, what, SECONDS, self.said)
        assert done(), "\n".join(file.read_text() for file in self.folder.glob("*.out"))

    def kill_all(self) -> None:
        """As a power cut would."""
        while left := marked.marked("MUSTER_HOME", str(self.settings.home)):
            marked.end(left, grace=10, at_once=True)

    def use(self) -> None:
        """Make a stick, a cluster with a job, backups and a schedule.

        `node` is added through its owner's login, and stays outside the cluster.
        """
        self.make_site()
        self.offer_wheels(self.node)
        self.start_up()
        machine.boot(self.stand.settings, _SERVER)
        self.enrol(_SERVER)
        self.muster("stick", str(self.stick))
        self._adopt()
        self.wait_until_ready(_SERVER)
        self.muster("cluster", "create", "--yes")
        self.muster("job", "deploy", str(self.folder / "site/sleeper.nomad"), "--yes")
        later = ("--when", "0 3 29 2 *", "--yes", "--json")
        self.schedules = [self.muster("exec", "--on", NAME, *later, "--", "true")["id"]]
        self.muster("backup", "setup", "--on", _SERVER, "--yes")
        keep_kit(self.muster)

    def _adopt(self) -> None:
        key = self.folder / "owners_key"
        subprocess.run([*_AS_USER, "ssh-keygen", "-q", "-N", "", "-f", key], check=True)
        self.node.inside("sh", "-ec", _OWNERS_ACCOUNT, key.with_suffix(".pub").read_text())
        login = ("-o", f"IdentityFile={key}", "-o", f"UserKnownHostsFile={key}.hosts")
        login += ("-o", "StrictHostKeyChecking=accept-new")
        self.muster("machine", "add", f"anna@{self.node.address}", *login, "--no-cluster", "--yes")

    def offer_wheels(self, node: Node) -> None:
        bring_wheels(self.stand.settings, node.machine, also=expert_packages())
        pip = f"[global]\nno-index = true\nfind-links = {WHEELS}\n"
        (node.root / "etc/pip.conf").write_text(pip)

    def allow_compose_files(self) -> None:
        """Compose cannot be downloaded here, and bubblewrap refuses the user's capability."""
        program = _downloaded(self.stand.settings)
        cache = self.folder / ".cache/muster" / program.parent.name
        shutil.copytree(program.parent, cache, dirs_exist_ok=True)
        (wrapper := self.folder / "bin/bwrap").parent.mkdir(exist_ok=True)
        plain = "/usr/bin/setpriv --inh-caps=-all --ambient-caps=-all"
        wrapper.write_text(f'#!/bin/sh\nexec {plain} /usr/bin/bwrap "$@"\n')
        wrapper.chmod(0o755)
        subprocess.run(["chown", "-R", "nobody:", self.folder / ".cache"], check=True)

    def check_server(self) -> None:
        """It has the control node's address, and still gets the backups."""
        assert self.node.address in self._run_on(_SERVER, "cat /etc/muster/first-boot.json")
        self.node.inside("muster", "backup", "create", "--yes", timeout=SECONDS)
        assert NAME in self.node.inside("muster", "backup", "list")
        assert "has stepped down" in self.attempt("backup", "create", "--yes").stderr

    def make_key(self, name: str) -> None:
        self.key = self.muster("key", "create", name, "--role=operator", "--yes", "--json")["key"]

    def jobs_process(self) -> str:
        return self._run_on(_SERVER, "pgrep --full --exact '/bin/sleep 77d'")

    def check_moved(self) -> None:
        """The control node has everything, and the laptop points to it."""
        node = self.node
        refused = self.attempt("up")
        assert (1, True) == (refused.returncode, f"https://{node.address}/agent/" in refused.stderr)
        assert "→" not in refused.stderr
        assert (self.settings.home / "ca/ca.crt").read_text() == node.trust()
        assert 200 == node.agent("GET", f"/api/machines/{NAME}", self.key).status
        assert "flock" != node.systemds_agent()  # only a member's agent is a job
        listed = json.loads(node.inside("muster", "schedule", "list", "--json"))
        assert self.schedules == [each["id"] for each in listed]
        assert "The cluster works" in node.inside("muster", "cluster", "status")
        assert "[ ]" not in node.attempt("grep", "move-", "/var/lib/muster/TODO.md").stdout
        assert "hush-{{ 4711 }}" in node.inside("cat", "/etc/muster/muster.toml")
        places = ("/etc/muster", "/opt/muster/site", "/var/log", "/var/lib/misc")
        search = ("runuser", "-u", "nobody", "--", "grep", "-rls", "hush-", *places)
        assert "" == node.attempt(*search).stdout
        node.inside("ls", "/opt/muster/site/sleeper.nomad", "/opt/muster/source.json")
        node.inside("muster", "assets", "check", timeout=SECONDS)

    def check_stick(self) -> None:
        """A PC that boots the laptop's stick waits at the control node."""
        stand = self.stand
        # Otherwise the PC might boot from the network.
        self.node.inside("systemctl", "stop", "muster-dnsmasq")
        pc.create(stand.settings, "pc", stick=self.stick)
        pc.power_on(stand.settings, "pc")
        stand.wait(lambda: "This PC is" in stand.serial("pc"), "its name", SECONDS, "pc")
        (new,) = (each["name"] for each in self.node.machines() if each["state"] == "discovered")
        assert f"This PC is {new}." in stand.serial("pc")

    def enrol(self, name: str) -> None:
        self._run_on(name, self.muster("machine", "add", name, "--no-careful", "--json")["command"])

    def wait_until_ready(self, *names: str) -> None:
        lines = [f"{name} is now in state ready" for name in names]
        self.wait("the machines", lambda: all(line in self.said() for line in lines), self.up)

    def _run_on(self, name: str, script: str) -> str:
        command = machine.console_command(self.stand.settings, name, ["sh", "-c", script])
        return subprocess.check_output(command, text=True, timeout=SECONDS)

    def offer_cluster_programs(self, node: Node) -> dict[str, Any]:
        """Returns the variables that name them, on the laptop and on that machine."""
        variables: dict[str, str] = {}
        for name, ensure in (("consul", ensure_consul), ("nomad", ensure_nomad)):
            file = ensure(self.stand.settings)
            Path(shutil.copy(file, node.root / "srv" / name)).chmod(0o755)
            place = f"{{{{ '/srv/{name}' if '/srv/{name}' is file else '{file}' }}}}"
            variables |= {f"{name}_file": place, f"{name}_file_sha256": sha256_of(file)}
        return variables

    def make_site(self) -> None:
        make_site(site := self.folder / "site", self.offer_cluster_programs(self.node))
        (site / "muster.toml").write_text(_SETTINGS)
        (site / "sleeper.nomad").write_text(_JOB)
        # Ansible would use the home that /etc/passwd names, and nobody's does not exist.
        (hosts := site / "inventory/host_vars").mkdir(exist_ok=True)
        (hosts / "localhost.yaml").write_text("ansible_remote_tmp: $HOME/.ansible/tmp\n")
        self.settings.home.mkdir()
        subprocess.run(["chown", "-R", "nobody:", self.folder], check=True)
        (self.settings.home / "assets").symlink_to(self.stand.settings.home / "assets")

    def _command(self, *arguments: str) -> list[str]:
        path = f"{self.folder}/bin:{os.environ['PATH']}"
        variables = (f"HOME={self.folder}", f"PATH={path}", "LC_ALL=C.UTF-8")
        variables += (f"MUSTER_HOME={self.settings.home}", f"MUSTER_SITE={self.folder}/site")
        variables += (f"PYTHONPATH={self.product}",)
        enter = ("ip", "netns", "exec", self.stand.netns, *_AS_USER, "env", "-i", *variables)
        return [*enter, sys.executable, "-P", "-m", "cli", *arguments]


@contextmanager
def new_laptop() -> Iterator[Laptop]:
    """Its Muster has another `lab_subnet`, so it takes the machine for a real one."""
    with (
        tempfile.TemporaryDirectory(prefix="muster-laptop-") as folder,
        lan_stand(with_base=False, lab_subnet="10.214.55.0/24", lab_reservations=False) as stand,
    ):
        ensure_proxy(stand.settings)
        laptop = Laptop(stand, Path(folder))
        try:
            yield laptop
        finally:
            laptop.kill_all()
