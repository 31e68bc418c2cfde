"""Which machine can be the standby, what its plan says, and what other plans say about it."""

import json
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import Mock

import pytest

from catalogue.applications.previews.deploying import _is_for_control_node
from catalogue.disturbance import Disturbance
from catalogue.home.control_node import remove_standby
from catalogue.home.previews import moving
from catalogue.home.previews.standby import check_standby, preview
from catalogue.home.self_update import update_muster
from catalogue.machines.previews.leaving import retirement_preview
from catalogue.operation import Cluster
from catalogue.requests import examine
from catalogue.situation import standby_notes
from cli.commands import control_node_standby as command
from clients.prefect.failures import is_listed
from clients.prefect.responses import FlowRun, RunState
from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.backups import kit_copy, losses
from fleet.backups.repository import Repository, own_kit, write_kit
from fleet.base.messages import LANGUAGES
from fleet.cluster import standby, volumes
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.readings.records import Health
from fleet.rooms import records as rooms
from flows.steps.operations.power_off import _is_idle
from standalone.base.errors import InvalidRequest
from tests.support.cluster import ready_machine
from tests.support.standby import OWN_ADDRESS, as_control_node, stand_by
from tests.unit.backups.test_kit_copy import BOTH, NOW, back_up
from tests.unit.home.test_move import FIT, SOCKET

ADDRESSES = {"cellar": OWN_ADDRESS, "attic": "198.51.100.1", "shed": "198.51.100.2"}
FLEET = [ready_machine(name, address, [f"key {name}"]) for name, address in ADDRESSES.items()]
CELLAR, ATTIC, SHED = FLEET
ROOT = Application(name="vpn", config={"services": {"a": {"image": "a", "privileged": True}}})


@pytest.fixture
def node(tmp_path: Path):
    (tmp_path / "cluster").mkdir()
    with as_control_node("cellar"):
        yield Settings(home=tmp_path, time_zone="UTC")


@pytest.fixture
def facts(monkeypatch) -> list[str]:
    """What attic answers over SSH."""
    lines = [FIT]
    monkeypatch.setattr(moving, "Shell", lambda *_: Mock(output=lambda _: "\n".join(lines)))
    return lines


def deploy(settings: Settings, application: Application, machine: str) -> None:
    file = JobFile(name=application.name, text="", application=application)
    records.write(settings.home, records.Record(present=records.Version(file=file)))
    volumes.set_given(settings, machine, {application.name: volumes.Folder(path="/srv/a")})


def plan(settings: Settings, fleet=FLEET) -> str:
    lines = preview(settings, fleet[1], fleet)
    assert "{" not in "".join(line.to(code) for line in lines for code in LANGUAGES)
    return "\n".join(line.to("en") for line in lines)


def test_only_a_control_node_has_a_standby(settings) -> None:
    with pytest.raises(InvalidRequest, match="under “muster up”"):
        check_standby(settings, ATTIC)


def test_the_control_node_and_an_unfit_machine_are_refused(node, facts) -> None:
    check_standby(node, ATTIC)
    with pytest.raises(InvalidRequest, match="the control node itself"):
        check_standby(node, CELLAR.model_copy(update={"address": "198.51.100.99"}))
    facts.append("muster=yes")
    with pytest.raises(InvalidRequest, match="which the standby would replace"):
        check_standby(node, ATTIC)


@pytest.mark.parametrize("marker", ["standby", "superseded", "fenced"])
def test_a_dormant_or_former_control_node_is_accepted(node, facts, marker) -> None:
    (line,) = (x for x in moving._LOOK.splitlines() if f"/etc/muster/{marker} " in x)
    facts += [line.rpartition("echo ")[2], "muster=yes", SOCKET.format(80, name="nginx")]
    check_standby(node, ATTIC)


def test_root_applications_block_choosing_a_standby_but_not_refreshing_it(node, facts) -> None:
    deploy(node, ROOT.model_copy(update={"on_control_node": True}), "attic")
    check_standby(node, ATTIC)
    deploy(node, ROOT, "attic")
    with pytest.raises(InvalidRequest, match="root's privileges: vpn"):
        check_standby(node, ATTIC)
    standby.choose(node, ATTIC)
    check_standby(node, ATTIC)


def test_a_root_application_is_approved_for_the_standby_only_by_name(node) -> None:
    standby.choose(node, ATTIC)
    wishes = [ROOT.model_copy(update={"machine": name}) for name in ("attic", "shed", "")]
    assert [True, False, False] == [_is_for_control_node(Cluster(node, FLEET), x) for x in wishes]


def test_the_plan_lists_only_what_this_standby_cannot_take_over(node, monkeypatch) -> None:
    said = plan(node)
    assert "attic then holds every key" in said
    assert "does not take over by itself" in said
    assert (1, False) == (said.count("\n- "), "screen" in said)

    for has in ("has_console", "has_own_network"):
        monkeypatch.setattr(control_node, has, lambda: True)
    with rooms.editing(node) as stored:
        for name, machine in {"hall": None, "den": CELLAR.id, "kitchen": SHED.id}.items():
            stored[name] = rooms.Room(name=name, machine=machine)
    write_kit(own_kit(node), Repository(address="/mnt/usb/muster", password="p"))
    deploy(node, ROOT, "cellar")
    monkeypatch.setattr("catalogue.models.previews.pool_room.machines", lambda _: {"cellar"})
    standby.choose(node, SHED)
    said = plan(node.model_copy(update={"domain": "example.org"}))
    expected = ("screen", "shed stops being", "record of example.org", "gateway", "hall, den are")
    expected += ("All backups are", "(vpn)", "pooled model", "Bookmarks")
    assert [] == [each for each in expected if each not in said]


