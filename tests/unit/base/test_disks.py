"""Disks, from smartctl's JSON through the machine's collector and the parser to conditions."""

import fcntl
import json
import os
import random
import runpy
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from fleet.health.conditions import conditions
from fleet.health.machine_status import after_check
from fleet.health.stored.checks import record_checks
from fleet.home.settings import Settings
from fleet.machines.readings.check import Check
from fleet.machines.readings.records import Health
from fleet.machines.readings.table import parse_readings
from fleet.machines.registry import health, machines
from standalone.base.errors import InvalidRequest
from tests.support.disks import FILES, HANGS, SLEEPS, FakeDisks, ata, attribute, nvme
from tests.support.health import add_ready

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
UNKNOWN_BRIDGE = """echo '{"smartctl": {"exit_status": 1}}'; exit 1"""


class Pc(FakeDisks):
    """A machine with fake disks, the real collector, and its health."""

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        self.collector = runpy.run_path(str(FILES / "muster_disks.py"))["read"].__globals__
        self.settings = Settings(home=root / "home", grace_period=0)
        self.health, self.now, self.saved = Health(), NOW, root / "run"
        self.saved.mkdir()

    def metrics(self, *, read: bool = True) -> str:
        if read:
            self.collector["read"](self.root, self.saved)
        return self.collector["listing"](self.root, self.saved)

    def items(self, metrics: str | None = None, *, read: bool = True, **later: int) -> list[str]:
        """The ids of the disks' conditions after one more reading, without the machine's name."""
        self.now += timedelta(**later or {"minutes": 1})
        text = self.metrics(read=read) if metrics is None else metrics
        check = Check("id", self.now, parse_readings(f"node_load1 0\n{text}"))
        self.health = after_check(self.health, check, self.settings, "pc")
        self.health = Health.model_validate_json(self.health.model_dump_json())
        return [each.id.replace(":pc", "") for each in self.conditions()]

    def conditions(self, language: str = "en") -> list:
        found = conditions(self.health.problems, [], self.now, language)
        return [each for each in found if each.kind.startswith("disk")]


