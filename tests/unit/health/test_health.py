"""Readings from the exporter's metrics, the rules for a status, and the settings of both."""

import random
from datetime import UTC, datetime, timedelta

import pytest
from prometheus_client.parser import text_string_to_metric_families

from fleet.health.machine_status import after_check
from fleet.home.settings import Settings, load_settings
from fleet.machines.readings.check import Check
from fleet.machines.readings.exporter import Filesystem, Metrics
from fleet.machines.readings.records import Downtime, Health
from fleet.machines.readings.smart import SmartDisk
from fleet.machines.readings.table import Readings, parse_readings
from standalone.base.errors import SetupFailed

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
METRICS = """\
node_load1 0.5
node_load15 9
node_memory_MemTotal_bytes 4e+09
node_memory_MemAvailable_bytes 1e+09
node_hwmon_temp_celsius{sensor="temp1"} 61
node_hwmon_temp_celsius{sensor="unconnected"} 127
node_power_supply_capacity{power_supply="BAT0"} 0
node_systemd_version{version="257"} 257
node_systemd_unit_state{name="a.service",state="failed",type="simple"} 1
node_systemd_unit_state{name="b.service",state="failed",type="simple"} 0
node_logind_sessions{class="user",remote="true",seat="",type="tty"} 3
node_logind_sessions{class="greeter",remote="false",seat="seat0",type="x11"} 1
node_logind_sessions{class="user",remote="false",seat="seat0",type="x11"} 1
node_os_info{pretty_name="Debian\x1b13"} 1
muster_terminals 0
muster_auto_reboot{time="4:00"} 1
apt_autoremove_pending 0
apt_upgrades_pending{origin="a"} 2
apt_upgrades_pending{origin="b"} 3
""" + "".join(
    f'node_filesystem_{name}_bytes{{device="/dev/sda1",mountpoint="{mount}"}} {value}\n'
    for mount in ("/bound/again", "/")
    for name, value in (("size", 105), ("free", 15), ("avail", 10))
)


def test_metrics_become_readings():
    assert parse_readings(METRICS) == Readings(
        load=0.5,
        memory_bytes=4 * 10**9,
        memory_percent=75,
        disk_percent=90,
        filesystems=(
            Filesystem(
                mount="/", size_bytes=105, free_bytes=10, used_percent=90, device="/dev/sda1"
            ),
        ),
        temperature_celsius=61,
        battery_percent=0,
        os="Debian 13",
        pending_updates=5,
        held_updates=0,
        failed_units=("a.service",),
        users=1,
        auto_reboot_at="04:00",
    )


@pytest.mark.parametrize(("given", "read"), [("now", "now"), ("23:05", "23:05"), ("soon", None)])
def test_the_reboot_time_is_a_time_of_day_or_now(given: str, read: str | None):
    assert read == parse_readings(f'muster_auto_reboot{{time="{given}"}} 1').auto_reboot_at


@pytest.mark.parametrize(
    "text", ["", "Welcome!", "node_load1 NaN", "muster_cores +Inf", "muster_cores "]
)
def test_missing_readings_are_unknown(text: str):
    assert {None} == set(parse_readings(text).model_dump().values())


@pytest.mark.parametrize(
    "line",
    [
        r'a{b="x\\x2dy",c="\"1\", d=\"2\"} 3\n"} 1.5e+09',
        'a{b="",c="ä"} 0 1700000000',
        "a   12",
        "a 1e-05",
    ],
)
def test_samples_are_read_as_prometheus_reads_them(line: str):
    [family] = text_string_to_metric_families(line)
    assert [(s.labels, s.value) for s in family.samples] == list(Metrics(line).samples("a"))


def test_damaged_metrics_always_give_storable_readings():
    chance = random.Random(1)
    for _ in range(300):
        text = list(METRICS)
        for _ in range(30):
            text[chance.randrange(len(text))] = chance.choice([*'{}",=\\ \n#-\0', "", "9" * 400])
        readings = parse_readings("".join(text))
        assert readings == Readings.model_validate_json(readings.model_dump_json())
        assert 0 <= (readings.disk_percent or 0) <= 100


