"""Check applications: their sizes, their containers' layers and, if wanted, newer images."""

import logging
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime

from clients import app_store
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications import records
from fleet.applications.compose import checks
from fleet.applications.compose.checks import Checks, ImageCheck, LayerCheck
from fleet.applications.store import listing
from fleet.backups import volume_status
from fleet.base.processes.worker_thread import WorkerThread
from fleet.cluster import volumes
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry
from standalone.base.errors import MusterError

logger = logging.getLogger(__name__)

_POLL_SECONDS = 30.0
_MEASURE_SECONDS = 120.0
_NEVER = datetime.min.replace(tzinfo=UTC)


class ApplicationWatch(WorkerThread):
    def __init__(self, settings: Settings, registry: Registry) -> None:
        super().__init__("applications", stop_timeout=2.0)
        self._settings, self._registry = settings, registry

    def _run(self) -> None:
        while not self._stopping.wait(_POLL_SECONDS):
            try:
                if job_names.applications(self._settings.home):
                    with self._registry.read() as session:
                        fleet = machines.listing(session)
                    check_next(self._settings, fleet, datetime.now(UTC))
                    check_layers(self._settings, fleet, datetime.now(UTC))
                    check_store(self._settings)
            except MusterError as error:  # a damaged file has a condition of its own
                logger.debug("the applications cannot be checked: %s", error)
            except Exception:
                logger.exception("the check of the applications failed and will be retried")


def check_next(settings: Settings, fleet: Sequence[Machine], now: datetime) -> None:
    """Make one check that is due, so that a round stays short. No machine is woken."""
    home, placement, saved = settings.home, volumes.read(settings), volume_status.read(settings)
    known = {name: x for name, x in checks.read(home).items() if name in placement.applications}
    online = {each.name: each for each in fleet if each.health.status == "online"}
    for volume in (each for each in placement.volumes if each.machine in online):
        if not ((record := records.read(home, volume.name)) and record.present.revision):
            continue
        shell, last = Shell(settings, online[volume.machine]), known.get(volume.name, Checks())
        found: dict[str, object]
        if settings.check_images and last.needs_images(record.present.images, now):
            found = {"images": _images(Runner(shell), record.present, volume.path, now)}
        elif last.needs_size(saved.get(volume.id, volume_status.Latest()).whole_at, now):
            found = {"size": _size(shell, volume.path), "measured_at": now}
        else:
            continue
        checks.write(home, known | {volume.name: last.model_copy(update=found)})
        return


def check_layers(settings: Settings, fleet: Sequence[Machine], now: datetime) -> None:
    """Look for databases in the containers of the application that has waited longest."""
    home, online = settings.home, {x.name: x for x in fleet if x.health.status == "online"}
    known, due = checks.read(home), list[tuple[LayerCheck, volumes.Volume]]()
    for volume in (each for each in volumes.read(settings).volumes if each.machine in online):
        if (record := records.read(home, volume.name)) and (revision := record.present.revision):
            last = known.get(volume.name, Checks())
            if last.needs_layers(revision, now):
                earlier = last.layers or LayerCheck(at=_NEVER, revision=0)
                due.append((earlier.model_copy(update={"revision": revision}), volume))
    if not due:
        return
    found, volume = min(due, key=lambda each: each[0].at)
    databases = found.databases
    with suppress(MusterError):  # without an answer, the last one holds
        databases = Runner(Shell(settings, online[volume.machine])).databases(volume.name)
    found = found.model_copy(update={"at": now, "databases": databases})
    last = known.get(volume.name, Checks())
    checks.write(home, known | {volume.name: last.model_copy(update={"layers": found})})


def check_store(settings: Settings) -> None:
    """Keep the store's copy a day old at most, while it can have an update for an application."""
    if not settings.app_store or ((last := listing.read(settings)) and not last.read_at):
        return  # a store that has never answered waits for the owner's next search
    files = (records.deployed(settings.home, x) for x in job_names.applications(settings.home))
    if any(each and each.origin for each in files):
        app_store.current(settings)


def _images(runner: Runner, present: records.Version, folder: str, now: datetime) -> ImageCheck:
    """Compares what `job update` does."""
    hide = present.file.secrets().hider()
    try:
        old, new = runner.pins(folder), runner.resolve(present.application, {})
    except MusterError as error:
        return ImageCheck(at=now, deployed=present.images, error=hide(error.detail))
    newer = tuple(hide(image) for image, pin in new.items() if pin != old.get(image))
    return ImageCheck(at=now, deployed=present.images, newer=newer)


def _size(shell: Shell, folder: str) -> int | None:
    """du also fails for a file that vanishes meanwhile, but still prints the sum."""
    command = ["du", "--summarize", "--bytes", "--", f"{folder}/"]
    try:
        return int(shell.run(command, seconds=_MEASURE_SECONDS).stdout.partition("\t")[0])
    except MusterError, ValueError:
        return None
