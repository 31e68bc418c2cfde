"""A simulated control node, which the playbook sets up from a plain Debian 13.

The node has no route to the outside: Debian's packages come through the laboratory's proxy,
Python's packages are copied into it (lab/wheels.py). PCs on the same bridge boot from it.
"""

import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import yaml

from fleet.home.settings import Settings
from lab import machine
from lab.addresses import lab_subnet, proxy_url, ssh_proxy_entry
from lab.image import Progress
from lab.machine import LabMachine
from lab.pc_store import PcRecord
from lab.provision import InjectedFile
from lab.store import machine_folder
from lab.wheels import WHEELS
from standalone.base.atomic_files import atomic_write
from standalone.base.product import PRODUCT

NAME = "control-1"
MODEL = "smollm2-135m"
MODELS_FOLDER = "/var/cache/models"
_MODEL_SETTINGS = {"local_expert_model": MODEL, "models_folder": MODELS_FOLDER, "offline": True}


def boot(settings: Settings, progress: Progress = lambda _: None) -> LabMachine:
    """Boot a plain Debian 13 that accepts the operator's SSH key."""
    public = settings.ssh_key_file.with_name(f"{settings.ssh_key_file.name}.pub").read_bytes()
    keys = InjectedFile("/root/.ssh/authorized_keys", public, 0o600)
    return machine.boot(settings, NAME, inject=[keys], progress=progress)


def pc_variables(settings: Settings, pcs: Sequence[PcRecord]) -> dict[str, Any]:
    """The roles' variables for a control node that is the only DHCP server of these PCs. Pure."""
    subnet = lab_subnet(settings)
    reserved = pcs if settings.lab_reservations else ()
    return {
        "pxe_server_mode": "dhcp",
        "pxe_server_range_start": subnet.address(2),
        "pxe_server_range_end": str(subnet.network[-2]),
        "pxe_server_reservations": [{"mac": pc.mac, "address": pc.address} for pc in reserved],
        "provisioning_api_settings": {
            "install_serial_console": True,
            # An emulated PC is slow to accept a login, and takes up to a minute for each task.
            "connect_timeout": 60,
            "run_timeout": 3 * 3600,
            "hashicorp_mirror": f"{proxy_url(subnet)}/hashicorp",
            **_MODEL_SETTINGS,
        },
        "provisioning_api_agent": settings.agent,
        "provisioning_api_agent_url": page_url(settings),
    }


def page_url(settings: Settings) -> str:
    """The URL of the control node's page on this host, without a trailing slash."""
    return f"{settings.agent_url}/agent"


def playbook_command(
    settings: Settings, node: LabMachine, variables: Mapping[str, Any]
) -> list[str]:
    """Build the playbook command that sets up the control node. Run it in the checkout."""
    folder = machine_folder(settings, node.name)
    host_key = Path(f"/proc/{node.leader_pid}/root/etc/ssh/ssh_host_ed25519_key.pub")
    known_hosts = folder / "known_hosts"
    atomic_write(known_hosts, f"{node.address} {' '.join(host_key.read_text().split()[:2])}\n")
    inventory = folder / "inventory.yaml"
    values = _connection(settings, node, known_hosts) | {
        "provisioning_api_pip_environment": {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": WHEELS},
        # Those packages do not include the sources of llama.cpp.
        "provisioning_api_compiler": False,
        "provisioning_api_settings": _MODEL_SETTINGS,
        **variables,
    }
    view = {"machines": {"hosts": {node.name: values}}, "control_nodes": {"hosts": {node.name: {}}}}
    atomic_write(inventory, yaml.safe_dump(view))
    play = [str(Path(sys.executable).with_name("ansible-playbook")), "playbook.yaml"]
    groups = [PRODUCT / "inventory" / name for name in ("control_nodes.yaml", "static.yaml")]
    sources = [word for path in (*groups, inventory) for word in ("--inventory", str(path))]
    return [*play, *sources, "--limit", node.name]


def _connection(settings: Settings, node: LabMachine, known_hosts: Path) -> dict[str, str]:
    through = ssh_proxy_entry(settings).partition("=")[2]
    return {
        "ansible_host": node.address,
        "ansible_user": "root",
        "ansible_ssh_private_key_file": str(settings.ssh_key_file),
        "ansible_ssh_common_args": f'-o "UserKnownHostsFile={known_hosts}" '
        f'-o StrictHostKeyChecking=yes -o "ProxyCommand={through}"',
    }
