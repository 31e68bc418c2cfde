"""Laboratory machines: boot, stop, crash, destroy, list.

A machine is a copy-on-write clone of the base image, which lab/launch.py starts in its own
namespaces. Its disk survives a stop or a crash; only `destroy` removes it.
"""

import base64
import os
import shutil
import signal
import sys
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from pydantic import ValidationError

from fleet.base.host.namespaces import connect, namespace_path
from fleet.base.processes.stall_timeout import activity_of
from fleet.home.settings import Settings
from lab import cgroups, network
from lab.addresses import lab_names, lab_subnet
from lab.image import Progress, ensure_base
from lab.launch import FileSpec, LaunchSpec
from lab.machine_processes import clear_remains, find_processes
from lab.packages import MEMORY_PACKAGES, require_host
from lab.processes import send_signal, start_failed
from lab.provision import InjectedFile, kernel_files, machine_files
from lab.store import (
    MachineRecord,
    create_record,
    find_record,
    lab_lock,
    list_records,
    load_record,
    machine_folder,
    machine_lock,
    save_record,
)
from standalone.base.errors import DeadlineExceeded, InvalidRequest, SetupFailed
from standalone.base.polling import Activity, wait_until
from standalone.base.product import PRODUCT
from standalone.base.programs import run_checked

_LAUNCH_TIMEOUT = 600.0
_SSHD_TIMEOUT = 60.0
# On a slow host, sshd takes seconds to start the process that answers.
_GREETING_SECONDS = 10.0
_SSH_PORT = 22
_HALT = signal.SIGRTMIN + 3


@dataclass(frozen=True)
class LabMachine:
    """A machine's present state; `leader_pid` is the host's pid of its PID 1 while it runs."""

    name: str
    state: Literal["running", "stopped"]
    address: str
    leader_pid: int | None
    netns: str
    kind: Literal["nspawn"] = "nspawn"
    memory: int | None = None


def boot(
    settings: Settings,
    name: str,
    inject: Sequence[InjectedFile] = (),
    enable: Sequence[str] = (),
    progress: Progress = lambda _: None,
    memory: int | None = None,
) -> LabMachine:
    """Start a machine and wait for its sshd; a machine that does not exist is made first.

    Before the start, the files in `inject` are written to its disk and the systemd units in
    `enable` are enabled. `memory` is its limit in bytes from now on, and 0 lifts the limit.
    Raises SetupFailed if the machine is already running and would have to change; also
    InvalidName, InvalidRequest.
    """
    require_host()
    files = _file_specs(inject)
    base = ensure_base(settings, progress)
    with machine_lock(settings, name):
        with lab_lock(settings):
            record = find_record(settings, name) or create_record(settings, name, base)
        limit = record.memory if memory is None else memory or None
        if find_processes(settings, record).leader:
            if inject or enable or limit != record.memory:
                what = "no files can be added to it" if inject or enable else "it keeps its memory"
                raise SetupFailed(
                    f"The laboratory machine {name} is running, so {what}.",
                    remedy=f"Stop it first: ./muster lab stop {name}",
                )
            return describe(settings, record)
        if limit:
            require_host(MEMORY_PACKAGES)
        changed = record.model_copy(update={"memory": limit})
        _start(settings, changed, files, tuple(enable))
        if changed != record:  # only now, or a limit that this host refuses would stay
            record = save_record(settings, changed)
        return describe(settings, record)


def stop(settings: Settings, name: str, timeout: float = 30.0) -> None:
    """Shut a machine down, or kill it after `timeout` seconds. Its disk is kept.

    Also cleans up after a machine that crashed. Raises UnknownMachine.
    """
    record = load_record(settings, name)
    with machine_lock(settings, name):
        processes = find_processes(settings, record)
        if processes.leader:
            send_signal(processes.leader, _HALT)
            with suppress(DeadlineExceeded):  # clear_remains kills it
                _wait_for_end(settings, record, timeout)
        clear_remains(settings, record)


def destroy(settings: Settings, name: str) -> None:
    """Kill a machine and remove its disk. Raises UnknownMachine."""
    record = load_record(settings, name)
    with machine_lock(settings, name):
        clear_remains(settings, record)
        shutil.rmtree(machine_folder(settings, name))


def crash(settings: Settings, name: str) -> None:
    """Kill a machine's PID 1, like a power cut. Raises SetupFailed if it is not running."""
    record = load_record(settings, name)
    processes = find_processes(settings, record)
    if processes.leader is None:
        raise _not_running(name)
    send_signal(processes.leader, signal.SIGKILL)
    _wait_for_end(settings, record, 10)


def list_machines(settings: Settings) -> tuple[LabMachine, ...]:
    """List the lab machines of this Muster home, sorted by name."""
    return tuple(describe(settings, record) for record in list_records(settings))


def get_machine(settings: Settings, name: str) -> LabMachine:
    """One machine's present state. Raises UnknownMachine."""
    return describe(settings, load_record(settings, name))


