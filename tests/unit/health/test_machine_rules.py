"""The rules of one machine, from the exporter's metrics to its conditions, on a simulated clock."""

from datetime import UTC, datetime, timedelta

import pytest

from fleet.base.messages import LANGUAGES
from fleet.health.conditions import conditions
from fleet.health.machine_status import after_check, needs_readings
from fleet.home.settings import Settings
from fleet.machines.readings.check import Check
from fleet.machines.readings.records import Downtime, Health, Refusal
from fleet.machines.readings.smart import SmartDisk
from fleet.machines.readings.table import parse_readings
from fleet.machines.ssh_options import connection_error
from monitor.logins import reason_of, refusal_of, retry_seconds
from tests.unit.machines.test_inventory_view import machine

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
HOUR, DAY = 3600, 86_400
OWN = (
    'muster_exporter{state="enabled"} 1\nmuster_uptime_seconds 900000\nmuster_dpkg_interrupted 0\n'
)


def mount(path: str = "/srv", used: float = 10, *, ro: int = 0, inodes: int = 1) -> str:
    free = (100 - used) * 1e9
    values = {"size_bytes": 100e9, "free_bytes": free, "avail_bytes": free, "readonly": ro}
    values |= {"files": 100, "files_free": 100 - inodes}
    labels = f'{{device="/dev/disk{path}",mountpoint="{path}"}}'
    return "".join(f"node_filesystem_{name}{labels} {value}\n" for name, value in values.items())


def failed(unit: str) -> str:
    return f'node_systemd_unit_state{{name="{unit}",state="failed"}} 1\n'


def restarts(count: int) -> str:
    return f'node_systemd_service_restart_total{{name="a.service"}} {count}\n'


def fstab(state: str) -> str:
    return f'muster_fstab{{mountpoint="/srv",state="{state}"}} 1\n'


def mount_error(error: str) -> str:
    return f'node_filesystem_device_error{{device_error="{error}",mountpoint="/srv"}} 1\n'


EXPORTER = mount("/") + (
    "node_load1 1\nnode_memory_MemTotal_bytes 100\nnode_memory_MemAvailable_bytes 50\n"
    'node_systemd_version 257\nnode_scrape_collector_success{collector="mdadm"} 1\n'
    "node_hwmon_temp_celsius 40\n"
)
RAID = 'node_md_disks_required{device="md0"} 2\nnode_md_disks{device="md0",state="active"} '
CONNTRACK = "node_nf_conntrack_entries_limit 100\nnode_nf_conntrack_entries 80\n"
LOW_MEMORY, HOT = "node_memory_MemAvailable_bytes 4\n", "node_hwmon_temp_celsius 91\n"
SECONDS = int(NOW.timestamp())


