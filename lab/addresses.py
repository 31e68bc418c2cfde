"""Names and addresses of a laboratory, derived from its home folder and its subnet."""

import hashlib
import ipaddress
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

from fleet.base.host.namespaces import lab_namespace
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

PROXY_PORT = 3142
_FIRST_MACHINE = 2  # the gateway is 1


@dataclass(frozen=True)
class LabNames:
    """Names of a laboratory's host resources; each Muster home has its own laboratory."""

    netns: str
    """Namespace of the bridge, the gateway, the proxy and the API's socket."""

    def machine_netns(self, number: int) -> str:
        """Namespace of one machine; also its name for systemd-nspawn."""
        return f"{self.netns}-{number}"

    def cgroup(self, number: int) -> str:
        return f"{self.netns}/{number}"


@dataclass(frozen=True)
class Subnet:
    """The laboratory's IPv4 network: host 1 is the gateway, the machines follow."""

    network: ipaddress.IPv4Network

    @property
    def gateway(self) -> str:
        return self.address(1)

    @property
    def prefix_length(self) -> int:
        return self.network.prefixlen

    def address(self, number: int) -> str:
        return str(self.network[number])


def lab_names(home: Path) -> LabNames:
    """Return the laboratory's resource names, which are unique to this Muster home."""
    return LabNames(lab_namespace(home))


def lab_subnet(settings: Settings) -> Subnet:
    """Return the lab's subnet. Raises SetupFailed if it is invalid, too small or too large."""
    try:
        network = ipaddress.IPv4Network(settings.lab_subnet)
    except ValueError as error:
        raise _bad_subnet(f"lab_subnet is not an IPv4 network: {error}.") from error
    if not 16 <= network.prefixlen <= 29:  # noqa: PLR2004 - room for 5 to 65,533 machines
        raise _bad_subnet(f"lab_subnet {network} is not between /16 and /29.")
    return Subnet(network)


def allocate_number(name: str, taken: Collection[int], subnet: Subnet) -> int:
    """The host number for a new machine, derived from its name; the next free one if it is taken.

    Raises SetupFailed if the subnet is full.
    """
    room = subnet.network.num_addresses - 1 - _FIRST_MACHINE
    start = int.from_bytes(hashlib.sha256(name.encode()).digest()[:8], "big") % room
    for step in range(room):
        number = _FIRST_MACHINE + (start + step) % room
        if number not in taken:
            return number
    raise SetupFailed(
        f"All {room} addresses of {subnet.network} are taken by laboratory machines.",
        remedy="Remove one with `./muster lab destroy NAME`, or set a larger MUSTER_LAB_SUBNET.",
    )


def proxy_url(subnet: Subnet) -> str:
    """The caching proxy's URL for machines."""
    return f"http://{subnet.gateway}:{PROXY_PORT}"


def ssh_proxy_entry(settings: Settings) -> str:
    """An entry for the setting `ssh_proxies` that lets ssh reach this laboratory.

    Format: `<cidr>=<ProxyCommand>`; ssh replaces %h and %p with host and port.
    """
    netns = lab_names(settings.home).netns
    network = lab_subnet(settings).network
    return f"{network}=nsenter --net=/run/netns/{netns} nc %h %p"


def _bad_subnet(detail: str) -> SetupFailed:
    return SetupFailed(detail, remedy="Set MUSTER_LAB_SUBNET to one such as 10.213.0.0/24.")
