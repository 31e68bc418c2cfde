"""A store's application is closed to a second machine until its button opens it.

The tests are steps. With `MUSTER_TEST_STAND=<home>`, they use the `up --lab 2` in that home.
"""

import json

import httpx
import pytest
from playwright.sync_api import expect

from fleet.base.host.namespaces import run_in_namespace
from fleet.cluster import credentials, volumes
from fleet.cluster.servers import is_server
from lab.addresses import lab_names
from tests.support.app_store import write_store
from tests.support.browser import CHROMIUM, chromium, take_screenshot
from tests.support.compose_lab import SERVE_IMAGES, ComposeLab, docker_settings, push
from tests.support.mission_control import approve, press, visit
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

SECONDS = 900.0
SERVE = "sh -c 'cd /data; echo Make your account >index.html; httpd -p 9001; httpd -f -p 8080'"
DIARY = f"""\
name: diary
services:
  web:
    image: busybox
    init: true
    command: {SERVE}
    ports: ["8410:8080", "8411:9001"]
    volumes: ["/DATA/AppData/$AppID:/data"]
  db:
    image: redis
    init: true
    command: httpd -f -p 6379 -h /etc
    ports: ["6379:6379"]
x-casaos: {{port_map: "8410"}}
"""
HUB = f"""\
name: hub
services:
  web:
    image: busybox
    init: true
    network_mode: host
    command: {SERVE}
    volumes: ["/DATA/AppData/$AppID:/data"]
x-casaos: {{port_map: "8080"}}
"""
CLOSED = {"name": "403", "8410": "000", "8411": "000", "6379": "000"}


@pytest.fixture(scope="module")
def lab(stand):
    if not credentials.is_formed(stand.settings):
        stand.muster("cluster", "create", "--yes", seconds=1800)
    store = write_store(stand.settings.home.with_name("store"), {"Diary": DIARY, "Hub": HUB})
    stand.muster("settings", "set", "app_store", str(store))
    client, server = sorted(stand.machines(), key=is_server)
    lab = ComposeLab(stand, server.name, client.name)
    lab.shell(SERVE_IMAGES, lab.server)
    for name in "busybox", "redis":
        push(stand, lab.server, "busybox", f"library/{name}:latest")
    for name in stand.names:
        lab.shell(docker_settings(lab.address(lab.server)), name)
    return lab


def holder(lab, name):
    return volumes.read(lab.stand.settings).choose(name).machine


def from_neighbour(lab, name, script):
    (other,) = set(lab.stand.names) - {holder(lab, name)}
    status = "status() { curl -sk -m 3 --noproxy '*' -o /dev/null -w '%{http_code} ' \"$@\" || :; }"
    return lab.shell(f"{status}; {script}", other).split()


def doors(lab, name="diary", ports=("8410", "8411", "6379")):
    """The HTTP status of its name and of each port; 000 without a connection."""
    address = lab.address(holder(lab, name))
    script = [f"status --resolve {name}.local:443:{address} https://{name}.local"]
    script += [f"status http://{address}:{port}" for port in ports]
    return dict(zip(("name", *ports), from_neighbour(lab, name, "; ".join(script)), strict=True))


def owners_link(page, name):
    """Where the link on the application's page leads."""
    visit(page, f"applications/{name}")
    link = page.get_by_role("link", name=f"https://{name}.local").get_attribute("href")
    return page.request.get(link, max_redirects=0).headers["location"]


def browse(lab, name, link):
    """What a Chromium on the laboratory's network shows before it follows the link, and after."""
    rules = f"MAP {name}.local {lab.address(holder(lab, name))}, MAP * ~NOTFOUND"

    def run():
        flags = [f"--host-resolver-rules={rules}", "--no-proxy-server"]
        with chromium(flags, CHROMIUM) as browser:
            page, shown = browser.new_page(ignore_https_errors=True), []
            for url in f"https://{name}.local", link, f"https://{name}.local":
                page.goto(url)
                shown.append(page.locator("body").inner_text().split("\n")[0])
            return shown

    return run_in_namespace(lab_names(lab.stand.settings.home).netns, run)


def lets_only_the_owner_in(lab, page, name):
    refusal = f"{name} is not open to the household yet."
    shown = browse(lab, name, owners_link(page, name))
    return [refusal, "Make your account", "Make your account"] == shown


def test_a_store_application_starts_closed_and_the_owners_browser_gets_in(lab, page):
    said = lab.muster("job", "deploy", "store:diary", "--yes", f"--on={lab.client}")
    assert "Closed to the household" in said
    assert CLOSED == doors(lab)
    assert lets_only_the_owner_in(lab, page, "diary")
    take_screenshot(page, "views/application-closed")


def test_a_direct_route_to_the_container_is_blocked(lab):
    inspect = "docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}'"
    inner = lab.shell(f"{inspect} muster-diary-web-1")
    route = f"{inner} via {lab.address(lab.client)}"
    script = f"ip route add {route}; status http://{inner}:8080; ip route del {route}"
    assert ["000"] == from_neighbour(lab, "diary", script)


def forwarded(lab, name):
    with lab.stand.running("job", "open", name, "--json") as output:
        return httpx.get(json.loads(output.readline())["url"], trust_env=False).text


def test_job_open_forwards_to_a_closed_application(lab):
    assert "Make your account\n" == forwarded(lab, "diary")


def test_an_application_stays_closed_through_a_reboot(lab, page):
    lab.muster("lab", "stop", lab.client)
    lab.muster("lab", "boot", lab.client)
    wait_for("its name", lambda: doors(lab)["name"] not in {"000", "421"}, SECONDS)
    assert CLOSED == doors(lab)
    assert lets_only_the_owner_in(lab, page, "diary")


def test_an_application_stays_closed_through_a_move(lab, page):
    wait_for("its job", lambda: "web: healthy" in lab.muster("job", "status", "diary"), SECONDS)
    lab.muster("volume", "move", "diary", "--to", lab.server, "--yes")
    assert (lab.server, CLOSED) == (holder(lab, "diary"), doors(lab))
    assert lets_only_the_owner_in(lab, page, "diary")


def test_the_button_opens_all_but_its_database(lab, page):
    visit(page, "applications/diary")
    press(page, "Open to the household")
    approve(page)
    opened = {"name": "200", "8410": "200", "8411": "200", "6379": "000"}
    wait_for("the opening", lambda: opened == doors(lab), SECONDS)
    expect(page.locator("main")).not_to_contain_text("Closed to the household")
    assert "already open" in lab.muster("job", "publish", "diary", "--yes")


def test_a_rollback_to_before_the_opening_closes_the_application_again(lab):
    lab.muster("job", "rollback", "diary", "--yes")
    assert CLOSED == doors(lab)
    assert "muster job publish diary" in lab.muster("job", "status", "diary")


def test_host_networking_starts_only_once_the_application_is_opened(lab, page):
    lab.muster("job", "deploy", "store:hub", "--yes", "--force", f"--on={lab.client}")
    ports = ("8080", "9001")
    assert {"name": "403", "8080": "000", "9001": "000"} == doors(lab, "hub", ports)
    assert lets_only_the_owner_in(lab, page, "hub")
    assert "Make your account\n" == forwarded(lab, "hub")
    lab.muster("job", "publish", "hub", "--yes")
    assert {"200"} == set(doors(lab, "hub", ports).values())
    assert "muster-closed" not in lab.shell("docker network ls")
