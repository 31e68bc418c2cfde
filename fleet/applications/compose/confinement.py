"""Keep the containers of a closed application off the home network. Pure."""

from typing import Any

NETWORK = "muster-closed"
"""The bridge for the services that have no other. The runner's project.py knows this name."""
_MACHINES_MODES = {"host", "bridge", "default"}
_LAN_DRIVERS = {"macvlan", "ipvlan"}
_DNS = "53"


def confine(compose: Any, web: tuple[str, int] | None) -> None:
    """Change a Compose file, so that only its own machine can reach its services."""
    if web and (page := compose["services"][web[0]]).get("network_mode") == "host":
        page["ports"] = [{"published": str(web[1]), "target": web[1]}]  # for `job open`
    networks = compose.setdefault("networks", {})
    on_lan = {name for name, x in networks.items() if (x or {}).get("driver") in _LAN_DRIVERS}
    for service in compose["services"].values():
        if "ports" in service:
            service["ports"] = _on_loopback(service["ports"])
        if service.get("network_mode") in _MACHINES_MODES:
            del service["network_mode"]
        elif not on_lan & service.get("networks", {}).keys():
            continue
        others = {name: x for name, x in service.get("networks", {}).items() if name not in on_lan}
        service["networks"], networks[NETWORK] = others | {NETWORK: None}, {}
    for name in on_lan:
        del networks[name]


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
