"""Decide which of the owner's files a deployment writes. Pure.

It is a three-way merge of what was written last, what the owner sends now, and what the machine
has. Configuration follows the owner, but what the application has changed stays its own.
"""

import re
from collections.abc import Collection, Mapping
from pathlib import PurePosixPath
from posixpath import dirname
from typing import NamedTuple

# Such a file makes sense alone. Any other may be one part of a database.
_CONFIGURATION = re.compile(
    r"(?i).*(\.(cfg|cnf|conf|config|css|env|hcl|html|ini|js|php|properties|py|sh|toml|ya?ml)"
    r"|(config|settings)[^/]*\.(json|xml)|/Caddyfile)"
)


class Content(NamedTuple):
    digest: str
    is_binary: bool = False


class Mount(NamedTuple):
    """`is_sent` is false if the owner's folder lacks the path, or it was too large to send."""

    is_writable: bool
    is_sent: bool = True


class Changes(NamedTuple):
    """Both sides have changed the `conflicts`, so the owner's version of `held` is not written.

    `overwrite` has the conflicts that the owner wins.
    """

    write: list[str]
    delete: list[str]
    overwrite: list[str]
    conflicts: list[str]
    held: list[str]


def is_inside(path: str, folder: str) -> bool:
    return PurePosixPath(path).is_relative_to(folder)


def merge(
    written: Mapping[str, str],
    sent: Mapping[str, Content],
    found: Mapping[str, Content],
    mounts: Mapping[str, Mount],
    overwrite: Collection[str] = (),
) -> Changes:
    """`found` also has the machine's other files in the same folders."""

    def writable_mount(path: str) -> str:
        return min(
            (m for m, x in mounts.items() if x.is_writable and is_inside(path, m)), default=""
        )

    digests = {path: each.digest for path, each in found.items()}
    differing = {path for path in {*written, *found} if digests.get(path) != written.get(path)}
    touched = {path for path in differing if path not in sent or sent[path] != found.get(path)}
    edited = {p for p, x in sent.items() if x.digest not in (written.get(p), digests.get(p))}
    # A database and its log must come from one side, even if no single file is in conflict.
    busy = {dirname(path) for path in touched if path in found and found[path].is_binary}
    conflicts = set[str]()
    for path in edited:
        is_in_writable_folder = writable_mount(path) not in {"", path}
        if is_in_writable_folder and sent[path].is_binary and dirname(path) in busy:
            conflicts.add(dirname(path))
        elif path in touched:
            conflicts.add(path)
    won = {path for path in conflicts if path in overwrite or not writable_mount(path)}
    forced = {path for path in sent if any(is_inside(path, each) for each in won)}
    conflicts = {path for path in conflicts if not any(is_inside(path, each) for each in won)}
    disputed = set(map(writable_mount, conflicts))
    held = {
        path
        for path in edited - forced
        if path in touched
        or (writable_mount(path) in disputed and not _CONFIGURATION.fullmatch(path))
    }
    delete = [
        path
        for path in written.keys() - sent.keys() - touched
        if any(each.is_sent and is_inside(path, mount) for mount, each in mounts.items())
        and (not writable_mount(path) or _CONFIGURATION.fullmatch(path))
    ]
    return Changes(*map(sorted, ((edited | forced) - held, delete, won, conflicts, held)))
