"""A PC on a network of its own, the control node as its gateway, and a fake Internet behind it.

Each is a network namespace. The control node runs what the role's templates and units say. The PC
knows only what DHCP tells it, and the fake Internet has no route to the PC's network.
"""

import hashlib
import os
import re
import shlex
import socket
import ssl
import struct
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from fleet.base.host.namespaces import connect, open_listening_socket, run_in_namespace
from tests.support.pxe import (
    CLIENT,
    NETWORK,
    ROLE,
    SERVER,
    Offer,
    Wire,
    discover,
    dnsmasq,
    render,
    request,
    running,
    variables,
    wait_until,
    wire,
)

pytestmark = pytest.mark.root

UPLINK, INTERNET, NAME = "10.214.3.1", "10.214.3.2", "archive.example.org"
ROUTER, DNS, NTP = 3, 6, 42
WANTED = {55: bytes([1, ROUTER, DNS, NTP])}
NTP_EPOCH = 2_208_988_800
FORWARDING = "cat /proc/sys/net/ipv4/ip_forward"


@dataclass(frozen=True)
class Site:
    wire: Wire
    internet: str
    lease: Offer

    def on_pc(self, command: str) -> str:
        return shell(self.wire.client, command, self.wire.folder, resolver="pc.resolv")

    def on_node(self, command: str) -> str:
        return shell(self.wire.server, command, self.wire.folder)

    def gateway(self, setting: str) -> None:
        """Run the command that the gateway's unit has in this setting."""
        self.on_node(unit_command(self.wire, "gateway", setting))

    @contextmanager
    def route_inwards(self) -> Iterator[None]:
        route = f"{NETWORK}/24 via {UPLINK}"
        shell(self.internet, f"ip route add {route}", self.wire.folder)
        try:
            yield
        finally:
            shell(self.internet, f"ip route del {route}", self.wire.folder)


def with_resolver(file: Path, command: str) -> list[str]:
    script = f"mount --bind {file} /etc/resolv.conf && {command}"
    return ["unshare", "--mount", "--propagation=private", "sh", "-ec", script]


def shell(netns: str, command: str, folder: Path, resolver: str = "node.resolv") -> str:
    """Run a command in a namespace, without this host's name servers and proxies."""
    done = subprocess.run(
        ["nsenter", f"--net=/run/netns/{netns}", *with_resolver(folder / resolver, command)],
        capture_output=True,
        text=True,
        check=False,
        timeout=60,
        cwd=folder,
        env={"PATH": os.environ["PATH"], "RUNTIME_DIRECTORY": str(folder)},
    )
    assert 0 == done.returncode, done.stdout + done.stderr
    return done.stdout


def unit_command(cable: Wire, unit: str, setting: str = "ExecStart") -> str:
    text = render(f"{unit}.service.j2", variables(cable))
    [command] = re.findall(rf"^{setting}=(.*)", text, re.MULTILINE)
    command = command.replace("/usr/local/sbin", str(ROLE / "files"))
    command = command.replace("muster-ntp", "muster_ntp.py")
    return command.replace("/etc/muster", str(cable.folder))


def announced(lease: Offer, option: int) -> str | None:
    return socket.inet_ntoa(lease.options[option]) if option in lease.options else None


def make_archive(folder: Path) -> None:
    """An apt archive with one package, and a certificate for its name."""
    folder.mkdir()
    package = b"a package"
    (folder / "htop.deb").write_bytes(package)
    (folder / "Packages").write_text(
        f"Package: htop\nVersion: 1\nArchitecture: all\nFilename: htop.deb\nSize: {len(package)}\n"
        f"SHA256: {hashlib.sha256(package).hexdigest()}\n"
    )
    command = (
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -out crt "
        f"-subj /CN={NAME} -addext subjectAltName=DNS:{NAME}"
    )
    subprocess.run(command.split(), cwd=folder, capture_output=True, check=True, timeout=30)


@contextmanager
def web_server(netns: str, folder: Path, port: int) -> Iterator[None]:
    handler = partial(SimpleHTTPRequestHandler, directory=str(folder))
    server = run_in_namespace(netns, lambda: ThreadingHTTPServer(("", port), handler))
    if port == 443:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(folder / "crt", folder / "key")
        server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    with server:
        try:
            yield
        finally:
            server.shutdown()


def start_fake_internet(stack: ExitStack, cable: Wire) -> str:
    netns, folder = f"{cable.server}-i", cable.folder
    subprocess.run(["ip", "netns", "add", netns], check=True)
    stack.callback(subprocess.run, ["ip", "netns", "del", netns], check=True)
    shell(cable.server, f"ip link add up0 type veth peer name up0 netns {netns}", folder)
    for name, address in ((cable.server, UPLINK), (netns, INTERNET)):
        shell(name, f"ip address add {address}/24 dev up0; ip link set up0 up", folder)
    make_archive(folder / "archive")
    for port in (80, 443):
        stack.enter_context(web_server(netns, folder / "archive", port))
    names = "dnsmasq -d --conf-file=/dev/null --no-resolv --local=/org/ --local=/consul/"
    command = [*names.split(), *(f"--host-record={each},{INTERNET}" for each in (NAME, "a.consul"))]
    stack.enter_context(running(netns, command, folder / "internet.out"))
    return netns


