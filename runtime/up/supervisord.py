"""supervisord, whose Python programs share the modules that it has imported.

Most of the control plane's memory and starting time goes to the same imports in each program. So
a forked child runs `python -m MODULE` without exec. To supervisord it is a child like any other.

This is Muster's only patch of supervisord. With it, an idle `up` needs 706 MiB instead of 875.
"""

import ctypes
import gc
import logging
import os
import signal
import sys
from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import NoReturn

from supervisor import supervisord

from fleet.base.processes.preload import Preloaded, run_as_main

SHARED = (
    "flows.runtime.warm_up",
    "prefect.cli",
    "prefect.workers.process",
    "fastapi",
    "uvicorn",
    "uvloop",
    "jinja2",
    "catalogue.submission",
    "clients.muster_api",
    "fleet.home.pki.authority",
    "tasks.models.local.vision",
    "tasks.models.own_models",
)
"""What several programs need. None may open a descriptor when it is imported."""
_OF_PREFECT = frozenset({"prefect", "engine", "worker"})


class SharingOptions(supervisord.ServerOptions):
    """supervisord makes its system calls through this class."""

    @cached_property
    def preloaded(self) -> Preloaded | None:
        if all(group.name != "prefect" for group in self.process_group_configs):
            return None  # only a laboratory's servers
        try:
            return Preloaded(SHARED)
        except Exception as error:  # the program that needs the module will report the cause
            self.logger.warn(f"each program imports its own modules: {type(error).__name__}")
            return None

    def fork(self) -> int:
        _ = self.preloaded  # only now, so that `up` does not wait for it to open the socket
        return super().fork()

    def execve(self, filename: str, argv: list[str], env: dict[str, str]) -> NoReturn:
        if self.preloaded is None or argv[:2] != [sys.executable, "-m"]:
            os.execve(filename, argv, env)  # noqa: S606
        _become(argv, env)
        self.preloaded.forget_if_changed()
        # Joins threads and runs `atexit`. SystemExit would unwind into supervisord's code.
        ctypes.pythonapi.Py_Exit(run_as_main(argv[2]))
        raise AssertionError("Py_Exit returned")


def _become(argv: Sequence[str], environment: Mapping[str, str]) -> None:
    """Take the state of a new interpreter. supervisord has already closed its descriptors."""
    gc.freeze()  # a collected socket of supervisord would close a descriptor that is in use again
    for number in signal.valid_signals():
        if callable(signal.getsignal(number)):
            signal.signal(number, signal.SIG_DFL)
    signal.signal(signal.SIGINT, signal.default_int_handler)
    os.environ.update(environment)
    sys.argv[:] = argv[2:]
    _show_command(argv)
    if environment["SUPERVISOR_PROCESS_NAME"] not in _OF_PREFECT:
        # Importing Prefect has configured these.
        logging.root.handlers.clear()
        for logger in map(logging.getLogger, ("uvicorn", "fastapi")):
            logger.handlers, logger.propagate = [], True
            logger.setLevel(logging.NOTSET)


def _show_command(argv: Sequence[str]) -> None:
    """Overwrite the command line that `ps` shows, as far as there is room."""
    fields = Path("/proc/self/stat").read_bytes().rpartition(b")")[2].split()
    start, end = map(int, fields[45:47])  # arg_start and arg_end in proc(5)
    if (room := end - start) > 0:
        words = b"\0".join(map(os.fsencode, argv))
        ctypes.memmove(start, words[: room - 1].ljust(room, b"\0"), room)


def main() -> None:
    """Run supervisord. Exits if it no longer has the methods that SharingOptions overrides."""
    if missing := {"fork", "execve"} - set(dir(supervisord.ServerOptions)):
        sys.exit(f"Muster's patch does not fit this supervisord, which lacks {sorted(missing)}.")
    supervisord.ServerOptions = SharingOptions
    supervisord.main()


if __name__ == "__main__":
    main()
