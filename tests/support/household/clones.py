"""Copies of a household whose Muster has moved. A copy starts as if after a power cut."""

import pickle
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path

from lab import machine
from lab.store import machine_folder
from tests.support.backups import stop_hourly_backups
from tests.support.control_node import NAME
from tests.support.household import events
from tests.support.household.checks import problems
from tests.support.household.house import House
from tests.support.laptop import new_laptop
from tests.support.originals import copy, original

_LAPTOP_FILES = ("source", "home/ca", "home/recovery_kit.json")


def two_pcs() -> AbstractContextManager[House]:
    """A clone of `events.prepare_two`."""

    def prepare(house: House) -> None:
        events.prepare_two(house)
        assert {} == problems(house, with_playbook=False)

    return _household("two-pcs", prepare)


def three_pcs() -> AbstractContextManager[House]:
    """A clone of `events.prepare`, without hourly backups."""

    def prepare(house: House) -> None:
        events.prepare(house)
        stop_hourly_backups(house.muster)
        assert {} == problems(house)

    return _household("three-pcs", prepare)


@contextmanager
def _household(name: str, prepare: Callable[[House], None]) -> Iterator[House]:
    def build(folder: Path) -> None:
        with new_laptop() as laptop:
            prepare(house := House(laptop))
            save(house, folder)

    with ExitStack() as stack:
        with original(name, build) as folder:
            house = stack.enter_context(clone(folder))
        assert {} == problems(house, with_playbook=False)
        yield house


def save(house: House, folder: Path) -> None:
    """This switches the PCs off."""
    laptop, pcs = house.laptop, list(house.pcs)
    for pc in pcs:
        house.switch_off(pc)
    for pc in pcs:
        copy(machine_folder(house.lab, pc), folder / pc)
    for name in _LAPTOP_FILES:
        copy(laptop.folder / name, folder / name)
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
            copy(folder / name, laptop.folder / name)
        for pc in pcs:
            copy(folder / pc, machine_folder(house.lab, pc))
        for pc in pcs:
            house.switch_on(pc)
        for name, (values, acknowledged) in applications.items():
            added = house.add_application(name, values["machine"], values["port"], acknowledged)
            vars(added).update(values, client=added.client)
        yield house
