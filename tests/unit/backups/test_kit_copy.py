"""Which backups count: those that the owner's kit opens, on machines that are alive."""

import hashlib
import json
from datetime import UTC, datetime, timedelta

import pytest

from catalogue.machines.previews.stored_data import repositories_on
from fleet.backups import kit_copy, losses, overview, replacement, status, volume_status
from fleet.backups.repository import Repository, SftpLogin, own_kit, write_kit
from fleet.base.finding import Finding
from fleet.cluster import volumes
from fleet.home.settings import Settings
from fleet.machines.data_disk import MOUNT
from fleet.machines.readings.exporter import Filesystem
from fleet.machines.readings.records import Downtime, Health
from fleet.machines.readings.table import Readings
from fleet.machines.records import Machine
from tests.support.cluster import ready_machine
from tests.support.health import add_ready

NOW = datetime(2026, 3, 2, tzinfo=UTC)
PC, SHELF = (ready_machine(x, f"198.51.100.{n}", ()) for n, x in enumerate(("pc", "shelf"), 1))


def on(name: str, **login: object) -> Repository:
    usual = {
        "host": "198.51.100.9",
        "user": "b",
        "host_keys": (f"key of {name}",),
        "private_key": "k",
    }
    return Repository(address=f"sftp:{name}:/r", password="p", sftp=SftpLogin(**usual | login))


def pair(first: Repository, second: Repository | None) -> Repository:
    return first.model_copy(update={"second": second})


BOTH = pair(on("pc"), on("shelf"))
LOCAL = Repository(address="/var/backups/muster/local-1", password="p", home_id="1")


def back_up(settings: Settings, kit: Repository, path: str = "/srv/notes") -> None:
    """The records of a backup of the home, and of the volume `notes` on pc."""
    (settings.home / "cluster").mkdir(parents=True, exist_ok=True)
    write_kit(own_kit(settings), kit)
    volumes.set_given(settings, "pc", {"notes": volumes.Folder(path=path)})
    times = {"saved_at": NOW, "copy_saved_at": NOW if kit.second else None}
    status.update(settings.home, repository=kit.name, **times)
    where = {"saved_in": kit.name, "copied_to": kit.second and kit.second.name}
    volume_status.update(settings, "pc/notes", **times, **where)


def hold_as_0_7_0(settings: Settings, kit: Repository) -> None:
    digest = hashlib.sha256(kit.model_dump_json(exclude={"home_id"}).encode()).hexdigest()
    record = {"at": NOW.isoformat(), "by": "owner", "digest": digest}
    (settings.home / "kit-download.json").write_text(json.dumps(record))


def said(settings: Settings, name: str | None, *fleet: Machine) -> str:
    (loss,) = (x for x in losses.of_fleet(settings, fleet or (PC, SHELF)) if x.machine == name)
    assert "{" not in losses.sentence(loss, UTC).to("de")
    return losses.sentence(loss, UTC).to("en")


def test_without_the_kit_everything_is_lost(settings: Settings) -> None:
    back_up(settings, BOTH)
    assert said(settings, None) == (
        "If Muster's computer dies now, you lose everything, because no other device has the "
        "recovery kit: all of Muster's home; all backups."
    )
    assert "changes to the volume notes" in said(settings, "pc"), "the home still has its kit"
    hold_as_0_7_0(settings, BOTH)
    assert "you lose: changes to Muster's home since 2026-03-02" in said(settings, None)


