"""The owner's settings on a control node: `muster.toml` in `/etc/muster/site`.

The installer passes them to the roles as data, never as templates. The role provisioning_api runs
this module as a program, to create the file.
"""

import json
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from fleet.home.configuration.files import read_config
from fleet.home.control_node import OWNER_SETTINGS
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed

_HEADER = "# Your settings. After a change, run: sudo muster control-node install\n"


def read(file: Path = OWNER_SETTINGS) -> dict[str, Any]:
    """Includes 0.5.0's file, which a rollback brings back; the newer wins. Raises SetupFailed."""
    found, legacy = read_config(file), _legacy(file)
    if not legacy.exists():
        return found
    try:
        moved = dict(json.loads(legacy.read_bytes()))
    except TypeError, ValueError:
        raise SetupFailed(f"{legacy} is damaged.", remedy="Correct it or delete it.") from None
    is_newer = not file.exists() or legacy.stat().st_mtime > file.stat().st_mtime
    return found | moved if is_newer else moved | found


def add(values: Mapping[str, Any], file: Path = OWNER_SETTINGS) -> None:
    """Add the settings that the file lacks, and absorb 0.5.0's."""
    wanted = {name: value for name, value in {**values, **read(file)}.items() if value is not None}
    if not file.exists() or wanted != read_config(file):
        file.parent.mkdir(mode=0o700, exist_ok=True)
        lines = (f"{name} = {_as_toml(value)}\n" for name, value in wanted.items())
        atomic_write(file, _HEADER + "".join(lines), 0o600)
    _legacy(file).unlink(missing_ok=True)


def _as_toml(value: object) -> str:
    """Unlike JSON, TOML allows neither surrogate pairs nor a literal DEL."""
    return json.dumps(value, ensure_ascii=False).replace("\x7f", r"\u007f")


def _legacy(file: Path) -> Path:
    return file.parent.with_name("moved-settings.json")


if __name__ == "__main__":
    named = Path(sys.argv[1])
    # An update must not fail on a mistake in settings that are not in force yet.
    if _legacy(named).exists() or not named.exists():
        add({}, named)
        sys.stdout.write("changed\n")
