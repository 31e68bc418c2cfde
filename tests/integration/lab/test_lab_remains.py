"""What laboratory machines leave: after a stop, a crash, a kill, a boot that failed."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from fleet.base.host.namespaces import namespace_path
from fleet.home.settings import Settings
from lab import machine, teardown
from lab.addresses import lab_names
from lab.machine_processes import find_processes
from lab.processes import is_alive, mark_process
from lab.provision import InjectedFile
from lab.proxy_process import ensure_proxy, find_proxy, stop_proxy
from lab.store import lab_folder, load_record, machine_folder
from standalone.base.errors import InvalidRequest, MusterError, SetupFailed
from standalone.base.polling import wait_until
from standalone.base.product import PRODUCT
from tests.support.laboratory import inside, laboratory, traces

pytestmark = pytest.mark.root

# Before systemd in the machine would give up the unit, which is after 90 s.
KILL_LIMIT = 60.0


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Settings]:
    """A laboratory of the test's own."""
    with laboratory(tmp_path / "home") as settings:
        yield settings


def test_stop_leaves_the_disk_and_nothing_else(lab: Settings) -> None:
    """Processes, mounts, namespaces and groups go; what the machine wrote stays."""
    ensure_proxy(lab)
    first = machine.boot(lab, "node-1")
    inside(lab, "node-1", "sh", "-c", "echo kept > /root/file")
    keys = inside(lab, "node-1", "cat", "/etc/ssh/ssh_host_ed25519_key.pub")
    boot_id = inside(lab, "node-1", "cat", "/proc/sys/kernel/random/boot_id")
    kinds = {trace.split()[0] for trace in traces(lab)}
    assert {"namespace", "group", "process"} <= kinds
    machine.stop(lab, "node-1")
    teardown.release_idle(lab)
    assert [] == traces(lab)
    second = machine.boot(lab, "node-1")
    assert first.address == second.address
    assert "kept" == inside(lab, "node-1", "cat", "/root/file")
    assert keys == inside(lab, "node-1", "cat", "/etc/ssh/ssh_host_ed25519_key.pub")
    assert boot_id != inside(lab, "node-1", "cat", "/proc/sys/kernel/random/boot_id")


def test_a_machine_that_hangs_in_its_shutdown_is_killed(lab: Settings) -> None:
    """After the deadline nothing of it is left, whatever it wanted to do."""
    unit = "[Service]\nExecStart=/bin/sleep infinity\nExecStop=/bin/sleep infinity\n"
    files = [InjectedFile("/etc/systemd/system/clings.service", unit.encode())]
    machine.boot(lab, "node-1", files)
    inside(lab, "node-1", "systemctl", "start", "clings.service")
    began = time.monotonic()
    machine.stop(lab, "node-1", timeout=2.0)
    assert 2.0 <= time.monotonic() - began < KILL_LIMIT
    teardown.cleanup_leftovers(lab)
    assert [] == traces(lab)


def test_a_reboot_inside_is_a_reboot(lab: Settings) -> None:
    """`reboot` in a machine brings it up again, with another boot id, and it can be stopped."""
    machine.boot(lab, "node-1")
    boot_id = inside(lab, "node-1", "cat", "/proc/sys/kernel/random/boot_id")
    before = machine.get_machine(lab, "node-1").leader_pid
    inside(lab, "node-1", "systemctl", "reboot")
    wait_until(
        lambda: machine.get_machine(lab, "node-1").leader_pid not in (None, before),
        what="another PID 1",
        timeout=60,
    )
    machine.wait_for_sshd(lab, load_record(lab, "node-1"), 60)
    assert boot_id != inside(lab, "node-1", "cat", "/proc/sys/kernel/random/boot_id")
    machine.stop(lab, "node-1")
    assert "stopped" == machine.get_machine(lab, "node-1").state


def test_a_crashed_machine_is_seen_and_boots_again(lab: Settings) -> None:
    """Killing PID 1 is a power cut: the state is stopped, the disk is there at the next boot."""
    machine.boot(lab, "node-1")
    inside(lab, "node-1", "sh", "-c", "echo kept > /root/file")
    machine.crash(lab, "node-1")
    assert "stopped" == machine.get_machine(lab, "node-1").state
    with pytest.raises(SetupFailed, match="is not running"):
        machine.crash(lab, "node-1")
    machine.boot(lab, "node-1")
    assert "kept" == inside(lab, "node-1", "cat", "/root/file")


@pytest.mark.parametrize("victim", ["supervisor", "nspawn", "both"])
def test_a_machine_without_its_keepers_is_found_and_ended(lab: Settings, victim: str) -> None:
    """Where the processes above PID 1 were killed, the machine still shows, stops, and leaves
    nothing."""
    machine.boot(lab, "node-1")
    found = find_processes(lab, load_record(lab, "node-1"))
    assert found.supervisor
    assert found.nspawn
    targets = {"supervisor": [found.supervisor], "nspawn": [found.nspawn]}
    for mark in targets.get(victim, [found.supervisor, found.nspawn]):
        os.kill(mark.pid, signal.SIGKILL)
        wait_until(lambda mark=mark: not is_alive(mark), what="the victim's end", timeout=30)
    assert machine.get_machine(lab, "node-1").leader_pid == (found.leader and found.leader.pid)
    machine.stop(lab, "node-1")
    teardown.cleanup_leftovers(lab)
    assert [] == traces(lab)


