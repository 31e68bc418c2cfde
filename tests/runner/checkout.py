"""What git knows about a checkout: its files, its changes, and a snapshot of it."""

import os
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from standalone.base.errors import InvalidRequest


def files(checkout: Path) -> list[str]:
    """All files that git does not ignore, committed or not."""
    listed = _git(checkout, "ls-files", "-coz", "--exclude-standard").split("\0")
    return [name for name in listed if (checkout / name).is_file()]


def commit(checkout: Path) -> str:
    return _git(checkout, "rev-parse", "--short=8", "HEAD")


def last_change(checkout: Path, paths: Sequence[str]) -> datetime:
    """When the newest commit that changed one of these files was made."""
    return datetime.fromisoformat(_git(checkout, "log", "-1", "--format=%cI", "--", *paths))


def changed_since(checkout: Path, revision: str) -> frozenset[str]:
    """The files that were edited, added or deleted since then, committed or not."""
    differing = ("diff", "-z", "--name-only", "--no-renames", "--end-of-options", revision, "--")
    new = _git(checkout, "ls-files", "-oz", "--exclude-standard")
    return frozenset(filter(None, f"{_git(checkout, *differing)}\0{new}".split("\0")))


def start_of_work(checkout: Path, ignored: str) -> str:
    """The commit before all that is not pushed; else before the edits, or the last commit.

    A change to the file `ignored` does not count as an edit.
    """
    with suppress(InvalidRequest):
        if (base := _git(checkout, "merge-base", "HEAD", "@{upstream}")) != _head(checkout):
            return base[:8]
    return "HEAD" if changed_since(checkout, "HEAD") - {ignored} else "HEAD~"


def snapshot(checkout: Path, copy: Path) -> None:
    """Make `copy` a clone with the checkout's present files. Its ignored files stay."""
    with TemporaryDirectory() as folder:
        index = {"GIT_INDEX_FILE": f"{folder}/index"}
        _git(checkout, "read-tree", "HEAD", **index)
        _git(checkout, "add", "--all", **index)
        tree = _git(checkout, "write-tree", **index)
    copy.mkdir(parents=True, exist_ok=True)
    _git(copy, "init", "--quiet")
    _git(copy, "fetch", "--quiet", str(checkout), head := _head(checkout), tree)
    _git(copy, "checkout", "--quiet", "--force", "--detach", head)
    _git(copy, "clean", "--quiet", "--force", "-d")
    _git(copy, "read-tree", "--reset", "-u", tree)


def _head(checkout: Path) -> str:
    return _git(checkout, "rev-parse", "HEAD")


def _git(checkout: Path, *arguments: str, **variables: str) -> str:
    """Raises InvalidRequest without git, outside a clone, or for an unknown revision."""
    command = ["git", "--no-optional-locks", "--git-dir=.git", "--work-tree=.", *arguments]
    try:
        done = subprocess.run(
            command, cwd=checkout, env=os.environ | variables, capture_output=True, check=False
        )
    except FileNotFoundError:
        raise InvalidRequest("git is not installed.", remedy="Run: apt-get install git") from None
    if done.returncode:
        raise InvalidRequest(f"git {arguments[0]} failed: {os.fsdecode(done.stderr).strip()}")
    return os.fsdecode(done.stdout).strip()
