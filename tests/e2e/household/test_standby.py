"""The control node dies, and its standby takes over by itself.

The tests run in order, and Muster passes from NAME to OTHER and back. The room is on the
third PC. Its sound card is a fake, and the voice is synthetic.
"""

import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.control_node import NAME
from tests.support.household import events, three_servers
from tests.support.household.checks import log
from tests.support.household.house import KEEPER, OTHER
from tests.support.household.takeovers import Household
from tests.support.laptop import SECONDS
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.long,
    pytest.mark.root,
    pytest.mark.timeout(3600),
    pytest.mark.usefixtures("show_figures"),
]

# A change is promised to be on the standby by then.
_FRESH_SECONDS = 10
_LETTER = "Dear Ms Berg,\nthe chimney sweep will come on 14 March 2031.\n"
_UNIT = "/etc/systemd/system/muster-standby.service"


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Household]:
    with three_servers.empty_house(tmp_path_factory.mktemp("standby")) as (house, air):
        three_servers.set_up_three(house)
        yield Household(house, air)


def locks(home: Household) -> set[Path]:
    return set((home.house.root(OTHER) / "var/lib/muster-backups").glob(f"**/locks/{'?' * 64}"))


def test_one_approval_makes_a_member_the_standby(home: Household) -> None:
    with home.watched():
        home.make_standby(OTHER)
        home.wait_until_armed()


def test_a_stopped_watch_is_reported_and_a_member_watches_instead(home: Household) -> None:
    house = home.house

    def is_reported() -> bool:
        house.on(OTHER, "systemctl stop muster-standby")  # again, since each refresh starts it
        home.backdate_standbys_fault()
        said = house.attempt("status", "--json").stdout
        return "the watch on this standby has stopped" in said and bool(home.watchers())

    wait_for("the watcher's dismissal", lambda: not home.watchers())
    wait_for("the condition and a watcher", is_reported, SECONDS)
    log.info("%s", said := house.muster("control-node", "standby"))
    assert "Its watch does not answer" in said
    assert "its watch is not running" in house.on(OTHER, "! muster take-over --yes 2>&1")

    home.make_standby(OTHER)
    assert home.is_armed()
    assert "standby_stale" not in house.attempt("status", "--json").stdout
    wait_for("the watcher's dismissal", lambda: not home.watchers())


@pytest.mark.parametrize(
    "fault",
    [
        "systemctl kill --signal=STOP muster-standby",
        f"systemctl stop muster-standby; rm {_UNIT}; systemctl mask muster-standby",
    ],
    ids=["frozen", "masked"],
)
def test_a_refresh_restarts_a_silent_watch(home: Household, fault: str) -> None:
    home.house.on(OTHER, fault)
    wait_for("the standby not to be ready", lambda: not home.is_armed(), SECONDS)
    home.make_standby(OTHER)
    assert home.is_armed()


def test_a_watch_that_crashes_in_a_loop_fails_the_refresh(home: Household) -> None:
    house, restart = home.house, "systemctl daemon-reload; systemctl restart muster-standby"
    override = r"[Service]\nExecStart=\nExecStart=/bin/false\n"
    house.on(OTHER, f"mkdir {_UNIT}.d; printf '{override}' >{_UNIT}.d/crash.conf; {restart} || :")
    try:
        done = house.attempt("control-node", "standby", OTHER, "--yes")
        log.info("%s", said := done.stdout + done.stderr)
        assert (1, False) == (done.returncode, home.is_armed())
        assert "journalctl -u muster-standby" in " ".join(said.split())
    finally:
        house.on(OTHER, f"rm -r {_UNIT}.d; {restart}")
    home.make_standby(OTHER)


def test_a_reboot_is_no_reason_to_take_over(home: Household) -> None:
    with home.watched(), home.no_takeover():
        home.reboot(NAME)


def test_a_power_cut_of_all_is_no_reason_either(home: Household) -> None:
    with home.watched(), home.no_takeover():
        events.cut_power(home.house)


