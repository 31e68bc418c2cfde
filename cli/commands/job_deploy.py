"""`./muster job deploy` and `validate`, for Compose files and Nomad job files."""

import inspect
import os
import re
import shutil
import sys
from collections.abc import Callable, Sequence
from dataclasses import KW_ONLY, dataclass
from functools import cache, wraps
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from cli.commands import backup_kit, job_store
from cli.options import AsJson, Force, Plan, Yes
from runtime.opening import known_machines, on_jobs, settings, settings_for_machines
from runtime.terminal.render import print_json
from standalone.base.errors import InvalidRequest, MusterError

if TYPE_CHECKING:
    from catalogue.requests import Request
    from catalogue.submission import Submitted
    from fleet.applications.compose.application import Application
    from fleet.applications.job_files import JobFile
    from fleet.applications.summary import Summary
    from fleet.cluster.jobs.deployments import Plan as JobPlan
    from fleet.home.settings import Settings

_STDIN = "-"


@dataclass(frozen=True)
class Given:
    """The file and the options that both commands take."""

    name: Annotated[
        str,
        typer.Argument(
            help="The path of a Compose file or a Nomad job file, a job in the site's folder "
            "`nomad`, one of Muster's own, store:NAME, or - for standard input.",
            show_default=False,
        ),
    ]
    _: KW_ONLY
    values: Annotated[
        list[str] | None,
        typer.Option(
            "--set",
            "--var",
            metavar="KEY=VALUE",
            help="A variable of the file. Compose: also any of a container, as TZ or db.TZ.",
        ),
    ] = None
    unset: Annotated[
        list[str] | None,
        typer.Option(metavar="KEY", help="Compose: remove the value of an earlier --set."),
    ] = None
    files: Annotated[
        list[Path] | None, typer.Option("--var-file", metavar="FILE", help="HCL variables.")
    ] = None
    generate: Annotated[
        list[str] | None,
        typer.Option(metavar="KEY", help="Compose: a random secret, unless this variable has one."),
    ] = None
    called: Annotated[str, typer.Option("--name", help="Compose: the application's name.")] = ""
    ports: Annotated[
        list[str] | None,
        typer.Option(
            "--port",
            metavar="OLD=NEW",
            help="Compose: publish a port under another number. OLD= undoes that.",
        ),
    ] = None
    memory: Annotated[
        int | None,
        typer.Option(min=0, metavar="MIB", help="Compose: memory to reserve; 0 for the default."),
    ] = None
    back_up: Annotated[
        list[str] | None,
        typer.Option(
            metavar="PATH",
            help="Compose: back up a mount that is read-only, very large, or was left out.",
        ),
    ] = None
    skip_backup: Annotated[
        list[str] | None,
        typer.Option(
            metavar="MOUNT",
            help="Compose: leave a mount's files out of the backup, such as ./cache or /mnt/tv.",
        ),
    ] = None


def _takes_file(command: Callable[..., None]) -> Callable[..., None]:
    """Show Typer the fields of `Given` in place of a command's first parameter."""
    shared, own = (inspect.signature(each).parameters for each in (Given, command))

    @wraps(command)
    def run(**options: Any) -> None:
        given = Given(**{name: options.pop(name) for name in shared})
        command(given, **options)

    vars(run)["__signature__"] = inspect.Signature([*shared.values(), *list(own.values())[1:]])
    return run


@_takes_file
def validate(given: Given, *, as_json: AsJson = False) -> None:
    """Check a Compose file or a Nomad job file, and summarise it. Needs no cluster."""
    file, _ = _read(loaded := settings(), given)
    if file.application:
        summary = _expected_summary(loaded, file.application)
    else:
        from clients.cluster import local_nomad
        from runtime.up.laboratory.cluster_programs import ensure_nomad

        summary = local_nomad.validate(Path(shutil.which("nomad") or ensure_nomad(loaded)), file)
    if as_json:
        made = {"compose": file.text} if file.origin else {}
        print_json(summary.model_dump(mode="json") | {"warnings": file.warnings} | made)
    else:
        warnings = (f"Warning: {each}" for each in file.warnings)
        typer.echo("\n".join([f"{summary.job} is valid.", summary.text("en"), *warnings]))
        job_store.print_notes(loaded, file)


