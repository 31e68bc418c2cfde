"""The control node dies, and its standby takes over: first of two PCs, then of three.

The tests run in order, and Muster passes back and forth between NAME and OTHER. The room is on the
third PC. Its sound card is a fake, and the voice is synthetic.
"""

import time
from collections.abc import Iterator

import pytest

from tests.support.control_node import NAME
from tests.support.household import events, standby_cost, three_servers
from tests.support.household.checks import log
from tests.support.household.house import KEEPER, OTHER
from tests.support.household.takeovers import Household
from tests.support.laptop import SECONDS
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

# A change is promised to be on the standby by then.
_FRESH_SECONDS = 10


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Household]:
    with three_servers.empty_house(tmp_path_factory.mktemp("standby")) as (house, air):
        three_servers.set_up_two(house)
        yield Household(house, air)


@pytest.fixture(autouse=True)
def show_figures(
    caplog: pytest.LogCaptureFixture, capsys: pytest.CaptureFixture[str]
) -> Iterator[None]:
    """They are printed also if the test passes."""
    yield
    figures = [each.getMessage() for each in caplog.get_records("call") if each.name == log.name]
    with capsys.disabled():
        print(time.strftime(" %T"), *figures)  # noqa: T201


def test_of_two_pcs_the_standby_only_notifies(home: Household) -> None:
    home.make_standby(OTHER)
    events.revoke_key(home.house)
    time.sleep(_FRESH_SECONDS)
    home.house.switch_off(NAME)
    home.wait_for_verdict("by_hand")
    wait_for("the notification", lambda: [x for x in home.notifications if b"take-over" in x])
    assert not home.standbys_view()["is_taking_over"]
    assert not home.phone.is_let_in(at=home.addresses[OTHER])


def test_of_two_pcs_the_owner_takes_over(home: Household) -> None:
    with home.watched():
        began = time.monotonic()
        home.house.on(OTHER, "muster take-over --yes")
        log.info("By hand, the first answer took %d s.", home.wait_for_successor() - began)
        events.revoke_key(home.house)


def test_the_old_pc_returns_as_a_member(home: Household) -> None:
    with home.watched():
        home.house.switch_on(NAME)
        home.wait_for_member(NAME)


def test_it_becomes_the_standby_of_three(home: Household) -> None:
    three_servers.add_third(home.house)
    home.addresses[KEEPER] = home.house.address(KEEPER)
    three_servers.add_room(home.house)
    home.quiet_since = home.air.now
    with home.watched():
        home.make_standby(NAME)
        home.wait_until_armed()


def test_the_standby_idles_cheaply(home: Household) -> None:
    cost = standby_cost.measure(home.house, home.standby, seconds=120)
    log.info("%s", cost)
    assert cost.megabytes < 200
    assert cost.megabytes_written_a_day < 500


def test_a_reboot_is_no_reason_to_take_over(home: Household) -> None:
    with home.watched(), home.no_takeover():
        home.reboot(OTHER)


def test_a_power_cut_of_all_is_no_reason_either(home: Household) -> None:
    with home.watched(), home.no_takeover():
        events.cut_power(home.house)


def test_a_reminder_survives_its_pc(home: Household) -> None:
    """One that was dismissed just before stays silent, and a key that was revoked stays so."""
    house = home.house
    with home.watched():
        home.wait_for_room()
        home.remind("water the plants", "in 5 seconds")
        home.hears_ring("plants", home.air.now)
        forgotten = home.phone.asks_for(f"install sl on {KEEPER}")
        events.revoke_key(house)
        home.person.asks("Remind me in three minutes to feed the dog.", "dog")
        time.sleep(_FRESH_SECONDS)
        house.switch_off(OTHER)
        died = home.air.now
        decided = home.wait_for_decision()
        log.info(
            "From the decision to the first answer: %d s.", home.wait_for_successor() - decided
        )
        home.hears_ring("dog", died)
        assert not home.phone.request("POST", f"{forgotten}/approve").is_success


def test_the_page_signs_in_and_the_chat_installs_a_package(home: Household) -> None:
    with home.watched():
        told = f"The control node {OTHER} stopped answering"
        home.phone.on_page(lambda page: page.get_by_text(told).first.wait_for(state="attached"))
        home.phone.call("POST", f"{home.phone.asks_for(f'install htop on {KEEPER}')}/approve")
        done = f"htop is now installed on {KEEPER}"
        wait_for("the report", lambda: done in str(home.phone.notices()), SECONDS)
        home.house.on(KEEPER, "htop --version; test ! -e /usr/games/sl")


def test_the_dead_pc_returns_and_becomes_the_standby(home: Household) -> None:
    with home.watched():
        events.revoke_key(home.house)
        home.house.switch_on(OTHER)
        home.wait_for_member(OTHER)
        home.make_standby(OTHER)
        home.wait_until_armed()


def test_a_cable_is_pulled_and_the_takeover_loses_power(home: Household) -> None:
    """The power fails before the commit, and after it. Meanwhile a reminder is due on both PCs."""
    house = home.house
    with home.watched():
        home.remind("close the window", "in 3 minutes")
        time.sleep(_FRESH_SECONDS)
        with home.cable_pulled(NAME):
            pulled = home.air.now
            home.wait_for_decision()
            wait_for("the restore", (house.root(OTHER) / "var/lib/muster-standby/loaded").exists)
            house.switch_off(OTHER)
            house.switch_on(OTHER)
            dormant = house.root(OTHER) / "etc/muster/standby"
            wait_for("the commit", lambda: not dormant.exists(), SECONDS)
            house.switch_off(OTHER)
            house.switch_on(OTHER)
            home.wait_for_successor()
            home.hears_ring("window", pulled)
            events.revoke_key(house)
        home.wait_for_member(NAME)
