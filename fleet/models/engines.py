"""Which llama.cpp a machine can get, by its architecture and its graphics cards. Pure."""

from fleet.base.frozen import Frozen
from fleet.machines.records import Machine
from fleet.models.fit import architecture_of
from fleet.models.graphics import cards_of
from fleet.models.toolchain import FOR_CARDS, Level

_LEVELS: tuple[Level, ...] = ("x86-64", "x86-64-v2", "x86-64-v3", "x86-64-v3")


def level_of(machine: Machine) -> Level:
    """The CPU level that, with the architecture, selects the machine's llama.cpp build."""
    if architecture_of(machine) != "x86_64":
        return "other"
    return _LEVELS[((machine.hardware.x86_64_level if machine.hardware else None) or 1) - 1]


def needs_ssse3_build(machine: Machine) -> bool:
    """Whether the CPU has SSSE3 but no SSE4.2, like a Core 2. Other builds use no SIMD there."""
    flags = (machine.hardware and machine.hardware.cpu_flags) or ""
    return level_of(machine) == "x86-64" and "ssse3" in flags.split()


class Supply(Frozen):
    """What the computer that runs Muster can give: builds for its own `architecture`, with
    `vulkan` also for graphics cards, and `prebuilt` ones by architecture and level.
    """

    architecture: str = "x86_64"
    vulkan: bool = False
    prebuilt: frozenset[tuple[str, str]] = frozenset()

    def builds_for(self, machine: Machine) -> bool:
        return architecture_of(machine) == self.architecture

    def lacks(self, machine: Machine) -> str | None:
        """Why the machine can get no llama.cpp; None if it can."""
        architecture, level = architecture_of(machine), level_of(machine)
        if architecture is None:
            return "its architecture is not known. It reports it at its next boot."
        if self.builds_for(machine) or (architecture, level) in self.prebuilt:
            return None
        return (
            f"there is no prebuilt llama.cpp for its {architecture if level == 'other' else level} "
            f"CPU, and the computer that runs Muster builds only for {self.architecture}."
        )

    def lacks_for_cards(self, machine: Machine) -> str | None:
        """Why the machine can get no Vulkan build; None if it can."""
        if not self.builds_for(machine):
            return f"The computer that runs Muster builds only for {self.architecture}."
        return None if self.vulkan else FOR_CARDS

    def card_memory(self, machine: Machine) -> int:
        """The memory of the largest card that a model would use, in bytes; 0 if there is none."""
        usable = [card.gpu.memory_bytes or 0 for card in cards_of(machine) if card.is_usable]
        return 0 if self.lacks_for_cards(machine) else max(usable, default=0)

    def about_cards(self, machine: Machine) -> list[str]:
        """For each card, whether a model would use it, or why not."""
        lacks, said = self.lacks_for_cards(machine), list[str]()
        for card in cards_of(machine):
            if not card.is_usable:
                state = f"is {card.status()}."
            elif lacks:
                state = f"is not used: there is no Vulkan build. {lacks}"
            else:
                state = "is used."
            said.append(f"Its graphics card {card.gpu.name} {state}")
        return said


def wants_vulkan(machine: Machine) -> bool:
    """Whether a card of the machine is usable, or may be after a playbook run and a reboot."""
    cards = [card for card in cards_of(machine) if card.state != "other"]
    # The owner's inventory can put a machine with any card into the group.
    return not all(card.is_hopeless for card in cards) if cards else "gpu" in machine.groups
