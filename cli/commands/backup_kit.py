"""`./muster backup kit`: the last step of setting up backups."""

import os
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson
from runtime.opening import settings_for_machines
from runtime.terminal.render import print_result
from standalone.base.errors import InvalidRequest

if TYPE_CHECKING:
    from fleet.home.settings import Settings

_BY, _COPIED = "command line", "copied"
_KEPT = "The recovery kit is noted as kept away from this computer."


def kit(
    folder: Annotated[
        Path | None,
        typer.Argument(help="A folder on a USB stick or a network share; - prints the kit."),
    ] = None,
    copied: Annotated[
        bool, typer.Option("--copied", help="Confirm that another device has the present kit.")
    ] = False,
    as_json: AsJson = False,
) -> None:
    """Take the recovery kit off this computer. Nothing else opens the backups.

    Without an argument, it says whether that is still to do, and then exits with status 1.

    From another computer: ssh HOST muster backup kit - > recovery_kit.json. Then use --copied.
    """
    from fleet.backups import kit_copy
    from fleet.backups.repository import kit_text
    from fleet.home import privileges

    if folder and copied:
        raise typer.BadParameter("Name a folder or --copied, not both.")
    is_printed, folder = folder == Path("-"), folder and folder.absolute()
    privileges.drop()
    settings = settings_for_machines()
    present = kit_copy.present_kit(settings)
    if is_printed:
        typer.echo(kit_text(present), nl=False)
        return
    text = _KEPT
    if folder:
        text = _copy(settings, folder)
    elif copied:
        kit_copy.record(settings.home, present, _BY)
    elif kit_copy.is_due(settings):
        raise InvalidRequest("No other device has the present recovery kit.", remedy=_ways())
    elif not kit_copy.kept_at(settings.home, present):
        text = "All backups are on this disk, so no kit is needed yet. Run: muster backup setup"
    print_result({"kept_at": kit_copy.kept_at(settings.home, present)}, text, as_json)


def hand_over(settings: Settings, *, as_json: bool, yes: bool = False) -> None:
    """End a backup set-up by reminding the owner to copy the recovery kit.

    In a terminal and without `yes`, it prompts until the kit has been copied.
    """
    from fleet.backups import kit_copy
    from fleet.backups.repository import own_kit

    if not (reminder := kit_copy.reminder(settings)):
        return
    if yes or as_json or not (sys.stdin.isatty() and sys.stdout.isatty()):
        typer.secho(reminder, bold=True, err=as_json)
        return
    typer.secho("One step is left: only the recovery kit opens the backups.", bold=True)
    typer.echo(f"It is {own_kit(settings)}. Keep it secret, and away from this computer.")
    question = f"A folder on a USB stick to copy it to, or `{_COPIED}` once another device has it"
    while kit_copy.is_due(settings):
        try:
            if (answer := typer.prompt(question).strip()) == _COPIED:
                kit_copy.record(settings.home, kit_copy.present_kit(settings), _BY)
            else:
                typer.echo(_copy(settings, Path(os.path.expanduser(answer))))
        except InvalidRequest as error:
            typer.secho(error.detail, fg="yellow", err=True)
        except typer.Abort:
            typer.secho(f"\n{reminder}", bold=True, err=True)
            raise


def _copy(settings: Settings, folder: Path) -> str:
    from fleet.backups import kit_copy
    from tasks.backups.kit_file import write_to

    present = kit_copy.present_kit(settings)
    file = write_to(settings, present, folder)
    kit_copy.record(settings.home, present, _BY)
    return f"The recovery kit is in {file}. Keep it secret, and away from this computer."


def _ways() -> str:
    from fleet.base.messages import Text

    return Text("condition-kit-missing-remedy").to("en")
