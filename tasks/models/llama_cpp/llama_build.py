"""One build of llama.cpp, from source download to working binaries.

ninja resumes an interrupted build; with make, the build starts over, because make cannot recognise
half-written objects.
"""

import json
import os
import re
import shutil
import tarfile
import time
from collections.abc import Sequence
from datetime import UTC, datetime
from hashlib import sha256
from pathlib import Path
from typing import Literal, TextIO

import psutil

from clients.model_hub import Location
from fleet.base.checksums import sha256_of
from fleet.base.frozen import Frozen
from fleet.models.toolchain import Toolchain, jobs
from standalone.base.atomic_files import atomic_write, sync_paths
from standalone.base.errors import SetupFailed
from standalone.base.failure_output import cause_in
from tasks.base.cache import Progress, require_room
from tasks.base.commands import follow, output_of
from tasks.base.file_download import download_file
from tasks.base.pip_download import Distribution, DownloadFailed, HashMismatch, download, is_managed
from tasks.models.llama_cpp.llama_recipe import PROGRAMS, Recipe

_NINJA = re.compile(r"\[(?P<done>\d+)/(?P<all>\d+)\]")
_MAKE = re.compile(r"\[\s*(?P<percent>\d+)%\]")
_BUILD_SECONDS = 3 * 3600.0
_CONFIGURE_SECONDS = 600.0
_CHECK_SECONDS = 60.0
_ROOM = 1500 << 20
_LAST_LINES = 500  # other compilers go on after the first error
# A build may take long, so everything else on this host has priority.
# Its session needs that too: Linux may share the CPU equally among sessions (autogroup, sched(7)).
_NICE = ("sh", "-c", 'echo 19 2> /dev/null > /proc/self/autogroup; exec nice -n 19 "$@"', "sh")
_IDLE_DISK = ("ionice", "-c", "3")


class BuildStatus(Frozen):
    """The state of the newest build; `since` is in UTC, `pid` is the builder's."""

    state: Literal["building", "done", "failed"]
    what: str
    percent: int | None
    since: datetime
    key: str
    pid: int


def parse_percent(line: str) -> int | None:
    """A build's progress in per cent, from a line of ninja (`[3/213] …`) or make (`[ 42%] …`)."""
    if match := _NINJA.match(line):
        return int(match["done"]) * 100 // max(1, int(match["all"]))
    if match := _MAKE.match(line):
        return int(match["percent"])
    return None


