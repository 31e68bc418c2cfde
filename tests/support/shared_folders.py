"""A home whose applications mount folders of their machines."""

from collections.abc import Sequence

from fleet.applications import records
from fleet.applications.compose import privileges
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.cluster import credentials, volumes
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings


def application(name: str, *paths: str, back_up: Sequence[str] = ()) -> Application:
    mounts = [{"type": "bind", "source": path, "target": f"/{n}"} for n, path in enumerate(paths)]
    config = {"services": {"web": {"image": "a", "volumes": mounts}}}
    return Application(name=name, config=config | {privileges.JOINED: list(back_up)})


def record(
    settings: Settings,
    present: Application,
    machine: str,
    *,
    folder: str = "",
    earlier: Application | None = None,
) -> volumes.Volume:
    """Record it as deployed, with a way back to `earlier` or else to the same file."""
    now, then = (
        records.Version(file=JobFile(text="", application=each), revision=1)
        for each in (present, earlier or present)
    )
    way = records.WayBack(version=then, backup="0a1b", time="2026-01-01 00:00")
    records.write(settings.home, records.Record(present=now, way_back=way))
    job_names.remember(settings.home, name := present.name)
    credentials.folder_of(settings).mkdir(parents=True, exist_ok=True)
    given = {name: volumes.Folder(path=folder or f"/srv/{name}")}
    volumes.set_given(settings, machine, {**volumes.read(settings).given.get(machine, {}), **given})
    return volumes.read(settings).choose(name)
