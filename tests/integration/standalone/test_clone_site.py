"""The owner's files move from a real clone into its site, and back for 0.7.0."""

import itertools
import json
import os
import shutil
import stat
from pathlib import Path

import pytest
import yaml

from standalone.base.product import PRODUCT
from standalone.updater import clone_site
from standalone.updater.git import export
from standalone.updater.source import RECORD
from tests.support.updates import git, publish

FLOWS = (PRODUCT / "prefect.yaml").read_text()
ENTRY = "  - name: mine\n    entrypoint: flows.mine.mine\n    work_pool: *provisioning\n"
OLD = {
    ".gitignore": "/.update/\n/muster.toml\n/inventory/installed-*.yaml\n__pycache__/\n",
    "playbook.yaml": "Muster's",
    "prefect.yaml": FLOWS,
    "flows/check.py": "Muster's",
    "inventory/static.yaml": "common_authorized_keys:",
    "inventory/group_vars/control_nodes.yml": "Muster's",
    "roles/common/tasks/main.yml": "Muster's",
}
MOVES = {
    "playbook.yaml": "mine\r\n",
    "inventory/static.yaml": "common_authorized_keys: mine",
    "inventory/installed-attic.yaml": "mine",
    "muster.toml": "secret",
    "policy.yaml": "mine",
    "operations/motd.yaml": "mine",
    "nomad/web.nomad": "mine",
    "roles/mine/tasks/main.yml": "mine",
}
STAYS = {"flows/mine.py": "mine", "compose.yaml": "mine"}
PATCHES = {"roles/common/tasks/main.yml": "patched", "roles/common/files/added": "patched"}


def write(folder: Path, files: dict[str, str]) -> None:
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content.encode())


def files_in(folder: Path) -> dict[str, str]:
    found = {str(each.relative_to(folder)): each for each in folder.rglob("*") if each.is_file()}
    hidden = (".git/", ".update/")
    return {n: path.read_bytes().decode() for n, path in found.items() if not n.startswith(hidden)}


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    publish(tmp_path / "source", "0.7.0", OLD)
    git(tmp_path, "clone", "--quiet", "source", "clone")
    return tmp_path / "clone"


@pytest.fixture
def edited(clone: Path) -> Path:
    write(clone, MOVES | STAYS | PATCHES | {"prefect.yaml": FLOWS + ENTRY})
    (clone / "muster.toml").chmod(0o600)
    write(clone, {"flows/gone/__pycache__/left.pyc": ""})
    git(clone, "add", "playbook.yaml", "nomad")
    return clone


def assert_moved(clone: Path) -> None:
    found = files_in(clone / "site")
    assert ["mine"] == [e["name"] for e in yaml.safe_load(found.pop("prefect.yaml"))["deployments"]]
    assert (MOVES | STAYS, False) == (found, (clone / "site/flows/gone").exists())
    assert 0o600 == stat.S_IMODE((clone / "site/muster.toml").stat().st_mode)
    assert "roles/common/tasks/main.yml" == git(clone, "diff", "--name-only", "HEAD")
    assert (STAYS | PATCHES).items() <= files_in(clone).items()
    assert (clone / "policy.yaml").samefile(clone / "site/policy.yaml")
    assert not any((clone / name).exists() for name in ("roles/mine", "nomad/web.nomad"))


def test_the_files_move_once(edited: Path) -> None:
    assert "roles/mine" in clone_site.move_in(edited)
    assert_moved(edited)
    write(edited, {"playbook.yaml": "a developer's"})
    assert [] == clone_site.move_in(edited)
    assert "a developer's" == (edited / "playbook.yaml").read_text()


def test_private_folders_stay_private_and_hidden_files_in_reach(clone: Path) -> None:
    write(clone, {"inventory/host_vars/attic.yml": "secret", ".vault_pass": "secret"})
    write(clone, {".git/info/exclude": ".vault_pass\n"})
    (clone / "inventory/host_vars").chmod(0o700)
    clone_site.move_in(clone)
    copies = [clone / "site/inventory/host_vars", *clone.glob(".update/*/inventory/host_vars")]
    assert [0o700, 0o700] == [stat.S_IMODE(each.stat().st_mode) for each in copies]
    assert (clone / "site/.vault_pass").samefile(clone / ".vault_pass")


