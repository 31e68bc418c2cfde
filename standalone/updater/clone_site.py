"""Move the owner's files from a clone into its `site/`, once, and back for a rollback.

Until 0.7.0, a clone was its own site. Both directions can be repeated after an interruption, and
neither deletes anything: what they replace stays in the updater's folder.
"""

import fcntl
import filecmp
import json
import os
import re
import shutil
import zipfile
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path

from standalone.base.atomic_files import atomic_write, sync_paths
from standalone.base.product import SITE_JOURNAL
from standalone.base.programs import captured, run_checked
from standalone.updater import git
from standalone.updater.files import mirror, remove
from standalone.updater.source import WORK, source_of
from standalone.updater.state import NODE_WORK, Workplace

_FOLDERS = ("inventory", "nomad", "playbooks", "roles")
_STATIC, _FLOWS = "inventory/static.yaml", "prefect.yaml"
# Edits of Muster's other files are changes to its code, which a site cannot hold.
_EDITABLE = (
    "ansible.cfg",
    "playbook.yaml",
    "inventory/group_vars/control_nodes.yml",
    _STATIC,
    _FLOWS,
)
_BESIDE_PLAYBOOK = (
    "collections",
    "files",
    "group_vars",
    "host_vars",
    "library",
    "templates",
    "vars",
)
# Each leaves a link behind, since settings and Muster's own playbooks may use its path.
_AT_THE_TOP = ("muster.toml", "policy.yaml", "operations", *_BESIDE_PLAYBOOK)
_ENTRY = re.compile(r"(?m)^(?=  - )")


def move_in(product: Path) -> list[str]:
    """Make the site, and return the names that went there. Raises OSError or SetupFailed."""
    site = product / "site"
    with _alone(product):
        if not os.path.lexists(site):
            _copy_to_site(product)
        elif not (site / SITE_JOURNAL).exists():
            return []
        journal = json.loads((site / SITE_JOURNAL).read_bytes())
        for name in journal["names"]:
            _withdraw(product, name, product / WORK / journal["kept"] / name)
        _sync(product)
        (site / SITE_JOURNAL).unlink()
        sync_paths(site)
    return journal["names"]


def move_back(clone: Path) -> None:
    """Put the site's present files where the version in place reads them, if it has no site."""
    site, ignored = clone / "site", clone / ".gitignore"
    if not site.is_dir() or (ignored.exists() and "/site" in ignored.read_text().split()):
        return
    for name in _AT_THE_TOP:
        if (clone / name).is_symlink() and (clone / name).readlink() == Path("site", name):
            (clone / name).unlink()
    for name in _files(site, [each.name for each in site.glob("[!.]*")]):
        _put_back(clone, name)
    _sync(clone)
    site.rename(clone / WORK / _dated("site"))


def owners_names(present: Mapping[str, bytes], shipped: Mapping[str, bytes]) -> list[str]:
    """What the owner has added or edited: files, and whole roles. Pure."""
    roles = {_role(name) for name in shipped}
    edited = {name for name in _EDITABLE if present.get(name) not in (None, shipped.get(name))}
    added = present.keys() - shipped.keys()
    # A part of one of Muster's roles would hide that role.
    own_roles = {role for name in added if (role := _role(name)) and role not in roles}
    return sorted({*edited, *own_roles, *(name for name in added if not _role(name))})


def own_entries(edited: str, shipped: str) -> str:
    """An edited prefect.yaml without the entries that are as Muster shipped them. Pure."""
    head, *entries = _ENTRY.split(edited)
    ours = {each.strip() for each in _ENTRY.split(shipped)}
    return head + "".join(each for each in entries if each.strip() not in ours)


def with_entries(shipped: str, own: str) -> str:
    """The reverse of `own_entries`. An entry replaces the one with the same first line. Pure."""
    head, *entries = _ENTRY.split(own)
    replaced = {each.partition("\n")[0] for each in entries}
    ours = [each for each in _ENTRY.split(shipped)[1:] if each.partition("\n")[0] not in replaced]
    return head + "".join([*ours, *entries])


