"""Whether language models use a machine's graphics cards, or why not. Pure."""

import re
from typing import NamedTuple

from fleet.base.messages import translate
from fleet.machines.groups import LEAST_GPU_MEMORY
from fleet.machines.hardware import Gpu
from fleet.machines.readings.graphics import Graphics
from fleet.machines.records import Machine

NVIDIA_DEVICES = range(0x1340, 0x2900)
"""What Debian 13's driver supports. The role `common` has the same range; a test compares them."""
_SERVICE_STATES = frozenset({"used", "idle", "failed", "off", "no-build", "absent"})
_USABLE = frozenset({"used", "idle", "no-build", "absent", "ready"})
_HOPELESS = frozenset({"too-old", "too-new", "too-small", "secure-boot"})


class Card(NamedTuple):
    """A graphics card. Its `state` names a message in graphics.ftl."""

    gpu: Gpu
    state: str

    @property
    def is_usable(self) -> bool:
        """Whether a model that is placed now, with a Vulkan build, would run on it."""
        return self.state in _USABLE

    @property
    def is_hopeless(self) -> bool:
        """Whether neither a playbook run nor a reboot would make it usable."""
        return self.state in _HOPELESS

    def status(self, language: str = "en") -> str:
        return translate(f"graphics-{self.state}", language)

    def sentence(self, machine: str, language: str = "en") -> str:
        status = self.status(language)
        return translate(
            "graphics-card", language, card=self.gpu.name, machine=machine, status=status
        )


def cards_of(machine: Machine) -> list[Card]:
    """The machine's cards by its latest readings, or else as it reported them when it booted."""
    readings = machine.health.readings
    seen = readings.system.graphics if readings.system else None
    if seen is None:
        seen = Graphics(cards=machine.hardware.gpus if machine.hardware else ())
    reboot = bool(readings.reboot_required)
    return [Card(gpu, state_of(gpu, seen, needs_reboot=reboot)) for gpu in seen.cards]


def state_of(gpu: Gpu, seen: Graphics, *, needs_reboot: bool) -> str:
    """The first thing that keeps models from the card, or else what its service does."""
    known = re.fullmatch(r"(10de|1002):([0-9a-f]{4})", gpu.pci_id or "")
    if known is None:
        return "other"
    if gpu.driver not in {"amdgpu", "nvidia"}:
        is_nvidia = known[1] == "10de"
        lacks = _nvidia_lacks(int(known[2], 16), seen) if is_nvidia else _amd_lacks(gpu, seen)
        return lacks or ("reboot" if needs_reboot else "not-loaded")
    if gpu.memory_bytes is not None and gpu.memory_bytes < LEAST_GPU_MEMORY:
        return "too-small"
    return seen.service if seen.service in _SERVICE_STATES else "ready"


def _amd_lacks(gpu: Gpu, seen: Graphics) -> str | None:
    if gpu.driver == "radeon":
        return "too-old"
    return None if seen.has_amd_firmware else "no-firmware"


def _nvidia_lacks(device: int, seen: Graphics) -> str | None:
    if device not in NVIDIA_DEVICES:
        return "too-old" if device < NVIDIA_DEVICES.start else "too-new"
    if seen.secure_boot:
        return "secure-boot"
    return None if seen.has_nvidia_driver else "no-driver"
