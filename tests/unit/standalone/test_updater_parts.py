"""Sources, the owner's files, the saved data, and what the service user may ask for."""

import asyncio
import json
import os
import re
import sqlite3
from contextlib import closing
from pathlib import Path
from unittest.mock import AsyncMock, Mock
from urllib.parse import urlsplit

import pytest
import yaml
from hypothesis import given
from hypothesis import settings as examples
from hypothesis import strategies as st

from agent_app.tools.self_update import make_tools
from cli.self_update import __main__ as steps
from fleet.home.settings import Settings
from runtime.update_plans import restarted_up
from standalone.base.errors import MusterError, Unreachable
from standalone.base.product import PRODUCT
from standalone.updater import control_node, offers, service
from standalone.updater.files import mirror
from standalone.updater.source import RECORD, Source, plain_url, source_of, upstream_of
from standalone.updater.state import Offer, Plan, Workplace
from standalone.updater.terminal import WAITING_UP
from tasks.backups import before_update
from tests.support.updates import git, publish


def tree(folder: Path, files: dict[str, str]) -> Path:
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(content)
    return folder


def contents(folder: Path) -> dict[str, str]:
    return {str(p.relative_to(folder)): p.read_text() for p in folder.rglob("*") if p.is_file()}


def package(folder: Path, direct: dict[str, object]) -> Path:
    record = "muster-0.1.0+9.gaaaaaaa.dist-info/direct_url.json"
    return tree(folder, {record: json.dumps(direct), "product/__init__.py": ""}) / "product"


@examples(max_examples=50, derandomize=True, deadline=None)
@given(st.text("ab:@%+=", min_size=1))
def test_a_recorded_url_has_no_credentials(secret: str) -> None:
    assert "https://example.org/a@b" == plain_url(f"https://{secret}@example.org/a@b")


def test_a_clones_source_is_the_branch_that_it_follows(tmp_path: Path) -> None:
    commit = publish(tmp_path / "source", "First")
    git(tmp_path, "clone", "--quiet", "source", "clone")
    publish(clone := tmp_path / "clone", "The owner's")
    git(clone, "remote", "set-url", "origin", "https://token@example.org/m")
    assert Source("https://example.org/m", "refs/heads/main", commit, 1) == source_of(clone)


@pytest.mark.parametrize(("url", "source"), [("/v/.update/1/m.whl", "/kept"), ("/a%20b", "/a b")])
def test_a_package_keeps_its_source_until_it_is_installed_by_hand(tmp_path, url, source) -> None:
    product = tree(package(tmp_path, {"url": f"file://{url}"}), {RECORD: Source("/kept").to_json()})
    assert source == source_of(product).url


@pytest.mark.parametrize("ref", ["HEAD", "main", "refs/heads/main"])
def test_a_local_source_leads_to_the_upstream_that_has_its_commit(tmp_path, ref) -> None:
    commit = publish(tmp_path / "source", "First")
    git(tmp_path, "clone", "--quiet", "source", "first")
    git(tmp_path, "clone", "--quiet", "first", "second")
    local = Source(str(tmp_path / "second"), ref, commit[:8], 1)
    assert local == upstream_of(local)
    git(tmp_path / "first", "remote", "set-url", "origin", "https://token@example.org/m")
    assert Source("https://example.org/m", "refs/heads/main", commit[:8], 1) == upstream_of(local)
    own = Source(local.url, ref, publish(tmp_path / "second", "The owner's"))
    for kept in (own, Source(), Source(local.url), Source(str(tmp_path / "gone.whl"))):
        assert kept == upstream_of(kept)


@pytest.mark.parametrize(
    ("old", "kept"), [("/gone/m", "/new"), ("", "/new"), ("/", "/"), ("git@a:m", "git@a:m")]
)
def test_a_rollback_brings_back_no_dead_source(tmp_path, old, kept) -> None:
    product = tree(tmp_path, {RECORD: Source(old, commit="old").to_json()})
    offers.replace_dead_source(product, Offer("/new", commit="new"))
    assert Source(kept, commit="old") == source_of(product)


def test_the_guides_url_names_a_host_and_leads_to_the_clone() -> None:
    """Debian 12's pipx refuses a git URL without a host."""
    guide = (PRODUCT / "docs/guides/update.md").read_text().replace("$PWD", "/clone")
    [url] = re.findall(r'pipx install .* "git\+(.*)"', guide)
    assert ("localhost", "/clone") == (urlsplit(url).hostname, plain_url(url))


def test_a_wheel_is_followed_by_the_newest_in_its_folder(tmp_path: Path) -> None:
    old, new = (f"muster-0.1.0+{each}-py3-none-any.whl" for each in ("9.gaaaaaaa", "11.gbbbbbbb"))
    product = package(tree(tmp_path, {old: "", new: ""}), {"url": (tmp_path / old).as_uri()})
    offer = offers.check(Workplace(tmp_path / "work"), Plan("package", str(product), "", ""))
    assert (str(tmp_path / new), 2) == (offer.url, offer.count)


