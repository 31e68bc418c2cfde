"""What an update does to any kind of installation. Every method can be repeated."""

import json
import os
import re
import signal
import time
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, suppress
from pathlib import Path
from typing import Any

from standalone.base.errors import DeadlineExceeded, SetupFailed
from standalone.base.failure_output import cause_in
from standalone.base.polling import attempts
from standalone.base.programs import in_session, run_checked
from standalone.updater.state import OWN_COMMAND, Offer, Plan, Workplace

_COMMAND_SECONDS = 3600.0
_GRACE_SECONDS = 15.0


class Installation(ABC):
    """Methods raise MusterError or OSError."""

    def __init__(self, place: Workplace, folder: Path, plan: Plan) -> None:
        self.place, self.folder, self.plan = place, folder, plan
        self.product, self.venv, self.home = Path(plan.product), Path(plan.venv), Path(plan.home)
        self.offer = Offer.of(json.loads((folder / "offer.json").read_bytes()))
        self.cache = folder / "cache"
        """For uv, whose own cache would stay damaged after a power cut."""
        self.as_muster: dict[str, Any] = {}
        self.musters_variables: dict[str, str] = {}

    @abstractmethod
    def prepare(self) -> None:
        """Copy the present code aside and get the new one ready, while Muster still runs."""

    @abstractmethod
    def stopped(self) -> AbstractContextManager[None]:
        """Stop Muster, without the help of its code."""

    def confirm(self) -> None:  # noqa: B027 - only a clone has the owner's work in it
        """Take in what the owner has changed since `prepare`, or raise if it would be lost."""

    @abstractmethod
    def install(self) -> None:
        """Put the new code in place."""

    @abstractmethod
    def check(self) -> None:
        """Start the new version, which migrates the data. Raises unless it is healthy."""

    @abstractmethod
    def restore(self) -> None:
        """Put the old code back."""

    @abstractmethod
    def start(self) -> None:
        """Let the version that is in place serve."""

    def ask_muster(self, *words: str, seconds: float = _COMMAND_SECONDS) -> None:
        """Have the version that is in place work on the data, as the home's user."""
        command = [self.venv / "bin/python", "-P", "-m", "cli.self_update", *words]
        variables = self.musters_variables | {"PYTHONPATH": str(self.product)}
        self.run(command, variables, seconds=seconds, **self.as_muster)

    def run(
        self,
        command: Sequence[str | Path],
        environment: Mapping[str, str] | None = None,
        *,
        watch: Callable[[], object] = lambda: None,
        seconds: float = _COMMAND_SECONDS,
        **options: Any,
    ) -> None:
        """Run a command, with its output in the log. `watch` may raise to end it."""
        own = {OWN_COMMAND: "1", "UV_CACHE_DIR": str(self.cache)}
        variables = {**os.environ, **self.plan.environment, **own, **(environment or {})}
        with self.place.log.open("ab") as log:
            start = log.tell()
            with in_session(
                command,
                stdout=log,
                stderr=log,
                cwd=self.plan.up_folder if os.path.isdir(self.plan.up_folder) else "/",
                env=variables,
                # It inherits the lock, so that no other updater starts if it outlives this one.
                close_fds=self.place.is_node,
                **options,
            ) as process:
                for _ in polling(f"{Path(command[0]).name} to end", seconds):
                    if process.poll() is not None:
                        break
                    watch()
        if process.returncode:
            output = self.place.log.read_bytes()[start:].decode(errors="replace")
            cause = cause_in(re.split(r"(?m)^(?:✗ |fatal: )", output)[-1], 800)
            raise SetupFailed(cause or f"{command[0]} ended with {process.returncode}.")

    def sync(self) -> None:
        """The journal must not get ahead of the files."""
        folders = [self.folder, self.product, self.venv, self.home]
        run_checked(["sync", "--file-system", *map(str, folders)], "The disk cannot be written")

    def end_leftovers(self) -> None:
        """End the processes that carry the home's mark (fleet/base/processes/marked.py)."""
        began, asked = time.monotonic(), set[int]()
        for _ in polling("Muster's processes to end", 120):
            if not (left := set(_marked(os.fsencode(f"MUSTER_MARK_HOME={self.home}")))):
                return
            is_late = time.monotonic() > began + _GRACE_SECONDS
            for pid in left if is_late else left - asked:
                with suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL if is_late else signal.SIGTERM)
            asked |= left


def polling(what: str, seconds: float) -> Iterator[None]:
    """Yield at growing intervals. Raises DeadlineExceeded unless the caller stops in time."""
    yield from attempts(seconds, pause=0.5)
    raise DeadlineExceeded(f"Waited {seconds:.0f} s for {what}.")


def _marked(mark: bytes) -> Iterator[int]:
    for pid in map(int, filter(str.isdecimal, os.listdir("/proc"))):
        with suppress(OSError):
            variables = Path(f"/proc/{pid}/environ").read_bytes().split(b"\0")
            if mark in variables and pid != os.getpid():
                yield pid
