"""What installing Debian packages does to the host beside them: no service runs, none is lost."""

import os
import signal
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest

from fleet.home.apt import packages
from standalone.base.errors import SetupFailed
from standalone.base.polling import wait_until
from standalone.base.product import PRODUCT


@pytest.fixture
def installed(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> set[str]:
    """The packages of a host on which apt-get and update-rc.d only note what they are told."""
    present: set[str] = set()
    told = tmp_path / "told"

    def run(*commands: Sequence[str]) -> None:
        for command in commands:
            with told.open("a") as stream:
                stream.write(" ".join(command) + "\n")
            if "install" in command:
                present.update({"nginx-common", "openssh-server"})

    monkeypatch.setattr(packages, "_run", run)
    monkeypatch.setattr(packages, "_POLICY", tmp_path / "policy-rc.d")
    monkeypatch.setattr(
        packages, "missing_packages", lambda wanted: tuple(w for w in wanted if w not in present)
    )
    return present


@pytest.mark.parametrize(
    ("before", "disabled"),
    [
        (set(), ["update-rc.d nginx disable", "update-rc.d ssh disable"]),
        ({"nginx-common"}, ["update-rc.d ssh disable"]),
        ({"nginx-common", "openssh-server"}, []),
    ],
)
def test_a_service_that_the_host_had_stays_enabled(
    installed: set[str], tmp_path: Path, before: set[str], disabled: list[str]
):
    """Only one that came along does not start at the next boot: a web server of the user's does."""
    installed.update(before)
    packages.install_here(["nginx-light"])
    told = (tmp_path / "told").read_text().splitlines()
    assert disabled == [line for line in told if line.startswith("update-rc.d")]


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGKILL])
def test_an_installation_that_was_begun_comes_to_its_end(tmp_path: Path, number: int):
    """Who waits for it may be ended at any moment: dpkg is not broken off."""
    begun, wait, ended = (tmp_path / name for name in ("begun", "wait", "ended"))
    os.mkfifo(wait)
    script = f"touch '{begun}'; read line < '{wait}'; touch '{ended}'"
    code = "import sys, fleet.home.apt.packages as p; p.run_to_its_end(['sh', '-c', sys.argv[1]])"
    with subprocess.Popen(
        [sys.executable, "-c", code, script], cwd=PRODUCT, stderr=subprocess.DEVNULL
    ) as waiting:
        wait_until(begun.exists, what="its beginning", timeout=30)
        waiting.send_signal(number)
    assert not ended.exists()
    wait.write_text("go on\n")
    wait_until(ended.exists, what="its end", timeout=30)


def test_a_failed_installation_is_told(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """By whichever process it ran."""
    (tmp_path / "apt-get").write_text("#!/bin/sh\necho 'E: no such package' >&2\nexit 100\n")
    (tmp_path / "apt-get").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}{os.pathsep}{os.environ['PATH']}")
    with pytest.raises(SetupFailed) as told:
        packages.install_packages(["x"])
    assert told.value.detail


def test_no_service_starts_meanwhile(tmp_path: Path):
    """Debian's packages ask the policy, which goes when they are installed."""
    policy = tmp_path / "policy-rc.d"
    with packages._no_service_starts(policy):
        assert 101 == subprocess.run([policy, "nginx.service", "start"], check=False).returncode
    assert not policy.exists()


def test_a_policy_of_the_hosts_own_is_left(tmp_path: Path):
    """One that a killed Muster left behind is replaced, and goes."""
    policy = tmp_path / "policy-rc.d"
    policy.write_text("#!/bin/sh\nexit 101\n")
    with packages._no_service_starts(policy):
        assert "exit 101" in policy.read_text()
    assert policy.exists()
    policy.write_text(packages._NO_STARTS.format(pid=1))
    with packages._no_service_starts(policy):
        assert f"/proc/{os.getpid()}" in policy.read_text()
    assert not policy.exists()
