"""`./muster backup restore`: replace Muster's home, databases and site with a backup."""

from collections.abc import Callable
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from cli.commands.backup import Address, Kit, Second, ask_address
from cli.options import AsJson, Yes
from runtime.opening import settings_for_machines
from runtime.terminal.render import print_result
from runtime.terminal.steps import shown_steps
from standalone.base.errors import BackupFailed, InvalidRequest

if TYPE_CHECKING:
    from fleet.home.settings import Settings
    from tasks.backups.restore import Restored, Source

Choose = Callable[[], "Source"]
_FINISHING = "Finishing the interrupted restore."
_SITE = "your site's files"


def restore(
    kit: Kit = None,
    backup: Annotated[
        str | None, typer.Option(metavar="ID", help="An id from `backup list`; else the newest.")
    ] = None,
    to: Annotated[
        Path | None,
        typer.Option(metavar="FOLDER", help="Only unpack and verify the backup in a new folder."),
    ] = None,
    trial: Annotated[
        bool,
        typer.Option("--trial", help="Restore into a new home that can run, but changes nothing."),
    ] = False,
    yes: Yes = False,
    as_json: AsJson = False,
    second: Second = False,
    address: Address = None,
    keep_site: Annotated[
        bool,
        typer.Option("--keep-site", help="On a new control node, skip the site and its settings."),
    ] = False,
) -> None:
    """Replace Muster's home, its databases and the site's files with a backup.

    The backup is verified first, then Muster is stopped. The replaced state is kept in the home. A
    control node is started again, with its cluster. If the restore is interrupted, run it again.
    Any other Muster of these machines steps down once this one runs. The exit code is 3 if a job
    is still down.
    """
    from cli.auditing import audited
    from cli.output.exit_codes import NEEDS_ATTENTION
    from cli.output.restore_report import report
    from fleet.home import control_node
    from tasks.backups.restore import check_trial

    loaded, kit = settings_for_machines(strict=False), kit and kit.absolute()
    choose = partial(_chosen, loaded, kit, backup, second=second, address=address)
    if to is not None:
        _unpack(choose(), to.absolute(), as_json=as_json)
        return
    is_node = bool(control_node.addresses())
    if trial and is_node:
        raise InvalidRequest("A control node cannot run a trial.", remedy="Use --to FOLDER.")
    if trial:
        check_trial(loaded)
    if keep_site and not is_node:
        raise InvalidRequest("--keep-site is only for a control node.", remedy="Leave it out.")
    on_node = partial(_restore_control_node, keep_site=keep_site)
    replace = on_node if is_node else partial(_replace, trial=trial)
    with audited(loaded, "restore_home", "Replace Muster's home with a backup"):
        done = replace(loaded, choose, backup, yes=yes, as_json=as_json)
        report(settings_for_machines(strict=False) if is_node else loaded, done, as_json=as_json)
        if not (is_node or trial):
            _check_settings(loaded, done.plan.site)
    if done.down:
        raise typer.Exit(NEEDS_ATTENTION)


def _replace(
    settings: Settings,
    choose: Choose,
    backup: str | None,
    *,
    yes: bool,
    as_json: bool,
    trial: bool = False,
    keep_site: bool = False,
) -> Restored:
    """Stop Muster, and replace its home and databases."""
    from cli.control_node.install import apply_site
    from fleet.home import control_node, privileges
    from runtime.up import stop
    from tasks.backups import restore as work
    from tasks.backups.waking import wake_keepers
    from tasks.home.control_node import membership, recovery, units

    step, is_node = shown_steps(as_json=as_json), bool(control_node.addresses())
    stopped = partial(units.stopped if is_node else stop.stopped, settings)
    if work.can_resume(settings):
        typer.echo(_FINISHING, err=True)
        return work.resume(settings, backup, stopped, step)
    wake_keepers(settings, step)
    with privileges.as_root():
        source = choose()
    if not (yes or trial):
        old = f"{settings.home} and {'the databases' if is_node else _SITE}"
        new = f"the backup of {source.backup.time.astimezone():%F %R} from {source.backup.host}"
        typer.confirm(f"Stop Muster, and replace {old} with {new}?", abort=True, err=True)
    if is_node and not keep_site:
        recovery.restore_site(settings, source, step, apply_site)
        settings = settings_for_machines(strict=False)
    return work.restore(
        settings,
        source,
        stopped,
        step,
        membership.check_cluster_fits if is_node else None,
        is_trial=trial,
    )


