"""One boot from the network with Secure Boot on, beside a router that knows nothing of Muster."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from lab import network, pc, pxe
from lab.addresses import lab_names, lab_subnet
from tests.support.pcs import PcStand, pc_stand
from tests.support.pxe import running

pytestmark = [pytest.mark.root, pytest.mark.timeout(3600)]

NAME = "secure"
ROUTER, FIRST, LAST = 200, 210, 220
REACHED_SECONDS = 1200.0


@contextmanager
def plain_router(stand: PcStand) -> Iterator[None]:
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


def test_a_secure_boot_pc_waits_and_installs_in_one_boot(monkeypatch: pytest.MonkeyPatch) -> None:
    """By proxy DHCP it gets shim and GRUB, waits with its disk unchanged, and is then approved."""
    usual = pxe.role_values
    monkeypatch.setattr(pxe, "role_values", lambda *a: usual(*a) | {"pxe_server_mode": "proxy"})
    with pc_stand() as stand, plain_router(stand):
        record = pc.create(stand.settings, NAME, secure_boot=True)
        untouched = stand.disk_hash(NAME)
        pc.power_on(stand.settings, NAME)
        stand.wait(lambda: "waiting" in stand.kinds(NAME), "it to wait", REACHED_SECONDS, NAME)
        machine = stand.machine(NAME)
        assert machine is not None
        assert ("discovered", True) == (machine.state, machine.secure_boot)
        assert record.mac in (stand.settings.home / "router.leases").read_text()
        assert untouched == stand.disk_hash(NAME)

        stand.allow_install(NAME, record.disks[0].serial)
        stand.wait(
            lambda: "installer-started" in stand.kinds(NAME), "its installer", REACHED_SECONDS, NAME
        )
        assert 1 == stand.serial(NAME).count("Muster: system on the disks")
