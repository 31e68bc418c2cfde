"""`./muster machine`: machines in the registry."""

import sys
from contextlib import redirect_stdout
from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Annotated
from urllib.parse import urlsplit

import typer

from cli.commands import access, machine_install
from cli.options import AsJson, Plan, Reference, Yes
from cli.own_state import change
from fleet.base.host.listening import is_loopback
from fleet.machines.careful import ALLOWED, PASTED_LINE, Setting, preview
from runtime.opening import registry, settings, settings_for_machines
from runtime.terminal.render import print_json, print_result, print_table, since
from runtime.terminal.timeline import print_timeline

if TYPE_CHECKING:
    from fleet.home.settings import Settings
    from fleet.machines.hardware import Gpu, Hardware
    from fleet.machines.records import Machine
    from netboot.api.enrol import Enrolment

app = typer.Typer(help="Add, inspect, update, reboot and retire machines.")
app.add_typer(machine_install.app)
app.command()(access.ssh)


@app.command("list")
def list_machines(
    as_json: AsJson = False,
    retired: Annotated[bool, typer.Option("--retired", help="Show retired machines too.")] = False,
    group: Annotated[
        str | None, typer.Option("--group", help="Only the machines of a group, such as gpu.")
    ] = None,
) -> None:
    """List the machines with their state, health, address and time in that state."""
    from cli.output import health_text
    from fleet.machines import groups

    loaded, now = settings(), datetime.now(UTC)
    found, states = _listed(loaded, now, retired=retired)
    if group is not None:
        from fleet.machines.ansible.inventory_groups import with_inventory_groups

        found = groups.members(group, with_inventory_groups(loaded, found))
    if as_json:
        print_json(found)
        return
    if not found:
        none = "There are no machines yet: muster machine add NAME"
        typer.echo(none if group is None else f"No machine is in the group {group}.")
        return
    columns = {
        "name": [m.name for m in found],
        "state": [states[m.id] for m in found],
        "health": [health_text.status(m.health) for m in found],
        "address": [m.address for m in found],
        "since": [since(m.updated_at, now) for m in found],
        "reason": [m.reason for m in found],
    }
    if group is not None or any(m.labels for m in found):
        columns["groups"] = [", ".join(m.groups) for m in found]
    print_table(tuple(columns), list(zip(*columns.values(), strict=True)))


def _listed(
    loaded: Settings, now: datetime, *, retired: bool
) -> tuple[list[Machine], dict[str, str]]:
    """The machines, and the state to print for each id.

    While a machine is installing, the registry is read: only it shows a stale installation.
    """
    from clients.status import fetch_machines
    from fleet.machines.states import MachineState

    found = fetch_machines(loaded, retired=retired)
    if found is not None and all(m.state is not MachineState.INSTALLING for m in found):
        found = [m.model_copy(update={"inventory_groups": ()}) for m in found]
        return found, {m.id: str(m.state) for m in found}
    from fleet.machines.registry import installs, machines

    with registry(loaded) as opened, opened.read() as session:
        found = machines.listing(session, retired=retired)
        granted = installs.newest_grants(session, [machine.id for machine in found])
    shown = partial(installs.shown_state, now=now, after=loaded.install_stale_after)
    return found, {m.id: shown(m, granted.get(m.id)) for m in found}


