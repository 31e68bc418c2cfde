"""`muster machine add USER@HOST`: look, preview, confirm, log in, and follow the provisioning."""

import asyncio
import getpass
import json
import socket
import sys
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

import typer
from sqlalchemy.orm import Session

from cli.auditing import audited
from cli.provisioning import follow
from clients.ssh import client
from clients.ssh.owner_login import OwnerLogin, owner_login
from fleet.base.processes.children import run_child
from fleet.cluster.servers import is_excluded
from fleet.home.settings import Settings
from fleet.machines import careful
from fleet.machines.groups import NO_CLUSTER
from fleet.machines.records import Machine
from fleet.machines.registry import adoption, machines
from fleet.machines.registry.database import Registry
from fleet.machines.registry.reports import CallHome
from fleet.machines.ssh_options import known_hosts_path, ssh_command, write_known_hosts
from fleet.machines.states import MachineState
from netboot.first_boot.adoption import Access, Account, choose_access, first_look, program
from netboot.first_boot.installer import operator_keys
from runtime.opening import open_prefect, registry
from runtime.terminal.render import print_json, print_result
from standalone.base.errors import ConfigurationFailed, MusterError, NameTaken, SetupFailed
from standalone.base.failure_output import cause_in


@dataclass(frozen=True)
class Request:
    """The command's arguments."""

    target: str
    ssh_options: tuple[str, ...]
    name: str | None
    allowed: frozenset[careful.Setting]
    allow_sudo: bool
    no_cluster: bool = False


@dataclass(frozen=True)
class Survey:
    """What a look at the machine found, and where Muster will reach it."""

    system: str
    is_supported: bool
    report: CallHome
    access: Access
    address: str
    port: int


def adopt(settings: Settings, request: Request, *, plan: bool, yes: bool, as_json: bool) -> None:
    """Enrol a machine in the careful mode. Raises MusterError, also if it does not become ready."""
    with registry(settings) as opened, open_prefect(settings) as prefect:
        if not plan:
            prefect.runs([str(uuid.uuid4())])  # fails now, not after a change, if Muster is down
        with owner_login(request.target, request.ssh_options) as login:
            found = _survey(login, request)
            machine = _as_it_will_be(opened, found, request)
            with _pinned(settings, machine) as trial:
                _check_route(settings, trial)
                _show(request, found, machine, plan=plan, as_json=as_json)
                if plan:
                    return
                if not yes:
                    typer.confirm("Go ahead?", abort=True, err=True)
                with (
                    audited(settings, "adopt_machine", f"Add {machine.name} over {request.target}"),
                    _muster_login(settings, login, found.access, trial),
                    opened.write() as session,
                ):
                    provisioning = adoption.adopt(
                        session,
                        found.report,
                        request.name,
                        address=found.address,
                        user=found.access.user,
                        port=found.port,
                        allowed=request.allowed,
                        now=datetime.now(UTC),
                    )
                    _label(session, provisioning.machine_id, request)
        typer.echo(f"Configuring {machine.name}. This goes on if you press Ctrl-C.", err=True)
        provisioning = follow(opened, prefect, provisioning)
        with opened.read() as session:
            machine = machines.get(session, provisioning.machine_id)
    if machine.state is not MachineState.READY:
        reason = provisioning.error or machine.reason
        raise ConfigurationFailed(
            f"{machine.name} was added, but is {machine.state}: {reason}",
            remedy=f"Correct the cause, then run: muster runs retry {machine.name}",
        )
    result = {"machine_id": machine.id, "name": machine.name, "state": machine.state}
    outside = (
        f" The label {NO_CLUSTER} keeps it out of the cluster." if is_excluded(machine) else ""
    )
    print_result(
        result | {"job_id": provisioning.id}, f"{machine.name} is ready.{outside}", as_json
    )


def _label(session: Session, machine_id: str, request: Request) -> Machine:
    changes = {NO_CLUSTER: ""} if request.no_cluster else {}
    return machines.label(session, machine_id, changes, now=datetime.now(UTC))


def _survey(login: OwnerLogin, request: Request) -> Survey:
    """Look at the machine without changing it. The system is checked before sudo is asked."""
    support, system, owner, ends = login.shell(first_look()).splitlines()[-4:]
    connection = [part.partition("%")[0] for part in ends.split()]
    has_sudo = owner == "root" or login.use_sudo(lambda: _ask_password(request.target))
    accounts = _call(login, "muster_login", "survey", owner, connection)
    access = choose_access(
        {name: Account.model_validate(each) for name, each in accounts.items()},
        owner,
        connection[0],
        has_sudo=has_sudo,
        allow_sudo=request.allow_sudo,
    )
    # The report names the network card that leads to this URL's host. Nothing is sent there.
    towards = f"http://[{connection[0]}]" if ":" in connection[0] else f"http://{connection[0]}"
    report = CallHome.model_validate(_call(login, "muster_first_boot", "report", towards))
    host, port = login.destination()
    address = _address_of(host, connection[2])
    return Survey(system, support == "supported", report, access, address, port)


