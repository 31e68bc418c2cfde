"""What an application's machine gets, and which machines fit."""

import json
import shlex
import subprocess
from typing import Any

import pytest

from fleet.applications.compose.application import Application
from fleet.applications.compose.release import release_of, web_port
from fleet.applications.fit import Host, Listener, Route, lost_redirects, obstacles
from fleet.applications.job import job_of

PIN = "app:1@sha256:abc"


def application(top: Any = None, **services: Any) -> Application:
    services = {name: {"image": "app:1", **each} for name, each in services.items()}
    return Application(name="shop", config={"services": services, **(top or {})})


def ports(*numbers: int, **more: str) -> Any:
    return {"ports": [{"published": str(n), "target": n, **more} for n in numbers]}


def mounting(path: str) -> Any:
    return {"volumes": [{"type": "bind", "source": path, "target": "/a"}]}


def released(made: Application, *declared: str) -> Any:
    return json.loads(release_of(made, {"app:1": PIN}, {PIN: declared}))


@pytest.mark.parametrize(
    "policy",
    [{"restart": "always"}, {"restart": "on-failure"}, {"deploy": {"restart_policy": {"a": 1}}}],
)
def test_docker_restarts_nothing_and_runs_only_the_pinned_image(policy):
    web = released(application(web=policy))["compose"]["services"]["web"]
    assert ("no", PIN, {}) == (web["restart"], web["image"], web.get("deploy", {}))


def test_an_images_volume_is_kept_unless_something_is_mounted_exactly_there():
    made = application(copy={"volumes_from": ["web:ro"]}, web=mounting("./a"))
    compose = released(made, "/a/", "/a/inner")["compose"]
    _, inner = compose["services"]["web"]["volumes"]
    assert ("/a/inner", [inner["source"]]) == (inner["target"], list(compose["volumes"]))
    assert [] == compose["services"]["copy"]["volumes"]


def test_only_volumes_that_the_file_puts_elsewhere_are_outside_the_folder():
    outside = {"old": {"external": True}, "nas": {"driver_opts": {"device": ":/films"}}}
    inside = {"data": {"name": "shared"}, "near": {"driver_opts": {"device": "./near"}}}
    release = released(application({"volumes": outside | inside}, web={}))
    assert ["files", "volumes/data", "files/near"] == release["paths"]
    assert outside == {name: release["compose"]["volumes"][name] for name in outside}


@pytest.mark.parametrize(
    ("services", "expected"),
    [
        ({"db": ports(5432), "web": ports(22, 2283)}, ("web", 2283)),
        ({"web": ports(53, 443, 80)}, ("web", 80)),
        ({"admin": ports(8080, host_ip="127.0.0.1"), "web": ports(2283)}, ("web", 2283)),
        ({"db": ports(5432), "web": ports(80, host_ip="::1")}, ("web", 80)),
        ({"vpn": ports(51820, protocol="udp")}, None),
        ({"web": ports(80), "hub": {"labels": {"muster.web_port": "8123"}}}, ("hub", 8123)),
        ({"web": ports(80) | {"labels": {"muster.web_port": "0"}}}, None),
    ],
)
def test_the_port_behind_the_name(services, expected):
    assert expected == web_port(application(**services))


def test_only_the_container_knows_its_backup_command():
    made = application(db={"labels": {"muster.backup_command": "echo 'sword'fish | cat"}})
    text = job_of(made, 1).text
    assert "sword" not in text
    words = shlex.split(json.loads(text)["Job"]["TaskGroups"][0]["Meta"]["muster_backup_command"])
    given = released(made)["compose"]["services"]["db"]["environment"]
    assert b"swordfish\n" == subprocess.check_output(words[words.index("db") + 1 :], env=given)


def test_the_job_has_no_secret_and_never_reverts_by_itself():
    text = job_of(application(web={"environment": {"PASSWORD": "swordfish"}}), 1).text
    assert "swordfish" not in text
    assert json.loads(text)["Job"]["Update"]["AutoRevert"] is False


