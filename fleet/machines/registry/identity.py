"""Detect registry entries that are the same physical PC. Pure.

A PC looks like a new one when it boots through another network card, or when its owner has enrolled
it by hand before.
"""

from fleet.machines.hardware import Hardware
from fleet.machines.registry.tables import MachineRow

NO_UUID = "00000000-0000-0000-0000-000000000000"


def cards(mac: str | None, *reported: Hardware | None) -> frozenset[str]:
    """Return `mac` together with all MAC addresses in these hardware reports."""
    return frozenset([mac] if mac else []).union(*(each.macs for each in reported if each))


def cards_of(row: MachineRow) -> frozenset[str]:
    """The MAC addresses of all network cards that the machine ever reported."""
    return cards(row.mac, row.hardware, row.inspection)


def is_same_pc(one: MachineRow, other: MachineRow) -> bool:
    """Whether two registry entries are the same PC, judged by a shared MAC address.

    UUIDs distinguish PCs that share a USB network adapter.
    """
    uuids = [_uuids_of(row) for row in (one, other)]
    return bool(cards_of(one) & cards_of(other)) and (not all(uuids) or bool(uuids[0] & uuids[1]))


def _uuids_of(row: MachineRow) -> set[str]:
    said = {row.smbios_uuid, *(each.uuid for each in (row.hardware, row.inspection) if each)}
    # Old firmware and the kernel differ in the byte order of the first half.
    return {uuid.lower()[-17:] for uuid in said if uuid and uuid != NO_UUID}
