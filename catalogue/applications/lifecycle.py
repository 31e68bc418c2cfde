"""Update, publish, roll back and remove the jobs that run a Compose file."""

from typing import TYPE_CHECKING, Annotated

from catalogue.disturbance import Disturbance
from catalogue.flow_entries import PinnedFlag
from catalogue.operation import Change, Cluster, ClusterSteps, Risk, operation, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text, paragraphs

if TYPE_CHECKING:
    from fleet.applications.records import Record

Name = Annotated[
    str, Arg("The application.", example="web", pattern=r"[\w.@-]{1,200}", clean=str.lower)
]
DeleteData = Annotated[bool, Arg("Also delete its volume with all its files. Backups stay.")]


@operation("job update", asks=True, needs=("restic",))
def update_job(cluster: Cluster, name: Name) -> ClusterSteps:
    """Update a Compose application to the newest images of its tags, after a backup."""
    from clients.ssh.compose import Runner  # noqa: PLC0415 - slow
    from fleet.applications import advice, layers  # noqa: PLC0415
    from fleet.applications.compose import left_out  # noqa: PLC0415
    from fleet.applications.store import listing  # noqa: PLC0415
    from fleet.cluster import volumes  # noqa: PLC0415

    present = _record(cluster, name).present
    if cluster.job(name).is_stopped:
        raise refusal("job-is-stopped", job=name)
    volume = volumes.read(cluster.settings).choose(name)
    runner = Runner(Shell(cluster.settings, cluster.machine(volume.machine)))
    old, new = runner.pins(volume.path), runner.resolve(present.application, {})
    origin = present.file.origin
    offer = origin and listing.facts_of(cluster.settings, name, origin).offer
    offers = [offer] if offer else []
    # Without a revision, an interrupted run has not started these images yet.
    if not (newer := [x for x in new if new[x] != old.get(x) or not present.revision]):
        current = Text("result-application-is-current", machine=name)
        actor = yield Change(paragraphs([current, *offers]) if offers else current)
        actor.follow_job(name)
        return actor.result(name, "application-is-current")
    cluster.repository()
    lines = [f"{image}: {_short(old.get(image, '-'))} → {_short(new[image])}" for image in newer]
    # A restored volume can have other mounts than the last deployment.
    can_compare = runner.survey().is_prepared
    lost = runner.compare(volume.path, present.application).unmounted if can_compare else ()
    is_other = bool(runner.describe(volume.path).other_than(present))
    notes = [Text("update-other-version", job=name)] if is_other else []
    changed = [each for each in newer if new[each] != old.get(each)]
    risks = advice.databases(present.application, present.application, changed)
    notes += [Text("compose-warning", text=each) for each in risks]
    notes += left_out.lines("no-way-back", name, left_out.of(present.application.config))
    preview = paragraphs([Text("application-will-update", job=name), *lines, *notes, *offers])
    renewed = [service for service, image in present.application.images.items() if image in changed]
    discards = layers.shown(layers.of(cluster.settings.home, name), renewed)
    actor = yield Change(preview, _losing(volume.machine, lost, discards))
    actor.application(name).update(new)
    return actor.result(name, "application-updated", detail=", ".join(newer))


@operation("job publish", asks=True)
def publish_job(cluster: Cluster, name: Name, *, keeps_page: PinnedFlag = False) -> ClusterSteps:
    """Open a closed Compose application to the household, once you have made your account in it."""
    from clients.ssh.compose import Runner  # noqa: PLC0415 - slow
    from fleet.applications import gate, layers  # noqa: PLC0415
    from fleet.cluster import volumes  # noqa: PLC0415

    present = _record(cluster, name).present
    if cluster.job(name).is_stopped:
        raise refusal("job-is-stopped", job=name)
    # An interrupted run has recorded the opening, but may not have restarted the job.
    has_started = present.revision == cluster.jobs(lambda jobs: jobs.observe(name).revision)
    if has_started and not present.application.closed:
        actor = yield Change(Text("result-application-is-open", machine=name))
        return actor.result(name, "application-is-open")
    volume = volumes.read(cluster.settings).choose(name)
    runner = Runner(Shell(cluster.settings, cluster.machine(volume.machine)))
    # Repeating the step that has opened the ports must not open the page.
    is_repeated = present.application.closed == "name" and (keeps_page or not has_started)
    closed = "name" if is_repeated else gate.opened(present.application)
    lines = [Text("gate-will-open-ports" if closed else "gate-will-open", job=name)]
    lines.append(Text("gate-will-open-owner"))
    if runner.describe(volume.path).other_than(present):
        lines.append(Text("update-other-version", job=name))
    lost = runner.compare(volume.path, present.application).unmounted
    opened = present.application.model_copy(update={"closed": closed})
    # Asked anew: the owner's account may be only seconds old.
    discards = layers.lost_by(runner.databases(name), present.application, opened)
    pins = {"keeps_page": True} if closed else {}
    actor = yield Change(paragraphs(lines), _losing(volume.machine, lost, discards), pins=pins)
    actor.application(name).publish(closed)
    return actor.result(name, "application-ports-opened" if closed else "application-opened")