def test_what_a_killed_command_left_is_cleaned_up(lab: Settings) -> None:
    """Killed in the middle of a boot, a command leaves a machine that the next one removes."""
    script = (
        "from fleet.home.settings import load_settings\nfrom lab import machine, proxy_process\n"
        "proxy_process.ensure_proxy(load_settings())\nmachine.boot(load_settings(), 'node-1')\n"
        "machine.boot(load_settings(), 'node-2')\n"
    )
    environment = os.environ | lab.to_environment()
    with subprocess.Popen([sys.executable, "-c", script], cwd=PRODUCT, env=environment) as command:
        second = machine_folder(lab, "node-2") / "process.json"
        wait_until(second.exists, what="the second machine's start", timeout=90)
        command.kill()
    found = teardown.cleanup_leftovers(lab)
    assert {"machine node-1", "machine node-2", "proxy"} <= set(found)
    assert [] == traces(lab)
    assert () == teardown.cleanup_leftovers(lab)
    assert "running" == machine.boot(lab, "node-2").state


def test_a_machine_whose_record_is_gone_is_cleaned_up(lab: Settings) -> None:
    """A namespace with this home's name is emptied and removed without any file of ours."""
    machine.boot(lab, "node-1")
    (machine_folder(lab, "node-1") / "machine.json").unlink()
    teardown.cleanup_leftovers(lab)
    assert [] == traces(lab)


def test_a_mount_below_the_laboratory_is_taken_down(lab: Settings) -> None:
    """A file system that somebody mounted there does not outlive the laboratory."""
    folder = lab_folder(lab) / "node-1" / "root"
    folder.mkdir(parents=True)
    subprocess.run(["mount", "-t", "tmpfs", "tmpfs", str(folder)], check=True)
    assert teardown.cleanup_leftovers(lab) == (f"mount {folder}",)
    assert [] == traces(lab)


def test_a_stranger_with_a_recorded_pid_is_left_alone(lab: Settings) -> None:
    """A process that got the pid of one of ours is not killed in its place."""
    with subprocess.Popen(["sleep", "60"]) as stranger:
        mark = mark_process(stranger.pid)
        assert mark
        machine.boot(lab, "node-1")
        machine.crash(lab, "node-1")
        stale = mark.model_copy(update={"started": mark.started - 1})
        (machine_folder(lab, "node-1") / "process.json").write_text(stale.model_dump_json())
        teardown.cleanup_leftovers(lab)
        assert stranger.poll() is None
        stranger.kill()


def test_a_killed_proxy_is_started_again(lab: Settings) -> None:
    """`ensure_proxy` sees that nothing answers and starts another; a second call starts none."""
    ensure_proxy(lab)
    first = find_proxy(lab)
    ensure_proxy(lab)
    assert first == find_proxy(lab)
    assert first
    os.kill(first.process.pid, signal.SIGKILL)
    wait_until(lambda: not is_alive(first.process), what="the proxy's end", timeout=30)
    ensure_proxy(lab)
    assert find_proxy(lab) not in (None, first)
    stop_proxy(lab)
    assert find_proxy(lab) is None


def test_the_last_machine_takes_the_network_with_it_only_without_a_supervisor(
    lab: Settings,
) -> None:
    """A standalone proxy and the network go with the last machine, not before."""
    ensure_proxy(lab)
    for name in ("node-1", "node-2"):
        machine.boot(lab, name)
    for name, expected in (("node-1", True), ("node-2", False)):
        machine.destroy(lab, name)
        teardown.release_idle(lab)
        assert expected is namespace_path(lab_names(lab.home).netns).exists()
    assert [] == traces(lab)
    assert not (lab_folder(lab) / "node-1").exists()


@pytest.mark.parametrize(
    ("files", "units", "error"),
    [
        ([InjectedFile("/etc/../../escape", b"x")], [], InvalidRequest),
        ([InjectedFile("/etc/x", b"x", 0o77777)], [], InvalidRequest),
        ([], ["no-such-unit.service"], SetupFailed),
        ([InjectedFile("/etc/hostname/x", b"x")], [], SetupFailed),
        ([InjectedFile("/usr/lib/muster-lab/init", b"#!/bin/false\n", 0o755)], [], SetupFailed),
    ],
)
def test_a_boot_that_fails_says_why_and_leaves_nothing(
    lab: Settings, files: list[InjectedFile], units: list[str], error: type[MusterError]
) -> None:
    """A bad file, a bad unit or a machine that dies at once is a clear error and no remains."""
    with pytest.raises(error) as failure:
        machine.boot(lab, "node-1", files, units)
    assert failure.value.remedy
    teardown.cleanup_leftovers(lab)
    assert [] == traces(lab)
