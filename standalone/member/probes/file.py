"""Prints a file's properties and its first or last bytes. Arguments: path, "head" or "tail", limit.

Root only inspects the path. The content is read as `nobody` with the group `adm`, which may read
logs, so the kernel keeps private files closed, whatever link leads to them.
"""

from __future__ import annotations

import grp
import itertools
import json
import os
import pwd
import stat
import sys
from contextlib import suppress
from typing import Any

_NOBODY = 65534
_MOST_NAMES = 1000
_KINDS = {
    stat.S_IFREG: "file",
    stat.S_IFDIR: "folder",
    stat.S_IFIFO: "fifo",
    stat.S_IFSOCK: "socket",
}


def describe(path: str) -> dict[str, Any]:
    try:
        status = os.stat(path)
    except (FileNotFoundError, NotADirectoryError):
        return {"kind": "missing"}
    owner = str(status.st_uid)
    with suppress(KeyError):
        owner = pwd.getpwuid(status.st_uid).pw_name
    return {
        "kind": _KINDS.get(stat.S_IFMT(status.st_mode), "device"),
        "size": status.st_size,
        "mode": f"{stat.S_IMODE(status.st_mode):04o}",
        "owner": owner,
        "modified": int(status.st_mtime),
    }


def names_in(path: str, limit: int) -> dict[str, Any]:
    with os.scandir(path) as entries:
        first = itertools.islice(entries, _MOST_NAMES + 1)
        names = sorted(
            each.name + ("/" if each.is_dir(follow_symlinks=False) else "") for each in first
        )
    data = os.fsencode("\n".join(name.replace("\n", " ") for name in names))
    return {"data": data[:limit].hex(), "cut": len(data) > limit or len(names) > _MOST_NAMES}


def bytes_in(path: str, end: str, limit: int) -> dict[str, Any]:
    # It may have become a FIFO or a terminal since it was inspected.
    with open(os.open(path, os.O_RDONLY | os.O_NONBLOCK | os.O_NOCTTY), "rb") as file:
        status = os.fstat(file.fileno())
        if not stat.S_ISREG(status.st_mode):
            return {"kind": "device"}
        data, start = file.read(limit + 1) or b"", b""
        cut = len(data) > limit
        # Files in /proc have no size, and so no end to seek.
        if cut and end == "tail" and status.st_size > limit:
            file.seek((status.st_size - limit + 3) // 4 * 4)  # between the units of UTF-16 and -32
            data, start = file.read(limit), data[:4]
    return {"data": data[:limit].hex(), "start": start.hex(), "cut": cut}


def main(path: str, end: str, limit: str) -> dict[str, Any]:
    found: dict[str, Any] = {"path": os.path.realpath(path)}
    try:
        found |= describe(path)
        os.setgroups([each.gr_gid for each in grp.getgrall() if each.gr_name == "adm"])
        os.setgid(_NOBODY)
        os.setuid(_NOBODY)
        if found["kind"] == "folder":
            found |= names_in(path, int(limit))
        elif found["kind"] == "file":
            found |= bytes_in(path, end, int(limit))
    except PermissionError:
        found["kind"] = "private"
    except OSError:
        found["kind"] = "unreadable"
    return found


if __name__ == "__main__":
    json.dump(main(*sys.argv[1:]), sys.stdout)
