"""A machine's hardware: one type for all report formats, with fixed units.

The first boot's script, an inspection and the role `common` each report hardware. `read_hardware`
takes the fields of all three, old ones included, converts their units and ignores unknown fields.
The values are still the machine's own claims: bounded and sanitised, but not verified.

Sizes are in bytes, speeds in Mbit/s. None means that the machine did not report the value.
"""

import re
from collections.abc import Mapping
from typing import Annotated, Any, Literal

from pydantic import BaseModel, BeforeValidator, ConfigDict, model_validator

from standalone.base.remote_text import sanitize

_MIB = 1024**2
_MOST_PARTS = 128
_LONGEST_FLAGS = 4096
_MAKERS = {"10de": "NVIDIA", "1002": "AMD", "8086": "Intel"}

# What /proc/cpuinfo calls the features that each level adds. The first boot's script has the same
# table (it runs alone on the machine); a test compares the two.
_LEVELS = (
    frozenset({"lm"}),
    frozenset({"cx16", "lahf_lm", "popcnt", "sse4_1", "sse4_2", "ssse3"}),
    frozenset({"abm", "avx", "avx2", "bmi1", "bmi2", "f16c", "fma", "movbe", "xsave"}),
    frozenset({"avx512bw", "avx512cd", "avx512dq", "avx512f", "avx512vl"}),
)


def _text(longest: int = 255) -> BeforeValidator:
    return BeforeValidator(lambda v: sanitize(v, longest) or None if isinstance(v, str) else None)


def _whole(most: int) -> BeforeValidator:
    return BeforeValidator(lambda v: v if type(v) is int and 0 <= v <= most else None)


def _one_of(*known: str | int) -> BeforeValidator:
    return BeforeValidator(lambda v: v if type(v) in {str, int} and v in known else None)


def _mappings(value: object) -> list[Any]:
    items = value[:_MOST_PARTS] if isinstance(value, list | tuple) else ()
    return [item for item in items if isinstance(item, Mapping | BaseModel)]


def _texts(value: object) -> list[str]:
    items = value[:_MOST_PARTS] if isinstance(value, list | tuple) else ()
    return [sanitize(item, 255) for item in items if isinstance(item, str)]


def _mac(value: object) -> str | None:
    plain = value.lower().replace("-", ":") if isinstance(value, str) else ""
    return plain if re.fullmatch(r"[0-9a-f]{2}(:[0-9a-f]{2}){5}", plain) else None


_Text = Annotated[str | None, _text()]
_Name = Annotated[str, BeforeValidator(lambda v: sanitize(v, 64) if isinstance(v, str) else "")]
_Flag = Annotated[bool | None, BeforeValidator(lambda v: v if isinstance(v, bool) else None)]
_Bytes = Annotated[int | None, _whole(2**60)]
_Small = Annotated[int | None, _whole(2**20)]


class _Part(BaseModel):
    model_config = ConfigDict(frozen=True, extra="ignore")


class Partition(_Part):
    """A partition and what is on it. `type` is the partition table's own code."""

    number: _Small = None
    size_bytes: _Bytes = None
    filesystem: _Text = None
    label: _Text = None
    type: _Text = None


class Disk(_Part):
    """A disk. `unfit` is the reason why it cannot be an install target; `health` is its SMART
    self-assessment; `by_id` lists its names in /dev/disk/by-id.
    """

    name: _Name = ""
    model: _Text = None
    serial: _Text = None
    by_id: Annotated[tuple[str, ...], BeforeValidator(_texts)] = ()
    size_bytes: _Bytes = None
    removable: _Flag = None
    rotational: _Flag = None
    transport: _Text = None
    unfit: _Text = None
    health: Annotated[
        Literal["passed", "failing", "unknown"] | None, _one_of("passed", "failing", "unknown")
    ] = None
    table: _Text = None
    filesystem: _Text = None
    partitions: Annotated[tuple[Partition, ...], BeforeValidator(_mappings)] = ()

    @property
    def kind(self) -> str:
        """`NVMe`, `SSD` or `HDD`; empty if unknown."""
        if self.name.startswith("nvme"):
            return "NVMe"
        return {True: "HDD", False: "SSD", None: ""}[self.rotational]


