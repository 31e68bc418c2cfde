"""The generated half of Ansible's inventory: the registry's machines as a YAML file."""

import hashlib
import shlex
from collections.abc import Callable, Collection, Iterable, Sequence
from pathlib import Path
from typing import Any

import yaml

from fleet.base.frozen import Frozen
from fleet.cluster import volumes
from fleet.cluster.credentials import folder_of
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines import careful, owner_keys
from fleet.machines.cluster_label import LABEL
from fleet.machines.installation.assets import ARCHIVE_KEY, live_dir
from fleet.machines.records import FORMER_ADDRESSES, Machine
from fleet.machines.ssh_options import ssh_options
from standalone.base import locks
from standalone.base.atomic_files import atomic_write

FILE_NAME = "machines.yaml"
_LOCK_SECONDS = 30
# Libyaml's writes the same ten times as fast; PyYAML may be without it.
_FASTEST_DUMPER: Any = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
# An owner's `ansible_host` wins over ours, but ssh prefers `ansible_ssh_host` to both.
_PRESENT_HOST = "{{ muster_address if ansible_host in muster_former_addresses else ansible_host }}"
_HEADER = (
    "# Generated from the registry; changes are lost. Hand-kept hosts: inventory/static.yaml\n"
)


class _Untemplated(dict[str, Any]):
    """A mapping in which Ansible takes no text for a template."""


class _Dumper(_FASTEST_DUMPER):
    def ignore_aliases(self, _: object) -> bool:
        return True


_Dumper.add_representer(
    _Untemplated, lambda dumper, data: dumper.represent_mapping("!unsafe", data)
)


class InventoryView(Frozen):
    """The inventory file, whether this refresh changed it, and the machine names in it."""

    path: Path
    changed: bool
    machines: tuple[str, ...]


def render(
    machines: Iterable[Machine],
    settings: Settings,
    own: Collection[str] = (),
    placement: volumes.Placement | None = None,
    keys: Sequence[str] = (),
) -> str:
    """The inventory of the machines that can be managed. Pure: equal input, equal bytes.

    `own` are the addresses of this computer if it is a control node, which may be a machine too.
    `keys` are the owner's public SSH keys.

    It holds only checked names, addresses, ids and groups, and no text that a machine reported.
    What operations have set is marked `!unsafe`.
    The groups are children of `machines`, so that their variables win over those of all machines.
    """
    managed = [machine for machine in machines if machine.can_be_managed]
    hosts = {machine.name: _variables(machine, settings, own) for machine in managed}
    for name, variables in (placement.variables(managed) if placement else {}).items():
        hosts[name]["muster_volumes"] = variables
    for machine in managed:
        own_set = dict(machine.variables)
        hosts[machine.name] |= {n: own_set.pop(n) for n in careful.VARIABLES if n in own_set}
        if former := own_set.pop(FORMER_ADDRESSES, None):
            hosts[machine.name] |= {FORMER_ADDRESSES: former, "ansible_ssh_host": _PRESENT_HOST}
        # Under one name, so that the role can merge them with the owner's own variables.
        if remembered := own_set | ({"common_owner_keys": list(keys)} if keys else {}):
            hosts[machine.name]["muster_remembered"] = _Untemplated(remembered)
    children: dict[str, dict[str, dict[str, None]]] = {}
    for machine in managed:
        # A machine of an old registry may be called as a group is now.
        for group in set(machine.groups) - hosts.keys():
            children.setdefault(group, {"hosts": {}})["hosts"][machine.name] = None
    view = {"hosts": hosts} | ({"children": children} if children else {})
    return _HEADER + yaml.dump({"machines": view}, Dumper=_Dumper, sort_keys=True, width=1000)


def refresh(settings: Settings, read: Callable[[], Iterable[Machine]]) -> InventoryView:
    """Rewrite the inventory file atomically under a lock, unless nothing has changed.

    `read` returns the machines and is called under the lock; otherwise a slow run could drop a
    machine that another run had just added. Raises DeadlineExceeded if another process holds the
    lock for 30 seconds.
    """
    path = settings.inventory_dir / FILE_NAME
    path.parent.mkdir(parents=True, exist_ok=True)
    with locks.exclusively(
        settings.locks_dir / "inventory.lock", what="The inventory", timeout=_LOCK_SECONDS
    ):
        listed = list(read())
        own, keys = control_node.addresses(), owner_keys.read(settings)
        text = render(listed, settings, own, volumes.read(settings), keys)
        changed = not path.exists() or path.read_text(encoding="utf-8") != text
        if changed:
            atomic_write(path, text)
    names = tuple(sorted(m.name for m in listed if m.can_be_managed))
    return InventoryView(path=path, changed=changed, machines=names)


def _here(settings: Settings) -> dict[str, Any]:
    """The inventory variables of a control node that is also a managed machine."""
    return {"folders": control_node.folders(settings), "agent_port": settings.agent_port}


def _control_path(machine: Machine, settings: Settings) -> str:
    """A shared connection checks no host key, and Ansible would share it by the address alone.

    Tasks would then run on whoever had that address a minute ago, or has it in another laboratory.
    """
    identity = " ".join((str(settings.home), machine.id, *(machine.ssh_host_keys or ())))
    return f"%(directory)s/{hashlib.sha256(identity.encode()).hexdigest()[:8]}-%%r"


def _variables(machine: Machine, settings: Settings, own: Collection[str]) -> dict[str, Any]:
    return {
        "ansible_host": machine.address,
        "ansible_user": settings.ssh_user,
        "ansible_ssh_private_key_file": str(settings.ssh_key_file),
        "ansible_host_key_checking": True,
        "ansible_ssh_common_args": shlex.join(ssh_options(settings, machine)),
        "ansible_control_path": _control_path(machine, settings),
        "muster_address": machine.address,
        "muster_machine_id": machine.id,
        **({"muster_labels": dict(machine.labels)} if machine.labels else {}),
        **({"muster_packages": list(machine.packages)} if machine.packages else {}),
        **({"muster_cluster": str(folder_of(settings))} if LABEL in machine.labels else {}),
        **({"muster_here": _here(settings)} if machine.address in own else {}),
        # For machines that have nothing but the frozen mirror; it may get another key.
        "muster_archive_key": str(live_dir(settings) / ARCHIVE_KEY),
    }
