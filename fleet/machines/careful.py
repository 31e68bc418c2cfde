"""The careful mode, for machines that are in use: what it keeps and what it changes. Pure.

The roles read the variables that are named here. A test compares these tables with the roles.
"""

from collections.abc import Collection, Mapping, Sequence
from enum import StrEnum
from typing import Any

MODE, ALLOWED, USER, PORT = "muster_careful", "muster_allowed", "ansible_user", "ansible_port"
VARIABLES = (MODE, ALLOWED, USER, PORT)


class Setting(StrEnum):
    """Something that the careful mode keeps, unless the owner allows Muster to manage it."""

    HOSTNAME = "hostname"
    PASSWORDS = "passwords"
    SSH = "ssh"
    CLOCK = "clock"
    DOCKER = "docker"
    UPDATES = "updates"
    JOURNAL = "journal"
    SWAP = "swap"
    DNS = "dns"
    MDNS = "mdns"


# What is kept, and what happens instead if the owner allows it.
_SETTINGS = {
    Setting.HOSTNAME: (
        "the hostname and /etc/hosts",
        "Set the hostname to its name in Muster, also in /etc/hosts",
    ),
    Setting.PASSWORDS: ("all passwords", "Lock root's password"),
    Setting.SSH: (
        "the SSH server's settings",
        "Turn off SSH passwords for ALL users, and X11 forwarding; let root log in with a key",
    ),
    Setting.CLOCK: (
        "the clock and its time service",
        "Correct a wrong clock, and run systemd-timesyncd unless there is another time daemon",
    ),
    Setting.DOCKER: (
        "Docker's configuration",
        "With Docker: add log rotation, live-restore and subnets to daemon.json, and restart it",
    ),
    Setting.UPDATES: (
        "whether and how updates are installed",
        "Install security updates with unattended-upgrades, and remove unused kernels",
    ),
    Setting.JOURNAL: (
        "the journal's size and retention",
        "Limit the journal, by default to 200 MB and one month; older entries are deleted",
    ),
    Setting.SWAP: ("swap", "Add compressed swap if it has less than 8 GiB of memory"),
    Setting.DNS: (
        "the DNS resolver",
        "In a cluster: put a resolver for .consul first in resolv.conf, with firewall rules for it",
    ),
    Setting.MDNS: (
        "whether it answers mDNS, so Muster may not find it at a new address",
        "Install avahi-daemon (UDP port 5353), restart it after a failure, "
        "and add /etc/avahi/services/muster.service",
    ),
}
PACKAGES = (
    "ca-certificates",
    "curl",
    "dbus",
    "ethtool",
    "prometheus-node-exporter",
    "prometheus-node-exporter-collectors",
    "python3-apt",
    "smartmontools",
    "sudo",
)
# What the role `common` always does, each with the patterns of the files that it writes.
CHANGES = {
    "Add the account muster, with Muster's SSH keys and sudo without a password": (
        "/home/muster",
        "/etc/sudoers.d/*-muster-*",
    ),
    "Serve health readings on a local socket, read SMART data, and arm Wake-on-LAN": (
        "/etc/systemd/system/muster-*",
        "/usr/local/sbin/muster-disks",
        "/etc/apt/apt.conf.d/60muster-health",
    ),
    "Mask the daemons of the exporter and of smartmontools, unless you had installed them": (
        "/etc/systemd/system/prometheus-node-exporter.service",
        "/etc/systemd/system/smartmontools.service",
    ),
    "Record its facts": ("/etc/ansible/facts.d",),
}
PASTED_LINE = (
    "Add Muster's key to /root/.ssh/authorized_keys, and a service that calls home "
    "(muster-first-boot.service, /etc/muster, /usr/local/lib/muster)"
)
_ALWAYS_KEPT = (
    "installed packages, apt's sources, your accounts and SSH keys",
    "the time zone, locale, network, firewall, and sleep and lid settings",
)
_LATER = (
    "Your inventory and your own roles apply too, such as a time zone or packages for all machines."
    "\nIf a control node has no other machine to report its death, this one does: it then gets the "
    "package\napprise and your notification URLs."
)
_JOINS = (
    "If you have a cluster, it joins: it gets Consul and Nomad from HashiCorp's apt source, their "
    "ports, and\nbridge networks with their firewall rules, and it runs jobs. --no-cluster keeps "
    "it out."
)


def changes(allowed: Collection[Setting], first: Sequence[str] = ()) -> list[str]:
    """What Muster changes on the machine. `first` is what the way of enrolment adds."""
    return [
        *first,
        *(f"{what} ({', '.join(paths)})" for what, paths in CHANGES.items()),
        f"Install what is missing of {', '.join(PACKAGES)}, with their dependencies; before "
        "that, update apt's lists and finish an interrupted installation",
        *(change for setting, (_, change) in _SETTINGS.items() if setting in allowed),
    ]


def kept(allowed: Collection[Setting]) -> list[str]:
    """What stays as the owner has it, each with the option that would change that."""
    optional = [f"{what} (--allow {s})" for s, (what, _) in _SETTINGS.items() if s not in allowed]
    return [*optional, *_ALWAYS_KEPT]


def preview(allowed: Collection[Setting], first: Sequence[str] = (), *, joins: bool = True) -> str:
    """Both lists, for a terminal."""
    lines = ["Muster will:", *(f"  + {each}" for each in changes(allowed, first))]
    lines += ["It keeps, also in later runs:", *(f"  = {each}" for each in kept(allowed))]
    return "\n".join([*lines, _LATER, _JOINS if joins else "It stays out of the cluster."])


def without(variables: Mapping[str, Any]) -> dict[str, Any]:
    """A machine's remembered variables without those of the careful mode."""
    return {name: value for name, value in variables.items() if name not in VARIABLES}
