"""The cluster and the backups, as part of the approval of a first application."""

from collections.abc import Iterator
from contextlib import suppress

from catalogue.operation import Cluster, refusal
from fleet.backup.defaults import propose, propose_second
from fleet.backup.repository import is_configured
from fleet.cluster import job_names, servers
from fleet.cluster.deployments import SetUp
from fleet.errors import InvalidRequest
from fleet.host.addresses import own_addresses
from fleet.messages import Text, Worded


def offer(cluster: Cluster, *, create_cluster: bool = True, backup: bool | None = None) -> SetUp:
    """By default, backups come only with the first application, and only if a machine fits."""
    fleet, home, own = cluster.fleet, cluster.settings.home, own_addresses()
    first = second = None
    is_wanted = not job_names.applications(home) if backup is None else backup
    if is_wanted and not is_configured(cluster.settings):
        with suppress(*() if backup else (InvalidRequest,)):
            first = propose(fleet, own)
            second = propose_second(fleet, first.name, own)
    backup_on, copy_on = (each.name if each else "" for each in (first, second))
    return SetUp(create_cluster=create_cluster, backup_on=backup_on, copy_on=copy_on)


def missing(cluster: Cluster, wanted: SetUp) -> SetUp:
    """The part of `wanted` that does not exist yet. Raises InvalidRequest."""
    lacks_cluster = not (servers.members(cluster.fleet) or cluster.settings.nomad_url)
    if lacks_cluster and not wanted.create_cluster:
        raise refusal("application-needs-cluster")
    if is_configured(cluster.settings) or not wanted.backup_on:
        return SetUp(create_cluster=lacks_cluster)
    first, second = (x and cluster.named(x).name for x in (wanted.backup_on, wanted.copy_on))
    return SetUp(create_cluster=lacks_cluster, backup_on=first, copy_on=second * (second != first))


def lines(cluster: Cluster, set_up: SetUp) -> Iterator[Text]:
    if set_up.create_cluster:
        yield Text("application-will-create-cluster")
        yield from (Worded(x.sentence) for x in servers.choose(servers.candidates(cluster.fleet)))
    if set_up.backup_on:
        yield Text("application-will-set-up-backup", machine=set_up.backup_on)
        yield Text("setting-repository-account", machine=set_up.backup_on)
    if set_up.copy_on:
        yield Text("preview-backup-copy", machine=set_up.backup_on, copy_on=set_up.copy_on)
