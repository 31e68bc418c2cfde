"""Copies of a household whose Muster has moved. A copy starts as if after a power cut."""

import pickle
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from lab import machine
from lab.store import machine_folder
from tests.support.control_node import NAME
from tests.support.household.house import House
from tests.support.laptop import new_laptop

_LAPTOP_FILES = ("source", "home/ca", "home/recovery_kit.json")


def save(house: House, folder: Path) -> None:
    """This switches the PCs off."""
    laptop, pcs = house.laptop, list(house.pcs)
    for pc in pcs:
        house.switch_off(pc)
    for pc in pcs:
        _copy(machine_folder(house.lab, pc), folder / pc)
    for name in _LAPTOP_FILES:
        _copy(laptop.folder / name, folder / name)
    applications = {
        name: (vars(each) | {"client": None}, each.client.acknowledged)
        for name, each in house.applications.items()
    }
    known = {name: getattr(house, name) for name in ("control", "revoked", "watts")}
    saved = (pcs, applications, known, laptop.key, laptop.schedules)
    (folder / "known").write_bytes(pickle.dumps(saved))


@contextmanager
def clone(folder: Path) -> Iterator[House]:
    saved = pickle.loads((folder / "known").read_bytes())
    with new_laptop() as laptop:
        pcs, applications, known, laptop.key, laptop.schedules = saved
        vars(house := House(laptop)).update(known)
        machine.destroy(house.lab, NAME)
        for name in _LAPTOP_FILES:
            _copy(folder / name, laptop.folder / name)
        for pc in pcs:
            _copy(folder / pc, machine_folder(house.lab, pc))
        for pc in pcs:
            house.switch_on(pc)
        for name, (values, acknowledged) in applications.items():
            added = house.add_application(name, values["machine"], values["port"], acknowledged)
            vars(added).update(values, client=added.client)
        yield house


def _copy(source: Path, target: Path) -> None:
    """Keeps owners, and overlayfs's whiteouts and attributes."""
    target.parent.mkdir(parents=True, exist_ok=True)
    subprocess.run(["cp", "--archive", "--reflink=auto", source, target], check=True)
