"""A stale standby and a takeover, from the home's files to the conditions."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from sqlalchemy import update

from agent_app.web.remedies import remedies_of
from fleet.backups import status
from fleet.base.messages import LANGUAGES
from fleet.cluster import standby, standby_report, volumes
from fleet.health import current
from fleet.health.cluster_view import Job
from fleet.health.rules.standby import without_former_agent
from fleet.home import active
from fleet.home.settings import Settings
from fleet.machines.registry import health, machines
from fleet.machines.registry.tables import MachineRow
from monitor.notifier import Notifier
from standalone.base import locks
from tests.support.health import receiving
from tests.support.sample_fleet import add_machine
from tests.support.standby import stand_by, take_over_from

MINUTE, HOUR, DAY = timedelta(minutes=1), timedelta(hours=1), timedelta(days=1)


@pytest.fixture
def house(settings, make_registry):
    """attic is online, and cellar is offline."""
    registry, now = make_registry(settings.registry_url), datetime.now(UTC)
    with registry.write() as session:
        add_machine(session, settings, "attic", hours=1)
        add_machine(session, settings, "cellar", hours=1, offline=True)
        session.execute(update(MachineRow).values(ssh_host_keys=["ssh-ed25519 AAAA"]))
        for n, each in enumerate(machines.listing(session), 1):
            machines.readdress(session, each.name, f"198.51.100.{n}", now=now)
        attic, cellar = machines.listing(session)
    (settings.home / "cluster").mkdir(exist_ok=True)

    def items(uptime=DAY):
        with registry.read() as session:
            found = current.snapshot(session, settings, now, started_at=now - uptime)
        worded = (each for code in LANGUAGES for each in found.conditions(code))
        assert "{" not in "".join(each.text + each.remedy for each in worded)
        return {each.id: each for each in found.conditions() if each.kind != "unknown"}

    return SimpleNamespace(attic=attic, cellar=cellar, items=items, now=now, registry=registry)


@pytest.mark.parametrize("lag", ["unreachable", "other_version", "incomplete"])
def test_a_lag_is_reported_after_five_minutes_but_not_just_after_a_start(
    settings, house, lag
) -> None:
    stand_by(settings, house.attic, lag=lag, since=house.now - 4 * MINUTE)
    assert "standby_stale:attic" not in house.items()
    stand_by(settings, house.attic, lag=lag, since=house.now - 6 * MINUTE, detail="No route.")
    item = house.items()["standby_stale:attic"]
    assert ("No route.", True) == (item.evidence, "take over" in item.text)
    assert {"machine": "attic"} == remedies_of(item, "en").buttons[-1].arguments
    assert "standby_stale:attic" not in house.items(uptime=MINUTE)
    with locks.hold(settings.locks_dir / "standby.lock", what="", timeout=0):
        assert (lag == "unreachable") == ("standby_stale:attic" in house.items())


@pytest.mark.parametrize("has_expired", [False, True])
def test_a_silent_watch_is_reported_after_five_minutes(settings, house, has_expired) -> None:
    for minutes in 4, 6:
        since = house.now - minutes * MINUTE
        if has_expired:
            stand_by(settings, house.attic, since=house.now - DAY, watched_until=since)
        else:
            stand_by(settings, house.attic, since=since, watched_until=None)
        assert (minutes == 6) == ("standby_stale:attic" in house.items())
    item = house.items()["standby_stale:attic"]
    assert "watch on this standby has stopped" in item.text
    assert "restarts a silent watch: muster control-node standby attic" in item.remedy


@pytest.mark.parametrize(
    ("copy", "backup", "is_old"),
    [(HOUR, MINUTE, False), (DAY, DAY, False), (4 * HOUR, MINUTE, True), (3 * DAY, None, True)],
)
def test_a_copy_is_old_if_it_has_missed_backups_or_days(settings, house, copy, backup, is_old):
    stand_by(settings, house.attic, rest_at=house.now - copy)
    status.update(settings.home, saved_at=backup and house.now - backup)
    assert is_old == ("standby_stale:attic" in house.items())


def test_an_offline_standby_is_one_condition_that_names_the_consequence(settings, house) -> None:
    stand_by(settings, house.cellar, lag="unreachable", since=house.now - HOUR)
    (text,) = (each.text for each in house.items().values() if each.machine == "cellar")
    assert "offline, so no standby takes over if the control node dies" == text


def test_planned_downtime_raises_no_condition_but_appears_in_the_report(settings, house) -> None:
    stand_by(settings, house.attic, lag="unreachable", since=house.now - HOUR)
    with house.registry.write() as session:
        health.plan_downtime(session, "attic", "off", by="anna", now=house.now)
        report = standby_report.read(settings, machines.listing(session))
    assert "standby_stale:attic" not in house.items()
    assert "nothing takes over" in standby_report.sentences(settings, report)[-1].to("en")


def test_a_damaged_choice_hides_no_other_condition(settings, house) -> None:
    (settings.home / standby.CHOICE).write_text("{")
    assert "offline:cellar" in house.items()


def test_a_takeover_and_its_losses_are_shown_for_three_days_or_until_a_new_standby(settings, house):
    volumes.set_given(settings, "cellar", {"wiki": volumes.Folder(path="/srv/wiki")})
    take_over_from(settings, "cellar", at := house.now - HOUR)
    item = house.items()["took_over:cellar"]
    recent, rest = (standby_report.local_time(settings, at - x) for x in (6 * MINUTE, HOUR))
    expected = (f"rooms since {recent}", f"log since {rest}", "void", "are down", "no standby")
    assert [] == [each for each in expected if each not in item.text]
    assert "muster machine replace cellar" in item.remedy

    take_over_from(settings, "cellar", house.now - 4 * DAY)
    assert "took_over:cellar" not in house.items()
    take_over_from(settings, "cellar", at)
    stand_by(settings, house.attic)
    assert "took_over:cellar" not in house.items()


def test_the_former_control_node_is_offered_once_it_is_back(settings, house) -> None:
    take_over_from(settings, "attic", house.now + MINUTE)  # its last check was before that
    assert "is back" not in house.items()["took_over:attic"].remedy
    take_over_from(settings, "attic", house.now - MINUTE)
    (button,) = remedies_of(house.items()["took_over:attic"], "en").buttons
    assert ("keep_standby", {"machine": "attic"}) == (button.tool, button.arguments)


@pytest.mark.parametrize(
    ("job", "is_judged"),
    [
        (Job("pipecatapp", why="unplaced", machines=("cellar",)), False),
        (Job("pipecatapp", why="failing", machines=("cellar",)), False),
        (Job("pipecatapp", why="failing", machines=("attic",)), True),
        (Job("pipecatapp"), True),
        (Job("wiki", why="unplaced", machines=("cellar",)), True),
    ],
)
def test_the_former_control_nodes_agent_is_not_reported_as_down(job, is_judged) -> None:
    assert [job] * is_judged == without_former_agent([job], "attic")


def test_a_takeover_is_notified(settings, house) -> None:
    take_over_from(settings, "cellar", house.now)
    with receiving() as webhook:
        quick = Settings(home=settings.home, notify_urls=(webhook.url,), notify_delay=0)
        notifier = Notifier(quick, house.registry)
        for _ in range(2):
            notifier.notify(now := datetime.now(UTC))
            notifier.senders[0].deliver(now)
    assert "Lost: changes to reminders" in str(webhook.messages)


def test_a_control_node_that_is_cut_off_says_only_that(settings, house) -> None:
    active.set_cut_off(settings, is_cut_off=True)
    (item,) = house.items().values()
    assert "standby may have taken over" in item.text
    assert "goes on by itself" in item.remedy
