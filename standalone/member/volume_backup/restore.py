"""Unpack a backup into `new` in the private work folder that folder.sh has prepared."""

import os
import re
import shutil
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from .link import Failed, Message
from .restic import Restic, literal

_IGNORED = "ignoring error for "
# The path may have colons too, so it ends where one of restic's causes begins.
_DAMAGE = re.compile(
    r"(/.*?): (ciphertext verif|decrypting blob|decompressing blob|read blob|StreamPack|ReadFull"
    r"|id \S+ not found)"
)
_MOST_NAMES = 100


def unpack(restic: Restic, request: Message) -> Message:
    """Return the files that are damaged in the repository, and therefore left out."""
    work, root = Path(request["work"]), request["root"]
    target = work / "unpacked"
    # restic refuses --include together with --exclude, but takes negated patterns.
    options = [f"--include={literal(str(Path(root, request['only'])))}"]
    options += [f"--include=!{literal(str(Path(root, each)))}" for each in request["without"]]
    if b"--sparse" in subprocess.check_output(["restic", "restore", "--help"]):  # since 0.15
        options.append("--sparse")
    try:
        code, errors = restic.run(
            ["restore", "--no-lock", f"--target={target}", *options, request["backup"]]
        )
        damaged = _damaged(errors, target) if code else set[Path]()
        top = Path(f"{target}{root}")
        if not (top.is_dir() and _is_inside(top, target)):
            raise Failed(" ".join(errors[-3:]) or "the backup does not have this folder")
        for file in damaged:
            if file.is_file():
                file.unlink()
        top.rename(work / "new")
    finally:
        shutil.rmtree(target, ignore_errors=True)
        with suppress(OSError):
            work.rmdir()  # empty after a first restore that failed
    names = sorted(os.path.relpath(each, top) for each in damaged)
    return {"damaged": names[:_MOST_NAMES], "damaged_count": len(names)}


def space(folder: Path, needed: int) -> Message:
    """The fields of `tasks.backups.volumes.folder.Space`. The files are only counted if room is
    short.
    """
    at = next(each for each in (folder, *folder.parents) if each.exists())
    system = os.statvfs(at)
    free, saved = system.f_bfree * system.f_frsize, 0  # root may use the reserved blocks
    if free < needed and at == folder:
        apparent, used = _usage(folder, "--apparent-size", "--count-links"), _usage(folder)
        saved = max(0, apparent - used)
    return {"device": at.stat().st_dev, "free": free, "saved": saved}


def _usage(folder: Path, *options: str) -> int:
    """du fails if a file vanishes meanwhile, but still prints its sum."""
    command = ["du", "--summarize", "--one-file-system", "--block-size=1", *options, "--", folder]
    output = subprocess.run(command, capture_output=True, check=False).stdout
    return int(output.partition(b"\t")[0] or 0)


def _damaged(errors: Sequence[str], target: Path) -> set[Path]:
    """The paths that restic could not read. Raises Failed if it had any other error."""
    if any("no space left" in each or "quota exceeded" in each for each in errors):
        raise Failed("the disk is full", "room")
    lines = [each.removeprefix(_IGNORED) for each in errors if each.startswith(_IGNORED)]
    names = {found[1] for line in lines if (found := _DAMAGE.match(line))}
    damaged = {path for name in names if _is_inside(path := Path(f"{target}{name}"), target)}
    # restic also fails to set the owner and times of a file that it could not create.
    others = [
        line
        for line in lines
        if not any(line[: colon.start()] in names for colon in re.finditer(": ", line))
    ]
    has_finished = any("There were" in each for each in errors)
    if others or not (damaged and has_finished):
        raise Failed(" ".join((others or errors)[-3:]) or "restic was killed")
    return damaged


def _is_inside(path: Path, folder: Path) -> bool:
    """Another machine made the backup, so its paths may lead anywhere."""
    return path.resolve() == path and path.is_relative_to(folder)
