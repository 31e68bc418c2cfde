"""Whether a machine can run an application. Pure."""

from collections.abc import Iterator
from contextlib import suppress
from ipaddress import ip_network
from typing import NamedTuple

from fleet.applications.compose.addresses import EVERY_ADDRESS, HTTP, HTTPS, PROXY_ADDRESS
from fleet.applications.compose.application import Application, Port, is_loopback
from fleet.applications.compose.privileges import subnets
from fleet.applications.compose.release import bridges, outside_paths, web_port
from fleet.applications.job import RUNNER_MB
from fleet.base.messages import Text
from fleet.cluster.volumes import overlap

SET_ASIDE = ".muster-restore"
"""The ending of the folder with the files that a restore has replaced."""
_DNS, _RESOLVER = 53, "169.254.0.53"


class Listener(NamedTuple):
    protocol: str
    address: str
    port: int
    owner: str


class Route(NamedTuple):
    network: str
    device: str


class Host(NamedTuple):
    """A member, apart from what the application itself uses there.

    `is_prepared` means that the present role `compose` has run. `used_folder` is the folder for a
    new volume, if it exists. `folders` are those of all applications there, with this one's.
    `backups` are Muster's repositories on its data disk. With `has_own_sites`, its nginx also
    serves something of the owner's. A pooled model gives up `pooled_mb` if `free_mb` is too little.
    `free_bytes` is the space for volumes on its system disk, `free_data_bytes` on its data disk.
    A standby counts as a control node.
    """

    name: str
    free_mb: int = 0
    listeners: tuple[Listener, ...] = ()
    is_control_node: bool = False
    is_standby: bool = False
    is_prepared: bool = False
    can_compose: bool = True
    used_folder: str = ""
    folders: tuple[str, ...] = ()
    backups: tuple[str, ...] = ()
    routes: tuple[Route, ...] = ()
    has_own_sites: bool = False
    pooled_mb: int = 0
    free_bytes: int | None = None
    free_data_bytes: int | None = None


def obstacles(application: Application, host: Host) -> Iterator[Text]:
    """Why the application cannot run on this machine, each with a way on."""
    machine, needed = host.name, application.memory_mb + RUNNER_MB
    if application.avoids_control_node and host.is_control_node:
        key = "standby-root-application" if host.is_standby else "application-root-on-control-node"
        yield Text(key, machine=machine)
    if not host.can_compose:
        yield Text("application-no-compose", machine=machine)
    if host.used_folder:
        yield Text("application-folder-used", machine=machine, path=host.used_folder)
    if (free := host.free_mb + host.pooled_mb) < needed:
        yield Text("application-no-memory", machine=machine, free=free, needed=needed)
    # Root runs the Compose file in such a folder, and a restore unpacks it in the one beside it.
    for path in outside_paths(application):
        if any(overlap(path, each + end) for each in host.folders for end in ("", SET_ASIDE)):
            yield Text("application-mounts-volume", machine=machine, path=path)
        if any(overlap(path, each) for each in host.backups):
            yield Text("application-mounts-backups", machine=machine, path=path)
    yield from _taken_subnets(application, host)
    yield from _taken_ports(application, host)


def lost_redirects(application: Application, host: Host) -> Iterator[Text]:
    """Whoever has port 80 in nginx's place answers for every http:// name of the machine."""
    web, open_http = web_port(application), ("tcp", HTTP, False)
    owners = {
        x.owner for x in host.listeners if (x.protocol, x.port, is_loopback(x.address)) == open_http
    }
    takes_it = any((x.protocol, x.published, x.is_loopback) == open_http for x in application.ports)
    if web and application.services[web[0]].get("network_mode") == "host":
        takes_it = web[1] == HTTP
    if takes_it and "nginx" in owners:
        yield Text("application-takes-http", machine=host.name, job=application.name)
    elif web and owners - {"nginx"}:
        yield Text("application-http-taken", machine=host.name, job=application.name)


def _taken_subnets(application: Application, host: Host) -> Iterator[Text]:
    """Docker avoids the machine's routes only when it chooses the subnet itself."""
    own = bridges(application)
    for subnet in (each for network in own.values() for each in subnets(network)):
        if taken := [x for x in host.routes if x.device not in own and _hides(subnet, x)]:
            words = {"subnet": subnet, "route": taken[0].network, "device": taken[0].device}
            yield Text("application-subnet-taken", machine=host.name, **words)


def _hides(subnet: str, route: Route) -> bool:
    with suppress(ValueError):  # Docker refuses a malformed subnet
        ours, theirs = (ip_network(each, strict=False) for each in (subnet, route.network))
        # A VPN writes its default route as two halves.
        return theirs.prefixlen > 1 and route.network != PROXY_ADDRESS and ours.overlaps(theirs)
    return False


def _taken_ports(application: Application, host: Host) -> Iterator[Text]:
    machine, listeners = host.name, list(host.listeners)
    if web := web_port(application):
        is_on_host = application.services[web[0]].get("network_mode") == "host"
        if is_on_host and web[1] in ({HTTP, HTTPS} if host.is_control_node else {HTTPS}):
            yield Text("application-host-port-taken", machine=machine, port=str(web[1]))
        owners = {each.owner for each in listeners if (each.protocol, each.port) == ("tcp", HTTPS)}
        if others := owners - {"nginx"}:
            yield Text("application-https-taken", machine=machine, owner=min(others))
        listeners.append(Listener("tcp", "", HTTPS, f"https://{application.name}.local"))
    used = {each.port for each in listeners} | {each.published for each in application.ports}
    taken = {
        p.published: x.owner
        for p in application.ports
        for x in listeners
        if _collide(p, x) and not _gives_way(p, x, host)
    }
    for port, owner in taken.items():
        used.add(free := next(n for n in range(8000 + port % 1000, 1 << 17) if n not in used))
        words = {"port": str(port), "free": str(free), "owner": owner, "is_dns": port == _DNS}
        yield Text("application-port-taken", machine=machine, **words)


def _gives_way(port: Port, other: Listener, host: Host) -> bool:
    """Whether the runner makes room for the port: see its ports.py."""
    if port.published == HTTP:
        return other.owner == "nginx" and not (host.is_control_node or host.has_own_sites)
    is_boot_server = host.is_control_node and other.owner == "dnsmasq"
    is_local = is_loopback(other.address) or other.address == _RESOLVER
    is_everywhere = port.host_ip in EVERY_ADDRESS and other.address not in EVERY_ADDRESS
    return port.published == _DNS and is_everywhere and (is_local or is_boot_server)


def _collide(port: Port, other: Listener) -> bool:
    is_shared = port.host_ip == other.address or bool({port.host_ip, other.address} & EVERY_ADDRESS)
    return is_shared and (port.protocol, port.published) == (other.protocol, other.port)
