"""Install and run restic on the machine."""

import json
import os
import re
import select
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from .link import Failed, Link, Message
from .relay import Relay

_TICK_SECONDS = 0.5


def ensure_installed(link: Link) -> None:
    if shutil.which("restic"):
        return
    link.ask("progress", text="installing restic")
    apt = "DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300"
    install = f"{apt} install --no-install-recommends --no-remove restic"
    # Not a pipe, which would kill dpkg if the backup is interrupted.
    with tempfile.TemporaryFile("w+", errors="replace") as output:
        command = ["sh", "-c", f"{install} || {{ {apt} update; {install}; }}"]
        if subprocess.call(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output):
            output.seek(0)
            cause = output.read().strip().rpartition("\n")[2]
            raise Failed(f"restic could not be installed: {cause}", "install")
    link.ask("progress", text="")


def literal(path: str) -> str:
    """The pattern that matches only this path."""
    return re.sub(r"([\\\[\]*?])", r"\\\1", path)


@dataclass(frozen=True)
class Restic:
    relay: Relay
    password: str
    cache: Path

    def run(
        self,
        arguments: Sequence[str],
        watch: Callable[[Message], None] = lambda _: None,
        wrapper: Sequence[str] = (),
    ) -> tuple[int, list[str]]:
        """Return the exit code and the errors. `watch` often gets the status, and may raise."""
        environment = {
            "PATH": os.environ["PATH"],
            "TZ": "UTC",
            "RESTIC_REPOSITORY": self.relay.address,
            "RESTIC_PASSWORD": self.password,
            "RESTIC_CACHE_DIR": str(self.cache),
            "RESTIC_PROGRESS_FPS": "1",
        }
        command = ["setpriv", "--pdeathsig=KILL", *wrapper, "restic", "--option=rest.connections=2"]
        with (
            tempfile.TemporaryFile("w+", errors="surrogateescape", newline="\n") as errors,
            subprocess.Popen(
                [*command, "--cleanup-cache", *arguments],
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=errors,
                bufsize=0,
            ) as process,
        ):
            try:
                _follow(process, watch)
            finally:
                process.kill()
            errors.seek(0)
            return process.returncode, [_text(line.strip()) for line in errors if line.strip()]


def _follow(process: "subprocess.Popen[bytes]", watch: Callable[[Message], None]) -> None:
    status: Message = {}
    while process.stdout:
        if select.select([process.stdout], [], [], _TICK_SECONDS)[0]:
            if not (line := process.stdout.readline()):
                break
            if line.startswith(b'{"message_type":"status"'):
                status = json.loads(line)
        watch(status)
    process.wait()


def _text(line: str) -> str:
    """An error that restic may have printed as JSON. 0.14 gives only the number of an OS error."""
    try:
        found = json.loads(line)
        error = found.get("error", found)
        return error.get("message") or f"{found['item']}: {os.strerror(error['Err'])}"
    except (ValueError, KeyError, TypeError, AttributeError):
        return line
