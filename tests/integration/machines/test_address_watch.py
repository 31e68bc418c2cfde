"""A laboratory machine with the role's Avahi changes its address, and Muster finds it again."""

import socket
import subprocess
import tempfile
import threading
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from ipaddress import ip_address
from pathlib import Path
from unittest.mock import patch

import psutil
import pytest
from zeroconf import DNSIncoming, DNSOutgoing, DNSPointer

from clients import mdns
from clients.prefect.client import Prefect
from fleet.backups.repository import Repository, SftpLogin
from fleet.base.host.namespaces import run_in_namespace
from fleet.cluster import inventory
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry, open_registry
from lab import machine, network
from lab.addresses import lab_names, lab_subnet
from lab.provision import InjectedFile
from lab.proxy_process import ensure_proxy
from lab.store import load_record
from monitor import address_search
from monitor.address_watch import AddressWatch
from standalone.base.product import PRODUCT
from tasks.backups.locate import locate
from tasks.machines.ssh import pin_host_keys
from tests.integration.machines import test_role_common as role
from tests.support.health import add_ready
from tests.support.laboratory import inside, laboratory
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]
# The second has no Avahi, like a careful machine or one that an earlier release configured.
ANNOUNCING, SILENT = role.NAME, "node-2"


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[role.Site]:
    folder = tmp_path_factory.mktemp("lan")
    with laboratory(folder / "home") as settings:
        ensure_proxy(settings)
        made = role.boot(settings, folder)
        key = InjectedFile("/root/.ssh/authorized_keys", made.public_key.encode(), 0o600)
        machine.boot(settings, SILENT, inject=[key])
        run = made.play("--tags", "mdns", variables={"common_mdns_enabled": True})
        role.close_connections(folder)
        assert (0, True) == (run.code, "rescued=0" in run.output), run.output
        yield made


@dataclass
class Lan:
    """Muster on the laboratory's bridge. Addresses are given by their last number."""

    lab: Settings
    settings: Settings
    registry: Registry
    watch: AddressWatch

    def address(self, number: int) -> str:
        return str(lab_subnet(self.lab).address(number))

    def here[T](self, action: Callable[[], T]) -> T:
        return run_in_namespace(lab_names(self.lab.home).netns, action)

    def on(self, name: str, script: str) -> str:
        return inside(self.lab, name, "sh", "-ec", script)

    def move(self, name: str, *numbers: int) -> None:
        added = "".join(
            f"; ip addr add {self.address(n)}/24 dev {network.INTERFACE}" for n in numbers
        )
        self.on(name, f"ip -4 addr flush dev {network.INTERFACE}{added}")

    def keys(self, name: str) -> list[str]:
        return self.on(name, "cut -d ' ' -f 1,2 /etc/ssh/ssh_host_*_key.pub").splitlines()

    def enrol(self, name: str, number: int, **columns: object) -> None:
        """Under a name that is not its hostname, so that only the host key can find it."""
        columns |= {"address": self.address(number), "ssh_host_keys": self.keys(name)}
        pin_host_keys(self.settings, add_ready(self.registry, f"my-{name}", **columns))

    def search(self) -> list[int]:
        """Search once, and return the stored addresses."""
        self.here(self.watch.search)
        with self.registry.read() as session:
            return [ip_address(m.address or 0).packed[-1] for m in machines.listing(session)]

    def wait_for_answer(self, number: int) -> None:
        name = mdns.key_name(self.keys(ANNOUNCING)[0])

        def senders() -> list[str]:
            return self.here(lambda: mdns.ask(self.address(1), [name]))[name]

        wait_for("an answer", lambda: self.address(number) in senders())


@pytest.fixture
def lan(site: role.Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Lan]:
    """Muster's own address is no longer the one in its settings."""
    read_cards = psutil.net_if_stats

    def cards_of_this_thread():
        with patch.object(psutil, "PROCFS_PATH", "/proc/thread-self"):
            return read_cards()

    # Only a thread of this process enters the namespace.
    monkeypatch.setattr(psutil, "net_if_stats", cards_of_this_thread)
    former = (f"{network.BRIDGE}=192.0.2.1",)
    settings = Settings(home=tmp_path, ssh_key_path=site.key, lan_addresses=former)
    with (
        closing(open_registry(settings.registry_url)) as registry,
        closing(Prefect(settings)) as prefect,
    ):
        yield Lan(site.settings, settings, registry, AddressWatch(settings, registry, prefect))


