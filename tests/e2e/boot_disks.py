"""Disks that boot into a few instructions: they write a marker to the serial port and halt."""

import struct
import subprocess
from pathlib import Path
from typing import Literal

MARKER = b"own disk booted"
SIZE = 16 * 1024**3
_SECTOR = 512
_PARTITION_START = 1024**2
PARTITION_SIZE = 48 * 1024**2
_ALIGNMENT = 0x1000
_HEADERS = 0x400

# Both programs: for each byte up to a zero, wait until COM1 takes it and write it; then halt.
_CODE_16_BIT = bytes.fromhex(
    "fa 31c0 8ed8 fc be237c"  # cli; ds = 0; cld; si = 0x7c23, which is behind the code
    "ac 84c0 7412 88c3"  # next: lodsb; zero ends it; bl = al
    "bafd03 ec a820 74fb baf803 88d8 ee ebe9"  # until bit 5 of 3fd; out 3f8, bl; to next
    "f4 ebfd"  # hlt, for ever
)
_CODE_64_BIT = bytes.fromhex(
    "fc 488d351d000000"  # cld; rsi = behind the code
    "ac 84c0 7414 88c3"
    "66bafd03 ec a820 74fb 66baf803 88d8 ee ebe7"
    "fa f4 ebfc"  # cli; hlt, for ever
)


def bootable_disk(target: Path, firmware: Literal["bios", "uefi"], marker: bytes = MARKER) -> Path:
    """Write a raw image of 16 GiB, nearly all of it a hole, that this firmware boots: MBR, or GPT
    with an EFI partition.
    """
    target.write_bytes(b"")
    with target.open("r+b") as stream:
        stream.truncate(SIZE)
    kind = "U" if firmware == "uefi" else "83,bootable"
    label = "gpt" if firmware == "uefi" else "dos"
    sectors = f"start={_PARTITION_START // _SECTOR}, size={PARTITION_SIZE // _SECTOR}"
    _run("sfdisk", "--quiet", str(target), text=f"label: {label}\n{sectors}, type={kind}\n")
    if firmware == "bios":
        _write(target, 0, _CODE_16_BIT + marker + b"\r\n\0")
    else:
        _write(target, _PARTITION_START, _efi_partition(target.with_suffix(".esp"), marker))
    return target


def signed_disk(target: Path, boot_files: Path) -> Path:
    """Write an image that Secure Boot starts: Debian's shim, and a GRUB that prints the marker."""
    config = target.with_suffix(".cfg")
    config.write_text(f"echo {MARKER.decode()}\nsleep 3600\n")
    partition = ("-i", f"{bootable_disk(target, 'uefi')}@@{_PARTITION_START}")
    _run("mmd", *partition, "::/EFI/debian", "::/.disk", "::/boot", "::/boot/grub")
    for folder, shim in (("debian", "shimx64.efi"), ("BOOT", "BOOTX64.EFI")):
        for source, name in (("shimx64.efi", shim), ("gcdx64.efi", "grubx64.efi")):
            _run("mcopy", "-o", *partition, str(boot_files / source), f"::/EFI/{folder}/{name}")
    # This GRUB takes its configuration from the partition that has .disk/info.
    for name in ("::/.disk/info", "::/boot/grub/grub.cfg"):
        _run("mcopy", *partition, str(config), name)
    return target


def sign(disk: Path, signature: str) -> None:
    """Write an MBR signature, given in hexadecimal, to the qcow2 file of a PC that is off."""
    for offset, byte in enumerate(bytes.fromhex(signature), start=440):
        _run("qemu-io", "-f", "qcow2", "-c", f"write -P {byte} {offset} 1", str(disk))


def efi_program(marker: bytes) -> bytes:
    """A UEFI application for x64 that writes the marker to COM1."""
    code = (_CODE_64_BIT + marker + b"\r\n\0").ljust(_SECTOR, b"\0")
    dos = b"MZ".ljust(60, b"\0") + struct.pack("<I", 64)
    coff = b"PE\0\0" + struct.pack("<HHIIIHH", 0x8664, 1, 0, 0, 0, 240, 0x0206)
    optional = struct.pack("<HBBIIIII", 0x20B, 0, 0, len(code), 0, 0, _ALIGNMENT, _ALIGNMENT)
    optional += struct.pack("<QIIHHHHHHI", 0x400000, _ALIGNMENT, _SECTOR, 0, 0, 0, 0, 0, 0, 0)
    optional += struct.pack("<IIIHH", 2 * _ALIGNMENT, _HEADERS, 0, 10, 0)
    optional += struct.pack("<QQQQII", 0x10000, 0x10000, 0x10000, 0, 0, 16) + bytes(16 * 8)
    section = struct.pack(
        "<8sIIIIIIHHI", b".text", len(code), _ALIGNMENT, len(code), _HEADERS, 0, 0, 0, 0, 0x60000020
    )
    return (dos + coff + optional + section).ljust(_HEADERS, b"\0") + code


def _efi_partition(image: Path, marker: bytes) -> bytes:
    program = image.with_suffix(".efi")
    program.write_bytes(efi_program(marker))
    with image.open("wb") as stream:
        stream.truncate(PARTITION_SIZE)
    _run("mkfs.fat", str(image))
    _run("mmd", "-i", str(image), "::/EFI", "::/EFI/BOOT")
    _run("mcopy", "-i", str(image), str(program), "::/EFI/BOOT/BOOTX64.EFI")
    content = image.read_bytes()
    program.unlink()
    image.unlink()
    return content


def _write(target: Path, offset: int, content: bytes) -> None:
    with target.open("r+b") as stream:
        stream.seek(offset)
        stream.write(content)


def _run(*command: str, text: str = "") -> None:
    subprocess.run(command, input=text, text=True, capture_output=True, check=True)
