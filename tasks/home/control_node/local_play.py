"""Ansible on this computer itself: its inventory entry, and the run of the playbook."""

import json
import os
import re
import subprocess
import sys
from collections import deque
from collections.abc import Callable, Mapping
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import yaml

from fleet.home.configuration.site import ansible_environment, defaults, inventories
from fleet.machines.ansible.inventory_files import check_inventories
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed
from standalone.base.product import INSTALLER, PRODUCT
from standalone.base.programs import run_checked
from standalone.updater.control_node import as_extra_vars
from tasks.home.control_node import owner_settings
from tasks.home.control_node.predecessor import MOVED

LOG = Path("/var/log/muster-install.log")
_PROGRAMS = Path(sys.executable).parent
_HEADER = """\
---
# Written by `muster control-node install`. Your own variables belong in static.yaml or host_vars/.
"""
# Local tasks inherit Ansible's environment, which would lead the control node's own `muster` to
# this site, home and package.
_PYTHON = """\
#!/bin/sh
unset MUSTER_HOME MUSTER_SITE MUSTER_PRODUCT PYTHONPATH {ansible}
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin exec /usr/bin/python3 "$@"
"""


def inventory_file(site: Path, name: str) -> Path:
    """The file that holds this computer's entry."""
    return site / "inventory" / f"installed-{name}.yaml"


def written_variables(site: Path, name: str) -> dict[str, Any]:
    """The variables in this computer's file. Raises SetupFailed if it has anything else."""
    file = inventory_file(site, name)
    if not file.exists():
        return {}
    try:
        content = yaml.safe_load(file.read_bytes())
        found = dict(content["control_nodes"]["hosts"][name])
    except yaml.YAMLError, LookupError, TypeError, ValueError:
        content, found = None, {}
    if content != _entry(name, found):
        raise SetupFailed(
            f"{file} has more or less than the entry of {name}, and Muster would replace it.",
            remedy="Move your own entries to static.yaml, and delete this file.",
        )
    return found


def owners_variables(site: Path, home: Path, name: str) -> dict[str, Any]:
    """The variables that the rest of the inventory gives this computer as a control node."""
    check_inventories(inventories(site))
    environment = _environment(site, home, inventory_file(site, name).name)
    with TemporaryDirectory() as folder:
        member = Path(folder, "member.yaml")
        member.write_text(yaml.safe_dump(_entry(name, {})))
        others = set(site.glob("inventory/[!.]*")) - {inventory_file(site, name)}
        # Ansible rejects an inventory folder that has only variables.
        if all(each.name in {"group_vars", "host_vars"} for each in others):
            environment["ANSIBLE_INVENTORY"] = str(PRODUCT / "inventory")
            for each in others:
                Path(folder, each.name).symlink_to(each)
        environment["ANSIBLE_INVENTORY"] += f",{member}"
        beside = _playbook(site).parent
        output = run_checked(
            [str(_PROGRAMS / "ansible-inventory"), f"--playbook-dir={beside}", f"--host={name}"],
            "Ansible cannot read the inventory",
            remedy="Correct it, then try again.",
            env=environment,
            stdin=subprocess.DEVNULL,
            timeout=300,
        )
    return json.loads(output)


def write_variables(site: Path, name: str, variables: Mapping[str, Any]) -> None:
    """Write this computer's file, for the owner of the site folder."""
    file = inventory_file(site, name)
    made = [file] if file.parent.exists() else [file, file.parent]
    file.parent.mkdir(parents=True, exist_ok=True)
    atomic_write(file, _HEADER + yaml.safe_dump(_entry(name, variables), sort_keys=False))
    owner = site.stat()
    for path in made:
        os.chown(path, owner.st_uid, owner.st_gid, follow_symlinks=False)


def play(
    site: Path,
    home: Path,
    name: str,
    on_task: Callable[[str], None],
    *,
    standby: bool = False,
    careful: bool = False,
) -> None:
    """Run the playbook on this computer, without SSH. Raises SetupFailed."""
    environment = _environment(site, home)
    atomic_write(LOG, "", 0o600)
    last = deque[str](maxlen=15)
    # Not /run, from which Debian runs no programs.
    with TemporaryDirectory(dir="/var/tmp") as folder, LOG.open("w", buffering=1) as log:
        Path(folder).chmod(0o755)
        python = Path(folder, "python3")
        ansible = " ".join(key for key in environment if re.fullmatch(r"ANSIBLE_\w+", key))
        atomic_write(python, _PYTHON.format(ansible=ansible), 0o755)
        # Not in the inventory: the control node gets a copy, and reaches itself by SSH.
        extra: dict[str, object] = {
            "ansible_connection": "local",
            "ansible_python_interpreter": str(python),
            "provisioning_api_installer": str(INSTALLER),
        }
        command = [_PROGRAMS / "ansible-playbook", _playbook(site), f"--limit={name}"]
        is_moved = MOVED in written_variables(site, name)
        if (chosen := owner_settings.read()) or is_moved:
            # In a file, because every user can read a command line.
            atomic_write(
                private := Path(folder, "owner.yaml"), as_extra_vars({MOVED: chosen}), 0o600
            )
            command.append(f"--extra-vars=@{private}")
        if is_moved or standby:
            # The other roles need the machine's variables in the registry, so flows run them.
            command += ["--tags=provisioning_api,pxe_server,bootstrap_agent", "--skip-tags=common"]
        if is_moved or standby or careful:
            extra["muster_careful"] = True
        if standby:
            command.append("--skip-tags=wait,embeddings,bootstrap_agent")
        with subprocess.Popen(
            [*command, "--extra-vars", json.dumps(extra)],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            encoding="utf-8",
            errors="replace",
            cwd=site,
            env=environment,
            umask=0o022,
        ) as process:
            for line in process.stdout or ():
                log.write(line)
                if line.strip():
                    last.append(line)
                if task := re.match(r"(?:TASK|RUNNING HANDLER) \[(.*)\]", line):
                    on_task(task[1])
    if process.returncode:
        raise SetupFailed(
            f"The playbook failed:\n{''.join(last).rstrip()}",
            remedy=f"Correct the cause, and run the same command again. The whole log is {LOG}.",
        )


def _entry(name: str, variables: Mapping[str, Any]) -> dict[str, Any]:
    return {"control_nodes": {"hosts": {name: dict(variables)}}}


def _playbook(site: Path) -> Path:
    return defaults(site).get("playbook", PRODUCT / "playbook.yaml")


def _environment(site: Path, home: Path, *ignored: str) -> dict[str, str]:
    """Without the registry's machines: if this computer is one, the roles would skip it."""
    outer = {key: value for key, value in os.environ.items() if not key.startswith("MUSTER_")}
    names = ("plugins", "registry.yaml", *ignored)
    return ansible_environment(site, home, outer) | {
        "ANSIBLE_INVENTORY_IGNORE_REGEX": ",".join(f"^{re.escape(name)}$" for name in names),
        "ANSIBLE_STDOUT_CALLBACK": "default",
        "ANSIBLE_NOCOLOR": "1",
        "LC_ALL": "C.UTF-8",
        "PYTHONUNBUFFERED": "1",
    }