def start_control_node(stack: ExitStack, cable: Wire) -> None:
    folder, values = cable.folder, variables(cable, pxe_server_mode="dhcp")
    for name in ("dnsmasq.conf", "gateway.nft"):
        (folder / name).write_text(render(f"{name}.j2", values))
    # A new namespace inherits the host's setting.
    shell(cable.server, "echo 0 > /proc/sys/net/ipv4/ip_forward", folder)
    shell(cable.server, unit_command(cable, "gateway"), folder)
    command = f"exec dnsmasq --keep-in-foreground --conf-file={folder}/dnsmasq.conf"
    resolving = with_resolver(folder / "node.resolv", command)
    stack.enter_context(running(cable.server, resolving, folder / "dnsmasq.out"))
    # As in its unit, it has no right to set the clock.
    confined = ["setpriv", "--bounding-set=-all,+net_bind_service", "--inh-caps=-all"]
    ntp = [*confined, *shlex.split(unit_command(cable, "ntp"))]
    stack.enter_context(running(cable.server, ntp, folder / "ntp.out"))
    wait_until(
        lambda: {"67", "123"} <= {*re.findall(r":(\d+) ", shell(cable.server, "ss -lnu", folder))},
        what="DHCP and NTP to listen",
    )


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    folder = tmp_path_factory.mktemp("gateway")
    (folder / "node.resolv").write_text(f"nameserver {INTERNET}\n")
    with ExitStack() as stack:
        cable = stack.enter_context(wire(folder))
        internet = start_fake_internet(stack, cable)
        start_control_node(stack, cable)
        offer = discover(cable, WANTED)
        assert offer is not None
        lease = request(cable, offer, WANTED)
        assert lease is not None
        (folder / "pc.resolv").write_text(f"nameserver {announced(lease, DNS)}\n")
        made = Site(cable, internet, lease)
        made.on_pc(
            f"ip address del {CLIENT}/24 dev wire0; ip address add {lease.address}/24 dev wire0; "
            f"ip route add default via {announced(lease, ROUTER)}"
        )
        yield made


def ask(netns: str, host: str, port: int, question: bytes, seconds: float) -> bytes:
    with run_in_namespace(netns, lambda: socket.socket(type=socket.SOCK_DGRAM)) as opened:
        opened.settimeout(seconds)
        opened.connect((host, port))
        opened.send(question)
        return opened.recv(512)


def dns_query(name: str) -> bytes:
    labels = b"".join(bytes([len(each)]) + each.encode() for each in name.split("."))
    return struct.pack("!6H", 1, 0x0100, 1, 0, 0, 0) + labels + struct.pack("!BHH", 0, 1, 1)


NTP_QUERY = b"\x23" + bytes(39) + b"its time"


def test_the_lease_names_the_control_node(site: Site) -> None:
    assert [SERVER] * 3 == [announced(site.lease, each) for each in (ROUTER, DNS, NTP)]


def test_the_pc_resolves_outside_names_but_not_the_clusters(site: Site) -> None:
    assert INTERNET == site.on_pc(f"getent ahostsv4 {NAME}").split()[0]
    assert "" == site.on_pc("getent ahostsv4 a.consul || true")


def test_apt_downloads_a_package(site: Site) -> None:
    root = site.wire.folder / "apt"
    for folder in ("etc/apt", "var/lib/apt/lists/partial", "var/cache/apt/archives/partial"):
        (root / folder).mkdir(parents=True)
    (root / "etc/apt/sources.list").write_text(f"deb [trusted=yes] http://{NAME}/ ./\n")
    (root / "conf").write_text(f'Dir "{root}"; APT::Sandbox::User "root";\n')
    site.on_pc(f"export APT_CONFIG={root}/conf; apt-get update; apt-get download htop")
    assert b"a package" == (site.wire.folder / "htop_1_all.deb").read_bytes()


def test_https_works_from_end_to_end(site: Site) -> None:
    command = f"wget --no-config --quiet --ca-certificate=archive/crt -O- https://{NAME}/htop.deb"
    assert "a package" == site.on_pc(command)


def test_the_pc_gets_a_time_that_clients_accept(site: Site) -> None:
    before = time.time()
    answer = ask(site.wire.client, SERVER, 123, NTP_QUERY, 20)
    assert NTP_QUERY[40:] == answer[24:32]
    leap, mode, stratum = answer[0] >> 6, answer[0] & 7, answer[1]
    assert (0, 4, 10) == (leap, mode, stratum)
    assert before - 1 <= struct.unpack("!I", answer[40:44])[0] - NTP_EPOCH <= time.time()


