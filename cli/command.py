"""What all commands share: `--on`, `-y`, their help, and the completion of machines' names."""

from itertools import takewhile
from typing import Any

from typer.core import TyperCommand, TyperOption

from cli.completion import complete_machines
from cli.output import usage

AFTER_DASHES = "muster.after_dashes"
"""In a context's `meta`: how many words follow `--`, which the parser drops."""
_ON = "--on"
_HAS_ON = "muster.has_on"


class Command(TyperCommand):
    """Accepts `--on` in place of `--machine`, and of an argument that names machines."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        options = {name: each for each in self.params for name in each.opts}
        for name, synonym in (("--yes", "-y"), ("--machine", _ON)):
            if name in options and synonym not in options:
                options[name].opts.append(synonym)
                options[synonym] = options[name]
        self._params_with_on: list[Any] = []
        arguments = (each for each in self.params if each.param_type_name == "argument")
        if _ON not in options and (named := next(filter(_names_machines, arguments), None)):
            others = [each for each in self.params if each is not named]
            self._params_with_on = [_on_for(named, is_used=True), *others]
            self.params.insert(self.params.index(named) + 1, _on_for(named, is_used=False))
        for each in filter(_names_machines, [*self.params, *self._params_with_on]):
            each.shell_complete = complete_machines

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        if "--" in args:
            ctx.meta[AFTER_DASHES] = len(args) - args.index("--") - 1
        if self._params_with_on:
            options = takewhile(lambda word: word != "--", args)
            count = ctx.meta[_HAS_ON] = sum(word.partition("=")[0] == _ON for word in options)
            if count > 1 and not (self._params_with_on[0].multiple or ctx.resilient_parsing):
                ctx.fail("This command takes one machine.")
        return super().parse_args(ctx, args)

    def get_params(self, ctx: Any) -> list[Any]:
        if ctx.meta.get(_HAS_ON):
            return [*self._params_with_on, self.get_help_option(ctx)]
        return super().get_params(ctx)

    def collect_usage_pieces(self, ctx: Any) -> list[str]:  # noqa: ARG002
        return [*usage.synopsis(self), "[OPTIONS]"]

    def format_help(self, ctx: Any, formatter: Any) -> None:
        usage.write_help(self, ctx, formatter)


def _names_machines(parameter: Any) -> bool:
    words = {parameter.name, (parameter.metavar or "").strip("[].").lower(), *parameter.opts}
    return bool(words & {"machine", "machines", "pc", _ON})


def _on_for(argument: Any, *, is_used: bool) -> TyperOption:
    """The option that replaces this argument. Until it is used, it only appears in help."""
    return TyperOption(
        param_decls=[argument.name if is_used else "on", _ON],
        type_descriptor=argument.type_descriptor,
        multiple=argument.nargs == -1,
        required=is_used and argument.required,
        expose_value=is_used,
        metavar=usage.label(argument),
        help=f"Another way to give {usage.label(argument)}.",
    )
