"""What `up --lab N --cluster` waits for when the cluster exists already."""

from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from fleet.cluster.volumes import Folder, Placement, Volume
from runtime.terminal.progress import Reporter
from runtime.up.laboratory import machines

MOVED = Volume(name="a", path="/a", machine="lab-1", origin="lab-2", former={"lab-2": "/a"})


@pytest.mark.parametrize(("moves", "expected"), [((), (True, 3)), ((MOVED,), (False, 2))])
def test_it_waits_for_a_leader_but_for_no_fenced_machine(settings, monkeypatch, moves, expected):
    states = ((None, ["no leader"]), ("lab-1", ["no Nomad on lab-2"]), ("lab-1", []))
    fake_status = AsyncMock(side_effect=[SimpleNamespace(leader=a, findings=b) for a, b in states])
    placement = Placement(given={"lab-2": {"a": Folder(path="/a")}}, moves=moves)
    monkeypatch.setattr(machines, "read_status", fake_status)
    monkeypatch.setattr(machines, "known_machines", lambda _: [SimpleNamespace(name="lab-2")])
    monkeypatch.setattr(machines, "_POLL_SECONDS", 0.001)
    monkeypatch.setattr(machines.credentials, "has_joined_all", lambda *_: True)
    monkeypatch.setattr(machines.volumes, "read", lambda _: placement)
    laboratory = machines.Laboratory(settings, 2, Reporter(), cluster=True)
    assert expected == (laboratory._has_come_back(), fake_status.await_count)
