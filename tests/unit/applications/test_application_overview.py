"""An application's state, its facts, and the weekly check. SSH is a fake."""

import json
from contextlib import nullcontext
from datetime import UTC, datetime, timedelta
from unittest.mock import Mock

import pytest

from catalogue.cluster.members import drain_preview
from clients.cluster.job_status import Observed
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications import activity
from fleet.applications.job import job_of
from fleet.applications.state import judged
from fleet.backups import volume_status
from fleet.cluster import credentials, drains
from fleet.cluster.jobs.deployments import JobReport, JobState
from fleet.health import application_overview
from fleet.home.settings import Settings
from monitor.application_watch import check_next
from standalone.base.errors import ConfigurationFailed
from tests.support.applications import file_of, online, record

NOW = datetime(2026, 12, 1, 12, tzinfo=UTC)
JOB = JobState(name="films", status="running", running=1, waiting=0, is_application=True)
FLEET = [online("nas", "192.0.2.7")]


@pytest.mark.parametrize(
    ("job", "containers", "flags", "expected"),
    [
        ({}, "healthy done", "paused", "running"),
        ({}, "healthy dead", "", "starting"),
        ({}, "healthy dead", "down paused", "failed"),
        ({}, "starting", "down", "failed"),
        ({}, "unhealthy", "down paused", "paused"),
        ({}, "", "new", "starting"),
        ({}, "", "", "unknown"),
        ({"running": 0, "waiting": 1, "health": "pending"}, "", "", "failed"),
        ({"running": 0, "health": "dead"}, "", "", "dead"),
    ],
)
def test_the_containers_decide_the_state(job, containers, flags, expected):
    rows = [Mock(health=x, is_down="down" in flags, machine="nas") for x in containers.split()]
    given = {"is_new": "new" in flags, "is_paused": "paused" in flags}
    state = judged(JOB.model_copy(update=job), rows, **given)
    assert (expected, expected == "running") == (state.health, "films runs." in state.sentence)


@pytest.mark.parametrize(
    ("job", "doing", "status", "expected"),
    [
        ({"health": "failed"}, "restoring", "online", "restoring"),
        ({"health": "dead", "is_stopped": True}, "restoring", "online", "restoring"),
        ({"health": "failed"}, "moving", "offline", "moving"),
        ({"health": "failed"}, "deploying", "online", "starting"),
        ({"health": "failed", "failed_on": ("nas",)}, "deploying", "online", "failed"),
        ({"health": "unknown"}, None, "offline", "machine_off"),
        ({"health": "failed"}, None, "off", "machine_off"),
        ({"health": "running"}, None, "offline", "running"),
        ({"health": "dead", "is_stopped": True}, None, "off", "dead"),
    ],
)
def test_the_home_explains_why_it_does_not_run(tmp_path, job, doing, status, expected):
    record(settings := Settings(home=tmp_path), "films", "nas")
    health = FLEET[0].health.model_copy(update={"status": status})
    fleet, found = [FLEET[0].model_copy(update={"health": health})], JOB.model_copy(update=job)
    with activity.during(settings, "films", doing) if doing else nullcontext():
        [listed] = application_overview.listed(settings, fleet, [found])
        report = application_overview.reported(
            settings, fleet, JobReport(state=found, obstacles=("full",))
        )
    assert (expected, listed) == (listed.health, report.state)
    assert (expected in {"restoring", "moving", "machine_off"}) == (not report.obstacles)
    assert "nas" * (expected == "machine_off") == listed.machine_to_wake
    credentials.mark_as_given_up(settings, fleet[0])
    assert "" == application_overview.listed(settings, fleet, [found])[0].machine_to_wake


