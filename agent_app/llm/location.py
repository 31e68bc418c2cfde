"""Tell from a server's address whether it is outside the house. Pure."""

import re
from ipaddress import ip_address, ip_network
from urllib.parse import urlsplit

_IPV4 = ("127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16")
_NETWORKS = tuple(map(ip_network, (*_IPV4, "::1/128", "fc00::/7")))
# A name without dots must begin with a letter: resolvers read a number as an address.
_LOCAL_NAME = re.compile(r"[a-z][\w-]*|.+\.(local|lan|internal|home\.arpa|consul)\.?")


def is_outside(url: str) -> bool:
    """True unless the host is a loopback or private address, or a name for local networks."""
    try:
        host = urlsplit(url).hostname or ""
        return not (_LOCAL_NAME.fullmatch(host) or any(ip_address(host) in n for n in _NETWORKS))
    except ValueError:
        return True
