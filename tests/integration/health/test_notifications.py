"""Outboxes and the watch of Muster itself, with a real registry and webhooks on loopback."""

import io
import json
import threading
import time
from contextlib import ExitStack, closing
from datetime import UTC, datetime, timedelta
from urllib.parse import parse_qs

import httpx
import pytest
import requests
from sqlalchemy import event

from catalogue.home.editable.editing import edit_now
from clients.prefect.client import Prefect
from fleet.base.finding import Finding
from fleet.base.processes.worker_thread import WorkerThread
from fleet.health import current, outbox
from fleet.health.alerts import Alert
from fleet.health.stored import alerts, watches
from fleet.health.stored.checks import record_checks
from fleet.home import live_runs
from fleet.home.editable.views import Edit
from fleet.home.pki import authority
from fleet.home.settings import Settings
from fleet.machines.readings.check import Check
from fleet.machines.readings.table import Readings
from monitor import delivery
from monitor.heartbeat import Heartbeat
from monitor.notifier import Notifier
from monitor.self_watch import SelfWatch
from standalone.base import locks
from tests.conftest import free_port
from tests.support.health import URL_SECRET, add_ready, receiving

TELEGRAM = f"tgram://123456789:{'t' * 35}/1001"
PUSHOVER = f"pover://{'u' * 30}@{'t' * 30}"


class Monitor:
    """The notifier and the watch of Muster itself on a simulated clock. Prefect never starts."""

    def __init__(self, home, registry, stack):
        self.home, self.registry, self.stack = home, registry, stack
        self.now = datetime.now(UTC)
        self.http = stack.enter_context(httpx.Client())

    def restart(self, *urls, threads=(), **more):
        quick = {"notify_delay": 0, "notify_recovery_delay": 0, "disk_full_percent": 100}
        self.settings = Settings(
            home=self.home, notify_urls=urls, prefect_port=free_port(), **quick, **more
        )
        self.prefect = self.stack.enter_context(closing(Prefect(self.settings)))
        self.notifier = Notifier(self.settings, self.registry)
        self.heartbeat = Heartbeat(self.settings, self.notifier.is_monitoring)
        self.watch = SelfWatch(
            self.settings,
            self.registry,
            threads=threads,
            senders=self.notifier.senders,
            heartbeat=self.heartbeat,
        )

    def find(self, *reasons):
        """Make these the only problems, each on a machine of its name's first word."""
        findings = tuple(
            Finding(kind="backup_failed", machine=each.split()[0], values={"reason": each})
            for each in reasons
        )
        until = self.now + timedelta(days=9)
        watches.save(self.registry, watches.Watch(name="t", valid_until=until, findings=findings))

    def run(self, rounds=1, step=300):
        for _ in range(rounds):
            self.now += timedelta(seconds=step)
            self.watch.look(self.prefect, self.http, self.now)
            self.notifier.notify(self.now)
            for sender in self.notifier.senders:
                sender.deliver(self.now)

    def status(self):
        with self.registry.read() as session:
            found = current.snapshot(session, self.settings, self.now, started_at=self.now)
        return [each.kind for each in found.conditions()]


@pytest.fixture
def stack():
    with ExitStack() as opened:
        yield opened


@pytest.fixture
def monitor(settings, make_registry, stack, request):
    url = settings.registry_url
    if getattr(request, "param", "") == "postgresql":
        settings.home.mkdir()
        url = request.getfixturevalue("migrated_postgresql_url")
    return Monitor(settings.home, make_registry(url), stack)


@pytest.fixture
def good(stack):
    return stack.enter_context(receiving())


@pytest.fixture
def bad(stack):
    return stack.enter_context(receiving())


@pytest.fixture
def fake_service(monkeypatch):
    """Answers Apprise's requests in place of Telegram and Pushover: `accepts(fields)` decides."""

    def serve(accepts):
        accepted = []

        def send(_, request, **__):
            body = request.body
            fields = json.loads(body) if body[0] == "{" else parse_qs(body)
            answer = requests.Response()
            answer.status_code, answer._content = 200 if accepts(fields) else 400, b"{}"
            accepted.extend([fields] if answer.ok else [])
            return answer

        monkeypatch.setattr(requests.Session, "send", send)
        monkeypatch.setattr("apprise.URLBase.throttle", lambda *_, **__: None)
        return accepted

    return serve


def failed(name):
    return f"{name}: The last backup failed: {name}"