@pytest.mark.parametrize(
    ("drain", "job", "expected"),
    [
        (drains.request, {"health": "failed", "running": 0, "waiting": 1}, "machine_drained"),
        (drains.mark, {"health": "failed", "running": 0, "waiting": 1}, "machine_busy"),
        (drains.request, {"health": "running"}, "running"),
        (drains.request, {"health": "dead", "is_stopped": True}, "dead"),
    ],
)
def test_an_application_on_a_drained_machine_waits(tmp_path, drain, job, expected):
    record(settings := Settings(home=tmp_path), "films", "nas")
    drain(settings, FLEET[0])
    found = JobReport(state=JOB.model_copy(update=job), obstacles=("no machine",))
    report = application_overview.reported(settings, FLEET, found)
    waits = expected.startswith("machine_")
    assert (expected, waits) == (report.state.health, "films waits" in report.state.sentence)
    assert waits == (not report.obstacles)
    assert "nas" * (expected == "machine_drained") == report.state.machine_to_undrain


def test_a_drain_says_what_will_be_down_and_what_moves():
    plain = JOB.model_copy(update={"is_application": False})
    others = {"db": {"has_volume": True}, "web": {}, "proxy": {"type": "system"}}
    jobs = [JOB, *(plain.model_copy(update={"name": n} | more) for n, more in others.items())]
    assert (
        "films, db will be down until you end the drain, because their data is on nas. To keep "
        "them running, move them to another machine first. These jobs move if another machine can "
        "take them: web. nas gets no jobs until you end the drain."
    ) == drain_preview("nas", jobs).to("en")
    assert "nas gets no jobs until you end the drain." == drain_preview("nas", []).to("en")


@pytest.mark.parametrize("closed", ["all", ""])
def test_an_opened_application_is_closed_until_its_job_has_been_replaced(tmp_path, closed):
    record(settings := Settings(home=tmp_path), "films", "nas")
    spec = json.loads(job_of(file_of("films").with_closed(closed).application, 1).text)["Job"]
    spec |= {"Type": "service", "Stop": True, "Status": "dead", "Version": 0}
    spec["TaskGroups"][0]["Count"] = 1
    [listed] = application_overview.listed(
        settings, FLEET, [Observed(spec, spec, (), (), NOW).state()]
    )
    assert bool(closed) == listed.application.is_closed


@pytest.fixture
def registry(monkeypatch):
    monkeypatch.setattr(Shell, "run", Mock(return_value=Mock(stdout="5000000\t/srv/films/\n")))
    monkeypatch.setattr(Runner, "pins", Mock(return_value={"films:1": "old"}))
    monkeypatch.setattr(Runner, "resolve", asked := Mock(return_value={"films:1": "new"}))
    return asked


def after(settings, days):
    check_next(settings, FLEET, NOW + timedelta(days=days))
    return application_overview.listed(settings, FLEET, [JOB])[0].sentence


def test_the_facts_need_no_registry(tmp_path, registry):
    volume = record(settings := Settings(home=tmp_path, time_zone="UTC"), "films", "nas")
    assert (
        "films runs. On nas. Its data takes 5 MB. Backups are not set up. "
        "Its address is https://films.local – for TVs and apps: http://192.0.2.7:8096"
    ) == after(settings, 0)
    volume_status.update(settings, volume.id, saved_at=NOW + timedelta(days=2), size=9 * 10**6)
    assert "9 MB. Last backup: 2026-12-03 12:00." in after(settings, 2.5)
    registry.assert_not_called()


def test_images_are_checked_weekly_and_a_failure_daily(tmp_path, registry):
    record(settings := Settings(home=tmp_path, check_images=True), "films", "nas")
    assert "Newer images exist: films:1." in after(settings, 0)
    registry.side_effect = ConfigurationFailed("Too many requests.")
    assert "Newer" in after(settings, 6)
    assert "Too many requests." in after(settings, 7)
    registry.side_effect = None
    assert "Too many requests." in after(settings, 7.5)
    assert "Newer" in after(settings, 8)
    record(settings, "films", "nas", pin="new")
    Runner.pins.return_value = registry.return_value
    assert "Newer" not in application_overview.listed(settings, FLEET, [JOB])[0].sentence
    assert "were the newest" in after(settings, 8)
