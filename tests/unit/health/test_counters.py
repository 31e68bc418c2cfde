"""Rates come from two readings of one boot, and count each byte once."""

import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from agent_app.tools.query.question import parse_question
from agent_app.tools.query.wording import value_text
from cli.output import health_text
from fleet.health.machine_status import after_check
from fleet.home.settings import Settings
from fleet.machines.readings.check import Check
from fleet.machines.readings.records import Health, History, Sample
from fleet.machines.readings.table import Readings, parse_readings
from monitor.probe import SCRIPT

NOW = datetime.now(UTC)
UNKNOWN = (None,) * 5
DISKS = ("sda", "sda1", "nvme0n1", "nvme0n1p1", "mmcblk0p1", "md0", "dm-0", "loop0", "zram0")


def metrics(total: int, uptime: int, **ports: int) -> str:
    """Two cores, each a quarter busy. Every device has moved `total` bytes, and twice that back."""
    lines = [f"muster_uptime_seconds {uptime}"]
    for core in (0, 1):
        lines += [
            f'node_cpu_seconds_total{{cpu="{core}",mode="{mode}"}} {total * share}'
            for mode, share in (("user", 0.2), ("steal", 0.05), ("idle", 0.7), ("iowait", 0.05))
        ]
    ports = ports or {"eno1": total}
    lines += [f'muster_port{{device="{name}"}} 1' for name in ports]
    for name, count in (ports | {"lo": total, "br0": total}).items():
        lines.append(f'node_network_receive_bytes_total{{device="{name}"}} {count}')
        lines.append(f'node_network_transmit_bytes_total{{device="{name}"}} {2 * count:e}')
    for name in DISKS:
        lines.append(f'node_disk_read_bytes_total{{device="{name}"}} {total}')
        lines.append(f'node_disk_written_bytes_total{{device="{name}"}} {2 * total}')
    return "\n".join(lines)


@pytest.mark.parametrize(
    ("seconds", "second", "expected"),
    [
        pytest.param(30, metrics(6000, 130), (25, 100, 200, 200, 400), id="steady"),
        pytest.param(30, metrics(3000, 130), (None, 0, 0, 0, 0), id="quiet"),
        pytest.param(30, metrics(10, 130), UNKNOWN, id="reset"),
        pytest.param(30, metrics(9000, 20), UNKNOWN, id="rebooted and overtaken"),
        pytest.param(600, metrics(9000, 500), UNKNOWN, id="rebooted and up for longer"),
        pytest.param(3600, metrics(9000, 3700), UNKNOWN, id="not watched"),
        pytest.param(-30, metrics(6000, 130), UNKNOWN, id="clock set back"),
        pytest.param(0, metrics(6000, 130), UNKNOWN, id="at once"),
        pytest.param(30, "muster_uptime_seconds 130", UNKNOWN, id="no exporter"),
        pytest.param(
            30, metrics(6000, 130, eno1=6000, usb0=10**12), (25, 100, 200, 200, 400), id="new card"
        ),
        pytest.param(30, metrics(6000, 130, eno1=5), (25, None, None, 200, 400), id="card reset"),
    ],
)
def test_rates(settings: Settings, seconds: int, second: str, expected: tuple) -> None:
    health = after_check(Health(), Check("pc", NOW, parse_readings(metrics(3000, 100))), settings)
    assert health.readings.cpu_percent is None
    stored = Health.model_validate_json(health.model_dump_json(exclude_none=True))
    check = Check("pc", NOW + timedelta(seconds=seconds), parse_readings(second))
    found = after_check(stored, check, settings).readings
    network = found.network_in_rate, found.network_out_rate
    assert expected == (found.cpu_percent, *network, found.disk_read_rate, found.disk_write_rate)


@pytest.mark.parametrize(
    ("interfaces", "expected"),
    [
        (
            "eno1/device wlp2s0/device bond0/lower_eno1 vmbr0/bridge eno1.7/lower_eno1 vnet0/x",
            "eno1 wlp2s0",
        ),
        ("eth0/device lan1/device lan1/lower_eth0", "eth0"),
        ("eth0/x docker0/bridge tap0/tun_flags", "eth0"),
    ],
)
def test_the_probe_names_each_way_out_once(tmp_path: Path, interfaces: str, expected: str) -> None:
    for each in (*interfaces.split(), "lo/x"):
        path = tmp_path / "sys/class/net" / each
        path.mkdir(parents=True)
        path.with_name("type").write_text("772\n" if each == "lo/x" else "1\n")
    command = ["sh", "-c", f'. {SCRIPT} < /dev/null; ports "$0"', tmp_path]
    output = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    assert expected.split() == output.split('"')[1::2]


def test_load_and_rates_read_alike_in_the_chat_and_on_the_command_line() -> None:
    readings = Readings(at=NOW, load=14.03, network_in_rate=2500)
    history = History(
        machine="pc", step_seconds=3600, samples=(Sample(at=NOW, disk_read_rate=3e6),), energy=None
    )
    rows = health_text.facts(Health(readings=readings), history, NOW)
    assert ("14.03", "2.5 kB/s") == (rows["load"], rows["network in"])
    assert rows["disk read, 1 h"].endswith("3.0 MB/s to 3.0 MB/s")
    assert "2.5 kB/s" == value_text("network_in", 0.0025, NOW, "en")
    assert "6.3" == value_text("cpu_used", 630, NOW, "en")


@pytest.mark.parametrize(
    ("question", "attributes"),
    [
        ("what is the cpu usage of pc", ["cpu_usage"]),
        ("what is the network traffic of pc", ["network_in", "network_out"]),
        ("wie hoch ist die Schreibrate von pc", ["disk_write"]),
    ],
)
def test_people_can_ask_for_rates(question: str, attributes: list[str]) -> None:
    assert {"machine": "pc", "attributes": attributes} == parse_question(question, ["pc"])
