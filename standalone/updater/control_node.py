"""A control node: the new version's roles run on it, with the variables that it was made with.

This runs as root. It takes nothing from Muster's home, which the service user can write.
"""

import fcntl
import http.client
import json
import os
import pwd
import re
import shutil
import tomllib
import zipfile
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path
from typing import Any

from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed
from standalone.base.failure_output import cause_in
from standalone.base.product import PRODUCT
from standalone.base.programs import captured, run_checked
from standalone.updater import git
from standalone.updater.files import mirror, remove
from standalone.updater.installation import Installation, polling
from standalone.updater.offers import record_of
from standalone.updater.source import RECORD
from standalone.updater.state import NODE_SETTINGS, Plan, Workplace

UNIT = "muster-update.service"
_TARGET = "muster.target"
_CONFIG = NODE_SETTINGS / "muster.toml"
# What the two roles write, apart from the checkout.
_SYSTEM_FILES = (
    "etc/muster",
    "etc/logrotate.d/muster*",
    "etc/systemd/system/muster*",
    "etc/systemd/system/*/muster*",
    "usr/local/bin/muster",
    "usr/local/lib/muster",
    "usr/local/sbin/muster-*",
)
OF_MEMBERS = re.compile(
    r"muster-(disks|dns|graphics|health|job-names|peers|prune-catalog|wake-on-lan)\b"
)
"""Other roles' files among those. A rollback keeps them, since newer jobs may need them."""
_STAYS = {NODE_SETTINGS: ("site", "first-boot.json", "update-status.json")}
_MOST_RESTARTS = 2
_HEALTH_SECONDS = 900
# Ansible's tasks must not inherit what the roles read from the environment.
_PYTHON = '#!/bin/sh\nunset MUSTER_HOME MUSTER_SITE ANSIBLE_CONFIG\nexec /usr/bin/python3 "$@"\n'


def own_plan() -> Plan:
    environment = {"MUSTER_CONFIG": str(_CONFIG), "LC_ALL": "C.UTF-8"}
    return Plan(
        "control-node", str(PRODUCT), str(PRODUCT / ".venv"), _settings()["home"], environment
    )


def service_user() -> str:
    return _variables()["provisioning_api_user"]


def systemctl(*words: str) -> str:
    return run_checked(["systemctl", *words], f"`systemctl {words[0]}` failed", timeout=600)


def as_extra_vars(variables: dict[str, Any]) -> str:
    """YAML in which no value is a template, since a password may contain braces. Pure."""

    def literal(value: Any) -> str:
        if isinstance(value, dict):
            pairs = (f"{json.dumps(name)}: {literal(each)}" for name, each in value.items())
            return f"{{{', '.join(pairs)}}}"
        if isinstance(value, list):
            return f"[{', '.join(map(literal, value))}]"
        tag = "!unsafe " if "{" in str(value) else ""
        return tag + json.dumps(value, ensure_ascii=False)

    return f"---\n{literal(variables)}\n"


