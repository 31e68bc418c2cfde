"""Which of the machine's folders are added to an application's backup by default. Pure."""

import re
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from fleet.base.messages import Text
from fleet.base.sizes import size_text
from fleet.cluster.volumes import overlap
from standalone.base.remote_text import sanitize

MEASURE_SECONDS = 10
PROBE = f"""export LC_ALL=C
for path; do
    at=$path size=0
    while [ ! -e "$at" ]; do at=$(dirname -- "$at"); done
    ls -d -- "$at/." >/dev/null 2>&1 # triggers an automount
    case $(findmnt --noheadings --output FSTYPE --target "$at" | tail -n 1) in
    nfs* | cifs | smb* | ceph | *glusterfs | fuse.rclone | fuse.s3fs | fuse.sshfs) kind=remote ;;
    *) kind=folder ;;
    esac
    [ -d "$path" ] || [ ! -e "$path" ] || kind=file
    [ "$(realpath --canonicalize-missing -- "$path")" = "$path" ] || kind=link
    if [ $kind = folder ] && [ -d "$path" ]; then
        size=$(timeout {MEASURE_SECONDS} du --summarize --bytes -- "$path" 2>/dev/null | cut -f 1)
        [ "$size" ] || size=$(df --block-size=1 --output=used -- "$path" | tail -n 1)
    fi
    echo found $kind $size
done"""
"""A shell script that prints a line for each path. All of a disk counts for a slow folder."""

_ANSWER = re.compile(r"^found (folder|file|link|remote) (\d{1,20})$", re.MULTILINE)
# A storage service reports no free space, and charges for what is stored.
_ASSUMED_FREE_BYTES = 100 * 10**9


class Found(NamedTuple):
    kind: str
    size: int = 0


class Decision(NamedTuple):
    """The folders `joining` the backup, and `notes` on those that cannot.

    The owner must answer the `questions`, which are keyed by path.
    """

    joining: Sequence[str] = ()
    notes: Sequence[Text] = ()
    questions: Mapping[str, Text] = {}


def parse(paths: Sequence[str], output: str) -> dict[str, Found]:
    """Parse the output of `PROBE`. Raises ValueError unless it has an answer for each path."""
    answers = (Found(kind, int(size)) for kind, size in _ANSWER.findall(output))
    return dict(zip(paths, answers, strict=True))


def decide(found: Mapping[str, Found], reserved: Collection[str], free: int | None) -> Decision:
    """Decide which folders join the backup, smallest first.

    `reserved` are the folders of other volumes and of backups. `free` is the repository's free
    space. The folders may take half of it; their changes and the other volumes need the rest.
    """
    room = (_ASSUMED_FREE_BYTES if free is None else free) // 2
    joining, notes, questions = list[str](), list[Text](), dict[str, Text]()
    for path, (kind, size) in sorted(found.items(), key=lambda each: each[1].size):
        shown = sanitize(path, 200)
        if any(overlap(path, each) for each in reserved):
            notes.append(Text("outside-not-saved", path=shown, why="reserved"))
        elif kind != "folder":
            notes.append(Text("outside-not-saved", path=shown, why=kind))
        elif size > room:
            sizes = {"size": size_text(size), "free": "none" if free is None else size_text(free)}
            questions[path] = Text("outside-too-large", path=shown, **sizes)
        else:
            joining.append(path)
            room -= size
    return Decision(joining, notes, questions)
