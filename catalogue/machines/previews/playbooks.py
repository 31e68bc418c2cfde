"""Which playbooks may run on request, and on which machines."""

from collections.abc import Mapping, Sequence
from typing import Any

from clients.muster_api import chosen_machine
from fleet.home.settings import Settings
from fleet.machines.groups import without_groups
from fleet.machines.records import Machine
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from standalone.base.remote_text import sanitize

EVERY_MACHINE = "machines"


def settled_limit(asked: str, known: Sequence[Machine]) -> str:
    """Expand an Ansible limit to sorted, comma-separated machine names from the registry. Pure.

    `machines`, `all` and groups expand to the machines that a playbook can reach now, so an
    approval excludes any that join later. Raises InvalidRequest if nothing matches, and NotFound
    for an unknown name.
    """
    if asked.strip().lower() in {EVERY_MACHINE, "all"}:
        names = {machine.name for machine in known if machine.can_be_managed}
        nobody = "No machine has called home yet, so there is none to run a playbook on."
    else:
        named = without_groups(asked.lower(), known).split(",")
        names = {chosen_machine(name, known).name for name in named if name.strip()}
        nobody = "No machine is named."
    if not names:
        raise InvalidRequest(nobody)
    return ",".join(sorted(names))


def check_playbook(given: Mapping[str, Any], settings: Settings) -> None:
    """Raise InvalidRequest for a playbook under Muster's home, even within the site folder.

    The home holds untrusted uploads and sandbox files. Check mode needs no approval, yet an Ansible
    task can override it and make real changes. Accesses the filesystem.
    """
    named, home = given.get("playbook"), settings.home.resolve()
    rooms = (settings.site, PRODUCT, settings.playbook.parent)
    if isinstance(named, str) and any(
        (room / named).resolve().is_relative_to(home) for room in rooms
    ):
        raise InvalidRequest(
            f"The playbook {sanitize(named, 200)!r} lies in Muster's home, which contains "
            f"untrusted uploads.",
            remedy="The agent runs only playbooks that you keep in your site folder.",
        )
