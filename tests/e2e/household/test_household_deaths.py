"""With the default backups, each PC dies in turn: of two, then of three. The tests run in order."""

from collections.abc import Iterator

import pytest

from tests.support.household import clones, events
from tests.support.household.checks import problems
from tests.support.household.house import KEEPER, OTHER, House

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2 * 3600)]


@pytest.fixture(scope="module")
def house() -> Iterator[House]:
    with clones.two_pcs() as house:
        yield house


def check(house: House) -> None:
    assert {} == problems(house, with_playbook=False)


def lose_member(house: House, pc: str) -> None:
    assert pc in {each.machine for each in house.applications.values()}
    events.pc_dies(house, pc)
    events.replace_member(house, pc)
    check(house)
    events.replaced_member_returns(house, pc)
    check(house)


def test_the_member_of_two_dies(house: House) -> None:
    lose_member(house, KEEPER)


def test_the_control_node_of_two_dies(house: House) -> None:
    events.lose_control_node(house)
    check(house)


def test_a_third_pc_joins(house: House) -> None:
    events.add_member(house, OTHER)
    events.move_volume(house, "wiki", OTHER)
    events.move_volume(house, "shop", KEEPER)
    check(house)


@pytest.mark.parametrize("pc", [KEEPER, OTHER])
def test_a_member_of_three_dies(house: House, pc: str) -> None:
    lose_member(house, pc)


def test_a_member_reports_the_dead_control_node_of_three(house: House) -> None:
    """test_household.py restores a control node of three."""
    with events.one_notification(house):
        house.switch_off(house.control)
