"""A clone and a package, which run with `muster up`."""

import json
import os
import shutil
import signal
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed
from standalone.updater import clone_site, git
from standalone.updater.files import mirror
from standalone.updater.installation import Installation, polling
from standalone.updater.offers import record_of
from standalone.updater.source import RECORD, WORK

# `up` holds its lock on this very file.
_STAYS = (WORK, "in-use")


class UnderUp(Installation):
    """A stopped `up` waits in its terminal, and starts again when the update has ended."""

    @property
    def command(self) -> Path:
        return (self.product if self.plan.kind == "clone" else self.venv / "bin") / "muster"

    def prepare(self) -> None:
        mirror(self.venv.resolve(), self.folder / "venv", _STAYS)

    @contextmanager
    def stopped(self) -> Iterator[None]:
        run = self.home / "run"
        if locks.is_held(run / "up.lock"):
            with suppress(ProcessLookupError, FileNotFoundError):
                os.kill(json.loads((run / "up.json").read_bytes())["pid"], signal.SIGTERM)
        for _ in polling("`muster up` to stop", 300):
            if not locks.is_held(run / "up.lock"):
                break
        self.end_leftovers()
        yield

    def check(self) -> None:
        options = [*self.plan.up_options, "--lab=0", "--check"]
        self.run([self.command, "up", *options])

    def restore(self) -> None:
        mirror(self.folder / "venv", self.venv.resolve(), _STAYS)

    def start(self) -> None:
        pass


class Clone(UnderUp):
    def prepare(self) -> None:
        super().prepare()
        self.confirm()

    def confirm(self) -> None:
        git.remove_stale_locks(self.product)
        new = git.merged(self.product, self.offer.commit)
        git.check_switch(self.product, new)
        atomic_write(self.folder / "commits", f"{git.git(self.product, 'rev-parse', 'HEAD')} {new}")

    @contextmanager
    def stopped(self) -> Iterator[None]:
        with super().stopped():
            in_use = self.venv / "in-use"
            with locks.exclusively(in_use, what="This clone", holder="`muster up`", timeout=60):
                pass
            yield

    def install(self) -> None:
        git.switch(self.product, *self._commits())
        self.sync()  # after a power cut, the launcher must still lead to the updater
        self.run([self.command, "--help"])  # the launcher installs the Python packages

    def restore(self) -> None:
        git.switch(self.product, *reversed(self._commits()))
        clone_site.move_back(self.product)
        self.sync()
        super().restore()

    def check_way_back(self) -> None:
        """Raise SetupFailed if a rollback would discard the owner's work in the clone."""
        old, new = self._commits()
        if git.git(self.product, "rev-parse", "HEAD") != new:
            raise SetupFailed(
                "The clone has other commits than the update left.",
                remedy=f"Keep them in a branch, then run: git reset --keep {new}",
            )
        git.check_switch(self.product, old)

    def _commits(self) -> list[str]:
        return (self.folder / "commits").read_text().split()


class Package(UnderUp):
    """pip works on a copy of the environment, so that an interruption cannot take the command."""

    @property
    def new(self) -> Path:
        return self.folder / "new"

    def prepare(self) -> None:
        super().prepare()
        mirror(self.folder / "venv", self.new)
        if self.offer.is_wheel:
            shutil.copy(self.offer.url, self.folder)
        else:
            source = f"git+{self.place.mirror.as_uri()}@{self.offer.commit}"
            self._pip("wheel", "--no-deps", f"--wheel-dir={self.folder}", source)
        (wheel,) = self.folder.glob("*.whl")
        self._pip("install", str(wheel))
        for script in (self.new / "bin").iterdir():  # pip has named the copy's Python in them
            if script.is_file() and bytes(self.new) in (content := script.read_bytes()):
                script.write_bytes(content.replace(bytes(self.new), bytes(self.venv)))

    def install(self) -> None:
        mirror(self.new, self.venv.resolve(), _STAYS)
        atomic_write(self.product / RECORD, record_of(self.offer, is_package=True))

    def _pip(self, *words: str) -> None:
        quiet = ("--no-input", "--disable-pip-version-check")
        self.run([self.new / "bin/python", "-I", "-m", "pip", *quiet, *words])
