"""`./muster deploy`: run a job of the site folder on the cluster."""

from typing import Annotated

import typer


def deploy(
    name: Annotated[
        str,
        typer.Argument(
            help="The template `nomad/NAME.nomad.j2` in the site, or Muster's own.",
            show_default=False,
        ),
    ],
    values: Annotated[
        list[str] | None,
        typer.Option(
            "--set", metavar="KEY=VALUE", help="A variable of the template.", show_default=False
        ),
    ] = None,
    yes: Annotated[bool, typer.Option("--yes", help="Do not ask.")] = False,
    plan: Annotated[
        bool, typer.Option("--plan", help="Show what would change, and change nothing.")
    ] = False,
) -> None:
    """Deploy or update a job on the cluster.

    Shows first what would change, and follows the job until it is healthy. A new version that does
    not become healthy is rolled back.
    """
    from cli.commands.cluster_jobs import on_jobs
    from cli.flow_run import DEPLOY_EXPERT, run_to_end
    from cli.registry import known_machines, settings_for_machines
    from fleet.cluster.plan_digest import digest_of
    from fleet.configuration import job_templates

    loaded = settings_for_machines()
    variables = dict(map(_pair, values or ()))
    text = job_templates.render_for(known_machines(loaded), loaded.site, name, variables)
    for sentence in on_jobs(loaded, lambda jobs: jobs.planned(text)).sentences:
        typer.echo(sentence)
    if not plan and (yes or typer.confirm("Deploy this?")):
        parameters = {"name": name, "variables": variables, "digest": digest_of(text)}
        run_to_end(loaded, DEPLOY_EXPERT, parameters)


def _pair(text: str) -> tuple[str, str]:
    key, equals, value = text.partition("=")
    if not (key and equals):
        raise typer.BadParameter(f"{text!r} is not KEY=VALUE.", param_hint="--set")
    return key, value
