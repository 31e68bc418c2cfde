"""`./muster settings`: the settings that can change while Muster runs."""

import sys
from typing import Annotated, Literal

import typer

from cli.options import AsJson
from cli.output.render import print_json, print_result, print_table
from cli.registry import settings

app = typer.Typer(help="Show or change the settings that apply without a restart.")

Name = Annotated[str, typer.Argument(help="A setting that `muster settings` lists.")]
Value = Annotated[
    str | None,
    typer.Argument(help="Leave out a secret: it is then asked for, or read from standard input."),
]


@app.callback(invoke_without_command=True)
def show(context: typer.Context, as_json: AsJson = False) -> None:
    """Show the settings that apply without a restart, and where their values come from."""
    if context.invoked_subcommand:
        return
    from fleet.editable.listing import listing

    loaded = settings()
    found = listing(loaded)
    if as_json:
        print_json(found)
        return
    rows = []
    for each in found:
        numbered = [f"{entry.number}. {entry.name}" for entry in each.entries]
        value = ", ".join(numbered) if numbered and each.kind == "targets" else each.words["en"]
        rows.append((each.name, value, loaded.override_of(each.name) or each.source))
    print_table(("setting", "value", "from"), rows)


@app.command("set")
def set_setting(name: Name, value: Value = None, as_json: AsJson = False) -> None:
    """Change a setting."""
    _edit(name, "set", _given(value), as_json)


@app.command("unset")
def unset_setting(name: Name, as_json: AsJson = False) -> None:
    """Restore a setting's default."""
    _edit(name, "set", "", as_json)


@app.command("add")
def add_entry(name: Name, value: Value = None, as_json: AsJson = False) -> None:
    """Add a URL to notify_urls."""
    _edit(name, "add", _given(value), as_json)


@app.command("remove")
def remove_entry(
    name: Name,
    number: Annotated[int, typer.Argument(help="The URL's number in `muster settings`.")],
    as_json: AsJson = False,
) -> None:
    """Remove a URL from notify_urls."""
    _edit(name, "remove", str(number), as_json)


def _given(value: str | None) -> str:
    if value is None:
        is_typed = sys.stdin.isatty()
        value = typer.prompt("Value", hide_input=True, err=True) if is_typed else sys.stdin.read()
    if not (value and value.strip()):
        raise typer.BadParameter("The value is empty. For the default: muster settings unset NAME")
    return value


def _edit(name: str, action: Literal["set", "add", "remove"], value: str, as_json: bool) -> None:
    from fleet.backup.contents import refuse_unfinished_restore
    from fleet.editable.editing import edit_now
    from fleet.editable.models import Edit

    loaded = settings()
    refuse_unfinished_restore(loaded)
    made = edit_now(loaded, Edit.model_construct(name=name, action=action, value=value))
    print_result(made, "\n".join(e.words["en"] for e in made) or "Nothing changed.", as_json)