@pytest.mark.parametrize("monitor", ["sqlite", "postgresql"], indirect=True)
def test_a_target_that_was_down_catches_up_in_order_after_a_restart(monitor, good, bad):
    bad.status = 500
    monitor.restart(good.url, bad.url)
    monitor.find("a")
    monitor.run(3)
    monitor.find()
    monitor.run(3)
    assert ["notification_failing"] == monitor.status()
    bad.status = 200
    monitor.restart(bad.url, good.url)
    monitor.run(3)
    remedy = "Fix the cause, then run: muster backup create"
    assert [f"{failed('a')}\n{remedy}\nResolved: {failed('a')}"] == bad.messages
    down = "Notifications cannot be delivered to URL 2 (JSON)"
    assert [failed("a"), down, f"Resolved: {failed('a')}", f"Resolved: {down}"] == good.headlines
    assert [] == monitor.status()
    assert not any(URL_SECRET.encode() in e.read_bytes() for e in monitor.home.rglob("*.*"))


@pytest.mark.parametrize("monitor", ["postgresql"], indirect=True)
def test_an_alert_with_a_null_byte_is_stored(monitor, good):
    monitor.restart(good.url)
    monitor.find("nas said \0 and more")
    monitor.run()
    with monitor.registry.read() as session:
        assert any("and more" in each.text for each in alerts.listing(session))


def test_retries_back_off(monitor, bad):
    attempts = []
    bad.accepts = lambda message: attempts.append(monitor.now) if "backup" in message else None
    monitor.restart(bad.url)
    monitor.find("a")
    monitor.run(16, step=10)
    assert [0, 10, 30, 70, 150] == [(each - attempts[0]).seconds for each in attempts]


def test_a_later_target_learns_what_is_open_in_the_owners_language(monitor, good, bad):
    monitor.restart(good.url)
    monitor.find("a", "b")
    monitor.run()
    monitor.find("b")
    monitor.restart(good.url, bad.url, notify_language="de")
    monitor.run()
    monitor.find()
    monitor.run()
    assert ["Muster: 1 zu prüfen", "Muster: 1 behoben"] == bad.titles
    assert f"Behoben: {bad.headlines[0]}" == bad.messages[1]
    assert "backup failed" not in "".join(bad.messages)
    assert 1 == sum("to check" in each or "zu prüfen" in each for each in good.titles)
    assert "The last backup failed: b" in monitor.settings.todo_file.read_text()


def test_an_update_repeats_nothing(monitor, good):
    with monitor.registry.write() as session:
        sent = Alert("health+backup_failed:", "a", "old text", monitor.now, notified=True)
        alerts.store(session, [], [sent])
    monitor.restart(good.url)
    monitor.find("a")
    monitor.run()
    monitor.find()
    monitor.run()
    assert ["Resolved: a: old text"] == good.messages


def test_a_rejected_message_does_not_block_the_next(monitor, bad):
    bad.accepts = lambda message: "spam" not in message
    monitor.restart(bad.url)
    monitor.find("a", "spam", "c")
    monitor.run(6)
    rejected = "This service did not accept a notification. See: muster status"
    assert ([rejected, failed("a"), failed("c")], ["backup_failed"] * 3) == (
        bad.headlines,
        monitor.status(),
    )


def test_a_full_queue_loses_no_open_condition(monitor, bad, monkeypatch):
    monkeypatch.setattr(outbox, "MAX_WAITING", 2)
    bad.status = 500
    monitor.restart(bad.url)
    for name in "abcdef":
        monitor.find(name)
        monitor.run()
    bad.status = 200
    monitor.run(2)
    assert "Too many messages were waiting" in bad.messages[0]
    assert (failed("f"), False) == (bad.headlines[1], failed("d") in "".join(bad.messages))


def test_parts_fit_the_limit_and_a_failed_part_repeats_no_other(monitor, fake_service):
    answers = iter([True, False])
    sent = fake_service(lambda fields: len(fields["message"][0]) <= 1024 and next(answers, True))
    monitor.restart(PUSHOVER)
    words = [[f"w{n}x{word}y" for word in range(300 if n == 3 else 30)] for n in range(10)]
    monitor.find(*(" ".join([f"pc{n}", *each]) for n, each in enumerate(words)))
    monitor.run(2)
    received = " ".join(each["message"][0] for each in sent).split()
    assert [w for each in words for w in each] == [w for w in received if w.endswith("y")]


def test_a_recipient_that_fails_does_not_flood_the_other(monitor, fake_service):
    sent = fake_service(lambda fields: fields["chat_id"] == 1001)
    monitor.restart(f"{TELEGRAM}/1002")
    monitor.find("a")
    monitor.run(6)
    first, second = (each["text"] for each in sent)
    assert (True, True) == (failed("a") in first, "recipient 2 of URL 1 (Telegram)" in second)