@pytest.mark.parametrize(
    ("service", "host", "expected"),
    [
        (ports(80), {"listeners": [Listener("tcp", "::", 80, "nginx")]}, ""),
        *(
            (ports(80), {"listeners": [Listener("tcp", "::", 80, "nginx")], x: True}, "80=8080")
            for x in ("is_control_node", "has_own_sites")
        ),
        ({"network_mode": "host", "labels": {"muster.web_port": "443"}}, {}, "needs port 443"),
        (ports(80), {"listeners": [Listener("udp", "*", 80, "other")]}, ""),
        (ports(80), {"listeners": [Listener("tcp", "*", 443, "nginx")]}, ""),
        (ports(80), {"listeners": [Listener("tcp", "*", 443, "caddy")]}, "caddy has port 443"),
        (ports(80, 443, 8443), {}, "--port 443=8444"),
        (ports(53), {"listeners": [Listener("tcp", "127.0.0.53", 53, "x")]}, ""),
        (ports(53), {"listeners": [Listener("tcp", "169.254.0.53", 53, "dnsmasq")]}, ""),
        (ports(53), {"listeners": [Listener("tcp", "", 53, "filter")]}, "stop that program"),
        (ports(53), {"listeners": (own := [Listener("tcp", "10.0.0.2", 53, "dnsmasq")])}, "stop"),
        (ports(53), {"listeners": own, "is_control_node": True}, ""),
        (ports(53, host_ip="10.0.0.2"), {"listeners": [Listener("tcp", "::1", 53, "x")]}, ""),
        ({"privileged": True}, {"is_control_node": True}, "is the control node"),
        ({}, {"is_control_node": True}, ""),
        ({"mem_limit": 2 << 30}, {}, "--memory"),
        ({}, {"can_compose": False}, "Debian 13"),
        ({}, {"used_folder": "/srv/shop"}, "exists already"),
        (mounting("/srv/shop/"), {"folders": ["/srv/shop"]}, "own folder"),
        (mounting("/srv/a.muster-restore/new"), {"folders": ["/srv/a"]}, "own folder"),
        (mounting("/srv/muster-disk/films"), {"is_control_node": True}, ""),
        (mounting("/srv/muster-disk/a"), {"backups": ["/srv/muster-disk/a/b"]}, "Muster's backups"),
        *(
            (mounting(f"/srv/muster-disk{each}"), {"is_control_node": True}, "root's privileges")
            for each in ("", "/", "/volumes", "/volumes/a", "/a/../volumes", "/muster-backups/a")
        ),
        (mounting("/srv/shop-photos"), {"folders": ["/srv/shop"]}, ""),
    ],
)
def test_a_machine_that_does_not_fit_has_a_way_on(service, host, expected):
    found = obstacles(application(web=service), Host("pc", free_mb=1000, **host))
    assert [True] * bool(expected) == [expected in each.to("en") for each in found]


@pytest.mark.parametrize(
    ("service", "address", "owner", "expected"),
    [
        (ports(8080), "*", "nginx", ""),
        (ports(8080), "*", "apache2", "answers for http://shop.local"),
        (ports(8080), "127.0.0.1", "apache2", ""),
        ({}, "*", "apache2", ""),
        (ports(80) | {"labels": {"muster.web_port": "0"}}, "*", "nginx", "shop takes port 80"),
        ({"network_mode": "host", "labels": {"muster.web_port": "80"}}, "*", "nginx", "shop takes"),
    ],
)
def test_an_http_name_that_would_show_something_else_is_a_warning(
    service, address, owner, expected
):
    host = Host("pc", listeners=(Listener("tcp", address, 80, owner),))
    found = lost_redirects(application(web=service), host)
    assert [True] * bool(expected) == [expected in each.to("en") for each in found]


@pytest.mark.parametrize(
    ("subnet", "driver", "is_refused"),
    [
        ("192.168.1.128/25", "bridge", True),
        ("192.168.0.1/16", "bridge", True),
        ("fd00::/48", "bridge", True),
        ("172.16.0.0/16", "bridge", False),
        ("192.168.2.0/24", "bridge", False),
        ("192.168.1.0/24", "macvlan", False),
    ],
)
def test_a_bridge_must_not_overlap_other_routes_than_its_own(subnet, driver, is_refused):
    network = {"driver": driver, "ipam": {"config": [{"subnet": subnet}]}}
    made = application({"networks": {"lan": network}}, web={"networks": {"lan": None}})
    own = released(made)["compose"]["networks"]["lan"].get("driver_opts", {}).values()
    routes = [Route(each, "eth0") for each in ("192.168.1.0/24", "fd00::/64", "128.0.0.0/1")]
    routes.append(Route("172.16.254.80", "lo"))
    host = Host("pc", free_mb=1000, routes=(*(Route(subnet, each) for each in own), *routes))
    assert [True] * is_refused == ["on eth0 of pc" in x.to("en") for x in obstacles(made, host)]
