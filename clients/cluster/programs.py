"""Ask members about Consul and Nomad themselves: versions, server health and the signing key."""

import asyncio
import re
import shlex
from collections.abc import Sequence

import httpx

from clients.errors import ServiceUnreachable
from clients.ssh import client as ssh
from clients.ssh.tunnel import tunnel
from fleet.cluster import approved_keys, credentials, signing_keys
from fleet.cluster.upgrades import ServerHealth
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

_PORTS = {"consul": 8500, "nomad": 4646}
_TIMEOUT_SECONDS = 10
# The process counts, not the file: an interrupted upgrade may have replaced only the file.
_VERSION = (
    '"/proc/$(systemctl show --property=MainPID --value {0})/exe" version 2>/dev/null'
    " || {0} version 2>/dev/null || true"
)
# Prints the member's key, a zero byte and the repository's key, if they differ.
CHANGED_KEY = """
url=$(sed -n 's/^URIs: //p' /etc/apt/sources.list.d/hashicorp.sources) || exit 0
folder=$(mktemp -d) own=/etc/apt/keyrings/hashicorp.asc
if timeout 20 /usr/lib/apt/apt-helper download-file "$url/gpg" "$folder/key" >&2 &&
    ! cmp -s "$folder/key" "$own"; then
    cat "$own"; printf '\\0'; head -c 200000 "$folder/key"
fi
rm -r "$folder"
"""


async def running_version(settings: Settings, machine: Machine, program: str) -> str | None:
    """The version that runs, else the installed one; None if the machine lacks the program."""
    output = await _shell(settings, machine, _VERSION.format(program))
    found = re.search(r"\b[vV]?([0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3})", output)
    return found[1] if found else None


async def running_versions(
    settings: Settings, machines: Sequence[Machine], program: str
) -> dict[str, str]:
    """The version on each machine that answers and has the program."""

    async def ask(machine: Machine) -> str | None:
        try:
            return await running_version(settings, machine, program)
        except MusterError:
            return None

    found = await asyncio.gather(*map(ask, machines))
    return {m.name: version for m, version in zip(machines, found, strict=True) if version}


async def with_old_signing_key(settings: Settings, machines: Sequence[Machine]) -> list[str]:
    """The names of the machines whose HashiCorp repository now publishes another trusted key."""
    changed = await _changed_keys(settings, machines)
    return [name for name, unapproved in changed.items() if not unapproved]


async def unapproved_signing_keys(settings: Settings, machines: Sequence[Machine]) -> list[str]:
    """The fingerprints of the keys that the machines' repositories publish without an approval."""
    changed = await _changed_keys(settings, machines)
    return sorted({key for unapproved in changed.values() for key in unapproved})


async def _changed_keys(settings: Settings, machines: Sequence[Machine]) -> dict[str, list[str]]:
    """For each machine whose repository publishes another key, the unapproved fingerprints."""
    approved = approved_keys.read(settings)

    async def ask(machine: Machine) -> list[str] | None:
        try:
            installed, _, offered = (await _shell(settings, machine, CHANGED_KEY)).partition("\0")
        except MusterError:
            return None
        if not signing_keys.fingerprints(offered):
            return None
        return signing_keys.unapproved(offered, installed, approved)

    found = await asyncio.gather(*map(ask, machines))
    return {m.name: keys for m, keys in zip(machines, found, strict=True) if keys is not None}


async def server_health(
    settings: Settings, servers: Sequence[Machine], program: str
) -> list[ServerHealth]:
    """Ask these servers in turn for autopilot's health report. Raises ServiceUnreachable."""
    headers = {f"X-{program.capitalize()}-Token": credentials.token_of(settings, program)}
    for server in servers:
        try:
            async with (
                tunnel(settings, server, _PORTS[program]) as (port,),
                httpx.AsyncClient(trust_env=False, timeout=_TIMEOUT_SECONDS) as http,
            ):
                url = f"http://127.0.0.1:{port}/v1/operator/autopilot/health"
                # The status is 429 if a server is unhealthy, with the same report.
                report = (await http.get(url, headers=headers)).json()
            return [
                ServerHealth(
                    name=each["Name"].removesuffix(".global"),
                    is_healthy=each["Healthy"] and each["Voter"],
                    leads=each["Leader"],
                )
                for each in report["Servers"] or ()
            ]
        except MusterError, httpx.TransportError, ValueError, KeyError:
            continue
    names = ", ".join(server.name for server in servers)
    raise ServiceUnreachable(f"{program.capitalize()} on {names} reports no leader.")


async def _shell(settings: Settings, machine: Machine, script: str) -> str:
    output = await ssh.run(settings, machine, f"sh -c {shlex.quote(script)}")
    return output.decode(errors="replace")
