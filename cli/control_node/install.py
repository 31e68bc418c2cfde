"""Make this computer a control node: look, plan, and carry the plan out."""

import os
import socket
import subprocess
import sys
from ipaddress import IPv4Interface
from pathlib import Path

from cli.control_node.handover import COMMAND, node_environment
from cli.output.progress import Reporter
from cli.packages import ensure_packages
from cli.up.claim import holder
from fleet.configuration.product import PRODUCT
from fleet.errors import InvalidName, SetupFailed
from fleet.host.atomic_files import atomic_write
from fleet.host.control_node import OWNER_SETTINGS, SITE, STANDBY, has_agent
from fleet.host.programs import run_checked
from fleet.host.stall_timeout import wait_until
from fleet.names import check_name
from fleet.settings import Settings, load_settings
from tasks.control_node import (
    cards,
    computer,
    install_plan,
    local_play,
    network_choice,
    owner_settings,
    predecessor,
)
from tasks.control_node.install_plan import Plan
from tasks.control_node.network_choice import Wish

_MUSTER = str(COMMAND)
# The control node configures itself over SSH, as one of its own machines.
_PACKAGES = ("openssh-client", "openssh-server", "python3", "python3-apt")


def make_plan(
    settings: Settings, site: Path, options: Wish, reporter: Reporter, *, boot_files: bool
) -> Plan:
    """Look at this computer and its inventory, and decide. Raises SetupFailed."""
    here = computer.observe(settings, site, _up_pid)
    install_plan.check_computer(here)
    if OWNER_SETTINGS.exists():
        load_settings(site=SITE)  # a wrong setting would keep the services from starting
    name = own_name()
    with reporter.step("inventory and network cards"):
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
    return Plan(
        name=name,
        network=network,
        inventory_file=local_play.inventory_file(site, name),
        variables=variables,
        changes=install_plan.changes(written, variables),
        builds_boot_files=boot_files,
        warnings=install_plan.warnings(here, network, has_entry=bool(written)),
    )


def _up_pid(settings: Settings) -> int | None:
    return found.pid if (found := holder(settings)) else None


def install(
    settings: Settings, site: Path, plan: Plan, reporter: Reporter, *, standby: bool = False
) -> None:
    """Write the inventory and run the playbook. On `standby`, Muster does not start.

    Raises SetupFailed.
    """
    if standby:
        atomic_write(STANDBY, "")
    elif STANDBY.exists():
        raise SetupFailed(
            "A move to this computer is unfinished, or a restore is.",
            remedy=f"On the old computer: muster control-node move {plan.name}. If that one is "
            "lost, run here: sudo muster backup restore KIT",
        )
    ensure_packages(_PACKAGES, reporter)
    if not plan.variables or plan.variables != local_play.written_variables(site, plan.name):
        local_play.write_variables(site, plan.name, plan.variables)
    with reporter.step(f"the playbook makes {plan.name} a control node") as step:
        local_play.play(site, settings.home, plan.name, step.detail, standby=standby)
    if not os.path.exists(_MUSTER):
        raise SetupFailed(
            f"The playbook in {site} has no play for the group control_nodes.",
            remedy="Add the roles provisioning_api and pxe_server, as in Muster's playbook.yaml.",
        )


def take_over(
    settings: Settings, site: Path, old: predecessor.Predecessor, wish: Wish, reporter: Reporter
) -> None:
    """Install a control node on standby, with another Muster's site, settings and ports.

    A move and a restore both do this before they replace the home. Raises MusterError.
    """
    name, target = own_name(), SITE if site == PRODUCT else site
    predecessor.add_files(old, target)
    owner_settings.add(old.settings)
    if old.left_out:
        reporter.say(
            f"! Left out, as settings of the old computer: {', '.join(old.left_out)}", "yellow"
        )
    variables = {**old.variables, **local_play.written_variables(site, name)}
    local_play.write_variables(target, name, variables)
    if target != site:
        local_play.inventory_file(site, name).unlink(missing_ok=True)
        reporter.say(f"The site folder is now {target}.")
    plan = make_plan(settings, target, wish, reporter, boot_files=False)
    install(settings, target, plan, reporter, standby=True)
    ports = {str(each) for each in plan.variables.get(predecessor.HTTPS_PORTS, ())}
    wait_until(
        lambda: ports <= set(map(str, computer.listeners())),
        what=f"nginx to listen on port {', '.join(ports)}, which the stick needs",
        timeout=settings.start_timeout,
    )


def restore(kit: Path) -> int:
    """Run the new control node's `backup restore` on this terminal, and return its exit code."""
    return _run_shown("backup", "restore", str(kit), "--yes")


def _run_shown(*arguments: str) -> int:
    sys.stdout.flush()
    return subprocess.call([_MUSTER, *arguments], env=node_environment(), stdout=sys.stdout)


def build_boot_files(*, accept_unsigned: bool) -> bool:
    """Build them on this terminal, where the build may ask its question. True if it worked."""
    return not _run_shown("assets", "build", *(["--accept-unsigned"] if accept_unsigned else []))


def sign_in_lines() -> list[str]:
    """The control node's sign-in link; nothing if it has no agent. Raises SetupFailed."""
    if not has_agent():
        return []
    return run_checked(
        [_MUSTER, "sign-in"],
        "The control node is installed, but gave no sign-in link",
        remedy="Try again: sudo muster sign-in",
        env=node_environment(),
        timeout=300,
    ).splitlines()


def own_name() -> str:
    """This computer's name as a machine. Raises SetupFailed."""
    try:
        return check_name(socket.gethostname().partition(".")[0].lower())
    except InvalidName as error:
        raise SetupFailed(
            f"This computer's name cannot be a machine's name: {error.detail}",
            remedy="Rename it, such as: sudo hostnamectl hostname control-1",
        ) from None
