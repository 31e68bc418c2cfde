"""Which of the paths that an application mounts hold data, and join its backup. Pure."""

import re
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from fleet.applications.compose import backup_choices
from fleet.applications.compose.privileges import Config, found_at, joinable, joined, mounts
from fleet.applications.sharing import is_in
from fleet.base.messages import Text
from fleet.base.sizes import size_text
from fleet.cluster.volumes import overlap
from standalone.base.remote_text import sanitize

MEASURE_SECONDS = 10
PROBE = f"""export LC_ALL=C
while [ $# -gt 0 ]; do
    real=$(realpath --canonicalize-missing -- "$2") size=0 packaged=0
    at=$real
    while [ ! -e "$at" ]; do at=$(dirname -- "$at"); done
    ls -d -- "$at/." >/dev/null 2>&1 # triggers an automount
    if [ ! -e "$real" ]; then kind=missing
    elif [ -d "$real" ]; then kind=folder
    elif [ -f "$real" ]; then kind=file
    else kind=none
    fi
    # The kernel's own file systems are in memory, or have no blocks at all.
    case $(findmnt --noheadings --output FSTYPE --target "$at" | tail -n 1) in
    nfs* | cifs | smb* | ceph | *glusterfs | fuse.rclone | fuse.s3fs | fuse.sshfs) remote=1 ;;
    *tmpfs | efivarfs) kind=none remote=0 ;;
    *) remote=0; [ "$(stat --file-system --format=%b -- "$at")" != 0 ] || kind=none ;;
    esac
    [ "$real" != / ] && ! grep -qsxF -- "$real" /var/lib/dpkg/info/*.list || packaged=1
    [ "$real" = "$2" ] && link= || link=$real
    case $1-$kind-$remote in size-folder-0 | size-file-0)
        size=$(timeout {MEASURE_SECONDS} du --summarize --bytes -- "$real" 2>/dev/null | cut -f 1)
        [ "$size" ] || size=$(df --block-size=1 --output=used -- "$real" | tail -n 1)
    esac
    printf 'found %s %d %d %d %s\\n' $kind $size $remote $packaged "$link"
    shift 2
done"""
"""A shell script that prints a line for each path. Each follows the word `size` or `kind`.

All of a disk counts for a folder that is slow to measure.
"""

_ANSWER = re.compile(
    r"^found (missing|folder|file|none) (\d{1,20}) ([01]) ([01]) ?(.*)$", re.MULTILINE
)
# A storage service reports no free space, and charges for what is stored.
_ASSUMED_FREE_BYTES = 100 * 10**9


class Found(NamedTuple):
    """`link` is the real path, if that is another. A package has installed what `is_packaged`."""

    kind: str
    size: int = 0
    is_remote: bool = False
    is_packaged: bool = False
    link: str = ""


class Decision(NamedTuple):
    """The paths `joining` the backup, and `notes` on the mounts that cannot.

    The owner must answer the `questions`, which are keyed by path.
    """

    joining: Sequence[str] = ()
    notes: Sequence[Text] = ()
    questions: Mapping[str, Text] = {}


def parse(paths: Sequence[str], output: str) -> dict[str, Found]:
    """Parse the output of `PROBE`. Raises ValueError unless it has an answer for each path."""
    answers = (
        Found(kind, int(size), remote == "1", packaged == "1", link)
        for kind, size, remote, packaged, link in _ANSWER.findall(output)
    )
    return dict(zip(paths, answers, strict=True))


def kinds(config: Config, found: Mapping[str, Found]) -> dict[str, str]:
    """The `Mount.found` of each path. One in the backup stays what it was while it is away."""
    known, mounted = found_at(config), list(mounts(config))
    written = {each.source for each in mounted if each.is_writable or each.source in joined(config)}
    systems = {each.source for each in mounted if each.is_system}
    for path, there in found.items():
        is_away = there.kind in {"missing", "none"} and path in joined(config)
        if is_away and known.get(path, "none") != "none":
            continue
        known[path] = _kind(there, is_written=path in written, is_system=path in systems)
    holding = {p: found[p].link or p for p in written & found.keys() if known[p] != "none"}
    for path, real in holding.items():
        around = (at for outer, at in holding.items() if outer != path and is_in(path, [outer]))
        if path not in joined(config) and any(not is_in(real, [each]) for each in around):
            known[path] = "exit"
    return known


def _kind(there: Found, *, is_written: bool, is_system: bool) -> str:
    """An installed file is no data. Nor is a system's file or folder that is only read."""
    is_installed = there.is_packaged and is_system
    if there.kind == "none":
        return "none"
    if there.kind == "file":
        return "none" if is_installed or (is_system and not is_written) else "file"
    if is_installed:
        return "system" if is_written else "none"
    return "link" if there.link else "remote" if there.is_remote else "folder"


def decide(
    config: Config,
    found: Mapping[str, Found],
    saved: Collection[str],
    reserved: Collection[str],
    free: int | None,
) -> Decision:
    """Decide which of the undecided mounts join the backup, smallest first.

    Other applications back up the `saved` folders. `reserved` are the folders of volumes, of
    backups and of Docker. `free` is the repository's free space. The paths may take half of it;
    their changes and the other volumes need the rest.
    """
    open_mounts = [each for each in backup_choices.undecided(config) if not is_in(each, saved)]
    reasons = {each: _obstacle(each, config, found.get(each), reserved) for each in open_mounts}
    possible = backup_choices.outermost([path for path, why in reasons.items() if not why])
    notes = [
        Text("outside-not-saved", path=sanitize(path, 200), why=why)
        for path, why in reasons.items()
        if why == "exit" or (why and not is_in(path, possible))
    ]
    room = (_ASSUMED_FREE_BYTES if free is None else free) // 2
    joining, questions = list[str](), dict[str, Text]()
    for size, path in sorted((found[each].size, each) for each in possible):
        if size > room:
            sizes = {"size": size_text(size), "free": "none" if free is None else size_text(free)}
            questions[path] = Text("outside-too-large", path=sanitize(path, 200), **sizes)
        else:
            joining.append(path)
            room -= size
    return Decision(joining, notes, questions)


def _obstacle(source: str, config: Config, there: Found | None, reserved: Collection[str]) -> str:
    """Why a mount cannot join the backup unasked; empty if it can."""
    if not there or source not in joinable(config):
        return "name" if source.startswith("/") else "volume"
    if found_at(config)[source] == "exit":
        return "exit"
    if any(overlap(there.link or source, each) for each in reserved):
        return "reserved"
    if any(is_in(each, [source]) for each in backup_choices.unwanted(config)):
        return "around"
    return "remote" if there.is_remote else ""