@pytest.fixture
def pc(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Pc:
    monkeypatch.setenv("PATH", f"{tmp_path}/bin:{os.environ['PATH']}")
    return Pc(tmp_path)


def sas(defects: int = 0, uncorrected: int = 0, **status: int) -> dict:
    return {
        "smart_status": {"passed": not status, "scsi": status},
        "scsi_grown_defect_list": defects,
        "scsi_error_counter_log": {"read": {"total_uncorrected_errors": uncorrected}},
    }


def smartmon(**healthy: int) -> str:
    return "".join(
        f'smartmon_device_{key}{{disk="/dev/{disk}"}} {value}\n'
        for disk, verdict in healthy.items()
        for key, value in (("active", 1), ("smart_enabled", 1), ("smart_healthy", verdict))
    )


@pytest.mark.parametrize(
    ("report", "text"),
    [
        (ata(reallocated=70, errors=2), None),
        (ata(reallocated=300), "has 300 reallocated sectors"),
        (ata(passed=False, pending=8, celsius=66), "is failing (SMART)"),
        (ata(reallocated=1608, pending=312, uncorrectable=312), "has 312 unreadable sectors"),
        (ata(uncorrectable=1), "has an unreadable sector"),
        (ata(attribute(197, "Current_Pending_Sector", "0 (7 1)")), None),
        (ata(attribute(197, "Current_Pending_ECC_Cnt", 1)), None),
        (ata(attribute(198, "Host_Reads_GiB", 9000)), None),
        (ata(celsius=60), "is too hot: 60 °C"),
        (ata(celsius=128), None),
        (ata(attribute(194, "Temperature", 58, "now"), passed=False), "is too hot: 35 °C"),
        (nvme(celsius=65), None),
        (nvme(celsius=84, critical_warning=2), "is too hot: 84 °C"),
        (nvme(critical_warning=6), "is failing (SMART)"),
        (nvme() | {"temperature": {"current": 75, "op_limit_max": 82}}, None),
        (nvme(percentage_used=93), "has used 93% of its rated endurance"),
        (nvme(available_spare=15), "has only 15% of its spare blocks left"),
        (nvme(available_spare_threshold=99), None),
        (nvme(available_spare=0, available_spare_threshold=0), None),
        (sas(asc=0x5D, ascq=0), "is failing (SMART)"),
        (sas(asc=0x0B, ascq=1), "is too hot"),
        (
            sas() | {"scsi_environmental_reports": {"temperature_1": {"current": 71}}},
            "is too hot: 71 °C",
        ),
        (UNKNOWN_BRIDGE, None),
        ("echo '[1]'", None),
    ],
)
def test_a_disk_is_at_most_one_item(pc: Pc, report: dict | str, text: str | None):
    pc.attach("sda", "S1", report)
    pc.items()
    assert ([f"disk sda (Fake S1) {text}"] if text else []) == [c.text for c in pc.conditions()]
    assert all(each.text.startswith("die Platte sda") for each in pc.conditions("de"))


def test_a_dying_disk_that_drops_off_the_bus_is_not_resolved(pc: Pc):
    pc.attach("sdb", "S1", ata(passed=False))
    assert ["disk_failing:S1"] == pc.items()
    pc.detach("sdb")
    assert ["disk_gone:S1"] == pc.items(read=False)
    assert ("disk_failing:pc:S1",) == pc.conditions()[0].consequences
    pc.attach("sdc", "S1", SLEEPS)
    assert ["disk_failing:S1"] == pc.items()


def test_a_healthy_disk_is_gone_until_another_takes_its_port(pc: Pc):
    pc.attach("sdb", "S1", ata(), port=2)
    pc.items()
    (pc.root / "block/sdb/device/state").write_text("offline\n")
    pc.attach("sdc", "S2", ata(), port=3)
    assert ["disk_gone:S1"] == pc.items()
    pc.detach("sdb")
    pc.attach("sdd", "S3", ata(), port=2)
    assert [] == pc.items()


def test_a_disk_may_appear_late_in_a_boot(pc: Pc):
    pc.attach("sda", "S1", ata())
    pc.items()
    assert [] == pc.items("muster_disks 0\nmuster_uptime_seconds 20")
    assert ["disk_gone:S1"] == pc.items("muster_disks 0\nmuster_uptime_seconds 80")
    assert ["disk_gone:S1"] == pc.items("muster_disks 0\nmuster_uptime_seconds 20")


def test_only_a_damaged_usb_disk_is_missed(pc: Pc):
    pc.attach("sdb", "BRIDGE", UNKNOWN_BRIDGE, usb=True)
    pc.attach("sdc", "BRIDGE", ata() | {"serial_number": "S1"}, usb=True)
    pc.attach("sdd", "BRIDGE", ata(pending=4) | {"serial_number": "S2"}, usb=True)
    assert ["disk_bad_sectors:S2"] == pc.items()
    for name in ("sdb", "sdc", "sdd"):
        pc.detach(name)
    pc.attach("sdd", "BRIDGE", UNKNOWN_BRIDGE, usb=True)
    (pc.root / "block/sdd/size").write_text("64")
    assert ["disk_gone:S2"] == pc.items(read=False) == pc.items()


@pytest.mark.parametrize("serials", [("S1", "S2"), ("SAME", "SAME"), ("", ""), ("000", "000")])
def test_names_may_change_between_boots(pc: Pc, serials: tuple[str, str]):
    seen = []
    for first, second in (("sda", "sdb"), ("sdb", "sda")):
        pc.attach(first, serials[0], ata(reallocated=9, pending=1), port=1)
        pc.attach(second, serials[1], ata(), port=2)
        seen += [pc.items(read=False), pc.items()]
    assert 1 == len(seen[1])
    assert [[], seen[1], seen[1], seen[1]] == seen


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (ata(reallocated=8), ata(reallocated=10, errors=1)),
        (nvme(media_errors=7), nvme(media_errors=10)),
        (sas(defects=20), sas(defects=22, uncorrected=1)),
    ],
)
def test_growing_counters_count_until_a_quiet_week(pc: Pc, before: dict, after: dict):
    pc.attach("sda", "S1", before)
    assert [] == pc.items()
    pc.report("sda", SLEEPS)
    pc.items()
    pc.report("sda", after)
    assert ["disk_degrading:S1"] == pc.items() == pc.items(days=6)
    assert "has 3 new bad sectors" in pc.conditions()[0].text
    pc.report("sda", SLEEPS)
    assert ["disk_degrading:S1"] == pc.items(days=2)
    pc.report("sda", after)
    assert [] == pc.items()


