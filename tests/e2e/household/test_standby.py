"""The control node dies, and its standby takes over by itself.

The tests run in order, and Muster passes from NAME to OTHER and back. The room is on the
third PC. Its sound card is a fake, and the voice is synthetic.
"""

import time
from collections.abc import Iterator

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


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Household]:
    with three_servers.empty_house(tmp_path_factory.mktemp("standby")) as (house, air):
        three_servers.set_up_three(house)
        yield Household(house, air)


def test_one_approval_makes_a_member_the_standby(home: Household) -> None:
    with home.watched():
        home.make_standby(OTHER)
        home.wait_until_armed()


def test_a_reboot_is_no_reason_to_take_over(home: Household) -> None:
    with home.watched(), home.no_takeover():
        home.reboot(NAME)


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
        house.switch_off(NAME)
        died = home.air.now
        decided = home.wait_for_decision()
        log.info(
            "From the decision to the first answer: %d s.", home.wait_for_successor() - decided
        )
        home.hears_ring("dog", died)
        assert not home.phone.request("POST", f"{forgotten}/approve").is_success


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
        home.make_standby(NAME)
        home.wait_until_armed()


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
