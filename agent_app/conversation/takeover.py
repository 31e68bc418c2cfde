"""Tells from a turn's routing records that a model is lost, and who stands in for it. Pure."""

from collections.abc import Sequence

from agent_app.conversation.big_model import title_of
from agent_app.llm.experts import Expert
from agent_app.routing.pace import size_of
from agent_app.routing.records import RoutingRecord
from fleet.base.messages import Text


def failed_in(records: Sequence[RoutingRecord]) -> frozenset[str]:
    """The experts that have failed, unless they answered afterwards."""
    last = {tried.expert: tried.fault for each in records for tried in each.attempts}
    return frozenset(name for name, fault in last.items() if fault)


def takeover_notice(
    records: Sequence[RoutingRecord], known: Sequence[Expert], away: str | None
) -> Text | None:
    """Why a smaller model has answered. `away` is the conversation's expert, if it was unusable."""
    experts = {each.name: each for each in known}
    begun = (t.expert for each in reversed(records) for t in reversed(each.attempts) if not t.fault)
    failed = failed_in(records)
    if not (small := experts.get(next((name for name in begun if name not in failed), ""))):
        return None
    late = {name for each in records for name in each.overtaken}
    for key, names in (("failed", failed), ("late", late), ("away", {away})):
        lost = [each for each in known if each.name in names and size_of(each) > size_of(small)]
        if lost:
            big = max(lost, key=size_of)
            return Text(f"takeover-{key}", big=title_of(big), small=title_of(small))
    return None
