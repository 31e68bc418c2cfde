"""A standby in a folder: the real feed, receiver, watch and restore, without SSH or systemd.

Consul, Prefect and the watch's two steps are fakes. tests/e2e/household/test_standby.py has them.
"""

import json
import os
import random
import sqlite3
import stat
import sys
import time
from contextlib import closing, nullcontext
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace as Fake

import pytest

from agent_app.storage.store import Store
from clients.restic import Snapshot
from clients.ssh import standby_link
from fleet.backups import standby_copy
from fleet.cluster import standby, standby_report
from fleet.home import active, control_node
from fleet.home.keys import Keyring, KeyRole
from fleet.home.local_keys import ensure_local_keys
from fleet.machines.readings.records import Health
from fleet.machines.registry import health, machines
from fleet.machines.registry.database import open_registry
from fleet.rooms import records as rooms
from fleet.rooms.records import Room
from monitor import cut_off, standby_feed
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from standalone.standby import place, status, watch
from standalone.standby.copy_store import BLOCK_BYTES, Entry
from standalone.standby.place import Place
from tasks.backups import restore, save, work
from tasks.backups.fetch import InFolder
from tasks.home.control_node import takeover
from tasks.home.standby import send_rest
from tests.support.backups import create_cheap_repository, settings_below
from tests.support.health import add_ready, receiving

APPROVAL = """INSERT INTO approvals (id, tool, arguments, digest, risk, preview, prepared,
conversation, turn, requester, origin, state, created_at, expires_at)
VALUES ('{0}', 'reboot', '{{"password": "x"}}', '', 'write', '', 1,
'', '', '', '', '{0}', '', '')"""


class Pair:
    """A control node `node` and its standby `attic`, in a cluster of three."""

    def __init__(self, folder, registry, settings):
        self.folder, self.registry, self.settings = folder, registry, settings
        self.place, self.is_on, self.now = Place(folder / "attic"), True, 0
        self.consul, self.runs, self.is_watched = "", [], True
        prefect = Fake(
            recent_runs=lambda **_: [], create_run=lambda *_, **more: self.runs.append(more)
        )
        self.feed = standby_feed.StandbyFeed(settings, registry, prefect)

    def command(self, _, __, part):
        if not self.is_on:
            return ["sh", "-c", "echo 'ssh: connect: No route to host' >&2; exit 255"]
        return [sys.executable, "-m", "standalone.standby.receiver", part, str(self.place.root)]

    async def license(self, _, __, licence):
        self.consul = licence

    @property
    def fleet(self):
        with self.registry.read() as session:
            return machines.listing(session)

    def poll(self):
        if self.is_watched:
            self.place.note_round()
        self.now = max(self.now, time.monotonic()) + 100
        self.feed.poll(self.now)
        return standby.freshness(self.settings)

    def refresh(self):
        send_rest(self.settings, standby.chosen(self.settings, self.fleet), self.fleet)
        return self.poll()

    def sql(self, statement, settings=None):
        with closing(sqlite3.connect((settings or self.settings).agent_dir / "agent.db")) as db, db:
            return db.execute(statement).fetchall()

    def switch_off(self):
        self.is_on = False
        self.feed._link._ssh.kill()

    def taken_over(self):
        """The standby's home after it has restored its copy."""
        new, state = settings_below(self.folder / "new"), self.folder / "state"
        backup = Snapshot(
            id="move", time=datetime.now(UTC), host=takeover.unpack(state), home_id=""
        )
        source = InFolder(state, backup)
        restore.restore(new, source, nullcontext, work.quietly, takeover.keep_withdrawals)
        return new


