"""Measure a volume's second backup beside bare restic on its machine.

Both store over SFTP on a second laboratory machine, in copies of one repository. Before each run,
1 % of the files get new random content. A process in a task's cgroup writes all the time, so each
backup has a pause. Muster's time omits its query to Nomad, and neither deletes old backups.
"""

import os
import subprocess
import tempfile
import time
import tracemalloc
import uuid
from collections.abc import Callable
from functools import partial
from pathlib import Path

from bench.figures import Figure
from fleet.backups import volume_status
from fleet.cluster.volumes import Volume
from lab.machine import console_command
from lab.proxy_process import ensure_proxy
from tasks.backups import setup
from tasks.backups.save_volumes import store
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.cluster import Cluster, cluster_of
from tests.support.volume_machines import register

RUNS = 3
FILE_BYTES = 100_000
_WRITE = f"""import os, random, sys
folder, files, changed = sys.argv[1], *map(int, sys.argv[2:])
for n in random.sample(range(files), changed):
    os.makedirs(f"{{folder}}/{{n // 100}}", exist_ok=True)
    with open(f"{{folder}}/{{n // 100}}/{{n}}", "wb") as file:
        file.write(os.urandom({FILE_BYTES}))"""
_JOB = """cd /sys/fs/cgroup; [ ! -d freezer ] || cd freezer; mkdir nomad-$2
setsid sh -c 'while sleep 0.5; do echo; done' >$1/log 2>&1 </dev/null &
echo $! >nomad-$2/cgroup.procs"""
_MEMORY = "while read -t 0.1; [ $? -gt 128 ]; do echo $(ps -C restic,python3 -o rss=); done"


def measure() -> list[Figure]:
    with (
        tempfile.TemporaryDirectory(prefix="muster-bench-") as name,
        cluster_of(Path(name, "home")) as lab,
    ):
        lab.boot("a", "b")
        register(lab)
        ensure_proxy(lab.settings)
        repository = setup.on_machine(lab.settings, lab.machines["b"])
        lab.play(setup.PLAYBOOK, only=["b"])
        setup.adopt(lab.settings, repository)
        assert repository.sftp
        login = "cd /root/.ssh; umask 77; echo StrictHostKeyChecking accept-new >config"
        _shell(lab, "a", f'{login}; echo "$1" >id_ed25519', repository.sftp.private_key)
        return [*_compare(lab, 2_000), *_compare(lab, 20_000)]


def _compare(lab: Cluster, files: int) -> list[Figure]:
    volume = Volume(name=f"v{files}", machine="a", origin="a", path=f"/srv/v{files}")
    folder = RemoteFolder(lab.settings, lab.machines["a"], volume.path)
    write = partial(_shell, lab, "a", 'python3 -c "$@"; sync -f $2', _WRITE, volume.path, files)

    def muster() -> None:
        store(lab.settings, volume, folder)

    write(files)
    muster()
    _shell(lab, "a", _JOB, volume.path, uuid.uuid4())
    restic, quick = (_peer(lab, volume, has_quick_key=each) for each in (False, True))
    write(files // 100)
    (ours, control), (theirs, _) = _memory(lab, muster), _memory(lab, restic)
    quick()  # fills its cache, as the others have
    rows = []
    for _ in range(RUNS):
        write(files // 100)
        before, seconds = _wire_bytes(lab), _timed(muster)
        wire = 100 * (_wire_bytes(lab) - before) / (files * FILE_BYTES)
        pause = volume_status.read(lab.settings)[volume.id].pause_seconds
        bare = _timed(restic)
        rows.append((seconds, bare, seconds / bare, seconds / _timed(quick), wire, pause))
    size = f"{files * FILE_BYTES / 1e9:g} GB in {files:,} files"
    titles = (
        ("second backup", "s", "–"),
        ("bare `restic backup`", "s", "–"),
        ("Muster / restic", "×", "≤ 1.5 ×" if files == 20_000 else "–"),
        ("Muster / restic with Muster's quick key", "×", "–"),
        ("bytes on the member's wire", "%", "≤ 3 %"),
        ("pause", "s", "≤ 5 s"),
    )
    note = f"bare restic {theirs:.0f} MB; Muster's own process allocates {control:.0f} MB"
    return [
        Figure(f"{size}: {what}", samples, unit, goal, note=f"load {os.getloadavg()[0]:.0f}")
        for (what, unit, goal), samples in zip(titles, zip(*rows, strict=True), strict=True)
    ] + [Figure(f"{size}: peak memory on the member", (ours,), "MB", "–", 0, note)]


def _peer(lab: Cluster, volume: Volume, *, has_quick_key: bool) -> Callable[[], object]:
    """A bare backup to a copy of the volume's repository."""
    own = VolumeRepository(lab.settings).own(volume.id).repository
    path, copy = own.address.split(":")[2], f"/repositories/{uuid.uuid4().hex}"
    _shell(lab, "b", f"cd /var/lib/muster-backups; cp --archive --link .{path} .{copy}")
    address = f"sftp:muster-backup@{lab.machines['b'].address}:{copy}"
    restic = f"RESTIC_PASSWORD={own.password} restic -q -r {address} --cache-dir=/var/cache{copy}"
    if not has_quick_key:
        _shell(lab, "a", f"echo {own.password} | {restic} key passwd")
    return partial(_shell, lab, "a", f"{restic} backup --host=a {volume.path}")


def _memory(lab: Cluster, work: Callable[[], object]) -> tuple[float, float]:
    """The peak MB of restic and Python on the member, and of this process's allocations."""
    command = console_command(lab.settings, "a", ["bash", "-c", _MEMORY])
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as sampler:
        tracemalloc.start()
        try:
            work()
        finally:
            own = tracemalloc.get_traced_memory()[1]
            tracemalloc.stop()
            samples = sampler.communicate(b"\n")[0].splitlines()
    return max(sum(map(int, each.split())) for each in samples) * 1024 / 1e6, own / 1e6


def _wire_bytes(lab: Cluster) -> int:
    counters = _shell(lab, "a", "grep eth0 /proc/net/dev").partition(":")[2].split()
    return int(counters[0]) + int(counters[8])


def _timed(work: Callable[[], object]) -> float:
    began = time.perf_counter()
    work()
    return time.perf_counter() - began


def _shell(lab: Cluster, name: str, script: str, *arguments: object) -> str:
    words = ["sh", "-ec", script, "sh", *map(str, arguments)]
    return subprocess.check_output(console_command(lab.settings, name, words), text=True)
