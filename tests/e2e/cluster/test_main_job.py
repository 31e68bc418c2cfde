"""Muster's main job in one command: a machine boots, calls home, and is configured."""

import json
import os
import re
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from subprocess import Popen
from typing import Any

import pytest

from fleet.base.processes.marked import HOME_MARK, end, marked
from fleet.home.settings import Settings
from fleet.machines.registry import provisionings
from lab.teardown import cleanup_leftovers
from runtime.opening import registry
from tests.support.command_line import run_muster
from tests.support.flows import playbook
from tests.support.homes import reused_home
from tests.support.installed import install_wheel
from tests.support.laboratory import require_laboratory
from tests.support.remains import interfaces, leftovers

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1500)]

CHECKOUTS = (sys.executable, "-P", "-m", "cli")
STATES = ("added", "call-home", "called-home", "submitted", "configuring", "ready")


@pytest.fixture
def clean_lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Settings]:
    require_laboratory()
    settings = reused_home(tmp_path_factory.getbasetemp() / "lab-home")
    yield settings
    cleanup_leftovers(settings)


@pytest.fixture
def start(clean_lab: Settings, tmp_path: Path) -> Iterator[Callable[[], tuple[Popen, Path]]]:
    """Starts `up --lab 1` to stay; gives its process and the file of its output."""
    started: list[Popen] = []

    def start_up() -> tuple[Popen, Path]:
        log = tmp_path / f"up-{len(started)}.log"
        with log.open("wb") as output:
            started.append(
                subprocess.Popen(
                    command(clean_lab), stdout=output, stderr=output, stdin=subprocess.DEVNULL
                )
            )
        return started[-1], log

    yield start_up
    for process in started:
        process.kill()
        process.wait()
    end(marked(HOME_MARK, str(clean_lab.home)), grace=5)


def command(settings: Settings, *arguments: str, program: Sequence[str] = CHECKOUTS) -> list[str]:
    return [
        *(*program, "up", "--lab", "1", *arguments),
        *("--home", str(settings.home)),
        *("--api-port", str(settings.api_port)),
        *("--prefect-port", str(settings.prefect_port)),
    ]


def wait_for(words: str, log: Path, process: Popen, *, timeout: float = 1200) -> None:
    """Wait until the output holds the words; fails with the output when `up` ends before."""
    deadline = time.monotonic() + timeout
    while words not in log.read_text():
        over = time.monotonic() > deadline or process.poll() is not None
        if over and words not in log.read_text():
            pytest.fail(f"waited for {words!r}, and `up` said:\n{log.read_text()}")
        time.sleep(0.2)


def check(
    settings: Settings, program: Sequence[str] = CHECKOUTS, folder: Path = Path("/")
) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        command(settings, "--check", program=program),
        capture_output=True,
        text=True,
        check=False,
        cwd=folder,
        timeout=1200,
    )


def muster(settings: Settings, *arguments: str) -> str:
    """The output of a command on this home, which must succeed."""
    result = run_muster(*arguments, MUSTER_HOME=str(settings.home))
    assert 0 == result.returncode, result.stderr
    return result.stdout + result.stderr


def use_playbook(patch: pytest.MonkeyPatch, folder: Path, *tasks: str) -> None:
    """Make a machine ready by these tasks alone; the roles have been run by the first test."""
    path = folder / "quick.yaml"
    path.write_text(playbook(*tasks), encoding="utf-8")
    patch.setenv("MUSTER_PLAYBOOK", str(path))


def ask(settings: Settings, *arguments: str) -> list[dict[str, Any]]:
    return json.loads(muster(settings, *arguments, "--json"))


def provisioning_states(settings: Settings) -> list[str]:
    with registry(settings) as opened, opened.read() as session:
        return [each.state for each in provisionings.listing(session)]


