"""Which copy of a home is the fleet's active Muster."""

from catalogue.operation import Change, HostSteps
from catalogue.own_state import adapted
from catalogue.state import Host
from fleet.base.messages import Text


@adapted("take-over", is_local=True, by_hand=True, asks=True)
def take_over(host: Host) -> HostSteps:
    """Make this Muster the active one, so that any other steps down."""
    from fleet.backups import control_node_move  # noqa: PLC0415 - slow
    from fleet.home import active  # noqa: PLC0415 - slow

    successor = active.read(host.settings).successor
    actor = yield Change(Text("take-over-plan", host=successor.host if successor else "none"))
    active.take_over(host.settings)
    control_node_move.path(host.settings).unlink(
        missing_ok=True
    )  # one in doubt would keep `up` from starting
    actor.value = active.read(host.settings).term
    return actor.result("Muster", "state-changed")
