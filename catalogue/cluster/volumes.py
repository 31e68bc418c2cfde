"""Create a host volume for jobs, and take it away again."""

from typing import TYPE_CHECKING, Annotated

from catalogue.cluster.members import MachineName
from catalogue.disturbance import Disturbance
from catalogue.operation import Change, Cluster, ClusterSteps, Values, operation, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.machines import data_disk

if TYPE_CHECKING:
    from fleet.machines.records import Machine

VolumeName = Annotated[
    str,
    Arg(
        "The volume's name: the `source` of a job's volume block.",
        example="data",
        pattern=r"(?!experts$|muster-)[A-Za-z0-9][A-Za-z0-9_.-]{0,99}",
        rule="Use letters, digits and . _ -, but not experts or muster-….",
    ),
]
# No braces: Ansible would read them as a template.
Folder = Annotated[
    str,
    Arg(
        "Its folder on the machine; if left out, on its data disk, or else /srv/NAME.",
        example="/srv/data",
        pattern=r"(/(?!\.\.?(/|$))[\w .+@-]{1,255}){1,20}",
        rule="Use an absolute path of letters, digits, spaces and . _ + @ -",
        clean=lambda path: path.rstrip("/"),
    ),
]
Owner = Annotated[
    str,
    Arg(
        "The user or user id that owns the folder; for a new one, nobody if left out.",
        example="999",
        pattern=r"[A-Za-z0-9_][A-Za-z0-9_.-]{0,31}",
        rule="Use up to 32 letters, digits and . _ -",
    ),
]


def _restarts_nomad(values: Values) -> Disturbance:
    return Disturbance(restarts=("nomad",), machine=values["machine"])


@operation("volume add", disturbs=_restarts_nomad, inverse="remove_volume")
def add_volume(
    cluster: Cluster, volume: VolumeName, machine: MachineName, path: Folder = "", owner: Owner = ""
) -> ClusterSteps:
    """Create a host volume on a machine, for jobs to keep their data in.

    The machine keeps the volume after a reinstallation, and its files are backed up.
    """
    from fleet.cluster import volumes  # noqa: PLC0415 - slow

    member, settings = cluster.machine(machine, member=True), cluster.settings
    name, placement = member.name, volumes.read(settings)
    path = path or _default_folder(cluster, member, volume)
    volumes.refuse_system_folder(settings, path)
    if data_disk.holds(path):
        if volumes.overlap(path, data_disk.BACKUPS):
            raise refusal("volume-system-folder", path=path)
        if Shell(settings, member).run(["mountpoint", "--quiet", data_disk.MOUNT]).exit_code:
            raise refusal("disk-not-mounted", machine=name)
    for other in placement.volumes:
        is_same = (other.name, other.machine, other.path) == (volume, name, path)
        values = {"volume": other.name, "machine": other.machine, "path": other.path}
        if other.name == volume and not is_same:
            raise refusal("volume-exists", **values)
        if other.machine == name and volumes.overlap(path, other.path) and not is_same:
            raise refusal("volume-overlaps", **values)
    preview = Text("volume-will-add", volume=volume, machine=name, path=path, owner=owner or "none")
    actor = yield Change(preview, _restarts_nomad({"machine": name}))
    actor.set_volume(member, volume, {"path": path} | ({"owner": owner} if owner else {}))
    is_new = all(each.name != volume for each in placement.on(name))
    undo = {"volume": volume, "machine": name} if is_new else None
    return actor.result(name, "volume-added", detail=volume, undo=undo)


def _default_folder(cluster: Cluster, machine: Machine, volume: str) -> str:
    """A folder from before the data disk wins, because it may hold this volume's files."""
    usual = f"/srv/{volume}"
    if machine.data_disk and Shell(cluster.settings, machine).run(["test", "-e", usual]).exit_code:
        return data_disk.volume_folder(machine, volume)
    return usual


@operation("volume remove", disturbs=_restarts_nomad, inverse="add_volume")
def remove_volume(cluster: Cluster, volume: VolumeName, machine: MachineName) -> ClusterSteps:
    """Stop offering a volume that `volume add` has created. Its files stay on the machine."""
    from fleet.cluster import volumes  # noqa: PLC0415 - slow

    member = cluster.machine(machine, member=True)
    name, placement = member.name, volumes.read(cluster.settings)
    if volume in placement.applications:
        raise refusal("application-owns-name", job=volume)
    has_moved = any(each.name == volume for each in placement.moves)
    if has_moved or volume not in placement.added.get(name, {}):
        raise refusal("volume-not-added", volume=volume, machine=name)
    if users := cluster.jobs(lambda jobs: jobs.using(volume)):
        raise refusal("volume-in-use", volume=volume, jobs=", ".join(users))
    preview = Text("volume-will-remove", volume=volume, machine=name)
    actor = yield Change(preview, _restarts_nomad({"machine": name}))
    actor.set_volume(member, volume, None)
    undo = {"volume": volume, "machine": name, **placement.added[name][volume]}
    return actor.result(name, "volume-removed", detail=volume, undo=undo)
