"""Home Assistant's address: the URLs to try, and the IP addresses that are in the house."""

import asyncio
import re
import socket
from urllib.parse import urlsplit

from agent_app.llm.location import is_outside
from clients.errors import ServiceUnreachable
from fleet.base.messages import localized
from standalone.base.errors import InvalidRequest

_ADDRESS = re.compile(
    r"(?P<scheme>https?://)?(?P<host>[\w.-]+|\[[\da-f:]+\])(?P<port>:\d{1,5})?(?:/\S*)?",
    re.ASCII | re.IGNORECASE,
)
# Home Assistant OS listens on port 80. Its older installations, and all others, listen on 8123.
_USUAL_PORTS = (":8123", "")


def urls_of(address: str) -> list[str]:
    """Takes any address of Home Assistant's page, or a bare host. Raises InvalidRequest. Pure."""
    if not (found := _ADDRESS.fullmatch(address.strip())):
        raise localized(InvalidRequest, "house-bad-address")
    ports = [found["port"] or ""] if found["port"] or found["scheme"] else _USUAL_PORTS
    return [f"{found['scheme'] or 'http://'}{found['host']}{port}".lower() for port in ports]


async def addresses_in_the_house(url: str) -> list[str]:
    """The private IP addresses of a URL's host. Raises MusterError if it has none.

    Connect only to these: a name may also have public addresses, or change its address.
    """
    try:
        host = urlsplit(url).hostname
        found = await asyncio.get_running_loop().getaddrinfo(host, None, type=socket.SOCK_STREAM)
    except ValueError:
        raise localized(InvalidRequest, "house-bad-address") from None
    except OSError as error:
        raise localized(ServiceUnreachable, "house-unknown-host", url=url) from error
    addresses = dict.fromkeys(str(each[4][0]) for each in found)
    if inside := [
        ip for ip in addresses if not is_outside(f"//[{ip}]" if ":" in ip else f"//{ip}")
    ]:
        return inside
    raise localized(InvalidRequest, "house-outside")
