"""A new application is closed to a second machine until its owner opens it.

The tests are steps. With `MUSTER_TEST_STAND=<home>`, they use the `up --lab 2` in that home.
"""

import json
from contextlib import suppress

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
PASTED = f"""\
services:
  web:
    image: busybox
    init: true
    command: {SERVE}
    ports: ["8420:8080", "8421:9001"]
    volumes: [./data:/data]
    labels: {{muster.web_port: "8080"}}
"""
OUTSIDE = """\
services:
  web: {image: busybox, init: true, command: httpd -f -p 8080 -h /etc, ports: ["8430:8080"]}
networks:
  default: {name: shared, external: true}
"""
CLOSED = {"name": "403", "8410": "000", "8411": "000", "6379": "000"}
UNREACHABLE = {"name": "403", "8420": "000", "8421": "000", "route": "000"}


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


def await_health(lab, name):
    def is_healthy():
        with suppress(AssertionError):  # the cluster's only server may be starting
            return "web: healthy" in lab.muster("job", "status", name)

    wait_for("its job", is_healthy, SECONDS)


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


def ways(lab):
    """The HTTP status of the pasted application by name, by port, and by routes to its machine."""
    address = lab.address(machine := holder(lab, "pasted"))
    inspect = "docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}'"
    inner = lab.shell(f"{inspect} muster-pasted-web-1", machine)
    script = f"""ip route add {inner} via {address}; status http://{inner}:8080
    ip route del {inner}"""
    (route,) = from_neighbour(lab, "pasted", script)
    return doors(lab, "pasted", ("8420", "8421")) | {"route": route}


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


def forwarded(lab, name, *options):
    with lab.stand.running("job", "open", name, "--json", *options) as output:
        url = httpx.URL(json.loads(output.readline())["url"])
        assert "127.0.0.1" != url.host  # which has the page's cookie
        return httpx.get(url, trust_env=False).text


def test_a_pasted_application_is_closed_by_name_port_and_route(lab, page):
    said = lab.deploy("pasted", PASTED)
    assert UNREACHABLE == ways(lab)
    assert "muster job open pasted lets you in, and muster job publish pasted everybody" in said
    assert lets_only_the_owner_in(lab, page, "pasted")
    for options in (), ("--port=8421",):
        assert "Make your account\n" == forwarded(lab, "pasted", *options)


def test_it_stays_closed_through_a_restart_of_docker_and_of_the_firewall(lab):
    lab.shell("systemctl restart docker")
    wait_for("its name", lambda: doors(lab, "pasted", ())["name"] == "403", SECONDS)
    assert UNREACHABLE == ways(lab)
    lab.shell("iptables -t mangle --flush")
    wait_for("its rule", lambda: "closed-pasted" in lab.shell("iptables -t mangle -S"), SECONDS)
    assert UNREACHABLE == ways(lab)


def test_it_does_not_run_without_its_rule(lab):
    lab.shell("ln -s /bin/false /usr/local/sbin/ip6tables")
    try:
        wait_for("its stop", lambda: not lab.containers("pasted"), SECONDS)
        reason = "cannot change its firewall rule"
        wait_for("the reason", lambda: reason in lab.muster("job", "status", "pasted"), SECONDS)
    finally:
        lab.shell("rm /usr/local/sbin/ip6tables")
    await_health(lab, "pasted")
    assert UNREACHABLE == ways(lab)


def test_it_stays_closed_through_a_restore_elsewhere_and_a_reboot(lab):
    lab.muster("volume", "restore", "pasted", "--to", lab.server, "--yes", "--force")
    assert (lab.server, UNREACHABLE) == (holder(lab, "pasted"), ways(lab))
    assert "closed-pasted" not in lab.shell("iptables -t mangle -S")
    lab.muster("lab", "stop", lab.server)
    lab.muster("lab", "boot", lab.server)
    wait_for("its name", lambda: doors(lab, "pasted", ())["name"] == "403", SECONDS)
    assert UNREACHABLE == ways(lab)


def test_publishing_opens_each_of_these_ways(lab):
    await_health(lab, "pasted")
    lab.muster("job", "publish", "pasted", "--yes")
    assert dict.fromkeys(UNREACHABLE, "200") == ways(lab)


def test_an_external_network_is_joined_only_once_the_application_is_opened(lab):
    lab.shell("docker network create shared")
    members = "docker ps --filter network=shared --format '{{.Names}}'"
    lab.deploy("outside", OUTSIDE, "--force")
    assert "" == lab.shell(members)
    lab.muster("job", "publish", "outside", "--yes")
    assert "muster-outside-web-1" == lab.shell(members)


def test_a_store_application_starts_closed_and_the_owners_browser_gets_in(lab, page):
    said = lab.muster("job", "deploy", "store:diary", "--yes", f"--on={lab.client}")
    assert "Closed to the household" in said
    assert CLOSED == doors(lab)
    assert lets_only_the_owner_in(lab, page, "diary")
    take_screenshot(page, "views/application-closed")


def test_an_application_stays_closed_through_a_move(lab, page):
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
    assert "Make your account\n" == forwarded(lab, "hub") == forwarded(lab, "hub", "--port=9001")
    lab.muster("job", "publish", "hub", "--yes")
    assert {"200"} == set(doors(lab, "hub", ports).values())
    assert "muster-closed" not in lab.shell("docker network ls")
