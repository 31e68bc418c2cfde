"""The task that writes /etc/timezone, on a folder of the test's own."""

import subprocess

import pytest
import yaml

from standalone.base.product import PRODUCT


def write(etc):
    (task,) = yaml.safe_load((PRODUCT / "roles/common/tasks/timezone_file.yml").read_text())
    script = task["ansible.builtin.shell"]["cmd"].replace("/etc/", f"{etc}/")
    return subprocess.check_output(["sh", "-c", script], text=True)


@pytest.mark.parametrize("before", ["nothing", "another zone", "Docker's directory"])
def test_etc_timezone_becomes_a_file_with_the_machines_zone(tmp_path, before):
    (tmp_path / "localtime").symlink_to("../usr/share/zoneinfo/Europe/Berlin")
    file = tmp_path / "timezone"
    if before == "another zone":
        file.write_text("Etc/UTC\n")
    elif before == "Docker's directory":
        file.mkdir()
    assert ["written\n", ""] == [write(tmp_path), write(tmp_path)]
    assert ("Europe/Berlin\n", 0o644) == (file.read_text(), file.stat().st_mode & 0o644)


def test_a_machine_without_a_zone_is_in_utc(tmp_path):
    write(tmp_path)
    assert "Etc/UTC\n" == (tmp_path / "timezone").read_text()


def test_a_directory_with_files_stays(tmp_path):
    (tmp_path / "timezone/data").mkdir(parents=True)
    assert "" == write(tmp_path)
    assert (tmp_path / "timezone/data").exists()
