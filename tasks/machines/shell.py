"""Run commands on one machine from a flow's thread."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass

from clients.ssh.client import error_output, run_bounded
from fleet.errors import ConfigurationFailed
from fleet.host.ssh_logins import login
from fleet.models import Frozen, Machine
from fleet.remote_text import sanitize
from fleet.settings import Settings

_SECONDS = 60.0
_OUTPUT_LIMIT = 2**20


class CommandResult(Frozen):
    """A command's exit code and printable output; `cut` means the output was truncated."""

    exit_code: int
    stdout: str
    stderr: str
    cut: bool

    @property
    def failure(self) -> str:
        return sanitize(f"Exit code {self.exit_code}. {self.stderr}", 400)


@dataclass(frozen=True)
class Shell:
    """Runs commands over SSH. Raises SSH errors such as Unreachable and CommandInterrupted."""

    settings: Settings
    machine: Machine

    def run(
        self,
        argv: Sequence[str],
        *,
        seconds: float = _SECONDS,
        limit: int = _OUTPUT_LIMIT,
        as_root: bool = True,
    ) -> CommandResult:
        if as_root and login(self.settings, self.machine).user != "root":
            argv = ["sudo", "--non-interactive", *argv]
        ended = asyncio.run(
            run_bounded(self.settings, self.machine, list(argv), seconds=seconds, limit=limit)
        )
        return CommandResult(
            exit_code=ended.exit_code,
            stdout=error_output(ended.stdout.expandtabs()),
            stderr=error_output(ended.stderr.expandtabs()),
            cut=ended.cut,
        )

    def output(self, argv: Sequence[str], *, seconds: float = _SECONDS) -> str:
        """Run a command as root and return its output. Raises ConfigurationFailed on failure."""
        done = self.run(argv, seconds=seconds)
        if done.exit_code:
            raise ConfigurationFailed(f"{argv[0]} failed. {done.failure}")
        return done.stdout
