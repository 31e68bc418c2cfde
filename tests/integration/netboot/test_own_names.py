"""Muster's name and the jobs' names, with real mDNS between two network namespaces."""

import json
import os
import subprocess
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import Any

import httpx
import pytest
from zeroconf import DNSNsec, DNSOutgoing

from fleet.base.host.namespaces import run_in_namespace
from fleet.home.own_names import own_names
from fleet.home.pki.authority import authority_of, read_facts
from fleet.home.settings import Settings
from fleet.machines.readings.table import parse_readings
from netboot.lan.presence import Presence
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from standalone.member import mdns_names
from standalone.member.mdns_names import Announcer
from tests.support import pxe
from tests.support.mdns import ask_mdns, ask_records
from tests.support.pxe import CLIENT, SERVER, Wire
from tests.support.waiting import wait_for

pytestmark = pytest.mark.root

SECONDS = 90.0
NEW_SERVER, NEW_CLIENT = "192.168.77.5", "192.168.77.9"


@pytest.fixture
def wire(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Wire]:
    if os.geteuid() != 0:
        pytest.skip("network namespaces need root")
    monkeypatch.setattr(mdns_names, "PROBE_EVERY_SECONDS", 0.0)
    with pxe.wire(tmp_path) as made, monkeypatch.context() as patch:
        # Only threads enter the namespaces, and /proc/net shows the main thread's cards.
        patch.setattr("psutil.PROCFS_PATH", "/proc/thread-self")
        yield made


def resolve(wire: Wire, name: str, source: str = CLIENT) -> set[str]:
    """Every address that the client gets for a name."""
    return ask_mdns(wire.client, source, name)


def wait_for_name(wire: Wire, name: str, *addresses: str, source: str = CLIENT) -> None:
    wanted = set(addresses)
    wait_for(f"{name} at {addresses}", lambda: wanted == resolve(wire, name, source), SECONDS)


def announcer(netns: str, address: str) -> closing[Announcer]:
    return closing(run_in_namespace(netns, lambda: Announcer(address)))


@contextmanager
def other_device(wire: Wire, name: str) -> Iterator[None]:
    """A device that takes the name without asking, and never gives it up."""
    with announcer(wire.client, CLIENT) as device:
        device._announce(name)
        yield


def change_router(wire: Wire) -> None:
    for netns, address in ((wire.server, NEW_SERVER), (wire.client, NEW_CLIENT)):
        for words in (["flush"], ["add", f"{address}/24"]):
            subprocess.run(["ip", "-n", netns, "-4", "addr", *words, "dev", "wire0"], check=True)


class FakePrefect:
    """Loses its answer to the first request."""

    def __init__(self) -> None:
        self.keys: list[str] = []

    def create_run(self, *_: object, idempotency_key: str, name: str) -> None:
        self.keys.append(idempotency_key)
        if len(self.keys) == 1:
            raise SetupFailed("No answer.")


def test_a_control_node_yields_its_name_gets_it_back_and_follows_its_address(wire: Wire) -> None:
    settings = Settings(
        home=wire.folder / "home",
        public_url=f"https://{SERVER}",
        agent_public_url=f"https://{SERVER}/agent",
        lan_addresses=(f"wire0={SERVER}",),
    )
    prefect: Any = FakePrefect()
    restarted, reload = threading.Event(), settings.home / "run" / "reload"
    presence = run_in_namespace(wire.server, lambda: Presence(settings, prefect, restarted.set))

    def wait_until_named(name: str) -> None:
        wait_for_name(wire, name, SERVER)
        run_in_namespace(
            wire.server, lambda: wait_for(name, lambda: name == own_names(settings).mdns, SECONDS)
        )

    with ExitStack() as running:
        running.callback(presence.stop)
        run_in_namespace(wire.server, presence.start)
        wait_until_named("muster.local")
        with other_device(wire, "muster.local"):
            wait_until_named("muster-2.local")
            wait_for_name(wire, "muster.local", CLIENT)
        wait_until_named("muster.local")
        assert ([], False) == (prefect.keys, restarted.is_set())

        reload.unlink()
        change_router(wire)
        wait_for_name(wire, "muster.local", NEW_SERVER, source=NEW_CLIENT)
        wait_for("the flow and the reload", lambda: prefect.keys[1:] and reload.exists(), SECONDS)
        assert restarted.is_set()
    assert [prefect.keys[0]] * 2 == prefect.keys
    names = read_facts(authority_of(settings).server_certificate).names
    assert (True, False) == (NEW_SERVER in names, SERVER in names)
    page = run_in_namespace(wire.server, lambda: settings.agent_page_url)
    assert f"https://{NEW_SERVER}/agent" == page
    wait_for_name(wire, "muster.local", source=NEW_CLIENT)


