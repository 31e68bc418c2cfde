"""The state that a preview saw, and the check that a run still finds it.

A job's state is its record, its volume's place, and the last run that was admitted to change it.
`locks/application-NAME.run` holds that run's id. A machine's state is its id and its host keys.
A basis lists their digests, with commas: the job's, and `NAME:DIGEST` for each machine.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING

from fleet.base.messages import localized
from fleet.cluster.jobs import names as job_names
from fleet.cluster.jobs.plan_digest import digest_of
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import PreviewOutdated, SetupFailed

if TYPE_CHECKING:
    from fleet.applications.records import Record

UNKNOWN = "unknown"
"""The basis of a job of which the home knows nothing."""
_PREFIX = "application-"


class Bases:
    """The basis of each job that the home knows, as it is now."""

    def __init__(self, settings: Settings) -> None:
        from fleet.applications import records  # noqa: PLC0415
        from fleet.cluster import volumes  # noqa: PLC0415 - slow

        self._facts = defaultdict[str, list[object]](list)
        for path in settings.locks_dir.glob(f"{_PREFIX}*.run"):
            self._facts[path.stem.removeprefix(_PREFIX)].append(_last_run(path))
        with suppress(SetupFailed):  # the look reports a damaged file that it needs
            for volume in volumes.read(settings).volumes:
                self._facts[_key(volume.name)].append((volume.machine, volume.path))
        for name in job_names.applications(settings.home):
            with suppress(SetupFailed):
                if record := records.read(settings.home, name):
                    self._facts[_key(name)].append(_choices_in(record))

    def of(self, name: str) -> str:
        facts = self._facts.get(_key(name))
        return digest_of(repr(facts))[:16] if facts else UNKNOWN


def of_machine(machine: Machine) -> str:
    """The machine's entry of a basis."""
    identity = machine.id, sorted(machine.ssh_host_keys or ())
    return f"{machine.name}:{digest_of(repr(identity))[:12]}"


def require_same(basis: str, machines: Iterable[Machine]) -> None:
    """Raise PreviewOutdated if a name in `basis` has come to mean another machine or system."""
    seen = {entry.partition(":")[0]: entry for entry in basis.split(",") if ":" in entry}
    for machine in machines:
        if machine.name in seen and seen[machine.name] != of_machine(machine):
            raise localized(PreviewOutdated, "preview-outdated", job=machine.name)


def lock_path(settings: Settings, name: str) -> Path:
    return settings.locks_dir / f"{_PREFIX}{_key(name)}.lock"


@contextmanager
def admitted(
    settings: Settings, name: str, basis: str | None, run: str, log: Callable[[str], None]
) -> Iterator[None]:
    """Hold a job's lock for a change. Raises PreviewOutdated unless the job is as `basis` says.

    A run without a preview, such as a schedule's, has no basis. A retry, or a plan's later step,
    goes on from its run's own changes, unless another run was admitted since.
    """
    path = lock_path(settings, name)
    with locks.hold(path, what=name, timeout=settings.lock_timeout, waiting=log):
        if _last_run(last := path.with_suffix(".run")) != run:
            seen = (basis or "").partition(",")[0]
            if seen and ":" not in seen and seen != Bases(settings).of(name):
                raise localized(PreviewOutdated, "preview-outdated", job=name)
            atomic_write(last, f"{run}\n", 0o600)
        yield


def _choices_in(record: Record) -> object:
    """The parts of a record that a preview depends on, without a deployment's progress."""
    present, way = record.present, record.way_back
    return present.file.digest, present.images, way and way.backup, record.is_removed


def _last_run(path: Path) -> str:
    return path.read_text(errors="replace").strip() if path.exists() else ""


def _key(name: str) -> str:
    """Requests name a job in any letter case, with or without its namespace."""
    name = name.lower().partition("@")[0]
    # A Nomad job's name may be no file name.
    return name if re.fullmatch(r"[\w.-]{1,100}", name, re.ASCII) else digest_of(name)
