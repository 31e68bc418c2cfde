"""Which Nomad apt chooses with the pin that the roles write."""

import subprocess
from pathlib import Path

import pytest
import yaml
from jinja2 import StrictUndefined, Template

from runtime.lab_access import VERSIONS
from standalone.base.product import PRODUCT

ROLES = PRODUCT / "roles"
SERIES = yaml.safe_load((ROLES / "nomad/vars/main.yml").read_text())["__nomad_tested_series"]


def test_the_default_series_is_the_one_that_the_tests_run() -> None:
    assert VERSIONS["nomad"].rpartition(".")[0] == SERIES
    tasks = yaml.safe_load((ROLES / "nomad/tasks/main.yml").read_text())
    given = [task.get("vars", {}).get("hashicorp_default_series") for task in tasks]
    assert "{{ __nomad_tested_series }}" in given


def test_a_new_cluster_gets_no_consul_that_nobody_has_looked_at() -> None:
    tasks = yaml.safe_load((ROLES / "consul/tasks/main.yml").read_text())
    assert "2.0" in [task.get("vars", {}).get("hashicorp_default_series") for task in tasks]


@pytest.mark.parametrize(
    ("offered", "series", "pin", "expected"),
    [
        ("1.9.7 1.11.3 1.11.10 1.110.0 1.12.0 2.0.5", "1.11", "", "1.11.10-1"),
        ("1.9.7 1.10.5 2.0.5", "1.11", "", "1.10.5-1"),
        ("1.11.3 2.0.5 2.1.0", "2.0", "", "2.0.5-1"),
        ("2.0.5", "1.11", "", "(none)"),
        ("1.11.3 2.0.4 2.0.5", "1.11", "2.0.4", "2.0.4-1"),
        ("1.9.7 1.11.3", "1.11", "1.9.7", "1.9.7-1"),
        ("1.11.3 2.0.5", "", "", "2.0.5-1"),
    ],
)
def test_only_a_wanted_or_recorded_version_is_newer_than_the_series(
    tmp_path: Path, offered: str, series: str, pin: str, expected: str
) -> None:
    text = (ROLES / "hashicorp/templates/preferences.j2").read_text()
    preferences = Template(text, trim_blocks=True, undefined=StrictUndefined).render(
        {"hashicorp_program": "nomad", "hashicorp_default_series": series, "__hashicorp_pin": pin}
    )
    (tmp_path / "preferences").write_text(f"{preferences}\n")
    (tmp_path / "Packages").write_text(
        "".join(f"Package: nomad\nVersion: {v}-1\nArchitecture: all\n\n" for v in offered.split())
    )
    folders = [f"--option=Dir::{name}={tmp_path}" for name in ("Etc", "State", "Cache")]
    command = ["apt-cache", *folders, "--option=Dir::State::status=/dev/null"]
    command += [f"--with-source={tmp_path / 'Packages'}", "policy", "nomad"]
    policy = subprocess.run(
        command, env={"PATH": "/usr/bin"}, capture_output=True, text=True, check=True
    )
    assert f"Candidate: {expected}\n" in policy.stdout