@pytest.fixture
def pair(tmp_path, monkeypatch):
    settings = settings_below(tmp_path, notify_language="en")
    for each in "attic/run", "attic/var/lib", "attic/etc/muster", "new":
        (tmp_path / each).mkdir(parents=True)
    (tmp_path / "attic/etc/muster/standby").touch()
    Store(settings.agent_dir / "agent.db").close()
    ensure_local_keys(settings)
    Keyring(settings).create("lost", KeyRole.OPERATOR, by="owner")
    monkeypatch.chdir(PRODUCT)
    with closing(open_registry(settings.registry_url)) as registry:
        for n, name in enumerate(("node", "attic", "third"), 1):
            add_ready(registry, name, address=f"127.0.0.{n}", ssh_host_keys=[name])
        made = Pair(tmp_path, registry, settings)
        named = {each.name: each for each in made.fleet}
        standby.choose(settings, named["attic"])

        def own(fleet):
            return next(each for each in fleet if each.name == "node")

        monkeypatch.setattr(standby_link, "receiver_command", made.command)
        monkeypatch.setattr(standby_feed.standby_licence, "write", made.license)
        credentials = Fake(is_formed=lambda _: True, token_of=lambda *_: "token")
        monkeypatch.setattr(standby_feed, "credentials", credentials)
        monkeypatch.setattr(standby_feed, "login", lambda *_: Fake(port=22))
        monkeypatch.setattr(standby_feed, "own_machine", own)
        monkeypatch.setattr(standby, "is_automatic", lambda *_: True)
        monkeypatch.setattr(control_node, "name", lambda: "node")
        monkeypatch.setattr(takeover, "_PLACE", made.place)
        monkeypatch.setattr(takeover, "load_settings", lambda **_: settings)
        yield made
        made.feed._disconnect()


def names_of_keys(settings):
    return [key.name for key in Keyring(settings).listing()]


def test_the_standby_is_licensed_once_it_has_both_parts_of_its_copy(pair):
    assert ("incomplete", "", 1) == (pair.poll().lag, pair.consul, len(pair.runs))
    state = pair.refresh()
    assert ("", True, 1) == (state.lag, state.is_armed, len(pair.runs))
    assert pair.consul == pair.place.order().licence != ""


def test_what_changed_after_the_last_backup_is_taken_over(pair):
    pair.refresh()
    for state in "open", "running", "done":
        pair.sql(APPROVAL.format(state))
    Keyring(pair.settings).revoke("lost")
    Keyring(pair.settings).create("new", KeyRole.VIEWER, by="owner")
    with rooms.editing(pair.settings) as stored:
        stored |= {"hall": Room(name="hall"), "den": Room(name="den", machine="other")}
    pair.poll()

    new, node = pair.taken_over(), next(each for each in pair.fleet if each.name == "node")

    assert ["new"] == names_of_keys(new)
    assert {"hall": node.id, "den": "other"} == {n: r.machine for n, r in rooms.read(new).items()}
    found = pair.sql("SELECT id, state, arguments LIKE '%password%' FROM approvals", new)
    assert [("done", "done", 1), ("open", "void", 0), ("running", "void", 0)] == sorted(found)
    assert ("node", None) == (standby.last_takeover(new).former, standby.chosen(new, pair.fleet))
    assert active.read(new).term.number > active.read(pair.settings).term.number
    assert 0o600 == stat.S_IMODE(new.chat_key_file.stat().st_mode)
    with closing(open_registry(new.registry_url)) as registry, registry.read() as session:
        assert 3 == len(machines.listing(session))


def test_an_abandoned_takeover_does_not_make_the_next_one_lose_a_new_key(pair):
    pair.refresh()
    pair.taken_over()
    Keyring(pair.settings).create("new", KeyRole.VIEWER, by="owner")
    pair.poll()
    assert ["lost", "new"] == sorted(names_of_keys(pair.taken_over()))


def test_a_standby_that_was_off_gets_revocations_from_the_backup(pair):
    create_cheap_repository(pair.folder / "repository")
    kit = save.repository_of(pair.settings)
    (pair.settings.home / "recovery_kit.json").write_text(kit.model_dump_json())
    save.status.update(pair.settings.home)
    pair.refresh()
    pair.switch_off()
    Keyring(pair.settings).revoke("lost")
    state = pair.poll()
    assert ("unreachable", False, "") == (state.lag, state.is_armed, pair.consul)
    save.save(pair.settings, prunes=False)

    pair.place.asked.touch()
    assert [] == names_of_keys(pair.taken_over())


def test_a_dropped_connection_does_not_withdraw_the_licence(pair):
    pair.refresh()
    pair.feed._link._ssh.kill()
    assert pair.poll().is_armed


