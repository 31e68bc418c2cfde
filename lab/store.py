"""The laboratory's machines on disk: `<home>/lab/<name>/`.

machine.json   number, address, base and memory limit (a PC has pc.json: lab/pc_store.py)
upper/, work/  files that the machine has written (overlayfs)
root/          mount point of the clone, in the machine's own mount namespace
prepared       exists once the first start has made host keys and machine id
process.json   the process that keeps the machine running
console.log    output of systemd-nspawn and of the machine's console
lxcfs*         mount point, pid and output of lxcfs, if memory is limited (lab/meminfo.py)
"""

from contextlib import AbstractContextManager
from pathlib import Path

from pydantic import BaseModel

from fleet.base.frozen import Frozen
from fleet.base.names import check_name
from fleet.home.settings import Settings
from fleet.home.state.reading import read_existing, read_json
from lab.addresses import allocate_number, lab_subnet
from lab.processes import ProcessMark, is_alive
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import UnknownMachine
from standalone.base.locks import exclusively

_LOCK_TIMEOUT = 120.0


class MachineRecord(Frozen):
    """A machine's permanent data; `number` is its host number in the subnet.

    `memory` is its limit in bytes; without one, it shares all of the host's.
    """

    name: str
    number: int
    address: str
    base: Path
    memory: int | None = None


class _Numbered(BaseModel):
    """The host number, which both machine and PC records have."""

    number: int


def lab_folder(settings: Settings) -> Path:
    return settings.home / "lab"


def fallback_folder(settings: Settings) -> Path:
    """Return the fallback HashiCorp apt repository's folder; no machine can share its name."""
    return lab_folder(settings) / "fallback_repository"


def machine_folder(settings: Settings, name: str) -> Path:
    """The machine's folder. Raises InvalidName, so that only valid names become paths."""
    return lab_folder(settings) / check_name(name)


def list_records(settings: Settings) -> tuple[MachineRecord, ...]:
    """List the lab machine records of this Muster home, sorted by name."""
    files = sorted(lab_folder(settings).glob("*/machine.json"))
    return tuple(read_existing(settings.home, file, MachineRecord) for file in files)


def find_record(settings: Settings, name: str) -> MachineRecord | None:
    file = machine_folder(settings, name) / "machine.json"
    return read_json(settings.home, file, MachineRecord)


def load_record(settings: Settings, name: str) -> MachineRecord:
    """The record of a machine that must exist. Raises UnknownMachine."""
    record = find_record(settings, name)
    if record is None:
        raise UnknownMachine(
            f"The laboratory has no machine {name}.",
            remedy="`./muster lab list` shows the existing machines.",
        )
    return record


def create_record(settings: Settings, name: str, base: Path) -> MachineRecord:
    """Assign a new machine its host number and address; the caller must hold the lab's lock."""
    subnet = lab_subnet(settings)
    number = allocate_number(name, taken_numbers(settings), subnet)
    record = MachineRecord(name=name, number=number, address=subnet.address(number), base=base)
    folder = machine_folder(settings, name)
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o700)
    return save_record(settings, record)


def save_record(settings: Settings, record: MachineRecord) -> MachineRecord:
    file = machine_folder(settings, record.name) / "machine.json"
    atomic_write(file, record.model_dump_json(exclude_none=True))
    return record


def taken_numbers(settings: Settings) -> set[int]:
    """The host numbers of all machines and PCs of this laboratory."""
    files = [*lab_folder(settings).glob("*/machine.json"), *lab_folder(settings).glob("*/pc.json")]
    return {read_existing(settings.home, file, _Numbered).number for file in files}


def read_mark(file: Path) -> ProcessMark | None:
    """Read a process record; return None if the file is missing or the process has exited."""
    mark = ProcessMark.from_file(file)
    return mark if mark and is_alive(mark) else None


def lab_lock(settings: Settings) -> AbstractContextManager[int]:
    """Take the lock that guards network changes and address allocation."""
    return _lock(settings, "lab")


def machine_lock(settings: Settings, name: str) -> AbstractContextManager[int]:
    """Take the lock that guards starting and stopping one machine."""
    return _lock(settings, f"lab-machine-{check_name(name)}")


def _lock(settings: Settings, name: str) -> AbstractContextManager[int]:
    path = settings.locks_dir / f"{name}.lock"
    return exclusively(path, what=f"The laboratory's lock {path}", timeout=_LOCK_TIMEOUT)