@_takes_file
def deploy(
    given: Given,
    *,
    machine: Annotated[str, typer.Option("--on", "--machine", help="Compose: its machine.")] = "",
    overwrite: Annotated[
        list[str] | None,
        typer.Option(metavar="PATH", help="Compose: resolve this conflict with your version."),
    ] = None,
    create_cluster: Annotated[
        bool,
        typer.Option("--create-cluster", help="Compose: first make the cluster, if there is none."),
    ] = False,
    backup: Annotated[
        bool | None,
        typer.Option(help="Compose: first set up backups, if there are none.", show_default=False),
    ] = None,
    no_copy: Annotated[
        bool, typer.Option("--no-copy", help="Compose: do not copy large folders beside the file.")
    ] = False,
    yes: Yes = False,
    force: Force = False,
    plan: Plan = False,
    detach: Annotated[
        bool, typer.Option("--detach", help="Do not wait; register even what cannot be placed yet.")
    ] = False,
    as_json: Annotated[
        bool, typer.Option("--json", help="Print JSON; without --yes, change nothing.")
    ] = False,
) -> None:
    """Deploy or update a job on the cluster.

    Shows first what would change, and follows the job until it is healthy. An application keeps
    the options of its earlier deployments. A new version of a Nomad service that does not become
    healthy is rolled back. The exit code is 1 if the job cannot be placed, also with --plan. An
    application's plan includes the backups, if there are none; in a terminal without --yes, also
    the cluster.
    """
    from catalogue.applications.previews import first_application
    from catalogue.applications.previews.deploying import review
    from catalogue.operation import Cluster
    from cli.existing_data import ExistingData
    from cli.operation_run import follow_log, previewing_again
    from fleet.cluster import drains
    from fleet.cluster.jobs.deployments import NO_SET_UP
    from fleet.machines.operations.power import sleepers

    loaded, result = settings_for_machines(), dict[str, object]()
    only_plans = plan or (as_json and not yes)
    is_asked = not yes and sys.stdin.isatty() and sys.stderr.isatty()
    data = ExistingData(loaded, is_wanted=not no_copy, only_plans=only_plans)
    if given.name == _STDIN and not (yes or only_plans):
        raise typer.BadParameter("a job from standard input needs --yes or --plan.")

    @cache
    def look() -> tuple[JobFile, object]:
        found, folder = _read(loaded, given, machine=machine, overwrite=overwrite)
        fleet, set_up = known_machines(loaded), NO_SET_UP
        if found.application:
            summary = _expected_summary(loaded, found.application)
            result["summary"] = summary.model_dump(mode="json")
            _show_summary(summary, may_be_root=only_plans or force or is_asked, err=as_json)
            found = data.offer(found, folder, asks=is_asked and not only_plans)
            set_up = first_application.offer(
                Cluster(loaded, list(fleet)),
                create_cluster=create_cluster or is_asked,
                backup=backup,
            )
        drained = drains.in_progress(loaded, fleet)  # one may begin or end during the review
        file, planned = review(loaded, fleet, found, set_up=set_up)
        if planned.too_large and is_asked and not only_plans:
            file, planned = review(loaded, fleet, _answered(file, planned), set_up=set_up)
        drained = drained or drains.in_progress(loaded, fleet)
        _say_exposure(loaded, file, err=as_json)
        job_store.print_notes(loaded, file, err=as_json)
        result.update(planned.model_dump(mode="json"))
        may_wait = not only_plans and (drained or sleepers(fleet))
        _show_plan(file, planned, drained, may_wait=bool(detach or may_wait), as_json=as_json)
        return file, planned

    def attempt() -> Submitted | None:
        look.cache_clear()
        done = data.deploy(
            {"name": given.name[-200:], "detach": detach},
            look,
            as_json=as_json,
            yes=yes,
            force=force,
            show=_warn,
            question="Deploy this?",
        )
        follow_log(done, as_json=as_json)
        return done

    try:
        # Standard input cannot be read again.
        done = attempt() if given.name == _STDIN else previewing_again(attempt)
        if done:
            result |= _follow_up(loaded, look()[0], str(result["job"]), as_json=as_json)
    except MusterError as error:
        result |= {"error": error.detail, "remedy": error.remedy}
        raise
    finally:
        if as_json:
            print_json(result)


def _expected_summary(loaded: Settings, application: Application) -> Summary:
    """The summary before a machine is chosen, assuming that all written paths are backed up."""
    from catalogue.applications.previews.placing import summary
    from fleet.applications.compose.backup_choices import expected

    return summary(loaded, expected(application))


def _answered(file: JobFile, plan: JobPlan) -> JobFile:
    """Ask about each folder that does not fit into the backups."""
    from fleet.applications.compose.backup_choices import with_choices
    from fleet.applications.records import Version

    typer.echo("\n".join(plan.obstacles), err=True)
    asked = (x for x in plan.too_large if typer.confirm(f"Back up {x}?", default=None, err=True))
    wanted, application = set(asked), Version(file=file).application
    chosen = with_choices(application, wanted, {*plan.too_large} - wanted, application)
    return file.model_copy(update={"application": chosen})


def _show_summary(summary: Summary, *, may_be_root: bool, err: bool) -> None:
    """Print the summary. Raises InvalidRequest if the job would be root without approval."""
    typer.echo(summary.text("en"), err=err)
    if summary.root and not may_be_root:
        raise InvalidRequest(
            f"{summary.job} would be root on its machine, which needs a typed approval.",
            remedy="Run this in a terminal without --yes. In a script: --yes --force",
        )