def test_one_command_makes_a_machine_ready_and_leaves_nothing(clean_lab: Settings, tmp_path: Path):
    """`up --lab 1 --check` ends with 0 once the machine is ready, from a wheel in an empty folder.
    Run again, from the checkout, it keeps its state.
    """
    empty = tmp_path / "empty"
    empty.mkdir()
    installed = install_wheel(tmp_path)
    before = interfaces()
    first = check(clean_lab, [str(installed)], empty)
    assert 0 == first.returncode, first.stdout + first.stderr
    assert [] == list(empty.iterdir())
    kinds = re.findall(r"^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d +[\d.]+ s +(\S+)", first.stdout, re.M)
    assert list(STATES) == [kind for kind in kinds if kind in STATES]
    assert f"http://127.0.0.1:{clean_lab.prefect_port}/runs/flow-run/" in first.stdout
    assert [] == leftovers(clean_lab)
    assert before == interfaces()
    assert [("lab-1", "ready")] == [
        (m["name"], m["state"]) for m in ask(clean_lab, "machine", "list")
    ]
    assert ["succeeded"] == provisioning_states(clean_lab)
    assert [] == ask(clean_lab, "todo", "list")

    second = check(clean_lab)
    assert 0 == second.returncode, second.stdout + second.stderr
    assert re.search(r"lab-1 is ready since .* and answers over SSH", second.stdout)
    assert ["succeeded"] == provisioning_states(clean_lab)
    assert [] == leftovers(clean_lab)
    assert before == interfaces()


def test_a_failed_run_is_read_and_retried_from_the_command_line(
    clean_lab: Settings,
    start: Callable[[], tuple[Popen, Path]],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
):
    """`up` stays after a failure; `runs logs` shows it, and `runs retry` heals it once mended."""
    cause = tmp_path / "cause"
    cause.touch()
    fails = f"""
name: Fail while there is cause
ansible.builtin.fail:
  msg: the cause is there
when: lookup('ansible.builtin.fileglob', '{cause}') | length > 0
"""
    use_playbook(monkeypatch, tmp_path, fails)
    process, log = start()
    wait_for("Everything runs.", log, process)
    assert "lab-1 is failed" in log.read_text()
    assert "the cause is there" in muster(clean_lab, "runs", "logs", "lab-1")
    assert 1 <= len(ask(clean_lab, "todo", "list"))

    cause.unlink()
    assert "The run has completed." in muster(clean_lab, "runs", "retry", "lab-1", "--yes")
    assert ["succeeded"] == provisioning_states(clean_lab)
    assert ["ready"] == [machine["state"] for machine in ask(clean_lab, "machine", "list")]
    process.send_signal(signal.SIGINT)
    assert 0 == process.wait(120)
    assert [] == ask(clean_lab, "todo", "list")
    assert [] == leftovers(clean_lab)


def test_after_a_crash_of_everything_the_next_up_recovers(
    clean_lab: Settings,
    start: Callable[[], tuple[Popen, Path]],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
):
    """kill -9 of `up` and its supervisor leaves processes and a machine; all of it is found."""
    use_playbook(monkeypatch, tmp_path)
    process, log = start()
    wait_for("booted lab-1 (", log, process)
    supervisor = int((clean_lab.home / "run" / "supervisord.pid").read_text())
    os.kill(supervisor, signal.SIGSTOP)
    process.kill()
    process.wait()
    os.kill(supervisor, signal.SIGKILL)
    assert [] != leftovers(clean_lab)
    result = check(clean_lab)
    assert 0 == result.returncode, result.stdout + result.stderr
    assert "Cleaned up what was left" in result.stdout
    assert [] == leftovers(clean_lab)


# The last test, because its failed run stays in Prefect.
def test_a_machine_that_fails_makes_the_check_fail(
    clean_lab: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    """The exit code is 1, and reason, failing task and the end of the log are printed."""
    fails = "name: Fail on purpose\nansible.builtin.fail:\n  msg: it had to be"
    use_playbook(monkeypatch, tmp_path, fails)
    result = check(clean_lab)
    assert 1 == result.returncode
    assert "lab-1 is failed" in result.stderr
    assert "Fail on purpose" in result.stderr
    assert ["failed"] == provisioning_states(clean_lab)
    assert 1 <= len(ask(clean_lab, "todo", "list"))
    assert [] == leftovers(clean_lab)