def test_an_interrupted_move_is_finished(edited: Path, tmp_path: Path, monkeypatch) -> None:
    """It is interrupted before each of its renames in turn."""
    monkeypatch.setattr(clone_site, "_sync", lambda _: None)  # the whole disk, a hundred times
    monkeypatch.setattr(os, "fsync", lambda _: None)

    def interrupting(real, left: list[int]):
        def rename(*paths):
            left[0] -= 1
            if left[0] < 0:
                raise KeyboardInterrupt
            return real(*paths)

        return rename

    for count in itertools.count():
        copy, left = shutil.copytree(edited, tmp_path / str(count)), [count]
        with monkeypatch.context() as patch:
            for name in ("rename", "replace"):
                patch.setattr(os, name, interrupting(getattr(os, name), left))
            try:
                clone_site.move_in(copy)
                break
            except KeyboardInterrupt:
                pass
        clone_site.move_in(copy)
        assert_moved(copy)
    assert count > len(MOVES)


def test_a_rollback_puts_the_present_files_back(edited: Path) -> None:
    before = files_in(edited)
    clone_site.move_in(edited)
    write(edited / "site", since := {"policy.yaml": "stricter", "nomad/new.nomad": "new"})
    clone_site.move_back(edited)
    assert before | since == files_in(edited)
    assert not (edited / "muster.toml").is_symlink()


def test_a_version_that_has_a_site_keeps_it(clone: Path) -> None:
    write(clone, {".gitignore": "/site\n", "site/policy.yaml": "mine"})
    clone_site.move_back(clone)
    assert (clone / "site/policy.yaml").exists()


def test_a_rollback_overwrites_nothing_of_the_owners(clone: Path) -> None:
    clone_site.move_in(clone)
    write(clone, {"playbook.yaml": "here", "site/playbook.yaml": "there"})
    write(clone, {"site/inventory/static.yaml": "own_keys:", "site/flows/check.py": "other"})
    clone_site.move_back(clone)
    assert ["here"] == [each.read_text() for each in clone.glob("playbook.yaml*.orig")]
    wanted = {"playbook.yaml": "there", "inventory/static_site.yaml": "own_keys:"}
    assert (OLD | wanted).items() <= files_in(clone).items()


def test_commits_are_copied_and_stay(clone: Path) -> None:
    publish(clone, "Mine", own := {"playbook.yaml": "mine", "nomad/web.nomad": "mine"})
    clone_site.move_in(clone)
    assert (own, "") == (files_in(clone / "site"), git(clone, "diff", "HEAD"))


def test_variables_get_what_ansible_needs_to_read_them(clone: Path) -> None:
    write(clone, {"inventory/host_vars/a.yaml": "", "group_vars/all.yaml": ""})
    clone_site.move_in(clone)
    assert {"inventory/static.yaml", "playbook.yaml"} < files_in(clone / "site").keys()


def test_a_linked_role_keeps_its_target(clone: Path, tmp_path: Path) -> None:
    write(tmp_path, {"theirs/tasks/main.yml": "theirs"})
    (clone / "roles/theirs").symlink_to("../../theirs")
    clone_site.move_in(clone)
    assert (clone / "site/roles/theirs").samefile(tmp_path / "theirs")


def test_a_control_nodes_copy_is_compared_with_the_update(
    clone: Path, tmp_path: Path, monkeypatch
) -> None:
    """0.7.0's updater has carried the owner's files into it."""
    git(tmp_path, "clone", "--quiet", "--bare", "source", "source.git")
    monkeypatch.setattr(clone_site, "NODE_WORK", tmp_path)
    export(clone, commit := git(clone, "rev-parse", "HEAD"), copy := tmp_path / "opt")
    write(copy, MOVES | {RECORD: json.dumps({"commit": commit, "by_update": True})})
    clone_site.move_in(copy)
    assert MOVES == files_in(copy / "site")
