"""Which applications start closed, and what their machine then gets. With the real Compose."""

import json

import pytest

from agent_app.sandbox import store_file
from agent_app.sandbox.compose import read_compose
from fleet.applications import records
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
    found = {x["published"] for x in ports if x.get("host_ip") != "127.0.0.1"}
    return found | ({"name"} if made["web"] else set())


@pytest.mark.parametrize(
    ("text", "expected"),
    [(SHOP, {"name", "8200", "8201"}), (EXAMPLE, set()), (PRIVATE, {"8201"})],
    ids=["own password", "example password", "loopback"],
)
def test_an_owners_file_publishes_what_it_says_unless_anybody_could_sign_in(
    settings, text, expected
):
    assert expected == doors(own(settings, text))


def test_a_stores_application_is_closed_until_it_is_opened_and_its_database_for_good(settings):
    deploy(settings, file := from_store(settings, IN_STORE))
    assert set() == doors(file) == doors(from_store(settings, IN_STORE + "\n# newer"))
    assert "" == plain_url(file.application, "10.0.0.2")
    plan = summary_of(file.application).text("en")
    assert "https://shop.local → web:80, only for you" in plan
    assert "muster job publish shop" in plan
    deploy(settings, file.with_closed(""))
    assert {"name", "8200", "8201"} == doors(from_store(settings, IN_STORE))


def test_an_edited_copy_of_a_stores_file_starts_closed_too(settings):
    text = from_store(settings, IN_STORE).text.replace("${ADMIN_PASSWORD:?}", "k7Hq2")
    assert set() == doors(own(settings, text))


def test_an_example_password_that_fixes_a_failed_first_deployment_closes_the_application(settings):
    deploy(settings, own(settings, SHOP.replace("k7Hq2", "''")))
    assert set() == doors(own(settings, EXAMPLE))


def test_another_password_opens_nothing(settings):
    deploy(settings, own(settings, EXAMPLE))
    assert set() == doors(own(settings, SHOP))


@pytest.mark.parametrize("text", [EXAMPLE, PRIVATE])
def test_what_is_open_stays_open(settings, text):
    deploy(settings, own(settings, text).with_closed(""))
    assert "name" in doors(own(settings, text))


def test_a_page_that_moves_to_loopback_loses_its_open_name(settings):
    deploy(settings, own(settings, SHOP))
    assert {"8201"} == doors(own(settings, PRIVATE))


@pytest.mark.parametrize(
    "network",
    [
        "network_mode: host}",
        "network_mode: bridge}",
        "networks: [lan]}\nnetworks: {lan: {driver: macvlan, driver_opts: {parent: eth0}}}",
    ],
)
def test_a_closed_application_has_no_address_of_the_home_network(settings, network):
    web = "  web: {image: shop, environment: {PASSWORD: admin}, "
    compose = release(own(settings, f"name: shop\nservices:\n{web}{network}"))["compose"]
    service, (name,) = compose["services"]["web"], compose["networks"]
    assert ([name], None) == (list(service["networks"]), service.get("network_mode"))
    assert compose["networks"][name]["driver_opts"].popitem()[1].startswith("docker-")
