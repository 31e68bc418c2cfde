"""The commands of the catalogue's operations."""

import inspect
import os
from collections.abc import Callable
from pathlib import Path
from typing import Annotated, Any

import typer

from catalogue.entries import operations
from catalogue.operation import Operation
from catalogue.parameters import REQUIRED, Parameter
from cli.groups import Group
from cli.options import AsJson
from fleet.errors import MusterError

_SELECTION = "Names, groups, labels (rack=attic) or all."
_WHEN = 'Schedule it: "03:00", "tomorrow at 7", "weekdays at 18:00", or a cron expression.'
Machines = Annotated[list[str], typer.Argument(help=_SELECTION, show_default=False)]
On = Annotated[list[str], typer.Option("--on", metavar="MACHINES", help=_SELECTION)]
Exclude = Annotated[
    list[str] | None, typer.Option("--except", metavar="MACHINES", help="Leave these out.")
]
Plan = Annotated[bool, typer.Option("--plan", help="Show the preview, and change nothing.")]
Yes = Annotated[bool, typer.Option("--yes", "-y", help="Do not ask.")]
Force = Annotated[
    bool, typer.Option("--force", help="With --yes: accept the losses that the preview names.")
]
_FLAGS = {"plan": Plan, "yes": Yes, "force": Force, "as_json": AsJson}


def register(app: typer.Typer) -> None:
    """Add a command for each operation. One of two words joins the group of its first word."""
    app.info.cls = WithOwnOperations
    groups = {each.name: inner for each in app.registered_groups if (inner := each.typer_instance)}
    for operation in operations().values():
        group, _, name = operation.command.rpartition(" ")
        if group and group not in groups:
            subject = inspect.getdoc(inspect.getmodule(operation.steps))
            groups[group] = typer.Typer(cls=Group, help=subject, no_args_is_help=True)
            app.add_typer(groups[group], name=group)
        (groups[group] if group else app).command(name)(command_of(operation))


class WithOwnOperations(Group):
    """The top group. It reads the owner's operations only for help and for an unknown command."""

    def list_commands(self, ctx: Any) -> list[str]:
        if _may_have_operations(ctx):
            self._add_own(ctx)
        return super().list_commands(ctx)

    def resolve_command(self, ctx: Any, args: list[str]) -> tuple[str | None, Any, list[str]]:
        if args and args[0] not in self.commands and (error := self._add_own(ctx).get(args[0])):
            raise error
        return super().resolve_command(ctx, args)

    def _add_own(self, ctx: Any) -> dict[str, MusterError]:
        """Returns the errors of the files that are no operations."""
        from catalogue.site import read_operations
        from fleet.settings import load_settings

        try:
            site = ctx.params.get("site") or load_settings().site
        except (MusterError, ValueError):  # the next real command reports it
            return {}
        found, errors = read_operations(Path(site), operations().values())
        for name in found.keys() - self.commands.keys():
            single = typer.Typer(add_completion=False)
            single.command(name, rich_help_panel="Your operations")(command_of(found[name]))
            self.commands[name] = typer.main.get_command(single)
        return errors


def _may_have_operations(ctx: Any) -> bool:
    """A guess without the settings, whose import would double the time of --help."""
    import tomllib

    from fleet.configuration.site import find_site

    named = ctx.params.get("site") or os.environ.get("MUSTER_SITE")
    try:
        if config := os.environ.get("MUSTER_CONFIG"):
            named = named or tomllib.loads(Path(config).read_text("utf-8")).get("site")
        return (find_site(named) / "operations").is_dir()
    except (MusterError, OSError, ValueError, TypeError):
        return True


def command_of(operation: Operation) -> Callable[..., None]:
    """A function whose signature typer turns into the operation's command."""
    own = [signature_of(each) for each in operation.public]
    selection = []
    if not operation.on_cluster:
        has_arguments = any(each.is_required for each in operation.public) or operation.is_own
        selection = [
            keyword("on", On) if has_arguments else keyword("machines", Machines),
            keyword("exclude", Exclude, None),
        ]
    when = keyword("when", Annotated[str | None, typer.Option("--when", help=_WHEN)], None)
    flags = [keyword(name, kind, False) for name, kind in _FLAGS.items()]

    def command(**given: Any) -> None:
        from cli.operation_run import operate
        from fleet.host import privileges

        chosen = {name: given.pop(name) for name in _FLAGS}
        arguments = arguments_in(operation.public, given)  # may read the caller's files
        privileges.drop()
        operate(operation, arguments, **chosen)

    command.__doc__ = operation.help
    command.__signature__ = inspect.Signature([*own, *selection, when, *flags])  # pyright: ignore[reportFunctionMemberAccess]
    return command


def keyword(name: str, annotation: Any, default: Any = REQUIRED) -> inspect.Parameter:
    kind = inspect.Parameter.KEYWORD_ONLY
    return inspect.Parameter(name, kind, default=default, annotation=annotation)


def signature_of(parameter: Parameter) -> inspect.Parameter:
    """A required parameter is an argument, any other an option. A mapping takes KEY=VALUE."""
    arg, kind, default = parameter.arg, parameter.kind, parameter.default
    more: dict[str, Any] = {"min": arg.least, "max": arg.most} if kind is int else {}
    if parameter.choices:
        more["metavar"] = "|".join(parameter.choices)
    if parameter.is_required and not arg.option:
        info = typer.Argument(help=arg.help, show_default=False, **more)
    else:
        name = arg.option or f"--{parameter.name.replace('_', '-')}"
        info = typer.Option(
            f"{name}/--no-{name[2:]}" if default is True else name, help=arg.help, **more
        )
    if kind in {list, dict}:
        return keyword(parameter.name, Annotated[list[str] | None, info], default or None)
    return keyword(
        parameter.name, Annotated[kind | None if default is None else kind, info], default
    )


def arguments_in(parameters: tuple[Parameter, ...], given: dict[str, Any]) -> dict[str, Any]:
    """A tool's arguments from a command's."""
    names, exclude = given.get("on") or given.get("machines"), given.get("exclude") or ()
    # An unset shell variable must not turn into "now" or "no exceptions".
    if any(value is not None and not value.strip() for value in (given.get("when"), *exclude)):
        raise typer.BadParameter("--when and --except must not be empty.")
    arguments: dict[str, Any] = {"when": given["when"]} if given.get("when") else {}
    arguments |= {"machine": ",".join(names), "exclude": ",".join(exclude)} if names else {}
    for each in parameters:
        if (value := given[each.name]) is None:
            continue
        if value and (read := each.arg.read):
            value = list(map(read, value)) if each.kind is list else read(value)
        if each.kind is dict:
            if not all("=" in pair[1:] for pair in value):
                raise typer.BadParameter("Write KEY=VALUE.", param_hint=f"--{each.name}")
            value = dict(pair.split("=", 1) for pair in value)
        arguments[each.tool_name] = ",".join(value) if each.arg.joined_as else value
    return arguments
