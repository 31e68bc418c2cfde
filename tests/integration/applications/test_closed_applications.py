"""Which applications start closed, and what their machine then gets. With the real Compose."""

import json

import pytest

from agent_app.sandbox import store_file
from agent_app.sandbox.compose import read_compose
from fleet.applications import gate, records
from fleet.applications.compose.addresses import plain_url
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.compose.release import release_of
from fleet.applications.compose.source import Source, uploaded
from fleet.applications.store.entries import entry_of
from fleet.applications.summary import summary_of
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings

SHOP = """\
name: shop
services:
  web: {image: shop, ports: ["8200:80", "8201:81/udp"], environment: {ADMIN_PASSWORD: k7Hq2}}
"""
EXAMPLE = SHOP.replace("k7Hq2", "changeme")
PRIVATE = SHOP.replace("8200:80", "127.0.0.1:8200:80")
PORTAINER = """\
name: shop
services:
  portainer:
    image: portainer/portainer-ce:lts
    ports: ["9443:9443", "[::]:8000:8000", "9000"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
"""
IN_STORE = SHOP + '  db: {image: "mongo:8", ports: ["27017:27017"]}\nx-casaos: {port_map: "8200"}'


@pytest.fixture
def settings(tmp_path):
    return Settings(home=tmp_path)


def own(settings, text):
    return read_compose(settings, Source(text, uploaded({})), {}, ComposeChoices())


def from_store(settings, text):
    return store_file.read_store(settings, entry_of("Shop", text.encode()), {}, ComposeChoices())


def deploy(settings, file):
    job_names.remember(settings.home, "shop")
    records.write(settings.home, records.Record(present=records.Version(file=file)))


def release(file):
    images = {each: each for each in file.application.images.values()}
    return json.loads(release_of(file.application, images, dict.fromkeys(images, ())))


def doors(file):
    """What another computer can reach: the name, and the published ports."""
    made = release(file)
    ports = (x for each in made["compose"]["services"].values() for x in each.get("ports", ()))
    found = {x.get("published") for x in ports if x.get("host_ip") != "127.0.0.1"}
    return found | ({"name"} if made["web"] else set())


@pytest.mark.parametrize(
    "text",
    [SHOP, EXAMPLE, PRIVATE, PORTAINER],
    ids=["own password", "example password", "loopback", "no password"],
)
def test_every_new_application_starts_closed_and_its_plan_names_the_ways_in(settings, text):
    file = own(settings, text)
    assert set() == doors(file)
    plan = summary_of(file.application).text("en")
    assert all(f"muster job {verb} shop" in plan for verb in ("open", "publish"))


def test_a_stores_application_is_closed_until_it_is_opened_and_its_database_for_good(settings):
    deploy(settings, file := from_store(settings, IN_STORE))
    assert set() == doors(file) == doors(from_store(settings, IN_STORE + "\n# newer"))
    assert "" == plain_url(file.application, "10.0.0.2")
    plan = summary_of(file.application).text("en")
    assert "https://shop.local → web:80, only for you" in plan
    assert "muster job publish shop" in plan
    deploy(settings, file.with_closed(""))
    assert {"name", "8200", "8201"} == doors(from_store(settings, IN_STORE))


def test_an_update_opens_nothing(settings):
    deploy(settings, own(settings, EXAMPLE))
    assert set() == doors(own(settings, SHOP))


@pytest.mark.parametrize("text", [SHOP, EXAMPLE, PRIVATE])
def test_what_is_open_stays_open_through_an_update(settings, text):
    deploy(settings, own(settings, text).with_closed(""))
    assert "name" in doors(own(settings, text.replace("image: shop", "image: maker/shop:2")))


def test_another_program_under_an_open_applications_name_starts_closed(settings):
    deploy(settings, own(settings, SHOP).with_closed(""))
    assert set() == doors(own(settings, PORTAINER))


@pytest.mark.parametrize(
    ("text", "steps"),
    [
        (SHOP, [{"name", "8200", "8201"}]),
        (PRIVATE, [{"8201"}, {"name", "8201"}]),
        (PRIVATE.replace(', "8201:81/udp"', ""), [{"name"}]),
    ],
    ids=["public page", "private page beside a public port", "only a private page"],
)
def test_publishing_opens_the_ports_before_a_private_page(settings, text, steps):
    file = own(settings, text)
    for expected in steps:
        file = file.with_closed(gate.opened(file.application))
        assert expected == doors(file)


def test_a_page_that_moves_to_loopback_loses_its_open_name(settings):
    deploy(settings, own(settings, SHOP).with_closed(""))
    assert {"8201"} == doors(own(settings, PRIVATE))


@pytest.mark.parametrize(
    "network",
    [
        "network_mode: host}",
        "network_mode: bridge}",
        "networks: [lan]}\nnetworks: {lan: {driver: macvlan, driver_opts: {parent: eth0}}}",
        "networks: [lan]}\nnetworks: {lan: {external: true}}",
        "}\nnetworks: {default: {name: proxy, external: true}}",
        "network_mode: lan}",
        "network_mode: 'container:vpn'}",
    ],
)
def test_a_closed_application_is_only_on_bridges_of_its_own(settings, network):
    file = own(settings, f"name: shop\nservices:\n  web: {{image: shop, {network}")
    assert "a private network replaces that of web" in summary_of(file.application).text("en")
    compose = release(file)["compose"]
    service, (name,) = compose["services"]["web"], compose["networks"]
    assert ([name], None) == (list(service["networks"]), service.get("network_mode"))
    assert compose["networks"][name]["driver_opts"].popitem()[1].startswith("docker-")
    assert ("vpn" in network) == compose["networks"][name].get("internal", False)


@pytest.mark.parametrize("mode", ["service:vpn", "container:tunnel", "none"])
def test_a_closed_service_stays_behind_the_vpn_in_its_own_file(settings, mode):
    text = f"""\
name: shop
services:
  vpn: {{image: vpn, container_name: tunnel}}
  web: {{image: shop, network_mode: "{mode}"}}
"""
    assert mode == release(own(settings, text))["compose"]["services"]["web"]["network_mode"]
