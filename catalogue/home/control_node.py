"""The computer that runs Muster."""

from catalogue.flow_entries import MachineName, flow_entry
from catalogue.operation import Change, Cluster
from fleet.base.messages import Text, paragraphs


@flow_entry("control-node move", "machine", tool="move_control_node", asks=True, by_hand=True)
def move_control_node(cluster: Cluster, machine: MachineName) -> Change:
    """Make a machine of the fleet the control node, and stop Muster on this computer."""
    from catalogue.home.previews import moving  # noqa: PLC0415 - slow

    chosen = cluster.named(machine)
    moving.check_move(cluster.settings, chosen, cluster.fleet)
    lines = moving.preview(cluster.settings, chosen, cluster.fleet)
    return Change(paragraphs(lines), pins={"machine": chosen.name})


@flow_entry("control-node standby", "machine", tool="keep_standby", asks=True, by_hand=True)
def keep_standby(cluster: Cluster, machine: MachineName) -> Change:
    """Keep a machine ready to take over if the control node dies. It then holds every key."""
    from catalogue.home.previews import standby  # noqa: PLC0415 - slow

    chosen = cluster.named(machine)
    standby.check_standby(cluster.settings, chosen, cluster.fleet)
    lines = standby.preview(cluster.settings, chosen, cluster.fleet)
    return Change(paragraphs(lines), pins={"machine": chosen.name})


@flow_entry("control-node standby --remove", tool="remove_standby", asks=True, by_hand=True)
def remove_standby(cluster: Cluster) -> Change:
    """Delete the standby's copy of Muster and its keys. Nothing takes over afterwards."""
    from fleet.cluster import standby  # noqa: PLC0415 - slow

    if not (present := standby.chosen(cluster.settings, cluster.fleet)):
        return Change(Text("standby-none"), is_needed=False)
    return Change(Text("standby-removes", machine=present.name))
