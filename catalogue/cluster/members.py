"""Drain, retire and replace the cluster's members."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Annotated

from catalogue.disturbance import Disturbance
from catalogue.flow_entries import PinnedNames, flow_entry
from catalogue.operation import Change, Cluster, ClusterSteps, Risk, operation, refusal
from catalogue.parameters import Arg, Pinned
from fleet.base.messages import Text
from standalone.base.errors import MusterError

if TYPE_CHECKING:
    from fleet.cluster.jobs.deployments import JobState

MachineName = Annotated[
    str, Arg("The machine's name.", example="node-3", pattern=r"[\w.-]{1,253}", clean=str.lower)
]
Back = Annotated[bool, Arg("End the drain: give the machine jobs again.")]
_AGENTS = ("consul", "nomad")
_SAME_SIZE = 0.95  # firmware and kernels reserve different amounts


@operation(
    "machine drain",
    tool="flow_drain_machine",
    disturbs=lambda values: Disturbance(drains=not values["back"]),
    inverse="flow_drain_machine",
)
def drain_machine(cluster: Cluster, machine: MachineName, back: Back = False) -> ClusterSteps:
    """Stop all jobs on a machine, so that it can be switched off for a while.

    Applications and jobs with a volume are down until the drain ends; other jobs move if they can.
    A language model that only this machine serves answers elsewhere before it stops here.
    """
    from fleet.cluster import drains, volumes  # noqa: PLC0415 - slow

    member = cluster.machine(machine, member=True)
    name = member.name
    if back:
        if not volumes.read(cluster.settings).is_applied(name):
            raise refusal("member-has-moved-volume", machine=name)
        actor = yield Change(Text("member-will-undrain", machine=name))
        undo = {"back": False} if drains.is_requested(cluster.settings, member.id) else None
        actor.undrain(member)
        return actor.result(name, "undrained", undo=undo)
    here = [job for job in _jobs(cluster) if any(a.machine == name for a in job.allocations)]
    leaving = {job.name for job in here}
    disturbs = Disturbance(drains=True, moves=_movable(cluster, name), machine=name)
    actor = yield Change(drain_preview(name, here), disturbs)
    undo = None if drains.is_requested(cluster.settings, member.id) else {"back": True}
    actor.drain(member)
    after = actor.step("verify", lambda: _jobs(cluster), retry=True)
    waiting = ", ".join(job.name for job in after if job.waiting and job.name in leaving)
    return actor.result(
        name, "drained-jobs-wait" if waiting else "drained", detail=waiting, undo=undo
    )


@operation(
    "cluster retire",
    tool="flow_retire_machine",
    risk=Risk.DESTRUCTIVE,
    disturbs=lambda _: Disturbance(stops=_AGENTS, retires=True),
)
def retire_machine(cluster: Cluster, machine: MachineName) -> ClusterSteps:
    """Take a machine out of the cluster and of the registry. Its jobs move to others first.

    Its disk is not touched. A machine that does not answer can be retired as well.
    """
    from catalogue.machines.previews.leaving import retirement_preview  # noqa: PLC0415 - slow
    from fleet.cluster import servers  # noqa: PLC0415
    from fleet.machines.cluster_label import LABEL  # noqa: PLC0415

    leaving, disturbs = cluster.machine(machine), Disturbance()
    here = cluster.answering() if LABEL in leaving.labels else []
    if leaving in here:  # the cluster already does without one that is silent
        # The only server hands over before it stops, so the quorum is never lost.
        is_alone = sum(map(servers.is_server, cluster.fleet)) == 1 and servers.is_server(leaving)
        stops = () if is_alone and here[1:] else _AGENTS
        moves = _movable(cluster, leaving.name)
        disturbs = Disturbance(stops=stops, drains=True, moves=moves)
    preview = retirement_preview(cluster.settings, leaving, drains=True)
    actor = yield Change(preview, replace(disturbs, retires=True, machine=leaving.name))
    actor.retire(leaving)
    return actor.result(leaving.name, "retired")


@flow_entry(
    "machine replace",
    "machine",
    "repair",
    "restores",
    "accept",
    tool="replace_machine",
    needs=("restic",),
    risk=Risk.DESTRUCTIVE,
    asks=True,
    by_hand=True,
)
def replace_machine(
    cluster: Cluster, machine: MachineName, repair: Pinned = "", restores: PinnedNames = None
) -> Change:
    """Bring a dead member's applications back on the other members, from their backups."""
    from catalogue.cluster.previews.replacing import change  # noqa: PLC0415 - slow

    del repair, restores
    return change(cluster, machine)


def drain_preview(machine: str, jobs: Sequence[JobState]) -> Text:
    """Which of the machine's jobs will be down, because their data stays, and which move. Pure."""
    down = [job.name for job in jobs if job.is_application or job.has_volume]
    moving = [job.name for job in jobs if job.name not in down and job.type != "system"]
    return Text(
        "member-will-drain",
        machine=machine,
        down=", ".join(down),
        down_count=len(down),
        jobs=", ".join(moving),
        count=len(moving),
    )


def _jobs(cluster: Cluster) -> list[JobState]:
    return cluster.jobs(lambda jobs: jobs.listing())


def _movable(cluster: Cluster, name: str) -> tuple[str, ...]:
    """The jobs of unsplit models, if another machine that takes jobs has as much memory.

    Models move only between machines that the owner has left to Muster's placement.
    """
    from fleet.models import choices as model_choices  # noqa: PLC0415 - slow

    with suppress(MusterError):  # the guard reports a cluster that does not answer
        order = model_choices.last_order(cluster.settings)
        if not order or order.get(model_choices.PARTIAL):
            return ()
        choices = model_choices.read(cluster.settings)
        fixed = {m.name for m in cluster.fleet if m.id in choices and choices[m.id].is_fixed}
        sizes, jobs = cluster.jobs(lambda jobs: (jobs.capacity(), jobs.models("expert-")))
        sizes = [each for each in sizes if each.machine not in fixed]
        own = [each.memory_bytes * _SAME_SIZE for each in sizes if each.machine == name]
        if own and any(each.memory_bytes >= own[0] for each in sizes if each.machine != name):
            return tuple(job for job, has in jobs.items() if job.removeprefix("expert-") in has)
    return ()
