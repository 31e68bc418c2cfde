"""`muster job cp` beside plain rsync: one file of random bytes, in and out of an application.

Both use the same SSH options and folders, and take turns at going first. Muster's time includes its
start. Memory is the peak of the summed RSS of the command's processes on this host. With
`MUSTER_TEST_STAND=<home>` it uses the `up --lab 2` that runs in that home. It needs 6 GB of disk.
"""

import os
import shlex
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from threading import Event, Thread

import psutil

from bench.figures import Figure
from clients.ssh.application_files import volume_of
from fleet.machines.ssh_options import ssh_command
from runtime.lab_access import with_ssh_proxy
from tests.support.compose_lab import ComposeLab, compose_lab
from tests.support.page_stand import attached_stand, started_stand

RUNS = 3
MEGABYTES = (200, 2000)
_NAME = "copies"
_FILE = """\
services:
  idle: {image: busybox, command: sleep 86400, init: true, volumes: [./data:/data]}
"""


def measure() -> list[Figure]:
    running = os.environ.get("MUSTER_TEST_STAND")
    with (
        attached_stand(Path(running)) if running else started_stand() as stand,
        tempfile.TemporaryDirectory(dir=stand.settings.home.parent) as folder,
    ):
        (lab := compose_lab(stand)).deploy(_NAME, _FILE)
        try:
            lab.muster("job", "cp", f"{_NAME}:/data/", folder)  # installs rsync
            return [each for size in MEGABYTES for each in _compare(lab, Path(folder), size)]
        finally:
            lab.muster("job", "remove", _NAME, "--delete-data", "--yes")


def _compare(lab: ComposeLab, folder: Path, megabytes: int) -> Iterator[Figure]:
    stand, film, back = lab.stand, f"{folder}/film", f"{folder}/back"
    with open(film, "wb") as file:
        file.writelines(os.urandom(10**6) for _ in range(megabytes))
    *ssh, _, address = ssh_command(with_ssh_proxy(stand.settings), stand.machine(lab.client))
    stored = f"{volume_of(stand.settings, _NAME).path}/files/data/film"
    programs = {
        "`job cp`": ([str(stand.launcher), "job", "cp"], f"{_NAME}:/data/film"),
        "rsync": (["rsync", "-a", "--partial", f"--rsh={shlex.join(ssh)}"], f"{address}:{stored}"),
    }
    runs = dict[tuple[str, str], list[tuple[float, float]]]()
    for number in range(RUNS):
        for name, (command, remote) in sorted(programs.items(), reverse=bool(number % 2)):
            for way, paths in {"in": (film, remote), "out": (remote, back)}.items():
                runs.setdefault((name, way), []).append(
                    _run([*command, *paths], stand._environment)
                )
            assert megabytes * 10**6 == os.path.getsize(back)
            os.unlink(back)
            lab.shell(shlex.join(["rm", stored]))
    for way in "in", "out":
        note, times = f"{megabytes / 1000:g} GB {way}", []
        for name in programs:
            seconds, memory = zip(*runs[name, way], strict=True)
            times.append(seconds)
            yield Figure(name, seconds, "s", "–", 1, note)
            yield Figure(f"{name}: memory", memory, "MB", "–", 0, note)
        ratios = tuple(ours / theirs for ours, theirs in zip(*times, strict=True))
        yield Figure("`job cp` / rsync", ratios, "×", "≤ 1.2 ×", 2, note)


def _run(command: list[str], environment: dict[str, str]) -> tuple[float, float]:
    """Its seconds, and its peak memory in MB."""
    os.sync()
    sizes, ended, began = [0], Event(), time.perf_counter()
    process = psutil.Popen(command, env=environment, stderr=subprocess.PIPE)

    def sample() -> None:
        while not ended.wait(0.25):
            with suppress(psutil.Error):
                family = [process, *process.children(recursive=True)]
                sizes.append(sum(each.memory_info().rss for each in family))

    Thread(target=sample, daemon=True).start()
    errors = process.communicate()[1]
    ended.set()
    assert not process.returncode, errors
    return time.perf_counter() - began, max(sizes) / 1e6
