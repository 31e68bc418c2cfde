"""Tests in a child process whether a compiled package works on this processor.

A package built for newer processors kills the interpreter with SIGILL, which cannot be caught. The
result is stored for this processor and these versions.
"""

import hashlib
import importlib.metadata
import json
import platform
import signal
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from fleet.base.frozen import Frozen
from standalone.base.atomic_files import atomic_write
from standalone.base.failure_output import cause_in
from standalone.base.programs import captured

_SECONDS = 120
_FILE = "loads.json"
_CPU_FIELDS = ("vendor_id", "model name", "flags", "Features")


@dataclass(frozen=True)
class Package:
    """A distribution, and a short program that exercises the features we need."""

    distribution: str
    code: str


class Verdict(Frozen):
    """Whether a package works on this host, with a readable reason."""

    ok: bool
    why: str


class Probe:
    """Tests packages and caches the results in `directory`. Blocking."""

    def __init__(self, directory: Path) -> None:
        self._file = directory / _FILE

    def try_package(self, package: Package, arguments: Sequence[str] = ()) -> Verdict:
        """Run the test program once per CPU and version; `arguments` are its sys.argv[1:].

        Temporary failures (a timeout, a missing library) are not cached.
        """
        version = _version(package.distribution)
        if version is None:
            return Verdict(ok=False, why=f"{package.distribution} is not installed")
        key = f"{package.distribution} {version} {_here()} {_digest(package.code)}"
        known = self._read()
        if key in known:
            return known[key]
        verdict, lasting = _run(package, version, arguments)
        if lasting:
            self._write({**known, key: verdict})
        return verdict

    def _read(self) -> dict[str, Verdict]:
        try:
            content = json.loads(self._file.read_text(encoding="utf-8"))
            return {key: Verdict.model_validate(value) for key, value in content.items()}
        except OSError, ValueError, AttributeError:
            return {}

    def _write(self, verdicts: dict[str, Verdict]) -> None:
        self._file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        text = json.dumps({key: verdict.model_dump() for key, verdict in verdicts.items()})
        atomic_write(self._file, text, 0o600)


def _run(package: Package, version: str, arguments: Sequence[str]) -> tuple[Verdict, bool]:
    """Test the package in a subprocess; return the verdict and whether it can be cached."""
    named = f"{package.distribution} {version}"
    try:
        done = captured([sys.executable, "-c", package.code, *arguments], timeout=_SECONDS)
    except subprocess.TimeoutExpired:
        return Verdict(ok=False, why=f"{named} did not load within {_SECONDS} s"), False
    except OSError as error:
        return Verdict(ok=False, why=f"{named} could not be tried: {error.strerror}"), False
    if done.returncode == 0:
        return Verdict(ok=True, why=named), True
    if done.returncode < 0:
        name = signal.Signals(-done.returncode).name
        why = f"{named} dies of {name} on this processor"
        return Verdict(ok=False, why=why), name in {"SIGILL", "SIGSEGV", "SIGFPE", "SIGBUS"}
    cause = cause_in(done.stderr, 200) or "no reason given"
    return Verdict(ok=False, why=f"{named} cannot be loaded: {cause}"), False


def _version(distribution: str) -> str | None:
    try:
        return importlib.metadata.version(distribution)
    except importlib.metadata.PackageNotFoundError:
        return None


def _here() -> str:
    """Hash the CPU, interpreter and NumPy version, which compiled packages depend on."""
    try:
        lines = Path("/proc/cpuinfo").read_text(encoding="utf-8", errors="replace").splitlines()
    except OSError:
        lines = []
    # Read only the first processor: the others have the same features.
    cpu = [line for line in lines if line.split("\t")[0].strip() in _CPU_FIELDS]
    first = cpu[: len(_CPU_FIELDS)] or [platform.processor()]
    return _digest("\n".join([*first, platform.machine(), sys.version, str(_version("numpy"))]))


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]