def _copy_to_site(product: Path) -> None:
    """Create the site atomically from the owner's files, with a journal of the remaining steps."""
    shipped = _shipped(product)
    names = [name for name in _AT_THE_TOP if os.path.lexists(product / name)]
    if shipped:
        files = _files(product, [*_FOLDERS, *_EDITABLE])
        present = {n: (product / n).read_bytes() if n in _EDITABLE else b"" for n in files}
        names += owners_names(present, shipped)
    if "playbook.yaml" not in names and set(names) & set(_BESIDE_PLAYBOOK):
        names.append("playbook.yaml")
    (product / WORK).mkdir(exist_ok=True)
    _give_to_owner(product / WORK, product)
    remove(new := product / WORK / "new-site")
    _make_parents(new / SITE_JOURNAL, product / SITE_JOURNAL, product)
    for name in names:
        _make_parents(new / name, product / name, product)
        mirror(product / name, new / name)
    for name in _files(new, names):
        _keep_target(product, name, new / name, names)
    if _FLOWS in names:
        _write(new / _FLOWS, own_entries(_text(new / _FLOWS), shipped[_FLOWS].decode()), product)
    # Ansible rejects an inventory that has only variables.
    if (new / "inventory").is_dir() and not any(map(Path.is_file, new.glob("inventory/[!.]*"))):
        _write(new / _STATIC, "machines:\n", product)
    _link_the_rest(product, new, names)
    _write(new / SITE_JOURNAL, json.dumps({"names": names, "kept": _dated("clone")}), product)
    _sync(product)
    new.rename(product / "site")
    sync_paths(product)


def _keep_target(product: Path, name: str, copy: Path, moved: Collection[str]) -> None:
    """Make a copied relative link absolute if its target does not move to the site."""
    if copy.is_symlink():
        target = Path(os.path.normpath((product / name).parent / copy.readlink()))
        if not any(target.is_relative_to(product / each) for each in moved):
            copy.unlink()
            copy.symlink_to(target)


def _link_the_rest(clone: Path, new: Path, moved: Collection[str]) -> None:
    """Link from the site to the other untracked files, which stay because they may be in use.

    Playbooks and backups follow the links.
    """
    if not _is_clone(clone):
        return
    # Not the owner's own patterns: those hide files such as a vault's password.
    untracked = ("--others", "--exclude-per-directory=.gitignore")
    listed = _ask(
        clone / ".git", "ls-files", "-z", *untracked, "--directory", "--no-empty-directory"
    )
    for name in map(Path, _names_in(listed)):
        if name.parts[0] not in {WORK, *_FOLDERS, *moved}:
            _make_parents(new / name, clone / name, clone)
            (new / name).symlink_to(Path(*[".."] * len(name.parts), name))


def _withdraw(product: Path, name: str, kept: Path) -> None:
    """Take the original out of use. What the owner has committed is left to git."""
    original = product / name
    if name in _AT_THE_TOP:
        _set_aside(original, kept, product)
        if not os.path.lexists(original):
            original.symlink_to(Path("site", name))
    elif not _is_clone(product):  # a control node's next update replaces its whole copy
        return
    elif not _ask(product / ".git", "ls-tree", "HEAD", "--", name):
        _set_aside(original, kept, product)
        _unstage(product, name)
    elif name in _EDITABLE:
        if not os.path.lexists(kept):
            _make_parents(kept, original, product)
            mirror(original, kept)
            _sync(product)
        if _is_same(original, kept):
            _check_out(product, name)
        _unstage(product, name)


def _set_aside(original: Path, kept: Path, product: Path) -> None:
    if os.path.lexists(original) and not os.path.lexists(kept):
        _make_parents(kept, original, product)
        original.rename(kept)


def _check_out(clone: Path, name: str) -> None:
    """Restore a file from HEAD. Unlike `git checkout`, an interruption leaves no empty file."""
    _write(clone / name, _ask(clone / ".git", "show", f"HEAD:{name}"), clone)


def _unstage(clone: Path, name: str) -> None:
    if _ask(clone / ".git", "diff-index", "--cached", "--name-only", "HEAD", "--", name):
        git.remove_stale_locks(clone)
        git.git(clone, "reset", "--quiet", "HEAD", "--", name)


