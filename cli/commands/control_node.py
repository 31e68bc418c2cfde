"""`./muster control-node`: make this computer run Muster all the time."""

import sys
from contextlib import redirect_stdout
from enum import StrEnum
from ipaddress import IPv4Network
from pathlib import Path
from typing import Annotated

import typer

from cli.commands.control_node_move import move
from cli.commands.control_node_standby import standby
from cli.options import AcceptUnsigned, AsJson, Yes
from runtime.terminal.render import print_json
from standalone.base.errors import InvalidRequest, SetupFailed

app = typer.Typer(help="The computer that runs Muster all the time.")

_NEXT = "Next: start a PC from the network, or from a stick (sudo muster stick), and approve it."
_SCREEN = "This computer's screen shows the address and a QR code. If you work there, log out."


class Mode(StrEnum):
    """Who gives out the PCs' addresses: the router, or the control node."""

    BESIDE_ROUTER = "beside-router"
    OWN_NETWORK = "own-network"


@app.command("install")
def install(
    *,
    card: Annotated[
        str | None, typer.Option(help="The network card that leads to the PCs.")
    ] = None,
    mode: Annotated[
        Mode | None, typer.Option(help="Whether your router or Muster gives out their addresses.")
    ] = None,
    subnet: Annotated[
        str | None, typer.Option(help="The addresses of a network of its own: 10.20.0.0/24.")
    ] = None,
    kit: Annotated[
        Path | None,
        typer.Option(
            "--from", metavar="KIT", help="Then restore this recovery kit's newest backup."
        ),
    ] = None,
    # `backup restore` runs the installer with this: a backup that root has unpacked.
    site_from: Annotated[Path | None, typer.Option(hidden=True)] = None,
    console: Annotated[
        bool | None,
        typer.Option(
            help="Show the address on this computer's screen, and give anyone at its keyboard "
            "a sign-in link. Off at first; later the last choice stays."
        ),
    ] = None,
    # The generic stick's first boot runs the installer with this, and logs its output.
    first_pc: Annotated[bool, typer.Option("--first-pc", hidden=True)] = False,
    boot_files: Annotated[bool, typer.Option(help="Build the boot files.")] = True,
    accept_unsigned: AcceptUnsigned = False,
    plan: Annotated[bool, typer.Option("--plan", help="Only show what would be done.")] = False,
    yes: Yes = False,
    as_json: AsJson = False,
) -> None:
    """Make this Debian 13 computer a control node, or update it. Needs root.

    It proposes a network card and a mode, asks once, writes the inventory, runs the playbook,
    builds the boot files and prints the sign-in link.
    """
    from cli.auditing import audited
    from cli.control_node import install as terminal
    from fleet.backups.repository import read_kit
    from fleet.home.control_node import STANDBY
    from fleet.home.settings import load_settings
    from runtime.terminal.progress import Reporter
    from tasks.home.control_node import install as steps
    from tasks.home.control_node import predecessor
    from tasks.home.control_node.computer import has_boot_files, site_folder
    from tasks.home.control_node.install_plan import Use, describe
    from tasks.home.control_node.network_choice import Wish

    wish = Wish(card=card, mode=mode.value if mode else None, subnet=_subnet(subnet))
    settings, site = load_settings(), site_folder()
    if site_from:
        old = predecessor.of_backup(site_from)
        steps.take_over(settings, site, old, wish, terminal.frontend(Reporter()))
        return
    then = [f"Then it restores the newest backup in {read_kit(kit).name}."] if kit else []
    is_unfinished = bool(kit) and STANDBY.exists()
    is_built, links, code = False, [], 0
    with redirect_stdout(sys.stderr if as_json else sys.stdout):
        reporter = Reporter()
        frontend = terminal.frontend(reporter)
        use = Use(console=console, is_first_pc=first_pc)
        planned = steps.make_plan(settings, site, wish, frontend, boot_files=boot_files, use=use)
        for line in (*describe(planned), *then):
            reporter.print_plain(line)
        for line in planned.warnings:
            frontend.warn(line)
        if not plan:
            _confirm(yes=yes)
            what = f"Install or update the control node {planned.name}"
            with audited(settings, "install_control_node", what, on_control_node=True):
                steps.install(settings, site, planned, frontend, standby=is_unfinished)
            code = _restore(kit) if kit else 0
            is_built = boot_files and terminal.build_boot_files(accept_unsigned=accept_unsigned)
            links = [] if first_pc else terminal.sign_in_lines()
            for line in (*links, *([_SCREEN] if links and planned.has_console else [])):
                reporter.print_plain(line)
    if as_json:
        link = next((word for word in " ".join(links).split() if "#sign-in=" in word), None)
        done = {"installed": not plan, "boot_files_built": is_built, "sign_in": link}
        print_json(planned.model_dump(mode="json") | done)
    if plan or first_pc:
        return
    if boot_files and not is_built:
        raise SetupFailed(
            "The control node runs, but its boot files were not built.",
            remedy="Correct the cause above, then run: sudo muster assets build",
        )
    can_boot = is_built or has_boot_files(settings)
    typer.echo(_NEXT if can_boot else "Next: sudo muster assets build (or import)", err=as_json)
    raise typer.Exit(code)


app.command("move")(move)
app.command("standby")(standby)


def _restore(kit: Path) -> int:
    """Returns the exit code of a finished restore."""
    from cli.control_node.install import restore
    from cli.output.exit_codes import NEEDS_ATTENTION

    if (code := restore(kit.absolute())) not in {0, NEEDS_ATTENTION}:
        raise SetupFailed(
            "The control node is installed, but the restore is unfinished.",
            remedy=f"Correct the cause above, then run: sudo muster backup restore {kit}",
        )
    return code


def _subnet(text: str | None) -> IPv4Network | None:
    try:
        return None if text is None else IPv4Network(text)
    except ValueError:
        raise InvalidRequest(
            f"{text!r} is not an IPv4 subnet.", remedy="Write it like --subnet 10.20.0.0/24."
        ) from None


def _confirm(*, yes: bool) -> None:
    if yes:
        return
    if not sys.stdin.isatty():
        raise InvalidRequest(
            "Nothing was changed: there is no terminal to ask on.", remedy="Add --yes."
        )
    typer.confirm("Install it?", abort=True)
