"""The careful mode in the registry, the inventory and Muster's own logins."""

import pytest
import yaml

from fleet.cluster import inventory
from fleet.home.settings import Settings
from fleet.machines.careful import Setting
from fleet.machines.records import Machine
from fleet.machines.registry import adoption, machines, tokens
from fleet.machines.registry.database import Registry
from fleet.machines.registry.reports import CallHome
from fleet.machines.ssh_logins import login
from fleet.machines.states import MachineState
from standalone.base.errors import AlreadyEnrolled, NameTaken
from tests.support.enrolled import NEXT_BOOT, NOW, accepted, add, report


@pytest.fixture
def opened(make_registry, sqlite_url: str) -> Registry:
    return make_registry(sqlite_url)


def adopt(opened: Registry, said: CallHome, name: str | None = None) -> Machine:
    where = {"address": "10.0.0.7", "user": "anna", "port": 2222}
    with opened.write() as session:
        job = adoption.adopt(session, said, name, **where, allowed=[Setting.SWAP], now=NOW)
        return machines.get(session, job.machine_id)


def test_ansible_and_musters_own_ssh_get_the_mode_and_login(opened, settings: Settings) -> None:
    machine = adopt(opened, report())
    host = yaml.safe_load(inventory.render([machine], settings))["machines"]["hosts"]["node-1"]
    assert (True, ["swap"]) == (host["muster_careful"], host["muster_allowed"])
    assert ("anna", 2222) == (host["ansible_user"], host["ansible_port"])
    as_the_agent_gets_it = Machine.model_validate_json(machine.model_dump_json())
    found = login(settings, as_the_agent_gets_it)
    assert ("anna", 2222) == (found.user, found.port)


def test_a_machine_is_recognised_but_its_clone_is_not(opened) -> None:
    first = adopt(opened, report(mac="52:54:00:00:00:01"), "attic")
    assert first.id == adopt(opened, report(mac="52:54:00:00:00:01")).id
    with pytest.raises(AlreadyEnrolled):
        adopt(opened, report(mac="52:54:00:00:00:01"), "cellar")
    with pytest.raises(NameTaken):
        adopt(opened, report(mac="52:54:00:00:00:02"), "attic")


def test_a_derivative_asks_for_the_mode_when_it_calls_home(opened) -> None:
    machine, token = add(opened)
    accepted(opened, token, report().model_copy(update={"careful": True}))
    with opened.read() as session:
        assert machines.get(session, machine.id).careful


def test_a_reinstallation_ends_the_mode(opened) -> None:
    """The new system has neither the owner's account nor sshd on the other port."""
    machine = adopt(opened, report())
    with opened.write() as session:
        for state in (MachineState.APPROVED, MachineState.INSTALLING):
            machines.transition(session, machine.id, state, now=NOW, message="reinstall")
        token = tokens.mint(session, machine, now=NOW, life=60)
    accepted(opened, token, report(NEXT_BOOT, "b"))
    with opened.read() as session:
        assert {} == machines.get(session, machine.id).variables


def test_the_api_gives_a_careful_line_by_default(sqlite_api) -> None:
    body = {"name": "nas"}
    http, key = sqlite_api.http, sqlite_api.as_operator
    added = http.post("/api/v1/machines", json=body, headers=key).json()
    assert "| MUSTER_CAREFUL=1 MUSTER_TOKEN=" in added["command"]
    assert http.get("/api/v1/machines/nas", headers=key).json()["careful"]
