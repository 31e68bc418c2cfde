"""One household's story, from a control node that 0.5.0 has moved. The tests run in order."""

from collections.abc import Iterator

import pytest

from tests.support.control_node import NAME
from tests.support.household import events
from tests.support.household.checks import problems
from tests.support.household.house import House
from tests.support.laptop import new_laptop

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2 * 3600)]


@pytest.fixture(scope="module")
def house() -> Iterator[House]:
    with new_laptop() as laptop:
        events.prepare(house := House(laptop), release="cce39396")
        yield house


def test_the_release_updates_itself(house: House) -> None:
    events.install_checkout(house)
    assert {} == problems(house)


def test_a_name_that_another_device_holds_is_reported(house: House) -> None:
    """The release has set up the announcer on its member."""
    events.device_takes_name(house, "wiki")
    assert {} == problems(house, with_playbook=False, with_backup=False)


def test_no_request_fails_during_the_next_update(house: House) -> None:
    events.update(house)
    assert {} == problems(house)


def test_a_rollback_keeps_what_came_after_the_update(house: House) -> None:
    events.deploy(house, "shop", events.OTHER)
    events.revoke_key(house)
    events.change_setting(house)
    events.roll_back(house)
    assert {} == problems(house)


def test_a_power_cut(house: House) -> None:
    events.cut_power(house)
    assert {} == problems(house, with_playbook=False)


def test_a_restore_onto_a_pc_with_another_address(house: House) -> None:
    events.lose_control_node(house)
    assert {} == problems(house)


def test_the_old_control_node_starts_nothing(house: House) -> None:
    events.old_control_node_returns(house)
    assert {} == problems(house, with_playbook=False)


def test_a_new_address(house: House) -> None:
    events.new_address(house, NAME)
    assert {} == problems(house)


def test_an_application_that_the_home_lacks_is_adopted(house: House) -> None:
    events.lose_application_records(house, "shop")
    events.edit(house, "shop")
    assert {} == problems(house)
