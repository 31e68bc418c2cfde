"""A disk's size and contents, in words. Pure."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from fleet.machines.hardware import Disk


def disk_size(size: int | None) -> str:
    return "?" if size is None else f"{size / 1e9:.1f} GB"


def disk_content(disk: Disk) -> str:
    parts = [
        " ".join(filter(None, (p.label, p.filesystem or p.type))) or "?" for p in disk.partitions
    ]
    if parts:
        return f"{disk.table or '?'}: {', '.join(parts)}"
    return disk.filesystem or ("no partitions" if disk.table else "nothing known")
