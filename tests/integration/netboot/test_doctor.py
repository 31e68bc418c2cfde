"""The doctor beside real servers: faults on a wire with dnsmasq and nginx, and in a registry."""

import os
import shutil
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from clients.dhcp_probe import servers_on
from fleet.base.host.namespaces import run_in_namespace
from fleet.home.pki import authority
from fleet.home.settings import Settings
from fleet.machines.records import DiskSelector, GrantKind
from fleet.machines.registry import grants, installs, seeds
from fleet.machines.registry.database import Registry, open_registry
from fleet.machines.registry.discovery import BootFacts
from netboot.doctor.observations import Host
from netboot.doctor.observe import observe, observe_host
from netboot.doctor.rules import diagnose
from tests.support.discovery import see_pc
from tests.support.pxe import (
    BIOS,
    EFI_BC,
    IA32,
    SERVER,
    URL,
    Wire,
    discover,
    dnsmasq,
    firmware,
    nginx,
    request,
    tftp,
    wait_until,
    wire,
)

MAC = "52:54:00:00:00:01"
IPXE = firmware(BIOS) | {77: b"iPXE"}
FACTS = BootFacts(
    mac=MAC,
    smbios_uuid="0f0e0d0c-0b0a-4908-8706-050403020100",
    firmware="bios",
    architecture="x86_64",
)
# By then, what should have followed on the wire would have.
LATER = timedelta(minutes=1)


@pytest.fixture
def cable(tmp_path: Path) -> Iterator[Wire]:
    if os.geteuid() != 0:
        pytest.skip("network namespaces need root")
    if not shutil.which("dnsmasq") or not shutil.which("nginx"):
        pytest.skip("dnsmasq or nginx is not installed")
    with wire(tmp_path) as made:
        yield made


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    return Settings(
        home=tmp_path / "home",
        dnsmasq_log_path=tmp_path / "dnsmasq.log",
        nginx_log_path=tmp_path / "nginx-access.log",
    )


@pytest.fixture
def registry(settings: Settings) -> Iterator[Registry]:
    settings.home.mkdir(parents=True)
    opened = open_registry(settings.registry_url)
    yield opened
    opened.close()


def codes(settings: Settings, registry: Registry, after: timedelta = LATER) -> list[str]:
    """What the doctor finds about the PC, this host's own faults left out."""
    now = datetime.now(UTC) + after
    case = observe(settings, registry, MAC, host=Host(), now=now)
    return [finding.code for finding in diagnose(case)]


def boot(cable: Wire, options: dict[int, bytes]) -> None:
    """Take an address as a PC that boots does."""
    offer = discover(cable, options)
    assert offer is not None
    assert request(cable, offer, options) is not None


def next_second() -> None:
    """dnsmasq's stamps are whole seconds: what comes now is stamped later than what was."""
    now = int(time.time())
    # Its clock is the coarse one, which lags by a tick of the kernel.
    wait_until(lambda: time.time() > now + 1.1, what="the next second")


def fetch(cable: Wire, path: str) -> None:
    """Ask nginx from the PC's side, whatever it answers."""

    def ask() -> None:
        try:
            urllib.request.urlopen(f"{URL}{path}", timeout=20).read()
        except urllib.error.HTTPError as error:
            error.close()

    run_in_namespace(cable.client, ask)


def test_faults_of_the_wire_are_named(cable: Wire, settings: Settings, registry: Registry) -> None:
    """Seven faults one after the other, each named from what dnsmasq and nginx really wrote."""
    with dnsmasq(cable, pxe_server_mode="dhcp"), nginx(cable):
        assert ["no-dhcp-request"] == codes(settings, registry)

        assert discover(cable, firmware(BIOS)) is not None
        assert ["offer-not-taken"] == codes(settings, registry)

        boot(cable, firmware(IA32))
        assert ["architecture-unsupported"] == codes(settings, registry)

        boot(cable, firmware(BIOS))
        assert ["tftp-blocked"] == codes(settings, registry)

        with pytest.raises(FileNotFoundError):
            tftp(cable, b"nothing.kpxe")
        wait_until(lambda: "nothing.kpxe" in cable.dnsmasq_log.read_text(), what="the log")
        # The PC has another address on this wire than it was leased, so its lease stands in.
        settings_log = cable.dnsmasq_log.read_text()
        leased = settings_log.rpartition("DHCPACK(wire0) ")[2].split()[0]
        cable.dnsmasq_log.write_text(settings_log.replace("10.214.2.9", leased))
        assert ["boot-file-missing"] == codes(settings, registry)

        next_second()
        boot(cable, IPXE)
        assert ["ipxe-without-script"] == codes(settings, registry)

        fetch(cable, f"/boot/ipxe?mac={MAC}")
        wait_until(lambda: MAC in settings.nginx_log.read_text(), what="nginx's log")
        assert ["boot-route-failed"] == codes(settings, registry)


