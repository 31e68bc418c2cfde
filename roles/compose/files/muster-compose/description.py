"""What is really in an application's folder. This changes nothing, and needs no Docker."""

import hashlib
from pathlib import Path
from typing import Any

import outside
from layout import load
from mounts import FOREIGN, uses

# The first start writes one, and the deployment just before it the other. Backups have both.
_SIGNS_OF_A_START = ("written.json", "record.json")


def describe(folder: str) -> Any:
    """fleet/applications/description.py explains the answer."""
    top = Path(folder).resolve()
    asides = (Path(f"{top}.muster-restore"), top / ".muster-restore")
    found: Any = {
        "exists": top.is_dir(),
        "has_started": any((top / each).exists() for each in _SIGNS_OF_A_START),
        "set_aside": next((str(each) for each in asides if any(each.glob("before-*"))), ""),
    }
    if "compose" not in (release := load(file := top / "release.json")):
        return found
    outside.redirect(top, mounted := load(file))
    return found | {
        "release": release,
        "digest": hashlib.sha256(file.read_bytes()).hexdigest(),
        "revision": file.stat().st_mtime_ns,
        "mounts": [
            each._asdict() | {"path": "" if each.path.startswith(FOREIGN) else str(top / each.path)}
            for each in uses(mounted["compose"])
        ],
    }
