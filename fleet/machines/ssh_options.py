"""How Muster calls ssh: options with pinned host keys, and errors for failed connections.

Ansible gets the same options from the inventory. Muster and Ansible also read the owner's
ssh_config, so that a proxy or port there works for all connections.
"""

import ipaddress
import re
from pathlib import Path

from fleet.base.error_details import quoting, with_details
from fleet.base.messages import localized, translate
from fleet.home.settings import Settings
from fleet.machines.operations.power import is_switched_off
from fleet.machines.records import Machine
from fleet.machines.ssh_logins import login
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import (
    HostKeysChanged,
    MusterError,
    SetupFailed,
    Unreachable,
    VerificationFailed,
)

# ssh exits with this code if the connection fails, but the remote command may also return it.
SSH_FAILED = 255
_HOST_KEYS = re.compile(
    r"host key verification failed|remote host identification has changed|host key is known",
    re.IGNORECASE,
)
_REFUSED = re.compile(r"permission denied|too many authentication failures", re.IGNORECASE)
# A ProxyCommand that cannot reach the machine is "UNKNOWN port 65535".
ABSENT = re.compile(r"No route to host|Host is down|port \d+: Connection timed out|UNKNOWN port")


def known_hosts_path(settings: Settings, machine: Machine) -> Path:
    """The known_hosts file with the host keys that the machine sent when it called home."""
    return settings.known_hosts_dir / machine.id


def write_known_hosts(settings: Settings, machine: Machine) -> bool:
    """Write the machine's known_hosts file from the registry; return whether it changed."""
    text = "".join(f"{machine.id} {key}\n" for key in machine.ssh_host_keys or ())
    path = known_hosts_path(settings, machine)
    path.parent.mkdir(parents=True, exist_ok=True)
    if path.exists() and path.read_text(encoding="utf-8") == text:
        return False
    atomic_write(path, text)
    return True


def ssh_options(settings: Settings, machine: Machine) -> list[str]:
    """The `-o` options for all ssh connections to the machine. Pure."""
    options = {
        "StrictHostKeyChecking": "yes",
        "UserKnownHostsFile": _quoted(known_hosts_path(settings, machine)),
        "GlobalKnownHostsFile": "/dev/null",
        "HostKeyAlias": machine.id,
        "CheckHostIP": "no",
        "UpdateHostKeys": "no",
        "IdentitiesOnly": "yes",
        "BatchMode": "yes",
        "ConnectTimeout": str(settings.connect_timeout),
        # The owner's ssh_config may have these for people who log in. A terminal would swallow the
        # modules that Ansible sends; where it needs one itself, it asks with `-tt`, which wins.
        "RemoteCommand": "none",
        "RequestTTY": "no",
    }
    proxy = proxy_command(settings.ssh_proxies, machine.address or "")
    if proxy is not None:
        options["ProxyCommand"] = proxy
    return [part for name, value in options.items() for part in ("-o", f"{name}={value}")]


def proxy_command(proxies: tuple[str, ...], address: str) -> str | None:
    """The ProxyCommand for `address` from entries `<cidr>=<command>`, or None. Pure.

    The first network that contains the address counts. Raises SetupFailed for an invalid entry.
    """
    for entry in proxies:
        cidr, sign, command = entry.partition("=")
        try:
            network = ipaddress.ip_network(cidr.strip())
        except ValueError as error:
            raise SetupFailed(
                f"MUSTER_SSH_PROXIES: {cidr!r} is not a network ({error}).",
                remedy="Use <cidr>=<command with %h and %p>, such as 10.0.0.0/24=nc %h %p.",
            ) from None
        if not sign or not command.strip():
            raise SetupFailed(
                f"MUSTER_SSH_PROXIES: {entry!r} has no command.",
                remedy="Use <cidr>=<command with %h and %p>, such as 10.0.0.0/24=nc %h %p.",
            )
        if address and ipaddress.ip_address(address) in network:
            return command.strip()
    return None


def ssh_command(settings: Settings, machine: Machine) -> list[str]:
    """The ssh command line to the machine, without the remote command.

    May query Ansible for the port and the user, which takes a second.
    """
    chosen = login(settings, machine)
    port = [] if chosen.port is None else ["-p", str(chosen.port)]
    return [
        "ssh",
        *port,
        *ssh_options(settings, machine),
        "-i",
        str(settings.ssh_key_file),
        "-l",
        chosen.user,
        "-T",
        # A shared connection of the owner's ssh_config would stay open and keep our pipes.
        "-o",
        "ControlMaster=no",
        "-o",
        "ControlPath=none",
        # Otherwise ssh_config may pass on this terminal's language, and answers come in it.
        "-o",
        "SetEnv=LC_ALL=C.UTF-8",
        "-o",
        "ServerAliveInterval=5",
        "-o",
        "ServerAliveCountMax=3",
        # Last, because ssh takes the first value of each option.
        *chosen.options,
        "--",
        machine.address or "-",
    ]


def connection_error(machine: Machine, said: str) -> MusterError:
    """Map ssh's output (`said`) to HostKeysChanged, VerificationFailed (the machine rejects the
    operator's key) or Unreachable. Pure.
    """
    last = " ".join(said.splitlines()[-3:])
    if _HOST_KEYS.search(said):
        return HostKeysChanged(
            with_details(
                f"{machine.name} has other SSH host keys than it reported when it called home.",
                last,
            ),
            remedy="If it was reinstalled on purpose, give it a new token and enrol it again: "
            f"muster machine token {machine.name}. If not, another machine has its address.",
        )
    if _REFUSED.search(said):
        return VerificationFailed(
            with_details(f"{machine.name} refuses the operator's key.", last),
            remedy="Run this, then run the command that it prints on the machine as root: "
            f"muster machine token {machine.name}",
        )
    return unreachable(machine, last)


def moved_server(name: str, why: str) -> str | None:
    """Return a hint to set `ansible_port` if the connection was refused, else None. Pure."""
    if "connection refused" not in why.lower():
        return None
    return (
        "It is on, but its SSH server is not there. If you moved it to another port, set "
        f"ansible_port for {name} in your inventory/static.yaml. Then retry the run."
    )


def unreachable(machine: Machine, why: str) -> MusterError:
    """Build the Unreachable error for a connection failure that may be temporary. Pure."""
    values = {"machine": machine.name, "address": machine.address}
    if is_switched_off(machine):
        error = localized(Unreachable, "ssh-off", **values)
    elif moved := moved_server(machine.name, why):
        error = Unreachable(translate("ssh-silent", "en", absent=False, **values), remedy=moved)
    else:
        absent = machine.health.status == "offline" or bool(ABSENT.search(why))
        error = localized(Unreachable, "ssh-silent", absent=absent, **values)
    return quoting(error, why)


def _quoted(path: Path) -> str:
    """Quote a path for ssh_config, as it may contain spaces, and escape `%` as `%%`."""
    return '"' + str(path).replace("%", "%%").replace('"', '\\"') + '"'
