"""A member that stays cut off or fenced after an outage is repaired without a person."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from fleet.cluster import stale_addresses
from fleet.health.rules.cluster import RULES
from fleet.health.stored import watches
from fleet.machines.registry import machines
from monitor.power_manager import PowerManager
from tests.support.health import add_ready
from tests.unit.health.test_cluster_rules import NO_LEADER, STOPPED, seen

CUT_OFF = {"nomad": "cut_off"}
FENCED = STOPPED | {"is_fenced": True}


class FakePrefect:
    def __init__(self):
        self.created = {}

    def create_run(self, deployment, parameters, *, idempotency_key, name):
        self.created[idempotency_key] = deployment


@pytest.mark.parametrize(
    ("views", "repairs"),
    [
        ([seen(**NO_LEADER), *[seen(d=CUT_OFF)] * 4], 1),
        ([seen(d=CUT_OFF), seen(d=CUT_OFF), seen()] * 2, 2),
        ([seen(d=CUT_OFF), seen()], 0),
        ([seen(d=CUT_OFF | {"consul": "cut_off"})] * 4, 0),
        ([seen(d=STOPPED)] * 4, 0),
        ([*[seen(d=STOPPED)] * 3, *[seen(d=CUT_OFF)] * 2, seen()], 0),
        ([*[seen(d={"nomad": "hangs"})] * 3, *[seen(d=CUT_OFF)] * 5], 1),
        ([seen(d=FENCED)] * 4, 1),
        ([seen(d=FENCED | {"presence": "busy"})] * 4, 0),
    ],
    ids=[
        "locked out",
        "twice",
        "returns by itself",
        "the network is down",
        "stopped by hand",
        "connects after its start",
        "locked out after a hang",
        "its volume has moved",
        "its volume is moving",
    ],
)
def test_a_locked_out_member_starts_one_repair(settings, make_registry, views, repairs):
    registry, prefect = make_registry(settings.registry_url), FakePrefect()
    add_ready(registry, "d")
    for number, view in enumerate(views):
        now = datetime.now(UTC) + timedelta(seconds=30 * number)
        with registry.write() as session:
            watches.record(session, "cluster", RULES, replace(view, now=now), now=now, valid_for=70)
        PowerManager(settings, registry, prefect).poll()
    assert ["check-cluster/check-cluster"] * repairs == list(prefect.created.values())


def test_no_repair_starts_while_new_addresses_wait_for_a_server(settings, make_registry):
    registry, prefect = make_registry(settings.registry_url), FakePrefect()
    add_ready(registry, "d")
    with registry.write() as session:
        fleet = machines.listing(session)
        for number in range(4):
            now = datetime.now(UTC) + timedelta(seconds=30 * number)
            view = replace(seen(d=CUT_OFF), now=now)
            watches.record(session, "cluster", RULES, view, now=now, valid_for=70)
    stale_addresses.mark(settings, fleet)
    for awaited in (["d"], []):
        stale_addresses.record_awaited(settings, fleet, awaited)
        PowerManager(settings, registry, prefect).poll()
        assert (not awaited) == ("check-cluster/check-cluster" in prefect.created.values())
