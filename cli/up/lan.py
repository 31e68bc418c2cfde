"""The part of `up --lan` that talks to the user: next step, firewall, and news about PCs."""

import re
from collections.abc import Mapping
from pathlib import Path

from fleet import lan
from fleet.host.programs import output_or_nothing
from fleet.settings import Settings

_UFW = Path("/etc/ufw/ufw.conf")


def lan_lines(settings: Settings) -> list[str]:
    """Where PCs reach Muster, what may block them, and the next step."""
    return [
        f"LAN       {settings.api_url}  (boot files and packages: {settings.pxe_url})",
        *firewall_lines(settings, active_firewall()),
        "next      make a stick in another terminal, and boot a PC from it: "
        "./muster stick muster.iso",
    ]


def active_firewall(ufw: Path = _UFW) -> str | None:
    """The name of the active firewall, as far as an ordinary user can find out."""
    try:
        # ufw's unit is active even while ufw is disabled.
        if re.search(r"(?m)^ENABLED=[\"']?yes", ufw.read_text(encoding="utf-8", errors="replace")):
            return "ufw"
    except OSError:
        pass
    state = output_or_nothing(["systemctl", "is-active", "firewalld"])
    return "firewalld" if state.strip() == "active" else None


def firewall_lines(settings: Settings, firewall: str | None) -> list[str]:
    """The command that opens Muster's ports in this firewall. Pure."""
    if firewall is None:
        return []
    ports = [f"{settings.lan_https_port}/tcp", f"{settings.lan_http_port}/tcp"]
    ports.append(f"{settings.installer_log_port}/udp")
    commands: Mapping[str, str] = {
        "ufw": " && ".join(f"sudo ufw allow {port}" for port in ports),
        "firewalld": f"sudo firewall-cmd {' '.join(f'--add-port={port}' for port in ports)}",
    }
    return [
        f"firewall  {firewall} is active and may block PCs. To let them in: {commands[firewall]}"
    ]


class LanNews:
    """Reports a change of the LAN address."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings

    def lines(self) -> list[str]:
        """What has changed since the last call."""
        before, self._settings = self._settings, lan.as_served(self._settings)
        if before.api_url == self._settings.api_url:
            return []
        return [f"LAN      this computer's address changed; PCs now use {self._settings.api_url}"]
