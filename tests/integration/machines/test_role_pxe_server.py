"""dnsmasq from the role's template, asked by PCs of every kind, and by some that are none."""

import os
import shutil
import subprocess
from collections.abc import Iterator, Mapping
from pathlib import Path

import pytest

from tests.support.pxe import (
    ARM64,
    BIOS,
    EFI_BC,
    EFI_X64,
    HTTP_X64,
    IA32,
    SCRIPT,
    SERVER,
    URL,
    Wire,
    ask_boot_server,
    discover,
    dnsmasq,
    firmware,
    render,
    request,
    tftp,
    variables,
    wire,
)

USER_CLASS = {77: b"iPXE"}
# iPXE's own options, encapsulated: what it can do.
IPXE_OPTION = {175: b"\xb1\x05\x01\x80\x86\x10\x0e\x21\x01\x01"}
INSTALLER = {60: b"d-i", 55: bytes([1, 3, 6, 66, 67])}
HTTP_FILE = f"{URL}/assets/live/boot/snponly.efi"
FULL_MAC = "52:54:00:00:0f:11"


@pytest.fixture(scope="module")
def cable(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Wire]:
    if os.geteuid() != 0:
        pytest.skip("network namespaces need root")
    if not shutil.which("dnsmasq"):
        pytest.skip("dnsmasq is not installed (Debian package dnsmasq-base)")
    with wire(tmp_path_factory.mktemp("wire")) as made:
        yield made


@pytest.fixture(scope="module")
def only_server(cable: Wire) -> Iterator[Wire]:
    """The wire with dnsmasq as the network's only DHCP server."""
    with dnsmasq(cable, pxe_server_mode="dhcp", pxe_server_full_ipxe_macs=[FULL_MAC]):
        yield cable


@pytest.mark.parametrize("mode", ["dhcp", "proxy"])
def test_dnsmasq_takes_the_configuration(mode: str, tmp_path: Path) -> None:
    """dnsmasq itself finds no fault in either form, with every list filled."""
    values = variables(
        Wire("s", "c", tmp_path),
        pxe_server_mode=mode,
        pxe_server_dns_servers=["10.214.2.2", "10.214.2.3"],
        pxe_server_ntp_servers=["10.214.2.2"],
        pxe_server_domain="lan",
        pxe_server_reservations=[{"mac": FULL_MAC, "address": "10.214.2.50"}],
        pxe_server_full_ipxe_macs=[FULL_MAC],
    )
    config = tmp_path / "dnsmasq.conf"
    config.write_text(render("dnsmasq.conf.j2", values))
    command = ["dnsmasq", "--test", f"--conf-file={config}"]
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=20)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize(
    ("options", "file"),
    [
        pytest.param(firmware(BIOS), "undionly.kpxe", id="bios"),
        pytest.param(firmware(EFI_BC), "snponly.efi", id="uefi"),
        pytest.param(firmware(EFI_X64), "snponly.efi", id="uefi-x64"),
        pytest.param(firmware(HTTP_X64, vendor="HTTPClient"), HTTP_FILE, id="uefi-http"),
        pytest.param(firmware(BIOS) | USER_CLASS, SCRIPT, id="ipxe-bios"),
        pytest.param(firmware(EFI_BC) | USER_CLASS, SCRIPT, id="ipxe-uefi"),
        pytest.param(firmware(BIOS) | IPXE_OPTION, SCRIPT, id="ipxe-by-option"),
        pytest.param(
            firmware(HTTP_X64, vendor="HTTPClient") | USER_CLASS, SCRIPT, id="ipxe-after-http"
        ),
        pytest.param(firmware(IA32), "", id="uefi-32-bit"),
        pytest.param(firmware(ARM64), "", id="uefi-arm"),
        pytest.param(INSTALLER, "", id="installer"),
        pytest.param(INSTALLER | {93: b"\0\0"}, "", id="installer-with-architecture"),
        pytest.param(INSTALLER | USER_CLASS | IPXE_OPTION, "", id="installer-as-ipxe"),
        pytest.param({55: bytes([1, 3, 66, 67])}, "", id="anybody"),
        pytest.param(firmware(HTTP_X64), "", id="http-without-its-vendor-class"),
        pytest.param(firmware(BIOS, vendor="HTTPClient"), "undionly.kpxe", id="http-on-bios"),
    ],
)
def test_only_server_names_the_file_for_each_client(
    only_server: Wire, options: Mapping[int, bytes], file: str
) -> None:
    """As the only DHCP server it gives each an address, and the boot file of its kind."""
    offer = discover(only_server, options)
    assert offer is not None
    assert file == offer.file
    assert offer.address.startswith("10.214.2.1")
    acknowledged = request(only_server, offer, options)
    assert acknowledged is not None
    assert (offer.address, file) == (acknowledged.address, acknowledged.file)


