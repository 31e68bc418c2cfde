"""Make this computer a control node: look, plan, and carry the plan out."""

import os
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from ipaddress import IPv4Interface
from pathlib import Path

from fleet.base.names import check_name
from fleet.home import control_node
from fleet.home.control_node import OWNER_SETTINGS, SITE, STANDBY
from fleet.home.settings import Settings, load_settings
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidName, SetupFailed
from standalone.base.polling import wait_until
from standalone.base.product import COMMAND, OWN_SITE
from tasks.backups.work import Steps
from tasks.home.control_node import (
    cards,
    computer,
    install_plan,
    local_play,
    network_choice,
    owner_settings,
    predecessor,
)
from tasks.home.control_node.install_plan import Plan, Use
from tasks.home.control_node.network_choice import Wish

# The control node configures itself over SSH, as one of its own machines.
_PACKAGES = ("openssh-client", "openssh-server", "python3", "python3-apt")
_AS_BEFORE = Use()


@dataclass(frozen=True)
class Frontend:
    """What the command line provides. `up_pid` finds a home's running `up`."""

    step: Steps
    say: Callable[[str], None]
    warn: Callable[[str], None]
    ensure_packages: Callable[[Sequence[str]], None]
    up_pid: Callable[[Settings], int | None]


def make_plan(
    settings: Settings,
    site: Path,
    options: Wish,
    frontend: Frontend,
    *,
    boot_files: bool,
    use: Use = _AS_BEFORE,
) -> Plan:
    """Look at this computer and its inventory, and decide. Raises SetupFailed."""
    here = computer.observe(settings, site, frontend.up_pid)
    install_plan.check_computer(here)
    if OWNER_SETTINGS.exists():
        load_settings(site=SITE)  # a wrong setting would keep the services from starting
    name = own_name()
    with frontend.step("inventory and network cards"):
        written = local_play.written_variables(site, name)
        owners = local_play.owners_variables(site, settings.home, name)
        inventory = written | owners
        if not here.is_control_node:
            install_plan.check_ports(
                computer.listeners(), inventory, owns_nginx=computer.owns_nginx()
            )
        wish = network_choice.wish_of(options, inventory)
        found = network_choice.without_own_address(cards.read_cards(), inventory)
        probed = cards.probe(network_choice.cards_to_probe(found, wish))
    earlier = inventory.get("provisioning_api_card_address")
    network = network_choice.choose(
        network_choice.without_own_address(probed, inventory),
        cards.routed_networks(),
        wish,
        IPv4Interface(earlier) if earlier else None,
    )
    variables = install_plan.entry(network, written, owners)
    variables |= install_plan.use_entry(use, here, owners)
    has_console = bool((variables | owners).get(install_plan.CONSOLE))
    warnings = install_plan.warnings(here, network, has_entry=bool(written))
    return Plan(
        name=name,
        network=network,
        inventory_file=local_play.inventory_file(site, name),
        variables=variables,
        changes=install_plan.changes(written, variables),
        builds_boot_files=boot_files,
        warnings=warnings + (install_plan.console_warnings(here) if has_console else ()),
        has_console=has_console,
        is_first_pc=use.is_first_pc,
    )


def install(
    settings: Settings, site: Path, plan: Plan, frontend: Frontend, *, standby: bool = False
) -> None:
    """Write the inventory and run the playbook. On `standby`, Muster does not start.

    Raises SetupFailed.
    """
    if standby:
        atomic_write(STANDBY, "")
    elif STANDBY.exists():
        raise SetupFailed(
            "This computer is a standby, or a move to it or a restore is unfinished.",
            remedy=f"On the old computer: muster control-node move {plan.name}. If that one is "
            "lost, run here: sudo muster backup restore KIT",
        )
    frontend.ensure_packages(_PACKAGES)
    if not plan.variables or plan.variables != local_play.written_variables(site, plan.name):
        local_play.write_variables(site, plan.name, plan.variables)
    with frontend.step(f"the playbook makes {plan.name} a control node") as detail:
        # A first PC has no key yet, without which the role common does not forbid passwords. It
        # gets that and the rest of the role when it enrols itself.
        local_play.play(
            site, settings.home, plan.name, detail, standby=standby, careful=plan.is_first_pc
        )
    if not os.path.exists(COMMAND):
        raise SetupFailed(
            f"The playbook in {site} has no play for the group control_nodes.",
            remedy="Add the roles provisioning_api and pxe_server, as in Muster's playbook.yaml.",
        )


def take_over(
    settings: Settings,
    site: Path,
    old: predecessor.Predecessor,
    wish: Wish,
    frontend: Frontend,
    use: Use = _AS_BEFORE,
) -> None:
    """Install a control node on standby, with another Muster's site, settings and ports.

    A move, a standby and a restore do this before they replace the home. Raises MusterError.
    """
    name, target = own_name(), SITE if site == OWN_SITE else site
    predecessor.add_files(old, target)
    owner_settings.add(old.settings)
    if old.left_out:
        frontend.warn(f"Left out, as settings of the old computer: {', '.join(old.left_out)}")
    variables = {**old.variables, **local_play.written_variables(site, name)}
    local_play.write_variables(target, name, variables)
    if target != site:
        local_play.inventory_file(site, name).unlink(missing_ok=True)
        frontend.say(f"The site folder is now {target}.")
    plan = make_plan(settings, target, wish, frontend, boot_files=False, use=use)
    install(settings, target, plan, frontend, standby=True)
    ports = {str(each) for each in plan.variables.get(predecessor.HTTPS_PORTS, ())}
    wait_until(
        lambda: ports <= set(map(str, computer.listeners())),
        what=f"nginx to listen on port {', '.join(ports)}, which the stick needs",
        timeout=settings.start_timeout,
    )


def own_name() -> str:
    """This computer's name as a machine. Raises SetupFailed."""
    try:
        return check_name(control_node.name())
    except InvalidName as error:
        raise SetupFailed(
            f"This computer's name cannot be a machine's name: {error.detail}",
            remedy="Rename it, such as: sudo hostnamectl hostname control-1",
        ) from None