@pytest.mark.parametrize(
    ("disk", "enabled", "healthy", "expected"),
    [
        ("sda", 1, 1, "passed"),
        ("sda", 1, 0, "failing"),
        ("sda", 0, 0, "unknown"),
        ("nvme0", 0, 0, "failing"),
    ],
)
def test_a_disk_without_smart_is_not_failing(disk: str, enabled: int, healthy: int, expected: str):
    values = {"active": 1, "smart_enabled": enabled, "smart_healthy": healthy}
    text = "\n".join(f'smartmon_device_{k}{{disk="/dev/{disk}"}} {v}' for k, v in values.items())
    assert (SmartDisk(device=disk, health=expected),) == parse_readings(text).smart


@pytest.mark.parametrize(
    ("planned", "checks", "expected"),
    [
        (None, "+--", "online"),
        (None, "+---", "offline"),
        (None, "+--+--", "online"),
        (None, "+---+", "online"),
        (None, "-", "unknown"),
        (None, "+........", "unknown"),
        (None, "+-........-", "unknown"),
        (None, "+---........-", "offline"),
        ("reboot", "+----", "off"),
        ("reboot", "+--------", "offline"),
        ("off", "++--------", "off"),
        ("asleep", "+-+---", "offline"),
        ("off", "++++++++---", "offline"),
    ],
)
def test_status(settings: Settings, planned: str | None, checks: str, expected: str):
    """Each sign is ten seconds: + an answer, - none, and . no check. The plan is for a minute."""
    until = NOW + timedelta(minutes=1)
    health = Health(downtime=planned and Downtime(kind=planned, by="op", at=NOW, until=until))
    for number, sign in enumerate(checks):
        at = NOW + timedelta(seconds=10 * number)
        if sign != ".":
            check = Check("id", at, error="timed out" if sign == "-" else None)
            health = after_check(health, check, settings)
    assert expected == health.as_of(at).status


def problems(settings: Settings, *series: Readings) -> list[int]:
    health = Health(last_seen=NOW)
    return [
        len((health := after_check(health, Check("id", NOW, r), settings)).problems) for r in series
    ]


def test_a_disk_at_the_limit_does_not_flap(settings: Settings):
    at89, at90, at87 = (
        Readings(filesystems=[Filesystem(mount="/", size_bytes=1, free_bytes=0, used_percent=used)])
        for used in (89, 90, 87)
    )
    assert [0, 1, 1, 1, 0] == problems(settings, at89, at90, at89, Readings(), at87)


def test_a_failing_disk_does_not_recover_by_sleeping(settings: Settings):
    failing, asleep, passed = (
        Readings(smart=[SmartDisk(device="sda", health=health)])
        for health in ("failing", "unknown", "passed")
    )
    assert [1, 1, 1, 0] == problems(settings, failing, asleep, Readings(), passed)


@pytest.mark.parametrize("urls", [["a://s3cret?to=x,y", "b://z"], "a://s3cret?to=x,y, b://z"])
def test_secret_lists_reach_child_processes(urls: object, monkeypatch: pytest.MonkeyPatch):
    given = load_settings(notify_urls=urls, wake_commands=["PC-1 = plug 'a=1,s3cret'", "pc-2=b"])
    assert "s3cret" not in repr(given)
    for name, value in given.to_environment().items():
        monkeypatch.setenv(name, value)
    child = load_settings()
    assert "a://s3cret?to=x,y\nb://z" == child.notify_urls.get_secret_value()
    assert ["plug 'a=1,s3cret'", "b", None] == [child.wake_command(f"pc-{n}") for n in (1, 2, 3)]


@pytest.mark.parametrize("name", ["notify_urls", "wake_commands"])
def test_an_invalid_secret_is_refused_without_its_value(name: str):
    with pytest.raises(SetupFailed, match="must be a list of") as refused:
        load_settings(**{name: ["s3cret"]})
    assert "s3cret" not in str(refused.value)


def test_the_time_zone_ignores_case():
    assert "Europe/Berlin" == load_settings(time_zone="europe/berlin").zone.key
