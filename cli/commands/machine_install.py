"""`./muster machine approve|inspect|disks|preseed|revoke`: what a PC's next boot may do."""

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson, Plan, Reference, Yes
from cli.output.disks import disk_content, disk_size
from cli.own_state import change
from runtime.opening import registry, settings, settings_for_machines
from runtime.terminal.render import print_json, print_result, print_table
from standalone.base.errors import InvalidRequest

if TYPE_CHECKING:
    from fleet.machines.hardware import Disk
    from fleet.machines.records import DiskSelector, Grant, Machine

app = typer.Typer()


@app.command("approve")
def approve_machine(
    reference: Annotated[
        str | None, typer.Argument(metavar="MACHINE", help="The machine's name or id.")
    ] = None,
    *,
    waiting: Annotated[
        bool, typer.Option("--waiting", help="Show all waiting PCs with their disks, and ask.")
    ] = False,
    disk: Annotated[
        str | None, typer.Option("--disk", metavar="SERIAL", help="The disk of this serial.")
    ] = None,
    disk_by_id: Annotated[
        str | None,
        typer.Option("--disk-by-id", metavar="ID", help="The disk of this /dev/disk/by-id name."),
    ] = None,
    smallest_disk: Annotated[
        bool, typer.Option("--smallest-disk", help="Its smallest disk that is not removable.")
    ] = False,
    wipe: Annotated[
        bool, typer.Option("--wipe", help="All that is on that disk may be destroyed.")
    ] = False,
    name: Annotated[str | None, typer.Option("--name", help="Call it so from now on.")] = None,
    force: Annotated[
        bool, typer.Option("--force", help="Even if it stores data, or the cluster needs it.")
    ] = False,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Let a PC wipe one disk and install Debian on it; with --waiting, several PCs.

    A waiting PC starts at once, any other at its next boot within MUSTER_GRANT_LIFE. If the disk is
    missing, removable or not the only match, the installer stops and writes nothing.
    """
    from catalogue.machines import installations

    if waiting and not any((reference, disk, disk_by_id, smallest_disk, name, as_json)):
        from cli.commands.machine_waiting import approve_waiting

        approve_waiting(plan=plan, yes=yes, force=force)
        return
    if waiting or reference is None:
        raise InvalidRequest(
            "Name one PC and its disk, or give only --waiting.",
            remedy="Run `muster machine approve NAME --disk SERIAL --wipe`, or "
            "`muster machine approve --waiting`.",
        )

    from fleet.machines.registry import approval, installs
    from fleet.machines.registry.grant_rules import health_warning, resolve_disk

    loaded, selector = settings_for_machines(), _selector(disk, disk_by_id, smallest_disk)
    given = {"machine": reference, "name": name} | installations.disk_arguments(
        selector, wipe=wipe or plan
    )
    machine = change(installations.approve_install, given, plan, yes, as_json, force=force)
    with registry(loaded) as opened:
        granted = approval.history(opened, machine.id)[0]
        status = approval.status(opened, loaded, machine.id, now=datetime.now(UTC))
        with opened.read() as session:
            inspection = installs.inspection_of(session, machine.id)
    warning, meant = health_warning(selector, inspection), resolve_disk(selector, inspection)
    if warning:
        typer.echo(f"! {warning}.", err=True)
    if as_json:
        print_json(machine.model_dump(mode="json") | {"grant": granted.model_dump(mode="json")})
        return
    about = (
        f" ({disk_size(meant.size_bytes)}, {meant.model or '?'}, {disk_content(meant)})"
        if meant
        else ""
    )
    typer.echo(
        f"{machine.name} is approved: the installation wipes {selector.words}{about} and installs "
        f"Debian.\n{status.said()}\nTo follow it: muster machine show {machine.name}"
    )


@app.command("inspect")
def inspect_machine(
    reference: Reference, as_json: AsJson = False, *, plan: Plan = False, yes: Yes = False
) -> None:
    """Let a PC's next network boot report its hardware; nothing is written to its disks."""
    from catalogue.machines import installations

    granted = change(installations.inspect_machine, {"machine": reference}, plan, yes, as_json)
    print_result(
        granted,
        f"The next boot of {granted.machine_name} from the network reports its parts and reboots, "
        f"until {granted.expires_at.astimezone():%F %T}.\n"
        "Restart it with network boot first; when it has rebooted, its disks are here: "
        f"muster machine disks {granted.machine_name}",
        as_json,
    )


@app.command("revoke")
def revoke_grants(
    reference: Reference, as_json: AsJson = False, *, plan: Plan = False, yes: Yes = False
) -> None:
    """Revoke a PC's approval to install or inspect, so that it boots its own disk.

    This does not stop a running installer: switch that PC off.
    """
    from catalogue.machines import installations
    from fleet.machines.registry import machines
    from fleet.machines.states import MachineState

    revoked = change(installations.revoke_grants, {"machine": reference}, plan, yes, as_json)
    with registry() as opened, opened.read() as session:
        machine = machines.get(session, reference)
    if as_json:
        print_json(revoked)
        return
    for each in revoked:
        typer.echo(f"The approval to {each.kind} {each.machine_name} is revoked.")
    if not revoked:
        typer.echo("There was no open approval: it boots its own disk.")
    if machine.state is MachineState.APPROVED and machine.boot_id is not None:
        # Its approval ended the enrolment of the system that it has.
        typer.echo(f"To go on with the system it has: muster machine token {machine.name}")


@app.command("kernel-options")
def set_kernel_options(
    reference: Reference,
    options: Annotated[
        list[str] | None, typer.Argument(help="All its options, such as pcie_aspm=off.")
    ] = None,
    as_json: AsJson = False,
    *,
    clear: Annotated[bool, typer.Option("--clear", help="Remove all its options.")] = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Show or replace a PC's kernel options, for the installer and the installed system."""
    from catalogue.machines import installations
    from fleet.machines.installation import kernel_options
    from fleet.machines.registry import machines

    if clear and options:
        raise InvalidRequest("--clear takes no options.", remedy="Give one or the other.")
    if clear or options:
        given = {"machine": reference, "options": " ".join(options or ()).split()}
        change(installations.set_kernel_options, given, plan, yes, as_json)
    with registry() as opened, opened.read() as session:
        machine = machines.find(session, reference)
    name, stored = machine.name, kernel_options.of(machine)
    if as_json:
        print_json(stored)
        return
    typer.echo(f"Kernel options of {name}: {' '.join(stored) or 'none'}")
    if (clear or options) and machine.can_be_managed:
        typer.echo(
            f"To apply them: muster ansible playbook playbook.yaml --limit {name}\n"
            f"Then: muster machine reboot --on {name}"
        )


@app.command("disks")
def show_disks(reference: Reference, as_json: AsJson = False) -> None:
    """Show a PC's disks, from its last inspection or else from its own report."""
    from fleet.machines import firmware_setup
    from fleet.machines.registry import grants, installs, machines

    with registry() as opened, opened.read() as session:
        machine = machines.find(session, reference)
        facts = installs.inspection_of(session, machine.id)
        waiting = grants.live(session, machine.id, now=datetime.now(UTC))
    seen = facts or machine.hardware
    disks = seen.disks if seen else ()
    if as_json:
        print_json(disks)
        return
    if disks:
        when = f"{machine.inspected_at:%F %T}Z" if facts else "its last call home"
        print_table(
            ("disk", "size", "model", "serial", "health", "what is on it", "cannot be chosen"),
            [
                (
                    *(d.name, disk_size(d.size_bytes), d.model, serial_of(d, disks)),
                    *(d.health, disk_content(d), d.unfit),
                )
                for d in disks
            ],
            title=f"Disks of {machine.name}, seen at {when}",
        )
    for warning in firmware_setup.warnings(facts, machine.inspected_at):
        typer.echo(warning.to("en"))
    typer.echo(next_step(machine, waiting, is_inspected=facts is not None))


def next_step(machine: Machine, waiting: Grant | None, *, is_inspected: bool) -> str:
    """What to do next about a machine's disks. Pure."""
    from fleet.machines.records import GrantKind

    name = machine.name
    if machine.smbios_uuid is None or machine.mac is None:
        return (
            f"{name} runs its own system and has never booted from the network, so Muster cannot "
            "install it anew. To have that, boot it once with network boot first."
        )
    if waiting is not None and waiting.kind is GrantKind.INSPECT:
        return (
            f"{name} was not inspected yet: restart it with network boot first, before "
            f"{waiting.expires_at.astimezone():%F %T}."
        )
    if is_inspected:
        return f"To install: muster machine approve {name} --disk SERIAL --wipe"
    return f"{name} was not inspected yet: muster machine inspect {name}"


def serial_of(disk: Disk, disks: Sequence[Disk]) -> str:
    """The disk's serial number, or another identifier if that is missing or not unique."""
    if disk.serial and [each.serial for each in disks].count(disk.serial) == 1:
        return disk.serial
    other = f"--disk-by-id {disk.by_id[0]}" if disk.by_id else "--smallest-disk"
    return f"none of its own: use {other}"


@app.command("install-log")
def show_log(
    reference: Reference,
    whole: Annotated[bool, typer.Option("--all", help="All lines, not only the last.")] = False,
) -> None:
    """Show the last lines that a PC's installer logged."""
    from fleet.machines.registry import approval, machines
    from netboot.boot import log_files

    loaded = settings()
    with registry(loaded) as opened:
        with opened.read() as session:
            machine = machines.find(session, reference)
        newest = next(iter(approval.history(opened, machine.id)), None)
    most = log_files.LARGEST_LOG if whole else log_files.LONGEST_PART
    text = log_files.part(loaded, newest, most=most)[0] if newest else ""
    typer.echo(text or "Its installer logged nothing here.", nl=not text)


@app.command("preseed")
def show_preseed(reference: Reference) -> None:
    """Print the preseed that a PC would be installed with; secrets are placeholders."""
    from fleet.machines.installation import assets
    from fleet.machines.installation.assets import AssetsUnusable
    from fleet.machines.registry import grants, machines
    from netboot.boot.seeding import preseed_of

    loaded = settings()
    with registry(loaded) as opened, opened.read() as session:
        machine = machines.find(session, reference)
        newest = grants.newest(session, machine.id)
    manifest = assets.live_manifest(loaded)
    if manifest is None:
        raise AssetsUnusable(
            "There are no boot assets yet.", remedy="Build them: ./muster assets build"
        )
    typer.echo(preseed_of(loaded, machine, newest.disk if newest else None, manifest), nl=False)


def _selector(disk: str | None, by_id: str | None, smallest: bool) -> DiskSelector:
    """Build the disk selector. Raises InvalidRequest unless exactly one valid disk is given."""
    from pydantic import ValidationError

    from fleet.machines.records import DiskSelector

    named: list[dict[str, str]] = []
    named += [{"by": "serial", "value": disk}] if disk is not None else []
    named += [{"by": "id", "value": by_id}] if by_id is not None else []
    named += [{"by": "smallest"}] if smallest else []
    if len(named) != 1:
        raise InvalidRequest(
            "Exactly one disk must be named.",
            remedy="Give one of --disk SERIAL, --disk-by-id ID and --smallest-disk; "
            "`muster machine disks NAME` shows what an inspection saw.",
        )
    try:
        return DiskSelector.model_validate(named[0])
    except ValidationError as error:
        why = error.errors(include_url=False)[0]["msg"].removeprefix("Value error, ")
        raise InvalidRequest(f"Invalid disk selection: {why}.") from error
