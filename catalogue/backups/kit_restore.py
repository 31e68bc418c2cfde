"""Bring back an earlier Muster from the page. The entry only starts a unit, which outlives it."""
# ruff: noqa: ARG001 - `backup` and `computer` are only for the title and the approval

from catalogue.home.own_host import Found, Work, local
from catalogue.operation import Change, HostSteps, Risk
from catalogue.parameters import Pinned
from catalogue.state import Host
from fleet.base.messages import Text, paragraphs


@local(
    "backup restore",
    asks=True,
    by_hand=True,
    risk=Risk.DESTRUCTIVE,
    challenge=lambda exact: exact.get("computer"),
    needs_registry=False,
)
def restore_muster(
    host: Host, found: Found, work: Work, backup: Pinned = "", computer: Pinned = ""
) -> HostSteps:
    """Replace a new control node's Muster with the backup that a recovery kit leads to."""
    time = f"{found.time.astimezone(host.settings.zone):%F %H:%M %Z}"
    lines = [Text("kit-restore-plan", time=time, host=found.host, repository=found.repository)]
    if found.host != found.own_host:
        lines.append(Text("kit-restore-other-name", host=found.host, own=found.own_host))
    lines.append(Text("kit-restore-trust"))
    actor = yield Change(
        paragraphs(lines), pins={"backup": found.backup, "computer": found.own_host}
    )
    work()
    return actor.result("Muster", "state-changed")
