"""Prints what deleting folders would reach. Arguments: the folders and other paths, as JSON lists.

`mounts` has the mount points at or below the folders. `paths` has those of the other paths whose
files lie in one of the folders, also through a link or a bind mount.
"""

from __future__ import annotations

import json
import os
import re
import sys
from pathlib import PurePosixPath


def mounts_in(mountinfo: str) -> dict[str, str]:
    """The device and the folder on it, by mount point; see proc_pid_mountinfo(5)."""

    def unescaped(field: str) -> str:
        return re.sub(r"\\([0-7]{3})", lambda match: chr(int(match[1], 8)), field)

    rows = [line.split(" ") for line in mountinfo.split("\n") if line]
    return {unescaped(row[4]): row[2] + unescaped(row[3]) for row in rows}


def reached(folders: list[str], paths: list[str], mounts: dict[str, str]) -> dict[str, list[str]]:
    def is_in(path: str, parents: list[str]) -> bool:
        return any(PurePosixPath(path).is_relative_to(parent) for parent in parents)

    def on_device(path: str) -> str:
        point = max((each for each in mounts if is_in(path, [each])), key=len, default="/")
        return f"{mounts.get(point, '')}/{path[len(point) :]}"

    folders = [os.path.realpath(each) for each in folders]
    below = sorted(each for each in mounts if is_in(each, folders))
    deleted = [on_device(each) for each in folders + below]
    inside = [each for each in paths if is_in(on_device(os.path.realpath(each)), deleted)]
    return {"mounts": below, "paths": inside}


if __name__ == "__main__":
    with open("/proc/self/mountinfo", encoding="utf-8", errors="replace", newline="") as file:
        table = mounts_in(file.read())
    json.dump(reached(json.loads(sys.argv[1]), json.loads(sys.argv[2]), table), sys.stdout)
