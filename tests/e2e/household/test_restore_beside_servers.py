"""A dead control node is restored on a spare PC, while the cluster's two other servers run on."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.household import events, three_servers
from tests.support.household.house import SPARE
from tests.support.household.takeovers import Household

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2 * 3600)]


@pytest.fixture
def home(tmp_path: Path) -> Iterator[Household]:
    with three_servers.empty_house(tmp_path) as (house, air):
        three_servers.set_up_three(house)
        yield Household(house, air)


def test_the_spare_pc_becomes_the_third_server(home: Household) -> None:
    house, dead = home.house, home.house.control
    events.revoke_key(house)
    house.muster("backup", "create", "--yes")
    kit = (house.root(dead) / "var/lib/muster/recovery_kit.json").read_bytes()
    house.switch_off(dead)

    three_servers.buy_pc(house, SPARE, dead)
    three_servers.clone_muster(house, SPARE)
    (house.root(SPARE) / "root/kit.json").write_bytes(kit)
    house.on(SPARE, "muster/muster control-node install --from kit.json --no-boot-files --yes")
    house.control, home.addresses[SPARE] = SPARE, house.address(SPARE)

    home.check()
    assert "The cluster works: 3 servers" in house.muster("cluster", "status")
    home.wait_for_room()
    house.muster("backup", "create", "--yes")
