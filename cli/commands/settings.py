"""`./muster settings`: the settings that can change while Muster runs."""

import sys
from typing import Annotated, Literal

import typer

from catalogue.home.settings import change_settings
from cli.options import AsJson, Force, Plan, Yes
from cli.own_state import change
from runtime.opening import settings
from runtime.terminal.render import print_json, print_result, print_table

app = typer.Typer(help="Show or change the settings that apply without a restart.")

Name = Annotated[str, typer.Argument(help="A setting from `muster settings list`.")]
Value = Annotated[
    str | None,
    typer.Argument(help="Leave out a secret: it is then asked for, or read from standard input."),
]


@app.command("list")
def list_settings(as_json: AsJson = False) -> None:
    """Show the settings that apply without a restart, and where their values come from."""
    from catalogue.home.editable.listing import listing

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
def set_setting(
    name: Name,
    value: Value = None,
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
    force: Force = False,
) -> None:
    """Change a setting. Keeping fewer backups needs a confirmation, or --force in a script."""
    _edit(name, "set", _given(value), as_json, plan=plan, yes=yes, force=force)


@app.command("unset")
def unset_setting(
    name: Name,
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
    force: Force = False,
) -> None:
    """Restore a setting's default."""
    _edit(name, "set", "", as_json, plan=plan, yes=yes, force=force)


@app.command("add")
def add_entry(
    name: Name,
    value: Value = None,
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Add a URL to notify_urls."""
    _edit(name, "add", _given(value), as_json, plan=plan, yes=yes)


@app.command("remove")
def remove_entry(
    name: Name,
    number: Annotated[int, typer.Argument(help="The URL's number in `muster settings list`.")],
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Remove a URL from notify_urls."""
    _edit(name, "remove", str(number), as_json, plan=plan, yes=yes)


def _given(value: str | None) -> str:
    if value is None:
        is_typed = sys.stdin.isatty()
        value = typer.prompt("Value", hide_input=True, err=True) if is_typed else sys.stdin.read()
    if not (value and value.strip()):
        raise typer.BadParameter("The value is empty. For the default: muster settings unset NAME")
    return value


def _edit(
    name: str, action: Literal["set", "add", "remove"], value: str, as_json: bool, **flags: bool
) -> None:
    from fleet.home.editable.views import Edit

    edit = Edit.model_construct(name=name, action=action, value=value)
    made = change(change_settings, {"edit": edit}, as_json=as_json, **flags)
    print_result(made, "\n".join(e.words["en"] for e in made) or "Nothing changed.", as_json)
