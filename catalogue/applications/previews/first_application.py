"""The cluster and the backups, as part of the approval of a first application."""

from collections.abc import Iterator

from catalogue.operation import Cluster, refusal
from fleet.backups import local
from fleet.backups.defaults import can_keep, propose_place, propose_second
from fleet.backups.repository import is_configured
from fleet.base.host.addresses import own_addresses
from fleet.base.messages import Text, Worded
from fleet.cluster import servers
from fleet.cluster.jobs.deployments import SetUp
from fleet.machines.states import MachineState


def offer(cluster: Cluster, *, create_cluster: bool = True, backup: bool | None = None) -> SetUp:
    """Backups come with every application until they have a place, unless the owner declines.

    `backup_reminder` is off for an owner who backs up by other means.
    """
    settings, fleet, own = cluster.settings, cluster.fleet, own_addresses()
    first = second = None
    if (settings.backup_reminder if backup is None else backup) and local.lacks_place(settings):
        if first := propose_place(fleet, own):
            second = propose_second(fleet, first.name, own)
        elif not is_configured(settings):
            # A machine that cannot keep backups stands for the local repository.
            ready = (each for each in fleet if each.state is MachineState.READY)
            first = next((each for each in ready if not can_keep(each, own)), None)
    backup_on, copy_on = (each.name if each else "" for each in (first, second))
    return SetUp(create_cluster=create_cluster, backup_on=backup_on, copy_on=copy_on)


def missing(cluster: Cluster, wanted: SetUp) -> SetUp:
    """The part of `wanted` that does not exist yet. Raises InvalidRequest."""
    lacks_cluster = not (servers.members(cluster.fleet) or cluster.settings.nomad_url)
    if lacks_cluster and not wanted.create_cluster:
        raise refusal("application-needs-cluster")
    if not (wanted.backup_on and local.lacks_place(cluster.settings)):
        return SetUp(create_cluster=lacks_cluster)
    first, second = (x and cluster.named(x).name for x in (wanted.backup_on, wanted.copy_on))
    copy_on = "" if second == first else second
    return SetUp(create_cluster=lacks_cluster, backup_on=first, copy_on=copy_on)


def lines(cluster: Cluster, set_up: SetUp) -> Iterator[Text]:
    if set_up.create_cluster:
        yield Text("application-will-create-cluster")
        yield from (Worded(x.sentence) for x in servers.choose(servers.candidates(cluster.fleet)))
    if set_up.backup_on and not can_keep(cluster.named(set_up.backup_on), own_addresses()):
        yield Text("application-will-back-up-locally")
    elif set_up.backup_on:
        yield Text("application-will-set-up-backup", machine=set_up.backup_on)
        yield Text("setting-repository-account", machine=set_up.backup_on)
    if set_up.copy_on:
        yield Text("preview-backup-copy", machine=set_up.backup_on, copy_on=set_up.copy_on)
