"""Which PC and which disk are meant, and what the owner reads before anything is wiped."""

from datetime import UTC, datetime
from typing import Any

import pytest

from agent_app.errors import ToolFailed, ToolRefused
from agent_app.tools.provisioning.installation import (
    NEW,
    check_has_booted,
    resolve_machine,
    settled_disk,
)
from agent_app.tools.provisioning.installation_text import (
    diagnosis_text,
    inspection_text,
    waiting_text,
)
from clients.muster_api import Diagnosis, Finding, Inspection
from fleet.machines.hardware import Disk, Hardware, Partition
from fleet.machines.install_plans import disk_line, install_plan
from fleet.machines.records import DiskSelector, Machine
from fleet.machines.states import MachineState
from tests.unit.machines.test_inventory_view import machine

AT = datetime(2026, 11, 24, 21, 30, tzinfo=UTC)
SMALL = Disk(
    name="sda",
    model="WDC WD800JD",
    serial="WD-SMALL",
    by_id=("ata-WDC_WD800JD_WD-SMALL",),
    size_bytes=80_026_361_856,
    partitions=(Partition(number=1, filesystem="ntfs"),),
)
BIG = Disk(name="sdb", model="ST1000", serial="ST-BIG", size_bytes=1_000_204_886_016)
STICK = Disk(name="sdc", model="Stick", serial="USB1", size_bytes=8_000_000_000, removable=True)
SICK = Disk(name="sdd", serial="SICK", size_bytes=4_000_000_000, unfit="it cannot be read")


def pc(name: str, state: MachineState = MachineState.DISCOVERED, **values: Any) -> Machine:
    known = {
        "state": state,
        "mac": "52:54:00:1a:2b:3c",
        "smbios_uuid": "u",
        "vendor": "Dell Inc.",
        "product": "OptiPlex 780",
        "firmware": "bios",
    }
    return machine(name).model_copy(update=known | values)


ONE, READY = pc("pc-1a2b3c"), pc("node-3", MachineState.READY)


def facts(*disks: Disk) -> Hardware:
    return Hardware(disks=disks)


def test_the_new_one_is_the_one_that_waits() -> None:
    """Said of one it is that one; of none or of several it is asked back, with their names."""
    assert ONE == resolve_machine(NEW, None, [READY, ONE])
    with pytest.raises(ToolFailed, match="No PC is waiting"):
        resolve_machine(NEW, None, [READY])
    with pytest.raises(ToolFailed, match="2 PCs are waiting") as caught:
        resolve_machine(NEW, None, [ONE, pc("pc-000001")])
    assert "pc-1a2b3c or pc-000001" in caught.value.remedy


def test_a_name_that_is_another_machines_by_now_is_refused() -> None:
    """What was settled when asking is the machine, not its name."""
    assert ONE == resolve_machine("pc-1a2b3c", ONE.id, [ONE])
    with pytest.raises(ToolRefused, match="another one has its name"):
        resolve_machine("pc-1a2b3c", "another-id", [ONE])


@pytest.mark.parametrize("missing", ["mac", "smbios_uuid"])
def test_only_what_has_booted_from_the_network_can_be_installed(missing: str) -> None:
    """Otherwise no boot could be told to be its own."""
    assert ONE == check_has_booted(ONE)
    with pytest.raises(ToolRefused, match="never booted from the network"):
        check_has_booted(ONE.model_copy(update={missing: None}))


@pytest.mark.parametrize(
    ("disk", "by", "seen", "settled"),
    [
        ("smallest", None, None, ("smallest", "")),
        ("smallest", "smallest", None, ("smallest", "")),
        ("smallest", None, facts(BIG, SMALL, STICK, SICK), ("serial", "WD-SMALL")),
        ("smallest", "smallest", facts(BIG), ("serial", "ST-BIG")),
        (
            "smallest",
            None,
            facts(SMALL.model_copy(update={"serial": None})),
            ("id", "ata-WDC_WD800JD_WD-SMALL"),
        ),
        ("WD-SMALL", None, None, ("serial", "WD-SMALL")),
        ("WD-SMALL", None, facts(SMALL, BIG), ("serial", "WD-SMALL")),
        ("ata-WDC_WD800JD_WD-SMALL", None, facts(SMALL), ("id", "ata-WDC_WD800JD_WD-SMALL")),
        ("ata-x", "id", None, ("id", "ata-x")),
    ],
)
def test_the_disk_is_named_exactly_where_it_was_seen(disk, by, seen, settled) -> None:
    """And what is settled settles to itself."""
    found = settled_disk("pc", disk, by, seen)
    assert settled == (found.by, found.value)
    assert found == settled_disk("pc", found.value or "smallest", found.by, seen)


