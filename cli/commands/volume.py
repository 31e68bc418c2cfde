"""`./muster volume`: the host volumes in which jobs keep their data."""

from datetime import UTC, datetime
from functools import cache, partial
from pathlib import PurePosixPath
from typing import TYPE_CHECKING, Annotated, Any

import typer

from cli.commands.backup import Second
from cli.options import AsJson, Force, Plan, Yes
from fleet.base.error_details import details_last
from runtime.opening import known_machines, settings_for_machines
from runtime.terminal.render import print_json, print_table
from standalone.base.errors import MusterError

if TYPE_CHECKING:
    from collections.abc import Iterable

    from fleet.backups.choice import Dated
    from fleet.backups.volume_backups import BackupEntry, VolumeBackup
    from fleet.backups.volume_history import History
    from fleet.home.settings import Settings
    from tasks.backups.restore_volumes import Plan as Placing

app = typer.Typer(help="Jobs' host volumes: list, add, remove, back up, find files, restore, move.")

_TITLES = {"saved_at": "last backup", "verified_at": "verified", "deleted": "of the deleted"}
_ENTRY = ("path", "kind", "size", "changed")
_ONLY = (
    "Only this file or folder, from the newest backup that has it: its path in a container or in "
    "the volume, or a part of its name."
)

Name = Annotated[str, typer.Argument(metavar="VOLUME", help="The volume.", show_default=False)]
Source = Annotated[
    str | None,
    typer.Option("--from", metavar="MACHINE", help="Its machine, if several have such a volume."),
]
Backup = Annotated[
    str | None, typer.Option(metavar="ID", help="This backup instead of the newest.")
]
NewerImages = Annotated[
    bool,
    typer.Option(
        "--newer-images", help="If the registry has deleted an image, use its tag's present one."
    ),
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
    second: Second = False,
    deleted: Annotated[
        bool, typer.Option("--deleted", help="List the backups of all deleted volumes instead.")
    ] = False,
) -> None:
    """List the volumes with their machines and last backups."""
    from fleet.backups.volume_history import deleted_among
    from fleet.backups.volume_repositories import volume_ids
    from fleet.cluster import volumes

    loaded = settings_for_machines()
    if deleted:
        from tasks.backups.volumes.revival import rediscover

        rediscover(loaded)
    gone = {each.id: each.name for each in deleted_among(volumes.read(loaded), volume_ids(loaded))}
    if name or deleted:
        ids = _history(loaded, name, source).ids if name else gone
        backups = _backups(loaded, ids, second=second)
        now = datetime.now(UTC)
        found = [
            each.model_dump() | {"flaw": each.flaw(now), "deleted": gone.get(each.volume)}
            for each in backups
        ]
        columns = ("id", "time", "machine", "size", "files", "flaw")
        if any(each["deleted"] for each in found):
            columns += ("deleted",)
        none = f"{name} has no backup yet: muster backup create"
        none = none if name else "No deleted volume has a backup."
    else:
        found = _overview(loaded)
        columns = ("name", "machine", "path", "state", "saved_at", "size", "verified_at")
        none = "There are no volumes. Create one: muster volume add NAME MACHINE"
    if as_json:
        print_json(found)
    elif found:
        titles = [_TITLES.get(each, each) for each in columns]
        shown = [each | {"size": _size(each["size"])} for each in found]
        print_table(titles, [[each[column] for column in columns] for each in shown])
        for each in found:
            for failure in filter(None, (each.get("failure"), each.get("damage"))):
                typer.secho(f"{each['name']}: {failure}", fg="yellow", err=True)
    else:
        typer.echo(none)
    if gone and not (name or deleted or as_json):
        names = ", ".join(sorted({*gone.values()}))
        typer.echo(f"Deleted: {names}. See their backups: muster volume list --deleted", err=True)


@app.command("files")
def files(
    name: Name,
    path: Annotated[
        str, typer.Argument(help="A folder in a container or in the volume.", show_default=False)
    ] = "",
    backup: Backup = None,
    source: Source = None,
    as_json: AsJson = False,
) -> None:
    """List a folder of a volume's backup."""
    from clients.backup_search import BackupSearch
    from tasks.backups.restore_volumes import readable

    loaded = settings_for_machines()
    repository, (chosen, *_) = readable(loaded, _history(loaded, name, source), backup)
    _warn_of_flaws(chosen, repository.backups(chosen.volume))
    search = BackupSearch(loaded, repository, [chosen])
    mounted = [] if path or as_json else search.mounted()
    found = mounted or search.folder(path.removeprefix(f"{name}:"))
    if as_json:
        print_json(found)
    elif found:
        print_table(_ENTRY, list(map(_row, found)))
    else:
        typer.echo("This folder is empty.")
    if mounted:
        typer.echo(f"For the volume's own folder: muster volume files {name} .", err=True)


