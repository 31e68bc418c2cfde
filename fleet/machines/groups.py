"""Machine labels set by operators, and the groups derived from them.

The label `server` puts a machine into the group `server`, and `rack=attic` into `rack_attic`. Other
groups follow from a machine's hardware. Ansible's inventory has both kinds of group. Pure.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Protocol

from fleet.base.names import RESERVED_NAMES
from fleet.machines.hardware import Gpu, Hardware
from standalone.base.errors import InvalidRequest

LOW_MEMORY = 3 * 1024**3
"""The low-memory threshold in bytes; below 4 GB because the kernel reserves some."""
LEAST_GPU_MEMORY = 2 * 1024**3
_GPU_MAKERS = ("10de", "1002")
FROM_HARDWARE = frozenset(
    {"cpu_v1", "cpu_v2", "cpu_v3", "cpu_v4", "disk_failing", "gpu", "ram_low"}
)
NO_CLUSTER = "no_cluster"
"""The label that keeps a machine from joining the cluster."""

_KEY = re.compile(r"[a-z][a-z0-9_]{0,30}")
_VALUE = re.compile(r"[a-z0-9][a-z0-9_.-]{0,30}")
_MOST_LABELS = 32


def group_of(key: str, value: str) -> str:
    """The group name for a label, whose value may be empty."""
    return re.sub(r"[.-]", "_", f"{key}_{value}" if value else key)


def groups_of(labels: Mapping[str, str], hardware: Hardware | None) -> tuple[str, ...]:
    """All groups of a machine, sorted."""
    labelled = {group_of(key, value) for key, value in labels.items()}
    return tuple(sorted(labelled | (_from_hardware(hardware) if hardware else set())))


def parse_changes(texts: Sequence[str]) -> dict[str, str | None]:
    """Parse label changes in `kubectl label` syntax: KEY, KEY=VALUE, or KEY- to remove.

    Raises InvalidRequest for anything else.
    """
    changes: dict[str, str | None] = {}
    for text in texts:
        key, equals, value = text.partition("=")
        removed = not equals and key.endswith("-")
        key = key.removesuffix("-") if removed else key
        if not _KEY.fullmatch(key) or (equals and not _VALUE.fullmatch(value)):
            raise InvalidRequest(
                f"{text[:80]!r} is not a valid label.",
                remedy="Write KEY or KEY=VALUE in a-z, 0-9 and _, such as server or rack=attic; "
                "KEY- removes a label.",
            )
        changes[key] = None if removed else value
    return changes


def changed(
    labels: Mapping[str, str], changes: Mapping[str, str | None], machines: Collection[str]
) -> dict[str, str]:
    """Return the updated labels; `machines` lists all machine names.

    Raises InvalidRequest for removing a missing label, for too many labels, for a group name that
    clashes with another in Ansible's inventory, and for `no_cluster` on a member.
    """
    missing = [key for key, value in changes.items() if value is None and key not in labels]
    if missing:
        why = f" {missing[0]!r} follows from its hardware." if missing[0] in FROM_HARDWARE else ""
        raise InvalidRequest(f"The machine has no label {missing[0]!r}.{why}")
    for key, value in changes.items():
        group = None if value is None else group_of(key, value)
        if group in RESERVED_NAMES:
            raise InvalidRequest(
                f"{group!r} is a reserved group name of Ansible or of the inventory.",
                remedy="Choose another label.",
            )
        if group in machines:
            raise InvalidRequest(
                f"{group!r} is the name of a machine, and Ansible would confuse the label's group "
                f"with that machine.",
                remedy="Choose another label.",
            )
    after = {key: value for key, value in {**labels, **changes}.items() if value is not None}
    if changes.get(NO_CLUSTER) is not None and "cluster" in after:
        raise InvalidRequest(
            "The machine is already a member of the cluster.",
            remedy="Retire it, then add it again with --no-cluster.",
        )
    if len(after) > _MOST_LABELS:
        raise InvalidRequest(f"A machine has at most {_MOST_LABELS} labels.")
    return after


class Member(Protocol):
    """The attributes of a machine that group selection needs."""

    @property
    def name(self) -> str: ...
    @property
    def groups(self) -> tuple[str, ...]: ...
    @property
    def can_be_managed(self) -> bool: ...


def members[M: Member](group: str, machines: Iterable[M]) -> list[M]:
    """The machines in a group."""
    return [machine for machine in machines if group in machine.groups]


def without_groups(limit: str, machines: Sequence[Member]) -> str:
    """Expand the group names in a comma-separated limit to machine names.

    A group expands to its manageable machines, or to all if it has none. Other names are unchanged.
    """
    known = {machine.name for machine in machines}
    names: list[str] = []
    for name in (part.strip() for part in limit.split(",")):
        found = [] if name in known else members(name, machines)
        reached = [machine for machine in found if machine.can_be_managed] or found
        names += [machine.name for machine in reached] or [name]
    return ",".join(dict.fromkeys(names))


def _from_hardware(hardware: Hardware) -> set[str]:
    memory, level = hardware.memory_bytes, hardware.x86_64_level
    found = {
        f"cpu_v{level}": level is not None,
        "ram_low": memory is not None and memory < LOW_MEMORY,
        "gpu": any(_can_compute(gpu) for gpu in hardware.gpus),
        "disk_failing": any(disk.health == "failing" for disk in hardware.disks),
    }
    return {group for group, is_in in found.items() if is_in}


def _can_compute(gpu: Gpu) -> bool:
    """Whether a GPU can run models; old and integrated ones cannot."""
    made_for_it = (gpu.pci_id or "").startswith(_GPU_MAKERS) and gpu.driver != "radeon"
    return made_for_it and (gpu.memory_bytes is None or gpu.memory_bytes >= LEAST_GPU_MEMORY)
