"""Make room for an application on port 53, and record who needs ports 53 and 80."""

import json
import re
import subprocess
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any

RUN = Path("/run/muster-compose")
UNITS = Path("/run/systemd/system")
# An application claims port 80, port 53 on the network cards, or port 53 on every address.
HTTP, DNS, ALL_DNS = "http", "dns", "all-dns"
_EVERY_ADDRESS = {"", "0.0.0.0"}  # noqa: S104 - only compared
_BRIDGES = re.compile(r"lo|nomad|docker.*|br-[0-9a-f]{12}")
_BOOT_SERVER = "/run/muster-dnsmasq/dnsmasq.conf"
# The boot server keeps DHCP and TFTP. The resolver for *.consul stays off.
_DROP_INS = {
    DNS: (
        "muster-dnsmasq.service",
        f"[Service]\nExecStartPre=/bin/sed -i -e '1a port=0' -e '/^port=/d' {_BOOT_SERVER}\n",
    ),
    ALL_DNS: ("muster-dns.service", f"[Unit]\nConditionPathExists=!{RUN}\n"),
}


def claims_of(service: Any, exposed: Collection[str]) -> set[str]:
    """With host networking, only the image's `exposed` ports and the file give a hint. Pure."""
    ports = service.get("ports", ())
    if service.get("network_mode") != "host":
        tcp = {str(x.get("published")) for x in ports if x.get("protocol", "tcp") == "tcp"}
        found = {HTTP: "80" in tcp, DNS: any(map(_is_open_dns, ports))}
    else:
        web = service.get("labels", {}).get("muster.web_port", "0")
        named = [web, *service.get("expose", ()), *(each["target"] for each in ports)]
        named += [each for each in exposed if web == "0" or each != "80/tcp"]
        used = {str(each).partition("/")[0] for each in named}
        found = {HTTP: "80" in used, DNS: "53" in used, ALL_DNS: "53" in used}
    return {claim for claim, applies in found.items() if applies}


def on_cards(compose: Any, addresses: Sequence[str]) -> Any:
    """Publish port 53 on these addresses, so that local resolvers can keep theirs. Pure."""

    def bound(port: Any) -> list[Any]:
        return [port | {"host_ip": x} for x in addresses] if _is_open_dns(port) else [port]

    changed = {
        name: each | {"ports": [new for port in each["ports"] for new in bound(port)]}
        for name, each in compose["services"].items()
        if addresses and each.get("ports")
    }
    return compose | {"services": compose["services"] | changed}


def _is_open_dns(port: Any) -> bool:
    return str(port.get("published")) == "53" and port.get("host_ip", "") in _EVERY_ADDRESS


def card_addresses() -> list[str]:
    cards = json.loads(_output("ip", "-json", "-4", "address") or "[]")
    found = (
        x for card in cards if not _BRIDGES.fullmatch(card["ifname"]) for x in card["addr_info"]
    )
    return sorted({each["local"] for each in found if each["scope"] == "global"})


def listeners(port: int) -> set[str]:
    """The programs that listen on this TCP port."""
    lines = _output("ss", "-Hlntp", f"sport = :{port}").splitlines()
    return {f'{line}"?'.split('"')[1] for line in lines}


def claimed(name: str = "*") -> set[str]:
    return {each.suffix.removeprefix(".needs-") for each in RUN.glob(f"{name}.needs-*")}


def record(name: str, claims: set[str]) -> None:
    """Replace an application's claims, and restart Muster's DNS servers where that matters."""
    for each in claimed(name) - claims:
        (RUN / f"{name}.needs-{each}").unlink()
    for each in claims:
        (RUN / f"{name}.needs-{each}").touch()
    for claim, (unit, text) in _DROP_INS.items():
        file, is_claimed = UNITS / f"{unit}.d/muster-application.conf", claim in claimed()
        if file.exists() == is_claimed:
            continue
        file.unlink(missing_ok=True)
        if is_claimed:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(text)
        _output("systemctl", "daemon-reload")
        if _output("systemctl", "is-enabled", unit).strip() == "enabled":
            _output("systemctl", "reset-failed", unit)
            _output("systemctl", "restart", unit)


def _output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, errors="replace", check=False).stdout
