"""`muster ansible`: run Ansible's tools against this site and the registered machines."""

import os
import sys
from pathlib import Path
from typing import Annotated

import typer

from fleet.configuration.product import PRODUCT, playbook_path
from fleet.errors import InvalidRequest

_WITH_INVENTORY = frozenset({"playbook", "inventory", "console"})
CONTEXT = {"ignore_unknown_options": True, "allow_extra_args": True, "help_option_names": []}


def ansible(
    context: typer.Context,
    program: Annotated[
        str, typer.Argument(help="playbook, inventory, galaxy, vault, doc, or console.")
    ],
) -> None:
    """Run an Ansible program by hand: `muster ansible playbook playbook.yaml --limit NAME --check`.

    The program finds your site's inventory, roles and collections, and Muster's own.
    """
    if program in {"--help", "-h"}:  # after a program's name it is that program's
        typer.echo(context.get_help())
        return
    from fleet.configuration.inventory_files import check_inventories
    from fleet.configuration.site import ansible_environment, inventories
    from fleet.settings import load_settings

    settings = load_settings()
    programs = Path(sys.executable).parent
    path = programs / f"ansible-{program}"
    if "/" in program or not path.exists():
        known = ", ".join(sorted(each.name[8:] for each in programs.glob("ansible-*")))
        raise InvalidRequest(
            f"There is no Ansible program {program!r}.", remedy=f"There are: {known}."
        )
    if program in _WITH_INVENTORY:
        check_inventories(inventories(settings.site))
    environment = ansible_environment(settings.site, settings.home, os.environ)
    words = [_playbook(w, settings.site) if program == "playbook" else w for w in context.args]
    os.execve(path, [str(path), *words], environment)  # noqa: S606 - Ansible's own program


def _playbook(word: str, site: Path) -> str:
    """Resolve the name of a playbook: in the working folder, the site, or among Muster's own.

    A control node's commands run in `/`.
    """
    if not word.endswith((".yaml", ".yml")) or os.path.exists(word):
        return word
    places = (site / word, playbook_path(PRODUCT / word))
    return next((str(each) for each in places if os.path.isfile(each)), word)
