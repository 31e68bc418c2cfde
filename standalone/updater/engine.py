"""The steps of an update and of its way back. The journal says where to continue."""

import json
import os
import traceback
from dataclasses import dataclass, replace
from typing import Any

from standalone.base.errors import MusterError, SetupFailed
from standalone.base.remote_text import sanitize
from standalone.updater.control_node import ControlNode
from standalone.updater.files import remove
from standalone.updater.installation import Installation
from standalone.updater.offers import replace_dead_source
from standalone.updater.state import Attempt, Plan, Workplace, now
from standalone.updater.under_up import Clone, Package

_KINDS = {"clone": Clone, "package": Package, "control-node": ControlNode}
_MOST_TRIES = 3
_MACHINES_SECONDS = 5 * 3600
# Freed for the way back, in case the update has filled the disk.
_RESERVE_BYTES = 64 << 20


def installation_of(place: Workplace, attempt: Attempt) -> Installation:
    folder = place.folder / attempt.id
    plan = Plan.of(json.loads((folder / "plan.json").read_bytes()))
    return _KINDS[plan.kind](place, folder, plan)


def work(place: Workplace) -> None:
    """Take the latest attempt to its end."""
    with place.locked(timeout=60) as lock:
        os.set_inheritable(lock, True)
        if attempt := place.read().latest:
            _Update(place, installation_of(place, attempt), attempt).run()
        else:
            place.mark(unfinished=False)


@dataclass
class _Update:
    place: Workplace
    muster: Installation
    attempt: Attempt

    def run(self) -> None:
        if self.attempt.outcome == "unfinished" and not self.attempt.goes_back:
            try:
                self._go_forward()
            except Exception as error:
                remove(self.muster.folder / "reserve")
                self.attempt = self.attempt.reversed(_cause(error))
        if self.attempt.outcome == "unfinished":
            try:
                self._go_back()
            except Exception as error:
                self._note(obstacle=_cause(error))
                return
        self.place.mark(unfinished=False)
        self._finish()

    def _go_forward(self) -> None:
        muster = self.muster
        self._note(tries=self.attempt.tries + 1)
        if self.attempt.tries > _MOST_TRIES:
            raise SetupFailed(f"It was interrupted {_MOST_TRIES} times.")
        is_saved = self.attempt.step in {"install", "check"}
        if not is_saved:
            self._note(step="prepare")
            with (muster.folder / "reserve").open("wb") as reserve:
                os.posix_fallocate(reserve.fileno(), 0, _RESERVE_BYTES)
            muster.prepare()
            self._note(step="wait")
            muster.ask_muster("wait")
            self._note(step="backup")
        with muster.stopped():
            if is_saved:
                # A power cut leaves empty files, which installers do not repair.
                remove(muster.cache)
                muster.restore()
            else:
                muster.ask_muster("save", self.attempt.id)
                muster.confirm()
                muster.sync()
                self._note(step="install", at=now())
            muster.install()
        self._note(step="check")
        muster.check()
        muster.sync()
        done = replace(self.attempt, outcome="updated")
        self.place.note(latest=done, undoable=done, offer=None, machines_behind=True)
        self.attempt = done

    def _go_back(self) -> None:
        self._note(obstacle="")
        undoable = self.place.read().undoable
        has_served = undoable is not None and undoable.id == self.attempt.id
        if self.attempt.step == "restore":
            with self.muster.stopped():
                # The code first: the old version restores its own data.
                self.muster.restore()
                if has_served:
                    replace_dead_source(self.muster.product, self.muster.offer)
                self.muster.ask_muster(
                    "restore", self.attempt.id, "served" if has_served else "failed"
                )
                self.muster.sync()
                self._note(step="start")
        try:
            self.muster.start()
        except MusterError as error:  # all is restored, so the owner's commands must work again
            self._note(error=f"{self.attempt.error} After going back: {_cause(error)}".strip())
        if has_served:
            self.place.note(undoable=None, offer=None, machines_behind=True)
        self._note(outcome="failed" if self.attempt.error else "rolled-back")

    def _finish(self) -> None:
        """Muster serves again. What fails from here on does not undo anything."""
        self.place.note(machines_error="")
        status = self.place.read()
        try:
            self.muster.ask_muster("finish", status.to_json(), seconds=_MACHINES_SECONDS)
            self.place.note(machines_behind=False)
        except MusterError as error:
            self.place.note(machines_error=_cause(error))
        for folder in self.place.folder.glob("[0-9]*"):
            is_needed = status.undoable and folder.name == status.undoable.id
            if not is_needed and folder.name != self.attempt.id:
                remove(folder)
            for name in ("new", "reserve", "cache", *(() if is_needed else ("saved", "venv"))):
                remove(folder / name)

    def _note(self, **changes: Any) -> None:
        self.attempt = replace(self.attempt, **changes)
        self.place.note(latest=self.attempt)


def _cause(error: Exception) -> str:
    if not isinstance(error, MusterError | OSError):
        traceback.print_exception(error)
    return sanitize(str(error) or type(error).__name__, 800)
