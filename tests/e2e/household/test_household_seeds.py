"""Random sequences of events, each on a clone of a household that this checkout has set up.

Seed 1 always runs, and `./muster test stale` adds a new one. `MUSTER_TEST_SEEDS="5 14"` runs
others. Every fifth seed, from 1 on, has three servers.
"""

import logging
import os

import pytest

from tests.support.household import clones, events
from tests.support.household.checks import problems
from tests.support.household.sequences import happen, sequence

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2 * 3600)]
SEEDS = [int(each) for each in os.environ.get("MUSTER_TEST_SEEDS", "1").split()]
# The playbook runs after these events, and after the last one.
RECONFIGURING = {"add_servers", "update", "roll_back", "new_address", "lose_control_node"}
# A backup follows all events but these.
SMALL = {"revoke_key", "change_setting"}
log = logging.getLogger("household")


@pytest.mark.parametrize("seed", SEEDS)
def test_the_checks_hold_after_each_event(seed: int) -> None:
    steps = [("add_servers",)] * (seed % 5 == 1) + sequence(seed)
    with clones.three_pcs() as house:
        for number, (event, *arguments) in enumerate(steps, 1):
            log.info("seed %d: %s", seed, step := " ".join([event, *arguments]))
            happen(house, event, *arguments)
            plays, saves = event in RECONFIGURING or number == len(steps), event not in SMALL
            assert {} == problems(house, with_playbook=plays, with_backup=saves), step
        if house.dead:
            events.cut_power(house)
            assert {} == problems(house, with_playbook=False), "a power cut without that PC"
