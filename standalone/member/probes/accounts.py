"""Prints root and the local accounts of people, with the lines of their authorized_keys."""

from __future__ import annotations

import glob
import grp
import json
import os
import re
import sys
from contextlib import suppress
from typing import Any

_PEOPLE = range(1000, 60_000)  # Debian Policy 9.2.2
_LARGEST = 200_000


def read(path: str) -> str:
    """The start of a regular file. A user may have put a FIFO or a link to a device there."""
    with suppress(OSError):
        if os.path.isfile(path):
            with open(os.open(path, os.O_RDONLY | os.O_NONBLOCK), "rb") as file:
                return file.read(_LARGEST).decode(errors="replace")
    return ""


def sudoers() -> set[str]:
    """The users that sudo's files name, also through a group. `sudo --list` would log each call."""
    text = "\n".join(map(read, ["/etc/sudoers", *glob.glob("/etc/sudoers.d/*")]))
    names = set(re.findall(r'(?m)^"?(%?[\w.$-]+)"?\s+ALL\s*=', text))
    for group in [name[1:] for name in names if name.startswith("%")]:
        with suppress(KeyError):
            names.update(grp.getgrnam(group).gr_mem)
    return names


def accounts() -> list[dict[str, Any]]:
    admins, own = sudoers(), read("/etc/sudoers.d/50-muster-admin")
    entries = [line.split(":") for line in read("/etc/passwd").splitlines() if line.count(":") == 6]  # noqa: PLR2004
    return [
        {
            "name": name,
            "uid": int(uid),
            "home": home,
            "sudo": name in admins,
            "is_admin": uid == "0" or f"\n{name} " in f"\n{own}",
            "lines": read(f"{home}/.ssh/authorized_keys").splitlines(),
        }
        for name, _, uid, _, _, home, _ in entries
        if uid.isdecimal() and (uid == "0" or int(uid) in _PEOPLE)
    ]


if __name__ == "__main__":
    json.dump(accounts(), sys.stdout)