def test_a_pc_keeps_its_address_from_firmware_to_system(only_server: Wire) -> None:
    """Each calls itself by another client id; only the MAC address stays the same."""
    mac = "52:54:00:00:0f:77"
    of_mac, of_system = b"\x01" + bytes.fromhex(mac.replace(":", "")), b"\xff\x00\x00\x0f\x77duid"
    taken: set[str] = set()
    for options in (firmware(BIOS), INSTALLER | {61: of_mac}, {55: bytes([1, 3]), 61: of_system}):
        offer = discover(only_server, options, mac=mac)
        assert offer is not None
        assert request(only_server, offer, options, mac=mac) is not None
        taken.add(offer.address)
    assert 1 == len(taken)


def test_http_boot_is_told_that_it_met_its_server(only_server: Wire) -> None:
    """UEFI's HTTP boot takes a URL only from a server that calls itself HTTPClient."""
    offer = discover(only_server, firmware(HTTP_X64, vendor="HTTPClient"))
    assert offer is not None
    assert offer.vendor_class == b"HTTPClient"


def test_every_pc_gets_a_default_route(only_server: Wire) -> None:
    """The installer, which stops without one, is given a default route."""
    offer = discover(only_server, INSTALLER)
    assert offer is not None
    assert offer.options[3] == bytes(int(part) for part in SERVER.split("."))


def test_a_named_machine_gets_the_ipxe_with_drivers(only_server: Wire) -> None:
    """A machine of the list full_ipxe_macs gets ipxe.efi by TFTP and by HTTP, or ipxe.pxe."""
    old = discover(only_server, firmware(BIOS), mac=FULL_MAC)
    assert old is not None
    assert old.file == "ipxe.pxe"
    plain = discover(only_server, firmware(EFI_BC), mac=FULL_MAC)
    by_http = discover(only_server, firmware(HTTP_X64, vendor="HTTPClient"), mac=FULL_MAC)
    assert plain is not None
    assert by_http is not None
    assert plain.file == "ipxe.efi"
    assert by_http.file == f"{URL}/assets/live/boot/ipxe.efi"


@pytest.mark.parametrize(
    "name",
    [
        b"$(touch /tmp/owned)",
        b"node\n1 DHCPACK(wire0) 10.214.2.66 52:54:00:00:00:66 forged",
        b"../../etc/passwd",
        b"`reboot`;\x00\xff",
        b"{{ lookup('pipe','id') }}",
    ],
)
def test_hostile_names_are_inert(only_server: Wire, name: bytes) -> None:
    """A client that calls itself by code gets a lease, and its name goes into none of the files."""
    options = firmware(BIOS) | {12: name, 81: b"\0\0\0" + name}
    mac = "52:54:00:00:00:77"
    offer = discover(only_server, options, mac=mac)
    assert offer is not None
    assert request(only_server, offer, options, mac=mac) is not None
    leases = (only_server.folder / "leases").read_text().splitlines()
    mine = [line.split() for line in leases if mac in line]
    assert [[mac, offer.address, "*"]] == [words[1:4] for words in mine]
    log = only_server.dnsmasq_log.read_text(errors="replace").splitlines()
    assert [] == [line for line in log if "dnsmasq" not in line], "a name forged a line of the log"


def test_boot_files_come_by_tftp(only_server: Wire) -> None:
    """TFTP gives the file that was offered, whole."""
    for name in ("undionly.kpxe", "snponly.efi"):
        assert tftp(only_server, name.encode()) == f"{name} ".encode() * 300


