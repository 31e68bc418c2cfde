"""The commands of the catalogue's operations."""

import inspect
from collections.abc import Callable, Iterator, Sequence
from typing import Annotated, Any

import typer
from typer.models import CommandInfo

from catalogue.entries import operations
from catalogue.operation import Operation
from catalogue.parameters import REQUIRED, Parameter
from cli.options import AsJson, Force, Plan, Yes

_SELECTION = "Names, groups, labels (rack=attic) or all."
_WHEN = 'Schedule it: "03:00", "tomorrow at 7", "weekdays at 18:00", or a cron expression.'
Machines = Annotated[list[str], typer.Argument(help=_SELECTION, show_default=False)]
On = Annotated[list[str], typer.Option("--on", metavar="MACHINES", help=_SELECTION)]
Exclude = Annotated[
    list[str] | None, typer.Option("--except", metavar="MACHINES", help="Leave these out.")
]
_FLAGS = {"plan": Plan, "yes": Yes, "force": Force, "as_json": AsJson}


def commands() -> Iterator[tuple[str, CommandInfo | typer.Typer]]:
    """Each operation's command, and the group of its first word if it has two."""
    for operation in operations().values():
        if group := operation.command.rpartition(" ")[0]:
            subject = inspect.getdoc(inspect.getmodule(operation.steps))
            yield group, typer.Typer(help=subject)
        yield operation.command, CommandInfo(callback=command_of(operation))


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
    if operation.can_wait:
        flags.insert(0, when)

    def command(**given: Any) -> None:
        from cli.operation_run import operate
        from fleet.home import privileges

        chosen = {name: given.pop(name) for name in _FLAGS}
        arguments = arguments_in(operation.public, given)  # may read the caller's files
        privileges.drop()
        operate(operation, arguments, **chosen)

    command.__doc__ = operation.help
    set_parameters(command, [*own, *selection, *flags])
    return command


def set_parameters(command: Callable[..., Any], parameters: Sequence[inspect.Parameter]) -> None:
    """Give a command the parameters that Typer is to see, in place of its own."""
    vars(command)["__signature__"] = inspect.Signature(parameters)
    command.__annotations__ = {each.name: each.annotation for each in parameters}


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