def test_a_hanging_target_delays_no_other(monitor, good, bad, stack):
    released, arrived = threading.Event(), threading.Event()
    bad.accepts, good.accepts = lambda _: released.wait(60), lambda _: arrived.set() or True
    monitor.restart(bad.url, good.url, health_every=0.1)
    monitor.find("a")
    monitor.notifier.start()
    stack.callback(monitor.notifier.stop)
    stack.callback(released.set)
    assert (True, []) == (arrived.wait(15), bad.messages)


@pytest.mark.parametrize("broken", ["PRAGMA query_only=ON", "no such statement"])
def test_a_failing_registry_is_notified_once(monitor, good, broken):
    """First it cannot be written, as on a full disk; then it cannot be read either."""

    def fail(connection):
        connection.exec_driver_sql(broken)

    monitor.restart(good.url, heartbeat_url=f"http://127.0.0.1:{good.server_port}/ping")
    monitor.find("a")
    monitor.run()
    event.listen(monitor.registry.engine, "engine_connect", fail)
    monitor.run(4)
    monitor.heartbeat.beat()
    text = "Muster's registry cannot be written: the machines are not watched"
    assert [failed("a"), text] == good.headlines
    if "query_only" in broken:
        assert ["registry_failing", "backup_failed"] == monitor.status()
    event.remove(monitor.registry.engine, "engine_connect", fail)
    monitor.registry.engine.dispose()
    monitor.run(3)
    monitor.heartbeat.beat()
    assert [failed("a"), text, f"Resolved: {text}", "/ping"] == good.headlines


def test_unchanged_findings_are_written_twice_a_minute(monitor):
    monitor.restart()
    monitor.run()
    sent = []
    event.listen(monitor.registry.engine, "before_cursor_execute", lambda *x: sent.append(x[2]))
    monitor.run(12, step=5)
    assert 2 == sum(each.startswith("UPDATE watches") for each in sent)


def test_a_failing_heartbeat_is_a_condition(monitor, bad, caplog):
    monitor.restart(heartbeat_url=f"http://127.0.0.1:{bad.server_port}/{URL_SECRET}")
    monitor.run()
    seen = []
    for bad.status in (404, 404, 200):
        pause = monitor.heartbeat.beat()
        monitor.run()
        seen.append((pause, monitor.status()))
    assert [(5, []), (20, ["heartbeat_failing"]), (60, [])] == seen
    assert URL_SECRET not in caplog.text + monitor.settings.todo_file.read_text()


def test_a_hanging_thread_is_a_condition_and_stops_the_heartbeat(monitor, stack, monkeypatch):
    entered, released = threading.Event(), threading.Event()

    class Hanging(WorkerThread):
        def _run(self):
            while not self._stopping.is_set():
                entered.set()
                released.wait(60)

    monkeypatch.setattr("monitor.self_watch._HANG_SECONDS", 0)
    monitor.restart(threads=[thread := Hanging("power")])
    thread.start()
    stack.callback(thread.stop)
    stack.callback(released.set)
    entered.wait(60)
    monitor.run()
    assert (["thread_stopped"], False) == (monitor.status(), monitor.notifier.is_monitoring())


def test_boot_files_and_certificates(monitor):
    monitor.restart(public_url="https://127.0.0.1", dnsmasq_log_path=monitor.home / "log")
    own = authority.authority_of(monitor.settings)
    authority.ensure(own, ["127.0.0.1"], monitor.now - timedelta(days=380))
    monitor.run()
    assert ["boot_files_missing", "certificate_expiring"] == monitor.status()
    authority.ensure(own, ["127.0.0.1"], monitor.now)
    monitor.run()
    assert ["boot_files_missing"] == monitor.status()


def test_a_stopped_prefect_is_one_item_with_its_worker_and_unit(monitor, monkeypatch):
    monitor.restart()
    monitor.run(2)
    assert [] == monitor.status(), "it may still be starting"
    monkeypatch.setattr("monitor.progress.GRACE_SECONDS", 0)
    monitor.run(2, step=30)
    unit = Finding(kind="unit_failed", machine="control", subject="muster-prefect.service")
    watches.save(
        monitor.registry, watches.Watch(name="t", valid_until=monitor.now, findings=(unit,))
    )
    assert ["prefect_down"] == monitor.status()


