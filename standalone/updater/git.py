"""git, for the updater. Each function raises SetupFailed."""

import logging
import os
import pwd
import subprocess
from contextlib import suppress
from pathlib import Path
from typing import Any

from standalone.base.atomic_files import sync_paths
from standalone.base.errors import SetupFailed
from standalone.base.failure_output import cause_in
from standalone.base.programs import captured, run_checked
from standalone.base.remote_text import sanitize
from standalone.updater.source import plain_url

logger = logging.getLogger(__name__)

_SECONDS = 600
_MOST_NEWS = 40
# By default, git leaves empty objects and references after a power cut.
_CONFIG = ("user.name=Muster", "user.email=muster@localhost", "gc.auto=0", "core.fsync=all")
_OPTIONS = tuple(word for each in _CONFIG for word in ("-c", each))


def git(folder: Path, *words: str, remedy: str = "", **options: Any) -> str:
    """Run git as the folder's owner: root must not leave its files in a user's clone."""
    environment = os.environ | {"GIT_TERMINAL_PROMPT": "0", "GIT_ALLOW_PROTOCOL": "file:https:ssh"}
    owner = folder.stat()
    if os.geteuid() == 0 and owner.st_uid:
        options |= {"user": owner.st_uid, "group": owner.st_gid, "extra_groups": []}
        with suppress(KeyError):
            environment["HOME"] = pwd.getpwuid(owner.st_uid).pw_dir
    try:
        command = ["git", *_OPTIONS, *words]
        done = captured(command, cwd=folder, env=environment, timeout=_SECONDS, **options)
    except FileNotFoundError:
        raise SetupFailed("git is missing.", remedy="Run as root: apt-get install git") from None
    except subprocess.TimeoutExpired:
        raise SetupFailed(f"`git {words[0]}` took over {_SECONDS} s.", remedy=remedy) from None
    if done.returncode:
        cause = cause_in(plain_url(done.stderr or done.stdout))
        raise SetupFailed(f"`git {words[0]}` failed: {cause}", remedy=remedy)
    return done.stdout.strip()


def fetch(folder: Path, url: str, ref: str, *, remedy: str) -> str:
    """Fetch into a clone, or into a bare repository that may be new; returns the commit."""
    if not (folder / ".git").exists():
        folder.mkdir(exist_ok=True, mode=0o700)
        git(folder, "init", "--quiet", "--bare", "--initial-branch=offer")  # pip needs a HEAD
        sync_paths(folder / "HEAD", folder / "config")
    # The owner has named this repository, even if it belongs to another user.
    trust = ["--upload-pack=git -c 'safe.directory=*' upload-pack"] if url.startswith("/") else []
    target = "refs/muster/offer" if (folder / ".git").exists() else "refs/heads/offer"
    git(folder, "fetch", "--quiet", *trust, "--", url, f"+{ref}:{target}", remedy=remedy)
    return git(folder, "rev-parse", f"{target}^{{commit}}")


def remote_of(clone: Path, url: str) -> str:
    """The name of the remote with this URL, which may have credentials; else the URL."""
    for name in git(clone, "remote").split():
        known = plain_url(git(clone, "remote", "get-url", name))
        if url in {known, str((clone / known).resolve())}:
            return name
    return url


def has(folder: Path, commit: str) -> bool:
    with suppress(SetupFailed, FileNotFoundError):
        return bool(git(folder, "rev-parse", "--verify", f"{commit}^{{commit}}"))
    return False


def count(folder: Path, commits: str) -> int:
    return int(git(folder, "rev-list", "--count", commits))


def subjects(folder: Path, commits: str) -> list[str]:
    lines = git(folder, "log", f"--max-count={_MOST_NEWS}", "--format=%s", commits).split("\n")
    return [sanitize(line, 120) for line in lines if line]


def export(folder: Path, commit: str, to: Path) -> None:
    to.mkdir()
    archive = to.with_suffix(".tar")
    git(folder, "archive", f"--output={archive}", commit)
    unpack = ["tar", "--extract", "--no-same-permissions", f"--file={archive}", f"--directory={to}"]
    run_checked(unpack, f"{archive} cannot be unpacked")
    archive.unlink()


def merged(clone: Path, commit: str) -> str:
    """The commit that `git pull` would end on. The clone's files stay as they are."""
    if not count(clone, f"{commit}..HEAD"):
        return commit
    remedy = "Your own commits conflict with the update. Merge it yourself: git pull"
    tree = git(clone, "merge-tree", "--write-tree", "--name-only", "HEAD", commit, remedy=remedy)
    return git(clone, "commit-tree", "-p", "HEAD", "-p", commit, "-m", "Update Muster", tree)


def check_switch(clone: Path, commit: str) -> None:
    """Refuse if `switch` would overwrite the owner's edits."""
    git(clone, "status", "--short")  # refreshes the index
    remedy = "Nothing was changed. Move your edits to a site folder, or use: git stash"
    git(clone, "read-tree", "--dry-run", "-m", "-u", "HEAD", commit, remedy=remedy)


def switch(clone: Path, old: str, new: str) -> None:
    """Replace the files that differ between two commits. Unlike a checkout, it can be repeated."""

    def changed(kinds: str) -> str:
        which = ("--name-only", "--no-renames", "-z", f"--diff-filter={kinds}")
        return git(clone, "diff", *which, old, new)

    remove_stale_locks(clone)
    _keep_edits(clone, old, new)
    git(clone, "reset", "--quiet", "--mixed", new)
    for name in filter(None, changed("D").split("\0")):
        with suppress(FileNotFoundError, IsADirectoryError, NotADirectoryError):
            (clone / name).unlink()
    git(clone, "checkout-index", "--force", "--index", "-z", "--stdin", input=changed("d"))


def _keep_edits(clone: Path, old: str, new: str) -> None:
    """Move edited files aside. A resumed update and its rollback can no longer refuse."""
    fields = git(clone, "diff", "--raw", "--no-abbrev", "--no-renames", "-z", old, new).split("\0")
    blobs = {
        name: header.split()[2:4]
        for header, name in zip(fields[:-1:2], fields[1::2], strict=True)
        # A power cut leaves empty files.
        if (file := clone / name).is_file() and not file.is_symlink() and file.stat().st_size
    }
    for name, blob in zip(blobs, git(clone, "hash-object", "--", *blobs).split(), strict=True):
        if blob not in blobs[name]:
            copy = clone / f"{name}.{blob[:7]}.orig"
            (clone / name).rename(copy)
            logger.warning("Your edit of %s is kept in %s.", name, copy)


def remove_stale_locks(clone: Path) -> None:
    """Remove the locks that an interrupted `switch` leaves, unless a process may hold them."""
    branch = git(clone, "rev-parse", "--symbolic-full-name", "HEAD")
    for name in ("index", "HEAD", "ORIG_HEAD", branch):
        lock = (clone / git(clone, "rev-parse", "--git-path", f"{name}.lock")).resolve()
        with suppress(FileNotFoundError):
            # Another user's processes may be hidden.
            if lock.stat().st_uid == clone.stat().st_uid and not _may_be_held(lock, clone):
                lock.unlink()


def _may_be_held(lock: Path, clone: Path) -> bool:
    """git closes its lock while it waits for an editor, so any git in the clone counts."""
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            is_git = (process / "comm").read_bytes() == b"git\n"
            if is_git and (process / "cwd").readlink().is_relative_to(clone.resolve()):
                return True
            if any(each.readlink() == lock for each in (process / "fd").iterdir()):
                return True
    return False
