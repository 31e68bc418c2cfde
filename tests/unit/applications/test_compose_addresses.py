"""An application's addresses, and the ports that it takes from Muster."""

import front
import ports
import pytest

from fleet.applications import records
from fleet.applications.compose import addresses
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.home.settings import Settings
from tasks.applications.names import shadowing

ON_HOST = {"network_mode": "host"}


def application(service, **choices):
    return Application(name="films", config={"services": {"web": service}}, **choices)


def publishing(*numbers, **more):
    return {"ports": [{"published": str(each), "target": each, **more} for each in numbers]}


def web_port(port):
    return {"labels": {"muster.web_port": str(port)}}


@pytest.mark.parametrize(
    ("service", "expected"),
    [
        (publishing(5432, 8096), "http://10.0.0.2:8096"),
        (publishing(8096, published="9000", host_ip="10.0.1.2"), "http://10.0.1.2:9000"),
        (publishing(8443), "https://10.0.0.2:8443"),
        (publishing(8096, host_ip="127.0.0.1"), ""),
        (publishing(8096, published=""), ""),
        (ON_HOST | web_port(8123), "http://10.0.0.2:8123"),
        (web_port(8123), ""),
    ],
)
def test_the_plain_address_is_one_that_a_tv_reaches(service, expected):
    assert expected == addresses.plain_url(application(service), "10.0.0.2")


def test_only_an_application_behind_nginx_loses_ports_80_and_443():
    service = publishing(53, 80, 443)
    assert {80, 443} == addresses.remapped_ports(application(service)).keys()
    assert {} == addresses.remapped_ports(application(service | web_port(0)))


@pytest.mark.parametrize(("port", "moved", "count"), [(80, {}, 1), (80, {80: 80}, 0), (443, {}, 0)])
def test_port_80_is_reported_unless_the_owner_chose_it(tmp_path, port, moved, count):
    file = JobFile(text="x", application=application(publishing(port), moved_ports=moved))
    records.write(tmp_path, records.Record(present=records.Version(file=file)))
    assert count == len(shadowing(Settings(home=tmp_path), "films"))


def test_the_runner_has_the_same_range():
    assert str(front.PROXY_RANGE) == addresses.PROXY_RANGE


@pytest.mark.parametrize(
    ("service", "exposed", "expected"),
    [
        (publishing(53, 80), [], {"dns", "http"}),
        (publishing(53, 80, protocol="udp"), [], {"dns"}),
        (publishing(53, host_ip="10.0.0.2"), ["80/tcp"], set()),
        (ON_HOST, ["53/udp", "80/tcp"], {"dns", "all-dns", "http"}),
        (ON_HOST | web_port(8080), ["80/tcp"], set()),
        (ON_HOST | web_port(80) | {"expose": ["53"]}, [], {"dns", "all-dns", "http"}),
    ],
)
def test_the_ports_on_which_muster_gives_way(service, exposed, expected):
    assert expected == ports.claims_of(service, exposed)
