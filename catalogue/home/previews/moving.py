"""Whether Muster can move to a machine, and what its owner should know first."""

import re
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Literal

from catalogue.machines.network import parse_ports
from catalogue.operation import Cluster, refusal
from clients.ssh.shell import Shell
from fleet.backups import losses, places, repository
from fleet.backups.control_node_move import page_url
from fleet.base.host.addresses import is_real, own_addresses
from fleet.base.messages import Text
from fleet.cluster import servers
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.errors import BackupFailed, MusterError
from standalone.base.product import PRODUCT
from standalone.base.remote_text import sanitize
from standalone.updater.source import source_of, upstream_of

Purpose = Literal["move", "standby"]
_HTTP, _HTTPS = 80, 443
_PORTS = (4200, 8000, 8100)
# Estimates. A PC with 2 GB reports a little less.
_DISK_GB, _MEMORY_GB = 4, 1.7
_LOOK = r"""
. /etc/os-release
echo "system=$ID ${VERSION_ID:-}"
echo "bits=$(getconf LONG_BIT)"
echo "hostname=$(uname -n)"
echo "memory=$(awk '/^MemTotal/ {print $2}' /proc/meminfo)"
echo "free=$(df --output=avail -k /opt | tail -n 1)"
ss -Htulnp
ls /etc/nginx/sites-enabled/* >/dev/null 2>&1 || [ ! -d /run/muster-compose ] || echo redirect=yes
[ ! -e /etc/muster/standby ] || echo standby=yes
[ ! -e /etc/systemd/system/muster.target ] || echo muster=yes
[ ! -e /etc/muster/superseded ] && [ ! -e /etc/muster/fenced ] || echo former=yes
[ -d /var/lib/muster-move ] || for each in /etc/muster/site /usr/local/src/muster /opt/muster; do
    [ ! -e $each ] || echo "used=$each"
done
"""


def check_move(settings: Settings, machine: Machine, fleet: Sequence[Machine] = ()) -> None:
    """Raise InvalidRequest unless Muster can move there now, or an SSH error."""
    name = machine.name
    if control_node.addresses():
        raise refusal("move-from-control-node")
    address = ready_address(machine)
    if address in own_addresses():
        raise refusal("move-to-itself", machine=name)
    if not is_real([address], settings.lab_subnet):
        raise refusal("move-to-laboratory", machine=name)
    if settings.playbook.parent not in {settings.site, PRODUCT}:
        raise refusal("move-playbook-outside", playbook=str(settings.playbook))
    check_host(settings, machine, fleet)


def ready_address(machine: Machine) -> str:
    """The machine's address. Raises InvalidRequest unless the machine is ready."""
    if machine.state is not MachineState.READY or not machine.address:
        raise refusal("move-not-ready", machine=machine.name)
    return machine.address


def check_host(
    settings: Settings, machine: Machine, fleet: Sequence[Machine], purpose: Purpose = "move"
) -> None:
    """Ask the machine whether it can be a control node. Raises InvalidRequest, or an SSH error."""
    output = Shell(settings, machine).output(["sh", "-c", _LOOK])
    jobs = partial(_jobs_by_port, Cluster(settings, [*fleet]), machine.name)
    check_facts(settings, machine.name, output, jobs, purpose)


def own_ports(settings: Settings) -> tuple[int, ...]:
    """The TCP ports that a control node needs, besides those of nginx."""
    return (*_PORTS, settings.lan_https_port, settings.lan_http_port)


def _jobs_by_port(cluster: Cluster, name: str) -> dict[int, str]:
    """The ports that Nomad has given out on a machine; empty if it does not answer."""
    with suppress(MusterError):
        return {
            int(address.rpartition(":")[2]): job.name
            for job in cluster.jobs(lambda jobs: jobs.listing())
            for allocation in job.allocations
            if allocation.machine == name
            for address in allocation.addresses.values()
        }
    return {}


def check_facts(
    settings: Settings,
    name: str,
    output: str,
    jobs: Callable[[], Mapping[int, str]] = dict,
    purpose: Purpose = "move",
) -> None:
    """Raise InvalidRequest if the machine that printed this cannot be a control node."""
    facts = dict(re.findall(r"(?m)^(\w+)= *(.*?) *$", output))

    def gigabytes(key: str) -> float:
        kibibytes = re.fullmatch(r"\d{1,18}", facts.get(key, ""))
        return int(kibibytes[0]) * 1024 / 1e9 if kibibytes else 0

    def refuse(key: str, found: str) -> Exception:
        return refusal(key, machine=name, found=sanitize(found, 200), disk=_DISK_GB)

    if (facts.get("system"), facts.get("bits")) != ("debian 13", "64"):
        raise refuse("move-system", f"{facts.get('system', '?')}, {facts.get('bits', '?')} bit")
    if facts.get("hostname") != name:
        raise refuse("move-hostname", facts.get("hostname", "?"))
    # An earlier attempt, or a Muster that has stepped down, has taken the room and the ports.
    if "standby" in facts or ("former" in facts and purpose == "standby"):
        return
    if "muster" in facts or "used" in facts:
        raise refuse(f"{purpose}-has-muster", facts.get("used", "muster.target"))
    if gigabytes("memory") < _MEMORY_GB:
        raise refuse("move-memory", f"{gigabytes('memory'):.1f}")
    if gigabytes("free") < _DISK_GB:
        raise refuse("move-disk", f"{gigabytes('free'):.1f}")
    needed = (_HTTP, _HTTPS, *own_ports(settings))
    shared = {_HTTP, _HTTPS} if "redirect" in facts else {_HTTPS}
    taken = {
        each.port: each.process or "?"
        for each in parse_ports(output)
        if each.protocol == "tcp" and each.port in needed
        # The nginx that serves applications will serve the control node too.
        if each.process != "nginx" or each.port not in shared
    }
    if taken:
        owners = {**taken, **jobs()}
        raise refuse("move-ports", ", ".join(f"{port} ({owners[port]})" for port in taken))


def preview(settings: Settings, machine: Machine, fleet: Sequence[Machine] = ()) -> list[Text]:
    keys = ["move-installs", "move-takes", "move-stops"]
    keys += ["move-restarts-nomad"] if LABEL in machine.labels else []
    if [each.name for each in servers.members(fleet) if servers.is_server(each)] == [machine.name]:
        keys.append("move-only-server")
    keys += [] if settings.notify_from_member else ["move-offers-watcher"]
    lines = [Text(key, machine=machine.name, url=page_url(machine)) for key in keys]
    source = upstream_of(source_of())
    key = "move-source" if source.is_remote else "move-leaves-source"
    lines.append(Text(key, machine=machine.name, source=source.url or "?"))
    return lines + backup_advice(settings, machine)


def backup_advice(settings: Settings, machine: Machine) -> list[Text]:
    """Warnings about repositories that are of no use to the new control node."""
    try:
        both = repository.repository_of(settings).both
    except BackupFailed:
        return []
    found = [Text("move-leaves-backups", folder=each.name) for each in both if each.folder]
    lost = losses.dead(settings, places.known_fleet(settings))
    usable = [each for each in both if not (each.folder or each.name in lost)]
    if usable and all(repository.is_on(each, machine) for each in usable):
        found.insert(0, Text("move-keeps-backups", machine=machine.name))
    return found