@app.command("show")
def show_machine(
    reference: Reference,
    as_json: AsJson = False,
    before: Annotated[
        int | None,
        typer.Option(metavar="EVENT", max=2**31 - 1, help="Only events older than this one."),
    ] = None,
    hours: Annotated[
        int, typer.Option(min=1, max=720, help="How many hours of health history to show.")
    ] = 24,
) -> None:
    """Show one machine with its health and its timeline: the newest thousand events."""
    from cli.output import health_text
    from fleet.machines.registry import approval, events, grants, health_history, machines

    loaded, now = settings(), datetime.now(UTC)
    with registry(loaded) as opened, opened.read() as session:
        machine = machines.find(session, reference)
        history = health_history.history(
            session, machine, hours=hours, now=now, watts=loaded.machine_watts
        )
        timeline = events.timeline(session, machine.id, before=before)
        granted = grants.newest(session, machine.id)
        status = approval.status_of(session, loaded, machine, now=now)
    if as_json:
        print_json(
            machine.model_dump(mode="json")
            | {
                "grant": granted.model_dump(mode="json") if granted else None,
                "install": status.model_dump(mode="json"),
                "history": history,
                "timeline": [event.model_dump(mode="json") for event in timeline],
            }
        )
        return
    _print_machine(machine)
    facts = health_text.facts(machine.health, history, now)
    print_table(("health", health_text.status(machine.health)), list(facts.items()))
    typer.echo()
    if granted is not None or (machine.booted_at and not machine.ready_at):
        typer.echo(f"{status.text}.\n{status.remedy}\n")
    print_timeline(machine, timeline)
    if len(timeline) == events.LONGEST_LIST:
        older = f"muster machine show {machine.name} --before {timeline[0].id}"
        typer.echo(f"Older events: {older}", err=True)


