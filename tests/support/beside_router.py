"""PCs that boot by proxy DHCP, beside a router that knows nothing of Muster."""

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from lab import network, pxe
from lab.addresses import lab_names, lab_subnet
from tests.support.pcs import PcStand, pc_stand
from tests.support.pxe import running

ROUTER, FIRST, LAST = 200, 210, 220


@contextmanager
def stand_beside_router() -> Iterator[PcStand]:
    """The router's leases are in `router.leases` in its home."""
    usual = pxe.role_values
    with (
        patch.object(pxe, "role_values", lambda *a: usual(*a) | {"pxe_server_mode": "proxy"}),
        pc_stand() as stand,
        _plain_router(stand),
    ):
        yield stand


@contextmanager
def _plain_router(stand: PcStand) -> Iterator[None]:
    """A DHCP server without boot options, on the laboratory's bridge."""
    home, subnet = stand.settings.home, lab_subnet(stand.settings)
    netns = network.attach(lab_names(home), subnet, ROUTER)
    command = [
        *("dnsmasq", "--keep-in-foreground", "--conf-file=/dev/null", "--port=0", "--pid-file="),
        "--user=root",
        f"--dhcp-range={subnet.address(FIRST)},{subnet.address(LAST)}",
        f"--dhcp-leasefile={home / 'router.leases'}",
        "--log-facility=-",
    ]
    with running(netns, command, home / "router.log"):
        yield
