"""Copy Python packages into a laboratory machine, which cannot reach a package index itself.

The machine's own Python downloads the packages, in the host's network and with the host's
configuration of pip. The cache folder keeps them for the next time.
"""

import hashlib
import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from fleet.home.settings import CHECKOUT, Settings
from lab.machine import LabMachine, console_command
from standalone.base.programs import run_checked

WHEELS = "/var/cache/wheels"
_SECONDS = 1800.0
_SCRATCH = "/root/wheels"
_PASSED_ON = r"^[^.\n]+\.\.?(index-url|extra-index-url|trusted-host|proxy)='(.*)'$"


def bring_wheels(settings: Settings, machine: LabMachine, also: Sequence[str] = ()) -> None:
    """Copy all Python packages that a checkout needs into the machine's folder `WHEELS`.

    Packages in `also` come without their dependencies. Raises SetupFailed with pip's output.
    """
    root = Path(f"/proc/{machine.leader_pid}/root")
    place = root / WHEELS.lstrip("/")
    kept = _kept_folder(settings, also)
    mark = place / kept.name  # an earlier version of the checkout brought others
    if mark.exists():
        return
    if not kept.is_dir():
        _collect(settings, machine, root, also)
        _keep(root / "root" / "wheels" / "found", kept)
        shutil.rmtree(root / "root" / "wheels")
    shutil.rmtree(place, ignore_errors=True)
    _keep(kept, place)
    mark.touch()


def _collect(settings: Settings, machine: LabMachine, root: Path, also: Sequence[str]) -> None:
    """Let the machine's pip collect wheels into `_SCRATCH`/found."""
    _run(console_command(settings, machine.name, ["apt-get", "--quiet", "update"]))
    install = ["apt-get", "--quiet", "--yes", "install", "python3-venv"]
    _run(console_command(settings, machine.name, install))
    scratch = root / _SCRATCH.lstrip("/")
    shutil.rmtree(scratch, ignore_errors=True)
    scratch.mkdir()
    (scratch / "wanted.txt").write_text(_wanted_packages())
    shutil.copy(CHECKOUT / "constraints.txt", scratch)
    shutil.copy("/etc/ssl/certs/ca-certificates.crt", scratch / "trusted.crt")
    collect = "venv/bin/pip wheel --no-input --quiet --progress-bar off -w found"
    more = f" && {collect} --no-deps {shlex.join(also)}" if also else ""
    script = (
        f"cd {_SCRATCH} && python3 -m venv venv && {collect} -c constraints.txt -r wanted.txt{more}"
    )
    variables = _pip_variables() | {
        "PATH": "/usr/bin:/bin",
        "HOME": "/root",
        "PIP_CERT": f"{_SCRATCH}/trusted.crt",
    }
    # Not the machine's network namespace: only the host's network reaches an index.
    enter = ["nsenter", f"--target={machine.leader_pid}", "--mount", "--pid", "env", "-i"]
    with _hosts_resolver(root):
        _run(
            [*enter, *(f"{name}={value}" for name, value in variables.items()), "sh", "-c", script]
        )


@contextmanager
def _hosts_resolver(root: Path) -> Iterator[None]:
    """Temporarily replace the machine's resolv.conf with the host's."""
    file = root / "etc" / "resolv.conf"
    before = file.read_bytes() if file.is_file() else b""
    shutil.copy("/etc/resolv.conf", file)
    try:
        yield
    finally:
        file.write_bytes(before)


def _pip_variables() -> dict[str, str]:
    """The host's pip configuration for indexes and proxies, as environment variables."""
    command = [sys.executable, "-m", "pip", "config", "list"]
    shown = subprocess.run(command, capture_output=True, text=True, check=True, timeout=60).stdout
    found = re.findall(_PASSED_ON, shown, re.MULTILINE)
    proxies = {k: v for k, v in os.environ.items() if k.lower().endswith("_proxy")}
    return {f"PIP_{name.upper().replace('-', '_')}": value for name, value in found} | proxies


def _wanted_packages() -> str:
    """Return the pip requirements for setting up a checkout, one per line."""
    running, _, _ = (CHECKOUT / "constraints.txt").read_text().partition("\n\n")
    return f"{running}\nhatchling\neditables\nuv\n"


def _kept_folder(settings: Settings, also: Sequence[str]) -> Path:
    """The cache folder for exactly these packages; it may not exist yet."""
    pins = (CHECKOUT / "constraints.txt").read_bytes()
    mark = hashlib.sha256(f"{_wanted_packages()}{' '.join(also)}".encode() + pins).hexdigest()
    return settings.cache_dir / "wheels" / f"debian13-{mark[:16]}"


def _keep(folder: Path, target: Path) -> None:
    """Copy a folder atomically; if another process was faster, keep its copy."""
    arriving = target.with_name(f".{target.name}.{os.getpid()}")
    shutil.copytree(folder, arriving)
    try:
        arriving.rename(target)
    except OSError:
        shutil.rmtree(arriving)
        if not target.is_dir():
            raise


def _run(command: Sequence[str]) -> None:
    run_checked(
        command,
        "Python packages for the laboratory machine could not be downloaded",
        remedy="Check that pip on this host reaches a package index, then start again.",
        timeout=_SECONDS,
    )