def test_the_service_user_cannot_name_what_is_installed(tmp_path: Path, monkeypatch) -> None:
    old, between, _ = (publish(tmp_path / "source", subject) for subject in "abc")
    record = Source(str(tmp_path / "source"), commit=old).to_json()
    plan = Plan("control-node", str(tree(tmp_path / "opt", {RECORD: record})), "", "")
    monkeypatch.setattr(control_node, "own_plan", lambda: plan)
    monkeypatch.setattr(control_node, "service_user", lambda: "nobody")
    place = Workplace(tmp_path / "work")
    assert {} == json.loads(service.answer("check", place))
    assert ["c", "b"] == place.read().offer.news
    assert "c" == git(place.mirror, "log", "-1", "--format=%s", "HEAD")
    for request in (f"update {between[:7]}", f"update {old[:7]}", "check /srv", "rollback", ""):
        assert json.loads(service.answer(request, place))["detail"]
    assert place.read().latest is None
    (tmp_path / "source/.git/refs").chmod(0o777)
    assert "nobody can change" in service.answer("check", place)


def test_an_approval_is_for_the_version_that_it_showed(settings, tmp_path, monkeypatch) -> None:
    (tool,) = make_tools(settings)
    monkeypatch.setattr(service, "SOCKET", tmp_path / "socket")
    monkeypatch.setattr(Workplace, "of_product", lambda: Workplace(tmp_path))
    with pytest.raises(MusterError, match="in a terminal"):
        asyncio.run(tool.settle({}))
    service.SOCKET.touch()
    Workplace(tmp_path).note(offer=Offer(commit="a" * 40, count=1))
    approved = asyncio.run(tool.settle({}))
    assert {"version": "aaaaaaa"} == approved
    Workplace(tmp_path).note(offer=Offer(commit="b" * 40, count=2))
    with pytest.raises(MusterError):
        asyncio.run(tool.settle(approved))


@pytest.mark.parametrize(
    ("address", "status", "failures", "expected"),
    [
        ("192.0.2.1", "offline", 0, (True, 1)),
        ("192.0.2.1", "offline", 1, (False, 1)),
        ("192.0.2.1", "online", 0, (True, 0)),
        ("10.213.0.2", "online", 2, (True, 3)),
        ("10.213.0.2", "off", 0, (False, 0)),
    ],
)
def test_a_machine_in_doubt_is_asked(monkeypatch, address, status, failures, expected) -> None:
    query = AsyncMock(side_effect=[*[Unreachable("No route.")] * failures, None])
    monkeypatch.setattr(steps.ssh, "query", query)
    machine = Mock(address=address, health=Mock(status=status))
    loaded = Settings(ssh_proxies=("10.213.0.0/24=false %h %p",))
    assert expected == (steps._is_on(loaded, machine), query.call_count)


def test_no_up_waits_after_a_power_cut(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(Workplace, "of_product", lambda: Workplace(tmp_path))
    (file := tmp_path / WAITING_UP).touch()
    assert restarted_up() is None
    file.write_text(str(os.getpid()))
    assert os.getpid() == restarted_up()
    os.utime(file, (0, 0))
    assert restarted_up() is None


def test_recorded_variables_are_never_templates() -> None:
    class Loader(yaml.SafeLoader):
        pass

    Loader.add_constructor("!unsafe", lambda _, node: ("unsafe", node.value))
    text = control_node.as_extra_vars({"a": {"b": ["{{ ü", 1, None, True, "no"]}})
    assert {"a": {"b": [("unsafe", "{{ ü"), 1, None, True, "no"]}} == yaml.load(text, Loader)


def test_a_mirror_keeps_the_folder_and_what_is_excepted(tmp_path: Path) -> None:
    files = {"was-folder": "1", "was-file/a": "1", "site-packages/a": "1"}
    target = tree(tmp_path / "b", {"was-folder/a": "", "was-file": "", "new": "", "kept": ""})
    before = target.stat()
    mirror(tree(tmp_path / "a", files), target, ["kept"])
    assert files | {"kept": ""} == contents(target)
    assert os.path.samestat(before, target.stat())


def test_a_rollback_restores_the_data_but_not_logs_or_the_term(settings: Settings) -> None:
    def sql(statement: str) -> list[tuple[str]]:
        with closing(sqlite3.connect(home / "agent/agent.db")) as database:
            return database.execute(statement).fetchall()

    names = ("keys/a", "logs/api.log", "term.json", "agent/b")
    home = tree(settings.home, dict.fromkeys(names, "old"))
    (home / "keys/a").chmod(0o600)
    sql("CREATE TABLE old (a)")
    before_update.save(settings, "1")
    sql("ALTER TABLE old RENAME TO new")
    tree(home, dict.fromkeys((*names, "added/c"), "new"))
    (home / "keys/a").unlink()
    for _ in range(2):
        before_update.restore(settings, "1")
    assert ["old", "new", "new", "old"] == [(home / name).read_text() for name in names]
    assert (0o600, False) == ((home / "keys/a").stat().st_mode & 0o777, (home / "added").exists())
    assert [("old",)] == sql("SELECT name FROM sqlite_master")
    assert "new" == (home / "before-update/1-replaced/home/added/c").read_text()
