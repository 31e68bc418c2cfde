"""The computer that runs Muster."""

from catalogue.flow_entries import MachineName, flow_entry
from catalogue.operation import Change, Cluster
from fleet.base.messages import paragraphs


@flow_entry("control-node move", "machine", tool="move_control_node", asks=True, by_hand=True)
def move_control_node(cluster: Cluster, machine: MachineName) -> Change:
    """Make a machine of the fleet the control node, and stop Muster on this computer."""
    from catalogue.home.previews import moving  # noqa: PLC0415 - slow

    chosen = cluster.named(machine)
    moving.check_move(cluster.settings, chosen, cluster.fleet)
    lines = moving.preview(cluster.settings, chosen, cluster.fleet)
    return Change(paragraphs(lines), pins={"machine": chosen.name})