@pytest.mark.parametrize(
    "packet", [NTP_QUERY[:12], b"\x24" + NTP_QUERY[1:]], ids=["short", "answer"]
)
def test_only_requests_for_the_time_are_answered(site: Site, packet: bytes) -> None:
    with pytest.raises(TimeoutError):
        ask(site.wire.client, SERVER, 123, packet, 0.2)
    assert ask(site.wire.client, SERVER, 123, NTP_QUERY, 20)


def test_the_outside_cannot_connect_inwards(site: Site) -> None:
    """Also with a route to the PCs. Through a trusted interface the same connection works."""
    rules = site.wire.folder / "gateway.nft"
    usual, pc = rules.read_text(), site.lease.address
    with open_listening_socket(site.wire.client, pc, 22), site.route_inwards():
        with pytest.raises(TimeoutError):
            connect(site.internet, pc, 22, timeout=0.5)
        trusting = variables(site.wire, pxe_server_trusted_interfaces=["up*"])
        try:
            rules.write_text(render("gateway.nft.j2", trusting))
            site.gateway("ExecReload")
            connect(site.internet, pc, 22, timeout=20).close()
        finally:
            rules.write_text(usual)
            site.gateway("ExecReload")


def test_an_applications_bridge_reaches_the_pcs_but_they_do_not_reach_it(site: Site) -> None:
    """The uplink plays the bridge."""
    rename = "ip link set {0} down; ip link set {0} name {1}; ip link set {1} up"
    site.on_node(rename.format("up0", "docker-1"))
    try:
        with open_listening_socket(site.wire.client, site.lease.address, 23), site.route_inwards():
            connect(site.internet, site.lease.address, 23, timeout=20).close()
        with pytest.raises(TimeoutError):
            connect(site.wire.client, INTERNET, 80, timeout=0.5)
    finally:
        site.on_node(rename.format("docker-1", "up0"))


@pytest.mark.parametrize("host", [UPLINK, SERVER])
@pytest.mark.parametrize(
    ("port", "query"), [(53, dns_query(NAME)), (123, NTP_QUERY)], ids=["dns", "ntp"]
)
def test_the_outside_gets_no_names_and_no_time(
    site: Site, host: str, port: int, query: bytes
) -> None:
    assert ask(site.wire.client, SERVER, port, query, 20)
    with site.route_inwards(), pytest.raises((TimeoutError, ConnectionRefusedError)):
        ask(site.internet, host, port, query, 0.5)


def test_the_clusters_resolver_starts_beside_it(site: Site) -> None:
    """The unit muster-dns of the role consul binds port 53 of its own address."""
    site.on_node("ip address add 169.254.0.53/32 dev lo scope host")
    command = "dnsmasq -d --conf-file=/dev/null --no-resolv --bind-interfaces"
    command += " --listen-address=169.254.0.53"
    with running(site.wire.server, command.split(), site.wire.folder / "muster-dns.out"):
        wait_until(lambda: "169.254.0.53:53" in site.on_node("ss -lnu"), what="the resolver")
        assert INTERNET == site.on_pc(f"getent ahostsv4 {NAME}").split()[0]


def test_forwarding_works_beside_dockers_policy(site: Site) -> None:
    site.on_node("iptables --policy FORWARD DROP")
    try:
        connect(site.wire.client, INTERNET, 80, timeout=20).close()
    finally:
        site.on_node("iptables --policy FORWARD ACCEPT")


def test_without_the_gateway_the_pc_has_no_way_out(site: Site) -> None:
    """Stopping it leaves no rule behind, also after it was started twice."""
    site.gateway("ExecReload")
    site.gateway("ExecStopPost")
    try:
        assert "0\n" == site.on_node(FORWARDING)
        assert "muster" not in site.on_node("nft list ruleset").lower()
        with pytest.raises(TimeoutError):
            connect(site.wire.client, INTERNET, 80, timeout=0.5)
    finally:
        site.gateway("ExecStart")


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        (
            {
                "pxe_server_router": "10.214.2.2",
                "pxe_server_dns_servers": ["10.214.2.3"],
                "pxe_server_ntp_servers": ["10.214.2.4"],
            },
            ["10.214.2.2", "10.214.2.3", "10.214.2.4"],
        ),
        ({"pxe_server_dns": False, "pxe_server_ntp": False}, [SERVER, None, None]),
    ],
    ids=["own servers", "switched off"],
)
def test_the_owners_choices_win(
    tmp_path: Path, changes: dict[str, object], expected: list[str | None]
) -> None:
    """dnsmasq then leaves port 53 to others."""
    with wire(tmp_path) as cable, dnsmasq(cable, pxe_server_mode="dhcp", **changes):
        lease = request(cable, Offer("10.214.2.150", SERVER, SERVER, ""), WANTED)
        assert lease is not None
        assert expected == [announced(lease, each) for each in (ROUTER, DNS, NTP)]
        with pytest.raises(ConnectionRefusedError):
            ask(cable.client, SERVER, 53, dns_query(NAME), 20)
