"""Switch a machine on, by Wake-on-LAN or by the owner's own command."""

import socket
import subprocess
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from ipaddress import IPv4Interface, ip_address

import psutil

from clients.ssh.shell import Shell
from fleet.base.host.namespaces import parse_namespace_bind, run_in_namespace
from fleet.home.settings import Settings
from fleet.machines.operations.power import magic_packet
from fleet.machines.records import Machine
from standalone.base.errors import InvalidRequest, MusterError, SetupFailed
from tasks.machines import systemd
from tasks.machines.waiting import wait_until

WAKE_SECONDS = 300.0
_PORTS = (7, 9)
_COMMAND_SECONDS = 120
_MAX_RELAYS = 3
# Runs on a neighbour. With SO_DONTROUTE, `connect` fails unless the address is on one of its links.
_RELAY = """
import sys
from socket import *
sender = socket(AF_INET, SOCK_DGRAM)
sender.setsockopt(SOL_SOCKET, SO_DONTROUTE, 1)
sender.setsockopt(SOL_SOCKET, SO_BROADCAST, 1)
sender.connect((sys.argv[1], 9))
for packet in sys.argv[2:]:
    sender.sendto(bytes.fromhex(packet), ("255.255.255.255", 9))
"""


def wait_until_on(
    shell: Shell, fleet: Sequence[Machine], present: Callable[[], Shell] | None = None
) -> None:
    """Wait for a machine that was told to wake. Raises DeadlineExceeded.

    `present` returns a shell at its present address, as its lease may have ended while it was off.
    """
    settings, machine = shell.settings, shell.machine

    def is_on() -> bool:
        # A machine that is still shutting down ignores the first packets.
        if not settings.wake_command(machine.name):
            send_magic_packets(settings, machine, fleet)
        return systemd.is_on(present() if present else shell)

    remedy = "Press its power button, and check its firmware's settings: docs/guides/power.md"
    wait_until(is_on, WAKE_SECONDS, f"{machine.name} has not woken", remedy)


def send_magic_packets(settings: Settings, machine: Machine, fleet: Sequence[Machine]) -> None:
    """Broadcast Wake-on-LAN packets in the machine's subnet, directly or via another machine.

    Raises InvalidRequest without a MAC address, and SetupFailed if the subnet is unreachable.
    """
    macs = {machine.mac, *(machine.hardware.macs if machine.hardware else ())}
    packets = [magic_packet(mac) for mac in macs if mac]
    remedy = "Give it a command in the setting wake_commands, or press its power button."
    if not packets or not machine.address:
        raise InvalidRequest(f"{machine.name} has reported no MAC address.", remedy=remedy)
    send = partial(_broadcast, machine.address, packets)
    namespaces = [parse_namespace_bind(entry).netns for entry in settings.api_namespace_binds]
    if any(run_in_namespace(netns, send) for netns in namespaces) or send():
        return
    if not any(relay(Shell(settings, m), machine.address, packets) for m in _near(machine, fleet)):
        raise SetupFailed(
            f"Neither this computer nor a running machine is in the subnet of {machine.name} "
            f"({machine.address}), and Wake-on-LAN does not cross routers.",
            remedy=remedy,
        )


def relay(neighbour: Shell, address: str, packets: Sequence[bytes]) -> bool:
    """Broadcast from another machine; returns whether it shares a subnet with `address`."""
    with suppress(MusterError):
        command = ["python3", "-c", _RELAY, address, *(packet.hex() for packet in packets)]
        return neighbour.run(command, as_root=False).exit_code == 0
    return False


def run_wake_command(name: str, command: str) -> None:
    """Run the owner's wake command on this host. Raises SetupFailed.

    The command may contain a password, so the shell reads it from stdin and output is discarded.
    """
    code = subprocess.run(
        ["timeout", "--kill-after=5", str(_COMMAND_SECONDS), "sh"],
        input=command.encode(),
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        check=False,
    ).returncode
    if code:
        raise SetupFailed(
            f"The wake command of {name} ended with exit code {code}.",
            remedy=f"Test the machine's command from the setting wake_commands in a shell. It "
            f"must finish within {_COMMAND_SECONDS} s.",
        )


def _broadcast(address: str, packets: Sequence[bytes]) -> bool:
    """Broadcast on each interface in the address's subnet; return whether any matched."""
    interfaces = [
        IPv4Interface(f"{each.address}/{each.netmask}")
        for card in psutil.net_if_addrs().values()
        for each in card
        if each.family == socket.AF_INET and each.netmask
    ]
    sent = False
    for interface in (each for each in interfaces if ip_address(address) in each.network):
        with suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sender:
            sender.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
            sender.bind((str(interface.ip), 0))
            for packet in packets:
                for port in _PORTS:
                    sender.sendto(packet, (str(interface.network.broadcast_address), port))
            sent = True
    return sent


def _near(machine: Machine, fleet: Sequence[Machine]) -> list[Machine]:
    """Return the online machines whose IP addresses share the longest prefix with `machine`."""

    def number(each: Machine) -> int:
        return int(ip_address(each.address or 0))

    running = [m for m in fleet if m.id != machine.id and m.health.status == "online"]
    return sorted(running, key=lambda each: number(each) ^ number(machine))[:_MAX_RELAYS]
