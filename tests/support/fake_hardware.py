"""The files by which Linux describes a PC's CPU and graphics cards, made up."""

from pathlib import Path

_SECURE_BOOT = "sys/firmware/efi/efivars/SecureBoot-8be4df61-93ca-11d2-aa0d-00e098032b8c"


def put(root: Path, path: str, text: str = "") -> Path:
    file = root / path
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    return file


def fake_pc(root: Path, *cards: str, secure_boot: bool = False, flags: str = "lm") -> None:
    """An Intel PC that Muster installed. A card is `vendor:device[ driver[ memory in bytes]]`."""
    put(root, "usr/share/keyrings/muster-archive.asc")
    put(root, "proc/cpuinfo", f"vendor_id\t: GenuineIntel\nflags\t\t: {flags}\n")
    put(root, "proc/sys/kernel/osrelease", "6.12.48+deb13-amd64\n")
    put(root, _SECURE_BOOT, f"\x06\0\0\0{chr(secure_boot)}")
    # The first is a graphics card's sound.
    for number, card in enumerate(("1002:aaf0", *cards)):
        pci_id, driver, memory = [*card.split(), "", ""][:3]
        folder = root / f"sys/bus/pci/devices/0000:{number + 9:02x}:00.0"
        put(folder, "class", "0x030000\n" if number else "0x040300\n")
        put(folder, "vendor", f"0x{pci_id[:4]}\n")
        put(folder, "device", f"0x{pci_id[5:]}\n")
        if driver:
            (folder / "driver").symlink_to(f"../../drivers/{driver}")
        if memory:
            put(folder, "mem_info_vram_total", f"{memory}\n")
