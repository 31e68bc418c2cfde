"""Start the updater as a process that outlives Muster's services and the caller's terminal."""

import io
import os
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from standalone.updater.control_node import UNIT, systemctl
from standalone.updater.engine import installation_of
from standalone.updater.installation import polling
from standalone.updater.source import source_of
from standalone.updater.state import Attempt, Offer, Plan, Workplace, now, short
from standalone.updater.under_up import Clone

PYTHON = os.path.realpath(sys.executable)
"""Outside the virtual environment, which an update changes."""
_MAIN = "from standalone.updater.terminal import main\n\nmain()\n"


def update(place: Workplace, plan: Plan, version: str, offer: Offer | None) -> None:
    """Install the offer if it is still this version; if that is installed, update the machines."""
    with _launching(place):
        status, installed = place.read(), source_of(Path(plan.product)).commit
        if status.latest and status.latest.outcome == "unfinished":
            raise InvalidRequest("An update is unfinished.", remedy="See: ./muster self status")
        if version == short(installed) and status.machines_behind:
            place.mark(unfinished=True)
            return
        is_current = offer and offer.count and offer.installed == installed
        if not (offer and is_current and short(offer.commit) == version):
            raise InvalidRequest(
                "That is not the version which the source offers.", remedy="Look for updates again."
            )
        attempt = Attempt(f"{datetime.now(UTC):%Y%m%d%H%M%S%f}", short(installed), version, now())
        (folder := place.folder / attempt.id).mkdir(mode=0o700)
        atomic_write(folder / "plan.json", plan.to_json(), 0o600)
        atomic_write(folder / "offer.json", offer.to_json())
        atomic_write(folder / place.program.name, _packed())
        atomic_write(place.log, "", 0o600)
        _record(place, attempt)


def undoable(place: Workplace) -> Attempt:
    """The update that a rollback would undo. Raises MusterError if there is none."""
    status = place.read()
    if status.latest and status.latest.outcome == "unfinished":
        return status.latest
    remedy = "To go back further, install that version and use: ./muster backup restore"
    if status.undoable is None:
        raise InvalidRequest("There is no update to roll back.", remedy=remedy)
    muster = installation_of(place, status.undoable)
    if short(source_of(muster.product).commit) != status.undoable.new:
        raise InvalidRequest("Another version was installed since the last update.", remedy=remedy)
    if isinstance(muster, Clone):
        muster.check_way_back()
    return status.undoable


def roll_back(place: Workplace) -> None:
    with _launching(place):
        _record(place, undoable(place).reversed())


def take_over_rollback(place: Workplace) -> None:
    """Have this version's updater undo a clone's last update: 0.7.0's cannot move the site back."""
    if not place.is_node and (attempt := place.read().undoable):
        for folder in filter(Path.is_dir, (place.folder / attempt.id, place.folder)):
            atomic_write(folder / place.program.name, _packed())


def resume(place: Workplace) -> None:
    with _launching(place):
        pass


def is_running(place: Workplace) -> bool:
    if place.is_locked or not place.is_node:
        return place.is_locked
    state = systemctl("show", "--property=ActiveState", "--value", UNIT)
    return state.strip() not in {"inactive", "failed"}


def _record(place: Workplace, attempt: Attempt) -> None:
    """An update is made and undone by the updater of the version before it."""
    atomic_write(place.program, (place.folder / attempt.id / place.program.name).read_bytes())
    place.mark(unfinished=True)
    place.note(latest=attempt)


@contextmanager
def _launching(place: Workplace) -> Iterator[None]:
    if is_running(place):
        raise InvalidRequest("The updater is still working.", remedy="See: ./muster self status")
    with place.locked():
        yield
    if place.is_node:
        systemctl("start", UNIT)
        return
    before = place.read()
    with place.log.open("ab") as log:
        command = ["setsid", "--fork", PYTHON, "-I", str(place.program), "--work"]
        subprocess.run(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, check=True)
    for _ in polling(f"the updater to start; see {place.log}", 60):
        if place.is_locked or not place.is_unfinished or place.read() != before:
            return


def _packed() -> bytes:
    """This version's updater as one file that Python runs."""
    with zipfile.ZipFile(content := io.BytesIO(), "w") as packed:
        packed.writestr("__main__.py", _MAIN)
        for file in (PRODUCT / "standalone").rglob("*.py"):
            packed.writestr(str(file.relative_to(PRODUCT)), file.read_bytes())
    return content.getvalue()
