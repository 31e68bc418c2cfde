"""The help of one command or group, as plain text."""

import inspect
from typing import Any

from cli.output.help_text import examples_of


def path_of(ctx: Any) -> str:
    """A command's words as they were typed, without the program's name."""
    return f"{path_of(ctx.parent)} {ctx.info_name}".strip() if ctx.parent else ""


def label(parameter: Any) -> str:
    """Such as `MACHINE`, `--yes, -y` or `--until UNTIL`."""
    choices = "|".join(
        str(getattr(each, "value", each)) for each in parameter.type_descriptor.choices or ()
    )
    if parameter.param_type_name == "argument":
        return (parameter.metavar or choices or parameter.name.upper()).strip("[].")
    names = sorted([*parameter.opts, *parameter.secondary_opts], key=lambda name: name[1] != "-")
    value = parameter.metavar or choices or names[0].lstrip("-").upper()
    return ", ".join(names) + ("" if parameter.is_flag else f" {value}")


def meaning(parameter: Any) -> str:
    text = " ".join((parameter.help or "").split())
    if parameter.required:
        return f"{text} Required."
    has_default = parameter.default and parameter.show_default
    return f"{text} Default: `{parameter.default}`." if has_default else text


def synopsis(command: Any) -> list[str]:
    """A command's arguments and required options."""
    words = []
    for each in command.params:
        if each.required or each.param_type_name == "argument":
            word = label(each) + ("..." if each.nargs == -1 else "")
            words.append(word if each.required else f"[{word}]")
    return words


def summary(command: Any) -> str:
    """The first sentence of a command's help."""
    paragraph = inspect.cleandoc(command.help or "").partition("\n\n")[0]
    return " ".join(paragraph.split()).partition(". ")[0].rstrip(".") + "."


def write_help(command: Any, ctx: Any, formatter: Any) -> None:
    command.format_usage(ctx, formatter)
    command.format_help_text(ctx, formatter)
    verbs = sorted(getattr(command, "commands", {}).items())
    sections = {"Commands": [(name, summary(each)) for name, each in verbs]}
    for kind in ("argument", "option"):
        sections[f"{kind.title()}s"] = [
            (label(each), meaning(each))
            for each in command.get_params(ctx)
            if each.param_type_name == kind and not each.hidden
        ]
    sections["Examples"] = [(each, "") for each in examples_of(path_of(ctx))]
    for title, rows in sections.items():
        if rows:
            with formatter.section(title):
                formatter.write_dl(rows)
    command.format_epilog(ctx, formatter)