def test_after_an_update_the_standby_keeps_the_old_copy_until_it_has_the_new_code(
    pair, monkeypatch
):
    pair.refresh()
    monkeypatch.setattr(control_node, "stamp", lambda: "newer")
    Keyring(pair.settings).revoke("lost")
    assert ("other_version", "", 1) == (pair.poll().lag, pair.consul, len(pair.runs))
    assert ["lost"] == names_of_keys(pair.taken_over())
    assert pair.refresh().is_armed
    assert [] == names_of_keys(pair.taken_over())


def test_a_standby_whose_watch_has_never_run_is_not_ready(pair):
    pair.is_watched = False
    assert not pair.refresh().is_armed
    report = standby_report.read(pair.settings, pair.fleet)
    assert "Its watch does not answer" in standby_report.sentences(pair.settings, report)[-1].to(
        "en"
    )


def test_the_watchs_sign_of_life_expires_if_the_heartbeats_stop(pair):
    state, now = pair.refresh(), datetime.now(UTC)
    assert [True, False] == [state.at(now + timedelta(minutes=n)).is_armed for n in (1, 4)]


def test_an_updated_standby_is_asked_through_its_new_receiver(pair, monkeypatch):
    """The receiver of 0.8.0 says nothing about the watch, and would outlive the update."""
    pair.refresh()
    pair.feed._disconnect()
    without = ["sh", "-c", """"$@" | sed -u 's/, "is_watching": true//'""", "sh"]
    with monkeypatch.context() as patch:
        patch.setattr(standby_link, "receiver_command", lambda *a: without + pair.command(*a))
        assert not pair.poll().is_armed
    monkeypatch.setattr(control_node, "stamp", lambda: "newer")
    assert "other_version" == pair.poll().lag
    assert pair.refresh().is_armed


def test_an_earlier_muster_cannot_overwrite_the_copy(pair):
    pair.refresh()
    pair.place.accept(replace(pair.place.order(), term=5, control="later"))
    assert "the standby of a later Muster, on later" in pair.poll().detail


def test_an_unreadable_file_withdraws_the_licence(pair, monkeypatch):
    def refuse(*_):
        raise PermissionError(13, "Permission denied", "secrets.yaml")

    pair.refresh()
    monkeypatch.setattr(standby_link, "scan", refuse)
    assert ("secrets.yaml" in pair.poll().detail, pair.consul) == (True, "")


def test_a_former_standby_that_is_back_loses_its_copy(pair, monkeypatch):
    standby.mark_former(pair.settings, standby.chosen(pair.settings, pair.fleet), has_keys=True)
    standby.choose(pair.settings, None)
    assert (None, []) == (pair.poll(), pair.runs)
    monkeypatch.setattr("fleet.machines.registry.tables.MachineRow.health", Health(status="online"))
    pair.poll()
    pair.poll()
    assert ["attic"] == [run["name"] for run in pair.runs]


def test_without_a_standby_the_licence_is_withdrawn(pair):
    pair.refresh()
    standby.choose(pair.settings, None)
    assert (None, "") == (pair.poll(), pair.consul)


def test_one_change_writes_a_few_blocks_of_a_large_database(pair, monkeypatch):
    pair.sql("CREATE TABLE filler AS SELECT randomblob(4000000) AS data")
    pair.refresh()
    sent = []
    monkeypatch.setattr(standby_link.progress, "report", lambda: sent.append(BLOCK_BYTES))
    pair.sql(APPROVAL.format("open"))
    pair.poll()
    assert 0 < sum(sent) < 200_000


def tree_of(folder):
    return {
        path.relative_to(folder): (
            path.lstat().st_mode,
            os.readlink(path) if path.is_symlink() else path.is_file() and path.read_bytes(),
        )
        for path in folder.rglob("*")
    }


def test_the_copy_matches_the_source_after_random_changes(pair):
    chance, source = random.Random(1), pair.folder / "source"
    (source / "sub").mkdir(parents=True)
    names = ["a", "sub/b", "grüße\n", os.fsdecode(b"\xff"), "sub/ c"]
    sizes = [0, 1, BLOCK_BYTES, BLOCK_BYTES + 1, 3 * BLOCK_BYTES]
    command, scanned = pair.command(None, None, "rest"), {}
    with closing(standby_link.Link(pair.settings, pair.fleet[0], command)) as link:
        for number in range(25):
            (path := source / chance.choice(names)).unlink(missing_ok=True)
            if (kind := chance.random()) < 0.7:
                size = chance.choice(sizes)
                path.write_bytes(chance.choice([chance.randbytes(size), bytes(size)]))
                path.chmod(chance.choice([0o600, 0o755]))
            elif kind < 0.85:
                path.symlink_to("/nowhere")
            paths = {str(each.relative_to(source)): each for each in source.rglob("*")}
            link.send(scanned := standby_link.scan(paths, scanned), {})
            with pair.place.copy("rest") as store:
                store.write_out(pair.folder / str(number))
            assert tree_of(source) == tree_of(pair.folder / str(number))


