"""Commands that change a selection of machines, now or on a schedule."""

from typing import Annotated, Any

import typer

from cli.groups import Group

app = typer.Typer()
package = typer.Typer(
    cls=Group, help="Debian packages on machines: install, remove.", no_args_is_help=True
)
service = typer.Typer(
    cls=Group, help="systemd services on machines: restart.", no_args_is_help=True
)
app.add_typer(package, name="package")
app.add_typer(service, name="service")

_SELECTION = "Names, groups, labels (rack=attic) or all."
Machines = Annotated[list[str], typer.Argument(help=_SELECTION, show_default=False)]
On = Annotated[list[str], typer.Option("--on", metavar="MACHINES", help=_SELECTION)]
Packages = Annotated[list[str], typer.Argument(help="Debian packages.", show_default=False)]
Exclude = Annotated[
    list[str] | None, typer.Option("--except", metavar="MACHINES", help="Leave these out.")
]
When = Annotated[
    str | None,
    typer.Option(
        "--when",
        help='Schedule it: "03:00", "tomorrow at 7", "weekdays at 18:00", or a cron expression.',
    ),
]
Plan = Annotated[bool, typer.Option("--plan", help="Show the preview, and change nothing.")]
Yes = Annotated[bool, typer.Option("--yes", "-y", help="Do not ask.")]
Force = Annotated[
    bool, typer.Option("--force", help="With --yes: go on even if it costs the cluster's quorum.")
]
AsJson = Annotated[bool, typer.Option("--json", help="Print JSON, for scripts.")]


@package.command("install")
def install(
    packages: Packages,
    on: On,
    *,
    exclude: Exclude = None,
    when: When = None,
    plan: Plan = False,
    yes: Yes = False,
    as_json: AsJson = False,
) -> None:
    """Install packages. They are restored if a machine is reinstalled."""
    given = _arguments(on, exclude, when, package=",".join(packages))
    _operate("install-packages", given, plan=plan, yes=yes, as_json=as_json)


@package.command("remove")
def remove(
    packages: Packages,
    on: On,
    *,
    exclude: Exclude = None,
    when: When = None,
    plan: Plan = False,
    yes: Yes = False,
    as_json: AsJson = False,
) -> None:
    """Remove packages, and those that depend on them."""
    given = _arguments(on, exclude, when, package=",".join(packages))
    _operate("remove-packages", given, plan=plan, yes=yes, as_json=as_json)


@app.command("update")
def update(
    machines: Machines,
    *,
    exclude: Exclude = None,
    when: When = None,
    plan: Plan = False,
    yes: Yes = False,
    reboot: Annotated[
        bool, typer.Option("--reboot", help="Reboot where an update needs it.")
    ] = False,
    force: Force = False,
    as_json: AsJson = False,
) -> None:
    """Upgrade the packages of machines, one machine at a time."""
    given = _arguments(machines, exclude, when, reboot=reboot)
    _operate("update-machines", given, plan=plan, yes=yes, as_json=as_json, force=force)


@app.command("reboot")
def reboot(
    machines: Machines,
    *,
    exclude: Exclude = None,
    when: When = None,
    plan: Plan = False,
    yes: Yes = False,
    force: Force = False,
    as_json: AsJson = False,
) -> None:
    """Reboot machines one at a time, moving the cluster's jobs away first."""
    given = _arguments(machines, exclude, when)
    _operate("reboot-machines", given, plan=plan, yes=yes, as_json=as_json, force=force)


@app.command("power-off")
def power_off(
    machines: Machines,
    *,
    exclude: Exclude = None,
    when: When = None,
    plan: Plan = False,
    yes: Yes = False,
    force: Force = False,
    as_json: AsJson = False,
) -> None:
    """Switch machines off, moving the cluster's jobs away first."""
    given = _arguments(machines, exclude, when)
    _operate("power-off-machines", given, plan=plan, yes=yes, as_json=as_json, force=force)


@app.command("wake")
def wake(
    machines: Machines,
    *,
    exclude: Exclude = None,
    when: When = None,
    plan: Plan = False,
    yes: Yes = False,
    as_json: AsJson = False,
) -> None:
    """Switch machines on, by Wake-on-LAN or their wake command."""
    given = _arguments(machines, exclude, when)
    _operate("wake-machines", given, plan=plan, yes=yes, as_json=as_json)


@service.command("restart")
def restart(
    unit: Annotated[str, typer.Argument(help="A systemd unit, such as cron.")],
    on: On,
    *,
    exclude: Exclude = None,
    when: When = None,
    plan: Plan = False,
    yes: Yes = False,
    as_json: AsJson = False,
) -> None:
    """Restart a service."""
    given = _arguments(on, exclude, when, service=unit)
    _operate("restart-service", given, plan=plan, yes=yes, as_json=as_json)


@app.command("run")
def run(
    command: Annotated[list[str], typer.Argument(help="The program and its arguments, after --.")],
    on: On,
    *,
    exclude: Exclude = None,
    when: When = None,
    plan: Plan = False,
    yes: Yes = False,
    timeout: Annotated[int, typer.Option(min=1, max=3600, help="Seconds for each machine.")] = 30,
    as_json: AsJson = False,
) -> None:
    """Run a command on machines, without a shell: muster run --on all -- df -h"""
    given = _arguments(on, exclude, when, command=command, seconds=timeout)
    _operate("run-command", given, plan=plan, yes=yes, as_json=as_json)


def _arguments(
    machines: list[str], exclude: list[str] | None, when: str | None, **own: Any
) -> dict[str, Any]:
    # An unset shell variable must not turn into "now" or "no exceptions".
    if any(value is not None and not value.strip() for value in (when, *(exclude or ()))):
        raise typer.BadParameter("--when and --except must not be empty.")
    selection = {"machine": ",".join(machines), "exclude": ",".join(exclude or ())}
    return {**selection, "when": when or "now", **own}


def _operate(name: str, given: dict[str, Any], **flags: bool) -> None:
    from cli.operation_run import operate
    from fleet.operations.models import Operation

    operate(Operation(name), given, **flags)
