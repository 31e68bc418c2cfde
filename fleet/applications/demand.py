"""What an application wants of a machine's CPU, disk and memory, and who suits it best. Pure.

A shortfall is a warning and never an obstacle: plain Compose would try too.
"""

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

from fleet.applications.compose import known_images
from fleet.applications.compose.application import Application
from fleet.base.messages import Text
from fleet.base.sizes import size_text
from fleet.machines.records import Machine

# Estimates: room for a few images and the first data, and for an application to grow.
_LITTLE_DISK_BYTES = 5 * 10**9
_SPARE_MB = 512
# No image in the list needs AVX-512, and nearly every CPU of unknown level is at least v2.
_BEST_LEVEL, _USUAL_LEVEL = 3, 2
# A machine that has not reported its memory counts as having more than this.
_UNKNOWN_MB = 1 << 30


class Demand(NamedTuple):
    """`cpu_user` is the image that needs the `cpu_level`. `size_bytes` is the data to bring."""

    job: str
    memory_mb: int
    memory_source: Literal["reserved", "known", "measured"] = "reserved"
    cpu_level: int = 0
    cpu_user: str = ""
    size_bytes: int = 0


class Offer(NamedTuple):
    """`memory_mb` is what other jobs neither reserve nor use. The level 0 is unknown."""

    machine: str
    memory_mb: int = 0
    cpu_level: int = 0
    free_bytes: int | None = None
    has_data_disk: bool = False

    @property
    def text(self) -> Text:
        return Text(
            "placement-has",
            machine=self.machine,
            level=self.cpu_level,
            disk=size_text(self.free_bytes or 0),
            is_measured=self.free_bytes is not None,
            has_data_disk=self.has_data_disk,
            memory=_memory_text(self.memory_mb),
            is_reported=self.memory_mb < _UNKNOWN_MB,
        )


def demand_of(application: Application, measured_mb: int = 0) -> Demand:
    """Its memory is the largest of what it reserves, what its makers ask for and what it uses."""
    images = known_images.of_services(application.services).values()
    level, user = max(((each.cpu_level, each.name) for each in images), default=(0, ""))
    found = Demand(application.name, application.memory_mb, "reserved", level, user)
    if (known := max((each.memory_mb for each in images), default=0)) > found.memory_mb:
        found = found._replace(memory_mb=known, memory_source="known")
    if measured_mb > found.memory_mb:
        found = found._replace(memory_mb=measured_mb, memory_source="measured")
    return found


def level_of(machine: Machine) -> int:
    return (machine.hardware and machine.hardware.x86_64_level) or 0


def lacks_cpu(demand: Demand, level: int) -> bool:
    return 0 < level < demand.cpu_level


def shortfalls(demand: Demand, offer: Offer) -> tuple[bool, bool, bool]:
    """Whether it lacks the CPU level, disk space and memory: the worst comes first."""
    wanted_bytes = max(demand.size_bytes, _LITTLE_DISK_BYTES)
    lacks_disk = offer.free_bytes is not None and offer.free_bytes < wanted_bytes
    return lacks_cpu(demand, offer.cpu_level), lacks_disk, offer.memory_mb < demand.memory_mb


def cpu_warnings(demand: Demand, machine: str, level: int) -> Iterator[Text]:
    if lacks_cpu(demand, level):
        words = {"name": demand.cpu_user, "needed": demand.cpu_level, "level": level}
        yield Text("placement-lacks-cpu", machine=machine, **words)
    elif level == 1:
        yield Text("placement-old-cpu", machine=machine)


def warnings(demand: Demand, offer: Offer) -> Iterator[Text]:
    yield from cpu_warnings(demand, offer.machine, offer.cpu_level)
    _, lacks_disk, lacks_memory = shortfalls(demand, offer)
    words = {"job": demand.job, "machine": offer.machine}
    if lacks_disk:
        is_too_large = demand.size_bytes > (offer.free_bytes or 0)
        sizes = {"size": size_text(demand.size_bytes), "free": size_text(offer.free_bytes or 0)}
        yield Text(
            "placement-too-large" if is_too_large else "placement-lacks-disk", **words, **sizes
        )
    if lacks_memory:
        sizes = {"needed": _memory_text(demand.memory_mb), "free": _memory_text(offer.memory_mb)}
        yield Text("placement-lacks-memory", source=demand.memory_source, **words, **sizes)


def best_first(demand: Demand, offers: Sequence[Offer]) -> list[Offer]:
    """By memory to spare, a CPU above v1, a data disk, the CPU level, free space and memory.

    Space counts only if it differs much, so that applications spread over similar machines.
    """
    most = max((each.free_bytes or 0 for each in offers), default=0)

    def rank(offer: Offer) -> tuple[object, ...]:
        level = min(offer.cpu_level or _USUAL_LEVEL, _BEST_LEVEL)
        is_tight = offer.memory_mb < demand.memory_mb + _SPARE_MB
        disk_class = (most // max(offer.free_bytes or 0, 1) or 1).bit_length()
        disk = (not offer.has_data_disk, -level, disk_class)
        return is_tight, level == 1, *disk, -offer.memory_mb, offer.machine

    return sorted(offers, key=rank)


def _memory_text(mib: int) -> str:
    return f"{mib / 1024:.1f} GiB".replace(".0 ", " ") if mib >= 1024 else f"{max(mib, 0)} MiB"  # noqa: PLR2004