class Nic(_Part):
    """A network card. `link` is true if the card detects a carrier."""

    name: _Name = ""
    mac: Annotated[str | None, BeforeValidator(_mac)] = None
    speed_mbit: Annotated[int | None, _whole(10_000_000)] = None
    driver: _Text = None
    link: _Flag = None


class Gpu(_Part):
    """A graphics card. `pci_id` is `vendor:device` in hex, such as 10de:1eb8."""

    pci_id: _Text = None
    driver: _Text = None
    memory_bytes: _Bytes = None

    @property
    def name(self) -> str:
        """The GPU's vendor, if known, and its PCI id."""
        pci_id = self.pci_id or "unknown"
        return f"{_MAKERS.get(pci_id[:4], 'PCI')} {pci_id}"


class Hardware(_Part):
    """The hardware that a machine reported.

    `x86_64_level` is 1 to 4 for x86-64-v1 to v4; some level 2 CPUs have AVX. `memory_bandwidth` is
    the combined read rate of all cores, per second. `clock` is the machine's Unix time when it
    reported. `raid_controller` is the PCI id of a disk controller in RAID mode, and `remapped_nvme`
    the number of NVMe disks that Intel RST hides behind it.
    """

    cpu_model: _Text = None
    cpu_flags: Annotated[str | None, _text(_LONGEST_FLAGS)] = None
    x86_64_level: Annotated[int | None, _one_of(1, 2, 3, 4)] = None
    avx: _Flag = None
    architecture: _Text = None
    cores: _Small = None
    memory_bytes: _Bytes = None
    memory_bandwidth: _Bytes = None
    firmware: _Text = None
    vendor: _Text = None
    product: _Text = None
    serial: _Text = None
    uuid: _Text = None
    bios_version: _Text = None
    bios_date: _Text = None
    clock: Annotated[int | None, _whole(2**40)] = None
    raid_controller: _Text = None
    remapped_nvme: _Small = None
    disks: Annotated[tuple[Disk, ...], BeforeValidator(_mappings)] = ()
    nics: Annotated[tuple[Nic, ...], BeforeValidator(_mappings)] = ()
    gpus: Annotated[tuple[Gpu, ...], BeforeValidator(_mappings)] = ()

    @model_validator(mode="before")
    @classmethod
    def _in_our_units(cls, raw: Any) -> Any:
        return converted(raw) if isinstance(raw, Mapping) else raw

    @property
    def macs(self) -> frozenset[str]:
        """The MAC addresses of the machine's network cards."""
        return frozenset(nic.mac for nic in self.nics if nic.mac)


def read_hardware(raw: object) -> Hardware:
    """Parse a hardware report in any current or legacy format.

    Raises ValueError if `raw` is not a mapping; invalid values count as not reported.
    """
    if not isinstance(raw, Mapping | Hardware):
        raise ValueError("hardware must be an object")
    return Hardware.model_validate(raw)


def converted(raw: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a report to the field names and units of `Hardware`. Pure.

    The role `common` reports memory in MiB and the x86-64 level as a name.
    """
    found = dict(raw)
    memory, named, flags = (found.get(name) for name in ("memory_mb", "cpu_level", "cpu_flags"))
    if "memory_bytes" not in found and type(memory) is int:
        found["memory_bytes"] = memory * _MIB
    # An invalid value counts as not reported here too, or the stored report would read differently.
    level, avx = found.get("x86_64_level"), found.get("avx")
    if type(level) is not int or not 1 <= level <= len(_LEVELS):
        match = re.fullmatch(r"x86-64(?:-v([2-4]))?", named) if isinstance(named, str) else None
        found["x86_64_level"] = int(match[1] or 1) if match else None
    if isinstance(flags, str):
        words = frozenset(sanitize(flags, _LONGEST_FLAGS).split())
        found["x86_64_level"] = found["x86_64_level"] or x86_64_level(words)
        found["avx"] = avx if isinstance(avx, bool) else "avx" in words
    return found


def x86_64_level(flags: frozenset[str]) -> int | None:
    """The x86-64 level, 1 to 4, of a CPU with these flags; None for another kind of CPU."""
    level = 0
    for needed in _LEVELS:
        if not needed <= flags:
            break
        level += 1
    return level or None
