"""The laboratory's PCs: QEMU on the bridge, booting from the network first, then from disk.

A PC runs in the background until it powers off, until `cut_power`, or until the laboratory stops.
Its disks and its serial log are kept; only `destroy` removes them.
"""

import os
import re
import shutil
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Literal

import psutil

from fleet.base.host.namespaces import namespace_path
from fleet.home.settings import Settings
from fleet.machines import qmp
from lab import network
from lab.accelerator import cpu_for, find_accelerator
from lab.addresses import LabNames, lab_names, lab_subnet
from lab.packages import PC_PACKAGES, require_host
from lab.pc_store import NewDisk, PcRecord, create_pc, list_pcs, load_pc
from lab.processes import (
    ProcessMark,
    executable,
    is_alive,
    kill_and_wait,
    mark_process,
    start_failed,
)
from lab.pxe import leased_address, reserve
from lab.qemu import (
    CLEARED_MIB,
    PROGRAM,
    SECURE_OVMF,
    DiskSpec,
    Firmware,
    PcSpec,
    find_ovmf,
    qemu_command,
)
from lab.store import lab_lock, machine_folder, machine_lock
from standalone.base.errors import DeadlineExceeded, SetupFailed
from standalone.base.polling import wait_until

MEMORY_MIB = 1024
DEFAULT_DISK = "LABDISK1"
_START_TIMEOUT = 60.0
_END_TIMEOUT = 20.0
# Control sequences of terminals: colours, positions, modes.
_CONTROL = re.compile(r"\x1b(?:\[[0-9;?=]*[A-Za-z]|[()][0-9A-B]|.)")


@dataclass(frozen=True)
class LabPc:
    """A PC's present state; `leader_pid` is the pid of its QEMU while it is on."""

    name: str
    state: Literal["running", "stopped"]
    firmware: Firmware
    address: str
    mac: str
    leader_pid: int | None
    netns: str
    kind: Literal["pc"] = "pc"


def create(
    settings: Settings,
    name: str,
    *,
    firmware: Firmware = "bios",
    disks: Sequence[NewDisk] = (NewDisk(serial=DEFAULT_DISK),),
    memory_mib: int = MEMORY_MIB,
    secure_boot: bool = False,
    stick: Path | None = None,
) -> PcRecord:
    """Make a PC that is off. `secure_boot` implies UEFI; `stick` is the image of a USB stick in it.

    Raises InvalidRequest if the name is taken; also SetupFailed.
    """
    require_host(PC_PACKAGES)
    with lab_lock(settings):
        record = create_pc(
            settings,
            name,
            firmware="uefi" if secure_boot else firmware,
            disks=disks,
            memory_mib=memory_mib,
            secure_boot=secure_boot,
            stick=stick,
        )
    if settings.lab_reservations:
        reserve(settings, record)
    return record


def power_on(settings: Settings, name: str, *, clock: datetime | None = None) -> LabPc:
    """Switch a PC on, unless it is on already. It boots from the network first.

    `clock` is the time of its battery-backed clock (UTC); the host's time if left out. Raises
    UnknownMachine, and SetupFailed with QEMU's output.
    """
    require_host(PC_PACKAGES)
    record = load_pc(settings, name)
    with machine_lock(settings, name):
        if find_qemu(settings, record) is None:
            _start(settings, record, clock)
    return describe(settings, record)


def cut_power(settings: Settings, name: str) -> None:
    """Cut a PC's power. Does nothing if it is off. Raises UnknownMachine."""
    record = load_pc(settings, name)
    with machine_lock(settings, name):
        clear_remains(settings, record)


def reset(settings: Settings, name: str) -> None:
    """Press a PC's reset button. Raises UnknownMachine, SetupFailed if it is off."""
    qmp.execute(_folder(settings, name), "system_reset")


def shut_down(settings: Settings, name: str, timeout: float = 30.0) -> None:
    """Press a PC's power button, and cut its power if it is still on after `timeout` seconds.

    Systems that ignore the button always take the whole time. Does nothing if the PC is off.
    """
    record = load_pc(settings, name)
    if find_qemu(settings, record) is None:
        return
    qmp.execute(_folder(settings, name), "system_powerdown")
    try:
        wait_until(
            lambda: find_qemu(settings, record) is None, what=f"{name} to end", timeout=timeout
        )
    except DeadlineExceeded:
        cut_power(settings, name)


def save_screen(settings: Settings, name: str, target: Path) -> None:
    """Save a PNG picture of a PC's screen. Raises UnknownMachine, SetupFailed if it is off."""
    qmp.execute(
        _folder(settings, name), "screendump", filename=str(target.absolute()), format="png"
    )


def serial_output(settings: Settings, name: str) -> str:
    """The output of a PC's serial port since it was made. Raises UnknownMachine."""
    log = _folder(settings, name) / "serial.log"
    return log.read_text(errors="replace") if log.exists() else ""


def last_lines(output: str, count: int) -> list[str]:
    """Return the last non-empty lines of serial output, without control sequences. Pure."""
    plain = (_plain(line) for line in _CONTROL.sub("", output).splitlines())
    return [line for line in plain if line][-count:]


def destroy(settings: Settings, name: str) -> None:
    """Cut a PC's power and remove it with its disks. Raises UnknownMachine."""
    record = load_pc(settings, name)
    with machine_lock(settings, name):
        clear_remains(settings, record)
        shutil.rmtree(machine_folder(settings, name))


