"""`./muster lab`: virtual machines and containers for trying Muster without hardware."""

import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import memory_limit
from fleet.base.sizes import size_text
from runtime.opening import settings
from runtime.terminal.render import print_json
from standalone.base.errors import InvalidRequest

if TYPE_CHECKING:
    from rich.console import Console
    from rich.table import Table

    from fleet.home.settings import Settings
    from lab.machine import LabMachine
    from lab.pc import LabPc

    End = Callable[[Settings, str], object]

app = typer.Typer(no_args_is_help=True, help="Machines without hardware.")

Names = Annotated[list[str], typer.Argument(metavar="NAME…", help="Names of machines.")]
SomeNames = Annotated[
    list[str] | None, typer.Argument(metavar="[NAME…]", help="Names of machines.")
]
All = Annotated[bool, typer.Option("--all", help="Every machine of this laboratory.")]


@app.command("list")
def list_machines(
    as_json: Annotated[bool, typer.Option("--json", help="Print a JSON array.")] = False,
) -> None:
    """Show the laboratory's machines and PCs: name, kind, state, address, process, namespace."""

    from rich.console import Console

    machines = _all_machines(settings())
    if as_json:
        print_json(machines)
    else:
        Console().print(_table(machines))


@app.command()
def boot(
    names: Names,
    memory: Annotated[
        int | None,
        typer.Option(
            metavar="SIZE",
            parser=memory_limit,
            help="Limit each machine's memory from now on, such as 2GB; 0 lifts the limit.",
        ),
    ] = None,
) -> None:
    """Start machines and wait for their sshd; machines that do not exist are made first.

    PCs from `./muster up --lab-kind pc` are switched on.

    New machines do not join Muster. Machines created by `./muster up --lab N` do.
    """
    from rich.console import Console

    from lab import machine, pc, pxe
    from lab.packages import require_host
    from lab.pc_store import find_pc
    from lab.proxy_process import ensure_proxy

    loaded, console = settings(), Console(stderr=True)
    pcs = [name for name in names if find_pc(loaded, name)]
    if pcs and memory is not None:
        raise InvalidRequest(
            f"{pcs[0]} is an emulated PC, whose memory is fixed.", remedy="Leave out --memory."
        )
    require_host()
    for name in pcs:
        pxe.ensure_running(loaded)
        _timed(console, f"switching {name} on", lambda name=name: pc.power_on(loaded, name))
    machines = [name for name in names if not find_pc(loaded, name)]
    if machines:
        ensure_proxy(loaded)
    for name in machines:
        _timed(
            console,
            f"booting {name}",
            lambda name=name: machine.boot(
                loaded,
                name,
                progress=lambda step: console.print(f"  {step}", style="dim"),
                memory=memory,
            ),
        )
    wanted = [found for found in _all_machines(loaded) if found.name in names]
    Console().print(_table(wanted))


@app.command()
def stop(
    names: SomeNames = None,
    every: All = False,
    timeout: Annotated[float, typer.Option(help="Seconds until a machine is killed.")] = 30.0,
) -> None:
    """Shut machines down and keep their disks.

    Stopping the last machine also removes the proxy and network, unless `up` is using them.
    """
    from lab import machine, pc

    _end(
        _chosen(names, every),
        "stopping",
        lambda loaded, name: pc.shut_down(loaded, name, timeout),
        lambda loaded, name: machine.stop(loaded, name, timeout),
    )


@app.command()
def destroy(names: SomeNames = None, every: All = False) -> None:
    """Stop machines at once and delete their disks."""
    from lab import machine, pc

    _end(_chosen(names, every), "destroying", pc.destroy, machine.destroy)


@app.command()
def reset(names: Names) -> None:
    """Press the reset button of PCs: they boot again, from the network first."""
    from lab import pc
    from lab.packages import require_host

    loaded = settings()
    require_host()
    for name in names:
        pc.reset(loaded, name)


@app.command()
def screen(
    name: Annotated[str, typer.Argument(metavar="NAME", help="A PC of the laboratory.")],
    save: Annotated[
        Path | None,
        typer.Option(metavar="FILE", help="Save a picture (PNG) of its screen.", dir_okay=False),
    ] = None,
    lines: Annotated[int, typer.Option(min=1, help="How many of its last lines to show.")] = 25,
) -> None:
    """Show the last lines of a PC's serial console, or save a picture of its screen."""
    from lab import pc

    loaded = settings()
    if save is not None:
        pc.save_screen(loaded, name, save)
        typer.echo(f"{name}: {save}", err=True)
        return
    for line in pc.last_lines(pc.serial_output(loaded, name), lines):
        typer.echo(line)


@app.command()
def console(
    name: Annotated[str, typer.Argument(metavar="NAME", help="A running machine.")],
    command: Annotated[
        list[str] | None, typer.Argument(metavar="[COMMAND…]", help="Run this instead of a shell.")
    ] = None,
) -> None:
    """Open a root shell in a machine, or run one command there (put `--` before it)."""

    from lab import machine
    from lab.packages import require_host

    require_host()
    enter = machine.console_command(settings(), name, command or ())
    raise typer.Exit(subprocess.run(enter, check=False).returncode)


def _end(names: list[str], what: str, end_pc: End, end_machine: End) -> None:
    """Stop machines; after the last one, remove the shared proxy and network."""
    from rich.console import Console

    from lab import teardown
    from lab.packages import require_host
    from lab.pc_store import find_pc

    loaded, console = settings(), Console(stderr=True)
    require_host()
    for name in names:
        end = end_pc if find_pc(loaded, name) else end_machine
        _timed(console, f"{what} {name}", lambda name=name, end=end: end(loaded, name))
    teardown.release_idle(loaded)


def _chosen(names: list[str] | None, every: bool) -> list[str]:
    from lab.pc_store import list_pcs
    from lab.store import list_records

    if bool(names) == every:
        raise InvalidRequest(
            "Name machines or use --all, but not both.",
            remedy="For example: ./muster lab stop --all",
        )
    loaded = settings()
    return names or [record.name for record in (*list_records(loaded), *list_pcs(loaded))]


def _all_machines(loaded: Settings) -> list[LabMachine | LabPc]:
    from lab import machine, pc

    found: list[LabMachine | LabPc] = [*machine.list_machines(loaded), *pc.list_all(loaded)]
    return sorted(found, key=lambda one: one.name)


def _timed(console: Console, what: str, action: Callable[[], object]) -> None:
    began = time.monotonic()
    with console.status(what):
        action()
    console.print(f"{what}: {time.monotonic() - began:.1f} s")


def _table(machines: list[LabMachine | LabPc]) -> Table:
    from rich.table import Table

    table = Table("Name", "Kind", "State", "Address", "Process", "Namespace")
    for found in machines:
        colour = "green" if found.state == "running" else "yellow"
        pid = str(found.leader_pid or "-")
        kind = found.kind if found.kind == "nspawn" else f"{found.kind}, {found.firmware}"
        if found.kind == "nspawn" and found.memory:
            kind += f", {size_text(found.memory)}"
        state = f"[{colour}]{found.state}[/]"
        table.add_row(found.name, kind, state, found.address, pid, found.netns)
    return table
