"""Facts about a machine's disks: what fills them, and a single file."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Annotated, Literal

from catalogue.fact import Bytes, Content, Rows, fact, some
from catalogue.machines.probes import probe
from catalogue.operation import Risk, Values, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.base.sizes import size_text
from fleet.base.written import as_unicode

_PATH = r"/[^\x00-\x1f\x7f]{0,1000}"
_MOST_BYTES = 8_192
_CONTROL = re.compile(r"[\x01-\x06\x0e-\x1a\x1c-\x1f]")
_COLOUR = re.compile(r"\x1b\[[0-9;]*m")
_KEY_MARK = re.compile(r"-----(BEGIN|END) [A-Z0-9 ]*PRIVATE KEY-----")


@dataclass(frozen=True)
class Usage:
    """A filesystem, or an entry of the filesystem above it. `inodes` is in percent too."""

    path: str
    kind: Literal["filesystem", "folder", "file"]
    used: Bytes
    free: Bytes | None = None
    percent: float | None = None
    inodes: float | None = None


@fact(Usage, tool="disk_space")
def space(
    shell: Shell,
    folder: Annotated[
        str, Arg("List the largest entries of this folder.", "/var", _PATH, rule="Begin with /.")
    ] = "",
) -> Rows:
    """What fills the disks: each filesystem with its largest files and folders."""
    found = probe(shell, "system", "space", folder)
    if not found["rows"]:
        raise refusal("space-no-folder", folder=folder or "/")
    return Rows(found["rows"], partial(_space_summary, folder), cut=bool(found["cut"]))


def _space_summary(folder: str, machine: str, rows: Sequence[Usage]) -> Text:
    """The first row is the fullest filesystem."""
    disk, *rest = rows
    end = next((at for at, each in enumerate(rest) if each.kind == "filesystem"), len(rest))
    largest = [f"{size_text(each.used)} {each.path}" for each in rest[:end][:3]]
    return Text(
        "space-summary",
        machine=machine,
        mount=disk.path,
        percent=round(disk.percent or 0),
        inodes=(disk.inodes or 0) >= 99,  # noqa: PLR2004 - as good as none left
        free=size_text(disk.free or 0),
        count=len(largest),
        folder=folder or disk.path,
        names=some(largest),
    )


@dataclass(frozen=True)
class File:
    """`path` is where the links lead. Only the kinds text and folder have a content."""

    path: str
    kind: str
    size: Bytes | None = None
    mode: str | None = None
    owner: str | None = None
    modified: datetime | None = None
    content: Content = ""


def _is_unlisted(values: Values) -> bool:
    from catalogue.command_risk import judge_command  # noqa: PLC0415 - slow

    return all(judge_command([each, values["path"]]) is not Risk.READ for each in ("cat", "ls"))


@fact(File, tool="read_file", asks=_is_unlisted)
def file(
    shell: Shell,
    path: Annotated[str, Arg("An absolute path.", "/etc/fstab", _PATH)],
    tail: Annotated[bool, Arg("Show the end of a long file, not its start.")] = False,
) -> Rows:
    """Up to 8 kB of a text file, or a folder's names. Private files stay closed."""
    found = dict(probe(shell, "file", path, "tail" if tail else "head", str(_MOST_BYTES)))
    cut, text = bool(found.get("cut")), None
    if "data" in found:
        start = bytes.fromhex(found.get("start", ""))
        text = text_in(bytes.fromhex(found["data"]), start, cut=cut)
    if found["kind"] == "file":
        found["kind"] = "binary" if text is None else "text"
    row = found | {"content": text or ""}
    return Rows([row], partial(_file_summary, path), cut=cut and text is not None)


def text_in(data: bytes, start: bytes = b"", *, cut: bool = False) -> str | None:
    """Decode the head of a file, or its tail if `start` has its first bytes. None if binary.

    A line that was cut is dropped: half of a secret or a key would not be recognised.
    """
    text = as_unicode(start + data)[len(as_unicode(start)) :]
    if "\0" in text or len(_CONTROL.findall(text)) > len(text) // 100:
        return None
    if cut:
        text = text.partition("\n")[2] if start else text.rpartition("\n")[0]
    if (mark := _KEY_MARK.search(text)) and mark[1] == "END":
        from standalone.base.redaction import MASK  # noqa: PLC0415 - slow

        text = MASK + text[mark.end() :]
    return _COLOUR.sub("", text)


def _file_summary(asked: str, machine: str, rows: Sequence[File]) -> Text:
    [row] = rows
    return Text(
        "file-summary",
        machine=machine,
        path=asked if asked == row.path else f"{asked} (→ {row.path})",
        kind="foreign" if row.kind == "text" and "\ufffd" in row.content else row.kind,
        size=size_text(row.size or len(row.content)),
    )
