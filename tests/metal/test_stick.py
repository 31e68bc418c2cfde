"""The README's way to real PCs: `up --lan` beside a plain router, one stick, one boot each."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from fleet.base.host.namespaces import namespace_path, run_in_namespace
from lab import pc
from standalone.base.product import PRODUCT
from tests.conftest import free_port
from tests.metal.test_install import PHASES, reached, show
from tests.metal.up_stand import UP_SECONDS, muster, running
from tests.support.approving import approve_on_page
from tests.support.lan import LanStand, lan_stand

pytestmark = [pytest.mark.root, pytest.mark.timeout(7200)]

BOOT_SECONDS = 900.0


@pytest.fixture(scope="module")
def stand() -> Iterator[LanStand]:
    """`up --lan` with the agent, on a computer beside the router."""
    ports = {name: free_port() for name in ("agent_port", "prefect_port")}
    with lan_stand(agent=True, local_expert=False, **ports) as stand:
        address = stand.subnet.address(20)
        stand.take_address(address)
        enter = ["nsenter", f"--net={namespace_path(stand.netns)}", "--"]
        up = [str(PRODUCT / "muster"), "up", "--lan", "--lan-interface", address]
        with running(stand.settings, [*enter, *up], UP_SECONDS):
            yield stand


@pytest.fixture(scope="module")
def stick(stand: LanStand) -> Path:
    image = stand.settings.home / "muster.iso"
    muster(stand.settings, "stick", str(image))
    return image


def test_a_secure_boot_pc_becomes_ready_after_one_boot(stand: LanStand, stick: Path) -> None:
    """It is approved on the page, and the stick stays in, first in the boot order."""
    pc.create(stand.settings, "secure", secure_boot=True, stick=stick)
    name = switch_on(stand, "secure")
    preview = run_in_namespace(stand.netns, lambda: approve_on_page(stand.settings, [name]))
    assert pc.DEFAULT_DISK in preview
    for kind, seconds in PHASES:
        stand.wait(reached(stand, "secure", kind), kind, seconds, "secure")
    show(stand, "secure")
    said = stand.serial("secure")
    assert 1 == said.count("Muster: looking at this PC")
    assert "Muster: starting the installed system" in said
    assert "UEFI Secure Boot is enabled" in said
    pc.cut_power(stand.settings, "secure")


def test_a_bios_pc_reaches_the_installer(stand: LanStand, stick: Path) -> None:
    pc.create(stand.settings, "bios", stick=stick)
    name = switch_on(stand, "bios")
    muster(stand.settings, "machine", "approve", name, "--disk", pc.DEFAULT_DISK, "--wipe")
    kind, seconds = PHASES[0]
    stand.wait(reached(stand, "bios", kind), kind, seconds, "bios")
    pc.cut_power(stand.settings, "bios")


def switch_on(stand: LanStand, name: str) -> str:
    """Switch the PC on, and return the name that its screen shows."""
    pc.power_on(stand.settings, name)
    stand.wait(lambda: "This PC is" in stand.serial(name), "its name", BOOT_SECONDS, name)
    machine = stand.machine(name)
    assert machine is not None
    assert f"This PC is {machine.name}." in stand.serial(name)
    return machine.name