@app.command("find")
def find(
    name: Name,
    text: Annotated[str, typer.Argument(help="A part of a file's name, or its path.")],
    source: Source = None,
    as_json: AsJson = False,
) -> None:
    """Find a file in all of a volume's backups, and show the newest backup that has it."""
    from clients.backup_search import BackupSearch, hints_to_others
    from tasks.backups.restore_volumes import readable

    loaded = settings_for_machines()
    repository, backups = readable(loaded, _history(loaded, name, source), with_others=True)
    found = BackupSearch(loaded, repository, backups).find(text.removeprefix(f"{name}:"))
    times = {each.id: each.time for each in backups}
    if as_json:
        print_json(found.entries)
    elif found.entries:
        rows = [(*_row(each), each.backup, times[str(each.backup)]) for each in found.entries]
        print_table((*_ENTRY, "backup", "backed up"), rows)
        typer.echo(f"To get one back: muster volume restore {name} --only PATH", err=True)
    else:
        typer.echo(f"No backup of {name} has such a file.")
    if found.count > len(found.entries):
        typer.echo("There are more matches. Give more of the name.", err=True)
    for hint in hints_to_others(loaded, name):
        typer.echo(hint, err=True)


def _backups(settings: Settings, ids: Iterable[str], *, second: bool) -> list[VolumeBackup]:
    """The backups of these volumes, oldest first."""
    from fleet.backups.volume_history import deleted
    from tasks.backups.fetch import opened
    from tasks.backups.restore_volumes import source_of
    from tasks.backups.volumes.repository import VolumeRepository

    copies = second and VolumeRepository(settings, opened(settings, None, second=True).repository)
    found = (b for x in ids for b in (copies or source_of(settings, deleted(x))).backups(x))
    return sorted(found, key=lambda each: each.time)


def _history(settings: Settings, name: str, source: str | None) -> History:
    from fleet.backups.volume_history import history_of
    from fleet.backups.volume_repositories import volume_ids
    from fleet.cluster import volumes

    return history_of(volumes.read(settings), volume_ids(settings), name, source)


def _row(entry: BackupEntry) -> tuple[object, ...]:
    from standalone.base.remote_text import sanitize

    return sanitize(entry.shown, 4096), entry.kind, _size(entry.size), entry.changed_at


@app.command("backup")
def back_up(
    name: Name,
    *,
    as_is: Annotated[
        bool,
        typer.Option("--as-is", help="Even if almost empty, missing a mount, or partly restored."),
    ] = False,
    source: Source = None,
    yes: Yes = False,
    plan: Plan = False,
    as_json: AsJson = False,
) -> None:
    """Back up one volume now. Its jobs pause briefly if they write meanwhile."""
    from catalogue.backups.volume_data import backup_volume
    from cli.flow_commands import run_here

    given = {"volume": name, "source": source or "", "as_is": as_is}
    work = partial(_save, name, source, as_is=as_is, as_json=as_json)
    run_here(backup_volume, given, work, plan=plan, yes=yes, as_json=as_json)


def _save(name: str, source: str | None, *, as_is: bool, as_json: bool) -> None:
    from runtime.terminal.steps import shown_steps
    from tasks.backups.save_volumes import save_volume
    from tasks.backups.second import copy_volume

    loaded, step = settings_for_machines(), shown_steps(as_json=as_json)
    outcome = save_volume(loaded, name, source, as_is=as_is, step=step)
    copied = copy_volume(loaded, outcome.volume, outcome.machine, step) if outcome.backup else None
    if as_json:
        print_json(outcome.model_dump() | {"second": copied})
    typer.echo(details_last(outcome.sentence()), err=as_json or not outcome.backup)
    if copied:
        typer.echo(details_last(copied.text), err=as_json or not copied.succeeded)
    if not outcome.backup:
        raise typer.Exit(1)