class ControlNode(Installation):
    def __init__(self, place: Workplace, folder: Path, plan: Plan) -> None:
        super().__init__(place, folder, plan)
        self.new, self.saved = folder / "new", folder / "saved"
        # The new version rewrites the roles' records, and may be broken.
        if not (folder / "variables.json").exists():
            atomic_write(folder / "variables.json", json.dumps(_variables()), 0o600)
        self.variables: dict[str, Any] = json.loads((folder / "variables.json").read_bytes())
        user = pwd.getpwnam(self.variables["provisioning_api_user"])
        self.as_muster = {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": []}
        self.musters_variables = {"HOME": user.pw_dir, "USER": user.pw_name}
        pid_file = self.variables.get("pxe_server_nginx_pid", "/run/nginx.pid")
        self._maintenance = Path(f"{pid_file}.maintenance")

    def prepare(self) -> None:
        self._unpack()
        for path in self._paths():
            self._copy_of(path).parent.mkdir(parents=True, exist_ok=True)
            mirror(path, self._copy_of(path), _STAYS.get(path, ()))

    @contextmanager
    def stopped(self) -> Iterator[None]:
        """nginx goes on serving applications, but answers 503 for Muster until `_serve`."""
        self._maintenance.touch()
        systemctl("daemon-reload")
        units = systemctl("show", "--property=ConsistsOf", "--value", _TARGET).split()
        # It fails for a unit whose file is broken. `end_leftovers` makes sure.
        captured(["systemctl", "stop", _TARGET, *units])
        systemctl("reset-failed", "muster-*.service")
        self.end_leftovers()
        with ExitStack() as held:
            with suppress(FileNotFoundError):
                flags = os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK
                held.callback(os.close, lock := os.open(self.home / "agent.lock", flags))
                # Nomad restarts the agent's task, which then waits for this lock.
                for _ in polling("the agent to stop", 120):
                    with suppress(BlockingIOError):
                        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
                        break
                    self.end_leftovers()
            yield

    def install(self) -> None:
        self._play("provisioning_api")
        for copy in self._installers_copy():
            mirror(self.new, copy, (".venv", "site", "var"))

    def check(self) -> None:
        self._wait_until_healthy()
        self.ask_muster("check")
        self._play("pxe_server")
        self._serve()

    def restore(self) -> None:
        for path in self._paths():
            path.parent.mkdir(exist_ok=True)
            mirror(self._copy_of(path), path, _STAYS.get(path, ()))
        systemctl("daemon-reload")
        for name in ("dnsmasq", "gateway", "ntp"):
            if Path(f"/etc/systemd/system/muster-{name}.service").exists():
                systemctl("restart", "--no-block", f"muster-{name}.service")

    def start(self) -> None:
        systemctl("reset-failed", "muster-*.service")
        systemctl("start", "--no-block", _TARGET)
        self._serve()

    def _serve(self) -> None:
        self._maintenance.unlink(missing_ok=True)
        if (NODE_SETTINGS / "nginx.conf").exists():
            systemctl("reload-or-restart", "nginx.service")
        self._wait_until_healthy()

    def _unpack(self) -> None:
        wheel = self.folder / "wheel"
        for folder in (self.new, wheel):
            remove(folder)
        if self.offer.is_wheel:
            with zipfile.ZipFile(self.offer.url) as packed:
                for entry in packed.infolist():
                    is_program = entry.is_dir() or entry.external_attr >> 16 & 0o100
                    os.chmod(packed.extract(entry, wheel), 0o755 if is_program else 0o644)
            (wheel / "muster_product").rename(self.new)
            (self.new / "__init__.py").unlink()
        else:
            git.export(self.place.mirror, self.offer.commit, self.new)
        atomic_write(self.new / RECORD, record_of(self.offer, is_package=self.offer.is_wheel))

    def _play(self, role: str) -> None:
        """With the saved copy's Ansible, since the play replaces the installed one."""
        if not (NODE_SETTINGS / f"{role}.json").exists():
            return
        python, extra = self.folder / "python3", self.folder / "variables.yaml"
        atomic_write(python, _PYTHON, 0o755)
        own = {"ansible_python_interpreter": str(python), "provisioning_api_source": str(self.new)}
        atomic_write(extra, as_extra_vars(self.variables | own), 0o600)
        # Without the owner's group_vars beside it, which may need a vault's password.
        inventory = shutil.copy(self.new / "inventory/control_nodes.yaml", self.folder)
        atomic_write(host := self.folder / "host.yaml", "control_nodes: {hosts: {localhost: }}\n")
        command = [self._copy_of(self.venv) / "bin/python", "-m", "ansible", "playbook"]
        command += [self.new / "playbooks/self_update.yaml", "--connection=local"]
        command += [f"--inventory={inventory}", f"--inventory={host}", f"--extra-vars=@{extra}"]
        environment = {
            "ANSIBLE_CONFIG": str(self.new / "ansible.cfg"),
            "MUSTER_SITE": str(self._copy_of(self.product) / "site"),
            "MUSTER_HOME": str(self.home),
        }
        tags = [f"--tags={role}", "--skip-tags=wait,bootstrap_agent"]
        self.run([*command, *tags], environment, watch=_are_units_active)

    def _wait_until_healthy(self) -> None:
        settings = _settings()
        conditions = {
            "Muster's services": lambda: True,
            "Muster's API": lambda: _answers(settings["api_port"], "/readyz"),
            "the agent": lambda: (
                not settings["agent"] or _answers(settings["agent_port"], "/healthz")
            ),
        }
        for what, is_met in conditions.items():
            for _ in polling(what, _HEALTH_SECONDS):
                if _are_units_active() and is_met():
                    break

    def _installers_copy(self) -> list[Path]:
        """The copy that a move has left to install from. Its owner has no way to update it."""
        folder = Path(self.variables.get("provisioning_api_installer") or "/").parent
        is_copy = (folder / RECORD).exists() and not (folder / ".git").exists()
        return [folder] if is_copy or (self._copy_of(folder) / RECORD).exists() else []

    def _paths(self) -> list[Path]:
        """What a rollback restores, or removes if it is new."""
        found = {
            "/" / path.relative_to(root)
            for root in (Path("/"), self.saved)
            for pattern in _SYSTEM_FILES
            for path in root.glob(pattern)
            if not OF_MEMBERS.match(path.name)
        }
        outer = sorted(path for path in found if path.parent not in found)
        return [self.product.resolve(), *self._installers_copy(), *outer]

    def _copy_of(self, path: Path) -> Path:
        real = path.resolve() if path.is_relative_to(self.product) else path
        return self.saved / real.relative_to("/")


def _settings() -> dict[str, Any]:
    return tomllib.loads(_CONFIG.read_text(encoding="utf-8"))


def _variables() -> dict[str, Any]:
    """What the roles have recorded: see roles/common/tasks/record_variables.yml."""
    found = json.loads((NODE_SETTINGS / "provisioning_api.json").read_bytes())
    with suppress(FileNotFoundError):
        found |= json.loads((NODE_SETTINGS / "pxe_server.json").read_bytes())
    return found


def _are_units_active() -> bool:
    """Raises SetupFailed for a unit that keeps failing, which systemd would restart for ever."""
    names = ("prepare", "prefect", "api", "engine", "deploy", "worker", "agent")
    asked = ["systemctl", "show", "--property=Id,LoadState,ActiveState,NRestarts"]
    shown = captured([*asked, *(f"muster-{name}.service" for name in names)])
    if shown.returncode:  # systemd may be reloading
        return False
    blocks = shown.stdout.strip().split("\n\n")
    units = [dict(line.split("=", 1) for line in block.splitlines()) for block in blocks]
    for unit in units:
        if int(unit["NRestarts"]) > _MOST_RESTARTS:
            log = ["journalctl", "--lines=5", "--output=cat", f"_SYSTEMD_UNIT={unit['Id']}"]
            said = re.sub(r"(?m)^(?: |Traceback ).*", "", captured(log).stdout)  # no frames
            raise SetupFailed(f"{unit['Id']} keeps failing: {cause_in(said)}")
    return all(
        each["ActiveState"] == "active" or each["LoadState"] == "not-found" for each in units
    )


def _answers(port: int, path: str) -> bool:
    with (
        suppress(OSError, http.client.HTTPException),
        closing(http.client.HTTPConnection("127.0.0.1", port, timeout=30)) as connection,
    ):
        connection.request("GET", path)
        return connection.getresponse().status == http.HTTPStatus.OK
    return False
