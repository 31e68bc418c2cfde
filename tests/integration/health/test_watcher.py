"""The member's real program and Apprise on loopback. Members are folders; systemd is a fake."""

import json
import os
import shlex
import socketserver
import subprocess
import sys
import threading
from contextlib import closing
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace as Fake

import pytest
from typer.testing import CliRunner

from catalogue.home.editable import editing
from cli.main import app
from fleet.home.editable.views import Edit
from fleet.home.settings import Settings
from fleet.machines.readings.records import Health
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from monitor import watcher
from standalone.base.errors import Unreachable
from standalone.member import control_node_watcher
from tests.support.health import URL_SECRET, add_ready, receiving
from tests.support.standby import stand_by

ORDER = "var/lib/muster-watcher/order.json"


class House:
    def __init__(self, folder, settings, registry, receiver):
        self.folder, self.settings, self.registry = folder, settings, registry
        self.receiver, self.is_up, self.down, self.now = receiver, True, set(), 0
        self.muster = watcher.Watcher(settings, registry)

    async def ssh(self, _, machine, command, given):
        if machine.name in self.down:
            raise Unreachable(f"{machine.name} did not answer.")
        argv = [sys.executable, *shlex.split(command)[1:-1], self.folder / machine.name]
        subprocess.run(argv, input=given, check=True)

    def call(self, **changes):
        for name, value in changes.items():
            editing.edit_now(self.settings, Edit(name=name, value=value))
        self.now += 120
        self.muster.poll(self.now)
        return self.holders()

    def holders(self):
        return [name for name in ("a", "b", "c", "node") if (self.folder / name / ORDER).exists()]

    def messages_after(self, minutes):
        for _ in range(minutes):
            for name in self.holders():
                control_node_watcher.check(self.folder / name)
        return len(self.receiver.messages)


@pytest.fixture
def house(tmp_path, monkeypatch):
    (tmp_path / "systemctl").write_text('#!/bin/sh\necho "$@" >>"$0.log"')
    (tmp_path / "systemctl").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setattr("fleet.machines.registry.tables.MachineRow.health", Health(status="online"))
    settings = Settings(home=tmp_path / "home", notify_language="en")

    def greet(connection, *_):
        connection.sendall(b"SSH-2.0-test\r\n" * made.is_up)

    with (
        closing(open_registry(settings.registry_url)) as registry,
        receiving() as receiver,
        socketserver.TCPServer(("127.0.0.1", 0), greet) as sshd,
    ):
        for n, name in enumerate(("node", "a", "b"), 1):
            add_ready(
                registry,
                name,
                address=f"127.0.0.{n}",
                ssh_host_keys=[name],
            )
            for each in "run", "var/lib", "etc/systemd/system":
                (tmp_path / name / each).mkdir(parents=True)
        made = House(tmp_path, settings, registry, receiver)
        monkeypatch.setattr(watcher.ssh, "run", made.ssh)
        monkeypatch.setattr(watcher.control_node, "addresses", lambda: {"127.0.0.1"})
        monkeypatch.setattr("socket.gethostname", lambda: "node")
        monkeypatch.setattr(watcher, "login", lambda *_: Fake(port=sshd.server_address[1]))
        threading.Thread(target=sshd.serve_forever, daemon=True).start()
        assert ([], "") == (made.call(), made.muster.error)
        assert ["a"] == made.call(notify_urls=receiver.url)
        yield made
        sshd.shutdown()


def test_each_death_is_reported_once(house):
    house.is_up, root = False, house.folder / "a"
    assert 0 == house.messages_after(9)
    subprocess.check_call([sys.executable, "-I", (root / ORDER).with_name("watcher.py"), root])
    assert ["Muster: the control node node does not answer"] == house.receiver.titles
    (root / "run/muster-watcher.json").unlink()  # the member restarts
    assert 1 == house.messages_after(40)
    house.call()
    house.receiver.status = 500
    assert 1 == house.messages_after(20)
    house.receiver.status = 200
    assert 2 == house.messages_after(40)


def test_a_long_update_and_restarts_are_not_reported(house):
    for house.is_up, minutes in (False, 8), (True, 90), (False, 9), (True, 1), (False, 9):
        assert 0 == house.messages_after(minutes)


def test_a_restored_control_node_gives_the_same_member_its_address(house, monkeypatch):
    house.muster = watcher.Watcher(house.settings, house.registry)
    monkeypatch.setattr(watcher, "address_towards", lambda _: "127.0.0.9")
    assert ["a"] == house.call()
    assert "127.0.0.9" == json.loads((house.folder / "a" / ORDER).read_text())["host"]


def test_only_a_retired_watcher_gets_a_successor(house, monkeypatch):
    house.down = {"a"}
    assert (["a"], "a did not answer.") == (house.call(), house.muster.error)
    with house.registry.write() as session:
        machines.retire(session, "a", now=datetime.now(UTC))
    monkeypatch.setattr(control_node_watcher, "_ABANDONED_MINUTES", 15)
    for _ in range(2):
        assert (["a", "b"], 0) == (house.call(), house.messages_after(12))
    assert (["b"], "") == (house.holders(), house.muster.error)


def test_a_lone_control_node_warns_of_nothing_and_asks_its_next_machine(house):
    with house.registry.write() as session:
        for name in "ab":
            machines.retire(session, name, now=datetime.now(UTC))
    assert ([], "") == (house.call(), house.muster.error)
    for each in "run", "var/lib", "etc/systemd/system":
        (house.folder / "c" / each).mkdir(parents=True)
    add_ready(house.registry, "c", address="127.0.0.4", ssh_host_keys=["c"])
    assert ["c"] == house.call()


def test_a_standby_replaces_the_watcher_only_while_its_watch_answers(house):
    with house.registry.read() as session:
        standby = next(each for each in machines.listing(session) if each.name == "b")
    now, minute = datetime.now(UTC), timedelta(minutes=1)
    for until, holders in (None, ["a"]), (now + 3 * minute, []), (now - minute, ["a"]):
        stand_by(house.settings, standby, watched_until=until)
        assert holders == house.call()


def test_turning_it_off_deletes_the_urls_once_the_member_answers(house):
    order = house.folder / "a" / ORDER
    assert (0o600, True) == (order.stat().st_mode & 0o777, URL_SECRET in order.read_text())
    house.down = {"a"}
    assert ["a"] == house.call(notify_from_member="false")
    house.down = set()
    house.call()
    assert [] == [each for each in (house.folder / "a").rglob("*") if each.is_file()]
    assert "disable --now" in (house.folder / "systemctl.log").read_text()


def test_the_command_asks_first(tmp_path, monkeypatch):
    monkeypatch.setenv("MUSTER_HOME", str(tmp_path))
    for answer in "ny":
        done = CliRunner().invoke(
            app, ["settings", "set", "notify_from_member", "false"], f"{answer}\n"
        )
        assert "stores all notification URLs" in done.output
        assert (answer == "n") == Settings(home=tmp_path).notify_from_member
