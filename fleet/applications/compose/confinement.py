"""Put the containers of a closed application where its firewall rule covers them. Pure.

The runner's firewall.py guards the application's own bridges. Other networks, and the proxy that
Docker runs for each published port, would bypass it.
"""

from collections.abc import Iterator, Mapping
from typing import Any

NETWORK = "muster-closed"
"""The bridge that stands in for other networks. The runner's project.py knows this name."""
_ISOLATED = "muster-isolated"
_DNS = "53"


def confine(compose: Any) -> None:
    """Change a Compose file, so that only its own machine can reach its services."""
    networks, services = compose.setdefault("networks", {}), compose["services"]
    for name in list(outsiders(compose)):
        service = services[name]
        # A foreign container may be a VPN, without which this one must not reach the internet.
        if service.pop("network_mode", "").startswith("container:"):
            service["networks"], networks[_ISOLATED] = {_ISOLATED: None}, {"internal": True}
        else:
            own = {n: x for n, x in service.get("networks", {}).items() if is_bridge(networks[n])}
            service["networks"], networks[NETWORK] = own | {NETWORK: None}, {}
    compose["networks"] = {name: each for name, each in networks.items() if is_bridge(each)}
    for service in services.values():
        if "ports" in service:
            service["ports"] = _on_loopback(service["ports"])


def outsiders(compose: Mapping[str, Any]) -> Iterator[str]:
    """The services that use any other network than the application's own bridges."""
    services, networks = compose["services"], compose.get("networks", {})
    inside = {"", "none", *(f"service:{name}" for name in services)}
    inside |= {f"container:{each.get('container_name')}" for each in services.values()}
    for name, service in services.items():
        is_on_own = all(is_bridge(networks.get(each)) for each in service.get("networks", ()))
        if not is_on_own or service.get("network_mode", "") not in inside:
            yield name


def is_bridge(network: Mapping[str, Any] | None) -> bool:
    """Whether it is a bridge of the application's own."""
    network = network or {}
    return not network.get("external") and network.get("driver", "bridge") == "bridge"


def _on_loopback(ports: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Bind the TCP ports to loopback, from where SSH can forward them.

    Port 53 is dropped, because the machine's own resolver may use it there.
    """
    found = {
        (port.get("published"), port["target"]): port | {"host_ip": "127.0.0.1"}
        for port in ports
        if port.get("protocol", "tcp") == "tcp" and port.get("published") != _DNS
    }
    return list(found.values())
