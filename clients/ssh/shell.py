"""Run commands on one machine, from a thread without an event loop.

The catalogue imports this module, so its slow imports wait for the first command.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

from standalone.base.errors import ConfigurationFailed
from standalone.base.failure_output import cause_in

if TYPE_CHECKING:
    from fleet.home.settings import Settings
    from fleet.machines.records import Machine

SECONDS = 60.0
OUTPUT_LIMIT = 2**20


@dataclass(frozen=True)
class CommandResult:
    """A command's exit code and printable output; `cut` means the output was truncated."""

    exit_code: int
    stdout: str
    stderr: str
    cut: bool

    @property
    def failure(self) -> str:
        return f"Exit code {self.exit_code}. {cause_in(self.stderr, 380)}".strip()


@dataclass(frozen=True)
class Shell:
    """Runs commands over SSH. Raises SSH errors such as Unreachable and CommandInterrupted.

    In a preview somebody is waiting, so a machine that is known to be down is not tried. With
    `persist`, the connection stays open for later commands, until it has been idle for a minute.
    Only flows ask for that: a connection ends with the service that opened it.
    """

    settings: Settings
    machine: Machine
    is_preview: bool = False
    persist: bool = False

    @property
    def user(self) -> str:
        """The account that Muster logs in with."""
        from fleet.machines.ssh_logins import login  # noqa: PLC0415

        return login(self.settings, self.machine).user

    @property
    def is_skipped(self) -> bool:
        return self.is_preview and self.machine.health.status in {"off", "offline"}

    def run(
        self,
        argv: Sequence[str],
        *,
        seconds: float = SECONDS,
        limit: int = OUTPUT_LIMIT,
        as_root: bool = True,
    ) -> CommandResult:
        import asyncio  # noqa: PLC0415

        from clients.ssh.client import error_output, run_bounded  # noqa: PLC0415
        from fleet.machines.ssh_options import unreachable  # noqa: PLC0415

        if self.is_skipped:
            raise unreachable(self.machine, f"it is {self.machine.health.status}")
        if as_root and self.user != "root":
            argv = ["sudo", "--non-interactive", *argv]
        run = partial(run_bounded, self.settings, self.machine, persist=self.persist)
        ended = asyncio.run(run(list(argv), seconds=seconds, limit=limit))
        return CommandResult(
            exit_code=ended.exit_code,
            stdout=error_output(ended.stdout.expandtabs()),
            stderr=error_output(ended.stderr.expandtabs()),
            cut=ended.cut,
        )

    def output(self, argv: Sequence[str], *, seconds: float = SECONDS) -> str:
        """Run a command as root and return its output. Raises ConfigurationFailed on failure."""
        done = self.run(argv, seconds=seconds)
        if done.exit_code:
            raise ConfigurationFailed(f"{argv[0]} failed. {done.failure}")
        return done.stdout
