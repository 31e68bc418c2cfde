"""Collect the doctor's observations: registry, logs of dnsmasq and nginx, and this host."""

import os
import re
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from urllib.parse import urlsplit

from sqlalchemy.exc import SQLAlchemyError
from sqlalchemy.orm import Session

from clients.dhcp_probe import servers_on
from fleet.base.host.addresses import own_addresses
from fleet.home.apt.sources import find_mirrors
from fleet.home.pki import authority
from fleet.home.settings import Settings
from fleet.machines.installation import assets
from fleet.machines.installation.firmware import PACKAGES
from fleet.machines.records import Machine
from fleet.machines.registry import events, grant_rules, grants, machines
from fleet.machines.registry.database import Registry
from netboot.doctor import dnsmasq_log, nginx_log
from netboot.doctor.observations import Case, Host, Request
from standalone.base.errors import MusterError

# Older log lines are ignored: people diagnose a PC soon after it failed to boot.
WINDOW = timedelta(hours=2)
_TAIL_BYTES = 4 * 1024 * 1024
_MAC = re.compile(r"[0-9a-f]{2}(:[0-9a-f]{2}){5}")
_MAC_IN_QUERY = re.compile(r"[?&]mac=([0-9a-f:]{17})(?:&|$)", re.IGNORECASE)


def observe(
    settings: Settings,
    registry: Registry,
    reference: str,
    *,
    host: Host,
    now: datetime | None = None,
) -> Case:
    """Everything known about the PC with this name, id or MAC address.

    Raises UnknownMachine for an unknown name or id.
    """
    now = now or datetime.now(UTC)
    mac = normal_mac(reference)
    with registry.read() as session:
        machine = find_machine(session, reference)
        timeline = tuple(events.timeline(session, machine.id)) if machine else ()
        newest = grants.newest(session, machine.id) if machine else None
    mac = mac or (machine.mac if machine else None)
    leases, transfers = dnsmasq_log.parse(_tail(settings.dnsmasq_log, now), now)
    holders = {x.address: x.mac for x in sorted(leases, key=lambda x: x.at)}
    leases = tuple(x for x in leases if x.mac == mac and now - x.at < WINDOW)
    asked = nginx_log.parse(_tail(settings.nginx_log, now), now)
    asked = [request for request in asked if now - request.at < WINDOW]
    addresses = {x.address for x in leases} | ({machine.address} if machine else set())
    # If another DHCP server assigned the address, find it through iPXE's requests, which include
    # the MAC address.
    addresses |= {x.address for x in _of(asked, mac, set())}
    # Drop addresses that now belong to another PC.
    addresses = {each for each in addresses if holders.get(each, mac) == mac}
    return Case(
        now=now,
        mac=mac,
        machine=machine,
        grant=newest,
        stale=grant_rules.stale_line(newest, settings.install_stale_after, now=now),
        leases=leases,
        transfers=tuple(x for x in transfers if x.address in addresses and now - x.at < WINDOW),
        requests=tuple(_of(asked, mac, addresses)),
        events=timeline,
        host=host,
    )


def observe_host(settings: Settings, registry: Registry, *, listen: str | None = None) -> Host:
    """The state of this host. `listen` names an interface on which to search for DHCP servers.

    This takes some seconds, because it hashes all boot files and the frozen mirror. Raises
    SetupFailed if the search on `listen` fails.
    """
    found = Host(
        serves_pcs=serves_pcs(settings),
        api_ready=_answers(registry),
        dhcp_servers=_others_on(listen) if listen else None,
        certificate_problem=_certificate_problem(settings, datetime.now(UTC)),
    )
    if not found.serves_pcs:
        return found
    return found.model_copy(
        update={
            "asset_problems": _asset_problems(settings),
            "firmware": _firmware(settings),
            "is_proxy": dnsmasq_log.is_proxy(_tail(settings.dnsmasq_log, datetime.now(UTC))),
            "upstream_problem": _upstream_problem(settings),
            "log_problems": _log_problems((settings.dnsmasq_log, settings.nginx_log)),
        }
    )


