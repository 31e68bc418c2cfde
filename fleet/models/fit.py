"""Whether a language model fits on a machine of the cluster. The flows and the page share this."""

import math
from collections import Counter
from collections.abc import Sequence
from ipaddress import ip_address, ip_network
from typing import Literal, Protocol

import psutil

from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.machines.hardware import Hardware
from fleet.machines.own_computer import own_member
from fleet.machines.records import Machine

SPARE_MEMORY = 512 << 20
"""Memory that stays free for everything else on the host."""
# For the system, Consul and Nomad.
_SYSTEM_MEMORY = 600 << 20
# What the API, Prefect and its worker need at rest.
_CONTROL_NODE = 512 << 20
# llama.cpp needs a little more than a model's own figure while it starts.
_MEMORY_SHARE = 1.2
# A container reports at least this share of its host's memory.
_ALL = 0.9
# A model may use at most 1/N of the largest disk.
_DISK_SHARE = 3
# The time limit for copying a model to a machine, in seconds.
_COPYING = 900
_KERNEL_NAMES = {"amd64": "x86_64", "arm64": "aarch64"}
_GIGABYTE = 1e9
_REASONS = {
    "unknown": "the machine reports its hardware only at its next boot",
    "engine": "there is no llama.cpp for the machine's CPU",
    "memory": "it needs {needs} of memory, and {has} are free",
    "disk": "its file has {needs}, and may take a third of the disk, {has}",
    "network": "its file has {needs}, and the network carries only {has} in 15 minutes",
}


class Sized(Protocol):
    """A model's memory and the size of its file, in bytes."""

    @property
    def memory(self) -> int: ...
    @property
    def bytes(self) -> int: ...


class Misfit(Frozen):
    """Why a model does not fit. `needs` and `has` are in bytes."""

    kind: Literal["unknown", "engine", "memory", "disk", "network"]
    needs: int = 0
    has: int = 0

    @property
    def reason(self) -> str:
        return _REASONS[self.kind].format(needs=gigabytes(self.needs), has=gigabytes(self.has))


def misfit(machine: Machine, model: Sized, taken: int, *, has_engine: bool) -> Misfit | None:
    """Why the machine cannot serve the model beside `taken` bytes; None if it can. Pure."""
    hardware = machine.hardware
    if hardware is None or hardware.memory_bytes is None or architecture_of(machine) is None:
        return Misfit(kind="unknown")
    if not has_engine:
        return Misfit(kind="engine")
    needs, free = memory_limit(model.memory), max(0, free_memory(machine) - taken)
    if needs > free:
        return Misfit(kind="memory", needs=needs, has=free)
    if model.bytes > (room := _on_disk(hardware)):
        return Misfit(kind="disk", needs=model.bytes, has=int(room))
    if model.bytes > (sent := _copied(hardware)):
        return Misfit(kind="network", needs=model.bytes, has=int(sent))
    return None


def memory_limit(memory: int) -> int:
    """The bytes that a model's Nomad job reserves. Model placement leaves at least this free."""
    return int(min(memory * _MEMORY_SHARE, memory + SPARE_MEMORY))


def free_memory(machine: Machine) -> int:
    """The memory available for models on a machine, in bytes."""
    known = machine.hardware.memory_bytes if machine.hardware else None
    return max(0, (known or 0) - _SYSTEM_MEMORY)


def reserved(settings: Settings, machines: Sequence[Machine]) -> Counter[str]:
    """Each machine's memory that a control node's services or other lab machines need."""
    taken = Counter(taken_by_others(machines, settings.lab_subnet, psutil.virtual_memory().total))
    if here := own_member(machines):
        taken[here.name] += _CONTROL_NODE
    return taken


def taken_by_others(machines: Sequence[Machine], subnet: str, memory: int) -> dict[str, int]:
    """Return how many bytes of its reported memory each lab container cannot use.

    Containers report the host's full `memory`, but share it with each other and the user.
    """
    network = ip_network(subnet)
    inside = [
        machine
        for machine in machines
        if machine.address
        and ip_address(machine.address) in network
        # The laboratory's PCs have memory of their own.
        and free_memory(machine) + _SYSTEM_MEMORY > _ALL * memory
    ]
    share = memory // (len(inside) + 1)
    return {machine.name: max(0, free_memory(machine) - share) for machine in inside}


def largest_file(hardware: Hardware) -> float:
    """Return the largest model size, in bytes, that disk size and NIC speed allow, if known."""
    return min(_on_disk(hardware), _copied(hardware))


def architecture_of(machine: Machine) -> str | None:
    """The machine's architecture as its kernel names it; None if it is not known."""
    hardware = machine.hardware
    said = (hardware.architecture if hardware else None) or machine.architecture
    if said is None and hardware and hardware.x86_64_level:
        return "x86_64"
    return _KERNEL_NAMES.get(said or "", said)


def gigabytes(size: int) -> str:
    """Format a size in human-readable form: `1.6 GB`, `480 MB`. Pure."""
    return f"{size / _GIGABYTE:.1f} GB" if size >= _GIGABYTE else f"{size / 1e6:.0f} MB"


def _on_disk(hardware: Hardware) -> float:
    return (
        max((each.size_bytes or 0 for each in hardware.disks), default=0) / _DISK_SHARE or math.inf
    )


def _copied(hardware: Hardware) -> float:
    fastest = max((each.speed_mbit or 0 for each in hardware.nics), default=0)
    return fastest * 125_000 * _COPYING or math.inf