class Build:
    """One llama.cpp build. The caller must hold the build lock."""

    def __init__(
        self,
        root: Path,
        engine: Distribution,
        recipe: Recipe,
        tools: Toolchain,
        progress: Progress,
        lock: int,
    ) -> None:
        self._engine, self._recipe, self._tools, self._lock = engine, recipe, tools, lock
        self._progress, self._since = progress, datetime.now(UTC)
        self._target, self._work = root / recipe.key, root / f"{recipe.key}.work"
        self._log, self._status = root / "build.log", root / "build.json"
        self._told: tuple[str, int | None] | None = None

    def run(self) -> None:
        began = time.monotonic()
        require_room(self._work.parent, "building llama.cpp", _ROOM)
        self._work.mkdir(parents=True, exist_ok=True)
        try:
            with self._log.open("w", encoding="utf-8") as log:
                source = self._sources()
                folder = self._build_folder()
                self._configure(source, folder, log)
                self._compile(folder, log)
            self._publish(folder / "bin", time.monotonic() - began)
        except BaseException as error:
            self._write("failed", f"{type(error).__name__}", None)
            raise
        self._write("done", f"built in {time.monotonic() - began:.0f} s", 100)
        # Also leftovers of builds with an older compiler; the lock covers them too.
        for work in self._target.parent.glob("*.work"):
            shutil.rmtree(work, ignore_errors=True)

    def _sources(self) -> Path:
        """Unpack the sources; the folder is renamed into place only when complete."""
        source = self._work / "source"
        if not source.exists():
            incoming = self._work / "incoming"
            shutil.rmtree(incoming, ignore_errors=True)
            archive = self._download(incoming)
            self._tell("unpacking the sources of llama.cpp", None)
            with tarfile.open(archive) as tar:
                tar.extractall(incoming / "tree", filter="data")
            next((incoming / "tree").iterdir()).replace(source)
            shutil.rmtree(incoming)
        return source / "llama.cpp"

    def _download(self, folder: Path) -> Path:
        """A host with its own index or proxy for pip gets its packages only from there."""
        engine, archive = self._engine, folder / "sources.tar.gz"
        try:
            return download(engine, folder, self._tell)
        except DownloadFailed as error:
            if not engine.fallback_url or is_managed():
                raise
            source, what = Location(url=engine.fallback_url), str(engine)
            try:
                download_file(
                    source, archive, self._tell, what=what, sha256=engine.sha256, size=engine.size
                )
            except (DownloadFailed, HashMismatch) as second:
                raise type(second)(
                    f"{error.detail}\nIts second source failed too: {second.detail}",
                    remedy=f"{error.remedy} If this version is gone, update Muster.",
                ) from second
        return archive

    def _build_folder(self) -> Path:
        if self._tools.generator == "Ninja":
            return self._work / "build"
        folder = self._work / "build-make"
        shutil.rmtree(folder, ignore_errors=True)
        return folder

    def _configure(self, source: Path, folder: Path, log: TextIO) -> None:
        tools = self._tools
        command = [
            tools.cmake,
            "-S",
            str(source),
            "-B",
            str(folder),
            "-G",
            tools.generator,
            *self._recipe.options,
            f"-DCMAKE_C_COMPILER={tools.cc}",
            f"-DCMAKE_CXX_COMPILER={tools.cxx}",
        ]
        self._tell("configuring llama.cpp", None)
        self._run(command, folder, log, _CONFIGURE_SECONDS)

    def _compile(self, folder: Path, log: TextIO) -> None:
        cpus = len(os.sched_getaffinity(0))
        count = jobs(cpus, psutil.virtual_memory().available)
        command = [
            self._tools.cmake,
            "--build",
            str(folder),
            "--parallel",
            str(count),
            "--target",
            *PROGRAMS,
        ]
        self._tell("building llama.cpp", 0)
        self._run(command, folder, log, _BUILD_SECONDS)

    def _run(self, command: Sequence[str], folder: Path, log: TextIO, timeout: float) -> None:
        """Run a step of the build. Raises SetupFailed with the end of its output.

        After a failure the next build starts with an empty folder.
        """
        last: list[str] = []

        def on_line(line: str) -> None:
            log.write(line + "\n")
            last.append(line)
            del last[:-_LAST_LINES]
            if (percent := parse_percent(line)) is not None:
                self._tell("building llama.cpp", percent)

        idle_disk = _IDLE_DISK if shutil.which("ionice") else ()
        # The command inherits the lock, so that no other build starts while a killed build's
        # compiler runs.
        status = follow(
            [*idle_disk, *_NICE, *command],
            what="The build of llama.cpp",
            timeout=timeout,
            on_line=on_line,
            keep_open=(self._lock,),
        )
        if status != 0:
            shutil.rmtree(folder, ignore_errors=True)
            raise SetupFailed(
                "llama.cpp could not be built:\n" + cause_in("\n".join(last), 800),
                remedy=f"The whole log is {self._log}.",
            )

    def _publish(self, built: Path, seconds: float) -> None:
        """Test the built server on this host, then move the binaries into place."""
        new = self._work / "new"
        shutil.rmtree(new, ignore_errors=True)
        (new / "bin").mkdir(parents=True)
        for file in (*(built / name for name in PROGRAMS), *sorted(built.glob("*.so"))):
            shutil.copy2(file, new / "bin")
        sync_paths(*(new / "bin").iterdir())  # otherwise a power cut could leave empty files
        command = [str(new / "bin" / PROGRAMS[0]), "--version"]
        status, lines = output_of(command, what="llama-server --version", timeout=_CHECK_SECONDS)
        if status != 0:
            raise SetupFailed(
                f"The new llama-server does not run on this host (status {status}). "
                + cause_in("\n".join(lines)),
                remedy=f"The log of the build is {self._log}.",
            )
        manifest = self._recipe.model_dump(mode="json") | {
            "engine": str(self._engine),
            "programs": list(PROGRAMS),
            "seconds": round(seconds),
            "sha256": _hash_of(new / "bin"),
            "says": lines,
        }
        atomic_write(new / "manifest.json", json.dumps(manifest, indent=2) + "\n")
        shutil.rmtree(self._target, ignore_errors=True)
        new.replace(self._target)

    def _tell(self, what: str, percent: int | None) -> None:
        if (what, percent) != self._told:
            self._told = (what, percent)
            self._write("building", what, percent)
            self._progress(what, percent)

    def _write(
        self, state: Literal["building", "done", "failed"], what: str, percent: int | None
    ) -> None:
        status = BuildStatus(
            state=state,
            what=what,
            percent=percent,
            since=self._since,
            key=self._recipe.key,
            pid=os.getpid(),
        )
        atomic_write(self._status, status.model_dump_json(indent=2) + "\n")


def _hash_of(folder: Path) -> str:
    """Hash all files in a folder, equivalent to `sha256sum * | sha256sum`."""
    lines = (f"{sha256_of(file)}  {file.name}\n" for file in sorted(folder.iterdir()))
    return sha256("".join(lines).encode()).hexdigest()
