"""Real programs in daily use, on a control node and one member. The tests run in order."""

from collections.abc import Iterator

import pytest

from tests.support.backups import stop_hourly_backups
from tests.support.control_node import NAME
from tests.support.household import clones, daily
from tests.support.household.checks import problems
from tests.support.household.house import KEEPER, House

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2 * 3600)]


@pytest.fixture(scope="module")
def house() -> Iterator[House]:
    with clones.two_pcs() as house:
        stop_hourly_backups(house.muster)
        daily.publish_images(house)
        yield house


def test_commands_get_input_and_a_terminal(house: House) -> None:
    daily.run_commands(house)


def test_the_page_has_files_and_a_command(house: House) -> None:
    daily.use_page(house)


def test_home_assistant_is_onboarded_on_the_control_node(house: House) -> None:
    daily.set_up_home_assistant(house)


@pytest.mark.parametrize("machine", [KEEPER, NAME])
def test_a_dns_filter_gets_port_53_and_all_names_keep_working(house: House, machine: str) -> None:
    daily.deploy_filter(house, machine)
    daily.ask_filter(house, machine)
    daily.type_plain_names(house)
    daily.reach_each_other(house)


def test_a_folder_is_deployed_with_its_data(house: House) -> None:
    daily.deploy_with_data(house)


def test_a_folder_is_shared_and_restored(house: House) -> None:
    daily.share_folder(house)


def test_a_film_is_brought_in_served_moved_and_restored(house: House) -> None:
    daily.deploy_films(house)
    daily.bring_film(house)
    daily.watch_film(house)
    daily.move_films(house)
    daily.restore_film(house)


def test_the_household_is_in_order(house: House) -> None:
    assert {} == problems(house)