def test_a_file_that_changes_during_the_transfer_leaves_the_old_copy_intact(pair):
    (file := pair.folder / "file").write_text("first")
    with closing(
        standby_link.Link(pair.settings, pair.fleet[0], pair.command(0, 0, "rest"))
    ) as link:
        link.send(standby_link.scan({"file": file}, {}), {})
        file.write_text("second")
        scanned = standby_link.scan({"file": file}, {})
        file.write_text("third!")
        with pytest.raises(SetupFailed, match="changed while it was sent"):
            link.send(scanned, {})
    with pair.place.copy("rest") as store:
        store.write_out(pair.folder / "out")
        with pytest.raises(ValueError, match="leads out"):
            store.switch({"../x": Entry(stat.S_IFREG)}, {})
    assert "first" == (pair.folder / "out/file").read_text()


@pytest.mark.parametrize(
    ("name", "is_recent"),
    [
        ("databases/agent.db", True),
        ("home/agent/keys.json", True),
        ("home/agent/drawer/letter.pdf", True),
        ("home/jobs/applications/diary.json", True),
        ("home/agent/.keys.json.x.tmp", False),
        ("home/logs/api.log", False),
        ("home/assets/pins.json", False),
        ("databases/registry.dump", False),
    ],
)
def test_which_files_are_sent_on_every_change(name, is_recent):
    assert is_recent == standby_copy.is_recent(Path(name))


