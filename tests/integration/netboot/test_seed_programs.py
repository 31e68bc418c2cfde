"""The seed as programs of Debian read it: the installer's shell, and cpio."""

import stat
import subprocess
from pathlib import Path

import pytest

from netboot.seed.cpio import CpioFile, write_cpio
from netboot.seed.overlay import install_files
from netboot.seed.values import DiskSelector, ReportValues
from tests.support.seed import CERTIFICATE, REPORT, seed_values


@pytest.mark.parametrize(
    "selector",
    [
        DiskSelector("serial", 'it\'s $(reboot) `x` "y" \\'),
        DiskSelector("id", "wwn-0x5000c500a1b2c3d4"),
        DiskSelector("smallest"),
    ],
)
def test_every_script_is_one_for_the_installers_shell(selector: DiskSelector) -> None:
    """busybox's ash reads each to its end, whatever a serial holds."""
    report = ReportValues(REPORT.report_url, REPORT.report_token, CERTIFICATE)
    for file in install_files(seed_values(disk=selector, report=report)):
        if file.mode & 0o100:
            check = subprocess.run(
                ["busybox", "sh", "-n"],
                input=file.content,
                capture_output=True,
                timeout=30,
                check=False,
            )
            assert (0, b"") == (check.returncode, check.stderr), file.path


def test_the_archive_unpacks_as_it_was_written(tmp_path: Path) -> None:
    """busybox's shell has no cpio; Debian's own reads ours."""
    files = [CpioFile("/muster/a", b"one", 0o600), CpioFile("/muster/deep/b.sh", b"two\n", 0o755)]
    archive = write_cpio(files, {"/muster": 0o700})
    subprocess.run(["cpio", "-id", "--quiet"], input=archive, cwd=tmp_path, check=True, timeout=30)
    found = {
        str(path.relative_to(tmp_path)): stat.S_IMODE(path.stat().st_mode)
        for path in tmp_path.rglob("*")
    }
    expected = {"muster": 0o700, "muster/a": 0o600, "muster/deep": 0o755, "muster/deep/b.sh": 0o755}
    assert expected == found
    assert b"two\n" == (tmp_path / "muster/deep/b.sh").read_bytes()