@app.command("restore")
def restore(
    name: Name,
    *,
    to: Annotated[
        str | None,
        typer.Option("--to", "--on", metavar="MACHINE", help="Restore it on another machine."),
    ] = None,
    backup: Backup = None,
    only: Annotated[
        str | None,
        typer.Option(metavar="PATH", help=_ONLY),
    ] = None,
    source: Source = None,
    path: NewPath = None,
    newer_images: NewerImages = False,
    yes: Yes = False,
    force: Force = False,
    plan: Plan = False,
    as_json: AsJson = False,
) -> None:
    """Restore a volume from a backup, also when its machine is dead, or after it was deleted.

    Its jobs stop, and follow it. For a file that is missing, they keep running.
    """
    given = {"name": name, "source": source, "to": to, "path": path, "backup": backup, "only": only}
    _place("restore-volume", given, newer_images, plan=plan, yes=yes, force=force, as_json=as_json)


@app.command("move")
def move(
    name: Name,
    *,
    to: Annotated[str, typer.Option(metavar="MACHINE", help="Its new machine.")],
    source: Source = None,
    path: NewPath = None,
    newer_images: NewerImages = False,
    yes: Yes = False,
    force: Force = False,
    plan: Plan = False,
    as_json: AsJson = False,
) -> None:
    """Move a volume with its present files to another machine. Its jobs stop, and follow."""
    given = {"name": name, "source": source, "to": to, "path": path}
    _place("move-volume", given, newer_images, plan=plan, yes=yes, force=force, as_json=as_json)


def _place(*given: Any, **flags: Any) -> None:
    from cli.operation_run import previewing_again

    previewing_again(partial(_place_once, *given, **flags))


def _place_once(
    flow: str, wanted: dict[str, Any], newer_images: bool, *, as_json: bool, **flags: Any
) -> None:
    from catalogue.entries import all_operations
    from cli.operation_run import follow_log, submit
    from fleet.base.messages import translate
    from tasks.backups.restore_volumes import Request, plan

    loaded, tell = settings_for_machines(), partial(typer.echo, err=as_json)
    request = Request.model_validate(wanted | {"is_move": flow == "move-volume"})
    planned = cache(lambda: plan(loaded, known_machines(loaded), request))
    given = {name: value or "" for name, value in wanted.items()}
    given |= {"volume": request.name, "machine": request.to or "", "plan": planned}
    given |= {"newer_images": newer_images}
    if done := submit(all_operations()[flow], given, as_json=as_json, question="Go on?", **flags):
        tell(_preview(planned()))
        if flags["yes"] and (backup := planned().backup):
            _warn_of_flaws(backup, planned().choices)
        if planned().is_beside_backup:
            tell(translate("restore-volume-beside-backup", "en", machine=planned().after.machine))
        follow_log(done, as_json=as_json)
        if as_json:
            print_json(planned())


def _preview(plan: Placing) -> str:
    before, after = plan.before, plan.after
    if plan.is_there:
        return (
            f"{after.name} is already on {after.machine}, and keeps its files. Checking its jobs."
        )
    where = f"{PurePosixPath(after.path, plan.only)} on {after.machine}"
    if plan.backup and (plan.is_missing or plan.is_deleted):
        time = f"{plan.backup.time.astimezone():%F %R}"
        return f"{plan.shown or after} comes back from the backup of {time}. No job stops."
    if plan.backup is None:
        return f"The jobs that use {before} stop, and start again with its files in {where}."
    return (
        f"The jobs that use {before} stop, and start again with the backup of "
        f"{plan.backup.time.astimezone():%F %R} in {where}. They will not see later changes"
        f"{' there' if plan.only else ''}."
    )


def _warn_of_flaws(chosen: Dated, backups: Iterable[Dated]) -> None:
    from fleet.backups.choice import cautions

    for caution in cautions(chosen.id, backups, datetime.now(UTC)):
        typer.secho(caution.to("en"), fg="yellow", err=True)


def _size(size: Any) -> str | None:
    from fleet.base.sizes import size_text

    return None if size is None else size_text(size)


def _overview(settings: Settings) -> list[dict[str, object]]:
    import asyncio
    from contextlib import suppress

    from clients.cluster.connection import on_nomad
    from clients.cluster.nomad import Nomad
    from fleet.backups import volume_status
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
