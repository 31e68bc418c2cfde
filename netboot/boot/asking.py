"""Parse the query string of iPXE's or GRUB's request for a boot script. Pure."""

from collections.abc import Mapping
from typing import Literal
from urllib.parse import parse_qsl

from pydantic import ValidationError

from fleet.base.frozen import Frozen
from fleet.machines.registry.discovery import BootFacts

LONGEST_QUERY = 4096
_MOST_FIELDS = 20

System = Literal["none", "linux", "other"]
"""What GRUB has found on the disks: nothing, a single Linux loader, or anything else."""


class GrubReport(Frozen):
    """The data in GRUB's request."""

    facts: BootFacts
    system: System
    secure_boot: bool


def facts_of(query: bytes) -> BootFacts | None:
    """Parse a PC's boot facts from a query string; None if invalid or no PC is identified."""
    return _facts(_fields(query))


def grub_report_of(query: bytes) -> GrubReport | None:
    """Parse GRUB's query string; None if invalid or no PC is identified."""
    said = _fields(query)
    identity = {"mac": said.get("mac", ""), "uuid": said.get("uuid", "")}
    facts = _facts(identity | {"platform": "efi", "buildarch": "x86_64"})
    try:
        return GrubReport.model_validate(
            {
                "facts": facts,
                "system": said.get("system"),
                "secure_boot": said.get("lockdown") == "y",
            }
        )
    except ValidationError:
        return None


def _fields(query: bytes) -> dict[str, str]:
    """The fields of a query string; none if it is invalid."""
    if len(query) > LONGEST_QUERY:
        return {}
    try:
        text = query.decode("ascii")
        pairs = parse_qsl(
            text, keep_blank_values=True, max_num_fields=_MOST_FIELDS, errors="replace"
        )
    except ValueError:
        return {}
    if len({name for name, _ in pairs}) != len(pairs):
        return {}  # a repeated name: another parser could pick the other value
    return dict(pairs)


def linux_of(query: bytes) -> str:
    """Return the result of iPXE's Linux boot test: `untried`, `starts`, `refused` or empty.

    Call this only for a query that `facts_of` accepts.
    """
    return dict(parse_qsl(query.decode("ascii"), errors="replace")).get("linux", "")


def _facts(said: Mapping[str, str]) -> BootFacts | None:
    firmware = {"pcbios": "bios", "efi": "uefi"}.get(said.get("platform", ""))
    architecture = _architecture(said.get("buildarch", ""), said.get("cpu64", ""))
    try:
        return BootFacts.model_validate(
            {
                "mac": said.get("mac", ""),
                "smbios_uuid": said.get("uuid", ""),
                "firmware": firmware,
                "architecture": architecture,
                "vendor": said.get("manufacturer"),
                "product": said.get("product"),
                "serial": said.get("serial"),
            }
        )
    except ValidationError:
        return None


def _architecture(buildarch: str, cpu64: str) -> str | None:
    # The BIOS build of iPXE is a 32-bit program on every CPU.
    if buildarch == "i386":
        # Some builds lack the command `cpuid`. Muster's own is asked later.
        return "x86_64" if cpu64 in {"1", "unknown"} else "i386"
    return buildarch if buildarch in {"x86_64", "arm64"} else None