def test_three_servers_make_the_takeover_automatic(node) -> None:
    fleet = [each.model_copy(update={"labels": {"cluster": "server"}}) for each in FLEET]
    patient = node.model_copy(update={"takeover_after": 600})
    assert "silent for 10 minutes, attic takes over by itself" in plan(patient, fleet)
    assert "does not take over by itself" in plan(patient, fleet[:2])


def test_the_command_without_a_name_shows_it(node, monkeypatch, capsys) -> None:
    monkeypatch.setattr(command, "settings_for_machines", lambda: node)
    monkeypatch.setattr(command, "known_machines", lambda _: FLEET)
    command.standby(as_json=True)
    assert {"standby": None} == json.loads(capsys.readouterr().out)
    stand_by(node, ATTIC, lag="unreachable", since=NOW)
    command.standby()
    expected = ("attic is the standby of cellar", "up to date since 2026-03-02", "sudo muster take")
    said = capsys.readouterr().out
    assert [] == [each for each in expected if each not in said]
    with pytest.raises(InvalidRequest, match="takes no name"):
        command.standby("attic", remove=True)


def test_an_update_says_that_it_follows(node) -> None:
    offer = Mock(count=1, url="/source", news=["New"], commit="0123456789")
    given = {"status": Mock(offer=offer), "work": print}
    assert "standby" not in examine(node, [], update_muster, given).preview()
    standby.choose(node, ATTIC)
    assert "The standby follows" in examine(node, [], update_muster, given).preview()


def test_removal_is_needed_only_if_there_is_a_standby(node) -> None:
    assert not examine(node, FLEET, remove_standby, {}).is_needed
    standby.choose(node, ATTIC)
    assert "all keys on attic are deleted" in examine(node, FLEET, remove_standby, {}).preview()


def test_retiring_a_standby_requires_removing_its_keys_or_warns_that_they_stay(node) -> None:
    standby.choose(node, ATTIC)
    with pytest.raises(InvalidRequest, match="standby --remove"):
        retirement_preview(node, ATTIC, drains=True)
    dead = ATTIC.model_copy(update={"health": Health(status="offline")})
    assert "keeps every key" in retirement_preview(node, dead, drains=False).to("en")
    assert "every key" not in retirement_preview(node, SHED, drains=False).to("en")


@pytest.mark.parametrize(
    ("name", "outage", "count"), [("attic", "off", 1), ("attic", "reboot", 0), ("shed", "off", 0)]
)
def test_switching_the_standby_off_warns_that_nothing_takes_over(node, name, outage, count) -> None:
    standby.choose(node, ATTIC)
    assert count == len([*standby_notes(node, FLEET, {name: Disturbance(outage=outage)})])


def test_the_standby_never_counts_as_idle(node, monkeypatch) -> None:
    module = "flows.steps.operations.power_off"
    monkeypatch.setattr(f"{module}.may_sleep", lambda _: True)
    monkeypatch.setattr(f"{module}.ask_nomad", lambda *_: [])
    monkeypatch.setattr(f"{module}.systemd.has_logins", lambda _: False)
    target = Mock(machine=ATTIC, is_control_node=False, run=Mock(settings=node))
    assert _is_idle(target)
    standby.choose(node, ATTIC)
    assert not _is_idle(target)


def test_with_a_standby_the_control_nodes_death_needs_no_kit(node) -> None:
    def said() -> str:
        (loss,) = losses.read(node, [None], FLEET)
        assert "{" not in losses.sentence(loss, UTC).to("de")
        return losses.sentence(loss, UTC).to("en")

    back_up(node, BOTH)
    assert "you lose everything" in said()
    assert "a dead disk loses everything" in kit_copy.reminder(node)
    stand_by(node, ATTIC, rest_at=NOW)
    assert said().endswith(
        "you lose: the runs, readings and audit log since 2026-03-02 00:00 "
        "(the standby attic has the rest of Muster's home)."
    )
    assert "this PC and its standby" in kit_copy.reminder(node)
    stand_by(node, ATTIC, rest_at=NOW, lag="other_version")
    assert said().endswith("changes to Muster's home since 2026-03-02 00:00.")
    stand_by(node, ATTIC, rest_at=NOW, lag="unreachable")
    assert "you lose everything" in said()


@pytest.mark.parametrize(
    ("is_refresh", "state", "expected"),
    [(True, "COMPLETED", False), (True, "FAILED", True), (False, "COMPLETED", True)],
)
def test_only_a_completed_refresh_is_left_out_of_the_activity(is_refresh, state, expected) -> None:
    ended = RunState(type=state, name=state, timestamp=datetime.now(UTC))
    run = FlowRun(id="1", name="attic", parameters={"only_refresh": is_refresh}, state=ended)
    assert expected == is_listed(run)
