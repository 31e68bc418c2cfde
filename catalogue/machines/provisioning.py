"""Boot files, provisioning and playbook runs."""

from typing import Annotated

from catalogue.flow_entries import Check, MachineName, flow_entry
from catalogue.operation import Change, Cluster
from catalogue.parameters import Arg
from fleet.base.messages import Text

_LIMIT = Arg(
    "Names of machines or groups, with commas between, or `machines` for all.",
    pattern=r"[^\x00-\x1f\x7f]{1,32768}",
    clean=str.strip,
)
_PLAYBOOK = Arg("Path of a playbook in the site folder; the one of the settings if left out.")
_TAG = {"type": "string", "pattern": "^[A-Za-z0-9_][A-Za-z0-9_.-]*$", "maxLength": 100}
_TAGS = Arg("Run only tasks with one of these tags.", schema={"type": "array", "items": _TAG})


@flow_entry("assets build", needs=("gpg",))
def build_netboot_assets(_: Cluster) -> Change:
    """Freeze what PCs boot and install from, verify it, and make it live."""
    return Change(Text("preview-build-netboot-assets"))


@flow_entry("machine provision", "machine")
def provision_machine(cluster: Cluster, machine: MachineName) -> Change:
    """Configure a machine that has called home before, verify it, and call it ready."""
    return Change(Text("provision-plan", machine=machine, playbook=cluster.settings.playbook.name))


@flow_entry("machine playbook", "limit", "playbook", "tags", "check")
def run_playbook(
    cluster: Cluster,
    limit: Annotated[str, _LIMIT] = "machines",
    playbook: Annotated[str, _PLAYBOOK] = "",
    tags: Annotated[list[str] | None, _TAGS] = None,
    check: Check = False,
) -> Change:
    """Run a playbook on one machine, some, or the whole fleet."""
    from catalogue.machines.previews import playbooks  # noqa: PLC0415 - slow
    from fleet.machines.groups import without_groups  # noqa: PLC0415

    del tags, check
    playbooks.check_playbook({"playbook": playbook or None}, cluster.settings)
    limit = without_groups(limit, cluster.fleet)
    if limit == playbooks.EVERY_MACHINE or "," in limit:
        limit = playbooks.settled_limit(limit, cluster.fleet)
    return Change(Text("preview-by-check-run"), pins={"limit": limit})