def _restore_control_node(
    settings: Settings,
    choose: Choose,
    backup: str | None,
    *,
    yes: bool,
    as_json: bool,
    keep_site: bool,
) -> Restored:
    from cli.control_node.recovery import frontend
    from fleet.backups import contents, recovery
    from fleet.home import privileges
    from tasks.backups import work
    from tasks.backups.restore import Restored
    from tasks.home.control_node.recovery import finish

    privileges.drop()
    if not privileges.is_dropped():
        raise BackupFailed(
            "On a control node, a restore must stop and start services. Nothing was changed.",
            remedy="Run it as root, with no option before the command: sudo muster backup restore",
        )
    with work.urgently(settings):
        is_replaced = not contents.unfinished_restore(settings).exists()
        done = Restored.from_file(recovery.record(settings))
        if done and is_replaced and backup is None:
            typer.echo(_FINISHING, err=True)
        else:
            done = _replace(settings, choose, backup, yes=yes, as_json=as_json, keep_site=keep_site)
            settings = settings_for_machines(strict=False)
        return finish(settings, done, frontend(settings, as_json=as_json))


def _chosen(
    settings: Settings,
    kit: Path | None,
    backup: str | None,
    *,
    second: bool,
    address: str | None = None,
) -> Source:
    from fleet.backups.choice import cautions
    from tasks.backups import timer_files
    from tasks.backups.fetch import InRepository, choose, opened

    kit = timer_files.source_of(kit, backup)
    if kit and timer_files.are_named(kit):
        source, found = timer_files.choose(kit, backup), timer_files.listing(kit)
    else:
        restic = opened(
            settings, kit, second=second, address=address, ask=ask_address, wanted=backup
        )
        found = restic.snapshots()
        wanted = backup and restic.backup_of(backup)
        source = InRepository(restic, choose(found, wanted, restic.repository.home_id))
        if restic.repository.second:
            typer.echo(
                f"Backup {source.backup.id} is read from {restic.repository.name}.", err=True
            )
    own = (each for each in found if each.home_id == source.backup.home_id)
    for caution in cautions(source.backup.id, own, datetime.now(UTC)):
        typer.secho(caution.to("en"), fg="yellow", err=True)
    return source


def _unpack(source: Source, folder: Path, *, as_json: bool) -> None:
    if folder.exists():
        raise InvalidRequest(f"{folder} exists already.", remedy="Name a new folder.")
    folder.mkdir(mode=0o700, parents=True)
    source.unpack(folder, shown_steps(as_json=as_json))
    backup = source.backup
    print_result(
        {"backup": backup, "folder": folder},
        f"Backup {backup.id} is in {folder}. It holds the SSH key of your machines.",
        as_json,
    )


def _check_settings(used: Settings, site: Path) -> None:
    """Raise BackupFailed if the restored muster.toml would start Muster on another state."""
    from fleet.home.settings import load_settings

    restored = load_settings(strict=False, site=site if site.is_dir() else None)
    names = ("home", "database_url", "prefect_database_url")
    if changed := [name for name in names if getattr(restored, name) != getattr(used, name)]:
        raise BackupFailed(
            f"The restored muster.toml changes {' and '.join(changed)}, so Muster would not find "
            "what was just restored.",
            remedy="Correct that file, or restore to where it points: run the restore again as "
            f"`muster --site {site} backup restore`, with the same arguments.",
        )
