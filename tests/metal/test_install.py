"""From an empty disk to a machine that is ready, with BIOS and UEFI side by side.

Half an hour without KVM, so it runs as `./muster test metal` and not with every change. Nothing
has a route out, the frozen mirror is authenticated throughout, and nobody touches the PCs.
"""

import json
from collections.abc import Callable, Iterator
from datetime import UTC, datetime

import pytest

from fleet.machines.records import Event
from lab import pc
from standalone.base.product import PRODUCT
from tests.metal.picture import draw
from tests.metal.up_stand import UpStand, up_stand
from tests.support.browser import SCREENSHOTS
from tests.support.pcs import PcStand, tell

pytestmark = [pytest.mark.root, pytest.mark.timeout(7200)]

BIOS, UEFI = "pc-1", "pc-uefi"
DEAD_BATTERY = datetime(2015, 1, 1, tzinfo=UTC)
DISCOVERY_SECONDS = 480.0
# What is waited for, as a kind of event, and how long it may take after the one before it: about
# three times as long as on two shared cores without KVM.
PHASES = (
    ("installer-started", 1200.0),
    ("installer-disk-chosen", 1200.0),
    ("installer-partitioned", 900.0),
    ("installer-base-installed", 2400.0),
    ("installer-finished", 2400.0),
    ("call-home", 900.0),
    ("ready", 2700.0),
)


@pytest.fixture(scope="module")
def stand() -> Iterator[UpStand]:
    """`up` with a PC that has BIOS, and beside it one that has UEFI; both are discovered."""
    with up_stand() as stand:
        pc.create(stand.settings, UEFI, firmware="uefi")
        pc.power_on(stand.settings, UEFI)
        stand.wait(
            lambda: stand.machine(UEFI) is not None,
            f"{UEFI} to be discovered",
            DISCOVERY_SECONDS,
            UEFI,
        )
        yield stand


def test_empty_disks_become_ready_machines(stand: UpStand) -> None:
    """Approved, switched on, and left alone: both install themselves, boot, call home and are
    configured. The battery of the one with BIOS is dead: its clock says 2015.
    """
    for name in (BIOS, UEFI):
        machine = stand.machine(name)
        assert machine is not None
        pc.cut_power(stand.settings, name)
        serial = stand.record(name).disks[0].serial
        said = stand.muster("machine", "approve", machine.name, "--disk", serial, "--wipe")
        assert serial in said
    pc.power_on(stand.settings, BIOS, clock=DEAD_BATTERY)
    pc.power_on(stand.settings, UEFI)
    for kind, seconds in PHASES:
        for name in (BIOS, UEFI):
            stand.wait(reached(stand, name, kind), f"{name}: {kind}", seconds, name)
    for name in (BIOS, UEFI):
        machine = stand.machine(name)
        assert machine is not None
        assert ("ready", stand.record(name).address) == (machine.state, machine.address)
        show(stand, name)
    save_timelines(stand)


@pytest.mark.parametrize("name", [BIOS, UEFI])
def test_a_new_machine_has_compressed_swap_and_no_failed_unit(stand: UpStand, name: str) -> None:
    """It needs the test before it. A container has neither a kernel nor swap."""
    machine = stand.machine(name)
    assert machine is not None
    script = "systemctl --failed; cat /proc/swaps /sys/block/zram0/comp_algorithm"
    said = stand.muster("exec", "--on", machine.name, "--yes", "--", "sh", "-c", script)
    for expected in ("0 loaded units listed", "/dev/zram0 ", "[zstd]"):
        assert expected in said


def reached(stand: PcStand, name: str, kind: str) -> Callable[[], bool]:
    """Whether the PC's timeline has an event of this kind. Raises AssertionError once it failed."""

    def look() -> bool:
        machine = stand.machine(name)
        assert machine is not None
        assert "failed" != machine.state, f"{machine.reason}\n{stand.explain(name)}"
        return kind in stand.kinds(name)

    return look


def show(stand: PcStand, name: str) -> None:
    for event in since_approval(stand.timeline(name)):
        tell(f"{name:<9} {event.at:%T} {event.kind:<26} {event.message[:80]}")


def since_approval(timeline: list[Event]) -> list[Event]:
    first = next(number for number, event in enumerate(timeline) if event.kind == "grant")
    return timeline[first:]


def save_timelines(stand: UpStand) -> None:
    """Keep the timelines in the cache folder, and as a picture where docs/ wants one."""
    timelines: dict[str, dict[str, float]] = {}
    for name in (BIOS, UEFI):
        found = since_approval(stand.timeline(name))
        times = timelines.setdefault(stand.record(name).firmware, {})
        for event in found:
            times.setdefault(event.kind, round((event.at - found[0].at).total_seconds(), 1))
    target = stand.settings.cache_dir / "metal" / "timeline.json"
    target.parent.mkdir(parents=True, exist_ok=True)
    target.write_text(json.dumps(timelines, indent=2))
    tell(f"timelines: {target}")
    if SCREENSHOTS is not None:
        (PRODUCT / SCREENSHOTS / "install-timeline.svg").write_text(draw(timelines))
