"""The PC's files and programs, and the incidents that Muster's health check reads."""

import fcntl
import os
import re
import subprocess
from pathlib import Path

ROOT = Path("/")
STATE, RUNTIME = "/var/lib/muster-rescue", "/run/muster-rescue"
_KEPT_INCIDENTS = 12


def path(name: str) -> Path:
    return ROOT / name.lstrip("/")


def read(name: str) -> str:
    """Empty if it cannot be read, like the carrier of a card that is down."""
    try:
        return path(name).read_text("utf-8", "surrogateescape")
    except OSError:
        return ""


def write(name: str, text: str) -> None:
    """Replace a file in a way that survives a power cut. An empty text removes it."""
    file = path(name)
    file.parent.mkdir(parents=True, exist_ok=True)
    if text:
        new = file.with_name(f".{file.name}~")
        with new.open("w", encoding="utf-8", errors="surrogateescape") as stream:
            print(text, end="", file=stream, flush=True)
            new.chmod(0o755 if text.startswith("#!") else 0o644)
            os.fsync(stream)
        new.replace(file)
    else:
        file.unlink(missing_ok=True)
    folder = os.open(file.parent, os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def run(*command: str, check: bool = False) -> str:
    """A program's output."""
    return subprocess.run(
        command, stdout=subprocess.PIPE, encoding="utf-8", errors="replace", check=check
    ).stdout


def metric(name: str, **labels: str) -> str:
    plain = {key: re.sub(r'[^ -~]|["\\]', " ", text)[:120] for key, text in labels.items()}
    return name + "{" + ",".join(f'{key}="{text}"' for key, text in plain.items()) + "} 1\n"


def report(kind: str, cause: str = "", detail: str = "", evidence: str = "") -> None:
    """Record an incident. It has no time, because the clock is often wrong just after a boot."""
    labels = {"kind": kind, "cause": cause, "detail": detail, "evidence": evidence}
    line = metric("muster_incident", id=os.urandom(3).hex(), **labels)
    with path(f"{STATE}/lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        lines = [*read(f"{STATE}/incidents.prom").splitlines(keepends=True), line]
        write(f"{STATE}/incidents.prom", "".join(lines[-_KEPT_INCIDENTS:]))
