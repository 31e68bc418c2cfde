"""Ask the source what is new."""

import pwd
import stat
from dataclasses import asdict, replace
from pathlib import Path

from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed
from standalone.updater import git
from standalone.updater.source import (
    RECORD,
    Source,
    build_of,
    plain_url,
    source_of,
)
from standalone.updater.state import Offer, Plan, Workplace, now

_NAME_ONE = "Name a git repository or a wheel on this computer: ./muster self update --from SOURCE"


def check(place: Workplace, plan: Plan, named: Source | None = None, untrusted: str = "") -> Offer:
    """Fetch the newest version, and note it. The user `untrusted` must not control the source."""
    product = Path(plan.product)
    installed = source_of(product)
    source = named or installed
    if plan.kind == "clone":
        _check_clone(product, source, named)
    if not source.url:
        raise SetupFailed("This Muster has no record of its source.", remedy=_NAME_ONE)
    with place.locked():
        if source.is_wheel and not named:
            source = replace(source, url=_newest_beside(source.url))
        if untrusted and source.url.startswith("/"):
            require_protected(Path(source.url), untrusted)
        if source.is_wheel:
            offer = _of_wheel(source, installed)
        elif plan.kind == "clone":
            offer = _of_git(product, git.remote_of(product, source.url), source, installed)
            git.check_switch(product, git.merged(product, offer.commit))
        else:
            offer = _of_git(place.mirror, source.url, source, installed)
        offer = replace(offer, installed=installed.commit, at=now())
        if not named:  # the page must not install from a source that root has only looked at
            place.note(offer=offer)
    return offer


def parse(named: str) -> Source:
    """`URL` or `URL#BRANCH`. A path becomes absolute."""
    url, _, ref = named.removeprefix("git+").partition("#")
    if url.startswith("http") and plain_url(url) != url:
        raise SetupFailed(
            "The source's address contains credentials, which everybody here could read.",
            remedy="Leave them out, and give them to git: git help credential-store",
        )
    url = plain_url(url)
    return Source(url if ":" in url else str(Path(url).resolve()), ref or "HEAD")


def record_of(offer: Offer, *, is_package: bool) -> str:
    """The source record of the copy that this offer installs."""
    return Source.of(asdict(offer) | {"by_update": True, "is_package": is_package}).to_json()


def replace_dead_source(product: Path, offer: Offer) -> None:
    """After a rollback, keep the update's source if the restored one is not on this computer."""
    if not (product / RECORD).exists():
        return
    old = source_of(product)
    if not (old.is_remote or (old.url and Path(old.url).exists())):
        record = replace(old, url=offer.url, ref=offer.ref).to_json()
        atomic_write(product / RECORD, record)


def require_protected(source: Path, name: str) -> None:
    """Raise SetupFailed if this user could change a source on this computer."""
    if not source.exists():
        raise SetupFailed(f"Muster's source {source} is not on this computer.", remedy=_NAME_ONE)
    user, real = pwd.getpwnam(name), source.resolve()
    inner = real / ".git" if (real / ".git").exists() else real
    above = {*source.parents, *real.parents}
    for path in (*above, source, real, inner, *inner.rglob("*")):
        found = path.lstat()
        may_write = stat.S_IWOTH | (stat.S_IWGRP if found.st_gid == user.pw_gid else 0)
        is_fixed = path.is_symlink() or (path in above and found.st_mode & stat.S_ISVTX)
        if found.st_uid == user.pw_uid or (found.st_mode & may_write and not is_fixed):
            raise SetupFailed(
                f"The user {name} can change {path}, so root will not install from {source}.",
                remedy="Correct its owner or its mode.",
            )


def _check_clone(clone: Path, source: Source, named: Source | None) -> None:
    if not (clone / ".git").exists():
        raise SetupFailed(
            f"{clone} is neither a git clone nor a package, so it has no source.",
            remedy="Clone Muster with git, and move var/ and your own files there.",
        )
    if named or source.url == str(clone) or not git.has(clone, "@{upstream}"):
        git.git(clone, "--version")  # a missing git is the better explanation
        raise SetupFailed(
            "A clone updates only from the branch that its own branch follows.",
            remedy="To choose that: git remote, git switch, and git branch --set-upstream-to",
        )


def _of_git(folder: Path, remote: str, source: Source, installed: Source) -> Offer:
    if source.url.startswith(("http://", "git://")):
        in_clone = "Change its address to HTTPS or SSH with: git remote set-url"
        other = "Name it by HTTPS or SSH: ./muster self update --from URL"
        raise SetupFailed(
            f"Muster does not update from {source.url}: anybody on the way could change the code.",
            remedy=in_clone if (folder / ".git").exists() else other,
        )
    remedy = f"Check the network, and that git can read {source.url}."
    remedy += "" if (folder / ".git").exists() else f" Has it moved? {_NAME_ONE}"
    commit = git.fetch(folder, remote, source.ref, remedy=remedy)
    number = git.count(folder, commit)
    if git.has(folder, installed.commit):
        commits = f"{installed.commit}..{commit}"
        count = git.count(folder, commits)
    else:
        commits, count = commit, max(number - installed.number, 0)
    news = git.subjects(folder, commits)[:count]
    return Offer(source.url, source.ref, commit, number, count=count, news=news)


def _newest_beside(wheel: str) -> str:
    """Only wheels of the folder's owner or of root count, since it may be /tmp."""
    folder = Path(wheel).parent
    found = [
        str(each)
        for each in folder.glob("muster-*.whl")
        if each.lstat().st_uid in {0, folder.stat().st_uid}
    ]
    return max([wheel, *found], key=lambda each: build_of(Path(each).name))


def _of_wheel(source: Source, installed: Source) -> Offer:
    number, commit = build_of(Path(source.url).name)
    if not (commit and Path(source.url).is_file()):
        raise SetupFailed(
            f"{source.url} is not on this computer, or was not built from a git clone.",
            remedy=_NAME_ONE,
        )
    count = max(number - installed.number, 0)
    return Offer(source.url, commit=commit, number=number, is_package=True, count=count)
