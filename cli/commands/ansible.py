"""`muster ansible`: run Ansible's tools against this site and the registered machines."""

import os
import re
import signal
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Annotated

import typer

from standalone.base.errors import InvalidRequest, MusterError
from standalone.base.product import PRODUCT, playbook_path

_WITH_INVENTORY = frozenset({"playbook", "inventory", "console"})
_CHANGING = frozenset({"playbook", "console", "pull"})
_ONLY_LOOKS = re.compile(r"--(check|syntax-check|list-\w+|help|version)|-[vD]*[Ch][vD]*")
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
    from fleet.home.configuration.site import ansible_environment, inventories
    from fleet.home.settings import load_settings
    from fleet.machines.ansible.inventory_files import check_inventories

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
    if program not in _CHANGING or any(map(_ONLY_LOOKS.fullmatch, words)):
        os.execve(path, [str(path), *words], environment)  # noqa: S606 - Ansible's own program
    from cli.auditing import audited
    from cli.control_node.handover import is_installer

    what, code = _title(program, context.args), 0
    with (
        suppress(MusterError),  # Ansible has printed its error
        audited(settings, "ansible_by_hand", what, on_control_node=is_installer()),
    ):
        if code := _run([str(path), *words], environment):
            raise MusterError(f"Ansible ended with exit code {code}.")
    raise typer.Exit(code)


def _run(command: Sequence[str], environment: Mapping[str, str]) -> int:
    """Run it with this process's open files and signals. Returns the exit code as a shell would."""
    with subprocess.Popen(command, env=environment, close_fds=False) as child:

        def forward(number: int, _: object) -> None:
            if number != signal.SIGINT or not os.isatty(0):  # a terminal sends Ctrl-C to both
                child.send_signal(number)

        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            signal.signal(number, forward)
        code = child.wait()
    return code if code >= 0 else 128 - code


def _title(program: str, words: Sequence[str]) -> str:
    """Only playbooks and the limit, since other arguments may hold secrets. Pure."""
    shown = [
        word
        for before, word in zip(["", *words], words, strict=False)
        if {before, word.partition("=")[0]} & {"-l", "--limit"}
        or re.fullmatch(r"[\w./ -]+\.ya?ml", word)
    ]
    return " ".join([f"Run ansible-{program}", *shown])


def _playbook(word: str, site: Path) -> str:
    """Resolve the name of a playbook: in the working folder, the site, or among Muster's own.

    A control node's commands run in `/`. In the clone, the site's comes before Muster's.
    """
    if not word.endswith((".yaml", ".yml")) or (os.path.exists(word) and Path.cwd() != PRODUCT):
        return word
    places = (site / word, playbook_path(PRODUCT / word))
    return next((str(each) for each in places if os.path.isfile(each)), word)
