"""An application's public name, and its way to the agent."""

import asyncio
import socket
from collections.abc import Callable
from datetime import UTC, datetime
from urllib.parse import urlsplit

from clients import lego
from fleet.applications import records
from fleet.applications.compose import addresses
from fleet.applications.compose.release import web_port
from fleet.home.own_names import mdns_choices, own_names
from fleet.home.pki import public
from fleet.home.pki.authority import authority_of
from fleet.home.pki.page import https_urls
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

_LOCK_SECONDS = 300.0


def public_certificates(
    settings: Settings, machine: Machine, name: str, log: Callable[..., None]
) -> tuple[dict[str, str], list[str]]:
    """The chain and key for NAME.DOMAIN by host, renewed if due, and what is wrong with that name.

    A wildcard certificate would let any member pass for every application.
    """
    record = records.read(settings.home, name) if settings.domain else None
    if not settings.domain or (record and not web_port(record.present.application)):
        return {}, []
    host, now, problems = addresses.host(name, settings.domain), datetime.now(UTC), list[str]()
    own = public.for_host(settings, host)
    if not public.current(own, now):
        log(f"Requesting a certificate for {host}, which can take minutes.")
    try:
        asyncio.run(lego.renew(own, now, _LOCK_SECONDS))
    except MusterError as error:
        problems.append(f"{error} Muster tries again hourly, or with: muster cluster repair.")
    found = public.current(own, now)
    certificates = {host: found.file.read_text("ascii")} if found else {}
    return certificates, problems + _wrong_record(host, machine)


def _wrong_record(host: str, machine: Machine) -> list[str]:
    """Asks this computer's name server, because a router may hide private addresses."""
    found, wanted = _addresses_of(f"{host}."), _addresses_of(machine.address or "")
    if found and found <= wanted:
        return []
    record = f"the DNS record `{host} A {min(wanted, default=machine.address)}` ({machine.name})"
    if found:
        return [f"{host} resolves to {', '.join(sorted(found))}. Set {record}."]
    advice = "If it exists, exempt the name from your router's DNS rebinding protection."
    return [f"{host} does not resolve. Add {record}. {advice}"]


def _addresses_of(host: str) -> set[str]:
    try:
        return {str(each[4][0]) for each in socket.getaddrinfo(host, None, socket.AF_INET)}
    except OSError, UnicodeError:
        return set()


def agent_of(settings: Settings) -> dict[str, str]:
    """Where a member's nginx finds the agent, and how it verifies it. Empty if it cannot."""
    urls, own = https_urls(settings, datetime.now(UTC)), own_names(settings).addresses
    if not (urls and own):
        return {}
    # nginx does not start with a name that it cannot resolve, and verifies only names.
    page = urlsplit(urls[-1])
    address = page.hostname if page.hostname in own else own[0]
    return {
        "url": f"https://{address}:{page.port or addresses.HTTPS}{page.path}",
        "name": mdns_choices(settings)[0],
        "ca": authority_of(settings).certificate.read_text("ascii"),
    }


def shadowing(settings: Settings, name: str) -> list[str]:
    """Report an application that has port 80 because an earlier release did not remap it."""
    if not (record := records.read(settings.home, name)):
        return []
    application = record.present.application
    free = addresses.remapped_ports(application).get(addresses.HTTP)
    if not free or addresses.HTTP in application.moved_ports.values():
        return []
    remedy = f"Deploy it again with --port 80={free} to move it, or with --port 80=80 to leave it."
    return [f"{name} has port 80, so it answers for its neighbours' http:// names. {remedy}"]
