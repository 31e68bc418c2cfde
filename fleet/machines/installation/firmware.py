"""Network card firmware that Debian ships separately, in `non-free-firmware`. Pure."""

from typing import NamedTuple


class CardFirmware(NamedTuple):
    """Debian's package with the firmware, and its folder below /usr/lib/firmware."""

    package: str
    folder: str


BY_DRIVER = {
    "r8169": CardFirmware("firmware-realtek", "rtl_nic"),
    "bnx2": CardFirmware("firmware-bnx2", "bnx2"),
    "bnx2x": CardFirmware("firmware-bnx2x", "bnx2x"),
}
"""Ethernet firmware by driver, bundled with the installer and installed where needed."""

PACKAGES = (*sorted({each.package for each in BY_DRIVER.values()}), "firmware-iwlwifi")
"""Firmware packages in the mirror snapshot. Only installed systems need Wi-Fi firmware."""

_BROADCOM = {
    "firmware-bnx2": "1639 163a 163b 163c 164a 164c 16aa 16ac",
    "firmware-bnx2x": "163d 163e 163f 164e 164f 1650 1657 1662 1663 168a 168d 168e 16a1 16a2 16a4 "
    "16a5 16a9 16ab 16ad 16ae 16af",
}
_BY_VENDOR = {"10ec": "firmware-realtek", "4040": "firmware-netxen", "14c1": "firmware-myricom"}


def package_for(pci_id: str) -> str | None:
    """Return the firmware package for an Ethernet card's `vendor:device` id, or None."""
    vendor, _, device = pci_id.partition(":")
    if vendor == "14e4":
        return next((name for name, ids in _BROADCOM.items() if device in ids.split()), None)
    return _BY_VENDOR.get(vendor)
