"""One boot from the network with Secure Boot on, beside a router that knows nothing of Muster."""

import pytest

from lab import pc
from tests.support.beside_router import stand_beside_router

pytestmark = [pytest.mark.root, pytest.mark.timeout(3600)]

NAME = "secure"
REACHED_SECONDS = 1200.0


def test_a_secure_boot_pc_waits_and_installs_in_one_boot() -> None:
    """By proxy DHCP it gets shim and GRUB, waits with its disk unchanged, and is then approved."""
    with stand_beside_router() as stand:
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
