"""Decide which model servers may see a request. Pure."""

from collections.abc import Sequence

from agent_app.llm.experts import Expert, answers_to
from agent_app.records import Reach


def reachable(experts: Sequence[Expert], reach: Reach) -> set[str]:
    """The names of the experts that may be asked, whether first or on failover.

    Health plays no part, so no outage can send a request out of the house.
    """
    at_home = {expert.name for expert in experts if not expert.outside}
    if not reach.outside:
        return at_home
    meant = _meant(experts, reach.model)
    if reach.model is None:
        return meant
    return at_home if meant & at_home else at_home | set(sorted(meant)[:1])


def needs_permission(experts: Sequence[Expert], reach: Reach) -> bool:
    """Whether the request is only for servers that its key may not use."""
    meant = _meant(experts, reach.model)
    return bool(meant) and meant.isdisjoint(reachable(experts, reach))


def _meant(experts: Sequence[Expert], model: str | None) -> set[str]:
    """A name means one expert, also where another has a domain or model of that name."""
    named = {expert.name for expert in experts if expert.name.lower() == model}
    return named or {each.name for each in experts if model is None or answers_to(each, model)}
