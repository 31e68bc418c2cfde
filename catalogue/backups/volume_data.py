"""Back up, restore and move a host volume's files."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Annotated

from catalogue.flow_entries import FromCommand, MachineName, PinnedFlag, PinnedNames, flow_entry
from catalogue.operation import Change, Cluster, Risk, Values
from catalogue.parameters import Arg, Pinned
from fleet.base.messages import Text, paragraphs

Name = Annotated[str, Arg("The volume.")]
Source = Annotated[str, Arg("Its machine, if several have such a volume.")]
Folder = Annotated[str, Arg("Its folder on another machine. Default: the same")]
NewerImages = Annotated[
    bool, Arg("If the registry has deleted an image, use its tag's present one.")
]
_ONLY = Arg("One file or folder. Default: all", pattern=r"[^\x00]{1,4096}")
_PLACED = ("source", "to", "path", "accept", "newer_images", "basis")


def _copies(exact: Values) -> bool:
    return not exact.get("is_there")


def _replaces(exact: Values) -> bool:
    return _copies(exact) and not (exact.get("only") and exact.get("if_missing"))


def _file_name(exact: Values) -> Values:
    """The preview has the path that the owner knows."""
    return {"only": exact.get("only", "").rpartition("/")[2]} if exact.get("if_missing") else {}


@flow_entry(
    "volume backup",
    "source",
    "as_is",
    flow={"name": "volume"},
    tool="backup_volume_as_is",
    only_reads_job=True,
    by_hand=True,
    needs=("restic",),
)
def backup_volume(
    cluster: Cluster,
    volume: Name,
    source: Source = "",
    as_is: Annotated[bool, Arg("Without it, a suspect volume is refused.")] = True,
) -> Change:
    """Back up a host volume although it is almost empty, or a mount has gone."""
    from catalogue.backups.previews.volume_placing import chosen  # noqa: PLC0415 - slow

    _, found = chosen(cluster.backups(), volume, source)
    key = "backup-volume-as-is-preview" if as_is else "preview-backup-volume"
    return Change(Text(key), pins={"source": found.machine})


@flow_entry(
    "volume restore",
    *_PLACED,
    "backup",
    "only",
    "if_missing",
    flow={"name": "volume"},
    tool="restore_volume",
    risk=Risk.DESTRUCTIVE,
    risk_for=lambda exact: Risk.DESTRUCTIVE if _replaces(exact) else Risk.WRITE,
    asks=_copies,
    title_words=_file_name,
    by_hand=True,
    needs=("restic",),
)
def restore_volume(
    cluster: Cluster,
    volume: Name,
    *,
    source: Source = "",
    machine: Annotated[str, Arg("The machine to restore it on. Default: its own")] = "",
    path: Folder = "",
    backup: Annotated[str, Arg("The id of a backup. Default: the newest")] = "",
    only: Annotated[str, _ONLY] = "",
    newer_images: NewerImages = False,
    machine_id: Pinned = "",
    machines: PinnedNames = None,
    to: Pinned = "",
    time: Pinned = "",
    is_there: PinnedFlag = False,
    if_missing: PinnedFlag = False,
    plan: FromCommand = None,
) -> Change:
    """Replace a host volume's files with a backup, on its own machine or on another."""
    from catalogue.backups.previews.volume_placing import Wanted, change  # noqa: PLC0415 - slow
    from fleet.backups.choice import cautions  # noqa: PLC0415

    del machine_id, machines, to, time, is_there, if_missing
    found = change(cluster, Wanted(volume, source, machine, path, backup, only, newer_images), plan)
    if plan:
        choices = plan().choices
    else:
        listed = cluster.backups().listing.backups
        own = {each.volume for each in listed if each.id == found.pins["backup"]}
        choices = [each for each in listed if each.volume in own]
    warnings = cautions(found.pins.get("backup", ""), choices, datetime.now(UTC))
    job = "" if found.pins.get("if_missing") else volume  # a missing file replaces nothing
    return replace(found, preview=paragraphs([*warnings, found.preview]), job=job)


@flow_entry(
    "volume move",
    *_PLACED,
    flow={"name": "volume"},
    tool="move_volume",
    asks=_copies,
    by_hand=True,
    needs=("restic",),
)
def move_volume(
    cluster: Cluster,
    volume: Name,
    machine: MachineName,
    *,
    source: Source = "",
    path: Folder = "",
    newer_images: NewerImages = False,
    machine_id: Pinned = "",
    machines: PinnedNames = None,
    to: Pinned = "",
    is_there: PinnedFlag = False,
    plan: FromCommand = None,
) -> Change:
    """Move a host volume, and the jobs that use it, to another machine."""
    from catalogue.backups.previews.volume_placing import Wanted, change  # noqa: PLC0415 - slow

    del machine_id, machines, to, is_there
    wanted = Wanted(volume, source, machine, path, newer_images=newer_images, is_move=True)
    return change(cluster, wanted, plan)
