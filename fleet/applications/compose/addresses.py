"""Where people, devices and other applications reach an application. Pure."""

from zlib import crc32

from fleet.applications.compose.application import Application
from fleet.applications.compose.release import web_port

PROXY_RANGE = "172.16.0.0/12"
"""Where nginx's requests come from, also for a service with host networking."""
PROXY_ADDRESS = "172.16.254.80"
MODEL_URL = f"http://{PROXY_ADDRESS}:10800/v1"
"""The agent's OpenAI API, as containers on any member reach it."""
EVERY_ADDRESS = frozenset({"", "*", "0.0.0.0", "::"})  # noqa: S104 - only compared
HTTP, HTTPS = 80, 443
_TLS_PORTS = {HTTPS, 8443, 9443}


def host(name: str, domain: str | None = None) -> str:
    """`domain` is the setting. NAME.local works with a domain too."""
    return f"{name}.{domain or 'local'}"


def url(name: str, domain: str | None = None) -> str:
    """It answers only if the application has a `web_port`."""
    return f"https://{host(name, domain)}"


def plain_url(application: Application, address: str) -> str:
    """The web port at its machine's `address`, for TVs. Empty unless the network can reach it."""
    if application.closed == "all" or not (address and (web := web_port(application))):
        return ""
    found = [
        (address if each.host_ip in EVERY_ADDRESS else each.host_ip, each.published)
        for each in application.ports
        if (each.service, each.target, each.protocol) == (*web, "tcp")
        if each.published and not each.is_loopback
    ]
    if application.services[web[0]].get("network_mode") == "host":
        found = [(address, web[1])]
    places = (f"{f'[{at}]' if ':' in at else at}:{port}" for at, port in found)
    return next((f"{scheme(web[1])}://{each}" for each in places), "")


def scheme(port: int) -> str:
    """What a container's port probably speaks."""
    return "https" if port in _TLS_PORTS else "http"


def substitutes(name: str) -> dict[int, int]:
    """The ports that an application gets for 80 and 443, on which nginx serves the names.

    They depend on the name, so they survive a move, and two applications rarely get the same.
    """
    base = 11000 + crc32(name.encode()) % 90 * 100  # below Nomad's dynamic ports
    return {port: base + port % 100 for port in (HTTP, HTTPS)}


def remapped_ports(application: Application) -> dict[int, int]:
    """The substitutes that it needs. Without a web port, it may be a proxy itself."""
    ports = application.ports if web_port(application) else ()
    published = {each.published for each in ports if each.protocol == "tcp"}
    return {old: new for old, new in substitutes(application.name).items() if old in published}
