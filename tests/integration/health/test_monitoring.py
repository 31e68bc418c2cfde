"""Health history and notifications, with a real registry, API and webhook on a simulated clock."""

import asyncio
import json
import re
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import func, select

from clients.muster_api import MusterApi
from fleet.backups import status
from fleet.cluster import inventory
from fleet.health.conditions import Mute
from fleet.health.stored import alerts, mutes
from fleet.health.stored.checks import record_checks
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.readings.check import Check
from fleet.machines.readings.counters import Counters
from fleet.machines.readings.smart import SmartDisk
from fleet.machines.readings.table import Readings
from fleet.machines.registry import events, health, health_history, machines, smart_history
from fleet.machines.registry.database import Registry
from fleet.machines.registry.tables import DISK_SAMPLES, HEALTH_SAMPLES
from monitor.collector import Collector
from monitor.notifier import Notifier
from monitor.probe import Probe
from standalone.base.errors import InvalidRequest
from tests.conftest import free_port
from tests.integration.conftest import OPERATOR_KEY
from tests.support.command_line import run_muster
from tests.support.enrolled import key
from tests.support.health import URL_SECRET, Receiver, add_ready, receiving


class SimulatedFleet:
    """Machines whose checks are made up. Each `run` has a new notifier, as after a restart."""

    def __init__(self, settings: Settings, registry: Registry) -> None:
        self.settings, self.registry = settings, registry
        self.machines = [add_ready(registry, "pc-1")]
        self.now = datetime.now(UTC)

    def run(self, seconds: int, *, down: int = 0, step: int = 30, **readings: object) -> None:
        notifier = Notifier(self.settings, self.registry)
        for _ in range(seconds // step):
            self.now += timedelta(seconds=step)
            checks = [Check(m.id, self.now, error="timed out") for m in self.machines[:down]]
            checks += [Check(m.id, self.now, Readings(**readings)) for m in self.machines[down:]]
            with self.registry.write() as session:
                record_checks(session, checks, self.settings)
            notifier.notify(self.now)
            for sender in notifier.senders:
                sender.deliver(self.now)

    def open_entries(self) -> list[bool]:
        return [entry.open for entry in todo.read(self.settings.todo_file)]


@pytest.fixture
def receiver() -> Iterator[Receiver]:
    with receiving() as server:
        yield server


@pytest.fixture
def fleet(settings: Settings, receiver: Receiver, make_registry) -> SimulatedFleet:
    notifying = Settings(home=settings.home, notify_urls=receiver.url)
    return SimulatedFleet(notifying, make_registry(settings.registry_url))


def test_one_message_for_an_outage_and_one_for_the_recovery(settings, registry, receiver):
    fleet = SimulatedFleet(Settings(home=settings.home, notify_urls=receiver.url), registry)
    fleet.run(90, down=1)
    assert ([], [True]) == (receiver.messages, fleet.open_entries())
    fleet.run(120, down=1)
    fleet.run(120, down=1)
    fleet.run(60)
    assert (["pc-1: offline"], [False]) == (receiver.headlines, fleet.open_entries())
    fleet.run(7200, step=600)
    assert ["pc-1: offline", "Resolved: pc-1: offline"] == receiver.headlines
    with registry.read() as session:
        assert [] == alerts.listing(session)
        timeline = events.timeline(session, fleet.machines[0].id)
    assert ["offline", "online"] == [event.kind for event in timeline]


def test_twenty_machines_lost_together_give_one_message(fleet, receiver):
    fleet.machines += [add_ready(fleet.registry, f"pc-{number}") for number in range(2, 21)]
    fleet.run(30, down=7)
    fleet.run(300, down=20)
    assert [20] == [message.count("offline") for message in receiver.messages]
    fleet.run(90, down=7)
    fleet.run(600)
    assert [0, 20] == [message.count("Resolved") for message in receiver.messages]


@pytest.mark.parametrize("step", [20, 60])
def test_twenty_flaps_give_one_message(fleet, receiver, step):
    for _ in range(20):
        fleet.run(3 * step, down=1, step=step)
        fleet.run(2 * step, step=step)
    assert (1, [False, True]) == (len(receiver.messages), fleet.open_entries())
    fleet.run(4200, step=600)
    assert ["Resolved: pc-1: offline (20 times)"] == receiver.headlines[1:]
    assert not any(fleet.open_entries())


def test_a_short_outage_is_silent(fleet, receiver):
    fleet.run(60, down=1)
    fleet.run(600)
    assert ([], [False]) == (receiver.messages, fleet.open_entries())


def test_planned_downtime_is_silent_and_ends_with_the_wake(fleet, receiver):
    with fleet.registry.write() as session:
        health.plan_downtime(session, "pc-1", "asleep", by="op", now=fleet.now)
    fleet.run(1200, down=1, step=60)
    assert ([], []) == (receiver.messages, fleet.open_entries())
    with fleet.registry.write() as session:
        health.record_wake(session, "pc-1", succeeded=True, now=fleet.now)
        woken = machines.get(session, "pc-1").health
    assert ("online", None, True) == (woken.status, woken.downtime, woken.wake.succeeded)


def test_a_failing_disk_is_reported_until_the_machine_is_retired(fleet, receiver):
    fleet.run(120, smart=[SmartDisk(device="sda", health="failing")])
    assert ["pc-1: disk sda is failing (SMART)"] == receiver.headlines
    with fleet.registry.write() as session:
        assert machines.get(session, "pc-1").has_failing_disk
        machines.retire(session, "pc-1", now=fleet.now)
    fleet.run(120, down=1)
    assert [False] == fleet.open_entries()


def test_a_failed_flow_is_notified_once_over_its_retries(fleet, receiver):
    path = fleet.settings.todo_file
    for attempt in (1, 2):
        todo.update(
            path, [todo.Entry(fleet.now, "f", "pc-1", "apt", "locked", "r", attempt, "", "")]
        )
        fleet.run(120)
    todo.update(
        path, resolves=todo.run_succeeded(flow_run_id="r", flow="f", machine="pc-1", now=fleet.now)
    )
    fleet.run(360)
    assert ["pc-1: apt: locked", "Resolved: pc-1: apt: locked"] == receiver.headlines


@pytest.mark.parametrize("page", [None, "https://control-1/agent"])
def test_a_failed_flow_has_a_link_only_if_other_computers_can_open_it(fleet, receiver, page):
    fleet.settings = Settings(
        home=fleet.settings.home, notify_urls=receiver.url, agent=True, agent_public_url=page
    )
    entry = todo.Entry(fleet.now, "f", "pc-1", "apt", "locked", "r", 1, "", "")
    todo.update(fleet.settings.todo_file, [entry])
    fleet.run(120)
    [message] = receiver.messages
    assert ([f"{page}/#/runs/r"] if page else []) == re.findall(r"http\S+", message)


def test_a_refused_message_is_retried_and_its_url_never_logged(fleet, receiver, caplog):
    caplog.set_level("INFO")
    receiver.status = 500
    fleet.run(180, down=1)
    receiver.status = 200
    fleet.run(180, down=1)
    assert ["pc-1: offline"] == receiver.headlines
    assert "URL 1 (JSON) failed" in caplog.text
    assert URL_SECRET not in caplog.text


def test_a_reminder_is_sent_once_also_if_the_api_restarts(registry, settings, receiver):
    settings = Settings(**settings.model_dump() | {"notify_urls": receiver.url})
    for is_sending in False, True, True:
        [sender] = Notifier(settings, registry).senders
        sender.queue_text("reminder-1", "Tea")
        if is_sending:
            sender.deliver(datetime.now(UTC))
    assert ["Tea"] == receiver.messages


def test_the_client_reads_health_and_reports_approvals(fleet, receiver, serve_api, settings):
    api = serve_api(fleet.registry, settings, notify_urls=receiver.url)
    api.settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
    api.settings.operator_key_file.write_text(OPERATOR_KEY)
    assert 401 == api.http.get("/api/v1/health").status_code
    fleet.now -= timedelta(minutes=10)
    fleet.run(600, load=2)

    async def use(client: MusterApi) -> None:
        (row,) = await client.fleet_health()
        assert {None, 2} == set(row.sparklines.load)
        assert 168 == len((await client.health_history("pc-1", 168)).samples)
        assert ("JSON",) == (await client.notifications()).services
        assert [True] == [each.delivered for each in await client.test_notifications()]
        for name in ("quick", "slow", "slow"):
            await client.approval_waiting(name, f"Reboot {name}", 900)
        await client.approval_settled("quick")
        await client.close()

    asyncio.run(use(MusterApi(api.settings)))
    fleet.run(600, step=300)
    assert [True] == fleet.open_entries()
    fleet.run(1200, step=300)
    assert ["Approval waiting: Reboot slow"] == receiver.headlines[1:]
    assert [False] == fleet.open_entries()


def test_history_has_means_gaps_and_energy(registry: Registry, settings: Settings):
    machine = add_ready(registry, "pc-1", labels={"watts": "100"})
    start = datetime(2026, 11, 24, 12, tzinfo=UTC)
    checks = [
        Check(
            machine.id, start + timedelta(minutes=minute), Readings(load=[1, 2, None][minute % 3])
        )
        for minute in (*range(60), 150, 151)
    ]
    with registry.write() as session:
        record_checks(session, checks, settings)
        total = health.total_energy(session, settings, health.watched(session), checks[-1].at)
        found = health_history.history(session, machine, hours=48, now=checks[-1].at, watts=40)
    assert [1.5, None, 1.5] == [sample.load for sample in found.samples[-3:]]
    assert {None} == {sample.battery_percent for sample in found.samples}
    assert (1, 0.1) == (found.energy.hours_on, found.energy.estimated_kwh)
    assert found.energy == total


def test_history_is_bounded(registry: Registry, settings: Settings):
    machine, now = add_ready(registry, "pc-1"), datetime.now(UTC)
    minutes = (*range(35 * 1440, 1500, -60), *range(1500, 70, -5), *range(70, -1, -1))
    checks = [Check(machine.id, now - timedelta(minutes=each)) for each in minutes]
    with registry.write() as session:
        record_checks(session, checks, settings)
        assert 636 == session.scalar(select(func.count()).select_from(HEALTH_SAMPLES))


def test_the_last_hour_has_rates_by_the_minute(registry: Registry, settings: Settings):
    machine, start = add_ready(registry, "pc-1"), datetime(2026, 11, 24, 12, tzinfo=UTC)
    checks = [
        Check(
            machine.id,
            start + timedelta(minutes=minute),
            Readings(counters=Counters(network={"eno1": (total, 0)})),
        )
        for minute, total in enumerate((0, 6000, 18_000, 60, 120))
    ]
    with registry.write() as session:
        record_checks(session, checks, settings)
        found = health_history.history(session, machine, hours=1, now=checks[-1].at, watts=40)
    assert [None, 100, 200, None, 1] == [each.network_in_rate for each in found.samples[-5:]]


def test_smart_history_keeps_the_first_reading_and_a_year(registry: Registry, settings: Settings):
    machine, start = add_ready(registry, "pc-1"), datetime(2026, 1, 1, 8, tzinfo=UTC)

    def record(hours: int, **smart) -> list:
        disk = SmartDisk(
            **{"device": "sda", "health": "passed", "serial": "S1", "external": False} | smart
        )
        check = Check(machine.id, start + timedelta(hours=hours), Readings(smart=(disk,)))
        with registry.write() as session:
            record_checks(session, [check], settings)
        with registry.read() as session:
            return smart_history.history(session, machines.get(session, machine.id), check.at)

    record(0, reallocated=0, pending=0, celsius=30)
    record(1, reallocated=0, pending=0, celsius=45)
    record(2, reallocated=8, pending=0, celsius=35)
    record(24, state="asleep", health="unknown")
    [found] = record(48, device="sdb", health="failing", reallocated=10**14, pending=0)
    assert [30, 45, None] == [each.celsius for each in found.samples]
    assert start + timedelta(hours=2) == found.changes[-1].at
    assert [("health", "passed", "failing"), ("reallocated", 8, 10**14), ("reallocated", 0, 8)] == [
        (each.attribute, each.old, each.new) for each in found.changes
    ]
    [found] = record(24 * 400, reallocated=9)
    assert [0, 9] == [each.reallocated for each in found.samples]
    with registry.read() as session:
        assert 2 == session.scalar(select(func.count()).select_from(DISK_SAMPLES))


def test_remembered_packages_reach_the_inventory(registry: Registry, settings: Settings):
    add_ready(registry, "pc-1", address="127.0.0.1", ssh_host_keys=[key("a")])
    with registry.write() as session:
        health.remember_packages(session, "pc-1", ["htop", "tree"])
        health.forget_packages(session, "pc-1", ["tree"])
        with pytest.raises(InvalidRequest):
            health.remember_packages(session, "pc-1", ["{{ template }}"])
        view = inventory.render(machines.listing(session), settings)
    assert "- htop" in view
    assert "tree" not in view


def test_status_command(fleet, monkeypatch, serve_api):
    monkeypatch.setenv("MUSTER_HOME", str(fleet.settings.home))
    monkeypatch.setenv("MUSTER_API_PORT", str(free_port()))
    fleet.run(300, load=0.25)
    stopped = run_muster("status")
    assert (3, True) == (stopped.returncode, "Muster is not running" in stopped.stdout)
    api = serve_api(fleet.registry, fleet.settings)
    monkeypatch.setenv("MUSTER_API_PORT", str(api.http.base_url.port))
    assert 0 == run_muster("status").returncode, "without the key, it reads the registry"
    api.settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
    api.settings.operator_key_file.write_text(OPERATOR_KEY)
    well = run_muster("status")
    assert (0, "Nothing needs you.") == (well.returncode, well.stdout.splitlines()[0])
    assert "battery unknown" in " ".join(run_muster("machine", "show", "pc-1").stdout.split())
    fleet.run(60, down=1)
    down = run_muster("status", "--json")
    assert 3 == down.returncode
    assert ["offline"] == [item["kind"] for item in json.loads(down.stdout)["attention"]]
    assert 0 == run_muster("machine", "downtime", "pc-1").returncode
    fleet.run(30, down=1)
    assert "off on purpose" in run_muster("machine", "list").stdout


def test_notify_command(receiver):
    assert "No notification URL" in run_muster("alert", "test").stderr
    assert 0 == run_muster("alert", "test", MUSTER_NOTIFY_URLS=receiver.url).returncode
    mixed = run_muster("alert", "test", MUSTER_NOTIFY_URLS=f"typo://{URL_SECRET},{receiver.url}")
    assert (1, 2) == (mixed.returncode, len(receiver.messages))
    assert "invalid URL" in mixed.stdout
    assert URL_SECRET not in mixed.stdout + mixed.stderr


def test_a_machine_without_a_known_hosts_file_is_monitored(settings, make_registry):
    """After a restore, only the registry may have its host keys."""

    class ProbeWithoutSsh(Probe):
        def command(self) -> list[str]:
            return ["sh", "-c", r"while printf '\n# muster: end\n' && read -r _; do :; done"]

    async def check_once() -> None:
        with closing(Collector(settings, registry, ProbeWithoutSsh)) as collector:
            await collector.collect()

    registry = make_registry(settings.registry_url)
    machine = add_ready(registry, "pc-1", address="127.0.0.1", ssh_host_keys=[key("a")])
    asyncio.run(check_once())
    with registry.read() as session:
        assert "online" == machines.get(session, "pc-1").health.status
    assert f"{machine.id} {key('a')}\n" == (settings.known_hosts_dir / machine.id).read_text()


def test_problems_with_backups_reach_todo_status_and_notifications(fleet, receiver):
    """A fleet without a backup, then an old backup and a failed one. A laboratory needs none."""

    def reported() -> list[str]:
        fleet.run(1200, step=600)
        shown = json.loads(run_muster("status", "--json", **fleet.settings.to_environment()).stdout)
        kinds = [item["kind"] for item in shown["attention"] if item["kind"] != "unknown"]
        entries = [entry.flow for entry in todo.read(fleet.settings.todo_file) if entry.open]
        assert sorted(f"health+{kind}:" for kind in kinds) == sorted(entries)
        return kinds

    def add_old(name: str, address: str) -> None:
        machine = add_ready(fleet.registry, name, address=address)
        fleet.machines.append(machine)
        with fleet.registry.write() as session:
            machines.locked(session, machine.id).created_at = long_ago

    home, long_ago = fleet.settings.home, fleet.now - timedelta(days=3)
    add_old("lab-1", "10.213.0.2")
    assert [] == reported()
    add_old("real", "127.0.0.1")
    assert ["backup_missing"] == reported()
    assert ["The key to your machines has no backup on a second disk"] == receiver.headlines

    fleet.settings = Settings(**fleet.settings.model_dump() | {"backup_repository": "/mnt/usb"})
    status.update(home, saved_at=long_ago, is_on_second_disk=True, failures={"backup": "Full."})
    assert ["backup_failed"] == reported()
    assert "The last backup failed: Full, so the newest backup is from" in receiver.messages[1]
    status.update(home, saved_at=fleet.now + timedelta(days=365), failures={})
    assert ["backup_future"] == reported()
    status.update(home, saved_at=datetime.now(UTC))  # `fleet.now` has run ahead of the clock
    assert [] == reported()


def test_a_muted_outage_is_silent_but_not_resolved(fleet, receiver):
    def mute(minutes: int) -> None:
        until = fleet.now + timedelta(minutes=minutes)
        with fleet.registry.write() as session:
            mutes.put(session, Mute(target="pc-1", until=until, by="op"), fleet.now)

    mute(10)
    fleet.run(540, down=1, step=60)
    assert ([], []) == (receiver.messages, fleet.open_entries())
    fleet.run(240, down=1, step=60)
    mute(60)
    fleet.run(1200, down=1, step=60)
    assert (["pc-1: offline"], [True]) == (receiver.headlines, fleet.open_entries())


def test_requests_are_dismissed_and_outages_are_muted(fleet, receiver, serve_api, settings):
    api = serve_api(fleet.registry, settings)
    key = {"Authorization": f"Bearer {OPERATOR_KEY}"}
    fleet.now -= timedelta(seconds=180)
    typo = todo.Entry(fleet.now, "install:hop", "", "apt", "No hop.", "0123abcd-ef", 1, "", "")
    todo.update(settings.todo_file, [replace(typo, machine=name) for name in ("pc-1", "pc-2")])
    fleet.run(180, down=1)

    def attention() -> list[str]:
        answer = api.http.get("/api/v1/status", headers=key).json()
        return [each["text"] for each in answer["attention"]]

    def post(path: str, **body: object) -> int:
        return api.http.post(f"/api/v1/{path}", json=body, headers=key).status_code

    assert ["offline", "apt: No hop (also on pc-2)"] == attention()
    assert 'muster_needs_you{severity="critical"} 1.0' in api.http.get("/metrics").text
    assert (422, 422) == (post("dismissals", ids=["offline:pc-1"]), post("dismissals", ids=["0"]))
    assert 0 == run_muster("alert", "dismiss", "0123abcd", **settings.to_environment()).returncode
    assert (["offline"], [False, False, True]) == (attention(), fleet.open_entries())
    assert 422 == post("mutes", target="pc-9", until="2h")
    assert 200 == post("mutes", target="offline:pc-1", until="2h")
    assert [] == attention()
    assert (
        0 == run_muster("alert", "unmute", "offline:pc-1", **settings.to_environment()).returncode
    )
    assert ["offline"] == attention()
    fleet.run(600, down=1, step=60)
    assert not any("Resolved" in message for message in receiver.messages)
