"""A home network's addresses change, and Muster follows without a command."""

import asyncio
import socket
import time
from collections.abc import Callable, Iterator
from contextlib import closing, suppress

import httpx
import pytest
from zeroconf import DNSAddress, DNSIncoming, DNSOutgoing, DNSQuestion

from clients import mdns
from clients.cluster import connection
from clients.prefect.client import Prefect
from fleet.backups import status as backup_status
from fleet.cluster.status import ClusterStatus
from fleet.home import todo
from standalone.base.errors import MusterError
from tests.conftest import forget_settings
from tests.support.backups import keep_kit, stop_hourly_backups
from tests.support.cluster import Cluster
from tests.support.home_network import HomeNetwork, home_network
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

MEMBERS, KEEPER = ("pc-a", "pc-b", "pc-c"), "keeper"
SECONDS = 600
SERVICE_FILE = "/etc/avahi/services/muster.service"
# It listens on its allocation's address only, on the machine that moves in every test.
WIKI = """job "wiki" {
  constraint {
    attribute = "${node.unique.name}"
    value     = "pc-a"
  }
  group "wiki" {
    network {
      port "http" {}
    }
    service {
      name = "wiki"
      port = "http"
      tags = ["ingress.host=wiki.local"]
    }
    update {
      min_healthy_time = "1s"
    }
    task "serve" {
      driver = "exec"
      config {
        command = "/usr/bin/python3"
        args    = ["-m", "http.server", "--bind", "${NOMAD_IP_http}", "${NOMAD_PORT_http}"]
      }
    }
  }
}"""
Report = Callable[[str], None]


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[HomeNetwork]:
    leases = {name: number for number, name in enumerate((*MEMBERS, KEEPER), 11)}
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        with home_network(tmp_path_factory.mktemp("network"), leases) as made:
            made.start()
            enrol(made)
            deploy(made)
            yield made


def enrol(home: HomeNetwork) -> None:
    for name in home.leases:
        home.enrol(name)
    wait_for("the playbook", lambda: {m.state for m in home.fleet()} <= {"ready", "failed"}, 1800)
    assert [] == [each.reason for each in home.fleet() if each.state != "ready"]


def deploy(home: HomeNetwork) -> None:
    site = home.settings.site
    (site / "inventory/host_vars").mkdir(exist_ok=True)
    (site / "inventory/host_vars/pc-a.yaml").write_text("nomad_ingress: true\n")
    (site / "nomad/wiki.nomad.j2").write_text(WIKI)
    home.muster("machine", "label", KEEPER, "no_cluster", "--yes")
    home.muster("backup", "setup", "--on", KEEPER, "--yes")
    keep_kit(home.muster)
    stop_hourly_backups(home.muster)
    home.muster("cluster", "create", "--yes")
    for job in ("ingress", "wiki"):
        home.muster("job", "deploy", job, "--yes")
    home.here(lambda: cluster(home).keep("a word"))
    wait_for("the wiki", lambda: is_served(home), SECONDS)


@pytest.fixture
def report(request: pytest.FixtureRequest, capsys: pytest.CaptureFixture[str]) -> Report:
    def show(line: str) -> None:
        with capsys.disabled():
            print(f"\n{request.node.name}: {line}")  # noqa: T201

    return show


def cluster(home: HomeNetwork) -> Cluster:
    made = Cluster(home.settings)
    made.machines = {each.name: each for each in home.fleet()}
    return made


def status(home: HomeNetwork) -> ClusterStatus:
    with suppress(MusterError):
        return home.here(lambda: asyncio.run(connection.read_status(home.settings, home.fleet())))
    return ClusterStatus()


def are_online(home: HomeNetwork) -> bool:
    online = [m for m in home.fleet() if m.health.status == "online" and not m.health.failing_since]
    return home.addresses == {each.name: each.address for each in online}


def is_served(home: HomeNetwork) -> bool:
    """Whether wiki.local resolves by mDNS, and answers there."""

    def fetch() -> bool:
        query = DNSOutgoing(0, multicast=False, id_=1)
        query.add_question(DNSQuestion("wiki.local.", 1, 1))
        with socket.socket(type=socket.SOCK_DGRAM) as link:
            link.settimeout(2)
            link.bind((home.own_address, 0))
            link.sendto(query.packets()[0], mdns.GROUP)
            answers = DNSIncoming(link.recv(1500)).answers()
        address = next(socket.inet_ntoa(a.address) for a in answers if isinstance(a, DNSAddress))
        url, host = f"http://{address}:8080", {"Host": "wiki.local"}
        return "Directory listing" in httpx.get(url, headers=host, trust_env=False).text

    with suppress(OSError, httpx.HTTPError):
        return home.here(fetch)
    return False