@pytest.mark.parametrize(
    ("held", "present", "is_missing", "is_lost"),
    [
        (BOTH, BOTH, False, False),
        (BOTH, pair(on("shelf"), on("pc")), False, False),
        (BOTH, on("shelf"), False, False),
        (on("pc"), on("pc", host="198.51.100.77"), False, False),
        (on("pc"), pair(on("pc"), LOCAL), False, False),
        (on("pc"), BOTH, True, False),
        (on("pc"), on("shelf"), True, True),
        (on("pc"), on("pc", host_keys=("reinstalled",)), True, True),
        (on("pc"), on("pc").model_copy(update={"password": "new"}), True, True),
        (on("pc"), LOCAL, False, True),
    ],
)
def test_a_kit_counts_for_what_it_still_opens(settings, held, present, is_missing, is_lost) -> None:
    back_up(settings, present)
    kit_copy.record(settings.home, held, "owner")
    assert is_missing == kit_copy.is_due(settings)
    assert is_lost == ("all of Muster's home" in said(settings, None))


@pytest.mark.parametrize(
    ("health", "is_replaced", "counts"),
    [
        (Health(status="online"), False, True),
        (Health(status="offline"), False, False),
        (Health(failing_since=NOW), False, False),
        (Health(last_seen=NOW - timedelta(hours=1)), True, False),
        (Health(status="online", last_seen=NOW + timedelta(hours=1)), True, True),
        (
            Health(
                status="off",
                failing_since=NOW,
                downtime=Downtime(kind="off", by="owner", at=NOW, until=NOW),
            ),
            False,
            True,
        ),
    ],
)
def test_a_copy_on_a_dead_machine_counts_for_nothing(settings, health, is_replaced, counts) -> None:
    back_up(settings, BOTH)
    shelf = SHELF.model_copy(update={"health": health})
    if is_replaced:
        replacement.write(settings, shelf, replacement.Record(at=NOW))
    assert counts == ("changes to the volume notes" in said(settings, "pc", PC, shelf))
    second = overview.read(settings, overview.Listing(), [PC, shelf]).second
    assert counts == (second.failure is None)


@pytest.mark.parametrize(("state", "copy"), [("online", "sftp:shelf:/r"), ("offline", "")])
def test_the_guard_counts_no_copy_on_a_dead_machine(settings, make_registry, state, copy) -> None:
    back_up(settings, BOTH)
    status.update(settings.home, copied_at=NOW)
    add_ready(make_registry(settings.registry_url), "shelf", stored_health=Health(status=state))
    assert [copy] == [each.copy for each in repositories_on(settings, PC)]


def test_a_copy_on_a_missing_data_disk_counts_for_nothing(settings: Settings) -> None:
    back_up(settings, BOTH)
    health = Health(status="online", problems=(Finding(kind="filesystem_missing", subject=MOUNT),))
    shelf = SHELF.model_copy(update={"health": health, "data_disk": "USB-1"})
    assert "all of the volume notes" in said(settings, "pc", PC, shelf)


def test_each_disk_has_its_own_answer(settings: Settings) -> None:
    back_up(settings, on("pc"))
    assert said(settings, "pc", PC.model_copy(update={"data_disk": "USB-1"})).endswith(
        "If only its system disk dies now, you lose: changes to the volume notes since "
        "2026-03-02 00:00. If only its data disk dies now, you lose: all backups."
    )


@pytest.mark.parametrize(
    ("root", "other", "disks"),
    [
        ("/dev/sda2", "/dev/sdb1", ["/", "/mnt/big"]),
        ("/dev/nvme0n1p2", "/dev/nvme1n1", ["/", "/mnt/big"]),
        ("/dev/sda2", "/dev/sda3", []),
        ("/dev/mapper/pc-root", "/dev/sda3", []),
    ],
)
def test_a_partition_does_not_count_as_a_separate_disk(
    settings: Settings, root: str, other: str, disks
) -> None:
    back_up(settings, on("pc"), "/mnt/big/notes")
    sizes = {"size_bytes": 2, "free_bytes": 1, "used_percent": 50}
    mounts = {"/": root, "/mnt/big": other}
    found = tuple(Filesystem(mount=at, device=device, **sizes) for at, device in mounts.items())
    pc = PC.model_copy(update={"health": Health(readings=Readings(filesystems=found))})
    assert disks == [each.disk for each in losses.read(settings, [pc])[0].disks]
