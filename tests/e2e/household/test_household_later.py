"""A household's later months, on a clone of three PCs. The tests run in order."""

from collections.abc import Iterator

import pytest

from tests.support.control_node import NAME
from tests.support.household import advice, clones, events, later
from tests.support.household.checks import problems
from tests.support.household.house import GALLERY, KEEPER, OTHER, House
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2 * 3600)]


@pytest.fixture(scope="module")
def house() -> Iterator[House]:
    with clones.three_pcs() as house:
        yield house


def check(house: House, *, with_backup: bool = False) -> None:
    assert {} == problems(house, with_playbook=False, with_backup=with_backup)


def test_a_rollback_leaves_a_shared_folder_alone(house: House) -> None:
    later.share_folder(house, "wiki")
    check(house)
    later.roll_back_application(house, "wiki")
    check(house, with_backup=True)


def test_a_restore_names_the_application_that_shares_its_folder(house: House) -> None:
    events.restore_volume(house, "wiki", OTHER)
    check(house)


def test_a_container_on_a_timer_has_not_crashed(house: House) -> None:
    later.watch_timer(house)


def test_no_record_keeps_a_password_that_a_failing_command_prints(house: House) -> None:
    later.command_prints_password(house, "wiki")
    check(house)


def test_a_deleted_file_comes_back_while_its_application_runs(house: House) -> None:
    later.get_file_back(house, "notes")
    check(house)


def test_a_replacement_keeps_the_folder_shared_and_away_from_its_backups(house: House) -> None:
    events.pc_dies(house, OTHER)
    events.replace_member(house, OTHER)
    assert {NAME} == {house.applications[name].machine for name in ("wiki", GALLERY)}
    check(house)


def test_no_advice_deletes_the_folder_of_an_application_that_has_moved_back(house: House) -> None:
    events.replaced_member_returns(house, OTHER)
    check(house)
    later.move_back(house, "wiki", OTHER)
    check(house, with_backup=True)


def test_a_deleted_application_is_restored_on_another_pc(house: House) -> None:
    later.delete_and_restore(house, "notes", OTHER)
    check(house)


def test_backups_and_changes_go_on_while_the_first_backup_pc_is_off(house: House) -> None:
    later.add_second_repository(house, NAME)
    events.pc_dies(house, KEEPER)
    later.roll_back_application(house, "notes")
    check(house, with_backup=True)
    events.pc_returns(house, KEEPER)
    check(house, with_backup=True)


def test_two_dead_servers_of_three_are_replaced_and_retired(house: House) -> None:
    events.add_servers(house)
    check(house, with_backup=True)
    for pc in KEEPER, OTHER:
        events.pc_dies(house, pc)
    events.replace_member(house, OTHER)
    # The monitor rewrites TODO.md in its next round after the run has released the machines.
    wait_for("the old advice to go", lambda: "Check its power" not in str(advice.shown(house)), 60)
    for pc in KEEPER, OTHER:
        later.retire(house, pc)
    check(house, with_backup=True)


def test_retired_servers_that_return_get_no_vote(house: House) -> None:
    later.retired_pc_returns(house, KEEPER, OTHER)
    check(house)
