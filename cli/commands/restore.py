"""`./muster restore`: replace Muster's home, its databases and the site's files with a backup."""

import shlex
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from cli.commands.backup import Kit
from cli.commands.operations import AsJson

if TYPE_CHECKING:
    from fleet.settings import Settings
    from tasks.backup.restic import Restic, Snapshot
    from tasks.backup.restore import Restored

_DATABASES = {
    "prefect": "Prefect's database: schedules, runs and their logs",
    "agent": "the agent's database: conversations, memories and sign-ins",
}


def restore(
    kit: Kit = None,
    backup: Annotated[
        str | None, typer.Option(metavar="ID", help="An id from `backup list`; else the newest.")
    ] = None,
    to: Annotated[
        Path | None,
        typer.Option(metavar="FOLDER", help="Only unpack and verify the backup in a new folder."),
    ] = None,
    yes: Annotated[bool, typer.Option("--yes", help="Do not ask.")] = False,
    as_json: AsJson = False,
) -> None:
    """Replace Muster's home, its databases and the site's files with a backup.

    The backup is verified first, then Muster is stopped. The replaced state is kept in the home. If
    the restore is interrupted, run it again.
    """
    from cli.output.steps import shown_steps
    from cli.registry import settings_for_machines
    from cli.up.stop import stopped
    from fleet.backup.contents import unfinished_restore
    from tasks.backup import restore as work

    loaded, step = settings_for_machines(), shown_steps(as_json=as_json)
    if to is not None:
        _unpack(*_chosen(loaded, kit, backup), to.absolute(), as_json=as_json)
        return
    _refuse_control_node()
    if unfinished_restore(loaded).exists():
        typer.echo("Finishing the interrupted restore.", err=True)
        done = work.resume(loaded, backup, partial(stopped, loaded), step)
    else:
        restic, chosen = _chosen(loaded, kit, backup)
        if not yes:
            what = f"the backup of {chosen.time.astimezone():%F %R} from {chosen.host}"
            question = f"Stop Muster, and replace {loaded.home} and your site's files with {what}?"
            typer.confirm(question, abort=True, err=True)
        done = work.restore(loaded, restic, chosen, partial(stopped, loaded), step)
    _report(loaded, done, as_json=as_json)
    _check_settings(loaded, done.plan.site)


def _chosen(
    settings: "Settings", kit: Path | None, backup: str | None
) -> "tuple[Restic, Snapshot]":
    from fleet.backup.repository import read_kit, repository_of
    from tasks.backup.fetch import choose
    from tasks.backup.restic import Restic

    restic = Restic(settings, read_kit(kit) if kit else repository_of(settings))
    return restic, choose(restic.snapshots(), backup, restic.repository.home_id)


def _unpack(restic: "Restic", backup: "Snapshot", folder: Path, *, as_json: bool) -> None:
    from cli.output.render import print_json
    from cli.output.steps import shown_steps
    from fleet.errors import InvalidRequest
    from tasks.backup.fetch import fetch

    if folder.exists():
        raise InvalidRequest(f"{folder} exists already.", remedy="Name a new folder.")
    folder.mkdir(mode=0o700, parents=True)
    fetch(restic, backup, folder, shown_steps(as_json=as_json))
    if as_json:
        print_json({"backup": backup, "folder": folder})
    else:
        typer.echo(f"Backup {backup.id} is in {folder}. It holds the SSH key of your machines.")


def _refuse_control_node() -> None:
    from fleet.errors import BackupFailed
    from fleet.host import control_node

    if control_node.addresses():
        raise BackupFailed(
            "`muster restore` cannot stop and start a control node's services yet. Nothing was "
            "changed.",
            remedy="Unpack the backup with `muster restore --to FOLDER`, and follow "
            "docs/backup.md, 'My control node's disk died'.",
        )


def _report(settings: "Settings", done: "Restored", *, as_json: bool) -> None:
    from cli.output.render import print_json

    restored, to_do = list(_restored(settings, done)), list(_to_do(settings, done))
    if as_json:
        lists = {"restored": restored, "to_do": to_do}
        print_json({"backup": done.plan.backup, "previous": done.previous, **lists})
        return
    backup = done.plan.backup
    titles = f"Restored from backup {backup.id} of {backup.time.astimezone():%F %R}", "Left to do"
    for title, lines in zip(titles, (restored, to_do), strict=True):
        typer.secho(f"\n{title}", bold=True)
        typer.echo("\n".join(f"  {line}" for line in lines))


def _restored(settings: "Settings", done: "Restored") -> Iterator[str]:
    from cli.registry import known_machines

    manifest = done.plan.manifest
    yield f"the registry; machines: {len(known_machines(settings))}"
    yield from (text for name, text in _DATABASES.items() if name in manifest.databases)
    yield f"the files in {settings.home}, such as keys, certificates and snapshots"
    yield f"the site's files in {done.plan.site}"
    for move in done.plan.moves:
        if move.source and move.source.parts[0] == "files":
            yield str(move.target)


def _to_do(settings: "Settings", done: "Restored") -> Iterator[str]:
    from fleet.boot.assets import live_id
    from fleet.cluster import credentials

    plan = done.plan
    site = "" if plan.site == settings.site else f" --site {shlex.quote(str(plan.site))}"
    yield f"Start Muster: muster{site} up"
    for target, copy in plan.skipped.items():
        yield f"{target} was left as it is. Compare it with the backup's: {done.folder / copy}"
    if live_id(settings) is None:
        yield "Before PCs boot from the network, build their files: muster assets build"
    if credentials.is_formed(settings):
        name = plan.manifest.cluster_snapshot or "backups/FILE"
        command = f"muster cluster restore {settings.home / name}"
        yield f"The cluster was not touched. Only if it has lost its state too: {command}"
    yield "Unused approvals to install, and runs that were due, were dropped. Repeat any you need."
    yield f"Once everything works, delete the replaced state: {done.folder}"


def _check_settings(used: "Settings", site: Path) -> None:
    """Raise BackupFailed if the restored muster.toml would start Muster on another state."""
    from fleet.errors import BackupFailed
    from fleet.settings import load_settings

    restored = load_settings(site=site if site.is_dir() else None)
    names = ("home", "database_url", "prefect_database_url")
    if changed := [name for name in names if getattr(restored, name) != getattr(used, name)]:
        raise BackupFailed(
            f"The restored muster.toml changes {' and '.join(changed)}, so Muster would not find "
            "what was just restored.",
            remedy="Correct that file, or restore to where it points: run the restore again as "
            f"`muster --site {site} restore`, with the same arguments.",
        )
