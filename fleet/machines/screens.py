"""Take screenshots of laboratory PCs."""

import os
import tempfile
from pathlib import Path

from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.machines.qmp import QMP_SOCKET, execute
from fleet.machines.records import Machine
from standalone.base.errors import DeadlineExceeded, NoScreen, SetupFailed

_PNG = b"\x89PNG\r\n\x1a\n"


class _Pc(Frozen):
    name: str
    mac: str


def take_screenshot(settings: Settings, machine: Machine) -> bytes:
    """A screenshot of the machine as PNG. Blocks briefly. Raises NoScreen."""
    folder = find_folder(settings, machine)
    if folder is None:
        raise NoScreen(
            f"Muster cannot see the screen of {machine.name}.",
            remedy="Muster can capture only the screens of running laboratory PCs. Take a photo "
            "of any other screen.",
        )
    descriptor, written = tempfile.mkstemp(prefix=".screen-", suffix=".png", dir=folder)
    os.close(descriptor)
    picture = Path(written)
    try:
        execute(folder, "screendump", filename=written, format="png")
        content = picture.read_bytes()
    except (SetupFailed, DeadlineExceeded) as error:
        raise NoScreen(
            f"The screenshot of {machine.name} failed: {error.detail}", remedy=error.remedy
        ) from error
    finally:
        picture.unlink(missing_ok=True)
    if not content.startswith(_PNG):
        raise NoScreen(f"QEMU returned no PNG picture of the screen of {machine.name}.")
    return content


def find_folder(settings: Settings, machine: Machine) -> Path | None:
    """The folder of the running laboratory PC that is this machine, or None.

    They match by MAC address, or by name if the machine has no known MAC address.
    """
    for file in sorted((settings.home / "lab").glob("*/pc.json")):
        if (pc := _Pc.from_file(file)) is None:
            continue
        known = (pc.mac.lower(), machine.mac.lower()) if machine.mac else (pc.name, machine.name)
        if known[0] == known[1] and (file.parent / QMP_SOCKET).is_socket():
            return file.parent
    return None
