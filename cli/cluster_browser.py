"""Find where a job or a UI of the cluster listens, and lead a browser there."""

import asyncio
import html
import ipaddress
import json
import os
import signal
import webbrowser
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from zlib import crc32

import httpx
import typer

from clients.cluster import connection
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.errors import NotFound, ServiceUnreachable
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from clients.ssh.tunnel import forward
from fleet.applications import records
from fleet.applications.compose import addresses
from fleet.applications.compose.application import Application, is_loopback
from fleet.applications.compose.release import web_port
from fleet.cluster import servers, volumes
from fleet.cluster.jobs.deployments import JobState
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_options import proxy_command
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest

_UIS = {"nomad": 4646, "consul": 8500}
_WEB_LABELS = ("http", "web", "ui", "www", "https")
_LOOPBACK = "127.0.0.1"
_LOCAL_HOSTS = ipaddress.ip_network("127.64.0.0/10")


@dataclass(frozen=True)
class Target:
    """An address as `machine` sees it. `query` signs the browser in; `hint` is for the user."""

    name: str
    machine: Machine | None
    host: str
    port: int
    scheme: str = "http"
    path: str = "/"
    query: str = ""
    hint: str = ""
    named_url: str = ""
    is_private: bool = False
    """Only its machine reaches the address."""

    @property
    def local_host(self) -> str:
        """The loopback address for its forwarded port, which is the same each time.

        Cookies ignore ports, so at 127.0.0.1 it would get that of Muster's page. NAME.localhost
        would not do: the application could redirect the browser to the same port of 127.0.0.1.
        """
        return str(_LOCAL_HOSTS[crc32(self.name.encode()) % (_LOCAL_HOSTS.num_addresses - 1)])

    def url(self, local_port: int | None = None) -> str:
        if self.named_url and not local_port:
            return self.named_url
        host = f"[{self.host}]" if ":" in self.host else self.host
        address = f"{self.local_host}:{local_port}" if local_port else f"{host}:{self.port}"
        return f"{self.scheme}://{address}{self.path}"


async def find(
    settings: Settings,
    fleet: Sequence[Machine],
    name: str,
    label: str | None,
    on: str | None,
    *,
    forwards: bool = False,
) -> Target:
    """Find a UI or a running instance of a job. Raises NotFound or InvalidRequest."""
    if name.lower() in _UIS and not (label or on):
        return await _ui(settings, fleet, name.lower())
    report = await connection.on_nomad(settings, fleet, lambda nomad: Jobs(nomad).report(name))
    if not report.state.places:
        raise InvalidRequest(" ".join(report.sentences))
    file = records.deployed(settings.home, report.state.name)
    if not (file and (application := file.application) and application.closed):
        return choose(report.state, fleet, label, on)
    volume = volumes.read(settings).choose(application.name)
    machine = next(each for each in fleet if each.name == volume.machine)
    is_hidden = proxy_command(settings.ssh_proxies, machine.address or "")
    runner, web = Runner(Shell(settings, machine)), None if label else web_port(application)
    if web and not (forwards or is_hidden):
        entrance = await asyncio.to_thread(runner.entrance, volume.path)
        url = addresses.url(application.name, settings.domain)
        return Target(application.name, machine, "", 0, query=f"{entrance}/", named_url=url)
    service, port = web or container_port(application, label)
    host = await asyncio.to_thread(runner.address, application.name, service)
    scheme = addresses.scheme(port)
    return Target(application.name, machine, host, port, scheme, is_private=True)


def container_port(application: Application, label: str | None) -> tuple[str, int]:
    """The service and its port behind a port of the machine, by default the first. Pure.

    With host networking, the file names no ports, so any number will do. Raises InvalidRequest.
    """
    number = (label or "").removeprefix("port_")
    ports = [each for each in application.ports if each.protocol == "tcp"]
    for each in ports:
        if number in {"", str(each.published or each.target)}:
            return each.service, each.target
    for name, service in application.services.items():
        if number.isdecimal() and service.get("network_mode") == "host":
            return name, int(number)
    known = ", ".join(str(each.published or each.target) for each in ports[:10])
    raise InvalidRequest(
        f"{application.name} publishes no TCP port{f' {label!r}' if label else ''}.",
        remedy=f"It has: {known}" if known else "With host networking, add: --port NUMBER",
    )


