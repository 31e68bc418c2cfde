"""Checks of `up` before it starts anything: folders, free ports, leftover processes."""

import difflib
import errno
import os
import socket
from collections.abc import Iterable
from dataclasses import dataclass

import psutil

from fleet.home.lan import address_of
from fleet.home.settings import Settings
from runtime.claim import run_dir, temporary_dir
from runtime.terminal.next_command import UP, UpFailed
from standalone.base.errors import SetupFailed

# How similar a variable must be to a setting to count as misspelt; others may use our prefix too.
_NEARLY = 0.85
_FIRST_UNPRIVILEGED, _LAST_PORT = 1024, 65535


@dataclass(frozen=True)
class Port:
    """A port that `up` needs, and how to choose another."""

    host: str
    number: int
    purpose: str
    option: str
    variable: str


def misspelt(variables: Iterable[str]) -> list[tuple[str, str]]:
    """Find variables that look like misspelt settings, each with its closest match. Pure."""
    known = {f"MUSTER_{name.upper()}" for name in Settings.model_fields} | {"MUSTER_CONFIG"}
    strange = sorted(name for name in variables if name.startswith("MUSTER_") and name not in known)
    near = [(name, difflib.get_close_matches(name, known, n=1, cutoff=_NEARLY)) for name in strange]
    return [(name, found[0]) for name, found in near if found]


def make_folders(settings: Settings) -> None:
    """Create the Muster home's folders. Raises SetupFailed without write permission."""
    temporary = temporary_dir(settings)
    # Prefect's database decides what runs, and its stored results are unpickled.
    private = [run_dir(settings), settings.ssh_key_file.parent, settings.home / "prefect"]
    private += [temporary] if temporary else []
    try:
        # Private, because of logs and registry; an existing home keeps its mode.
        settings.home.mkdir(parents=True, exist_ok=True, mode=0o700)
        for folder in (settings.logs_dir, settings.locks_dir, *private):
            folder.mkdir(parents=True, exist_ok=True)
        for folder in private:
            if folder.is_relative_to(settings.home):
                folder.chmod(0o700)
        if not os.access(settings.home, os.W_OK):
            raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), str(settings.home))
    except OSError as error:
        raise SetupFailed(
            f"Muster's home cannot be written: {error.filename}: {error.strerror}.",
            remedy="Choose another folder with --home DIR (MUSTER_HOME), or start Muster as its "
            "owner.",
        ) from error


def needed_ports(settings: Settings) -> tuple[Port, ...]:
    """The ports that the control plane, the agent and the local model server listen on."""
    agent = Port(
        settings.agent_host, settings.agent_port, "the agent", "--agent-port", "MUSTER_AGENT_PORT"
    )
    expert = Port(
        "127.0.0.1",
        settings.local_expert_port,
        "the local language model",
        "--expert-port",
        "MUSTER_LOCAL_EXPERT_PORT",
    )
    lan = (
        Port(address_of(settings), number, f"{name} on the LAN", option, f"MUSTER_LAN_{name}_PORT")
        for name, option, number in (
            ("HTTPS", "--lan-https-port", settings.lan_https_port),
            ("HTTP", "--lan-http-port", settings.lan_http_port),
        )
    )
    return (
        *(lan if settings.lan else ()),
        *((agent,) if settings.agent else ()),
        *((expert,) if expert.number and serves_local_expert(settings) else ()),
        Port(settings.api_host, settings.api_port, "the API", "--api-port", "MUSTER_API_PORT"),
        Port(
            settings.prefect_host,
            settings.prefect_port,
            "Prefect",
            "--prefect-port",
            "MUSTER_PREFECT_PORT",
        ),
    )


def serves_local_expert(settings: Settings) -> bool:
    """Whether `up` serves a model: only with the agent enabled and no other model server."""
    return settings.agent and settings.local_expert and not settings.experts


def check_ports(ports: tuple[Port, ...]) -> None:
    """Raise SetupFailed if a port is in use, naming the program on it and a free port."""
    seen: dict[int, Port] = {}
    for port in ports:
        if port.number in seen:
            raise UpFailed(
                f"{seen[port.number].purpose} and {port.purpose} are both set to port "
                f"{port.number}.",
                remedy=f"Choose another port with {port.option} or {port.variable}.",
                command=f"{UP} {port.option} {free_port(port.host, port.number + 1)}",
            )
        seen[port.number] = port
        problem = _problem(port)
        if problem is not None:
            raise problem


def _problem(port: Port) -> SetupFailed | None:
    free = free_port(port.host, port.number + 1)
    remedy = f"Choose another with {port.option} or {port.variable}."
    address = f"Set {port.variable.removesuffix('PORT')}HOST to an address of this computer."
    try:
        family = socket.getaddrinfo(port.host, port.number, type=socket.SOCK_STREAM)[0][0]
        socket.create_server((port.host, port.number), family=family).close()
    except socket.gaierror as error:
        return SetupFailed(
            f"{port.host}, the address for {port.purpose}, is unknown: {error.strerror}.",
            remedy=address,
        )
    except OSError as error:
        where = f"Port {port.number} on {port.host}, which {port.purpose} needs,"
        unusable = f"{where} cannot be used: {error.strerror}."
        if error.errno == errno.EADDRINUSE:
            return UpFailed(
                f"{where} is taken by {_holder(port.number)}.",
                remedy=remedy,
                command=f"{UP} {port.option} {free}",
            )
        if error.errno == errno.EADDRNOTAVAIL:
            return SetupFailed(unusable, remedy=address)
        return UpFailed(unusable, remedy=remedy, command=f"{UP} {port.option} {free}")
    return None


def free_port(host: str, first: int) -> int:
    """The first port from `first` on that this user may listen on."""
    for number in range(max(first, _FIRST_UNPRIVILEGED), _LAST_PORT + 1):
        try:
            socket.create_server((host, number)).close()
        except OSError:
            continue
        return number
    return 0


def _holder(port: int) -> str:
    """The program that listens on a port, if this user is allowed to see it."""
    try:
        connections = psutil.net_connections("tcp")
    except psutil.Error:
        connections = []
    for connection in connections:
        address = connection.laddr
        if connection.status != psutil.CONN_LISTEN or not address or not connection.pid:
            continue
        if address.port == port:
            try:
                return f"{psutil.Process(connection.pid).name()} (process {connection.pid})"
            except psutil.Error:
                break
    return "another program"