def _follow_up(loaded: Settings, file: JobFile, job: str, *, as_json: bool) -> dict[str, Any]:
    """After a deployment, say how to sign in, or return the further fields of the JSON."""
    if as_json:
        return {"report": on_jobs(loaded, lambda jobs: jobs.report(job)).model_dump(mode="json")}
    if file.origin and file.origin.passwords:
        typer.echo(f"To sign in: muster job notes {job} --passwords")
    backup_kit.hand_over(loaded, as_json=False, yes=True)  # it only reminds
    return {}


def _say_exposure(loaded: Settings, file: JobFile, *, err: bool) -> None:
    """The summary was printed before the machine was known."""
    from catalogue.applications.previews.placing import summary

    if file.application and file.application.on_control_node:
        typer.echo(summary(loaded, file.application).text("en", rows=1), err=err)


def _show_plan(
    file: JobFile, plan: JobPlan, drained: Sequence[str], *, may_wait: bool, as_json: bool
) -> None:
    """Raises InvalidRequest if the job neither fits nor can wait for a machine."""
    is_refused = plan.obstacles and (file.application or not may_wait)
    if not as_json:
        shown = plan.model_copy(update={"obstacles": ()}) if is_refused else plan
        typer.echo("\n".join(shown.sentences))
    if plan.obstacles and drained:
        typer.echo(f"A backup or another run has drained {', '.join(drained)} for now.", err=True)
    if is_refused:
        remedy = "" if file.application else "Or let the job wait for a suitable machine: --detach"
        raise InvalidRequest("\n".join(plan.obstacles), remedy=remedy)


def _warn(request: Request) -> None:
    for warning in request.warnings():
        typer.echo(warning, err=True)
    if "backup_on" in request.exact:
        typer.echo("To deploy without backups: --no-backup", err=True)


def _read(loaded: Settings, given: Given, **placing: object) -> tuple[JobFile, Path]:
    """The job, and the folder in which a Compose file's relative paths begin."""
    from fleet.applications import job_files

    name, files, generate = given.name, given.files or (), given.generate or ()
    values, ports, cwd = dict(_pairs(given.values, "--set")), _ports(given.ports), Path.cwd()
    chosen = {"name": given.called, "ports": ports, "unset": given.unset} | placing
    chosen |= {"back_up": given.back_up, "skip_backup": given.skip_backup}
    chosen = {key: value for key, value in chosen.items() if value}
    if given.memory is not None:
        chosen["memory"] = given.memory
    if name.startswith(job_store.PREFIX) and not (files or os.path.isfile(name)):
        return job_store.read_job(loaded, name, values, chosen, generate)
    if name == _STDIN:
        job = job_files.from_stream(sys.stdin.buffer, (cwd, loaded.site / "nomad"))
    else:
        # Only templates use the machines.
        is_plain = os.path.isfile(name) and ".j2" not in name.lower()
        machines = () if is_plain else known_machines(loaded)
        job = job_files.load(
            machines, loaded.site, name, values, files=files, environment=os.environ, cwd=cwd
        )
    if not job_files.is_compose(job.text, job.source) and job.text.strip():
        if chosen or generate:
            raise typer.BadParameter(
                "--generate, --unset, --name, --port, --memory, --back-up, --skip-backup, "
                "--overwrite and --on are for Compose."
            )
        job = job_files.with_variables(job, values, files, os.environ) if name == _STDIN else job
        return job, cwd
    if files:
        raise typer.BadParameter("--var-file is for HCL. Compose reads .env beside its file.")

    from agent_app.sandbox.compose import read_compose
    from fleet.applications.compose.portable import ComposeChoices
    from fleet.applications.compose.source import Source, on_disk

    folder, choices = job.folders[0].resolve(), ComposeChoices.model_validate(chosen)
    source = Source(job.text, on_disk(folder), job.source)
    # As in Compose, but a file of another name rarely has a folder of its own.
    fallback = folder.name if source.has_usual_name else ""
    job = read_compose(loaded, source, values, choices, generate=generate, fallback_name=fallback)
    return job, folder


def _ports(texts: Sequence[str] | None) -> dict[int, int | None]:
    if wrong := [each for each in texts or () if not re.fullmatch(r"\d{1,5}=\d{0,5}", each)]:
        raise typer.BadParameter(f"{wrong[0]!r} is not like 80=8081.", param_hint="--port")
    return {int(old): int(new) if new else None for old, new in _pairs(texts, "--port")}


def _pairs(texts: Sequence[str] | None, option: str) -> list[tuple[str, str]]:
    """Split an option's KEY=VALUE arguments."""
    split = [text.partition("=") for text in texts or ()]
    for key, equals, _ in split:
        if not (key and equals):
            raise typer.BadParameter(f"{key!r} is not KEY=VALUE.", param_hint=option)
    return [(key, value) for key, _, value in split]