def test_a_hot_disk_must_cool_down(pc: Pc):
    pc.attach("sda", "S1", ata())
    counts = []
    for report in (ata(celsius=59), ata(celsius=60), ata(celsius=56), "exit 2", ata(celsius=54)):
        pc.report("sda", report)
        counts.append(len(pc.items()))
    assert [0, 1, 1, 1, 0] == counts


def test_a_hanging_disk_and_an_unknown_bridge_hide_no_other(pc: Pc):
    pc.collector["TIMEOUT_SECONDS"] = 0.05
    pc.attach("sda", "S1", HANGS)
    assert [] == pc.items()
    pc.collector["TIMEOUT_SECONDS"] = 30
    pc.attach("sdb", "", UNKNOWN_BRIDGE, usb=True)
    pc.attach("nvme0n1", "S2", nvme(critical_warning=4))
    with (pc.saved / "sda.out").open() as stuck:  # as a process that cannot be killed holds it
        fcntl.flock(stuck, fcntl.LOCK_EX)
        assert ["disk_failing:S2", "disk_unreadable:S1"] == pc.items(minutes=2)
    assert ["nvme0", "sda", "sdb"] == [each.device for each in pc.health.readings.smart]
    pc.report("sda", ata())
    assert ["disk_failing:S2"] == pc.items()


@pytest.mark.parametrize(("mode", "expected"), [("STANDBY", []), ("SLEEP", ["disk_unreadable:S1"])])
def test_a_disk_that_stops_answering_is_not_asleep(pc: Pc, mode: str, expected: list[str]):
    pc.attach("sda", "S1", ata())
    pc.items()
    message = {"smartctl": {"messages": [{"string": f"Device is in {mode} mode, exit(3)"}]}}
    pc.report("sda", f"echo '{json.dumps(message)}'; {SLEEPS}")
    assert [[], expected] == [pc.items(), pc.items(minutes=2)]


def test_an_idle_hard_disk_is_not_kept_awake(pc: Pc):
    pc.attach("sda", "S1", ata())
    (pc.root / "block/sda/queue").mkdir()
    (pc.root / "block/sda/queue/rotational").write_text("1")
    for activity in ("1", "1", "1", "2"):
        (pc.root / "block/sda/stat").write_text(activity)
        pc.items()
    call = "--json --info --health --attributes --nocheck=standby,3 --device=sat /dev/sda"
    assert [call, call] == (pc.root / "calls").read_text().splitlines()


def test_disks_behind_a_raid_controller_are_read(pc: Pc):
    (pc.root / "module/megaraid_sas").mkdir(parents=True)
    pc.report("--scan", {"devices": [{"name": "/dev/bus/0", "type": "sat+megaraid,4"}]})
    pc.report("0", ata(passed=False) | {"serial_number": "S1"})
    assert ["disk_failing:S1"] == pc.items()
    pc.report("--scan", {"devices": []})
    assert ["disk_gone:S1"] == pc.items()


@pytest.mark.parametrize("silence", [None, "", smartmon(sda=1)])
def test_a_collector_that_stops_is_reported_and_resolves_nothing(pc: Pc, silence: str | None):
    pc.attach("sda", "S1", ata(pending=1))
    pc.items()
    pc.collector["STALE_SECONDS"] = -1
    assert ["disk_bad_sectors:S1"] == pc.items(silence, read=False)
    assert ["disk_bad_sectors:S1", "disks_unwatched"] == pc.items(silence, read=False, minutes=2)
    pc.collector["STALE_SECONDS"] = 120
    assert ["disk_bad_sectors:S1"] == pc.items()


