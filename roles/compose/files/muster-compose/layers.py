"""What containers write outside of their mounts. Docker deletes that with the container."""

import os
import re
import shutil
import stat
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from pathlib import Path
from posixpath import basename, dirname
from typing import Any

import engine
from merge import is_inside
from mounts import uses

_MOST_FILES, _MOST_DATABASES = 50_000, 10
# SQLite, bbolt and DuckDB. The sizes of their files are multiples of a sector.
_HEADERS = re.compile(rb"SQLite format 3\0|.{16}\xed\xda\x0c\xed|.{8}DUCK", re.DOTALL)
_SECTOR = 512
# PostgreSQL, MySQL and MariaDB, and MongoDB have such a file in their folder.
_MARKERS = {"PG_VERSION", "ibdata1", "WiredTiger.wt"}
_DISPOSABLE = re.compile(
    r"(?i)/(tmp|run|var/(tmp|log|lib/(apt|dnf|dpkg|rpm|yum)))/"
    r"|.*/(\.?caches?|\.(mozilla|npm|pki)|chromium|google-chrome|node_modules|site-packages)/"
)
_DELETED = 2


def databases(name: str) -> list[dict[str, str]]:
    """The databases in the layers of an application's containers."""
    found = {
        (_service(each), path)
        for each in engine.containers(f"muster-{name}")
        for path in databases_in(_written(each))
    }
    return [{"service": service, "path": path} for service, path in sorted(found)]


def databases_in(files: Iterator[tuple[str, Path]]) -> list[str]:
    """The container paths of the databases among `files`, found by name or by their first bytes.

    Each file is a pair of its path in the container and its path on the machine.
    """
    found = set[str]()
    for path, file in islice(files, _MOST_FILES):
        if _DISPOSABLE.match(path):
            continue
        if basename(path) in _MARKERS:
            found.add(dirname(path))
        elif path.endswith(".mv.db") or _HEADERS.match(_header(file)):  # the former is H2's
            found.add(path)
    outermost = (x for x in found if not any(is_inside(x, other) for other in found - {x}))
    return sorted(outermost)[:_MOST_DATABASES]


def _written(container: Any) -> Iterator[tuple[str, Path]]:
    """Yield each file of a container's layer, by its paths in the container and on the machine.

    With overlayfs, the layer is a folder. Other drivers must compare it with the image.
    """
    if upper := ((container.get("GraphDriver") or {}).get("Data") or {}).get("UpperDir"):
        for folder, _, names in os.walk(upper):
            yield from ((f"{folder.removeprefix(upper)}/{x}", Path(folder, x)) for x in names)
    elif pid := container["State"]["Pid"]:
        yield from ((x, Path(f"/proc/{pid}/root{x}")) for x in _changed(container))


def _changed(container: Any) -> list[str]:
    changes = engine.call(f"GET /containers/{container['Id']}/changes") or ()
    return [each["Path"] for each in changes if each["Kind"] != _DELETED]


def _header(file: Path) -> bytes:
    with suppress(OSError):
        found = file.lstat()
        if stat.S_ISREG(found.st_mode) and found.st_size and not found.st_size % _SECTOR:
            with open(os.open(file, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as opened:
                return opened.read(20)
    return b""


def fill_new_mounts(folder: Path, compose: Any, containers: list[Any]) -> None:
    """Copy what a stopped container has written at a path into the empty folder that hides it now.

    Raises Failed, so that the container stays until its files are safe.
    """
    for container in containers:
        mounted = [each["Destination"] for each in container["Mounts"]]
        mounted += container["HostConfig"].get("Tmpfs") or ()
        for use in uses(compose):
            is_own = use.service == _service(container) and use.is_writable
            if not (is_own and use.path.startswith(("files/", "volumes/"))):
                continue
            place = folder / use.path
            is_new = not any(is_inside(use.target, each) for each in mounted)
            if not (is_new and place.is_dir()) or place.is_symlink() or any(place.iterdir()):
                continue
            if any(x.startswith(f"{use.target}/") for x in _changed(container)):
                _copy(container["Id"], use.target, mounted, folder / ".layer", place)


def _copy(container: str, path: str, mounted: list[str], work: Path, place: Path) -> None:
    """Copy a path out of a container into `work`, and rename it to `place` once it is complete.

    `work` starts empty, so tar cannot write through an existing link.
    """
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(mode=0o700)
    inner = (each.removeprefix(path) for each in mounted if is_inside(each, path))
    unpack = ["tar", "--extract", "--numeric-owner", "--same-permissions", f"--directory={work}"]
    unpack += ["--anchored", "--no-wildcards", *(f"--exclude={basename(path)}{x}" for x in inner)]
    pack = ["docker", "cp", f"{container}:{path}", "-"]
    try:
        with subprocess.Popen(pack, stdout=subprocess.PIPE) as packing:
            done = subprocess.run(unpack, stdin=packing.stdout, capture_output=True, check=False)
        if done.returncode or packing.returncode:
            cause = done.stderr.decode(errors="replace").strip() or "docker cp has failed"
            raise engine.Failed(f"{path} cannot be copied into its new volume: {cause}")
        os.sync()
        (work / basename(path)).rename(place)
    finally:
        shutil.rmtree(work, ignore_errors=True)


def _service(container: Any) -> str:
    return container["Config"]["Labels"]["com.docker.compose.service"]
