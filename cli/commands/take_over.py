"""`./muster take-over`: make this home the fleet's active Muster."""

from catalogue.home import takeover
from cli.options import AsJson, Plan, Yes
from cli.own_state import change
from runtime.terminal.render import print_result


def take_over(*, plan: Plan = False, yes: Yes = False, as_json: AsJson = False) -> None:
    """Make this Muster the active one again, after a move or a restore elsewhere.

    The other Muster steps down once this one runs. What the other has recorded since then is not
    carried over; to keep that, restore its backup here instead. On a standby, this takes over from
    a control node that is dead; switch that one off first.
    """
    from fleet.home import control_node
    from standalone.standby import status

    if found := status.read():
        from cli.control_node.standby_takeover import take_over_here

        take_over_here(found, plan=plan, yes=yes, as_json=as_json)
        return
    if control_node.is_standby():  # its home is empty
        from fleet.base.messages import localized
        from standalone.base.errors import SetupFailed

        raise localized(SetupFailed, "standby-here-unwatched")
    term = change(takeover.take_over, {}, plan, yes, as_json)
    start = "" if control_node.addresses() else " once this one runs: muster up"
    print_result(term, f"This Muster is active. Any other steps down{start or '.'}", as_json)