@pytest.fixture
def logins(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The addresses at which the search has tried to log in."""
    tried, query = list[str](), address_search.query

    def counted(settings, there, command):
        tried.append(there.address)
        return query(settings, there, command)

    monkeypatch.setattr(address_search, "query", counted)
    return tried


@contextmanager
def false_answers(lan: Lan, number: int) -> Iterator[None]:
    """The silent machine answers every question, many times and with rubbish between."""
    netns = lab_names(lan.lab.home).machine_netns(load_record(lan.lab, SILENT).number)
    link = run_in_namespace(netns, lambda: socket.socket(type=socket.SOCK_DGRAM))
    link.bind(mdns.GROUP)
    group = socket.inet_aton(mdns.GROUP[0]) + socket.inet_aton(lan.address(number))
    link.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, group)
    link.settimeout(0.1)
    done = threading.Event()

    def answer() -> None:
        while not done.is_set():
            with suppress(TimeoutError):
                packet, asker = link.recvfrom(1500)
                query = DNSIncoming(packet)
                reply = DNSOutgoing(0x8400, multicast=False, id_=query.id)
                for each in query.questions:
                    reply.add_answer_at_time(DNSPointer(each.name, 12, 1, 10, "x.local."), 0)
                for _ in range(500 if asker[0] == lan.address(1) else 0):
                    link.sendto(reply.packets()[0], asker)
                    link.sendto(packet[::-1], asker)

    thread = threading.Thread(target=answer)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()
        link.close()


def test_a_machine_answers_again_after_its_avahi_has_failed(lan: Lan) -> None:
    lan.move(ANNOUNCING, 49)
    lan.wait_for_answer(49)
    pid = lan.on(ANNOUNCING, "systemctl show --value --property=MainPID avahi-daemon").strip()
    lan.on(ANNOUNCING, f"kill -KILL {pid}; tail --pid={pid} --follow /dev/null")
    lan.wait_for_answer(49)


def test_false_answers_change_nothing_and_do_not_hide_the_machine(lan: Lan, logins) -> None:
    lan.enrol(ANNOUNCING, 50)
    lan.move(ANNOUNCING)
    lan.move(SILENT, 52)
    with false_answers(lan, 52):
        wait_for("a login", lambda: lan.search() and logins)
        assert ([50], [lan.address(52)]) == (lan.search(), logins)
        lan.move(ANNOUNCING, 51)
        wait_for("the new address", lambda: [51] == lan.search())


def test_a_swap_is_followed_and_no_task_runs_on_the_wrong_machine(lan: Lan) -> None:
    lan.enrol(SILENT, 61, mac=lan.on(SILENT, f"ip -brief link show {network.INTERFACE}").split()[2])
    lan.enrol(ANNOUNCING, 60)
    lan.move(ANNOUNCING, 61)
    lan.move(SILENT)
    wait_for("the first machine", lambda: [61, 61] == lan.search())

    with lan.registry.read() as session:
        inventory.refresh(lan.settings, lambda: machines.listing(session))
    command = [role.PROGRAMS / "ansible", "machines", "--forks=1", "-m", "raw", "-a", "true"]
    with tempfile.TemporaryDirectory() as short:
        variables = role.ansible_environment(lan.settings.home, Path(short))
        options = {"cwd": PRODUCT, "env": variables, "stdin": subprocess.DEVNULL, "text": True}
        done = lan.here(
            lambda: subprocess.run(command, capture_output=True, check=False, **options)
        )
        role.close_connections(Path(short))
    assert "my-node-1 | CHANGED" in done.stdout, done.stdout + done.stderr
    assert "my-node-2 | UNREACHABLE" in done.stdout

    lan.move(SILENT, 60)
    # As a health check of the first machine does before that is found.
    lan.here(lambda: socket.create_connection((lan.address(60), 22), 30).close())
    wait_for("the second machine", lambda: [61, 60] == lan.search())


def test_a_machine_that_still_has_its_address_is_not_moved(lan: Lan, logins) -> None:
    lan.enrol(ANNOUNCING, 70)
    lan.move(ANNOUNCING, 71, 70)
    wait_for("a login", lambda: lan.search() and logins)
    assert [70] == lan.search()


def test_an_old_kit_finds_its_machine_without_a_registry(lan: Lan) -> None:
    lan.move(ANNOUNCING, 81)
    lan.move(SILENT, 80)
    lan.wait_for_answer(81)
    login = SftpLogin(
        host=lan.address(80),
        user="root",
        host_keys=tuple(lan.keys(ANNOUNCING)),
        private_key=lan.settings.ssh_key_file.read_text(),
    )
    kit = Repository(address="sftp:nas:/backups", password="p", sftp=login)
    lan.on(ANNOUNCING, "mkdir /backups; echo encrypted >/backups/config")
    found = lan.here(lambda: locate(lan.settings, kit)).repository.sftp
    assert lan.address(81) == (found and found.host)