@operation(
    "job remove",
    asks=True,
    risk_for=lambda exact: Risk.DESTRUCTIVE if exact.get("delete_data") else Risk.WRITE,
    challenge=lambda exact: exact.get("name"),
)
def remove_job(cluster: Cluster, name: Name, delete_data: DeleteData = False) -> ClusterSteps:
    """Remove a Compose application. Its data stays, unless you ask to delete it."""
    from catalogue.applications.previews import shared_folders  # noqa: PLC0415 - slow
    from fleet.applications import layers  # noqa: PLC0415
    from fleet.applications.compose import left_out  # noqa: PLC0415
    from fleet.backups import folder_users  # noqa: PLC0415
    from fleet.cluster import volumes  # noqa: PLC0415

    skipped = left_out.of(_record(cluster, name).present.application.config)
    placement = volumes.read(cluster.settings)
    volume = next((each for each in placement.volumes if each.name == name), None)
    lines, machine = [Text("application-will-remove", job=name)], ""
    if volume:
        key = "application-will-delete-data" if delete_data else "application-will-keep-data"
        lines.append(Text(key, job=name, machine=volume.machine, path=volume.path))
        lines += left_out.lines("deleted", name, skipped)
        machine = volume.machine if delete_data else ""
    users = folder_users.read(cluster.settings)
    lines += shared_folders.of_removal(users, name, delete_data=delete_data)
    for former in (m.name for m in cluster.fleet if volume and m.name in volume.former):
        # Without the record of the move, nothing would keep it from offering its old copy.
        if delete_data and not placement.is_applied(former):
            raise refusal("application-has-old-copy", job=name, machine=former)
    discards = () if delete_data else layers.shown(layers.of(cluster.settings.home, name))
    restarts = ("nomad",) if machine else ()
    disturbs = Disturbance(jobs=(name,), restarts=restarts, discards=discards, machine=machine)
    actor = yield Change(paragraphs(lines), disturbs)
    deletes = delete_data or not volume
    actor.application(name).remove(delete_data=deletes)
    return actor.result(name, "application-deleted" if deletes else "application-removed")


def going_back(cluster: Cluster, name: str, approved: str) -> ClusterSteps:
    """The steps of `job rollback` for an application. `approved` is the backup that was shown."""
    from catalogue.applications.previews import shared_folders  # noqa: PLC0415 - slow
    from fleet.applications import advice, layers  # noqa: PLC0415
    from fleet.applications.compose import left_out  # noqa: PLC0415
    from fleet.backups import folder_users  # noqa: PLC0415

    record = _record(cluster, name)
    if not (way := record.way_back):
        raise refusal("job-no-earlier-version", job=name)
    lines = [Text("application-will-go-back", job=name, time=way.time)]
    risks = advice.databases(record.present.application, way.version.application, is_rollback=True)
    lines += [Text("compose-warning", text=each) for each in risks]
    lines += shared_folders.of_rollback(
        folder_users.read(cluster.settings), way.version.application
    )
    now, then = ({*left_out.of(x.application.config)} for x in (record.present, way.version))
    lines += left_out.lines("stays", name, now | {*way.left_out})
    lines += left_out.lines("saved-again", name, now - then)
    disturbs = Disturbance(discards=layers.shown(layers.of(cluster.settings.home, name)))
    pins = {"name": name, "backup": way.backup}
    actor = yield Change(paragraphs(lines), disturbs, pins=pins)
    if approved != way.backup:
        raise refusal("application-other-backup", job=name)
    actor.application(name).go_back()
    return actor.result(name, "application-went-back", detail=way.time)


def _losing(machine: str, abandons: tuple[str, ...], discards: tuple[str, ...]) -> Disturbance:
    return Disturbance(abandons=abandons, discards=discards, machine=machine if abandons else "")


def _record(cluster: Cluster, name: str) -> Record:
    from fleet.applications import records  # noqa: PLC0415 - slow

    if record := records.read(cluster.settings.home, name):
        return record
    raise refusal("application-unknown", job=cluster.job(name).name)


def _short(pin: str) -> str:
    return pin.rpartition(":")[2][:12]
