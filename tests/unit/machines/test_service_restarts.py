"""A restarted service must stay up. The shell is real; systemctl and sleep are fakes."""

import shutil
import subprocess
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from catalogue.machines.services import restart_service
from catalogue.operation import finish
from fleet.health.machine_status import after_check
from fleet.machines.operations.results import MachineResult
from fleet.machines.readings.check import Check
from fleet.machines.readings.records import Health
from fleet.machines.readings.table import Readings

NOW = datetime(2026, 12, 1, 12, tzinfo=UTC)
FAKE_SLEEP = "read -r age <age; echo $((age + $1)) >age"
FAKE_SYSTEMCTL = """read -r age <age; read -r life <life
case $1 in
    restart) echo 0 >age ;;
    show) case $* in *--value*InvocationID*) echo a; exit ;; *--value*) exit ;; esac
        [ "$age" -lt "$life" ] && set -- active running || set -- failed failed
        printf '%s\\n' Id=web.service LoadState=loaded ActiveState=$1 SubState=$2 InvocationID=a \\
            ExecMainStartTimestampMonotonic=0 ExecMainExitTimestampMonotonic=${life}000000 ;;
esac"""


@pytest.mark.parametrize(
    ("age", "life", "said"),
    [
        (0, 8, "web does not run: it has failed."),
        (8, 8, "it has failed. Restarting it did not help."),
        (45, 45, "it has failed. Restarting it did not help."),
        (0, 999, "web has restarted on a."),
        (999, 999, "web has restarted on a."),
    ],
)
def test_a_restart_succeeds_only_if_the_service_stays_up(tmp_path, age, life, said):
    for name, text in {"sleep": FAKE_SLEEP, "systemctl": FAKE_SYSTEMCTL, "journalctl": ""}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / name).chmod(0o755)
    for name in "sh", "sed", "grep":
        (tmp_path / name).symlink_to(shutil.which(name) or name)
    (tmp_path / "age").write_text(f"{age}\n")
    (tmp_path / "life").write_text(f"{life}\n")

    def run(argv, **_):
        where = {"cwd": tmp_path, "env": {"PATH": str(tmp_path)}}
        return subprocess.run(argv, capture_output=True, text=True, check=True, **where)

    shell = SimpleNamespace(run=run, output=lambda argv, **_: run(argv).stdout)
    actor = Mock(shell=shell, step=lambda name, call, **_: call(), machine=Mock(health=Health()))
    actor.result = lambda outcome, status="ok", **more: MachineResult(
        machine="a", outcome=outcome, status=status, **more
    )
    next(steps := restart_service.steps(shell, service="web"))
    assert said in finish(steps, actor).sentence()
    assert (age >= life) == actor.run.records.record_unit_restart.called


@pytest.mark.parametrize(
    ("minutes_ago", "said"),
    [(10, "has failed again; restarting it did not help"), (120, "has failed")],
)
def test_a_second_failure_offers_no_second_restart(settings, minutes_ago, said):
    health = Health(restarted_units={"web.service": NOW - timedelta(minutes=minutes_ago)})
    for at in NOW, NOW + timedelta(seconds=30):
        readings = Readings(at=at, failed_units=("web.service",))
        health = after_check(health, Check(machine_id="a", at=at, readings=readings), settings, "a")
    [found] = (each for each in health.findings(NOW) if each.kind == "unit_failed")
    assert (f"web.service {said}", "again" in said) == (found.message("en"), found.fix is None)