def list_all(settings: Settings) -> tuple[LabPc, ...]:
    """List the lab PCs of this Muster home, sorted by name."""
    return tuple(describe(settings, record) for record in list_pcs(settings))


def describe(settings: Settings, record: PcRecord) -> LabPc:
    """A PC's present state."""
    qemu = find_qemu(settings, record)
    return LabPc(
        name=record.name,
        state="running" if qemu else "stopped",
        firmware=record.firmware,
        address=leased_address(settings, record) or record.address,
        mac=record.mac,
        leader_pid=qemu.pid if qemu else None,
        netns=lab_names(settings.home).netns,
    )


def find_qemu(settings: Settings, record: PcRecord) -> ProcessMark | None:
    """The PC's QEMU process, recognised by its command line; None while the PC is off."""
    pid_file = machine_folder(settings, record.name) / "qemu.pid"
    try:
        mark = mark_process(int(pid_file.read_text()))
        ours = mark is not None and str(pid_file) in psutil.Process(mark.pid).cmdline()
    except FileNotFoundError, ValueError, psutil.Error:
        return None
    return mark if ours else None


def find_strays(settings: Settings) -> tuple[ProcessMark, ...]:
    """Every QEMU in the laboratory's namespace, even if its PC's folder is gone."""
    found = network.processes_in(lab_names(settings.home).netns)
    return tuple(mark for mark in found if executable(mark) == PROGRAM)


def clear_remains(settings: Settings, record: PcRecord) -> None:
    """End a PC's QEMU and remove its port on the bridge."""
    qemu = find_qemu(settings, record)
    folder = machine_folder(settings, record.name)
    if qemu:
        _pull_plug(folder, qemu)
    with lab_lock(settings):
        network.detach_tap(lab_names(settings.home), record.number)
    for remains in ("qemu.pid", "qmp.sock"):
        (folder / remains).unlink(missing_ok=True)


def _pull_plug(folder: Path, qemu: ProcessMark) -> None:
    """Ask QEMU to quit, so that it closes its files; kill it if it does not respond."""
    try:
        qmp.execute(folder, "quit")
        wait_until(lambda: not is_alive(qemu), what="QEMU to end", timeout=_END_TIMEOUT)
    except SetupFailed, DeadlineExceeded:
        kill_and_wait([qemu], what="QEMU")


def _plain(line: str) -> str:
    return "".join(letter for letter in line if letter.isprintable()).rstrip()


def _folder(settings: Settings, name: str) -> Path:
    return machine_folder(settings, load_pc(settings, name).name)


def _start(settings: Settings, record: PcRecord, clock: datetime | None) -> None:
    clear_remains(settings, record)
    names = lab_names(settings.home)
    with lab_lock(settings):
        network.up(names, lab_subnet(settings))
        tap = network.attach_tap(names, record.number)
    spec = make_spec(settings, record, tap, clock)
    if record.firmware == "uefi":
        with spec.zeros.open("wb") as zeros:
            zeros.truncate(CLEARED_MIB * 1024**2)
        if not spec.firmware_variables.exists():
            shutil.copyfile(_ovmf(record)[1], spec.firmware_variables)
    try:
        _run_qemu(names, spec)
    except BaseException:
        clear_remains(settings, record)
        raise


def make_spec(settings: Settings, record: PcRecord, tap: str, clock: datetime | None) -> PcSpec:
    """The specification of a PC's QEMU on this host."""
    accelerator = find_accelerator(settings)
    folder = machine_folder(settings, record.name)
    return PcSpec(
        title=f"{lab_names(settings.home).netns}-{record.name}",
        folder=folder,
        firmware=record.firmware,
        accelerator=accelerator,
        cpu=cpu_for(accelerator),
        memory_mib=record.memory_mib,
        mac=record.mac,
        smbios_uuid=record.smbios_uuid,
        serial_number=record.serial_number,
        tap=tap,
        disks=tuple(DiskSpec(folder / d.file, d.serial, d.bus) for d in record.disks),
        firmware_code=_ovmf(record)[0] if record.firmware == "uefi" else None,
        clock=clock,
        secure_boot=record.secure_boot,
        stick=record.stick,
        card=record.card,
        card_slot=record.card_slot,
    )


def _ovmf(record: PcRecord) -> tuple[Path, Path]:
    return find_ovmf(SECURE_OVMF) if record.secure_boot else find_ovmf()


def _run_qemu(names: LabNames, spec: PcSpec) -> None:
    """Start QEMU in the laboratory's namespace, in the background."""
    enter = ["nsenter", f"--net={namespace_path(names.netns)}", "--"]
    log = spec.folder / "qemu.log"
    with log.open("wb") as stream:
        # Not a pipe: QEMU in the background would hold its other end open.
        status = subprocess.run(
            [*enter, *qemu_command(spec)],
            stdin=subprocess.DEVNULL,
            stdout=stream,
            stderr=stream,
            cwd=spec.folder,
            env=os.environ | {"TMPDIR": str(spec.folder)},
            timeout=_START_TIMEOUT,
            check=False,
        ).returncode
    if status != 0:
        raise start_failed(f"{PROGRAM} for the PC {spec.title}", log)