def test_a_boot_file_for_other_firmware_is_named(
    cable: Wire, settings: Settings, registry: Registry
) -> None:
    """A UEFI PC that another server told the BIOS file shows as one."""
    with dnsmasq(cable, pxe_server_mode="dhcp"):
        boot(cable, firmware(EFI_BC))
        log = cable.dnsmasq_log.read_text()
    cable.dnsmasq_log.write_text(log.replace("snponly.efi", "undionly.kpxe"))
    assert ["wrong-architecture-file"] == codes(settings, registry)


def test_dhcp_servers_on_a_wire_are_named(cable: Wire) -> None:
    """Whoever offers an address is found by asking, and nothing is leased by it."""
    with dnsmasq(cable, pxe_server_mode="dhcp"):
        # It looks for three seconds whether an address is free before it offers it.
        wait_until(
            lambda: (SERVER,) == run_in_namespace(cable.client, lambda: servers_on("wire0")),
            what="the server's offer",
            seconds=60,
        )
        assert "DHCPACK" not in cable.dnsmasq_log.read_text()


def test_a_wire_without_dhcp_server_has_none(cable: Wire) -> None:
    """Silence is told as none."""
    silence = run_in_namespace(cable.client, lambda: servers_on("wire0", seconds=0.5))
    assert () == silence


def test_what_the_registry_knows_is_named(settings: Settings, registry: Registry) -> None:
    """No grant, an expired one, a silent installer, and a disk that was not there."""
    now = datetime.now(UTC)
    settings.nginx_log.write_text(
        f'{{"time":"{now.isoformat()}","peer":"10.0.0.9","method":"GET",'
        f'"uri":"/boot/ipxe?mac={MAC}","status":200,"upstream":"200"}}\n'
    )
    with registry.write() as session:
        machine = see_pc(session, FACTS, now=now)
        assert machine is not None
    assert ["no-grant"] == codes(settings, registry)
    with registry.write() as session:
        grants.grant(
            session,
            machine,
            GrantKind.INSTALL,
            DiskSelector(by="serial", value="S1"),
            now=now,
            life=60,
            by="a test",
        )
    assert ["grant-expired"] == codes(settings, registry, timedelta(minutes=5))
    with registry.write() as session:
        claim = grants.claim(session, machine.id, now=now, peer="10.0.0.9", assets_version="v1")
        assert claim is not None
        seed = seeds.redeem_fetch(
            session, claim.fetch_token, now=now, peer="10.0.0.9", token_life=3600
        )
        assert isinstance(seed, seeds.Fetched)
    silent = timedelta(seconds=settings.install_stale_after + 60)
    assert ["installer-stale"] == codes(settings, registry, silent)
    with registry.write() as session:
        installs.report(
            session,
            seed.report_token,
            installs.Phase.ABORTED,
            "no disk has the serial S1",
            now=now,
        )
    assert ["disk-not-found"] == codes(settings, registry)


@pytest.mark.parametrize("rotated", ["", ".1"])
def test_a_pc_is_followed_by_the_address_that_it_asked_from(
    settings: Settings, registry: Registry, rotated: str
) -> None:
    """Beside a router no lease tells it; nor is it lost when the log has just been rotated."""
    now = datetime.now(UTC)
    settings.nginx_log.with_name(f"{settings.nginx_log.name}{rotated}").write_text(
        "".join(
            f'{{"time":"{now.isoformat()}","peer":"10.0.0.9","method":"GET",'
            f'"uri":"{uri}","status":{status},"upstream":""}}\n'
            for uri, status in ((f"/boot/ipxe?mac={MAC}", 200), ("/assets/v1/boot/linux", 404))
        )
    )
    with registry.write() as session:
        see_pc(session, FACTS, now=now)
    assert ["asset-refused"] == codes(settings, registry)


def test_missing_assets_and_logs_are_the_hosts_faults(
    settings: Settings, registry: Registry
) -> None:
    """Where PCs are to boot from this host; a laptop that serves none lacks nothing."""
    laptop = Settings(home=settings.home / "laptop")
    assert Host(serves_pcs=False) == observe_host(laptop, registry)
    host = observe_host(settings, registry)
    assert host.api_ready
    assert host.asset_problems
    assert 2 == len(host.log_problems)


def test_a_certificate_that_machines_would_refuse_is_named(
    settings: Settings, registry: Registry
) -> None:
    """One that is missing, one for other names, and none wanted over plain HTTP."""
    secure = settings.model_copy(update={"public_url": "https://muster.example.org"})
    assert observe_host(settings, registry).certificate_problem is None
    assert observe_host(secure, registry).certificate_problem is not None
    authority.ensure(authority.authority_of(settings), ("10.0.0.1",), datetime.now(UTC))
    problem = observe_host(secure, registry).certificate_problem
    assert problem is not None
    assert "not for muster.example.org" in problem