@app.command("label")
def label_machine(
    reference: Reference,
    labels: Annotated[
        list[str],
        typer.Argument(metavar="LABEL…", help="KEY or KEY=VALUE sets a label, KEY- removes it."),
    ],
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Label a machine: `server` puts it into Ansible's group server, `rack=attic` into rack_attic.

    You can limit a playbook run to a group, and set group variables in the inventory.
    """
    from catalogue.machines import records

    given = {"machine": reference, "labels": labels}
    machine = change(records.label_machine, given, plan, yes, as_json)
    print_result(
        machine, f"{machine.name} is in the groups: {', '.join(machine.groups) or 'none'}.", as_json
    )


@app.command("add")
def add_machine(
    name: Annotated[
        str,
        typer.Argument(help="A name such as node-3, or your SSH login on it, as USER@HOST."),
    ],
    as_json: AsJson = False,
    *,
    careful: Annotated[
        bool,
        typer.Option(
            help="Keep its settings. With NAME and --no-careful, Muster renames the machine and "
            "turns off its passwords."
        ),
    ] = True,
    allow: Annotated[
        list[Setting] | None,
        typer.Option(help="Let Muster manage this setting. Can be repeated."),
    ] = None,
    no_cluster: Annotated[
        bool, typer.Option("--no-cluster", help="Keep it out of the cluster.")
    ] = False,
    called: Annotated[
        str | None, typer.Option("--name", help="With USER@HOST: its name, if not its hostname.")
    ] = None,
    port: Annotated[
        int | None, typer.Option(min=1, max=65535, help="With USER@HOST: its SSH port.")
    ] = None,
    ssh_option: Annotated[
        list[str] | None,
        typer.Option("--ssh-option", "-o", help="With USER@HOST: an option for your own login."),
    ] = None,
    allow_sudo: Annotated[
        bool,
        typer.Option(
            "--allow-sudo",
            help="With USER@HOST: if sshd admits only USER, give USER sudo without a password.",
        ),
    ] = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Add a machine: over your own SSH login, or by a command that you run on it as root.

    Both ways keep the machine's own settings. USER@HOST shows what will change, and asks once. NAME
    prints the command; its token is valid for one enrolment and shown only once.
    """
    from catalogue.machines import records
    from fleet.home import privileges

    privileges.drop()
    if "@" in name and not careful:
        raise typer.BadParameter("USER@HOST is always careful. Use --allow for exceptions.")
    if "@" in name:
        from cli.commands.machine_add import Request, adopt

        options = (*([f"Port={port}"] if port else []), *(ssh_option or ()))
        request = Request(name, options, called, frozenset(allow or ()), allow_sudo, no_cluster)
        adopt(settings_for_machines(), request, plan=plan, yes=yes, as_json=as_json)
        return
    if called or port or ssh_option or allow_sudo:
        raise typer.BadParameter("--name, --port, -o and --allow-sudo need USER@HOST.")
    from netboot.api.enrol import enrolments

    enrolment = enrolments(loaded := settings())
    given = {"name": name, "careful": careful, "allow": allow, "no_cluster": no_cluster}
    _print_enrolment(enrolment(*change(records.add_machine, given, plan, yes, as_json)), as_json)
    if (careful or allow) and not as_json:
        typer.echo(f"\n{preview(allow or (), [PASTED_LINE], joins=not no_cluster)}", err=True)
    _tell_if_unreachable(loaded.api_url, name)


@app.command("token")
def renew_machine_token(
    reference: Reference, as_json: AsJson = False, *, plan: Plan = False, yes: Yes = False
) -> None:
    """Create a new enrolment token for a machine and revoke its earlier ones."""
    from catalogue.machines import records
    from netboot.api.enrol import enrolments

    enrolment = enrolments(loaded := settings())
    made = change(records.renew_token, {"machine": reference}, plan, yes, as_json)
    _print_enrolment(enrolment(*made), as_json)
    _tell_if_unreachable(loaded.api_url, reference)


@app.command("rename")
def rename_machine(
    reference: Reference,
    name: Annotated[str, typer.Argument(help="Its new name: a hostname such as node-3.")],
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Rename a machine. The playbook then updates its hostname.

    A cluster member keeps its name, because the other members identify it by name.
    """
    from catalogue.machines import records

    given = {"machine": reference, "name": name}
    old, machine = change(records.rename_machine, given, plan, yes, as_json)
    then = f"To give it this hostname: muster ansible playbook playbook.yaml --limit {name}"
    if machine.careful and Setting.HOSTNAME not in machine.variables.get(ALLOWED, ()):
        then = "The careful mode keeps its hostname."
    print_result(machine, f"{old.name} is called {name}. {then}", as_json)


@app.command("address")
def readdress_machine(
    reference: Reference,
    address: Annotated[str, typer.Argument(help="Its new IP address.")],
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Change a machine's address, as after a new DHCP lease. Its host keys stay pinned."""
    from catalogue.machines import records
    from cli.operation_run import submit

    given = {"machine": reference, "address": address}
    if done := submit(records.set_address, given, plan=plan, yes=yes, as_json=as_json):
        print_result(done.value, done.results[0].sentence(), as_json)


@app.command("downtime")
def plan_downtime(
    reference: Reference,
    end: Annotated[bool, typer.Option("--end", help="Expect the machine to answer again.")] = False,
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Mark a manual shutdown as planned downtime, so that nobody is notified.

    The downtime ends when the machine is back online, or if it is still on after 15 minutes.
    """
    from catalogue.machines import records

    machine = change(records.plan_downtime, {"machine": reference, "end": end}, plan, yes, as_json)
    state = "is expected to be online" if end else "counts as off on purpose until it is back"
    print_result(machine, f"{machine.name} {state}.", as_json)


@app.command("forget-disk")
def forget_disk(
    reference: Reference,
    disk: Annotated[str, typer.Argument(help="Its serial number, or its last name such as sdb.")],
    as_json: AsJson = False,
    *,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Confirm that you removed a disk, so that it is no longer reported as gone."""
    from catalogue.machines import records

    given = {"machine": reference, "disk": disk}
    machine = change(records.forget_removed_disk, given, plan, yes, as_json)
    print_result(machine, f"{machine.name} no longer expects the disk {disk}.", as_json)


@app.command("replace")
def replace_machine(
    name: Annotated[str, typer.Argument(help="The dead machine's name.")],
    yes: Yes = False,
    force: Annotated[
        bool, typer.Option("--force", help="Accept that data outside the volumes stays behind.")
    ] = False,
    as_json: AsJson = False,
    *,
    plan: Plan = False,
) -> None:
    """Bring a dead machine's applications back on the other machines, from their backups.

    The preview says where each goes, what is lost, and whether other jobs are interrupted. The
    cluster is rebuilt if it needs that. At a terminal, you type the machine's name.
    """
    from catalogue.cluster import members
    from cli.flow_commands import run_flow
    from fleet.base.plain_text import plain

    run_flow(
        members.replace_machine,
        {"machine": name},
        plan=plan,
        yes=yes,
        force=force,
        as_json=as_json,
        show=lambda request: typer.echo(plain(request.preview()), err=as_json),
    )


@app.command("retire")
def retire_machine(
    reference: Reference,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask.")] = False,
    force: Annotated[
        bool, typer.Option("--force", help="Accept the losses that the preview names.")
    ] = False,
    as_json: AsJson = False,
    *,
    plan: Plan = False,
) -> None:
    """Retire a machine: its tokens are revoked and its name is free again.

    A cluster member first leaves the cluster: its jobs move, and another server takes its place.
    At a terminal, you type its name. A script needs --force if the machine stores data.
    """
    from catalogue.cluster import members
    from catalogue.machines import records
    from cli.operation_run import operate
    from fleet.machines.cluster_label import LABEL
    from fleet.machines.registry import machines

    with registry() as opened, opened.read() as session:
        machine = machines.get(session, reference)
    if LABEL not in machine.labels:
        given = {"machine": machine.name, "machine_id": machine.id}
        machine = change(records.remove_machine, given, plan, yes, as_json, force=force)
    else:
        leave = partial(operate, members.retire_machine, {"machine": machine.name}, yes=yes)
        if plan or not as_json:
            leave(plan=plan, force=force, as_json=as_json)
            return
        with redirect_stdout(sys.stderr):
            leave(plan=False, force=force, as_json=False)
        with registry() as opened, opened.read() as session:
            machine = machines.get(session, machine.id)
    print_result(machine, f"{machine.name} is retired.", as_json)


def _print_machine(machine: Machine) -> None:
    from fleet.models.graphics import cards_of

    facts = machine.model_dump(
        exclude={"hardware", "health", "ssh_host_keys", "labels"}, exclude_none=True
    )
    facts["packages"] = ", ".join(machine.packages) or None
    facts["groups"] = ", ".join(machine.groups) or None
    facts |= hardware_facts(machine.hardware) if machine.hardware else {}
    for number, card in enumerate(cards_of(machine)):
        facts[f"GPU {number}"] = _joined(_gpu_facts(card.gpu), card.status())
    print_table(("machine", machine.name), [(name, value) for name, value in facts.items()])
    for key in machine.ssh_host_keys or ():
        typer.echo(f"host key  {key}")
    typer.echo()


def hardware_facts(hardware: Hardware) -> dict[str, object]:
    """Return the hardware rows of `machine show`: one per property and component."""
    facts = hardware.model_dump(exclude={"disks", "nics", "gpus", "cpu_flags"}, exclude_none=True)
    for disk in hardware.disks:
        size = f"{disk.size_bytes / 1e9:.0f} GB" if disk.size_bytes else None
        facts[f"disk {disk.name}"] = _joined(size, disk.kind, disk.model, disk.serial, disk.health)
    for nic in hardware.nics:
        speed = f"{nic.speed_mbit} Mbit/s" if nic.speed_mbit else None
        facts[f"network card {nic.name}"] = _joined(nic.mac, speed, nic.driver)
    for number, gpu in enumerate(hardware.gpus):
        facts[f"GPU {number}"] = _gpu_facts(gpu)
    return facts


def _gpu_facts(gpu: Gpu) -> str:
    memory = f"{gpu.memory_bytes / 2**30:.0f} GiB" if gpu.memory_bytes else None
    return _joined(gpu.name, memory, gpu.driver)


def _joined(*parts: str | None) -> str:
    return ", ".join(part for part in parts if part)


def _print_enrolment(enrolment: Enrolment, as_json: bool) -> None:
    heading = "Run this on the machine, as root (the token is shown this once):"
    print_result(enrolment, f"{heading}\n\n{enrolment.command}", as_json)


def _tell_if_unreachable(api_url: str, reference: str) -> None:
    """Warn if other machines cannot reach the API address in the enrolment command."""
    host = urlsplit(api_url).hostname or ""
    if is_loopback(host):
        typer.echo(
            f"\nOnly this computer reaches {api_url}. For another machine, start `up` with "
            f"--lan, then: ./muster machine token {reference}",
            err=True,
        )
