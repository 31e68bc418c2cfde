"""`./muster volume`: the host volumes in which jobs keep their data."""

from functools import partial
from typing import TYPE_CHECKING, Annotated, Any

import typer

from cli.commands.operations import AsJson, Force, Yes
from cli.groups import Group
from cli.output.render import print_json, print_table
from cli.registry import known_machines, settings_for_machines
from fleet.errors import MusterError

if TYPE_CHECKING:
    from fleet.settings import Settings
    from tasks.volumes.restore import Plan

app = typer.Typer(
    cls=Group, help="Jobs' host volumes: list, add, remove, restore, move.", no_args_is_help=True
)

Name = Annotated[str, typer.Argument(metavar="VOLUME", help="The volume.", show_default=False)]
Source = Annotated[
    str | None,
    typer.Option("--from", metavar="MACHINE", help="Its machine, if several have such a volume."),
]
NewPath = Annotated[
    str | None,
    typer.Option(metavar="FOLDER", help="Its folder on the new machine, if not the same."),
]


@app.command("list")
def list_volumes(
    name: Annotated[
        str | None, typer.Argument(metavar="VOLUME", help="List this volume's backups instead.")
    ] = None,
    source: Source = None,
    as_json: AsJson = False,
) -> None:
    """List the volumes with their machines and last backups."""
    from fleet.cluster import volumes
    from tasks.volumes.repository import VolumeRepository

    loaded = settings_for_machines()
    if name:
        volume = volumes.read(loaded).choose(name, source)
        found = [each.model_dump() for each in VolumeRepository(loaded).backups(volume)]
        columns, none = ("id", "time", "machine"), f"{volume} has no backup yet: muster backup now"
    else:
        found = _overview(loaded)
        columns = ("name", "machine", "path", "state", "saved_at")
        none = "There are no volumes. Create one: muster volume add NAME MACHINE"
    if as_json:
        print_json(found)
    elif found:
        titles = [each.replace("saved_at", "last backup") for each in columns]
        print_table(titles, [[each[column] for column in columns] for each in found])
        for each in found:
            if failure := each.get("failure"):
                typer.secho(f"{each['name']}: {failure}", fg="yellow", err=True)
    else:
        typer.echo(none)


@app.command("restore")
def restore(
    name: Name,
    *,
    to: Annotated[
        str | None, typer.Option(metavar="MACHINE", help="Restore it on another machine.")
    ] = None,
    backup: Annotated[
        str | None, typer.Option(metavar="ID", help="This backup instead of the newest.")
    ] = None,
    source: Source = None,
    path: NewPath = None,
    yes: Yes = False,
    force: Force = False,
    as_json: AsJson = False,
) -> None:
    """Restore a volume from a backup, also when its machine is dead. Its jobs follow."""
    given = {"name": name, "source": source, "to": to, "path": path, "backup": backup}
    _place("restore-volume", given, yes=yes, force=force, as_json=as_json)


@app.command("move")
def move(
    name: Name,
    *,
    to: Annotated[str, typer.Option(metavar="MACHINE", help="Its new machine.")],
    source: Source = None,
    path: NewPath = None,
    yes: Yes = False,
    force: Force = False,
    as_json: AsJson = False,
) -> None:
    """Move a volume with its present files to another machine. Its jobs stop, and follow."""
    given = {"name": name, "source": source, "to": to, "path": path}
    _place("move-volume", given, yes=yes, force=force, as_json=as_json)


def _place(flow: str, given: dict[str, Any], *, yes: bool, force: bool, as_json: bool) -> None:
    from cli.flow_run import run_to_end
    from cli.losses import accepted
    from tasks.volumes.jobs import VolumeJobs
    from tasks.volumes.restore import Request, plan

    loaded, tell = settings_for_machines(), partial(typer.echo, err=as_json)
    request = Request.model_validate(given | {"is_move": flow == "move-volume"})
    planned = plan(loaded, fleet := known_machines(loaded), request)
    tell(_preview(planned))
    if not planned.is_there:
        changes = VolumeJobs(loaded, fleet, planned.before).disturbances()
        given |= accepted(loaded, changes, may_lose=force or not yes)
        if not yes:
            typer.confirm("Go on?", abort=True, err=True)
    approved = {"source": planned.before.machine}
    approved |= {"backup": planned.backup.id} if planned.backup else {}
    run_to_end(loaded, f"{flow}/{flow}", given | approved, tell=tell)
    if as_json:
        print_json(planned)


def _preview(plan: "Plan") -> str:
    before, after = plan.before, plan.after
    if plan.is_there:
        return (
            f"{after.name} is already on {after.machine}, and keeps its files. Checking its jobs."
        )
    where = f"{after.path} on {after.machine}"
    if plan.backup is None:
        return f"The jobs that use {before} stop, and start again with its files in {where}."
    return (
        f"The jobs that use {before} stop, and start again with the backup of "
        f"{plan.backup.time.astimezone():%F %R} in {where}. They will not see later changes."
    )


def _overview(settings: "Settings") -> list[dict[str, object]]:
    import asyncio
    from contextlib import suppress

    from clients.cluster.connection import on_nomad
    from clients.cluster.nomad import Nomad
    from fleet.backup import volume_status
    from fleet.cluster import volumes

    found, fleet = volumes.read(settings).volumes, known_machines(settings)
    latest, ready = volume_status.read(settings), None
    with suppress(MusterError):
        nodes = asyncio.run(on_nomad(settings, fleet, Nomad.nodes)) if found else ()
        ready = {node.name: node for node in nodes if node.status == "ready"}

    def state(volume: volumes.Volume) -> str:
        if volume.machine not in {each.name for each in fleet}:
            return "retired"
        if ready is None or volume.machine not in ready:
            return "unknown" if ready is None else "offline"
        node = ready[volume.machine]
        if volume.name not in node.volumes:
            return "missing"
        return "ready" if node.eligibility == "eligible" else "drained"

    return [
        each.model_dump()
        | {"state": state(each)}
        | latest.get(each.id, volume_status.Latest()).model_dump()
        for each in found
    ]