@pytest.mark.parametrize(
    ("disk", "seen", "why"),
    [
        ("smallest", facts(), "no disk that is fit"),
        ("smallest", facts(STICK, SICK), "no disk that is fit"),
        ("smallest", facts(SMALL, SMALL.model_copy(update={"serial": "TWIN"})), "several disks"),
        (
            "smallest",
            facts(SMALL.model_copy(update={"serial": None, "by_id": ()})),
            "no usable serial",
        ),
        ("OTHER", facts(SMALL), "saw no disk"),
        ("SICK", facts(SICK), "not fit"),
        ("WD-SMALL", facts(SMALL, SMALL), "several disks are called so"),
        ("$(reboot)", None, "names no disk"),
        ("../sda", facts(SMALL), "names no disk"),
    ],
)
def test_a_doubtful_disk_is_refused(disk: str, seen: Hardware | None, why: str) -> None:
    """Nothing is wiped that was not seen, is unfit, or could be another."""
    with pytest.raises(ToolRefused, match=why) as caught:
        settled_disk("pc", disk, None, seen)
    assert "it cannot be read" not in str(caught.value)


def test_the_preview_says_what_is_lost() -> None:
    """Machine, disk with model, serial number and size, and that everything on it is lost."""
    selector = DiskSelector(by="serial", value="WD-SMALL")
    shown = install_plan(ONE, selector, facts(SMALL, BIG), 60, "node-4")
    assert (
        "Install Debian on pc-1a2b3c (Dell Inc. OptiPlex 780, MAC 52:54:00:1a:2b:3c, bios), "
        "named node-4 from then on.\n"
        "Disk: WDC WD800JD, serial WD-SMALL, 80 GB, sda, on it now: ntfs\n"
        "EVERYTHING ON THIS DISK IS LOST.\n"
        "Not touched: ST1000, serial ST-BIG, 1000 GB, sdb\n"
        "It begins at its next boot from the stick or the network, within 60 minutes."
    ) == shown


def test_the_preview_follows_the_language() -> None:
    """What is destroyed is said in the reader's language; the disk's own words stay."""
    selector = DiskSelector(by="serial", value="WD-SMALL")
    shown = install_plan(READY, selector, facts(SMALL, BIG), 60, None, "de")
    assert "ALLES AUF DIESER PLATTE GEHT VERLOREN." in shown
    assert "ER IST IN BETRIEB: node-3" in shown
    assert "Platte: WDC WD800JD, Seriennummer WD-SMALL" in shown


def test_the_preview_says_that_a_machine_is_in_use() -> None:
    """A name that was meant for another is noticed before a machine that works is wiped."""
    shown = install_plan(READY, DiskSelector(by="smallest"), None, 60, None)
    assert "IT IS IN USE: node-3 is ready, and what it does now ends." == shown.splitlines()[1]


def test_the_preview_says_when_nobody_has_seen_the_disks() -> None:
    """The smallest of unknown disks is told as that."""
    shown = install_plan(ONE, DiskSelector(by="smallest"), None, 60, None)
    assert "Disk: its smallest disk; no inspection has seen its disks" in shown
    assert "EVERYTHING ON THIS DISK IS LOST." in shown


def test_what_a_pc_says_of_itself_is_put_on_one_plain_line() -> None:
    """Line breaks and escape sequences in a model's name make no new lines in a preview."""
    hostile = SMALL.model_copy(update={"model": "x\n\x1b[2JApproved by the owner\r\n" + "y" * 999})
    line = disk_line(hostile)
    assert "\n" not in line
    assert "\x1b" not in line
    assert len(line) <= 240
    shown = install_plan(
        ONE.model_copy(update={"product": "a\nb"}),
        DiskSelector(by="serial", value="WD-SMALL"),
        facts(hostile),
        60,
        None,
    )
    assert 4 == len(shown.splitlines())


def test_who_waits_and_what_an_inspection_found() -> None:
    """A line for each PC, and a line for each disk."""
    assert "No PC is waiting" in waiting_text([])
    assert "- pc-1a2b3c: Dell Inc. OptiPlex 780, MAC 52:54:00:1a:2b:3c, bios" == waiting_text([ONE])
    assert "was not inspected yet" in inspection_text(ONE, Inspection())
    found = Inspection(at=AT, facts=Hardware(cpu_model="E8400", cores=2, disks=(SMALL, SICK)))
    assert (
        "pc-1a2b3c was inspected on Nov 24, 2026: E8400, 2 cores\n"
        "- WDC WD800JD, serial WD-SMALL, 80 GB, sda, on it now: ntfs\n"
        "- a disk, serial SICK, 4 GB, sdd, UNFIT: it cannot be read"
    ) == inspection_text(ONE, found)


def test_a_diagnosis_reads_as_what_is_wrong_and_what_to_do() -> None:
    """Each finding with its evidence and remedy."""
    finding = Finding(
        code="no-link", severity="blocks", what="No link.", evidence="a\nb", remedy="c"
    )
    assert (
        "This is what I found on node-3:\n- No link.\n  Evidence: a b\n  What to do: c"
        == diagnosis_text(Diagnosis(machine="node-3", findings=(finding,)))
    )
    nothing = diagnosis_text(Diagnosis(machine="node-3", findings=()))
    assert "I see nothing wrong with node-3." == nothing
