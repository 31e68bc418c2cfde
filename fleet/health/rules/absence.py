"""The advice for an offline machine that is only busy, or that the cluster has gone on without."""

from collections.abc import Collection, Sequence

from fleet.base.finding import Finding
from fleet.cluster.aftermath import Aftermath


def busy(findings: Sequence[Finding], locked: Collection[str]) -> list[Finding]:
    """A machine is not offered for replacement while a run works on it, or Consul hears it."""
    heard = {x.machine for x in findings if x.kind == "member_away" and x.values.get("heard")}
    variants = dict.fromkeys(heard, "heard") | dict.fromkeys(locked, "busy")
    return [
        each.model_copy(update={"remedy_variant": variants[each.machine], "fix": None})
        if each.kind == "offline" and each.machine in variants
        else each
        for each in findings
    ]


def lost(findings: Sequence[Finding], aftermath: Aftermath | None) -> list[Finding]:
    """One item with the next step takes the place of these machines' own."""
    if not aftermath:
        return list(findings)
    own = [x for x in findings if x.kind == "offline" and x.machine in aftermath.machines]
    item = Finding(
        kind="machine_lost",
        machine=aftermath.next.name,
        values=aftermath.values,
        since=min(filter(None, (each.since for each in own)), default=None),
    )
    caused = {"causes": (item.id,)}
    return [*(each.model_copy(update=caused) if each in own else each for each in findings), item]
