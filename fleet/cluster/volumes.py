"""Which machine holds which host volume. Three kinds of files in `<home>/cluster` record that:

- `<machine name>.volumes`: the volumes that the role `nomad` last gave to that machine
- `<machine name>.added`: the volumes that `volume add` has given it, besides the inventory's
- `volume-moves.json`: the volumes that were restored on another machine, or moved there

All outlive a machine's reinstallation and retirement. A move takes precedence over the inventory.
"""

import json
import re
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path, PurePosixPath
from typing import Any

from pydantic import TypeAdapter

from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.base.names import did_you_mean
from fleet.cluster.credentials import folder_of
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings
from fleet.home.state.reading import read_json
from fleet.machines.data_disk import holds, volume_folder
from fleet.machines.records import Machine
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest

MOVED_KEY = "muster-volumes/moved"
"""The key in Consul that roles/nomad/files/check_volumes.py reads before Nomad starts."""
_MOVES = "volume-moves.json"
# No braces: Ansible would read them as a template.
_NEW_PATH = re.compile(r"(/(?!\.\.?(/|$))[\w .+@-]+)+")
# A job with one of these folders could take the machine over, or read Muster's secrets.
_SYSTEM = (
    *("/bin", "/boot", "/dev", "/etc", "/home", "/lib", "/lib64", "/proc", "/root", "/run"),
    *("/sbin", "/sys", "/usr", "/var", "/opt/muster", "/srv/muster"),
)


class Folder(Frozen):
    """A volume as the role `nomad` records it."""

    path: str
    read_only: bool = False
    backup: bool = True


class Volume(Folder):
    """A host volume on `machine`. It was made on `origin`; `former` has old copies' paths."""

    name: str
    machine: str
    origin: str
    former: Mapping[str, str] = {}

    @property
    def id(self) -> str:
        """Identifies the volume's backups, also after a move."""
        return f"{self.origin}/{self.name}"

    def is_old_copy(self, machine: str, path: str) -> bool:
        return machine in self.former and Path(self.former[machine]) == Path(path)

    def __str__(self) -> str:
        return f"{self.name} on {self.machine}"


class Placement(Frozen):
    """All volumes. `given` has each machine's record, by volume name."""

    given: Mapping[str, Mapping[str, Folder]] = {}
    moves: tuple[Volume, ...] = ()
    added: Mapping[str, Mapping[str, Mapping[str, str]]] = {}
    """By machine, in the form of the role's `nomad_host_volumes`."""
    applications: Sequence[str] = ()
    """The names of the volumes that hold a Compose application."""

    @property
    def volumes(self) -> list[Volume]:
        moved = {(machine, v.name) for v in self.moves for machine in (v.machine, *v.former)}
        found = [
            Volume(name=name, machine=machine, origin=machine, **folder.model_dump())
            for machine, folders in self.given.items()
            for name, folder in folders.items()
            if (machine, name) not in moved
        ]
        for volume in self.moves:
            folder = self.given.get(volume.machine, {}).get(volume.name, volume)
            found.append(volume.model_copy(update={"backup": folder.backup}))
        return sorted(found, key=lambda each: (each.name, each.machine))

    @property
    def old_copies(self) -> list[tuple[str, str]]:
        """The (machine, volume name) of each copy that jobs must not use any more."""
        left = {(machine, each.name) for each in self.moves for machine in each.former}
        return sorted(left - {(each.machine, each.name) for each in self.moves})

    def on(self, machine: str) -> list[Volume]:
        return [each for each in self.volumes if each.machine == machine]

    def unfinished(self, machine: str) -> set[str]:
        """The volumes that a run has begun to make there, and that it does not offer yet."""
        moved = {each.name for each in self.moves}
        return {*self.added.get(machine, ())} - {*self.given.get(machine, ())} - moved

    def is_applied(self, machine: str) -> bool:
        """Whether the machine was configured after the last move of a volume to or from it."""
        given = {name: folder.path for name, folder in self.given.get(machine, {}).items()}
        return given == {each.name: each.path for each in self.on(machine)}

    def choose(self, name: str, machine: str | None = None) -> Volume:
        """The volume that is, or else was, on `machine`. Raises InvalidRequest."""
        found = named = [each for each in self.volumes if each.name == name]
        if machine:
            found = [each for each in named if machine == each.machine]
            found = found or [each for each in named if machine in each.former]
        if len(found) > 1:
            raise InvalidRequest(
                f"There are volumes {name} on {', '.join(each.machine for each in found)}.",
                remedy="Choose one with --from MACHINE.",
            )
        if not found:
            near = "" if named else did_you_mean(name, {each.name for each in self.volumes})
            where = f" on {machine[:100]!r}" if machine else ""
            raise InvalidRequest(
                f"There is no volume {name[:100]!r}{where}.",
                remedy=near or "See: muster volume list",
            )
        return found[0]

    def destination(self, volume: Volume, machine: str, path: str | None = None) -> Volume:
        """The volume as it would be on `machine`. Raises InvalidRequest if it cannot go there."""
        if machine == volume.machine:
            if path not in {None, volume.path}:
                raise InvalidRequest(
                    f"{volume} is in {volume.path}; --path is only for another machine."
                )
            return volume
        if path is not None and not _NEW_PATH.fullmatch(path):
            raise InvalidRequest(
                f"{path[:200]!r} is not a plain absolute path.", remedy="Use one such as /srv/data."
            )
        folder = PurePosixPath(path or volume.path)
        for other in self.on(machine):
            if other.name == volume.name:
                raise InvalidRequest(
                    f"{machine} has a volume {volume.name} of its own.",
                    remedy="Choose another machine.",
                )
            if overlap(str(folder), other.path):
                raise InvalidRequest(
                    f"{folder} overlaps with the volume {other}, in {other.path}.",
                    remedy="Choose another folder with --path.",
                )
        former = {**volume.former, volume.machine: volume.path}
        former.pop(machine, None)
        return volume.model_copy(update={"machine": machine, "path": str(folder), "former": former})

    def variables(self, fleet: Collection[Machine]) -> dict[str, dict[str, Any]]:
        """The role's `muster_volumes` for each machine that needs it, by machine name."""
        down = {"off", "offline"}
        up = {m.name for m in fleet if m.health.status not in down}
        volumes, old_copies = self.volumes, self.old_copies
        away = sorted({v.name for v in volumes} - {v.name for v in volumes if v.machine in up})
        found: dict[str, dict[str, Any]] = {
            machine.name: {
                "held": [each.name for each in volumes if each.machine == machine.name],
                "arrived": {
                    each.name: each.model_dump(include=set(Folder.model_fields))
                    for each in self.moves
                    if each.machine == machine.name
                },
                "left": [name for former, name in old_copies if former == machine.name],
                "away": list(away),
            }
            for machine in fleet
        }
        for name in found.keys() & self.added.keys():
            found[name]["added"] = {volume: dict(each) for volume, each in self.added[name].items()}
        for own in found.values():
            # Also after a move: the machine may still have to remove the containers.
            if {*own["held"], *own["left"], *own.get("added", ())} & set(self.applications):
                own["has_applications"] = True
        return {name: variables for name, variables in found.items() if any(variables.values())}


