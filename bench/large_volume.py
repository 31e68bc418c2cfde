"""A volume with 200,000 small files in one folder: its backup's pause, and getting one file back.

The member's part runs on this computer, without SSH, and the repository is a folder. A process in
a task's cgroup appends to one of the files all the time. A hard link to that file rules out the
pause that only copies, so the same run also measures the pause with restic's whole pass.

"One file back" finds the file in the backup and restores it, in a new process. It omits the
command line's preview and Prefect. Needs root.
"""

import os
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from bench.figures import Figure
from fleet.backups import status, volume_status
from fleet.cluster.volumes import Volume
from tasks.backups.volumes.repository import VolumeRepository
from tasks.backups.volumes.transfer import Pause
from tests.support.backups import FolderWithoutSsh, create_cheap_repository, settings_below
from tests.support.cluster import ready_machine

FILES, RUNS = 200_000, 3
_GET_BACK = """import resource, sys
from pathlib import Path
from bench.large_volume import Site
from clients.backup_search import BackupSearch

site, path = Site(Path(sys.argv[1])), sys.argv[2]
usage = lambda: [resource.getrusage(x) for x in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
seconds = lambda: sum(each.ru_utime + each.ru_stime for each in usage())
began, memory = seconds(), usage()[0].ru_maxrss
backup = site.repository.choose(site.volume)
if sys.argv[3] == "lookup":
    BackupSearch(site.settings, site.repository, [backup]).one(path)
else:
    site.repository.contents(backup, path.rpartition("/")[0])
found = seconds()
if sys.argv[3] == "lookup":
    site.repository.restore(backup, site.folder, path)
print(found - began, seconds() - began, (usage()[0].ru_maxrss - memory) / 1024)"""


class Site:
    def __init__(self, top: Path) -> None:
        self.top, self.data, self.settings = top, top / "data", settings_below(top)
        self.volume = Volume(name="data", machine="a", origin="a", path=str(self.data))
        machine = ready_machine("a", "192.0.2.1", ())
        self.folder = FolderWithoutSsh(self.settings, machine, str(self.data))

    @property
    def repository(self) -> VolumeRepository:
        return VolumeRepository(self.settings)

    def pause_seconds(self) -> float:
        self.repository.save(self.volume, self.folder, pause=Pause(seconds=3600))
        return volume_status.read(self.settings)[self.volume.id].pause_seconds or 0


def measure(files: int = FILES, runs: int = RUNS) -> list[Figure]:
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as name:
        site = Site(Path(name))
        site.settings.home.mkdir()
        status.update(site.settings.home)
        create_cheap_repository(site.top / "repository")
        (site.data / "files").mkdir(parents=True)
        for number in range(files):
            (site.data / f"files/{number}").write_text(f"{number:9}\n")
        site.pause_seconds()
        return [*pause(site, files, runs), *one_file_back(site, files, runs)]


def pause(site: Site, files: int, runs: int) -> Iterator[Figure]:
    changing, link = site.data / "files/0", site.top / "link"
    with _writing(changing):
        copying = [(site.pause_seconds(), _find(site.data)) for _ in range(runs)]
        link.hardlink_to(changing)
        whole = site.pause_seconds()
    what, load = f"{files:,} files, one changing", f"load {os.getloadavg()[0]:.0f}"
    seconds, finds = zip(*copying, strict=True)
    yield Figure(f"{what}: the backup's pause", seconds, "s", "–", 2, load)
    yield Figure(f"{what}: the pause with restic's whole pass", (whole,), "s", "–", 2, load)
    yield Figure(f"{what}: `find`", finds, "s", "–", 2, load)
    yield Figure(f"{what}: pause / `find`", tuple(a / b for a, b in copying), "×", "≤ 2 ×")


def one_file_back(site: Site, files: int, runs: int) -> Iterator[Figure]:
    path, rows = f"files/{files // 2}", []
    for _ in range(runs):
        (site.data / path).unlink()
        found, restored, memory = _get_back(site, path, "lookup")
        bare = _bare_restore(site, path)
        rows.append((found, restored, bare, found / bare, restored / bare, memory))
    listed, _, listed_memory = _get_back(site, path, "listing")
    titles = (
        ("CPU to find it", "s", "–", f"by listing its folder: {listed:.1f} s"),
        ("CPU to find and restore it", "s", "–", ""),
        ("CPU of `restic restore --include`", "s", "–", ""),
        ("finding / restic", "×", "–", "the preview does this"),
        ("finding and restoring / restic", "×", "≤ 1.3 ×", ""),
        ("Muster's process grows by", "MiB", "flat", f"by listing: {listed_memory:.0f} MiB"),
    )
    for (title, unit, goal, note), samples in zip(titles, zip(*rows, strict=True), strict=True):
        yield Figure(f"one file back among {files:,}: {title}", samples, unit, goal, 2, note)


def _get_back(site: Site, path: str, method: str) -> Sequence[float]:
    printed = subprocess.check_output([sys.executable, "-c", _GET_BACK, site.top, path, method])
    return [float(each) for each in printed.split()]


def _bare_restore(site: Site, path: str) -> float:
    own, before = site.repository.own(site.volume.id).repository, os.times()
    command = ["restic", "--quiet", f"--repo={own.address}", f"--cache-dir={site.top}/cache"]
    command += ["restore", "latest", f"--target={site.top}/bare", f"--include={site.data}/{path}"]
    subprocess.run(command, env=os.environ | {"RESTIC_PASSWORD": own.password}, check=True)
    return sum(os.times()[2:4]) - sum(before[2:4])


def _find(folder: Path) -> float:
    began = time.perf_counter()
    subprocess.run(["find", folder], stdout=subprocess.DEVNULL, check=True)
    return time.perf_counter() - began


@contextmanager
def _writing(file: Path) -> Iterator[None]:
    root = Path("/sys/fs/cgroup")
    root = root / "freezer" if (root / "freezer").exists() else root
    (cgroup := root / f"nomad-{uuid.uuid4()}").mkdir()
    script = "import time\nwhile True:\n print(flush=True)\n time.sleep(0.2)"
    with (
        file.open("a") as stream,
        subprocess.Popen([sys.executable, "-c", script], stdout=stream) as writer,
    ):
        try:
            (cgroup / "cgroup.procs").write_text(str(writer.pid))
            yield
        finally:
            writer.kill()
            writer.wait()
            cgroup.rmdir()