class Watching:
    """The standby's watch on a clock of its own. `steps` are those that it has run."""

    def __init__(self, pair, receiver):
        self.pair, self.receiver, self.now = pair, receiver, time.monotonic()
        self.is_up, self.licence, self.steps, self.during_adopt = False, "granted", [], lambda: ""

    def boot(self):
        (self.pair.place.root / "run/muster-standby/call.json").unlink(missing_ok=True)
        self.watch = watch.Watch(self.pair.place)

    def run(self, step):
        self.steps.append(step)
        return (self.during_adopt() or "") if step == "adopt" else ""

    def after(self, seconds, *, is_asked=False):
        for _ in range(seconds // 20):
            self.now += 20
            if "commit" not in self.steps:
                self.watch.round(is_asked=is_asked)
        return self.steps


@pytest.fixture
def watching(pair, monkeypatch):
    pair.refresh()
    with receiving() as receiver:
        made = Watching(pair, receiver)
        pair.place.accept(replace(pair.place.order(), urls=[receiver.url]))
        monkeypatch.setattr(watch, "time", Fake(monotonic=lambda: made.now, time=time.time))
        consul = Fake(hears=lambda _: made.is_up, licence=lambda _: made.licence)
        monkeypatch.setattr(watch, "consul", consul)
        monkeypatch.setattr(watch, "_greets", lambda *_: False)
        monkeypatch.setattr(watch.router, "is_connected", lambda *_, **__: True)
        monkeypatch.setattr(watch.Watch, "_run", lambda _, step: made.run(step))
        monkeypatch.setattr(status, "_FILE", pair.folder / "status.json")
        made.boot()
        yield made


def test_only_a_watch_that_finishes_its_rounds_makes_the_standby_ready(pair, watching, monkeypatch):
    pair.is_watched, watching.is_up = False, True
    with monkeypatch.context() as patch:
        patch.setattr(place, "time", Fake(monotonic=lambda: time.monotonic() - 61))
        watching.after(20)  # it has hung since
    assert not pair.poll().is_armed

    with monkeypatch.context() as patch:
        patch.setattr(watch.Watch, "_forget_outage", lambda _: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            watching.after(20)
    # The copy is fresh, so a watch that returns after the control node's death may use it.
    assert (False, True) == (pair.poll().is_armed, bool(pair.consul))

    watching.after(20)
    assert pair.poll().is_armed


def test_five_minutes_count_from_the_standbys_own_boot(watching):
    assert [] == watching.after(280)
    watching.boot()
    assert [] == watching.after(280)
    assert ["adopt", "commit"] == watching.after(40)


def test_the_takeover_is_abandoned_if_the_control_node_returns_during_the_restore(watching):
    watching.during_adopt = lambda: setattr(watching, "is_up", True)
    assert ["adopt"] == watching.after(500)
    assert ("following", False) == (status.read().verdict, status.read().is_taking_over)


def test_a_commit_that_reached_the_machines_goes_on_after_a_power_cut(watching):
    place, term = watching.pair.place, active.Term(number=1234, holder="attic")
    place.loaded.write_text("1234")
    assert [] == watching.after(20)
    watching.is_up = True
    (place.root / "var/lib/muster-terms").write_text(f"# muster-term 0 {term.model_dump_json()}\n")
    assert ["commit"] == watching.after(20)


def test_a_takeover_that_was_dropped_is_forgotten(watching):
    """A later move to this PC would otherwise end like a takeover, and leave the cluster alone."""
    watching.pair.place.loaded.write_text("1234")
    watching.is_up = True
    assert [] == watching.after(20)
    assert not watching.pair.place.loaded.exists()


def test_a_standby_of_an_earlier_muster_never_acts(watching):
    term = active.Term(number=1234, holder="third").model_dump_json()
    (watching.pair.place.root / "var/lib/muster-terms").write_text(f"# muster-term 0 {term}\n")
    assert ([], []) == (watching.after(1000, is_asked=True), watching.receiver.messages)


def test_without_a_quorum_the_standby_notifies_once_and_waits_for_a_request(watching):
    watching.licence = "no_majority"
    assert [] == watching.after(2000)
    assert 1 == len(watching.receiver.messages)
    assert "take-over" in json.dumps(watching.receiver.messages, default=str)
    assert ["adopt", "commit"] == watching.after(20, is_asked=True)


def test_a_request_is_ignored_while_the_control_node_answers(watching):
    watching.is_up = True
    assert [] == watching.after(20, is_asked=True)
    watching.is_up = False
    assert [] == watching.after(200)


def test_a_failed_takeover_is_reported_once_and_tried_again(watching):
    watching.during_adopt = lambda: "The disk is full."
    assert ["adopt"] * 3 == watching.after(1000)
    assert ("The disk is full.", 1) == (status.read().error, len(watching.receiver.messages))


def test_takeover_is_manual_if_heartbeats_stopped_long_before_the_outage(watching):
    watching.is_up = True  # as after a rollback to a version that knows no standby
    watching.after(700)
    watching.is_up = False
    watching.boot()
    assert ([], "by_hand") == (watching.after(1000), status.read().verdict)


def test_planned_downtime_reaches_the_standby(pair, watching):
    with pair.registry.write() as session:
        health.plan_downtime(session, "node", "off", by="owner", now=datetime.now(UTC))
    pair.poll()
    watching.boot()
    assert ([], "planned") == (watching.after(2000), status.read().verdict)


@pytest.mark.parametrize("was_replaced", [False, True])
def test_a_cut_off_control_node_stays_muted_until_it_is_back_and_not_replaced(
    pair, monkeypatch, was_replaced
):
    pair.refresh()
    settings, network = pair.settings, Fake(is_up=True)
    with rooms.editing(settings) as stored:
        stored["hall"] = Room(name="hall")

    def ask(*_):
        if network.is_up and was_replaced and active.read(settings).is_cut_off:
            active.observe(settings, active.Term(number=9, holder="other", host="attic"))
        return network.is_up

    monkeypatch.setattr(cut_off.router, "is_connected", lambda _: network.is_up)
    monkeypatch.setattr(cut_off, "_has_majority", ask)
    watcher = cut_off.CutOffWatch(settings, pair.registry, pair.feed)

    def is_listening_after(seconds):
        for _ in range(3):
            watcher.poll(pair.feed.contact_at + seconds)
        return not rooms.in_effect(settings)["hall"].muted

    assert is_listening_after(1000)  # only the standby is away
    network.is_up = False
    assert [True, False] == [is_listening_after(140), is_listening_after(160)]
    network.is_up = True
    assert is_listening_after(400) != was_replaced
