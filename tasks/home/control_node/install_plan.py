"""Decide whether this computer can become a control node, and what will change. Pure."""

import re
import shlex
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from fleet.base.frozen import Frozen
from standalone.base.errors import SetupFailed
from standalone.base.product import INSTALLER
from tasks.home.control_node.network_choice import Network, variables
from tasks.home.control_node.predecessor import MOVED

PRODUCT, HOME = Path("/opt/muster"), Path("/var/lib/muster")
_RANGE = ("pxe_server_range_start", "pxe_server_range_end")
_OPTIONAL = (*_RANGE, "provisioning_api_card", "provisioning_api_card_address")
# The owner is logged in here, perhaps by password and without any SSH key.
_KEEP_LOGINS = {
    "muster_careful": True,
    "muster_allowed": ["clock", "dns", "journal", "swap", "updates"],
}
CONSOLE = "provisioning_api_console"
_KEEPS = "  keeps       its name, your passwords and your SSH settings"
_SCREEN = {
    True: "shows sign-in links: ANYONE AT THIS KEYBOARD can become Muster's operator",
    False: "stays as it is; with --console it shows the address and sign-in links",
}
_MOVE = (
    "The control node starts without the machines of `up`. To bring them along, first make a "
    "backup (`./muster backup setup`, `./muster backup create`), and after the installation run "
    "`sudo muster backup restore KIT`. See docs/guides/backup.md, "
    '"From a laptop to a control node".'
)


class Computer(Frozen):
    """What the decision needs to know about this computer, apart from its network."""

    system: Mapping[str, str]  # /etc/os-release
    is_root: bool
    has_systemd: bool
    is_control_node: bool = False
    # The folders of this Muster and of its site.
    sources: tuple[Path, ...] = ()
    # Files of `up` in places that the control node would take over.
    in_the_way: tuple[Path, ...] = ()
    # A home in which `up` has run, and the process of an `up` that still runs.
    up_home: Path | None = None
    up_pid: int | None = None
    has_desktop: bool = False
    # The accounts of people, without root and Muster's own.
    people: tuple[str, ...] = ()


class Use(Frozen):
    """What the options say about the computer's use. None keeps the earlier choice."""

    console: bool | None = None
    # The generic stick has installed it, so it has no owner's settings or logins to keep.
    is_first_pc: bool = False


class Plan(Frozen):
    """What `control-node install` will do. `variables` is the new content of its inventory file."""

    name: str
    network: Network
    inventory_file: Path
    variables: dict[str, Any]
    changes: tuple[str, ...]
    builds_boot_files: bool
    warnings: tuple[str, ...]
    has_console: bool = False
    is_first_pc: bool = False


def check_computer(computer: Computer) -> None:
    """Raise SetupFailed if this computer cannot become a control node now."""
    system = computer.system
    if (system.get("ID"), system.get("VERSION_ID")) != ("debian", "13"):
        found = system.get("PRETTY_NAME", "another system")
        raise SetupFailed(
            f"A control node needs Debian 13; this is {found}.",
            remedy="Use a computer with Debian 13, or run Muster here with `./muster up --lan`.",
        )
    if not computer.is_root:
        raise SetupFailed(
            "Only root can probe the network cards and install a control node.",
            # sudo does not search the folder in which pipx puts a user's commands.
            remedy=f"Run: sudo {shlex.quote(str(INSTALLER))} control-node install",
        )
    if not computer.has_systemd:
        raise SetupFailed(
            "systemd does not run here, and a control node's services need it.",
            remedy="Use a computer or a virtual machine that boots Debian 13.",
        )
    if computer.up_pid:
        raise SetupFailed(
            f"`muster up` is running (process {computer.up_pid}) and holds the ports.",
            remedy=f"Stop it with Ctrl-C, then try again. {_MOVE}",
        )
    for source in computer.sources:
        if source.is_relative_to(PRODUCT):
            raise SetupFailed(
                f"The installation replaces {PRODUCT}, so it cannot run from {source}.",
                remedy="Run it from a clone or a package in another folder.",
            )
    if computer.in_the_way:
        raise SetupFailed(
            f"The control node would take over {', '.join(map(str, computer.in_the_way))}.",
            remedy="Move that to another folder; --site FOLDER names a site's new place. " + _MOVE,
        )


def check_ports(
    listeners: Mapping[int, str], inventory: Mapping[str, Any], *, owns_nginx: bool = False
) -> None:
    """Raise SetupFailed if a program listens on a TCP port that a new control node needs."""
    own = {"port": 8100, "prefect_port": 4200, "agent_port": 8000}
    needed = [
        *(
            str(p)
            for p in (80, 443)
            if not (owns_nginx and listeners.get(p, "").startswith("nginx "))
        ),
        *(str(inventory.get(f"provisioning_api_{k}", v)) for k, v in own.items()),
    ]
    taken = [f"{port} by {who}" for port, who in sorted(listeners.items()) if str(port) in needed]
    if taken:
        raise SetupFailed(
            f"Ports that the control node needs are taken: {', '.join(taken)}.",
            remedy="Stop `muster up` or the program that is named, then try again.",
        )


