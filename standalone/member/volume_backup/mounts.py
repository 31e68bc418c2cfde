"""The file systems that a volume's folder spans."""

import json
import os
import subprocess
from pathlib import Path

from .link import Message
from .processes import mount_points

WORK = ".muster-restore"


def inside(folder: Path) -> list[Path]:
    """The mount points below the folder, except hidden ones and those among replaced files."""
    return sorted(
        each
        for each in map(Path, mount_points())
        if folder in each.parents and WORK not in each.relative_to(folder).parts and each.exists()
    )


def around(folder: Path) -> list[str]:
    """The mount points at, above and below the folder."""
    above = (each for each in mount_points() - {"/"} if folder.is_relative_to(each))
    return sorted([*above, *map(str, inside(folder))])


def layout(folder: Path) -> Message:
    """The fields of `tasks.backups.volumes.folder.Layout`."""
    states = {each: "unmounted" for each in _in_fstab() if folder in each.parents}
    for each in states:
        os.path.exists(f"{each}/.")  # triggers an automount
    for each in inside(folder):
        states[each] = "writable" if each.is_dir() and os.access(each, os.W_OK) else "unwritable"
    inner = {str(each.relative_to(folder)): state for each, state in states.items()}
    return {"root": str(folder), "mounts": around(folder), "inner": inner}


def _in_fstab() -> list[Path]:
    command = ["findmnt", "--fstab", "--json", "--output=TARGET"]
    output = subprocess.run(command, capture_output=True, check=False).stdout  # fails if empty
    rows = json.loads(os.fsdecode(output))["filesystems"] if output.strip() else ()
    return [Path(each["target"]).resolve() for each in rows if each["target"].startswith("/")]
