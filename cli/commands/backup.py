"""`./muster backup`: backups of Muster's home, its databases and the site folder."""

import os
import shutil
import sys
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from datetime import UTC, datetime
from functools import partial
from operator import attrgetter
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from cli.commands import backup_kit
from cli.options import AsJson, Plan, Yes
from fleet.base.error_details import details_last
from runtime.opening import known_machines, registry, settings_for_machines
from runtime.terminal.render import print_json, print_result, print_table
from runtime.terminal.steps import shown_steps
from standalone.base.errors import InvalidRequest, MusterError

if TYPE_CHECKING:
    from fleet.backups.repository import Repository
    from fleet.home.settings import Settings
    from tasks.backups.save import Saved
    from tasks.backups.save_volumes import Outcome
    from tasks.backups.second import Outcome as SecondOutcome

app = typer.Typer(help="Backups of Muster and of jobs' volumes.")
Kit = Annotated[
    Path | None,
    typer.Argument(
        help="A recovery kit, or a control node's folder of backups; else this home's backups."
    ),
]
Second = Annotated[bool, typer.Option("--second", help="Use the second repository.")]
Address = Annotated[
    str | None,
    typer.Option(metavar="IP", help="The new address of the machine that keeps the backups."),
]


def ask_address(problem: str) -> str:
    """Ask where the backups' machine is now; empty without a terminal."""
    if not sys.stdin.isatty():
        return ""
    typer.echo(problem, err=True)
    question = "If its machine has a new IP address, enter that (or nothing, to give up)"
    return typer.prompt(question, default="", show_default=False, err=True).strip()


@app.command("setup")
def setup(
    repository: Annotated[
        str | None,
        typer.Argument(help="A folder on a second disk, or a restic address."),
    ] = None,
    machine: Annotated[
        str | None, typer.Option(metavar="NAME", help="Keep the backups on this machine.")
    ] = None,
    yes: Annotated[bool, typer.Option("--yes", help="Accept the proposed machine.")] = False,
    as_json: AsJson = False,
    second: Annotated[
        bool | None,
        typer.Option(
            "--second/--no-second",
            help="Set a second repository, which gets a copy of every backup; or end the copies.",
        ),
    ] = None,
    plan: Plan = False,
) -> None:
    """Choose where backups go, make the first backup, and hand over the recovery kit.

    Without an argument, it proposes another machine of the fleet, and a second for a copy. From
    then on, Muster makes a backup every hour and checks the newest one every week.

    For s3:https://HOST/BUCKET it asks for the keys, or takes AWS_ACCESS_KEY_ID and
    AWS_SECRET_ACCESS_KEY. They go into the kit.
    """
    from catalogue.backups.runs import setup_backup
    from cli.flow_commands import run_here
    from fleet.backups.defaults import proposed_copy
    from fleet.base.values import restic_address
    from fleet.home import privileges

    if repository is not None and machine is not None:
        raise typer.BadParameter("Name a repository or a machine, not both.")
    if second is False and (repository or machine):
        raise typer.BadParameter("--no-second takes no repository or machine.")
    if repository is not None and repository.strip():
        repository = restic_address(repository)  # a relative path, before the folder changes
    privileges.drop()
    loaded = settings_for_machines()
    is_set = not second and loaded.backup_repository is not None
    is_proposed = repository is None and machine is None and second is not False and not is_set
    machine = _proposed(loaded, is_second=bool(second)) if is_proposed else machine
    chosen = {"second": {True: "on", False: "off", None: ""}[second], "is_proposed": is_proposed}
    copy_on = None
    if machine and is_proposed and not second:
        copy_on = proposed_copy(loaded, known_machines(loaded), machine)
    run_here(
        setup_backup,
        {"machine": machine or "", "chosen": chosen | {"copy_on": copy_on}},
        partial(
            _set_up, loaded, repository, machine, copy_on, second=second, as_json=as_json, yes=yes
        ),
        plan=plan,
        yes=yes,
        as_json=as_json,
        question=f"Keep the backups on {' and '.join(filter(None, (machine, copy_on)))}?",
    )