class SimulatedMachine:
    def __init__(self, settings: Settings, **limits: float) -> None:
        self.settings, self.now = settings, NOW
        self.health = Health(status="online", last_seen=NOW, limits=limits)

    def run(self, metrics: str = "", seconds: int = 40, *, step: int = 10, base: str = EXPORTER):
        """Report these metrics, which override the usual ones, and return the conditions."""
        for _ in range(max(1, seconds // step)):
            time = self.now.timestamp() + step
            text = f"{metrics}muster_time_seconds {time}\n{OWN}{base}"
            self.check(step, readings=parse_readings(text, (time, time + 1)))
        return self.items()

    def check(self, step: int = 10, **result: object) -> list[str]:
        self.now += timedelta(seconds=step)
        health = after_check(self.health, Check("id", self.now, **result), self.settings, "pc")
        self.health = Health.model_validate_json(health.model_dump_json(exclude_none=True))
        return self.items()

    def items(self) -> list[str]:
        found = self.health.findings(self.now)
        for each in (
            c for language in LANGUAGES for c in conditions(found, (), self.now, language)
        ):
            assert "{" not in each.text + each.remedy
            assert each.remedy
        return [each.text for each in conditions(found, (), self.now)]


@pytest.fixture
def pc(settings: Settings) -> SimulatedMachine:
    pc = SimulatedMachine(settings)
    assert [] == pc.run(mount())
    return pc


@pytest.mark.parametrize(
    ("fault", "text"),
    [
        (failed("a.service"), "a.service has failed"),
        (mount(ro=1), "filesystem /srv has become read-only"),
        ('node_filesystem_readonly{mountpoint="/"} 1\n', "filesystem / has become read-only"),
        ('muster_emergency_ro{mountpoint="/"} 1\n', "filesystem / has become read-only"),
        (mount_error("mountpoint timeout"), "filesystem /srv hangs or returns errors"),
        (fstab("missing"), "filesystem /srv is not mounted"),
        (mount(inodes=97), "filesystem /srv has used 97% of its inodes"),
        (f"{RAID}1\n", "RAID array md0 has lost 1 of its disks"),
        (LOW_MEMORY, "memory is 96% full"),
        (HOT, "temperature is high (91 °C)"),
        ("muster_dpkg_interrupted 1\n", "a package installation did not finish"),
        ('muster_tmpfs_percent{mountpoint="/run"} 99\n', "filesystem /run is 99% full"),
        (
            'muster_name_conflict{name="notes.local",address="10.0.0.7"} 1\n',
            "notes.local leads to another device (10.0.0.7), not to the application",
        ),
        (CONNTRACK, "80% of its conntrack table is in use"),
        (f"muster_time_seconds {SECONDS - 3 * HOUR}\n", "its clock is 3 hours behind"),
        ("node_textfile_scrape_error 1\n", "collectors of its node exporter fail: textfile"),
        (
            f"muster_package_lists_seconds {SECONDS - 8 * DAY}\n",
            "its package lists are over a week old, so updates go unnoticed",
        ),
        (
            'apt_autoremove_pending 0\nnode_textfile_mtime_seconds{file="/a/apt.prom"} 1\n',
            "its pending updates have not been counted for hours",
        ),
    ],
)
def test_a_fault_is_one_item_until_its_repair(pc: SimulatedMachine, fault: str, text: str):
    pc.health = pc.health.model_copy(update={"since": NOW - timedelta(days=9)})
    assert [text] == pc.run(fault)
    for _ in range(2):
        assert [text] == pc.check(error="timed out")
    if "textfile" not in text:  # Muster's script still answers when the exporter is dead
        own = "".join(e for e in fault.splitlines(keepends=True) if e.startswith("muster_"))
        assert text in pc.run(own, base="")
    assert [] == pc.run(mount(), 10)


@pytest.mark.parametrize(
    "metrics",
    [
        mount("/media/cd", 100, ro=1),
        mount(ro=1) + fstab("ro"),
        mount_error("permission denied"),
        f"{RAID}2\n",
        f"muster_container 1\nmuster_host_memory 1\n{LOW_MEMORY}{HOT}{CONNTRACK}{RAID}1\n",
        failed("prometheus-node-exporter-apt.service"),
        f"muster_package_lists_seconds {SECONDS - 30 * DAY}\nmuster_uptime_seconds 600\n",
        restarts(2),
    ],
)
def test_these_are_no_faults(pc: SimulatedMachine, metrics: str):
    assert [] == pc.run(metrics)
    assert 10 == pc.health.readings.disk_percent


def test_a_short_peak_or_a_shutdown_raises_nothing(pc: SimulatedMachine):
    assert [] == pc.run(LOW_MEMORY + HOT + failed("a.service"), 20)
    assert needs_readings(pc.health, pc.now)
    pc.now += timedelta(seconds=30)
    assert [] == pc.items(), "a late check confirms nothing"
    assert [] == pc.run()
    assert not needs_readings(pc.health, pc.now)
    pc.run(failed("a.service"), 10)
    plan = Downtime(kind="reboot", by="op", at=pc.now, until=pc.now + timedelta(hours=1))
    pc.health = pc.health.model_copy(update={"downtime": plan})
    refusal = Refusal(reason="port", detail="", since=pc.now)
    assert [[]] * 9 == [pc.check(error="refused", refusal=refusal) for _ in range(9)]


def test_a_full_filesystem_stays_open_when_it_turns_read_only_or_vanishes(pc: SimulatedMachine):
    full = "filesystem /srv is 96% full"
    assert [full] == pc.run(mount(used=96))
    assert ["filesystem /srv has become read-only", full] == pc.run(mount(used=96, ro=1))
    assert 96 == pc.health.readings.disk_percent
    assert ["filesystem /srv is not mounted, so /srv is read-only"] == pc.run()
    assert "disk_full" in {each.kind for each in pc.health.problems}
    assert [] == pc.run(seconds=DAY + 2 * HOUR, step=HOUR)


@pytest.mark.parametrize(("disk", "items"), [("sda", 1), ("sdb", 2)])
def test_a_failing_disk_explains_its_own_read_only_filesystem(pc, disk: str, items: int):
    readings = parse_readings(OWN + EXPORTER + mount(ro=1).replace("disk/srv", "sda2"))
    smart = (SmartDisk(device=disk, health="failing"),)
    found = pc.check(readings=readings.model_copy(update={"smart": smart}))
    assert (items, True) == (len(found), "read-only" in found[-1])


def test_a_dead_exporter_is_a_fault_unless_it_was_never_wanted(pc: SimulatedMachine):
    off = 'muster_exporter{state="disabled"} 1\n'
    assert pc.run(off, base="")[0].startswith("its node exporter does not answer")
    no_systemd = EXPORTER.replace("node_systemd", "x")
    assert ["collectors of its node exporter fail: systemd"] == pc.run(base=no_systemd)
    assert [] == pc.run(off.replace("disabled", "absent"), base="")
    assert [] == SimulatedMachine(pc.settings).run(off, base="")


def test_units_that_fail_with_a_full_disk_are_its_consequences(pc: SimulatedMachine):
    old, new = failed("old.service"), failed("new.service")
    pc.run(mount() + old, 120)
    full = mount("/var", used=100)
    assert [
        "filesystem /var is 100% full, so new.service has failed",
        "old.service has failed",
    ] == pc.run(full + mount() + old + new)
    new = mount("/var") + new
    assert [] == pc.run(mount() + new, 10), "it gets time to recover"
    assert ["new.service has failed"] == pc.run(mount() + new)


def test_a_full_data_disk_is_not_blamed_for_a_failed_unit(pc: SimulatedMachine):
    assert 2 == len(pc.run(mount(used=100) + failed("new.service")))


def test_a_unit_that_another_rule_explains_is_no_item_of_its_own(pc: SimulatedMachine):
    pc.run(failed("nomad.service"))
    causes = {cause for each in pc.health.problems for cause in each.causes}
    assert {"agent_down:pc:nomad"} == causes


@pytest.mark.parametrize("period", [2, 5, 60])
def test_a_restart_loop_lasts_until_the_next_restart_is_overdue(pc: SimulatedMachine, period: int):
    seen = [pc.run(restarts(second // period), 10) for second in range(10, 400, 10)]
    looping = seen[seen.index(["a.service keeps restarting"]) :]
    assert (True, True) == (all(looping), len(seen) - len(looping) <= 3 + period // 3)
    assert [] == pc.run(restarts(390 // period), max(10, 2 * period))


def test_three_restarts_at_boot_are_no_loop(pc: SimulatedMachine):
    assert [[]] * 6 == [pc.run(restarts(3), step=step, seconds=0) for step in (30, *[10] * 5)]


@pytest.mark.parametrize(
    ("used", "is_filling"),
    [
        (lambda hour: 62 + hour / 3, True),
        (lambda hour: 62 + hour / 20, False),
        (lambda hour: 62 + 4 * min(max(hour - 30, 0), 6), False),
        (lambda hour: 65 + hour % 24, False),
    ],
    ids=["steady", "slow", "download", "rotation"],
)
def test_only_steady_growth_predicts_a_full_disk(settings: Settings, used, is_filling: bool):
    pc = SimulatedMachine(settings)
    seen = {text for hour in range(60) for text in pc.run(mount(used=used(hour)), step=HOUR)}
    assert ({"filesystem /srv will be full within 3 days"} if is_filling else set()) == seen


def test_an_oom_kill_is_reported_for_an_hour(pc: SimulatedMachine):
    kill = f'muster_oom_kill_seconds{{process="llama-server"}} {pc.now.timestamp()}\n'
    assert ["ran out of memory, and the kernel killed llama-server"] == pc.run(kill)
    assert [] == pc.run(kill, step=HOUR)


def test_network_errors_count_when_they_go_on(pc: SimulatedMachine):
    def counted(errors: int, packets: int) -> list[str]:
        counters = {"errs": errors, "packets": packets}.items()
        name = 'node_network_receive_{}_total{{device="eth0"}} {}\n'
        return pc.run("".join(name.format(*each) for each in counters), 10)

    assert [[], [], []] == [counted(1, 10), counted(90, 100), counted(91, 9000)]
    assert [] == counted(191, 9900)
    assert ["10% of the packets on eth0 have errors"] == counted(291, 10_800)
    assert [] == counted(291, 20_000)


def test_the_owners_limits_apply_also_in_a_container(settings: Settings):
    pc = SimulatedMachine(settings, load=4, battery=20, memory_used=45, temperature=95)
    metrics = f"muster_host_memory 1\n{HOT}node_load1 {{}}\nnode_power_supply_capacity {{}}\n"
    assert ["memory is 50% full"] == pc.run(metrics.format(3.9, 21))
    assert [
        "its battery is at 20%; your limit is 20",
        "its load is 4.5; your limit is 4",
    ] == pc.run(metrics.format(4.5, 20))[1:]
    assert 3 == len(pc.run(metrics.format(3.9, 21)))
    pc.health = pc.health.model_copy(update={"limits": {}})
    assert [] == pc.run(metrics.format(9, 1).replace(HOT, ""), 10)


def test_a_slow_answer_is_no_wrong_clock():
    offsets = [
        parse_readings(f"muster_time_seconds {time}", (1000.5, 1030)).system.clock_offset
        for time in (980, 1000, 1029, 1050)
    ]
    assert [-20, 0, 0, 20] == offsets


def test_a_stopped_sshd_is_one_item(pc: SimulatedMachine):
    refusal = Refusal(reason="port", detail="refused", since=NOW, is_lasting=True)
    readings = parse_readings(OWN + EXPORTER + failed("ssh.service"))
    text = "its SSH server is not running"
    assert [[text]] * 4 == [pc.check(readings=readings, refusal=refusal) for _ in range(4)]
    assert "online" == pc.health.status


def test_a_machine_that_refuses_the_login_is_not_offline(pc: SimulatedMachine):
    def refuse(checks: int) -> list[list[str]]:
        refusal = Refusal(reason="key", detail="denied", since=pc.now + timedelta(seconds=10))
        return [pc.check(error="denied", refusal=refusal) for _ in range(checks)]

    assert [[], [], ["refuses Muster's SSH key"]] == refuse(3)
    assert "unknown" == pc.health.status
    assert ["offline"] == pc.check(error="timed out")
    assert [["offline"]] * 3 == refuse(3), "it may be booting"
    assert [] == pc.check()


@pytest.mark.parametrize(
    ("output", "reason"),
    [
        ("ssh: connect to host 10.0.0.2 port 22: Connection refused", "port"),
        ("root@10.0.0.2: Permission denied (publickey).", "key"),
        ("Host key verification failed.", "host_key"),
        ("This account is currently not available.", "account"),
        ("Connection closed by 10.0.0.2 port 22", "other"),
        ("Connection closed by UNKNOWN port 65535", None),
        ("ssh: connect to host 10.0.0.2 port 22: No route to host", None),
    ],
)
def test_only_an_answer_is_a_refusal(output: str, reason: str | None):
    error = connection_error(machine("pc"), output)
    assert (reason, output) == (reason_of(error), refusal_of(error, "other").detail)


def test_refused_logins_stay_below_the_limit_of_fail2ban():
    assert 2 + 600 // retry_seconds("key", bans_logins=True) < 5
    assert retry_seconds("key", bans_logins=False) < 60
    assert retry_seconds("host_key", bans_logins=True) < 60