def entry(
    network: Network, written: Mapping[str, Any], owners: Mapping[str, Any]
) -> dict[str, Any]:
    """The variables for Muster's inventory file, which has `written` now.

    Variables that the owner has set elsewhere are left out. Raises SetupFailed if they contradict
    the network.
    """
    wanted = variables(network)
    if re.search("[a-z]", str(owners.get("provisioning_api_address", ""))):
        del wanted["provisioning_api_address"]  # a name in the owner's DNS
    conflicts = [
        f"{key}: {owners[key]} (not {value})"
        for key, value in wanted.items()
        if key not in _RANGE and owners.get(key, value) != value
    ]
    if conflicts:
        raise SetupFailed(
            f"Your inventory sets {', '.join(conflicts)} for this computer.",
            remedy="Muster does not change your entries. Correct or remove them, or choose "
            "--card, --mode and --subnet to match.",
        )
    if all(written.get(key, value) == value for key, value in wanted.items() if key not in _RANGE):
        wanted |= {key: written[key] for key in _RANGE if key in written}
    kept = {key: value for key, value in written.items() if key not in _OPTIONAL}
    merged = ({} if MOVED in written else _KEEP_LOGINS) | kept | wanted
    return {key: value for key, value in merged.items() if key not in owners}


def use_entry(use: Use, computer: Computer, owners: Mapping[str, Any]) -> dict[str, Any]:
    """The variables that the options add to `entry`. Raises SetupFailed."""
    if use.console and computer.has_desktop:
        raise SetupFailed(
            "This computer has a desktop, which needs the screen.",
            remedy="Leave out --console. `sudo muster sign-in` prints a sign-in link.",
        )
    wanted: dict[str, Any] = {"muster_careful": False} if use.is_first_pc else {}
    if use.console is not None:
        if owners.get(CONSOLE, use.console) != use.console:
            raise SetupFailed(
                f"Your inventory sets {CONSOLE}: {owners[CONSOLE]} for this computer.",
                remedy="Muster does not change your entries. Correct or remove it.",
            )
        wanted[CONSOLE] = use.console
    return {key: value for key, value in wanted.items() if key not in owners}


def console_warnings(computer: Computer) -> tuple[str, ...]:
    """What the owner should know before the screen gives out sign-in links."""
    if len(computer.people) <= 1:
        return ()
    return (
        f"This computer has accounts for {', '.join(computer.people)}. At its keyboard, each of "
        "them can take over Muster without a password. To prevent that, use --no-console.",
    )


def changes(written: Mapping[str, Any], new: Mapping[str, Any]) -> tuple[str, ...]:
    """One line for each value of the inventory file that will be replaced or removed."""
    return tuple(
        f"{key}: {value} → {new.get(key, 'removed')}"
        for key, value in written.items()
        if new.get(key) != value
    )


def warnings(computer: Computer, network: Network, *, has_entry: bool) -> tuple[str, ...]:
    """What the owner should know before answering. `has_entry`: this site has installed it."""
    if computer.is_control_node and not has_entry:
        replaced = "This is a control node already. This site replaces its site and its settings."
        return (*network.warnings, replaced)
    if computer.up_home is None or computer.is_control_node:
        return network.warnings
    return (*network.warnings, f"`muster up` has been used here ({computer.up_home}). {_MOVE}")


def describe(plan: Plan) -> list[str]:
    """The plan as lines for the terminal."""
    network = plan.network
    if network.mode == "beside-router":
        how = "beside your router: the router gives out addresses, and Muster adds what to boot"
    else:
        how = f"a network of its own: Muster gives out the addresses of {network.address.network}"
    source = (
        "Muster sets it, now and at every boot" if network.sets_address else "it has it already"
    )
    return [
        f"This computer becomes the control node {plan.name}.",
        f"  card        {network.card}",
        f"  mode        {how}",
        f"  address     {network.address} ({source})",
        f"  inventory   {plan.inventory_file}",
        *(f"              {change}" for change in plan.changes),
        f"  installs    Muster's services in {PRODUCT}, PostgreSQL, nginx, dnsmasq, an SSH server",
        "  manages     its clock, DNS resolver, journal, swap and security updates",
        "  adds        service accounts, the admin account muster, and its own SSH key for root",
        *([] if plan.is_first_pc else [_KEEPS]),
        f"  screen      {_SCREEN[plan.has_console]}",
        f"  boot files  {'built from Debian' if plan.builds_boot_files else 'not built'}",
        "For another card or mode, use --card, --mode and --subnet.",
    ]