def test_a_name_has_only_an_ipv4_address_whatever_the_library_says(wire: Wire) -> None:
    service, debians = "photos._muster-name._tcp.local.", DNSOutgoing(0x8400)
    debians.add_answer_at_time(DNSNsec(service, 47, 1, 120, service, [28]), 0)
    with announcer(wire.server, SERVER) as own:
        own._announce("photos.local")
        own._zeroconf.send(debians)
        asked = wait_for("AAAA", lambda: ask_records(wire.client, CLIENT, "photos.local", 28, 1))
    found: list[Any] = [*asked, debians.answers[0][0]]
    assert [("photos.local.", [1])] * 2 == [(each.name, each.rdtypes) for each in found]


def test_two_that_start_together_end_with_different_names(wire: Wire) -> None:
    choices = ["muster.local", "muster-2.local"]
    with (
        announcer(wire.server, SERVER) as one,
        announcer(wire.client, CLIENT) as other,
        ThreadPoolExecutor(2) as threads,
    ):

        def held() -> set[str]:
            return set().union(*threads.map(lambda each: each.hold([choices]), (one, other)))

        wait_for("one name each", lambda: set(choices) == held(), SECONDS)


def test_services_have_names_while_the_proxy_is_healthy(wire: Wire, consul_binary: Path) -> None:
    tags = {
        "Wiki": ["ingress.host=notes.local", "ingress.host=wiki.home.arpa"],
        "db": ["ingress.port=8081", "ingress.host=a b.local"],
        "private": [],
        "printer": ["ingress.host=muster.local", "ingress.host=pc-a.local"],
    }
    proxy = {"name": "ingress", "address": SERVER, "check": {"ttl": "1h", "status": "passing"}}
    services = [proxy, *({"name": name, "tags": each} for name, each in tags.items())]
    (config := wire.folder / "consul.json").write_text(json.dumps({"services": services}))
    for source in ("standalone/member/mdns_names.py", "roles/nomad/files/job_names.py"):
        (wire.folder / Path(source).name).write_bytes((PRODUCT / source).read_bytes())
    consul = [str(consul_binary), "agent", "-dev", "-node=pc-a", f"-config-file={config}"]
    log = wire.folder / "names.out"
    with (
        other_device(wire, "printer.local"),
        pxe.running(wire.server, consul, wire.folder / "consul.out"),
        pxe.running(wire.server, [sys.executable, str(wire.folder / "job_names.py")], log),
    ):
        for name in ("wiki.local", "notes.local", "db.local"):
            wait_for_name(wire, name, SERVER)
        taken = f"printer.local is taken by the device at {CLIENT}"
        wait_for("the conflict", lambda: taken in log.read_text(), SECONDS)
        wait_for_name(wire, "printer.local", CLIENT)
        for name in ("private.local", "muster.local", "pc-a.local"):
            assert set() == resolve(wire, name)
        fail = "http://127.0.0.1:8500/v1/agent/check/fail/service:ingress"
        run_in_namespace(wire.server, lambda: httpx.put(fail, trust_env=False, timeout=SECONDS))
        wait_for_name(wire, "wiki.local")


def test_an_application_reports_its_lost_name_and_takes_it_back(wire: Wire) -> None:
    for source in ("standalone/member/mdns_names.py", "roles/nomad/files/job_names.py"):
        text = (PRODUCT / source).read_text().replace("/run/muster-compose", str(wire.folder))
        (wire.folder / Path(source).name).write_text(text.replace("= 20.0", "= 0.0"))
    (wire.folder / "notes.address").write_text(SERVER)
    (metrics := wire.folder / "conflicts.prom").touch()
    script = str(wire.folder / "job_names.py")
    command = ["env", f"RUNTIME_DIRECTORY={wire.folder}", sys.executable, script]

    def conflicts() -> dict[str, str]:
        system = parse_readings(metrics.read_text()).system
        return system.name_conflicts if system else {}

    with pxe.running(wire.server, command, wire.folder / "names.out"):
        with other_device(wire, "notes.local"):
            wait_for("the conflict", lambda: {"notes.local": CLIENT} == conflicts(), SECONDS)
        wait_for("its end", lambda: not conflicts(), SECONDS)
        wait_for_name(wire, "notes.local", SERVER)


def test_dnsmasq_names_the_present_address_beside_a_new_router(wire: Wire) -> None:
    config = wire.folder / "dnsmasq.conf"
    config.write_text(pxe.render("dnsmasq.conf.j2", pxe.variables(wire)))
    script = [pxe.ROLE / "files" / "muster-dnsmasq-conf", config, "wire0", SERVER]

    def present() -> str:
        return run_in_namespace(wire.server, lambda: subprocess.check_output(script, text=True))

    assert config.read_text() == present()
    change_router(wire)
    config.write_text(present())
    command = ["dnsmasq", "--keep-in-foreground", f"--conf-file={config}"]
    ipxe = pxe.firmware(pxe.BIOS) | {77: b"iPXE"}
    with pxe.running(wire.server, command, wire.folder / "dnsmasq.out"):
        offer = wait_for("an offer", lambda: pxe.discover(wire, ipxe, seconds=2), SECONDS)
    assert f"http://{NEW_SERVER}/boot/start.ipxe" == offer.file
    assert NEW_SERVER == offer.next_server
