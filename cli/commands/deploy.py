"""`./muster job deploy`: run a Nomad job file on the cluster."""

import os
import sys
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import Force, Plan, Yes
from cli.output.render import print_json
from cli.registry import known_machines, on_jobs, settings_for_machines
from fleet.errors import InvalidRequest, MusterError

if TYPE_CHECKING:
    from catalogue.requests import Request
    from fleet.configuration.job_files import JobFile
    from fleet.settings import Settings

_STDIN = "-"


def deploy(
    name: Annotated[
        str,
        typer.Argument(
            help="A job in the site's folder `nomad`, one of Muster's own, the path of a job file, "
            "or - for standard input.",
            show_default=False,
        ),
    ],
    *,
    values: Annotated[
        list[str] | None,
        typer.Option(
            "--set",
            "--var",
            metavar="KEY=VALUE",
            help="An HCL variable, or a variable of a .j2 template.",
            show_default=False,
        ),
    ] = None,
    files: Annotated[
        list[Path] | None,
        typer.Option("--var-file", metavar="FILE", help="HCL variables.", show_default=False),
    ] = None,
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

    Shows first what would change, and follows the job until it is healthy. A new version of a
    service that does not become healthy is rolled back. The exit code is 1 if the job cannot be
    placed, also with --plan.
    """
    from catalogue.subjects.deploy import deploy_expert
    from cli.operation_run import follow_log, submit
    from fleet.operations.power import sleepers

    loaded, result = settings_for_machines(), dict[str, object]()
    only_plans = plan or (as_json and not yes)
    if name == _STDIN and not (yes or only_plans):
        raise typer.BadParameter("a job from standard input needs --yes or --plan.")

    @cache
    def look() -> tuple[object, object]:
        found = _read(loaded, name, dict(_pairs(values, "--set")), files or ())
        file, planned = on_jobs(loaded, lambda jobs: (it := jobs.resolve(found), jobs.planned(it)))
        result.update(planned.model_dump(mode="json"))
        may_wake = not only_plans and sleepers(known_machines(loaded))
        is_refused = planned.obstacles and not detach and not may_wake
        if not as_json:
            shown = planned.model_copy(update={"obstacles": ()}) if is_refused else planned
            typer.echo("\n".join(shown.sentences))
        if is_refused:
            raise InvalidRequest(
                "\n".join(planned.obstacles),
                remedy="Or let the job wait for a suitable machine: --detach",
            )
        return file, planned

    try:
        given = {"name": name[-200:], "detach": detach, "planned": look}
        done = submit(
            deploy_expert,
            given,
            plan=only_plans,
            yes=yes,
            force=force,
            show=_warn,
            question="Deploy this?",
        )
        follow_log(done, as_json=as_json)
        if done and as_json:
            report = on_jobs(loaded, lambda jobs: jobs.report(str(result["job"])))
            result["report"] = report.model_dump(mode="json")
    except MusterError as error:
        result |= {"error": error.detail, "remedy": error.remedy}
        raise
    finally:
        if as_json:
            print_json(result)


def _warn(request: "Request") -> None:
    for warning in request.warnings():
        typer.echo(warning, err=True)


def _read(
    loaded: "Settings", name: str, values: Mapping[str, str], files: Sequence[Path]
) -> "JobFile":
    from fleet.configuration import job_files

    if name == _STDIN:
        job = job_files.from_stream(sys.stdin.buffer, (Path.cwd(), loaded.site / "nomad"))
        return job_files.with_variables(job, values, files, os.environ)
    machines, cwd = known_machines(loaded), Path.cwd()
    return job_files.load(
        machines, loaded.site, name, values, files=files, environment=os.environ, cwd=cwd
    )


def _pairs(texts: Sequence[str] | None, option: str) -> list[tuple[str, str]]:
    """Split an option's KEY=VALUE arguments."""
    split = [text.partition("=") for text in texts or ()]
    for key, equals, _ in split:
        if not (key and equals):
            raise typer.BadParameter(f"{key!r} is not KEY=VALUE.", param_hint=option)
    return [(key, value) for key, _, value in split]
