"""The part of `up --lan` that talks to the user: next step, firewall, and news about PCs."""

import re
import time
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path

import httpx
from pydantic import TypeAdapter

from clients.http_check import local_client
from fleet.home import lan
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.programs import output_or_nothing

_UFW = Path("/etc/ufw/ufw.conf")
_POLL_SECONDS = 3.0
_WAITING = "waiting"
_MACHINES = TypeAdapter(list[Machine])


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
    ports += ["5353/udp"] if settings.mdns else []
    commands: Mapping[str, str] = {
        "ufw": " && ".join(f"sudo ufw allow {port}" for port in ports),
        "firewalld": f"sudo firewall-cmd {' '.join(f'--add-port={port}' for port in ports)}",
    }
    return [
        f"firewall  {firewall} is active and may block PCs. To let them in: {commands[firewall]}"
    ]


class LanNews:
    """Reports a change of the LAN address, and machines that start to wait or change state."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._states: dict[str, str] | None = None
        self._next_at = 0.0

    def lines(self) -> list[str]:
        """What has changed since the last call."""
        if time.monotonic() < self._next_at:
            return []
        self._next_at = time.monotonic() + _POLL_SECONDS
        before, self._settings = self._settings, lan.as_served(self._settings)
        moved = f"LAN      this computer's address changed; PCs now use {self._settings.api_url}"
        lines = [] if before.api_url == self._settings.api_url else [moved]
        machines = _fetch_machines(self._settings)
        if machines is not None:
            states = states_of(machines, datetime.now(UTC))
            lines += state_lines(self._states, states)
            self._states = states
        return lines


def states_of(machines: Sequence[Machine], now: datetime) -> dict[str, str]:
    """Each machine's state by name, or `waiting` for a PC that waits for an approval. Pure."""
    # Imported here, because SQLAlchemy would cost memory in an `up` without --lan.
    from fleet.machines.registry.waiting import is_waiting

    approved = {MachineState.APPROVED, MachineState.INSTALLING}
    return {
        each.name: _WAITING if is_waiting(each, now) and each.state not in approved else each.state
        for each in machines
    }


def state_lines(before: Mapping[str, str] | None, after: Mapping[str, str]) -> list[str]:
    """One line for each changed state; at the start, only for waiting PCs. Pure."""
    return [
        f"{name} waits for your approval: on the page, or with ./muster machine approve {name}"
        if state == _WAITING
        else f"{name} is now in state {state}"
        for name, state in after.items()
        if (state == _WAITING if before is None else state != before.get(name))
    ]


def _fetch_machines(settings: Settings) -> list[Machine] | None:
    """The machines, from the API; None while it restarts."""
    try:
        key = settings.operator_key_file.read_text(encoding="ascii").strip()
        answer = local_client().get(
            f"{settings.own_api_url}/api/v1/machines", headers={"Authorization": f"Bearer {key}"}
        )
        return _MACHINES.validate_json(answer.raise_for_status().content)
    except OSError, ValueError, httpx.HTTPError:
        return None
