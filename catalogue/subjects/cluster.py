"""The cluster as a whole."""

from catalogue.operation import Change, Cluster, Risk, operation, refusal
from catalogue.parameters import Pinned
from fleet.messages import Worded


@operation(
    "cluster recover",
    tool="flow_recover_cluster",
    flow={},
    risk=Risk.DESTRUCTIVE,
    asks=True,
    has_adapter=True,
)
def recover_cluster(cluster: Cluster, survivors: Pinned = "") -> Change:
    """Recover a cluster that has lost its quorum, or whose addresses changed."""
    import asyncio  # noqa: PLC0415 - slow

    from clients.cluster import recovery  # noqa: PLC0415
    from fleet.cluster import servers  # noqa: PLC0415

    del survivors
    if not servers.members(cluster.fleet):
        raise refusal("cluster-none")
    rest = asyncio.run(recovery.survivors(cluster.settings, cluster.fleet))
    return Change(
        Worded(lambda language: "\n".join(rest.sentences(language))),
        pins={"survivors": ",".join(each.name for each in rest.servers)},
        is_needed=rest.is_needed,
    )
