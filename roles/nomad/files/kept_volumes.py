"""Usage: kept_volumes.py SETTINGS

Prints which host volumes of Nomad's present settings must stay, although Muster does not ask for
them. Reads from stdin the names that Muster has `placed` here or elsewhere, and has `recorded`.

unknown           Muster has no record of these, because its home is older than they are
used              these were taken out of the inventory, but a running task mounts them
has_applications  whether an application still needs the driver raw_exec
"""

import json
import os
import re
import sys
from contextlib import suppress
from pathlib import Path

_NAME = re.compile(r"(?!experts$|muster-)[A-Za-z0-9][A-Za-z0-9_.-]*")


def is_mounted_by_task(path: str) -> bool:
    """Nomad's API would need a token that members must not have."""
    own = os.readlink("/proc/self/ns/mnt")
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if os.readlink(process / "ns/mnt") == own or not _is_task(process):
                continue
            for line in (process / "mountinfo").read_bytes().splitlines():
                target = line.split()[4].replace(rb"\040", b" ")
                with suppress(OSError):
                    if os.path.samefile(bytes(process / "root") + target, path):
                        return True
    return False


def _is_task(process: Path) -> bool:
    # Some servers overwrite their environment with their title.
    in_group = re.search(rb"/nomad\.slice/|/docker[-/]", (process / "cgroup").read_bytes())
    return bool(in_group) or b"NOMAD_ALLOC_ID=" in (process / "environ").read_bytes()


def main(settings: str) -> None:
    known, client = json.load(sys.stdin), {}
    with suppress(FileNotFoundError, ValueError, KeyError):  # the role writes the file anew
        client = json.loads(Path(settings).read_bytes())["client"]
    offered = client.get("host_volume", {}).items()
    present = {n: x for n, x in offered if _NAME.fullmatch(n) and os.path.exists(x["path"])}
    surplus = {n: x for n, x in present.items() if n not in known["placed"]}
    unknown = {n: x for n, x in surplus.items() if n not in known["recorded"]}
    used = [n for n, x in surplus.items() if n not in unknown and is_mounted_by_task(x["path"])]
    has_applications = client.get("meta", {}).get("raw_exec") == "applications" and any(
        os.path.exists(f"{each['path']}/release.json") for each in present.values()
    )
    json.dump({"unknown": unknown, "used": used, "has_applications": has_applications}, sys.stdout)


if __name__ == "__main__":
    main(*sys.argv[1:])
