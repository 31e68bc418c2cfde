"""The choice of a new application's machine."""

from unittest.mock import Mock

import pytest

from catalogue.applications.previews import placing
from catalogue.operation import Cluster
from clients.cluster.pools import Room
from fleet.applications.fit import Host, Listener
from fleet.cluster import standby
from fleet.home.settings import Settings
from tests.unit.applications.test_compose_release import application
from tests.unit.cluster.test_cluster import pc


@pytest.mark.parametrize(
    ("ports", "chosen", "warns"),
    [
        ({}, "big", False),
        ({"big": 80}, "small", False),
        ({"big": 80, "small": 80}, "big", True),
        ({"big": 8080, "small": 8080}, "control", False),
    ],
)
def test_a_taken_port_80_is_avoided_but_the_control_node_comes_last(
    tmp_path, monkeypatch, ports, chosen, warns
):
    def fake_runner(shell):
        name = shell.machine.name
        host = Host(name, listeners=(Listener("tcp", "", ports.get(name, 22), "apache2"),))
        return Mock(survey=lambda _: host, unmet=lambda _: ())

    free = {"control": Room(16_000), "small": Room(4_000), "big": Room(8_000)}
    monkeypatch.setattr(placing, "Runner", fake_runner)
    monkeypatch.setattr(placing, "control_node", lambda _: "control")
    monkeypatch.setattr(placing, "_load", lambda *_: placing._Load(free, []))
    fleet = [pc(name).model_copy(update={"labels": {"cluster": "client"}}) for name in free]
    web = application(web={"ports": [{"target": 80, "published": "8080", "protocol": "tcp"}]})
    place = placing.choose(Cluster(Settings(home=tmp_path), fleet), web)
    assert (chosen, warns, []) == (place.machine.name, bool(place.drawbacks), place.obstacles)


@pytest.mark.parametrize(
    ("service", "obstacle"),
    [
        ({"privileged": True}, "big is the standby and holds every key"),
        ({"ports": [{"target": 80, "published": "8100", "protocol": "tcp"}]}, "8100"),
    ],
)
def test_placement_avoids_the_standby_for_its_keys_and_ports(
    tmp_path, monkeypatch, service, obstacle
):
    def fake_runner(shell):
        return Mock(survey=lambda _: Host(shell.machine.name), unmet=lambda _: ())

    free = {"small": Room(4_000), "big": Room(8_000)}
    monkeypatch.setattr(placing, "Runner", fake_runner)
    monkeypatch.setattr(placing, "_load", lambda *_: placing._Load(free, []))
    joined = {"labels": {"cluster": "client"}, "address": "198.51.100.1", "ssh_host_keys": ("key",)}
    fleet = [pc(name).model_copy(update=joined) for name in free]
    cluster, web = Cluster(Settings(home=tmp_path), fleet), application(web=service)
    assert "big" == placing.choose(cluster, web).machine.name
    standby.choose(cluster.settings, fleet[1])
    assert "small" == placing.choose(cluster, web).machine.name
    (found,) = placing.choose(cluster, web.model_copy(update={"machine": "big"})).obstacles
    assert obstacle in found.to("en")