def _set_up(
    loaded: Settings,
    repository: str | None,
    machine: str | None,
    copy_on: str | None,
    *,
    second: bool | None,
    as_json: bool,
    yes: bool,
) -> None:
    from fleet.backups.repository import own_kit
    from tasks.backups import second as copies
    from tasks.backups.setup import adopt, adopt_second

    if second is False:
        adopt_second(loaded, None)
        ended = "Backups are no longer copied. Earlier copies stay where they are."
        print_result({"kit": own_kit(loaded)}, ended, as_json)
        return
    _ensure_programs(loaded, repository or "")
    chosen = _chosen(loaded, repository, machine, is_second=bool(second))
    _refuse_read_only_folder(loaded, chosen)
    (adopt_second if second else adopt)(loaded, chosen)
    lacks_second = False
    try:
        if copy_on:
            adopt_second(loaded, _on_machine(loaded, copy_on))
    except MusterError as error:  # the first repository still gets its backup
        lacks_second = True
        remedy = f"To try again: muster backup setup --second --on {copy_on}"
        text = details_last(f"{copy_on} gets no copy. {error.detail} {remedy}")
        typer.secho(text, fg="yellow", err=True)
    _start_schedules(loaded)
    try:
        saved, volumes = _save(loaded, as_json=as_json)
        copied = _shown(copies.copy(loaded, shown_steps(as_json=as_json)), as_json=as_json)
    except MusterError:  # the home's backup may have succeeded
        backup_kit.hand_over(loaded, as_json=as_json, yes=yes)
        raise
    if as_json:
        print_json({"kit": own_kit(loaded), "backup": saved, "volumes": volumes, "second": copied})
    backup_kit.hand_over(loaded, as_json=as_json, yes=yes)
    if lacks_second or (copied and not copied.succeeded):
        raise typer.Exit(1)


app.command("kit")(backup_kit.kit)


@app.command("create")
def create(yes: Yes = False, plan: Plan = False, as_json: AsJson = False) -> None:
    """Back up Muster and jobs' volumes, and delete old backups. Muster may be running."""
    from catalogue.backups.runs import backup_home
    from cli.flow_commands import run_here

    with nullcontext() if plan else _failure_recorded(settings_for_machines(), "backup"):
        run_here(backup_home, {}, partial(_now, as_json), plan=plan, yes=yes, as_json=as_json)


def _now(as_json: bool) -> None:
    from tasks.backups import second

    loaded = settings_for_machines()
    saved, volumes = _save(loaded, as_json=as_json)
    copied = _shown(second.copy(loaded, shown_steps(as_json=as_json)), as_json=as_json)
    if as_json:
        print_json(saved.model_dump() | {"volumes": volumes, "second": copied})
    if any(each.failure for each in volumes) or (copied and not copied.succeeded):
        raise typer.Exit(1)


@app.command("prune")
def prune(yes: Yes = False, plan: Plan = False, as_json: AsJson = False) -> None:
    """Delete the backups that are past their retention, also from a full repository."""
    from catalogue.backups.runs import prune_backups
    from cli.flow_commands import run_here

    run_here(prune_backups, {}, partial(_prune, as_json), plan=plan, yes=yes, as_json=as_json)


def _prune(as_json: bool) -> None:
    from tasks.backups import prune as pruning

    names = pruning.prune(settings_for_machines(), shown_steps(as_json=as_json))
    print_result({"repositories": names}, f"Pruned {' and '.join(names)}.", as_json)


