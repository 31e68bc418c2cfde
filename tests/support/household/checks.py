"""What must hold after every event."""

import json
import logging
import re
import time
import tomllib
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import httpx

from fleet.home.state import survey
from netboot.dispatch.reconciler import LOST
from tests.support.control_node import NAME
from tests.support.household import advice, saved_files
from tests.support.household.house import KEEPER, House
from tests.support.waiting import wait_for

log = logging.getLogger("household")
log.setLevel(logging.INFO)
_SETTLE_SECONDS = 420
# No test builds the replacement's boot files.
_EXPECTED = {"boot_files_missing"}
# The owner keeps what a replaced PC has come back with.
_OLD_DATA = re.compile(r"\+(newer-copy|newer-folders|set-aside):")


def problems(
    house: House, *, with_playbook: bool = True, with_backup: bool = True
) -> dict[str, str]:
    """The checks that fail, and why. The playbook and the backup take a minute each."""

    def run(check: Callable[[House], None]) -> tuple[str, str]:
        began, attempt = time.monotonic(), partial(_problem, check, house)
        problem = _lasting(attempt) if check in {names, status, choices} else attempt()
        seconds = time.monotonic() - began
        log.info("  %s: %s (%d s)", check.__name__, problem[-2000:] or "ok", seconds)
        return check.__name__, problem

    slow = [backup] * with_backup + [playbook] * with_playbook
    stages = ((names, choices), (records, others_files), slow, (status, files), (safe_advice,))
    with ThreadPoolExecutor() as pool:
        found = {name: why for stage in stages for name, why in pool.map(run, stage) if why}
    if not found:
        saved_files.save_new(house)  # so the next event meets files that are in no backup
    return found


def names(house: House) -> None:
    """Each name answers from exactly one machine, with the last edition."""
    for name, each in house.living.items():
        wanted, found = house.address(house.pc_of(each.machine)), each.client.addresses()
        assert {wanted} == found, f"{name}.local is at {found}, not at {wanted}"
        assert str(each.edition) == each.client.get(""), f"{name} has an earlier edition"
    for name in house.applications.keys() - house.living:
        assert not house.applications[name].client.addresses(), f"another PC answers for {name}"


def records(house: House) -> None:
    """Each application takes records, and has all that it has acknowledged."""
    for name, each in house.living.items():
        sent = set(each.client.acknowledged)
        wait_for(f"{name} to take a record", partial(sent.__lt__, each.client.acknowledged))
        lost = sent - set(each.client.get("records").split())
        assert not lost, f"{name} has lost {len(lost)} of {len(sent)} records"


def others_files(house: House) -> None:
    """An event takes only the files of applications that its preview has named."""
    saved_files.require_kept(house)


def safe_advice(house: House) -> None:
    """Following the advice of the status and of TODO.md loses nothing."""
    with advice.followed(house) as done:
        if done:
            log.info("  followed the advice: %s", done)
            problem = _problem(others_files, house) or _problem(records, house)
            assert not problem, f"after {done}: {problem}"


def status(house: House) -> None:
    """Dead PCs are reported with the applications that are down, and nothing else is."""
    done = house.attempt("status", "--json")
    assert done.stdout, done.stderr
    shown = [each for each in json.loads(done.stdout)["attention"] if each["kind"] not in _EXPECTED]
    shown = [each for each in shown if not _OLD_DATA.search(each["subject"])]
    if {KEEPER, house.second_repository} & (house.dead | house.retired):
        shown = [each for each in shown if each["kind"] != "volume_backup_same_machine"]
    texts = [(each["kind"], each["machine"], each["text"]) for each in shown]
    if house.may_have_lost_check and ("todo", "cluster", f"check-cluster: {LOST}") in texts:
        # A power cut hit the hourly check. The owner repeats it once, which must close the entry.
        house.may_have_lost_check = False
        _run_despite_dead_pcs(house, "cluster", "repair", "--yes")
    ids = [each for item in shown for each in (item["id"], *item["consequences"])]
    assert house.dead == {each.split(":")[1] for each in ids if each.startswith("offline:")}, texts
    assert all(any(pc in str(each) for pc in house.dead) for each in texts), texts
    for name in house.applications.keys() - house.living:
        assert name in str(texts), f"{name} is down, but not in {texts}"


def choices(house: House) -> None:
    """Settings, secrets, schedules and revocations hold."""
    for name, each in house.living.items():
        each.password = each.password or each.client.get("password")
        assert each.password == each.client.get("password"), f"{name} has another password"
    keys = dict.fromkeys(house.revoked, 401) | {house.laptop.key: 200}
    answers = [house.node.agent("GET", f"/api/machines/{NAME}", key).status for key in keys]
    assert list(keys.values()) == answers, f"the revoked keys and the valid one get {answers}"
    schedules = [each["id"] for each in house.muster("schedule", "list", "--json")]
    assert house.laptop.schedules == schedules, schedules
    settings = {each["name"]: each["value"] for each in house.muster("settings", "list", "--json")}
    assert house.watts == float(settings["machine_watts"]), settings
    in_force = tomllib.loads(house.on(house.control, "cat /etc/muster/muster.toml"))
    for name in ("connect_timeout", "stt_key"):
        assert house.laptop.chosen_settings[name] == in_force.get(name), f"{name} is lost"
    house.on(house.control, "ls /opt/muster/site/sleeper.nomad; ss -Hltn sport 8143 | grep .")
    readable = "runuser -u nobody -- grep -rls hush- /etc/muster /opt/muster/site/ || :"
    assert not (found := house.on(house.control, readable)), f"anybody can read {found}"


def backup(house: House) -> None:
    """Every volume is in the next backup, unless the PCs with the repositories are dead."""

    def saved() -> dict[tuple[str, str], str]:
        listed = house.muster("volume", "list", "--json")
        return {(each["name"], each["machine"]): each["saved_at"] for each in listed}

    before = saved()
    sent = {name: each.data for name, each in house.living.items()}
    _run_despite_dead_pcs(house, "backup", "create", "--yes")
    if not house.can_back_up:
        return
    new = dict(saved().items() - before.items())
    for name, each in house.living.items():
        assert new.get((name, each.machine)), f"{name} on {each.machine} is not in the backup"
        each.backed_up = sent[name]


def playbook(house: House) -> None:
    limit = [f"--limit=all:!{pc}" for pc in house.dead]
    house.muster("ansible", "playbook", "playbook.yaml", *limit)


def files(house: House) -> None:
    home = house.node.root / "var/lib/muster"
    assert not (found := survey.undeclared_files(home)), f"undeclared: {found}"
    assert not (found := survey.damaged_files(home)), f"damaged: {found}"


def _run_despite_dead_pcs(house: House, *arguments: str) -> None:
    done = house.attempt(*arguments)
    said = done.stdout + done.stderr
    assert 0 == done.returncode or any(pc in said for pc in house.dead), said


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
