"""Copy Python and its packages into a laboratory machine, which cannot download them itself.

This host downloads them, with its own configuration of pip. The cache keeps them for the next time.
"""

import hashlib
import platform
import shutil
import sys
import tempfile
from collections.abc import Callable, Sequence
from pathlib import Path

from fleet.base.processes.async_tasks import run_blocking
from fleet.home.settings import Settings
from lab.machine import LabMachine
from standalone.base import locks
from standalone.base.product import PRODUCT
from standalone.base.programs import run_checked
from standalone.launcher import locked_python

WHEELS = "/var/cache/wheels"
_SECONDS = 1800.0


def bring_wheels(settings: Settings, machine: LabMachine, also: Sequence[str] = ()) -> None:
    """Copy all that the launcher installs into the machine. Raises SetupFailed.

    Python goes where the launcher looks for it, and the packages into the folder `WHEELS`.
    Those in `also` come without their dependencies.
    """
    lock = locked_python.LOCK.read_text()
    python = cached_download(
        settings, lock, lambda folder: run_blocking(locked_python.fetch(folder))
    )
    _copy(python, machine, str(locked_python.CARRIED))
    running, tools, _ = (PRODUCT / "constraints.txt").read_text().split("\n\n")
    bring_packages(settings, machine, [running, tools])
    if also:  # apart, since pip wants a hash for all or for none
        bring_packages(settings, machine, also)


def bring_packages(
    settings: Settings, machine: LabMachine, pins: Sequence[str], python: str = ""
) -> None:
    """Copy these packages into `WHEELS`, for that version of Python or else for Muster's."""
    wanted = "\n".join(pins)
    version = python or ".".join(platform.python_version_tuple()[:2])

    def download(folder: Path) -> None:
        (file := folder / "wanted.txt").write_text(wanted)
        command = [sys.executable, "-m", "pip", "download", "--no-input", "--quiet", "--no-deps"]
        run_checked(
            [*command, f"--python-version={version}", f"--dest={folder}", f"--requirement={file}"],
            "Python packages for the laboratory machine could not be downloaded",
            remedy="Check that pip on this host reaches a package index, then start again.",
            timeout=_SECONDS,
        )
        file.unlink()

    _copy(cached_download(settings, f"{version}\n{wanted}", download), machine, WHEELS)


def cached_download(settings: Settings, key: str, download: Callable[[Path], object]) -> Path:
    folder = settings.cache_dir / "wheels" / hashlib.sha256(key.encode()).hexdigest()[:16]
    lock = folder.with_suffix(".lock")
    with locks.exclusively(lock, what="the download of Python packages", timeout=_SECONDS):
        if not folder.exists():
            with tempfile.TemporaryDirectory(dir=folder.parent) as scratch:
                (arriving := Path(scratch, "arriving")).mkdir()
                download(arriving)
                arriving.rename(folder)
    return folder


def _copy(folder: Path, machine: LabMachine, target: str) -> None:
    place = Path(f"/proc/{machine.leader_pid}/root{target}")
    place.mkdir(mode=0o755, exist_ok=True)
    for file in folder.iterdir():
        if not (place / file.name).exists():
            Path(shutil.copyfile(file, place / ".arriving")).rename(place / file.name)