def test_a_reminder_survives_its_pc(home: Household) -> None:
    """One that was dismissed just before stays silent, and a key that was revoked stays so."""
    house = home.house
    with home.watched(), home.repository_locked():
        home.wait_for_room()
        home.remind("water the plants", "in 5 seconds")
        home.hears_ring("plants", home.air.now)
        forgotten = home.phone.asks_for(f"install sl on {KEEPER}")
        events.revoke_key(house)
        anna = house.muster("key", "create", "anna", "--role=household", "--yes", "--json")
        home.household_key = anna["key"]
        house.on(NAME, f"umask 022; printf %s '{_LETTER}' >/srv/sweep.txt")
        house.muster("drawer", "add", "/srv/sweep.txt")
        home.person.asks("Remind me in three minutes to feed the dog.", "dog")
        time.sleep(_FRESH_SECONDS)
        house.switch_off(NAME)
        died, home.left_locks = home.air.now, locks(home)
        decided = home.wait_for_decision()
        log.info(
            "From the decision to the first answer: %d s.", home.wait_for_successor() - decided
        )
        home.hears_ring("dog", died)
        assert not home.phone.request("POST", f"{forgotten}/approve").is_success


def test_a_backup_passes_the_lock_that_the_dead_pc_left(home: Household) -> None:
    assert home.left_locks
    with home.watched():
        began = time.monotonic()
        saved = home.house.muster("backup", "create", "--yes", "--json")
        log.info("The first backup after the takeover took %d s.", time.monotonic() - began)
    hosts = {each["id"]: each["host"] for each in home.house.muster("backup", "list", "--json")}
    assert OTHER == hosts[saved["id"]]
    assert not home.left_locks & locks(home)


def test_a_letter_and_a_household_key_from_the_last_minute_survive(home: Household) -> None:
    phone, key = home.phone, home.household_key
    (letter,) = phone.call("GET", "/api/drawer?q=chimney")
    assert _LETTER == phone.request("GET", f"/api/drawer/{letter['id']}/file").text
    assert phone.is_let_in(key=key)
    assert 403 == phone.request("GET", "/api/keys", key=key).status_code


def test_the_page_signs_in_and_the_chat_installs_a_package(home: Household) -> None:
    with home.watched():
        told = f"The control node {NAME} stopped answering"
        home.phone.on_page(lambda page: page.get_by_text(told).first.wait_for(state="attached"))
        home.phone.call("POST", f"{home.phone.asks_for(f'install htop on {KEEPER}')}/approve")
        done = f"htop is now installed on {KEEPER}"
        wait_for("the report", lambda: done in str(home.phone.notices()), SECONDS)
        home.house.on(KEEPER, "htop --version; test ! -e /usr/games/sl")


def test_the_dead_pc_returns_and_becomes_the_standby(home: Household) -> None:
    with home.watched():
        events.revoke_key(home.house)
        home.house.switch_on(NAME)
        home.wait_for_member(NAME)
        (home.house.root(NAME) / "etc/muster/site/notes.txt").write_text("mine")
        home.make_standby(NAME)
        home.wait_until_armed()
    kept = home.house.root(NAME).glob("var/lib/muster-move/former-*/site/notes.txt")
    assert ["mine"] == [each.read_text() for each in kept]


def test_a_cable_is_pulled_and_the_takeover_loses_power(home: Household) -> None:
    """The power fails before the commit, and after it. Meanwhile a reminder is due on both PCs."""
    house = home.house
    with home.watched():
        home.remind("close the window", "in 3 minutes")
        time.sleep(_FRESH_SECONDS)
        with home.cable_pulled(OTHER):
            pulled = home.air.now
            home.wait_for_decision()
            wait_for("the restore", (house.root(NAME) / "var/lib/muster-standby/loaded").exists)
            house.switch_off(NAME)
            house.switch_on(NAME)
            dormant = house.root(NAME) / "etc/muster/standby"
            wait_for("the commit", lambda: not dormant.exists(), SECONDS)
            house.switch_off(NAME)
            house.switch_on(NAME)
            home.wait_for_successor()
            home.hears_ring("window", pulled)
            events.revoke_key(house)
        home.wait_for_member(OTHER)
