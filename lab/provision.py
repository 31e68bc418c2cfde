"""The files that give a new laboratory machine its hostname, package sources and modules."""

import json
from dataclasses import dataclass

from fleet.host.apt_sources import Mirrors, debian_sources
from lab.addresses import Subnet, proxy_url
from lab.image import SUITE


@dataclass(frozen=True)
class InjectedFile:
    """A root-owned file to add before boot; `path` is a path inside the machine."""

    path: str
    content: bytes
    mode: int = 0o644


def machine_files(name: str, subnet: Subnet) -> tuple[InjectedFile, ...]:
    """Return the hostname and package source files for a machine's first start."""
    texts = {
        "/etc/hostname": f"{name}\n",
        "/etc/hosts": _hosts(name),
        "/etc/apt/sources.list.d/debian.sources": _sources(proxy_url(subnet)),
        "/etc/apt/apt.conf.d/90lab": _APT_CONF,
        # The role hashicorp reads it.
        "/etc/ansible/facts.d/packages.fact": json.dumps(
            {"hashicorp": f"{proxy_url(subnet)}/hashicorp"}
        ),
    }
    return tuple(InjectedFile(path, text.encode()) for path, text in texts.items())


def kernel_files(release: str) -> tuple[InjectedFile, ...]:
    """Return the files that describe the host's kernel, which may be another at each start.

    Nomad offers bridge networks only if it finds the module `bridge`. The laboratory's own network
    is a bridge, so the kernel has it, but a machine sees no built-in modules.
    """
    path = f"/usr/lib/modules/{release}/modules.builtin"
    return (InjectedFile(path, b"kernel/net/bridge/bridge.ko\n"),)


def _hosts(name: str) -> str:
    return (
        f"127.0.0.1 localhost\n127.0.1.1 {name}\n"
        "::1 localhost ip6-localhost ip6-loopback\n"
        "ff02::1 ip6-allnodes\nff02::2 ip6-allrouters\n"
    )


def _sources(proxy: str) -> str:
    return debian_sources(Mirrors(f"{proxy}/debian", f"{proxy}/debian-security"), SUITE)


# Long, because the proxy answers only when it has the whole file from the mirror.
_APT_CONF = """\
Acquire::http::Timeout "300";
Acquire::http::Proxy "DIRECT";
Acquire::Languages "none";
APT::Install-Recommends "false";
"""