@app.command("list")
def list_backups(
    kit: Kit = None, as_json: AsJson = False, second: Second = False, address: Address = None
) -> None:
    """List the backups, oldest first, and what each machine's death would cost."""
    from tasks.backups import fetch, timer_files

    loaded = settings_for_machines(strict=False)
    kit = timer_files.source_of(kit)
    if kit and timer_files.are_named(kit):
        found = timer_files.listing(kit)
    else:
        restic = fetch.opened(loaded, kit, second=second, address=address, ask=ask_address)
        found = restic.snapshots()
        if restic.repository.second:
            typer.echo(f"These are the backups in {restic.repository.name}.", err=True)
    if as_json:
        print_json(found)
    elif found:
        rows = [(b.id, b.time, b.host, b.home_id, b.flaw(datetime.now(UTC))) for b in found]
        print_table(("id", "time", "computer", "home", "flaw"), rows)
    else:
        typer.echo("There is no backup yet: muster backup create")
    if not (kit or as_json):
        _print_losses(loaded)


def _print_losses(settings: Settings) -> None:
    """The list is needed most when the home is lost or damaged, so this must not fail it."""
    from sqlalchemy.exc import SQLAlchemyError

    from fleet.backups import losses
    from fleet.home import privileges
    from tasks.backups.databases import databases_of

    try:
        privileges.drop()  # a control node's root must leave no files in the home
        if databases_of(settings)[0].exists:  # opening a registry would create it
            typer.echo()
            for each in losses.of_fleet(settings, known_machines(settings)):
                typer.echo(losses.sentence(each, settings.zone).to("en"))
    except MusterError, OSError, SQLAlchemyError:
        typer.echo("What a dead machine would cost is unknown. Run: muster doctor", err=True)


@app.command("check")
def check(yes: Yes = False, plan: Plan = False, as_json: AsJson = False) -> None:
    """Check the repository, read the newest backup back, and open its databases."""
    from catalogue.backups.runs import check_backup
    from cli.flow_commands import run_here

    with nullcontext() if plan else _failure_recorded(settings_for_machines(), "check"):
        run_here(check_backup, {}, partial(_check, as_json), plan=plan, yes=yes, as_json=as_json)


def _check(as_json: bool) -> None:
    from tasks.backups import fetch, second

    loaded = settings_for_machines()
    with second.also_on_failure(lambda: second.check(loaded)):
        checked = fetch.check(loaded, shown_steps(as_json=as_json))
    copies = _shown(second.check(loaded, shown_steps(as_json=as_json)), as_json=as_json)
    print_result(checked.model_dump() | {"second": copies}, checked.sentence(), as_json)
    if copies and not copies.succeeded:
        raise typer.Exit(1)


def _shown(outcome: SecondOutcome | None, *, as_json: bool) -> SecondOutcome | None:
    if outcome:
        typer.echo(details_last(outcome.text), err=as_json or not outcome.succeeded)
    return outcome


def _ensure_programs(settings: Settings, address: str) -> None:
    """Volumes reach a storage service through rclone."""
    from clients.restic_program import ensure_restic
    from runtime.packages import offer_packages
    from runtime.terminal.progress import Reporter, open_console

    ensure_restic(settings)
    is_service = address and not address.startswith(("/", "sftp:", "rest:"))
    if is_service and shutil.which("rclone") is None:
        offer_packages(["rclone"], Reporter(open_console(sys.stderr)))


def _save(settings: Settings, *, as_json: bool) -> tuple[Saved, list[Outcome]]:
    from tasks.backups.save import save
    from tasks.backups.save_volumes import save_volumes
    from tasks.backups.second import also_on_failure, copy

    with _failure_recorded(settings, "backup"):
        saved = save(settings, shown_steps(as_json=as_json))
    typer.echo(saved.sentence(), err=as_json)
    for warning in saved.warnings:
        typer.secho(warning, fg="yellow", err=True)
    with _failure_recorded(settings, "backup"), also_on_failure(lambda: copy(settings)):
        volumes = save_volumes(settings, shown_steps(as_json=as_json))
    for each in filter(attrgetter("backup"), volumes):
        typer.echo(each.sentence(), err=as_json)
    if failed := [each.sentence() for each in volumes if not each.backup]:
        typer.echo(details_last("\n".join(failed)), err=True)
    return saved, volumes


