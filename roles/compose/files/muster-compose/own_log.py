"""Write the task's output where Nomad reads it. Nomad's log collector would cost 28 MiB."""

import os
import stat
from contextlib import suppress
from pathlib import Path

_STREAMS = {1: "stdout", 2: "stderr"}


def keep(folder: Path, task: str, most_bytes: int = 5 << 20) -> None:
    """Give a new file to each stream that has none, or a full one."""
    if not os.environ.get("MUSTER_WRITES_LOG"):  # an earlier release's job has the collector
        return
    for descriptor, stream in _STREAMS.items():
        facts = os.fstat(descriptor)
        if facts.st_size > most_bytes or not stat.S_ISREG(facts.st_mode):
            with suppress(OSError):  # a full disk must not end the task
                _begin_file(descriptor, folder, f"{task}.{stream}")


def _begin_file(descriptor: int, folder: Path, name: str) -> None:
    last = max((int(each.suffix[1:]) for each in folder.glob(f"{name}.[0-9]*")), default=-1)
    with (folder / f"{name}.{last + 1}").open("ab") as file:
        os.dup2(file.fileno(), descriptor)
    (folder / f"{name}.{last - 1}").unlink(missing_ok=True)
