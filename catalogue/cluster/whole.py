"""The cluster as a whole."""

from typing import Annotated

from catalogue.flow_entries import Check, Digest, FromCommand, PinnedNames, flow_entry
from catalogue.operation import Change, Cluster, Risk, operation, refusal
from catalogue.parameters import Arg, Pinned
from fleet.base.messages import Text, Worded, paragraphs
from standalone.base.errors import MusterError

Version = Annotated[
    str,
    Arg(
        "The version to upgrade to. The other program stays, unless it is given too.",
        pattern=r"[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}",
        rule="Write it as X.Y.Z.",
    ),
]
_SERVERS = Arg("How many servers: 1, 3 or 5. As many as fit if left out.", least=1, most=5)


@flow_entry("cluster create", "servers", asks=True)
def build_cluster(
    cluster: Cluster, servers: Annotated[int | None, _SERVERS] = None, choices: FromCommand = None
) -> Change:
    """Join all machines that are ready to one cluster, and choose its servers."""
    from fleet.cluster.servers import candidates, choose  # noqa: PLC0415 - slow

    # The command also waits to see which machines answer, as the flow does.
    found = choices() if choices else choose(candidates(cluster.fleet), wanted=servers)
    return Change(paragraphs([Worded(each.sentence) for each in found]))


@flow_entry("cluster agent")
def bootstrap_agent(_: Cluster) -> Change:
    """Run the control node's agent as a job of its cluster."""
    return Change(Text("preview-bootstrap-agent"))


@flow_entry("cluster repair")
def check_cluster(_: Cluster) -> Change:
    """Repair the cluster where possible, and note in TODO.md what needs a person."""
    return Change(Text("preview-check-cluster"))


@flow_entry(
    "cluster upgrade", "nomad", "consul", "check", "digest", risk=Risk.DESTRUCTIVE, asks=True
)
def upgrade_cluster(
    cluster: Cluster,
    nomad: Version = "",
    consul: Version = "",
    check: Check = False,
    digest: Digest = "",
) -> Change:
    """Upgrade Consul and Nomad after a backup, one machine at a time."""
    del nomad, consul, check, digest
    cluster.require_members()
    return Change(Text("preview-by-check-run"))


@flow_entry("cluster backup", is_harmless=True)
def backup_cluster(cluster: Cluster) -> Change:
    """Write an encrypted copy of the cluster's state into Muster's home."""
    cluster.require_members()
    return Change(Text("preview-backup-cluster"))


@flow_entry(
    "cluster restore",
    "backup",
    "accept",
    tool="restore_cluster",
    risk=Risk.DESTRUCTIVE,
    asks=True,
    by_hand=True,
)
def restore_cluster(
    cluster: Cluster,
    backup: Annotated[str, Arg("A file in backups/ of Muster's home.")],
    time: Pinned = "",
    machines: PinnedNames = None,
    verify: FromCommand = None,
) -> Change:
    """Replace the cluster's jobs, variables, settings and tokens with a backup."""
    from catalogue import restores  # noqa: PLC0415 - slow

    # The command has opened its file, which may be anywhere, and restores a broken cluster too.
    listed = next((each for each in cluster.backups().cluster if each.name == backup), None)
    if not (listed or verify):
        raise refusal("restore-cluster-unknown", backup=backup)
    machines = [each.name for each in cluster.require_members()]
    if verify:
        verify()
    time = restores.shown_time(cluster.settings, listed.time) if listed else backup
    lines = [Text(f"restore-cluster-{each}", time=time) for each in ("replaces", "keeps")]
    try:
        others = restores.of_cluster(cluster.settings, cluster.fleet)
    except (MusterError, OSError) as error:
        if not verify:
            raise
        others, lines = {}, [Text("restore-cluster-unchecked", reason=error), *lines]
    return Change(paragraphs(lines), pins={"time": time, "machines": machines}, others=others)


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