@contextmanager
def _failure_recorded(settings: Settings, work: str) -> Iterator[None]:
    """Pass a failure on to `muster status`: cron may have run the command, with nobody watching."""
    from fleet.backups import repository, status

    try:
        yield
    except (MusterError, OSError) as error:
        with suppress(OSError):
            if repository.is_configured(settings):
                status.record(settings.home, work, getattr(error, "detail", str(error)))
        raise


def _chosen(
    settings: Settings, address: str | None, machine: str | None, *, is_second: bool
) -> Repository:
    """The repository that the arguments or the settings name, else one on a proposed machine."""
    from fleet.backups.repository import repository_of

    if is_second:
        repository_of(settings)  # there must be a first
    elif settings.backup_repository is not None:
        if address is not None or machine is not None:
            raise InvalidRequest(
                "The setting backup_repository already names a repository.",
                remedy="Change or remove that setting, or run `muster backup setup` without one.",
            )
        return _at_address(settings, repository_of(settings).address)
    if address is None:
        return _on_machine(settings, machine or "")
    if not address.strip():
        raise typer.BadParameter("The repository must not be empty.")
    return _at_address(settings, address)


def _at_address(settings: Settings, address: str) -> Repository:
    """sudo drops the caller's variables, so S3's keys are asked for."""
    from fleet.backups.credentials import S3_KEY, S3_SECRET
    from tasks.backups.setup import at_address

    chosen, variables = at_address(settings, address, os.environ), dict(os.environ)
    if not address.startswith("s3:") or variables.get(S3_SECRET):
        return chosen
    hint = "Enter keeps the stored one" if S3_SECRET in chosen.environment else "Enter for none"
    ask = partial(typer.prompt, err=True, show_default=False)
    if sys.stdin.isatty() and (key := ask(f"Access key ID ({hint})", default="")):
        variables |= {S3_KEY: key, S3_SECRET: ask("Secret access key", hide_input=True)}
    elif S3_SECRET not in chosen.environment:
        typer.secho(f"The kit gets no credentials: {S3_SECRET} is not set.", fg="yellow", err=True)
    return at_address(settings, address, variables)


def _refuse_read_only_folder(settings: Settings, repository: Repository) -> None:
    """On a control node, this command could write where the scheduled run cannot."""
    from fleet.backups.repository import is_read_only

    if is_read_only(settings, repository):
        raise InvalidRequest(
            f"A control node's services may not write to {repository.folder}.",
            remedy=f"Mount the disk below {settings.cache_dir}, or choose another machine.",
        )


def _proposed(settings: Settings, *, is_second: bool) -> str:
    from fleet.backups.defaults import propose
    from fleet.backups.repository import keepers, repository_of
    from fleet.base.host.addresses import own_addresses

    if is_second:
        repository_of(settings)  # there must be a first
    fleet = known_machines(settings)
    taken = keepers(settings, fleet) if is_second else []
    return propose([each for each in fleet if each not in taken], own_addresses()).name


def _on_machine(settings: Settings, name: str) -> Repository:
    """Give a machine the account that stores backups."""
    from fleet.machines.registry import machines
    from runtime.terminal.flow_run import RUN_PLAYBOOK, run_to_end
    from tasks.backups import setup

    with registry(settings) as opened, opened.read() as session:
        machine = machines.get(session, name)
    repository = setup.on_machine(settings, machine)
    parameters = {"limit": machine.name, "playbook": setup.PLAYBOOK}
    run_to_end(settings, RUN_PLAYBOOK, parameters, tell=partial(typer.echo, err=True))
    return repository


def _start_schedules(settings: Settings) -> None:
    """Resume the scheduled backup. If Muster is not running, its next start does that."""
    from clients.http_check import answers
    from clients.prefect.environment import prefect_environment
    from fleet.home import control_node
    from runtime.claim import holder

    is_ours = holder(settings) or control_node.addresses()  # another home may use the same port
    if is_ours and answers(f"{settings.prefect_url}/api/health", settings.start_timeout):
        os.environ.update(prefect_environment(settings))  # Prefect reads them when it is imported
        from flows.runtime import standing_schedules

        standing_schedules.update(settings)
