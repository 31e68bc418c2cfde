"""Parse the query string of iPXE's request for a boot script. Pure."""

from collections.abc import Mapping
from urllib.parse import parse_qsl

from pydantic import ValidationError

from fleet.registry.discovery import BootFacts

LONGEST_QUERY = 4096
_MOST_FIELDS = 20


def facts_of(query: bytes) -> BootFacts | None:
    """Parse a PC's boot facts from a query string; None if invalid or no PC is identified."""
    if len(query) > LONGEST_QUERY:
        return None
    try:
        text = query.decode("ascii")
        pairs = parse_qsl(
            text, keep_blank_values=True, max_num_fields=_MOST_FIELDS, errors="replace"
        )
    except ValueError:
        return None
    if len({name for name, _ in pairs}) != len(pairs):
        return None  # a repeated name: another parser could pick the other value
    return _facts(dict(pairs))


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
