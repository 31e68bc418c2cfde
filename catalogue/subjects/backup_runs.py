"""Make, check and prune backups. Their commands work without Prefect."""

from typing import Annotated

from catalogue.flow_entries import FromCommand, PinnedFlag, flow_entry
from catalogue.operation import Change, Cluster, refusal
from catalogue.parameters import Arg, Pinned
from fleet.messages import Text, paragraphs

_DRAFT = Arg(
    "The id under which the page has stored a folder or an address.", pattern="[0-9a-f-]{36}"
)


@flow_entry("backup setup", "machine", "draft", asks=lambda exact: "is_proposed" in exact)
def setup_backup(
    cluster: Cluster,
    machine: Annotated[str, Arg("The machine that is to keep the backups.")] = "",
    draft: Annotated[str, _DRAFT] = "",
    *,
    second: Pinned = "",
    is_proposed: PinnedFlag = False,
    copy_on: Pinned = "",
    chosen: FromCommand = None,
) -> Change:
    """Choose the machine that keeps Muster's backups, and make the first backup."""
    del second, is_proposed, copy_on  # only the command has them, in `chosen`
    if chosen is None and bool(machine) == bool(draft):
        raise refusal("backup-setup-needs-target")
    pins = {name: value for name, value in (chosen or {}).items() if value}
    key = "preview-second-backup" if "second" in pins else "setting-backup-repository-effect"
    lines = [Text(key, **pins)]
    if machine:
        pins["machine"] = cluster.named(machine).name
        lines.insert(0, Text("setting-repository-account", **pins))
    if "copy_on" in pins:
        lines.insert(1, Text("preview-backup-copy", **pins))
    return Change(paragraphs(lines), pins=pins)


@flow_entry("backup now", is_harmless=True)
def backup_home(cluster: Cluster) -> Change:
    """Back up Muster's home, its databases, the site folder and jobs' volumes."""
    return Change(Text("preview-backup-home", repository=cluster.repository()))


@flow_entry("backup check", is_harmless=True)
def check_backup(cluster: Cluster) -> Change:
    """Read the newest backup back, and open its databases."""
    return Change(Text("preview-check-backup", repository=cluster.repository()))


@flow_entry("backup prune", tool="prune_backups", has_tool=False, is_local=True)
def prune_backups(cluster: Cluster) -> Change:
    """Delete the backups that are past their retention. Only the command offers this."""
    return Change(Text("preview-prune-backups", repository=cluster.repository()))