def _address_of(host: str, seen_there: str) -> str:
    """The host's address: the one that the login arrived at, unless it was translated."""
    try:
        found = [str(each[4][0]) for each in socket.getaddrinfo(host, None)]
    except OSError:  # a name that only a jump host knows
        return seen_there
    return seen_there if seen_there in found else min(found, key=lambda each: ":" in each)


def _ask_password(target: str) -> str:
    if sys.stdin.isatty():
        return getpass.getpass(f"sudo password of {target}: ")
    if line := sys.stdin.readline():
        return line.rstrip("\r\n")
    raise SetupFailed(
        f"sudo on {target} needs a password, and got no right one. Nothing was changed.",
        remedy="Run this in a terminal, or give the password on standard input.",
    )


def _call(login: OwnerLogin, script: str, function: str, *arguments: object) -> Any:
    # The last line, because a login script may print too.
    return json.loads(login.python(program(script, function, *arguments)).splitlines()[-1])


def _as_it_will_be(opened: Registry, found: Survey, request: Request) -> Machine:
    """The machine after its enrolment. Refuses a name as the enrolment would, and saves nothing."""
    with opened.write() as session:
        trial = session.begin_nested()
        try:
            known = adoption.machine_for(session, found.report, request.name, now=datetime.now(UTC))
            machine = _label(session, known.id, request)
        except NameTaken as error:
            error.remedy = f"Nothing was changed. Give it another --name. {error.remedy}"
            raise
        finally:
            trial.rollback()
    login = {"address": found.address, "ssh_user": found.access.user, "ssh_port": found.port}
    return machine.model_copy(update=login | {"ssh_host_keys": found.report.host_keys})


@contextmanager
def _pinned(settings: Settings, machine: Machine) -> Iterator[Machine]:
    """A copy of the machine with a known_hosts file of its own, for trial connections."""
    trial = machine.model_copy(update={"id": str(uuid.uuid4())})
    write_known_hosts(settings, trial)
    try:
        yield trial
    finally:
        known_hosts_path(settings, trial).unlink()


def _check_route(settings: Settings, machine: Machine) -> None:
    """Raise SetupFailed unless Muster's own ssh finds these host keys at the address."""
    program_name, *rest = ssh_command(settings, machine)
    ssh = [program_name, "-o", "PreferredAuthentications=none", "-o", "LogLevel=INFO", *rest]
    seconds = settings.connect_timeout * 2
    ended = asyncio.run(run_child([*ssh, "true"], timeout=seconds, limit=2**16, stdin=b""))
    said = client.error_output(ended.stderr)
    # After a jump host's denial, ssh reports a closed connection.
    if ended.exit_code and ("Permission denied (" not in said or "Connection closed by" in said):
        raise SetupFailed(
            f"Muster connects by address, and does not reach this machine at {machine.address}, "
            f"port {machine.ssh_port}: {' '.join(said.splitlines()[-3:])} Nothing was changed.",
            remedy=f"If you reach it through a jump host, add {machine.address} to that `Host` "
            "line in ~/.ssh/config of the account that runs Muster. The jump host must accept a "
            "key of that account without a prompt.",
        )


def _show(request: Request, found: Survey, machine: Machine, *, plan: bool, as_json: bool) -> None:
    name, first, joins = machine.name, found.access.changes, not is_excluded(machine)
    lines = [f"Add {name} ({found.system}) at {found.address}, port {found.port}."]
    if not found.is_supported:
        lines.append(f"Muster was never run on {found.system}, which gets only the careful mode.")
    text = "\n".join([*lines, careful.preview(request.allowed, first, joins=joins)])
    typer.echo(text, err=as_json)
    if plan and as_json:
        print_json(
            {
                "name": name,
                "system": found.system,
                "supported": found.is_supported,
                "address": found.address,
                "port": found.port,
                "user": found.access.user,
                "changes": careful.changes(request.allowed, first),
                "kept": careful.kept(request.allowed),
                "preview": text,
            }
        )


@contextmanager
def _muster_login(
    settings: Settings, login: OwnerLogin, access: Access, machine: Machine
) -> Iterator[None]:
    """Set up Muster's login and try it. It is rolled back if that, or the block, fails."""
    arguments = (access.user, access.keys_file, operator_keys(settings), access.sudo)
    made = _call(login, "muster_login", "open_login", *arguments)
    try:
        asyncio.run(client.run(settings, machine, "true"))
        yield
    except MusterError as error:
        _call(login, "muster_login", "close_login", made)
        raise SetupFailed(
            f"{error.detail}{_refusal_by_sshd(login)} Muster's login was removed again.",
            remedy="The whole log is on the machine: journalctl -u ssh -e",
        ) from error


def _refusal_by_sshd(login: OwnerLogin) -> str:
    """sshd gives its reason only to its log."""
    # Not by unit: journald cannot tell the unit of a process that ends right after its message.
    command = [
        *("journalctl", "--quiet", "--no-pager", "--output=cat", "--lines=15", "--since=-2min"),
        *("--identifier=sshd", "--identifier=sshd-session"),
        "--grep=refused|not allowed|denied|error",
    ]
    try:
        cause = cause_in(login.python(f"import subprocess; subprocess.run({command!r})"))
    except MusterError:
        return ""
    return cause and f" sshd logged: {cause.rstrip('.')}."