def test_a_verdict_of_debians_collector_outlasts_the_disk_and_the_upgrade(pc: Pc):
    stored = {"readings": {"smart": [{"device": "sdb", "health": "failing"}]}}
    pc.health = Health.model_validate(stored)
    assert ["disk_failing:sdb"] == pc.items(smartmon(sda=1, sdb=0, sdc=1))
    assert ["disk_gone:sdb"] == pc.items(smartmon(sda=1))
    pc.attach("sda", "S1", ata())
    pc.attach("sdb", "S2", ata(passed=False))
    assert ["disk_failing:sdb"] == pc.items(read=False) == pc.items()
    assert ["S1", "sdb"] == [each.id for each in pc.health.readings.smart]


def test_the_owner_can_forget_only_a_disk_that_is_gone(pc: Pc, make_registry, sqlite_url: str):
    registry = make_registry(sqlite_url)
    machine = add_ready(registry, "pc")

    def check(session):
        checks = [Check(machine.id, NOW, parse_readings(pc.metrics()))]
        record_checks(session, checks, pc.settings)
        found = machines.get(session, "pc")
        return found.has_failing_disk, [p.kind for p in found.health.problems if p.subject == "S1"]

    with registry.write() as session:
        pc.attach("sda", "S1", nvme(critical_warning=2))
        assert (False, ["disk_hot"]) == check(session)
        pc.report("sda", ata(pending=3))
        assert (True, ["disk_bad_sectors"]) == check(session)
        with pytest.raises(InvalidRequest, match="Remove it first"):
            health.forget_disk(session, "pc", "S1")
        pc.detach("sda")
        assert (True, ["disk_gone", "disk_bad_sectors"]) == check(session)
        with pytest.raises(InvalidRequest, match="Name one of these: S1"):
            health.forget_disk(session, "pc", "S9")
        health.forget_disk(session, "pc", "S1")
        assert (False, []) == check(session)


def test_damaged_listings_give_storable_disks_with_their_own_ids(pc: Pc):
    pc.attach("sda", "S1", ata(pending=2) | {"model_name": 'a"b\\\n\u00e9'})
    pc.attach("sdb", "S1", nvme(percentage_used=95))
    pc.attach("sdc", "", ata(passed=False), usb=True)
    listing, chance = pc.metrics(), random.Random(1)
    assert 3 == len(parse_readings(listing).smart)
    for _ in range(150):
        text = list(listing)
        for _ in range(chance.randrange(12)):
            text[chance.randrange(len(text))] = chance.choice([*'{}",=\\ \n-\0²7', "", "9" * 40])
        pc.items("".join(text))
        ids = [each.id for each in pc.health.readings.smart or ()]
        assert len(ids) == len(set(ids) - {""})
        assert "???" not in json.dumps([each.text for each in pc.conditions("de")])


def sensor(chip: str, driver: str, **celsius: int) -> str:
    return f'node_hwmon_chip_names{{chip="{chip}",chip_name="{driver}"}} 1\n' + "".join(
        f'node_hwmon_temp_celsius{{chip="{chip}",sensor="temp{number}"}} {value}\n'
        f'node_hwmon_sensor_label{{chip="{chip}",label="{label}",sensor="temp{number}"}} 1\n'
        for number, (label, value) in enumerate(celsius.items(), 1)
    )


@pytest.mark.parametrize(
    ("cpu", "expected"),
    [
        (sensor("platform_coretemp_0", "coretemp", Core0=38, Core1=41), 41),
        (sensor("pci0000:00_0000:00:18_3", "k10temp", Tctl=45), 45),
        (sensor("pci0000:00_0000:00:18_3", "k10temp", Tctl=65, Tdie=45), 45),
        ('node_thermal_zone_temp{type="x86_pkg_temp",zone="1"} 39', 39),
        ('node_thermal_zone_temp{type="cpu-thermal",zone="0"} 52', 52),
        ("", 107),
    ],
)
def test_the_cpus_own_sensor_gives_the_temperature(cpu: str, expected: int):
    others = sensor("platform_nct6775", "nct6779", AUXTIN=107) + sensor("n0", "nvme", Sensor=110)
    assert expected == parse_readings(others + cpu).temperature_celsius