def test_targets_and_the_heartbeat_follow_their_settings_without_a_restart(monitor, good, bad):
    def edit(action, value, name="notify_urls"):
        edit_now(monitor.settings, Edit(name=name, action=action, value=value))

    monitor.restart()
    monitor.find("pc-1 is gone")
    monitor.run()
    bad.status = 500
    edit("add", bad.url)
    edit("add", good.url)
    monitor.run(4)
    assert 1 == sum("pc-1 is gone" in each for each in good.messages)
    assert "notification_failing" in monitor.status()

    edit("remove", "1")
    bad.status = 200
    monitor.find("pc-1 is gone", "pc-2 is gone")
    monitor.run(3)

    assert [1, 1] == [sum(f"pc-{n} is gone" in each for each in good.messages) for n in (1, 2)]
    assert "notification_failing" not in monitor.status()
    with monitor.registry.read() as session:
        assert ([], 1) == (bad.messages, len(alerts.outboxes(session)))
    edit("set", f"http://127.0.0.1:{bad.server_port}/beat", "heartbeat_url")
    monitor.heartbeat.beat()
    assert ["/beat"] == bad.messages


class FakeMatrix:
    """Like a real server, it confirms and drops a transaction id that it has seen before."""

    def __init__(self):
        self.room, self.tokens, self.logins = {}, {"Bearer syt_token"}, 0

    def send(self, request, **_):
        token, answer = request.headers.get("Authorization"), requests.Response()
        answer.status_code, body = 200, {"room_id": "!r:test", "user_id": "@muster:test"}
        if request.url.endswith("/login"):
            self.logins += 1
            self.tokens.add(f"Bearer login-{self.logins}")
            body |= {"access_token": f"login-{self.logins}", "home_server": "test"}
        elif token not in self.tokens:
            answer.status_code = 401
        elif "/send/" in request.url:
            self.room.setdefault((token, request.url), json.loads(request.body)["body"])
        answer.raw = io.BytesIO(json.dumps(body).encode())
        return answer


@pytest.mark.parametrize(("login", "logins"), [("syt_token", 0), ("muster:password", 2)])
def test_matrix_gets_every_alert_also_after_a_sign_out(monitor, monkeypatch, login, logins):
    server = FakeMatrix()
    monkeypatch.setattr(requests.Session, "send", server.send)
    monkeypatch.setattr("apprise.URLBase.throttle", lambda *_, **__: None)
    monitor.restart(f"matrix://{login}@127.0.0.1:{free_port()}/!r:test")
    for names in ("a", "ab", "abc"):
        monitor.find(*names)
        monitor.run(2)
        server.tokens.discard("Bearer login-1")
    assert [1, 1, 1] == [sum(failed(n) in text for text in server.room.values()) for n in "abc"]
    assert logins == server.logins
    assert [True] == [each.delivered for each in delivery.send_test(monitor.settings)]


def test_a_new_critical_consequence_is_sent_once(monitor, good):
    def find(*findings):
        until = monitor.now + timedelta(days=9)
        watches.save(
            monitor.registry, watches.Watch(name="t", valid_until=until, findings=findings)
        )
        monitor.run(2)

    offline = Finding(kind="offline", machine="a", severity="critical")
    old = Finding(kind="backup_old", values={"day": "Monday"}, causes=(offline.id,))
    leaderless = Finding(
        kind="no_leader", severity="critical", values={"follows": 0}, causes=(offline.id,)
    )
    monitor.restart(good.url)
    find(offline)
    find(offline, old, leaderless.model_copy(update={"due": monitor.now + timedelta(days=1)}))
    assert ["a: offline"] == good.headlines
    find(offline, leaderless)
    monitor.restart(good.url)
    find(offline, leaderless)
    assert ["a: offline", "It got worse (a): the cluster has no leader"] == good.headlines


def test_a_stalled_run_is_notified_until_its_process_ends(monitor, good):
    monitor.restart(good.url)
    folder, at = monitor.settings.locks_dir, time.monotonic() - 600
    with locks.hold(locks.run_lock_path(folder, "r"), what="the run", timeout=0):
        run = live_runs.LiveRun(name="update", step="a: apt", moved_at=at, output=("waiting",))
        live_runs.write(folder, "r", run)
        monitor.run()
    monitor.run(2)
    text = "The run update (a: apt) makes no progress. Its last output: waiting"
    assert [text, f"Resolved: {text}"] == good.headlines


@pytest.mark.parametrize(("labels", "warnings"), [({"cluster": "server"}, 1), ({}, 3)])
def test_an_old_reading_does_not_report_a_members_recovered_agents(monitor, labels, warnings):
    monitor.restart(grace_period=0)
    machine = add_ready(monitor.registry, "pc", labels=labels)
    units = ("consul.service", "nomad.service", "web.service")
    times = [monitor.now - timedelta(seconds=ago) for ago in range(120, 0, -10)]
    checks = [Check(machine.id, at, Readings(at=at, failed_units=units)) for at in times]
    with monitor.registry.write() as session:
        record_checks(session, checks, monitor.settings)
    assert warnings == monitor.status().count("unit_failed")
