"""Find out how Ansible logs in to a machine, so that Muster's own connections do the same."""

import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator, Sequence
from functools import lru_cache
from pathlib import Path
from typing import Any

from fleet.base.frozen import Frozen
from fleet.home.configuration.ansible_config import ssh_arguments
from fleet.home.configuration.site import ansible_environment, inventories
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.programs import captured

# Outside of comments. An encrypted file may have them too.
_SET = re.compile(
    r"^[^#\n]*\bansible_(?:ssh_)?(?:port|user|extra_args)\b|^\$ANSIBLE_VAULT", re.MULTILINE
)
_USER = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.-]*")
_SECONDS = 60


class Login(Frozen):
    """An SSH login: user, port (if the inventory sets one) and extra ssh options."""

    user: str
    port: int | None = None
    options: tuple[str, ...] = ()


def login(settings: Settings, machine: Machine) -> Login:
    """Return the SSH user, port and options that Ansible uses for the machine.

    Hardening roles move sshd to another port or refuse root, and the owner then sets `ansible_port`
    or `ansible_user`. Querying Ansible takes a second, so it is skipped unless an inventory sets
    such variables.
    """
    files = tuple(_files_with_logins(settings))
    places = (settings.site, settings.home, settings.playbook.parent)
    found = _variables(*places, machine.name, machine.groups, files) if files else {}
    usual = Login(user=machine.ssh_user or settings.ssh_user, port=machine.ssh_port)
    return _read(found, usual, ssh_arguments(settings.site))


def _files_with_logins(settings: Settings) -> Iterator[tuple[Path, int]]:
    """Yield (path, mtime) for each inventory file that may set SSH login variables."""
    beside = [settings.playbook.parent / name for name in ("group_vars", "host_vars")]
    for folder in (*inventories(settings.site), *beside):
        for path in sorted(folder.rglob("*")):
            try:
                if _sets_login(path.read_bytes()):
                    yield path, path.stat().st_mtime_ns
            except OSError:
                continue


@lru_cache(maxsize=1024)
def _sets_login(content: bytes) -> bool:
    return bool(_SET.search(content.decode("utf-8", "replace")))


@lru_cache(maxsize=1024)
def _variables(
    site: Path,
    home: Path,
    playbooks: Path,
    name: str,
    groups: tuple[str, ...],  # noqa: ARG001 - they and the files decide the answer
    files: tuple[tuple[Path, int], ...],  # noqa: ARG001
) -> dict[str, Any]:
    """The machine's inventory variables; empty if Ansible cannot read the inventory."""
    program = Path(sys.executable).with_name("ansible-inventory")
    try:
        asked = captured(
            [str(program), "--host", name, "--playbook-dir", str(playbooks)],
            env=ansible_environment(site, home, os.environ),
            timeout=_SECONDS,
            check=True,
        )
        found = json.loads(asked.stdout)
    except OSError, subprocess.SubprocessError, ValueError:
        return {}
    return found if isinstance(found, dict) else {}


def _read(variables: dict[str, Any], usual: Login, arguments: Sequence[str]) -> Login:
    """Extract the SSH login from variables, skipping templates, which need a play to render."""
    port, user, options = (
        str(variables.get(f"ansible_{name}", variables.get(f"ansible_ssh_{name}", "")))
        for name in ("port", "user", "extra_args")
    )
    return Login(
        user=user if _USER.fullmatch(user) else usual.user,
        port=int(port) if port.isdecimal() else usual.port,
        options=(*arguments, *(() if "{{" in options else shlex.split(options))),
    )