def serves_pcs(settings: Settings) -> bool:
    """Whether network boot is set up here: boot files, dnsmasq's log or nginx's log exist."""
    if settings.dnsmasq_log_path or settings.nginx_log_path:
        return True
    signs = (settings.assets_dir, settings.dnsmasq_log, settings.nginx_log)
    return any(path.exists() for path in signs)


def normal_mac(text: str) -> str | None:
    """`text` as a MAC address in lower case with colons, or None if it is not one. Pure."""
    plain = text.strip().lower().replace("-", ":")
    return plain if _MAC.fullmatch(plain) else None


def find_machine(session: Session, reference: str) -> Machine | None:
    """None for an unknown MAC address. Raises UnknownMachine for an unknown name or id."""
    mac = normal_mac(reference)
    return _find(machines.listing(session), mac) if mac else machines.get(session, reference)


def _find(found: Iterable[Machine], mac: str) -> Machine | None:
    """The machine with this MAC address; if several have it, the one that changed last."""
    ours = [machine for machine in found if machine.mac == mac]
    return max(ours, key=lambda machine: machine.updated_at, default=None)


def _of(asked: Iterable[Request], mac: str | None, addresses: set[str | None]) -> list[Request]:
    """The requests of one PC, matched by the MAC address in the query, else by IP address."""
    found: list[Request] = []
    for request in asked:
        named = _MAC_IN_QUERY.search(request.path)
        if (named[1].lower() == mac) if named else (request.address in addresses):
            found.append(request)
    return found


def _tail(path: Path, now: datetime) -> list[str]:
    """The last lines of a log, including the rotated file if it was rotated within WINDOW.

    Empty if the log is unreadable; `observe_host` reports that.
    """
    lines: list[str] = []
    for each in (path.with_name(f"{path.name}.1"), path):
        try:
            with each.open("rb") as log:
                about = os.fstat(log.fileno())
                if each != path and now.timestamp() - about.st_mtime > WINDOW.total_seconds():
                    continue
                log.seek(max(0, about.st_size - _TAIL_BYTES))
                lines += log.read().decode(errors="replace").splitlines()
        except OSError:
            continue
    return lines


def _log_problems(paths: Iterable[Path]) -> tuple[str, ...]:
    problems: list[str] = []
    for path in paths:
        try:
            path.open("rb").close()
        except OSError as error:
            problems.append(f"{path}: {error.strerror}")
    return tuple(problems)


def _others_on(interface: str) -> tuple[str, ...]:
    """The DHCP servers on the interface's network, except this host."""
    ours = own_addresses()
    return tuple(server for server in servers_on(interface) if server not in ours)


def _answers(registry: Registry) -> bool:
    try:
        registry.check()
    except SQLAlchemyError:
        return False
    return True


def _asset_problems(settings: Settings) -> tuple[str, ...]:
    try:
        return tuple(str(found) for found in assets.check_live(settings))
    except MusterError as error:
        return (error.detail,)


def _firmware(settings: Settings) -> tuple[str, ...]:
    """The packages of firmware for network cards in the live boot files."""
    try:
        manifest = assets.live_manifest(settings)
    except MusterError:
        return ()
    return tuple(name for name in PACKAGES if manifest and name in manifest.packages)


def _certificate_problem(settings: Settings, now: datetime) -> str | None:
    """Why machines would reject the API's certificate; None if they accept it or use HTTP."""
    if not settings.api_url.startswith("https://"):
        return None
    try:
        facts = authority.read_facts(authority.authority_of(settings).server_certificate)
    except MusterError as error:
        return error.detail
    host = urlsplit(settings.api_url).hostname
    if facts.ends <= now:
        return f"It expired at {facts.ends:%F %T}Z. This host's clock shows {now:%F %T}Z."
    return None if host in facts.names else f"It is for {', '.join(facts.names)}, not for {host}."


def _upstream_problem(settings: Settings) -> str | None:
    try:
        find_mirrors(settings)
    except MusterError as error:
        return error.detail
    return None
