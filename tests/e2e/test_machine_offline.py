"""A laboratory machine is killed under `up`, and comes back."""

from contextlib import closing

import httpx
import pytest

from lab import machine
from tests.e2e.conftest import StartStand
from tests.e2e.owner import Owner
from tests.support.health import URL_SECRET, receiving
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]


def test_a_killed_machine_is_offline_everywhere_and_notified_once(start_stand: StartStand):
    with receiving() as receiver:
        delays = {"notify_delay": 5, "notify_recovery_delay": 5}
        stand = start_stand(1, agent=True, local_expert=False, notify_urls=receiver.url, **delays)
        settings = stand.settings
        stand.start()
        stand.wait_until_up()
        wait_for("readings", lambda: stand.machine("lab-1").health.readings.memory_percent)
        assert "Nothing needs you" in stand.muster("status")

        machine.crash(settings, "lab-1")
        wait_for("the notification", lambda: receiver.messages, 300)
        assert "offline" in stand.muster("machine", "list")
        key = {"Authorization": f"Bearer {settings.operator_key_file.read_text().strip()}"}
        url = f"{settings.own_api_url}/api/v1/machines/lab-1"
        shown = httpx.get(url, headers=key, trust_env=False, timeout=60).json()
        assert ("ready", "offline") == (shown["state"], shown["health"]["status"])
        with closing(Owner(settings, "health")) as owner:
            for question in ("how is lab-1", "is everything ok"):
                assert "offline" in owner.says(question)["text"]

        machine.boot(settings, "lab-1")
        wait_for("the recovery", lambda: receiver.messages[1:], 300)
        assert [] == stand.muster_json("todo")
        assert 0 == stand.stop()
    assert ["lab-1: offline", "Resolved: lab-1: offline"] == receiver.headlines
    assert [2, 1] == [len(each.splitlines()) for each in receiver.messages], "only a remedy follows"
    assert [] == stand.marked()
    assert [] == [log for log in settings.logs_dir.glob("*.log") if URL_SECRET in log.read_text()]
