"""The status, the cluster's status, the page and the chat give one advice for a dead machine."""

import asyncio
import re
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from agent_app.tools.troubleshooting.machine_rules import from_failure
from agent_app.web.remedies import remedies_of
from clients.cluster.connection import read_status
from fleet.backups import replacement, volume_status
from fleet.backups.repository import Repository, own_kit, write_kit
from fleet.base.finding import Finding
from fleet.base.messages import LANGUAGES
from fleet.cluster import credentials, volumes
from fleet.health import current
from fleet.health.stored import watches
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from monitor.notifier import Notifier
from standalone.base import locks
from standalone.base.errors import Unreachable
from tests.support.health import receiving
from tests.support.sample_fleet import add_machine

LATER = timedelta(days=1)


@pytest.fixture
def house(settings, make_registry):
    """pc-1 and pc-2 are offline. pc-2 has `ledger`, and pc-3 is the server and has the backups."""
    registry, now = make_registry(settings.registry_url), datetime.now(UTC)
    with registry.write() as session:
        for name, role in ("pc-1", "client"), ("pc-2", "client"), ("pc-3", "server"):
            add_machine(session, settings, name, hours=1, offline=role == "client")
            machines.label(session, name, {"cluster": role}, now=now)
        fleet = machines.listing(session)
    credentials.folder_of(settings).mkdir(parents=True, exist_ok=True)
    volumes.set_given(settings, "pc-2", {"ledger": volumes.Folder(path="/srv/ledger")})
    ledger = volumes.read(settings).choose("ledger")
    volume_status.record(settings, ledger, volume_status.Latest(saved_at=now))
    write_kit(own_kit(settings), Repository(address="sftp:pc-3:/b", password="made-up"))

    def items(language="en"):
        with registry.read() as session:
            found = current.snapshot(session, settings, now, started_at=now).conditions(language)
        return [each for each in found if each.kind in {"offline", "machine_lost"}]

    return SimpleNamespace(fleet=fleet, items=items, registry=registry, now=now)


def cluster_status(settings, house, language="en"):
    @asynccontextmanager
    async def fake_connection(*_):
        answers = {"alive": {"pc-3"}, "peers": {"pc-3": True}, "has_nomad": False}
        consul = {name: AsyncMock(return_value=answer) for name, answer in answers.items()}
        yield SimpleNamespace(leader="192.0.2.3:8300", consul=SimpleNamespace(**consul))

    return " ".join(
        asyncio.run(read_status(settings, house.fleet, fake_connection)).sentences(language)
    )


def commands(text):
    return set(re.findall(r"muster [a-z]+ [a-z]+ \S+", text))


def give_up(settings, house):
    for machine in house.fleet[:2]:
        credentials.mark_as_given_up(settings, machine)


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize(
    ("has_ledger", "step", "tool"),
    [(True, "replace pc-2", "replace_machine"), (False, "retire pc-1", "flow_retire_machine")],
)
def test_all_views_name_one_next_step(settings, house, language, has_ledger, step, tool):
    give_up(settings, house)
    if not has_ledger:
        volumes.set_given(settings, "pc-2", {})
    (item,) = house.items(language)
    (button,) = remedies_of(item, language).buttons
    aftermath = replacement.aftermath(settings, house.fleet[:2])
    why = from_failure(house.fleet[0], Unreachable("No route."), "today", aftermath)
    views = [
        f"{item.text} {item.remedy}",
        cluster_status(settings, house, language),
        f"{why.cause.to(language)} {why.remedy.to(language)}",
    ]
    assert [{f"muster machine {step}"}] * 3 == list(map(commands, views))
    assert [has_ledger] * 3 == ["ledger (pc-2)" in each for each in views]
    assert (tool, {"machine": step.split()[1]}) == (button.tool, button.arguments)
    assert (None, None, "critical") == (item.fix, why.fix, item.severity)


def test_machines_that_must_stay_off_are_not_to_be_switched_on_and_do_not_work(settings, house):
    give_up(settings, house)
    status = " ".join(f"{each.text} {each.remedy}" for each in house.items())
    for text in status, cluster_status(settings, house):
        assert "pc-1, pc-2 must stay off" in text
        assert not re.search("power|witch (it|them) on|other machines", text)


def test_an_application_whose_backups_died_too_is_not_promised(settings, house):
    give_up(settings, house)
    write_kit(own_kit(settings), Repository(address="sftp:pc-1:/b", password="made-up"))
    (item,) = house.items()
    assert "no backup that can be reached: ledger (pc-2). Keep the disk" in item.text
    assert {"muster machine retire pc-1"} == commands(item.remedy)


def test_a_replacement_counts_until_its_machine_has_been_seen_again(settings, house):
    volumes.set_given(settings, "pc-2", {})
    replacement.write(settings, house.fleet[1], replacement.Record(at=house.now))
    assert {"offline:pc-1", "machine_lost:pc-2"} == {each.id for each in house.items()}
    replacement.write(settings, house.fleet[1], replacement.Record(at=house.now - 30 * LATER))
    assert {"offline:pc-1", "offline:pc-2"} == {each.id for each in house.items()}


def test_a_busy_machine_is_not_offered_for_replacement(settings, house):
    def offers():
        (item,) = (each for each in house.items() if each.machine == "pc-2")
        page = remedies_of(item, "en")
        tools = [getattr(each, "tool", "") for each in page.buttons]
        return ["machine replace" in item.remedy, "replace_machine" in tools, page.restores]

    assert all(offers())
    with locks.hold(
        locks.machine_lock_path(settings.locks_dir, house.fleet[1].id), what="", timeout=0
    ):
        assert not any(offers())
    heard = Finding(kind="member_away", machine="pc-2", values={"heard": 1}, due=house.now + LATER)
    watch = watches.Watch(name="cluster", valid_until=house.now + LATER, findings=(heard,))
    watches.save(house.registry, watch)
    assert not any(offers())


def test_the_next_step_replaces_the_advice_in_todo_md_without_a_notification(settings, house):
    with receiving() as webhook:
        quick = {"notify_urls": (webhook.url,), "notify_delay": 0, "notify_recovery_delay": 0}
        notifier = Notifier(Settings(home=settings.home, **quick), house.registry)

        def notify():
            for _ in range(2):
                notifier.notify(now := datetime.now(UTC))
                notifier.senders[0].deliver(now)
            return " ".join(x.title + x.details for x in todo.read(settings.todo_file) if x.open)

        assert "Check its power" in notify()
        (offline,) = webhook.messages
        give_up(settings, house)
        assert "muster machine replace pc-2" in notify()
        volumes.set_given(settings, "pc-2", {})
        assert {"muster machine retire pc-1"} == commands(notify())
        assert [offline] == webhook.messages