@pytest.mark.parametrize(
    "name",
    [
        b"../secret",
        b"../../secret",
        b"/../../../secret",
        b"../../../../../../etc/passwd",
        b"/etc/passwd",
        b"..\\..\\secret",
        b"boot/../../../secret",
        b"nothing.here",
        b"a" * 400,
    ],
)
def test_tftp_gives_nothing_else(only_server: Wire, name: bytes) -> None:
    """No name leads out of the boot folder."""
    with pytest.raises(FileNotFoundError):
        tftp(only_server, name)


@pytest.fixture(scope="module")
def beside_router(cable: Wire, only_server: Wire) -> Iterator[Wire]:
    """The wire with dnsmasq as proxy DHCP, on a second cable."""
    del only_server
    folder = cable.folder / "proxy"
    folder.mkdir()
    with (
        wire(folder) as made,
        dnsmasq(made, pxe_server_mode="proxy", pxe_server_full_ipxe_macs=[FULL_MAC]),
    ):
        yield made


@pytest.mark.parametrize(
    ("options", "file"),
    [
        pytest.param(firmware(BIOS), "undionly.kpxe", id="bios"),
        pytest.param(firmware(HTTP_X64, vendor="HTTPClient"), HTTP_FILE, id="uefi-http"),
        pytest.param(firmware(BIOS) | USER_CLASS, SCRIPT, id="ipxe-bios"),
        pytest.param(firmware(EFI_BC) | USER_CLASS, SCRIPT, id="ipxe-uefi"),
        pytest.param(firmware(BIOS) | IPXE_OPTION, SCRIPT, id="ipxe-by-option"),
    ],
)
def test_proxy_names_the_file_and_gives_no_address(
    beside_router: Wire, options: Mapping[int, bytes], file: str
) -> None:
    """It offers the boot file of each kind with its server, and never an address."""
    offer = discover(beside_router, options)
    assert offer is not None
    assert ("0.0.0.0", SERVER, file) == (offer.address, offer.next_server, offer.file)
    assert offer.vendor_class == options[60].partition(b":")[0]


@pytest.mark.parametrize(
    ("options", "file"),
    [
        pytest.param(firmware(BIOS), "undionly.kpxe", id="bios"),
        pytest.param(firmware(EFI_BC), "snponly.efi", id="uefi"),
        pytest.param(firmware(EFI_X64), "snponly.efi", id="uefi-x64"),
        pytest.param(firmware(EFI_BC) | USER_CLASS, SCRIPT, id="ipxe-uefi"),
    ],
)
def test_boot_server_names_the_file(
    beside_router: Wire, options: Mapping[int, bytes], file: str
) -> None:
    """Asked on its own port, as UEFI asks after a proxy's offer, it names the file."""
    offer = discover(beside_router, options)
    assert offer is not None
    answer = ask_boot_server(beside_router, options)
    assert answer is not None
    assert (SERVER, file) == (answer.next_server, answer.file)


@pytest.mark.parametrize(
    "options",
    [
        pytest.param(INSTALLER, id="installer"),
        pytest.param(INSTALLER | {93: b"\0\0"} | USER_CLASS, id="installer-as-ipxe"),
        pytest.param({55: bytes([1, 3, 66, 67])}, id="anybody"),
    ],
)
def test_proxy_has_nothing_to_say_to_others(
    beside_router: Wire, options: Mapping[int, bytes]
) -> None:
    """Who is no firmware gets no answer, on either port."""
    assert discover(beside_router, options, seconds=1.5) is None
    assert ask_boot_server(beside_router, options, seconds=1.5) is None


@pytest.mark.parametrize("architecture", [IA32, ARM64])
def test_proxy_has_no_file_for_foreign_architectures(
    beside_router: Wire, architecture: int
) -> None:
    """A UEFI machine of another architecture is offered no file by either port."""
    options = firmware(architecture)
    for ask in (discover, ask_boot_server):
        answer = ask(beside_router, options, seconds=4)
        assert answer is None or answer.file == ""
