"""Make, check and prune backups. Their commands work without Prefect."""
# ruff: noqa: PLC0415 - the settings are slow to import

from contextlib import suppress
from typing import Annotated

from catalogue.flow_entries import FromCommand, PinnedFlag, flow_entry
from catalogue.operation import Change, Cluster, refusal
from catalogue.parameters import Arg, Pinned
from fleet.base.messages import Text, paragraphs
from standalone.base.errors import InvalidRequest

_DRAFT = Arg(
    "The id under which the page has stored a folder or an address.", pattern="[0-9a-f-]{36}"
)


@flow_entry(
    "backup setup",
    "machine",
    "draft",
    "copy_on",
    "as_copy",
    asks=lambda exact: "is_proposed" in exact,
    needs=("restic",),
)
def setup_backup(
    cluster: Cluster,
    machine: Annotated[str, Arg("The machine that is to keep the backups.")] = "",
    draft: Annotated[str, _DRAFT] = "",
    *,
    as_copy: Annotated[bool, Arg("Add it as a second copy, and keep the repository.")] = False,
    second: Pinned = "",
    is_proposed: PinnedFlag = False,
    copy_on: Pinned = "",
    chosen: FromCommand = None,
) -> Change:
    """Choose the machine that keeps Muster's backups, and make the first backup."""
    from fleet.backups import defaults, local

    del second, is_proposed  # only the command has them, in `chosen`
    if chosen is None and bool(machine) == bool(draft):
        raise refusal("backup-setup-needs-target")
    pins = {name: value for name, value in (chosen or {}).items() if value}
    if as_copy:
        if cluster.repository().startswith(f"sftp:{machine}:"):
            raise refusal("backup-copy-same-place")
        pins["second"] = "on"
    key = "preview-second-backup" if "second" in pins else "setting-backup-repository-effect"
    lines = [Text(key, **pins)]
    if machine:
        pins["machine"] = cluster.named(machine).name
        lines.insert(0, Text("setting-repository-account", **pins))
    first = _machine_with_folder(cluster, draft) if draft else pins.get("machine")
    if chosen is None and first and not as_copy:
        copy = copy_on or defaults.proposed_copy(cluster.settings, cluster.fleet, first)
        pins |= {"copy_on": cluster.named(copy).name} if copy else {}
    if "copy_on" in pins:
        lines.insert(-1, Text("preview-backup-copy", machine=first, copy_on=pins["copy_on"]))
    if "second" not in pins:
        lines += _of_replacement(cluster, machine and pins["machine"])
    if local.lacks_place(cluster.settings) and cluster.settings.backup_interval_hours == 1:
        lines.append(Text("preview-backup-hourly"))
        lines += [Text("preview-backup-frequent")] if cluster.settings.backup_frequent else []
    return Change(paragraphs(lines), pins=pins)


def _of_replacement(cluster: Cluster, machine: str) -> list[Text]:
    """What becomes of the earlier backups, unless the machine has them."""
    state = cluster.backups()
    present = state.repository
    if not present or (machine and present.startswith(f"sftp:{machine}:")):
        return []
    if state.second and state.second.succeeded_at:
        return [Text("preview-backup-refills", second=state.second.repository)]
    return [Text("preview-backup-takes-over", repository=present)]


def _machine_with_folder(cluster: Cluster, draft: str) -> str | None:
    """This computer, if it is in the fleet and the draft names a folder."""
    from catalogue.home.editable.editing import repository_in
    from fleet.backups.repository import is_this_computer

    own = next((each.name for each in cluster.fleet if is_this_computer(each)), None)
    with suppress(InvalidRequest):  # the agent may lack the home
        return own if own and repository_in(cluster.settings, draft).startswith("/") else None
    return None


@flow_entry("backup create", is_harmless=True, needs=("restic",))
def backup_home(cluster: Cluster) -> Change:
    """Back up Muster's home, its databases, the site folder and jobs' volumes."""
    return Change(Text("preview-backup-home", repository=cluster.repository()))


@flow_entry("backup check", is_harmless=True, needs=("restic",))
def check_backup(cluster: Cluster) -> Change:
    """Read the newest backup back, and open its databases."""
    return Change(Text("preview-check-backup", repository=cluster.repository()))


@flow_entry("backup prune", tool="prune_backups", has_tool=False, is_local=True, needs=("restic",))
def prune_backups(cluster: Cluster) -> Change:
    """Delete the backups that are past their retention. Only the command offers this."""
    return Change(Text("preview-prune-backups", repository=cluster.repository()))
