"""`./muster machine approve --waiting`: approve several new PCs with one confirmation."""

from collections.abc import Sequence
from datetime import UTC, datetime

import typer

from catalogue.machines.installations import approve_installs
from cli.output.disks import disk_content, disk_size
from cli.own_state import change
from fleet.base.names import check_name
from fleet.machines.installation.disk_choice import DiskChoice, InstallRequest, NewPc
from fleet.machines.records import InstallStage
from fleet.machines.registry import approval
from runtime.opening import registry, settings_for_machines
from runtime.terminal.render import print_table
from standalone.base.errors import InvalidName, InvalidRequest

_DISK_COLUMNS = ("model", "size", "serial or id", "what is on it", "health")


def approve_waiting(*, plan: bool, yes: bool, force: bool) -> None:
    """Show the PCs that await an approval, ask for each one's disk and name, and confirm once."""
    loaded = settings_for_machines()
    with registry(loaded) as opened:
        found = approval.new_pcs(opened, loaded, now=datetime.now(UTC))
        pcs = [pc for pc in found if _awaits_approval(pc)]
        if not pcs:
            raise InvalidRequest(
                "No PC is waiting for an approval.",
                remedy="Start one from Muster's stick or from the network, and run this again.",
            )
        _print_offers(pcs)
        chosen = [(pc, disk, _ask_name(pc)) for pc in pcs if (disk := _ask_disk(pc))]
        if not chosen:
            typer.echo("Nothing was approved.")
            return
        rows = [(pc.machine.name, name or "", *_cells(disk)) for pc, disk, name in chosen]
        typer.echo("\nEVERYTHING ON THESE DISKS IS LOST:")
        print_table(("PC", "new name", *_DISK_COLUMNS), rows)
        requests = [
            InstallRequest(
                machine=pc.machine.id, disk=disk.selector, disks_seen=pc.disks_seen or "", name=name
            )
            for pc, disk, name in chosen
        ]
        given = {"pcs": [each.model_dump(mode="json") for each in requests]}
        more = {"force": force, "question": "Erase them and install Debian?"}
        for machine in change(approve_installs, given, plan, yes, as_json=False, **more):
            typer.echo(approval.status(opened, loaded, machine.id, now=datetime.now(UTC)).said())
    typer.echo("To follow them: muster machine list")


def _awaits_approval(pc: NewPc) -> bool:
    # A PC whose configuration failed needs no new installation.
    needs_one = pc.status.can_approve and pc.status.stage is not InstallStage.SETUP_FAILED
    return needs_one and pc.disks_seen is not None


def _print_offers(pcs: Sequence[NewPc]) -> None:
    rows = [
        (pc.machine.name, str(number), *_cells(choice))
        for pc in pcs
        for number, choice in enumerate(pc.choices, 1)
    ]
    print_table(("PC", "disk", *_DISK_COLUMNS), rows)
    for pc in pcs:
        for warning in pc.status.warnings.get("en", ()):
            typer.echo(f"{pc.machine.name}: {warning}")
    typer.echo()


def _cells(choice: DiskChoice) -> tuple[str, ...]:
    disk = choice.disk
    health = "EXPECTS TO FAIL SOON" if disk.health == "failing" else disk.health or "unknown"
    size = disk_size(disk.size_bytes)
    return disk.model or "?", size, choice.selector.value, disk_content(disk), health


def _ask_disk(pc: NewPc) -> DiskChoice | None:
    name = pc.machine.name
    if not pc.choices:
        typer.echo(f"{name} has no disk that can be chosen. See why: muster machine disks {name}")
        return None
    if len(pc.choices) == 1:
        return pc.choices[0] if typer.confirm(f"Install {name}?", default=True) else None
    numbered = {str(number): choice for number, choice in enumerate(pc.choices, 1)}
    question = f"Which disk of {name} is erased? ({', '.join(numbered)}, or skip)"
    while (answer := typer.prompt(question, default="skip").strip()) not in {*numbered, "skip"}:
        typer.echo("Enter a disk's number from the table, or skip.")
    return numbered.get(answer)


def _ask_name(pc: NewPc) -> str | None:
    while (name := typer.prompt("Its name", default=pc.machine.name).strip()) != pc.machine.name:
        try:
            return check_name(name)
        except InvalidName as error:
            typer.echo(str(error))
    return None