def console_command(settings: Settings, name: str, command: Sequence[str] = ()) -> list[str]:
    """The command for a root shell, or for `command`, in a running machine. Raises SetupFailed."""
    machine = get_machine(settings, name)
    if machine.leader_pid is None:
        raise _not_running(name)
    enter = ["nsenter", f"--target={machine.leader_pid}", "--all"]
    terminal = f"TERM={os.environ.get('TERM', 'dumb')}"
    path = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
    inner = list(command) or ["bash", "--login"]
    return [*enter, "env", "--chdir=/root", "-i", terminal, path, "HOME=/root", "USER=root", *inner]


def describe(settings: Settings, record: MachineRecord) -> LabMachine:
    leader = find_processes(settings, record).leader
    return LabMachine(
        name=record.name,
        state="running" if leader else "stopped",
        address=record.address,
        leader_pid=leader.pid if leader else None,
        netns=lab_names(settings.home).machine_netns(record.number),
        memory=record.memory,
    )


def _start(
    settings: Settings,
    record: MachineRecord,
    files: tuple[FileSpec, ...],
    enable: tuple[str, ...],
) -> None:
    if not record.base.is_dir():
        raise SetupFailed(
            f"The laboratory machine {record.name} has lost its base system {record.base}.",
            remedy=f"Remove it and boot it again: ./muster lab destroy {record.name}",
        )
    if record.address != lab_subnet(settings).address(record.number):
        raise SetupFailed(
            f"{record.name} has the address {record.address}, which is not in the laboratory's "
            f"network {settings.lab_subnet}.",
            remedy=f"Restore MUSTER_LAB_SUBNET, or: ./muster lab destroy {record.name}",
        )
    clear_remains(settings, record)
    kind = cgroups.detect_kind()
    cgroups.ensure_bus(kind)
    names, subnet = lab_names(settings.home), lab_subnet(settings)
    with lab_lock(settings):
        network.up(names, subnet)
        netns = network.attach(names, subnet, record.number)
    spec = LaunchSpec(
        name=record.name,
        machine=netns,
        base=record.base,
        folder=machine_folder(settings, record.name),
        netns_path=namespace_path(netns),
        cgroup_kind=kind,
        cgroup=names.cgroup(record.number),
        first_files=_file_specs(machine_files(record.name, subnet)),
        files=(*_file_specs(kernel_files(os.uname().release)), *files),
        enable=enable,
        memory=record.memory,
    )
    try:
        _launch(spec)
        wait_for_sshd(settings, record, _SSHD_TIMEOUT)
    except BaseException:
        clear_remains(settings, record)
        raise


def _launch(spec: LaunchSpec) -> None:
    run_checked(
        [sys.executable, "-m", "lab.launch"],
        f"The laboratory machine {spec.name} could not be started",
        remedy="Overlayfs needs MUSTER_HOME on a disk with ext4 or xfs, for example.",
        input=spec.model_dump_json(),
        cwd=PRODUCT,
        timeout=_LAUNCH_TIMEOUT,
    )


def wait_for_sshd(settings: Settings, record: MachineRecord, timeout: float) -> None:
    """Wait until the machine's sshd answers. Raises SetupFailed with the end of the console."""
    netns = lab_names(settings.home).netns
    log = machine_folder(settings, record.name) / "console.log"

    def greets_or_died() -> bool:
        return _greets(netns, record.address) or not find_processes(settings, record).all()

    try:
        wait_until(
            greets_or_died,
            what=f"sshd on {record.name}",
            timeout=timeout,
            look=lambda: _signs(settings, record, log),
        )
        alive = find_processes(settings, record).leader is not None
    except DeadlineExceeded:
        alive = False
    if not alive:
        raise start_failed(f"The laboratory machine {record.name}", log, lines=5)


def _signs(settings: Settings, record: MachineRecord, console: Path) -> Activity:
    """Measure boot progress by the machine's CPU time and console log size."""
    leader = find_processes(settings, record).leader
    return activity_of(leader.pid if leader else None, [console])


def _greets(netns: str, address: str) -> bool:
    try:
        with connect(netns, address, _SSH_PORT, timeout=_GREETING_SECONDS) as connection:
            return connection.recv(4) == b"SSH-"
    except OSError:
        return False


def _wait_for_end(settings: Settings, record: MachineRecord, timeout: float) -> None:
    wait_until(
        lambda: not find_processes(settings, record).all(),
        what=f"the processes of {record.name} to end",
        timeout=timeout,
    )


def _file_specs(files: Iterable[InjectedFile]) -> tuple[FileSpec, ...]:
    try:
        return tuple(
            FileSpec(path=file.path, content=base64.b64encode(file.content), mode=file.mode)
            for file in files
        )
    except ValidationError as error:
        raise InvalidRequest(
            f"This file cannot be added to a machine: {error.errors()[0]['msg']}.",
            remedy="Give a plain absolute path and a mode of four octal digits.",
        ) from error


def _not_running(name: str) -> SetupFailed:
    return SetupFailed(
        f"The laboratory machine {name} is not running.",
        remedy=f"Start it: ./muster lab boot {name}",
    )
