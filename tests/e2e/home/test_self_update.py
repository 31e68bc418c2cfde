"""Updates and rollbacks of a control node, a clone under `up`, and a package."""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml
from playwright.sync_api import Page, expect

from bench.disk import Disk, disk_in
from fleet.home.keys import KeyRole
from fleet.home.settings import Settings
from fleet.machines.registry.database import newest_revision
from lab import machine, teardown
from lab.machine_processes import find_processes
from lab.processes import kill_and_wait
from lab.proxy_process import ensure_proxy, stop_proxy
from lab.store import load_record
from lab.wheels import WHEELS
from tests.conftest import free_port
from tests.support.browser import take_screenshot
from tests.support.control_node import NAME, Node, boot, laboratory
from tests.support.laboratory import inside, require_laboratory, traces
from tests.support.mission_control import approve, press, visit
from tests.support.rollback_story import Family
from tests.support.updates import (
    bring_release,
    cut_power,
    git,
    git_server,
    library_pin,
    publish,
    publish_checkout,
    publish_library,
    publish_release,
)
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]
_SECONDS = 2400
_PIP = {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": WHEELS}
_RELEASE = "d33fccc1"  # 0.7.0, the last one on Debian's Python
_LIBRARY = "muster_test_library"
_OWNERS_FILE = "inventory/group_vars/all.yml"
_OWNERS_NOTE = "# The owner has edited this file.\n"
_OWNERS = {
    "provisioning_api_compiler": False,
    "provisioning_api_embeddings": False,
    "provisioning_api_pip_environment": _PIP,
    "provisioning_api_settings": {"local_expert": False, "offline": True, "machine_watts": 55},
}


def migration(revision: str, after: str, statement: str) -> dict[str, str]:
    code = f"""from alembic import op
revision = "{revision}"
down_revision = "{after}"
def upgrade(): op.execute({statement!r})
"""
    return {f"fleet/machines/registry/migrations/versions/{revision}_test.py": code}


def edited(source: Path, name: str, old: str, new: str) -> dict[str, str]:
    return {name: (source / name).read_text().replace(old, new, 1)}


def publish_first(source: Path) -> str:
    """The code under test, with one more Python package."""
    publish_checkout(source)
    files = edited(source, "constraints.txt", "\n\n", f"\n{library_pin(1)}\n\n")
    return publish(source, "Require a library", files)[:7]


def publish_good(source: Path) -> str:
    """A version with a migration, a newer Python package, and a new file for all machines."""
    tasks = "roles/common/tasks/main.yml"
    added = "- {name: Greet, ansible.builtin.copy: {content: hello, dest: /etc/greeting}}\n"
    files = migration("9001", newest_revision(), "CREATE TABLE good (id INTEGER)")
    files |= edited(source, "constraints.txt", library_pin(1), library_pin(2))
    return publish(source, "Greet", files | {tasks: (source / tasks).read_text() + added})[:7]


def publish_broken(source: Path) -> str:
    """A version whose migration destroys data, and whose API does not start."""
    files = migration("9002", "9001", "UPDATE machines SET name = 'lost-' || name")
    broken = dict.fromkeys(
        ("netboot/serve.py", "standalone/updater/engine.py"), "import no_such_part\n"
    )
    return publish(source, "Break", files | broken)[:7]


def install(node: Node) -> subprocess.CompletedProcess[str]:
    command = ("/root/muster/muster", "control-node", "install", "--no-boot-files", "--yes")
    return node.attempt("env", *map("=".join, _PIP.items()), *command, timeout=_SECONDS)


def push(node: Node) -> None:
    shutil.copytree(node.folder / "source/.git", node.root / "srv/muster.git", dirs_exist_ok=True)


def status(node: Node) -> dict[str, Any]:
    return json.loads((node.root / "etc/muster/update-status.json").read_text())


def possessions(node: Node) -> list[object]:
    """Machines, keys, a conversation, the CA, and the owner's inventory."""
    site = "opt/muster/site" if (node.root / "opt/muster/site").exists() else "opt/muster"
    files = ("var/lib/muster/ca/ca.key", f"{site}/{_OWNERS_FILE}", "etc/muster/prefect-auth")
    paths = ("/api/keys", "/api/conversations/kept/messages")
    asked = [node.agent("GET", path, node.chat_key()) for path in paths]
    assert [200, 200] == [each.status for each in asked]
    return [
        [(each["id"], each["name"], each["state"]) for each in node.machines()],
        [each["name"] for each in json.loads(asked[0].body)],
        b"How is the fleet?" in asked[1].body,
        *((node.root / name).read_text() for name in files),
    ]


def configuration(node: Node) -> str:
    script = "cd /etc/muster; cat muster.toml *.conf p*.json /usr/local/bin/muster"
    return node.inside("sh", "-ec", script)


def library(node: Node) -> int:
    return int(node.inside("/opt/muster/.venv/bin/python", "-m", _LIBRARY))


def python_of(node: Node) -> str:
    return node.inside("readlink", "-f", "/opt/muster/.venv/bin/python").strip()


def power_cycle(node: Node, disk: Disk) -> Node:
    running = find_processes(node.settings, load_record(node.settings, NAME)).all()
    stop_proxy(node.settings)  # its log is on the disk
    cut_power(disk)
    kill_and_wait(running, what=NAME)
    disk.repair()
    ensure_proxy(node.settings)
    return replace(node, machine=machine.boot(node.settings, NAME))


@pytest.fixture(scope="class")
def disk(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Disk]:
    require_laboratory()
    with disk_in(tmp_path_factory.mktemp("update")) as made:
        yield made


@pytest.fixture(scope="class")
def installed(disk: Disk) -> Iterator[Node]:
    """A control node of the release, with a machine, a key and a conversation."""
    with laboratory(disk.path, "10.214.55.0/24") as settings:
        made = boot(settings, disk.path.parent)
        publish_library(made.root / WHEELS.lstrip("/"))
        bring_release(settings, made.machine, _RELEASE)
        publish_release(made.folder / "source", _RELEASE)
        push(made)
        script = """apt-get -q update; apt-get -qy install --no-install-recommends git
            git clone -q /srv/muster.git /root/muster"""
        made.inside("sh", "-ec", script, timeout=_SECONDS)
        (made.root / "root/muster" / _OWNERS_FILE).write_text(yaml.safe_dump(_OWNERS))
        with (made.root / "root/muster/inventory/static.yaml").open("a") as static:
            static.write(_OWNERS_NOTE)
        done = install(made)
        assert 0 == done.returncode, done.stdout + done.stderr
        made.inside("muster", "machine", "add", "attic")
        made.agent("POST", "/api/keys", made.chat_key(), {"name": "hall", "role": "viewer"})
        question = {"text": "How is the fleet?", "conversation": "kept"}
        made.agent("POST", "/api/chat", made.chat_key(), question)
        yield made


@pytest.fixture
def node(installed: Node) -> Node:
    """It has other processes after the power cut."""
    return replace(installed, machine=machine.get_machine(installed.settings, NAME))


class TestControlNode:
    """Each test goes on from the one before."""

    def test_the_release_updates_itself_to_this_version(self, node: Node) -> None:
        before, version = possessions(node), publish_first(node.folder / "source")
        assert "/usr/bin/python3.13" == python_of(node)
        push(node)
        node.inside("muster", "self", "update", "--yes", timeout=_SECONDS)
        assert f"Version {version}" in node.inside("muster", "self", "status")
        assert (False, "") == (status(node)["machines_behind"], status(node)["machines_error"])
        assert python_of(node).startswith("/usr/local/lib/muster-python/")
        assert _OWNERS_NOTE in (node.root / "opt/muster/site/inventory/static.yaml").read_text()
        assert before == possessions(node)

    def test_rollback_returns_to_the_release(self, node: Node) -> None:
        before = possessions(node)
        node.agent("POST", "/api/lists/items", node.chat_key(), {"items": "bread"})
        node.inside("muster", "self", "rollback", "--yes", timeout=_SECONDS)
        assert b"bread" in node.agent("GET", "/api/lists", node.chat_key()).body
        assert (False, "") == (status(node)["machines_behind"], status(node)["machines_error"])
        assert "/usr/bin/python3.13" == python_of(node)
        assert _OWNERS_NOTE in (node.root / "opt/muster/inventory/static.yaml").read_text()
        node.inside("systemctl", "is-active", "muster-backup.timer")
        assert before == possessions(node)

    def test_its_clone_brings_the_release_to_this_version(self, node: Node) -> None:
        before, version = possessions(node), git(node.folder / "source", "rev-parse", "HEAD")[:7]
        node.inside("git", "-C", "/root/muster", "pull")
        done = install(node)
        assert 0 == done.returncode, done.stdout + done.stderr
        assert f"Muster is up to date: {version}." in node.inside("muster", "self", "update")
        assert before == possessions(node)

    def test_an_update_from_the_page_survives_a_kill_and_a_power_cut(
        self, node: Node, disk: Disk
    ) -> None:
        def begin(page: Page) -> None:
            visit(page, "settings/update")
            press(page, "Check for updates")
            press(page, "Update Muster")
            expect(page.get_by_label("Approvals")).to_contain_text("Greet")
            take_screenshot(page, "views/update")
            approve(page)
            expect(page.locator("main")).to_contain_text("Updating from")

        def see_outcome(page: Page) -> None:
            visit(page, "settings/update")
            expect(page.locator("main")).to_contain_text("Updated from")

        before = possessions(node), configuration(node)
        assert all(before[0])
        version = publish_good(node.folder / "source")
        push(node)
        node.on_page(begin)
        wait_for("the installation", lambda: status(node)["latest"]["step"] == "install", 900)
        node.inside("systemctl", "kill", "--signal=KILL", "muster-update.service")
        (packages,) = node.root.glob("opt/muster/.venv/lib/*/site-packages")
        wait_for("the new package", (packages / f"{_LIBRARY}-2.dist-info").exists, _SECONDS)
        node = power_cycle(node, disk)
        wait_for("its end", lambda: status(node)["latest"]["outcome"] != "unfinished", _SECONDS)
        assert ("", 3) == (status(node)["latest"]["error"], status(node)["latest"]["tries"])
        node.on_page(see_outcome)
        asked = ("systemctl", "is-active", "muster-update.service")
        wait_for("the machines", lambda: node.attempt(*asked).returncode, _SECONDS)
        assert (False, "") == (status(node)["machines_behind"], status(node)["machines_error"])
        assert f"Version {version}" in node.inside("muster", "self", "status")
        assert ("hello", 2) == (node.inside("cat", "/etc/greeting"), library(node))
        assert before == (possessions(node), configuration(node))

    def test_a_broken_update_goes_back_by_itself(self, node: Node) -> None:
        before, good = (possessions(node), configuration(node)), status(node)["undoable"]["new"]
        publish_broken(node.folder / "source")
        push(node)
        done = node.attempt("muster", "self", "update", "--yes", timeout=_SECONDS)
        assert (1, True) == (done.returncode, "no_such_part" in done.stderr), done.stderr
        assert f"Muster is at {good}" in done.stderr
        assert before == (possessions(node), configuration(node))
        assert "no_such_part" in node.inside("muster", "audit", "--json")

    def test_the_older_clone_cannot_replace_it(self, node: Node) -> None:
        assert "has updated itself" in " ".join(install(node).stderr.split())

    def test_a_rollback_says_what_it_loses(self, node: Node) -> None:
        before = possessions(node)
        node.inside("muster", "machine", "add", "latecomer")
        said = node.inside("muster", "self", "rollback", "--yes", timeout=_SECONDS)
        assert "These machines will be forgotten: latecomer" in said
        assert (before, 1) == (possessions(node), library(node))
        assert [] == list(
            node.root.glob("opt/muster/fleet/machines/registry/migrations/versions/9*")
        )


class Laptop:
    def __init__(self, folder: Path, command: Path, **settings: object) -> None:
        own = {"HOME": folder / "home", "SITE": folder / "site", "AGENT": False, "OFFLINE": True}
        own |= {"API_PORT": free_port(), "PREFECT_PORT": free_port(), **settings}
        (folder / "site").mkdir()
        outer = {k: v for k, v in os.environ.items() if not k.startswith(("MUSTER_", "PYTHON"))}
        publish_library(folder / "wheels")
        outer |= dict.fromkeys(("PIP_FIND_LINKS", "UV_FIND_LINKS"), str(folder / "wheels"))
        self.options = {"env": outer | {f"MUSTER_{k}": str(v) for k, v in own.items()}, "cwd": "/"}
        self.command = command

    def run(self, *words: str, code: int = 0) -> str:
        done = subprocess.run(
            [self.command, *words], capture_output=True, text=True, check=False, **self.options
        )
        assert code == done.returncode, done.stdout + done.stderr
        return done.stdout + done.stderr

    def machines(self) -> list[str]:
        return [each["name"] for each in json.loads(self.run("machine", "list", "--json"))]


def library_in(venv: Path) -> int:
    return int(subprocess.check_output([venv / "bin/python", "-m", _LIBRARY]))


@pytest.fixture
def url(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    """Of the repository `source`, on a git server."""
    monkeypatch.setenv("GIT_SSL_CAINFO", str(tmp_path / "git.pem"))
    with git_server(tmp_path) as server:
        yield f"{server}/source"


def test_up_starts_again_in_its_terminal_and_keeps_its_laboratory(tmp_path: Path, url: str) -> None:
    def has_started(times: int) -> bool:
        assert up.poll() is None, log.read_text()
        return log.read_text().count("Everything runs") == times

    require_laboratory()
    publish_first(source := tmp_path / "source")
    git(tmp_path, "clone", "--quiet", url, "clone")
    laptop, log = Laptop(tmp_path, tmp_path / "clone/muster"), tmp_path / "up.log"
    lab, command = Settings(home=tmp_path / "home"), [laptop.command, "up", "--lab=1"]
    with ExitStack() as stack:
        stack.callback(teardown.cleanup_leftovers, lab)
        file = stack.enter_context(log.open("w"))
        up = subprocess.Popen(command, stdout=file, stderr=file, **laptop.options)
        stack.callback(stack.enter_context(up).terminate)
        wait_for("up", lambda: has_started(1), _SECONDS)
        running, good = machine.list_machines(lab), publish_good(source)
        assert "• Greet" in laptop.run("self", "update", "--yes")
        wait_for("up to start again", lambda: has_started(2), _SECONDS)
        assert running == machine.list_machines(lab)
        assert "hello" == inside(lab, "lab-1", "cat", "/etc/greeting")
        up.terminate()
        assert (0, []) == (up.wait(), traces(lab))
    publish_broken(source)
    assert f"Muster is at {good}" in laptop.run("self", "update", "--yes", code=1)
    assert (["lab-1"], "") == (laptop.machines(), git(tmp_path / "clone", "status", "--short"))
    assert 2 == library_in(tmp_path / "clone/.venv")


def test_a_familys_data_survives_an_update_from_the_release_and_back(tmp_path: Path) -> None:
    def wait_for_start(times: int) -> None:
        def has_started() -> bool:
            assert up.poll() is None, log.read_text()
            return log.read_text().count("Everything runs") == times

        wait_for("up", has_started, _SECONDS)

    release = publish_release(source := tmp_path / "source", _RELEASE)[:7]
    git(tmp_path, "clone", "--quiet", str(source), "clone")
    family = Family(Settings(home=tmp_path / "home", agent_port=free_port()))
    agent = {"AGENT": True, "AGENT_PORT": family.settings.agent_port, "LOCAL_EXPERT": False}
    laptop, log = Laptop(tmp_path, tmp_path / "clone/muster", **agent), tmp_path / "up.log"
    with ExitStack() as stack:
        file = stack.enter_context(log.open("w"))
        up = subprocess.Popen([laptop.command, "up"], stdout=file, stderr=file, **laptop.options)
        stack.callback(stack.enter_context(up).terminate)
        wait_for_start(1)
        for name in ("olga", "lost"):
            family.invite(name, KeyRole.OPERATOR)
        laptop.run("machine", "add", "attic")
        family.write_before_the_update()
        publish_checkout(source)
        laptop.run("self", "update", "--yes")
        wait_for_start(2)
        laptop.run("machine", "add", "latecomer")
        family.write_after_the_update()
        before = family.reminders()
        said = laptop.run("self", "rollback", "--yes")
        assert ("Kept letters: 1" in said, f"Muster is at {release}" in said) == (True, True)
        wait_for_start(3)
        assert ["attic", "latecomer"] == laptop.machines()
        family.check_the_release(before)
        laptop.run("self", "update", "--yes")
        wait_for_start(4)
        family.check_the_next_update(before)


def install_tool(folder: Path, package: str, **settings: object) -> Laptop:
    laptop = Laptop(folder, folder / "bin/muster", **settings)
    folders = {"UV_TOOL_DIR": folder / "tools", "UV_TOOL_BIN_DIR": laptop.command.parent}
    folders |= {"UV_CACHE_DIR": Settings().cache_dir / "uv", "UV_PYTHON": sys.executable}
    command = [sys.executable, "-m", "uv", "tool", "install", "--quiet", package]
    subprocess.run(command, env=laptop.options["env"] | folders, check=True)
    return laptop


@pytest.mark.parametrize("kind", ["wheel", "git"])
def test_a_package_reaches_a_ready_machine(tmp_path: Path, url: str, kind: str) -> None:
    require_laboratory()
    publish_checkout(source := tmp_path / "source")
    package = f"git+{url}"
    if kind == "wheel":
        build = [sys.executable, "-m", "pip", "wheel", "--quiet", "--no-deps", "-w", "../dist", "."]
        subprocess.run(build, cwd=source, check=True)
        (package,) = map(str, tmp_path.glob("dist/*.whl"))
    laptop = install_tool(tmp_path, package, AGENT=True, AGENT_PORT=free_port(), LOCAL_EXPERT=False)
    shutil.rmtree(source)
    assert "lab-1 is ready" in laptop.run("up", "--lab=1", "--check")


def test_a_tool_of_uv_is_updated_and_rolled_back(tmp_path: Path, url: str) -> None:
    first, venv = publish_first(source := tmp_path / "source"), tmp_path / "tools/muster"
    laptop = install_tool(tmp_path, f"git+{url}")
    laptop.run("machine", "add", "attic")
    good = publish_good(source)
    laptop.run("self", "update", "--yes")
    assert f"Version {good}, from {url}" in laptop.run("self", "status")
    assert f"Muster is up to date: {good}." in laptop.run("self", "update")
    assert 2 == library_in(venv)
    laptop.run("machine", "add", "latecomer")
    assert "forgotten: latecomer" in laptop.run("self", "rollback", "--yes")
    assert f"Version {first}, from {url}" in laptop.run("self", "status")
    assert (["attic"], 1) == (laptop.machines(), library_in(venv))
