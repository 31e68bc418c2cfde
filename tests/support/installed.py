"""Muster as people install it: a wheel in a virtual environment of its own."""

import subprocess
import sys
import sysconfig
from pathlib import Path

from standalone.base.product import PRODUCT

_PIP = (sys.executable, "-m", "pip")


def build_wheel(folder: Path) -> Path:
    """Build a wheel of the checkout in `folder`."""
    build = ("wheel", "--no-deps", "--no-build-isolation", "--wheel-dir", str(folder))
    _run(*_PIP, *build, str(PRODUCT))
    (wheel,) = folder.glob("muster-*.whl")
    return wheel


def install_wheel(folder: Path) -> Path:
    """Build a wheel of the checkout and install it below `folder`; returns the command `muster`."""
    wheel, environment = build_wheel(folder), folder / "venv"
    _run(sys.executable, "-m", "venv", "--without-pip", str(environment))
    _lend_packages(environment)
    python = str(environment / "bin" / "python")
    _run(*_PIP, "--python", python, "install", "--no-deps", str(wheel))
    return environment / "bin" / "muster"


def _lend_packages(environment: Path) -> None:
    """Let it use the packages of this environment, but not the checkout, which a .pth there names:
    Python reads those of the environment's own folder alone.
    """
    (own,) = environment.glob("lib/python*/site-packages")
    (own / "lent.pth").write_text(f"{sysconfig.get_path('purelib')}\n")
    ours = Path(sys.executable).parent
    for program in ours.iterdir():
        place = environment / "bin" / program.name
        if program.is_file() and not place.exists():
            text = program.read_bytes()
            if text.startswith(b"#!"):
                place.write_bytes(text.replace(bytes(ours), bytes(place.parent), 1))
                place.chmod(0o755)


def _run(*command: str) -> None:
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=600)
    assert 0 == done.returncode, done.stdout + done.stderr
