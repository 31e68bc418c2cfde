"""What must hold after every event."""

import json
from collections.abc import Callable
from functools import partial

import httpx

from fleet.state import survey
from tests.support.control_node import NAME
from tests.support.household.house import House
from tests.support.waiting import wait_for

_SETTLE_SECONDS = 420
# No test builds the replacement's boot files.
_EXPECTED = {"boot_files_missing"}


def problems(house: House) -> dict[str, str]:
    """The checks that fail, and why."""
    found = {}
    for check in (names, records, status, choices, backup, playbook, files):
        if check in {names, status, choices}:
            problem = _lasting(partial(_problem, check, house))
        else:
            problem = _problem(check, house)
        if problem:
            found[check.__name__] = problem
    return found


def names(house: House) -> None:
    """Each name answers from exactly one machine, with the last edition."""
    for name, each in house.applications.items():
        wanted, found = house.address(house.pc_of(each.machine)), each.client.addresses()
        assert {wanted} == found, f"{name}.local is at {found}, not at {wanted}"
        assert str(each.edition) == each.client.get(""), f"{name} has an earlier edition"


def records(house: House) -> None:
    """Each application takes records, and has all that it has acknowledged."""
    for name, each in house.applications.items():
        sent = set(each.client.acknowledged)
        wait_for(f"{name} to take a record", partial(sent.__lt__, each.client.acknowledged))
        lost = sent - set(each.client.get("records").split())
        assert not lost, f"{name} has lost {len(lost)} of {len(sent)} records"


def status(house: House) -> None:
    """All applications answer, so nothing needs the owner."""
    done = house.attempt("status", "--json")
    assert done.stdout, done.stderr
    shown = [each for each in json.loads(done.stdout)["attention"] if each["kind"] not in _EXPECTED]
    assert not shown, [(each["kind"], each["text"]) for each in shown]


def choices(house: House) -> None:
    """Settings, secrets, schedules and revocations hold."""
    for name, each in house.applications.items():
        each.password = each.password or each.client.get("password")
        assert each.password == each.client.get("password"), f"{name} has another password"
    keys = dict.fromkeys(house.revoked, 401) | {house.laptop.key: 200}
    answers = [house.node.agent("GET", f"/api/machines/{NAME}", key).status for key in keys]
    assert list(keys.values()) == answers, f"the revoked keys and the valid one get {answers}"
    schedules = [each["id"] for each in house.muster("schedule", "list", "--json")]
    assert house.laptop.schedules == schedules, schedules
    settings = {each["name"]: each["value"] for each in house.muster("settings", "list", "--json")}
    assert house.watts == float(settings["machine_watts"]), settings


def backup(house: House) -> None:
    """Every volume is in the next backup."""

    def saved() -> dict[tuple[str, str], str]:
        listed = house.muster("volume", "list", "--json")
        return {(each["name"], each["machine"]): each["saved_at"] for each in listed}

    before = saved()
    sent = {name: set(each.client.acknowledged) for name, each in house.applications.items()}
    house.muster("backup", "create", "--yes")
    new = dict(saved().items() - before.items())
    for name, each in house.applications.items():
        assert new.get((name, each.machine)), f"{name} on {each.machine} is not in the backup"
        each.backed_up = sent[name]


def playbook(house: House) -> None:
    house.muster("ansible", "playbook", "playbook.yaml")


def files(house: House) -> None:
    home = house.node.root / "var/lib/muster"
    assert not (found := survey.undeclared_files(home)), f"undeclared: {found}"
    assert not (found := survey.damaged_files(home)), f"damaged: {found}"


def _problem(check: Callable[[House], None], house: House) -> str:
    try:
        check(house)
    except (AssertionError, OSError, httpx.HTTPError) as error:
        return f"{type(error).__name__}: {error}"
    return ""


def _lasting(problem: Callable[[], str]) -> str:
    try:
        wait_for("the fleet to settle", lambda: not problem(), _SETTLE_SECONDS)
    except AssertionError:
        return problem()
    return ""