def read(settings: Settings) -> Placement:
    """Read the records. Raises SetupFailed if one is damaged."""
    home, folder = settings.home, folder_of(settings)
    given = {x.stem: read_json(home, x, dict[str, Folder]) or {} for x in folder.glob("*.volumes")}
    moves = read_json(home, folder / _MOVES, tuple[Volume, ...]) or ()
    added = {
        x.stem: read_json(home, x, dict[str, dict[str, str]]) or {} for x in folder.glob("*.added")
    }
    applications = job_names.applications(settings.home)
    return Placement(given=given, moves=moves, added=added, applications=applications)


def set_added(
    settings: Settings, machine: str, name: str, volume: Mapping[str, str] | None
) -> None:
    """Give a machine a volume, or with None take it back. The caller holds the machine's lock."""
    own = {**read(settings).added.get(machine, {}), name: volume}
    text = json.dumps({key: each for key, each in own.items() if each is not None}, indent=2)
    atomic_write(folder_of(settings) / f"{machine}.added", f"{text}\n", 0o600)


def set_given(settings: Settings, machine: str, given: dict[str, Folder]) -> None:
    """Record the volumes that a machine offers, as the role `nomad` does."""
    text = TypeAdapter(dict[str, Folder]).dump_json(given, indent=2)
    atomic_write(folder_of(settings) / f"{machine}.volumes", text + b"\n", 0o600)


def record_move(settings: Settings, volume: Volume) -> None:
    """Record a volume's new machine. The caller holds the backup lock."""
    _write_moves(settings, [*(x for x in read(settings).moves if x.id != volume.id), volume])


def forget(settings: Settings, volume: Volume) -> None:
    """Delete every record of an added volume. The caller holds the backup lock."""
    placement = read(settings)
    for machine in {volume.machine, *volume.former}:
        set_added(settings, machine, volume.name, None)
        rest = {n: x for n, x in placement.given.get(machine, {}).items() if n != volume.name}
        set_given(settings, machine, rest)
    _write_moves(settings, [each for each in placement.moves if each.id != volume.id])


def _write_moves(settings: Settings, moves: Sequence[Volume]) -> None:
    text = TypeAdapter(Sequence[Volume]).dump_json(moves, indent=2)
    atomic_write(folder_of(settings) / _MOVES, text + b"\n", 0o600)


def overlap(path: str, other: str) -> bool:
    """Whether one folder contains the other."""
    return PurePosixPath(path).is_relative_to(other) or PurePosixPath(other).is_relative_to(path)


def refuse_system_folder(settings: Settings, path: str) -> None:
    """Raise InvalidRequest for a folder that only the inventory may offer to jobs."""
    if any(overlap(path, str(each)) for each in (*_SYSTEM, settings.home, settings.site)):
        raise localized(InvalidRequest, "volume-system-folder", path=path)


def moved_folder(volume: Volume, machine: Machine) -> str | None:
    """The default folder of a volume that goes to `machine`; None keeps its path."""
    differs = volume.machine != machine.name and bool(machine.data_disk) != holds(volume.path)
    return volume_folder(machine, volume.name) if differs else None
