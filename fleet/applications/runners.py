"""Which members have this version's runner, which starts applications, and its mDNS announcer.

`cluster/<machine id>/runner` holds the digest of the last ones installed, or `missed`.
"""

import hashlib
import re
from collections.abc import Sequence
from functools import cache
from pathlib import Path

from fleet.applications import bundle
from fleet.cluster import credentials, servers, volumes
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.atomic_files import atomic_write
from standalone.base.product import PRODUCT

_MISSED = "missed"
_DYNAMIC_VOLUMES = (1, 10)
_HEADING = "# Not moved, but waiting for Muster to update the runner:\n"
# As in roles/nomad/tasks/names.yml.
_ANNOUNCER = {
    "standalone/member/mdns_names.py": "usr/local/lib/muster-job-names",
    "roles/nomad/files/job_names.py": "usr/local/lib/muster-job-names",
    "roles/nomad/files/muster-job-names.service": "etc/systemd/system",
}


@cache
def announcer() -> dict[str, str]:
    """The text of each of the announcer's files, by its path below a member's root."""
    sources = {PRODUCT / name: folder for name, folder in _ANNOUNCER.items()}
    return {f"{folder}/{each.name}": each.read_text("utf-8") for each, folder in sources.items()}


def holders(settings: Settings, fleet: Sequence[Machine], name: str = "") -> list[Machine]:
    """The members that have this application. Without a name, all that have or had one."""
    names = {each.machine for each in _applications(settings) if name in {"", each.name}}
    names |= {each.name for each in fleet if not name and _read(settings, each)}
    return [each for each in servers.members(fleet) if each.name in names and each.can_be_managed]


def is_current(settings: Settings, machine: Machine) -> bool:
    return _read(settings, machine) == _digest()


def takes_volumes_live(settings: Settings, machine: Machine) -> bool:
    """Whether a new application gets its volume there without a restart of Nomad.

    A machine's first one needs the restart, which switches on the driver `raw_exec`.
    """
    placement = volumes.read(settings)
    series = re.findall(r"\d+", credentials.versions(settings).get("nomad", ""))[:2]
    return (
        tuple(map(int, series)) >= _DYNAMIC_VOLUMES
        and any(each.name in placement.applications for each in placement.on(machine.name))
        and placement.is_applied(machine.name)
        and credentials.is_up_to_date(settings, machine)
    )


def record(settings: Settings, machine: Machine, *, is_installed: bool) -> None:
    if _read(settings, machine) != (text := _digest() if is_installed else _MISSED):
        (path := _path(settings, machine)).parent.mkdir(mode=0o700, exist_ok=True)
        atomic_write(path, text, 0o600)


def waiting(settings: Settings, fleet: Sequence[Machine]) -> list[tuple[str, str]]:
    """The machine and name of each application whose member has missed the update."""
    missed = {each.name for each in fleet if _read(settings, each) == _MISSED}
    return [(each.machine, each.name) for each in _applications(settings) if each.machine in missed]


def blocked_volumes(
    settings: Settings, fleet: Sequence[Machine], before: str, deleted: str = ""
) -> str:
    """The new text of `volumes.MOVED_KEY`. A member does not start Nomad while it is listed there.

    That is the only check at boot that members of every release make. An older home, such as a
    restored one, keeps the published moves that it does not know, except a `deleted` volume's.
    """
    placement, held = volumes.read(settings), _lines(waiting(settings, fleet))
    known, published = set(placement.old_copies), set(old_copies_in(before))
    outdated = {deleted, *(name for _, name in known - published)}
    moved = _lines(sorted(known | {(m, name) for m, name in published if name not in outdated}))
    return moved + (held and _HEADING + held)


def old_copies_in(text: str) -> list[tuple[str, str]]:
    """The machine and name of each old copy in the text of `volumes.MOVED_KEY`. Pure."""
    lines = (line.partition(" ") for line in text.partition(_HEADING)[0].splitlines())
    return [(machine, name) for machine, _, name in lines]


def _digest() -> str:
    return hashlib.sha256("".join([bundle.program(), *announcer().values()]).encode()).hexdigest()


def _lines(pairs: Sequence[tuple[str, str]]) -> str:
    return "".join(f"{machine} {name}\n" for machine, name in pairs)


def _applications(settings: Settings) -> list[volumes.Volume]:
    if not (names := job_names.applications(settings.home)):
        return []
    return [each for each in volumes.read(settings).volumes if each.name in names]


def _read(settings: Settings, machine: Machine) -> str:
    path = _path(settings, machine)
    return path.read_text(errors="replace") if path.exists() else ""


def _path(settings: Settings, machine: Machine) -> Path:
    return credentials.folder_of(settings) / machine.id / "runner"
