"""A healthy cluster raises nothing in half an hour of planned work. Too long for a shard."""

import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.e2e.drill import Lab
from tests.e2e.health.test_fault_drill import lab as lab  # noqa: PLC0414 - the fixture
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.root, pytest.mark.timeout(3000)]

SOAK_SECONDS = 30 * 60


def test_thirty_minutes_with_planned_work_are_silent(lab: Lab) -> None:
    wait_for("a healthy cluster", lambda: not lab.items(), 300)
    lab.receiver.messages.clear()
    end, items = time.monotonic() + SOAK_SECONDS, set[str]()

    def planned_work() -> None:
        lab.muster("machine", "reboot", "all", "--yes", "--force")
        lab.muster("job", "deploy", "nightly", "--yes")
        lab.muster("job", "stop", "web", "--yes", "--force")
        lab.muster("job", "deploy", "web", "--yes")
        lab.muster("machine", "power-off", "lab-3", "--yes", "--force")
        time.sleep(300)  # being off for a while is what is tested
        lab.muster("machine", "wake", "lab-3", "--yes")

    with ThreadPoolExecutor() as threads:
        work = threads.submit(planned_work)
        while time.monotonic() < end or not work.done():
            items.update(lab.items())
            time.sleep(2)
        work.result()
    assert (set(), []) == (items, lab.receiver.messages)
