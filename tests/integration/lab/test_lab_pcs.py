"""Real PCs of the laboratory: switched on, looked at, killed, and cleaned up after."""

import json
import os
import signal
from collections.abc import Iterator
from pathlib import Path

import psutil
import pytest
from typer.testing import CliRunner

from cli.commands.lab import app
from fleet.home.settings import Settings
from lab import accelerator, network, pc, pxe, teardown
from lab.addresses import lab_names
from lab.packages import HOST_PACKAGES, PC_PACKAGES
from lab.pc_store import NewDisk, load_pc
from lab.processes import ProcessMark, executable, is_alive
from runtime.packages import ensure_packages
from runtime.terminal.progress import Reporter
from standalone.base.errors import InvalidRequest, SetupFailed, UnknownMachine
from standalone.base.polling import wait_until

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]

SAYS_SECONDS = 480.0
MIB = 1024**2


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Settings]:
    """Settings of a laboratory of the test's own, taken down afterwards."""
    if os.geteuid() != 0:
        pytest.skip("the laboratory needs root")
    ensure_packages((*HOST_PACKAGES, *PC_PACKAGES), Reporter())
    settings = Settings(home=tmp_path / "home", lab_accelerator="tcg")
    yield pxe.pc_settings(settings)
    teardown.cleanup_leftovers(settings)


def make(settings: Settings, name: str = "pc-1") -> None:
    pc.create(settings, name, disks=[NewDisk(serial="ONE", size=16 * MIB)], memory_mib=256)


def ours(settings: Settings) -> tuple[ProcessMark, ...]:
    """Every process in the laboratory's namespace."""
    return network.processes_in(lab_names(settings.home).netns)


def test_code_runs_under_the_accelerator_that_is_chosen(lab: Settings) -> None:
    """Emulation always does; what is found without a setting is one of the two."""
    assert accelerator.runs_code("tcg")
    assert "tcg" == accelerator.find_accelerator(lab)
    found = accelerator.find_accelerator(lab.model_copy(update={"lab_accelerator": "auto"}))
    assert found in {"kvm", "tcg"}


def test_a_pc_asks_for_its_boot_script_and_shows_its_screen(lab: Settings) -> None:
    """With no API behind nginx it is told to boot its own disk. It gets any free address, as in
    networks without reservations, and keeps it from its firmware to iPXE.
    """
    lab = lab.model_copy(update={"lab_reservations": False})
    make(lab)
    pxe.ensure_running(lab)
    booted = pc.power_on(lab, "pc-1")
    assert ("running", "bios") == (booted.state, booted.firmware)
    wait_until(
        lambda: "Muster does not answer: booting the local disk" in pc.serial_output(lab, "pc-1"),
        what="the PC's boot script",
        timeout=SAYS_SECONDS,
    )
    [leased] = pc.list_all(lab)
    assert f"net0: {leased.address}/" in pc.serial_output(lab, "pc-1")
    assert 1 == len((lab.home / "pxe" / "leases").read_text().splitlines())
    picture = lab.home / "screen.png"
    pc.save_screen(lab, "pc-1", picture)
    assert picture.read_bytes().startswith(b"\x89PNG\r\n")


def test_a_pc_is_switched_off_and_keeps_its_disk(lab: Settings) -> None:
    """What is off cannot be reset, is off twice as well as once, and goes with `destroy`."""
    make(lab)
    pc.power_on(lab, "pc-1")
    assert pc.power_on(lab, "pc-1") == pc.describe(lab, load_pc(lab, "pc-1"))
    pc.reset(lab, "pc-1")
    pc.cut_power(lab, "pc-1")
    pc.cut_power(lab, "pc-1")
    [off] = pc.list_all(lab)
    assert ("stopped", None) == (off.state, off.leader_pid)
    with pytest.raises(SetupFailed, match=r"QEMU in .* is unreachable"):
        pc.reset(lab, "pc-1")
    assert (lab.home / "lab/pc-1/disk0.qcow2").exists()
    pc.destroy(lab, "pc-1")
    assert not (lab.home / "lab/pc-1").exists()
    with pytest.raises(UnknownMachine):
        pc.power_on(lab, "pc-1")


def test_a_name_is_given_once(lab: Settings) -> None:
    """A second PC of the same name would be given the first one's disk."""
    make(lab)
    with pytest.raises(InvalidRequest, match="already"):
        make(lab)


def test_nothing_is_left_after_a_crash(lab: Settings) -> None:
    """Whatever is killed, also of a PC whose folder is gone, the next clean-up ends the rest."""
    make(lab)
    pxe.ensure_running(lab)
    pc.power_on(lab, "pc-1")
    running = ours(lab)
    assert {"dnsmasq", "nginx", "qemu-system-x86_64"} == {executable(mark) for mark in running}
    masters = [mark for mark in pxe.find_services(lab) if psutil.Process(mark.pid).children()]
    for mark in masters:
        os.kill(mark.pid, signal.SIGKILL)
    (lab.home / "lab/pc-1/pc.json").unlink()
    found = teardown.cleanup_leftovers(lab)
    assert any("QEMU" in what for what in found)
    assert not [mark for mark in running if is_alive(mark)]
    assert () == network.namespaces_of(lab_names(lab.home))
    assert () == teardown.cleanup_leftovers(lab)


def test_a_killed_pc_is_off_and_can_be_switched_on_again(lab: Settings) -> None:
    """QEMU's death is a power cut: the PC starts anew from the same disk."""
    make(lab)
    first = pc.power_on(lab, "pc-1")
    assert first.leader_pid is not None
    os.kill(first.leader_pid, signal.SIGKILL)
    wait_until(lambda: pc.list_all(lab)[0].state == "stopped", what="the PC to be off", timeout=20)
    again = pc.power_on(lab, "pc-1")
    assert "running" == again.state
    assert first.leader_pid != again.leader_pid


def test_pcs_show_in_the_list_and_say_what_they_said(
    lab: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`lab list` has PCs beside machines; `lab screen` prints or saves what they show."""
    monkeypatch.setenv("MUSTER_HOME", str(lab.home))
    make(lab)
    pc.power_on(lab, "pc-1")
    [listed] = json.loads(run("list", "--json"))
    assert ("pc-1", "pc", "running") == (listed["name"], listed["kind"], listed["state"])
    wait_until(lambda: "SeaBIOS" in run("screen", "pc-1"), what="SeaBIOS's line", timeout=60)
    run("screen", "pc-1", "--save", str(lab.home / "screen.png"))
    assert (lab.home / "screen.png").exists()
    run("destroy", "pc-1")
    assert [] == json.loads(run("list", "--json"))


def run(*arguments: str) -> str:
    result = CliRunner().invoke(app, arguments, catch_exceptions=False)
    assert 0 == result.exit_code, result.output
    return result.stdout