def _put_back(clone: Path, name: str) -> None:
    source, target = clone / "site" / name, clone / name
    if source.is_symlink() and source.resolve() == target.resolve():
        return
    shipped = _ask(clone / ".git", "show", f"HEAD:{name}")
    if shipped and name not in _EDITABLE and Path(name).parts[0] not in _FOLDERS:
        return  # such as the site's own README.md
    # The example of `muster init` adds to Muster's file, and cannot replace it.
    if name == _STATIC and b"common_authorized_keys" not in source.read_bytes():
        target, shipped = target.with_stem("static_site"), b""
    if name == _FLOWS:
        source = clone / WORK / name
        _write(source, with_entries(shipped.decode(), _text(clone / "site" / name)), clone)
    is_owners = target.is_file() and target.read_bytes() != shipped
    if is_owners and not _is_same(source, target):
        target.rename(f"{_dated(str(target))}.orig")
    _make_parents(target, source, clone)
    mirror(source, target)


def _shipped(product: Path) -> dict[str, bytes]:
    """This version's published files, with content for the editable ones; empty if unknown."""
    source, places = source_of(product), (*_FOLDERS, *_EDITABLE)
    if not (source.commit and (_is_clone(product) or source.by_update)):
        return {}
    if source.is_wheel and os.path.isfile(source.url):
        with zipfile.ZipFile(source.url) as wheel:
            inside = {name.partition("/")[2]: name for name in wheel.namelist()}
            return {n: wheel.read(inside[n]) if n in _EDITABLE else b"" for n in inside}
    data = product / ".git" if _is_clone(product) else Workplace(NODE_WORK).mirror
    names = _names_in(_ask(data, "ls-tree", "-rz", "--name-only", source.commit, "--", *places))
    return {n: _ask(data, "show", f"{source.commit}:{n}") if n in _EDITABLE else b"" for n in names}


def _ask(data: Path, *words: str) -> bytes:
    """git's exact output; empty if it fails."""
    command = ["git", "-c", "safe.directory=*", f"--git-dir={data}", *words]
    with suppress(FileNotFoundError):
        return captured(command, cwd=data.parent, text=False).stdout
    return b""


def _is_clone(product: Path) -> bool:
    """Whether the product is an ordinary clone.

    A linked work tree does not count: it is a developer's, whose edits are meant for Muster.
    """
    return (product / ".git").is_dir() and bool(shutil.which("git"))


def _names_in(listed: bytes) -> list[str]:
    return [os.fsdecode(name) for name in listed.split(b"\0") if name]


def _role(name: str) -> str:
    return "/".join(name.split("/")[:2]) if name.startswith("roles/") else ""


def _files(folder: Path, names: Sequence[str]) -> Iterator[str]:
    """The files and links at or below these names, without those that Muster generates."""
    for name in names:
        path = folder / name
        if path.name == "__pycache__" or (path.is_symlink() and path.match("playbooks/*_vars")):
            continue
        if path.is_symlink() or path.is_file():
            yield name
        elif path.is_dir():
            yield from _files(folder, [f"{name}/{each}" for each in sorted(os.listdir(path))])


def _is_same(one: Path, other: Path) -> bool:
    return one.is_file() and other.is_file() and filecmp.cmp(one, other, shallow=False)


def _text(file: Path) -> str:
    return file.read_bytes().decode(errors="surrogateescape")


def _write(file: Path, content: str | bytes, product: Path) -> None:
    data = content.encode(errors="surrogateescape") if isinstance(content, str) else content
    atomic_write(file, data)
    _give_to_owner(file, product)


def _make_parents(copy: Path, original: Path, product: Path) -> None:
    """Each new folder gets the mode of the original's, which may keep its files private."""
    if not copy.parent.is_dir():
        _make_parents(copy.parent, original.parent, product)
        copy.parent.mkdir()
        shutil.copymode(original.parent, copy.parent)
        _give_to_owner(copy.parent, product)


def _give_to_owner(path: Path, product: Path) -> None:
    """As root, give a path to the clone's owner.

    `sudo ./muster` must not leave root's files in a user's clone.
    """
    if os.geteuid() == 0:
        os.lchown(path, product.stat().st_uid, product.stat().st_gid)


def _dated(name: str) -> str:
    return f"{name}-{datetime.now(UTC):%Y%m%d%H%M%S%f}"


def _sync(product: Path) -> None:
    run_checked(["sync", "--file-system", str(product)], "The disk cannot be written")


@contextmanager
def _alone(product: Path) -> Iterator[None]:
    descriptor = os.open(product, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)