def choose(job: JobState, fleet: Sequence[Machine], label: str | None, on: str | None) -> Target:
    """Choose among a job's ports: the one named, else a web port, else the first. Pure."""
    running = [each for each in job.allocations if each.status == "running"]
    here = [each for each in running if on is None or each.machine == on.lower()]
    if not here:
        raise NotFound(f"{job.name} does not run on {on}.", remedy=job.sentence)
    ports = [(name, at, each.machine) for each in here for name, at in each.addresses.items()]
    named = (x for x in ports if label in {None, x[0], x[0].removeprefix("port_")})
    chosen = sorted(named, key=lambda each: _rank(each[0]))
    if not chosen:
        labels = ", ".join(sorted({name for name, _, _ in ports}))
        raise InvalidRequest(
            f"{job.name} has no port{f' {label!r}' if label else ''}.",
            remedy=f"It has: {labels}" if labels else "Declare one in the group's `network` block.",
        )
    name, address, machine = chosen[0]
    host, _, port = address.rpartition(":")
    return Target(
        name=job.name,
        machine=next((each for each in servers.members(fleet) if each.name == machine), None),
        # The machine reported it, and it goes into a command line and a browser.
        host=str(ipaddress.ip_address(host.strip("[]"))),
        port=int(port),
        scheme="https" if "https" in name.lower() else "http",
        named_url="" if label else job.url,
    )


def _rank(label: str) -> tuple[int, bool]:
    label = label.lower()
    place = _WEB_LABELS.index(label) if label in _WEB_LABELS else len(_WEB_LABELS)
    return place, not any(word in label for word in _WEB_LABELS)


async def _ui(settings: Settings, fleet: Sequence[Machine], program: str) -> Target:
    if not servers.members(fleet):
        raise InvalidRequest("There is no cluster.", remedy="Make one: muster cluster create")
    async with connection.reached(settings, fleet) as found:
        query, hint = "", "To log in, paste CONSUL_HTTP_TOKEN from: muster env"
        if program == "nomad":
            query = f"?ott={await asyncio.to_thread(Nomad.sign_in_secret, found.nomad)}"
            hint = ""
    title = f"{program.capitalize()}'s UI"
    return Target(
        title, found.server, _LOOPBACK, _UIS[program], path="/ui/", query=query, hint=hint
    )


async def show(
    settings: Settings, target: Target, local_port: int | None, *, browser: bool, as_json: bool
) -> None:
    """Print the address and start the browser. A forwarded port stays open until a signal."""
    machine = target.machine
    is_hidden = machine and (
        target.is_private
        or is_loopback(target.host)
        or proxy_command(settings.ssh_proxies, machine.address or "")
    )
    # It outlasts this command, which may end before the browser has read it.
    page = settings.home / "run" / "open.html" if browser else None
    if machine is None or not (is_hidden or local_port):
        _announce(target, None, page, as_json=as_json)
        return
    stopped = asyncio.Event()
    for number in (signal.SIGTERM, signal.SIGHUP):
        asyncio.get_running_loop().add_signal_handler(number, stopped.set)
    opening = forward(settings, machine, target.host, target.port, local_port, at=target.local_host)
    async with opening as opened:
        if target.path == "/ui/":
            await _require_ui(target, opened.port)
        _announce(target, opened.port, page, as_json=as_json)
        waits = [asyncio.create_task(each) for each in (stopped.wait(), opened.closed())]
        await asyncio.wait(waits, return_when=asyncio.FIRST_COMPLETED)
        if not stopped.is_set():
            raise ServiceUnreachable(
                f"The connection to {machine.name} was lost.", remedy="Run this command again."
            )


async def _require_ui(target: Target, port: int) -> None:
    try:
        async with httpx.AsyncClient(trust_env=False, timeout=30) as http:
            answer = await http.get(target.url(port))
    except httpx.TransportError as error:
        raise ServiceUnreachable(
            f"{target.name} does not answer.", remedy="See: muster cluster status"
        ) from error
    if not answer.is_success or "<script" not in answer.text:
        raise InvalidRequest(
            f"{target.name} is switched off, or missing from this build of the program.",
            remedy="`muster cluster create` switches it on. HashiCorp's own packages contain it.",
        )


def _announce(target: Target, port: int | None, page: Path | None, *, as_json: bool) -> None:
    url = target.url(port)
    # Without a display, `webbrowser` would start a text browser in this terminal.
    has_browser = any(map(os.environ.get, ("DISPLAY", "WAYLAND_DISPLAY", "BROWSER")))
    if page and has_browser and target.query:
        # Through a private file, so that the secret is in no process list.
        address = html.escape(url + target.query)
        text = f'<!doctype html><meta http-equiv="refresh" content="0;url={address}">'
        page.parent.mkdir(mode=0o700, exist_ok=True)
        atomic_write(page, text, 0o600)
    is_opened = page and has_browser and webbrowser.open(page.as_uri() if target.query else url)
    shown = url if is_opened else url + target.query
    if as_json:
        machine = target.machine and target.machine.name
        typer.echo(json.dumps({"url": shown, "machine": machine, "is_forwarded": bool(port)}))
        return
    typer.echo(f"{target.name}: {shown}")
    if target.hint:
        typer.echo(target.hint)
    if port and target.machine:
        typer.echo(f"Forwarded from {target.machine.name} over SSH. Ctrl-C ends it.")