def is_settled(home: HomeNetwork) -> bool:
    """Whether no run is left, and every server votes."""
    with closing(Prefect(home.settings)) as prefect:
        if home.here(prefect.live_runs):
            return False
    return MEMBERS == tuple(each.name for each in status(home).servers if each.is_in)


def questions(home: HomeNetwork) -> list[todo.Listed]:
    entries = todo.read(home.settings.todo_file)
    return [each for each in entries if each.open and each.flow == "follow-addresses"]


def everything_follows(home: HomeNetwork, report: Report, began: float | None = None) -> None:
    """The only command starts the backup, in place of its nightly schedule."""
    began, times = began or time.monotonic(), []
    saved_at = backup_status.read(home.settings.home).saved_at
    for what, look in {
        "machines online": lambda: are_online(home),
        "a leader": lambda: status(home).leader,
        "wiki.local served": lambda: is_served(home),
        "a backup": lambda: home.muster("backup", "create", "--yes"),
        "all servers vote": lambda: is_settled(home),
    }.items():
        wait_for(what, look, SECONDS)
        times.append(f"{what} {time.monotonic() - began:.0f} s")
    report(", ".join(times))
    assert saved_at != backup_status.read(home.settings.home).saved_at
    assert "a word" == home.here(cluster(home).kept)
    wait_for("no open question", lambda: not questions(home))
    resolves = "getent ahostsv4 wiki.service.consul || true"
    wait_for("DNS", lambda: home.on("pc-c", resolves).split()[:1] == [home.addresses["pc-a"]])


def renew(home: HomeNetwork, name: str, last: int) -> None:
    home.leases[name] = last
    home.configure_router()
    home.on(name, "systemctl restart dhcp-client")  # in place of waiting for the lease's end
    home.wait_for_leases(name)


def agents_on(home: HomeNetwork, name: str) -> str:
    return home.on(name, "systemctl show --property=MainPID consul nomad")


def test_one_new_lease(home: HomeNetwork, report: Report) -> None:
    before = agents_on(home, "pc-b")
    renew(home, "pc-a", 21)
    everything_follows(home, report)
    assert before == agents_on(home, "pc-b")


def test_two_machines_swap(home: HomeNetwork, report: Report) -> None:
    pair = ("pc-a", "pc-b")
    for name in pair:  # a client declines an address that is still in use
        home.on(name, "systemctl stop dhcp-client")
    home.leases |= {"pc-a": home.leases["pc-b"], "pc-b": home.leases["pc-a"]}
    home.configure_router()
    for name in pair:
        home.on(name, "systemctl start dhcp-client")
    home.wait_for_leases(*pair)
    everything_follows(home, report)


def test_announcing_anothers_name_changes_nothing(home: HomeNetwork, report: Report) -> None:
    own, stolen = (home.on(name, f"cat {SERVICE_FILE}") for name in ("pc-c", KEEPER))
    publish = f'echo "$1" > {SERVICE_FILE}; systemctl reload avahi-daemon'
    home.on(KEEPER, "systemctl stop dhcp-client")
    home.on("pc-c", publish, stolen)
    began = time.monotonic()
    try:
        refusal = f"{KEEPER} is not followed to {home.addresses['pc-c']}"
        log = home.settings.logs_dir / "api.log"
        wait_for("the refusal", lambda: refusal in log.read_text(), SECONDS)
        report(f"refused {time.monotonic() - began:.0f} s")
        assert home.addresses == {each.name: each.address for each in home.fleet()}
    finally:
        home.on("pc-c", publish, own)
        home.on(KEEPER, "systemctl start dhcp-client")
    wait_for("all machines", lambda: are_online(home), SECONDS)


def test_with_a_server_missing_muster_asks_until_it_returns(
    home: HomeNetwork, report: Report
) -> None:
    before = agents_on(home, "pc-b")
    home.on("pc-c", "systemctl stop dhcp-client")
    try:
        renew(home, "pc-a", 22)
        wait_for("the question", lambda: questions(home), SECONDS)
        assert "the cluster waits for pc-c" in home.settings.todo_file.read_text()
        assert before == agents_on(home, "pc-b")
    finally:
        home.on("pc-c", "systemctl start dhcp-client")
    everything_follows(home, report)


def test_a_new_router_after_a_power_cut(home: HomeNetwork, report: Report) -> None:
    home.cut_power()
    began = time.monotonic()
    home.power_on("10.214.7")
    everything_follows(home, report, began)
    url = f"https://{home.own_address}:"
    stored = "cat /etc/muster/first-boot.json"
    wait_for("Muster's new URL", lambda: all(url in home.on(name, stored) for name in home.leases))
