"""The runner's firewall rule, with the real iptables, between three network namespaces.

The machine forwards as Docker before version 28 does: to any container, from anywhere.
"""

import json
import os
import shutil
import socket
import subprocess
import sys
from contextlib import ExitStack, suppress

import pytest

from fleet.applications import bundle
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import bridges, release_of
from fleet.base.host.namespaces import run_in_namespace
from tests.support import pxe
from tests.support.pxe import CLIENT, SERVER

pytestmark = pytest.mark.root

CONFIG = {"services": {"web": {"image": "a"}}, "networks": {"default": None}}
(BRIDGE,) = bridges(Application(name="shop", config=CONFIG))
INNER, INNER6, SERVER6, CLIENT6 = "172.18.0.2", "fd00:18::2", "fd00:1::1", "fd00:1::2"
WAYS = {
    "port": (SERVER, 8200),
    "IPv6 port": (SERVER6, 8200),
    "route": (INNER, 80),
    "IPv6 route": (INNER6, 80),
    "loopback": ("127.0.0.9", 8200),
}
MACHINE = f"""
sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.ipv6.conf.default.accept_dad=0
ip link add {BRIDGE} type veth peer name eth0 netns $1
ip address add 172.18.0.1/24 dev {BRIDGE}
ip address add fd00:18::1/64 dev {BRIDGE} nodad
ip address add {SERVER6}/64 dev wire0 nodad
ip link set {BRIDGE} up
for protocol in tcp udp; do
    iptables -t nat -A PREROUTING -p $protocol --dport 8200 -j DNAT --to {INNER}:80
    ip6tables -t nat -A PREROUTING -p $protocol --dport 8200 -j DNAT --to [{INNER6}]:80
done"""
CONTAINER = f"""
sysctl -qw net.ipv6.conf.eth0.accept_dad=0
ip address add {INNER}/24 dev eth0
ip address add {INNER6}/64 dev eth0 nodad
ip link set eth0 up
ip route add default via 172.18.0.1
ip route add default via fd00:18::1"""
NEIGHBOUR = f"""
sysctl -qw net.ipv4.conf.all.route_localnet=1
ip address flush dev lo
ip address add {CLIENT6}/64 dev wire0 nodad
ip route add default via {SERVER}
ip route add default via {SERVER6}"""


def shell(netns, script, *arguments):
    command = ["sh", "-ec", script, "sh", *arguments]
    return run_in_namespace(netns, lambda: subprocess.check_output(command, text=True))


@pytest.fixture
def net(tmp_path):
    if os.geteuid() != 0 or not shutil.which("iptables"):
        pytest.skip("needs root, and the Debian package iptables")
    with pxe.wire(tmp_path) as wire:
        subprocess.run(["ip", "netns", "add", inner := f"{wire.server}i"], check=True)
        try:
            shell(wire.server, MACHINE, inner)
            shell(inner, CONTAINER)
            shell(wire.client, NEIGHBOUR)
            yield wire.server, inner, wire.client
        finally:
            subprocess.run(["ip", "netns", "del", inner], check=True)


def firewall(netns, call, name="shop", closed="all", path=os.environ["PATH"]):
    release = release_of(
        Application(name="shop", config=CONFIG, closed=closed), {"a": "a"}, {"a": []}
    )
    arguments = [name, json.loads(release)] if call == "close" else [name]
    command = [sys.executable, "-Bc", f"import firewall; firewall.{call}(*{arguments})"]
    options = {"cwd": bundle.SOURCES, "env": {"PATH": path}, "capture_output": True, "text": True}
    return run_in_namespace(netns, lambda: subprocess.run(command, check=False, **options)).stderr


def arrives(source, target, address, kind, seconds):
    """Whether a connection or a datagram from one namespace arrives at port 80 of another."""
    family = socket.AF_INET6 if ":" in address[0] else socket.AF_INET
    with ExitStack() as stack, suppress(TimeoutError):
        client, server = (
            stack.enter_context(run_in_namespace(each, lambda: socket.socket(family, kind)))
            for each in (source, target)
        )
        server.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        server.bind(("", 80))
        for each in client, server:
            each.settimeout(seconds)
        if kind == socket.SOCK_STREAM:
            server.listen()
            client.connect(address)
            return True
        client.sendto(b"x", address)
        return bool(server.recv(1))
    return False


def assert_open(net, *expected):
    for way, address in WAYS.items():
        for kind in socket.SOCK_STREAM, socket.SOCK_DGRAM:
            found = arrives(net[2], net[1], address, kind, 20 if way in expected else 0.1)
            assert (way in expected) == found, (way, kind)


def test_no_way_leads_from_another_computer_to_a_closed_application(net):
    machine, inner, neighbour = net
    assert_open(net, *WAYS)
    assert "" == firewall(machine, "close") == firewall(machine, "close")
    assert 1 == shell(machine, "iptables -t mangle -S").count("DROP")
    assert "" == firewall(machine, "reopen", "sho")
    assert_open(net)
    assert arrives(machine, inner, (INNER, 80), socket.SOCK_STREAM, 20)
    for address in CLIENT, CLIENT6:
        assert arrives(inner, neighbour, (address, 80), socket.SOCK_STREAM, 20)
    assert "" == firewall(machine, "reopen")
    assert_open(net, *WAYS)


def test_with_a_private_page_only_the_published_ports_are_open(net):
    assert_open(net, *WAYS)
    assert "" == firewall(net[0], "close", closed="name")
    assert_open(net, "port", "IPv6 port")


def test_only_a_closed_application_needs_iptables(net, tmp_path):
    assert "cannot change its firewall rule" in firewall(net[0], "close", path=str(tmp_path))
    assert "" == firewall(net[0], "close", closed="", path=str(tmp_path))
    assert "" == firewall(net[0], "reopen", path=str(tmp_path))
