"""Decide which model servers may see a request. Pure.

A server outside the house that the owner has not chosen is a guest; see `conversation.guests`.
"""

from collections.abc import Sequence

from agent_app.llm.experts import Expert, answers_to
from agent_app.records import Reach
from agent_app.routing.choose import only_sees


def reachable(experts: Sequence[Expert], reach: Reach, *, expects_own: bool = False) -> set[str]:
    """The names of the experts that may be asked, whether first or on failover.

    Health plays no part, so no outage can send a request out of the house. At most one of them is
    a guest: the one that is named, or the first if there is no other model. With `expects_own`
    there is one, even while it is not listed.
    """
    at_home = {each.name for each in experts if not each.outside}
    if not reach.outside:
        return at_home
    if reach.model is not None:
        meant = _meant(experts, reach.model)
        return at_home if meant & at_home else at_home | set(sorted(meant)[:1])
    trusted = [each for each in experts if not each.is_guest]
    has_model = expects_own or not all(map(only_sees, trusted))
    guests = [] if has_model else [each for each in experts if each.is_guest]
    return {each.name for each in (*trusted, *guests[:1])}


def needs_permission(experts: Sequence[Expert], reach: Reach) -> bool:
    """Whether the request is only for servers that its key may not use."""
    meant = _meant(experts, reach.model)
    return bool(meant) and not reach.outside and meant.isdisjoint(reachable(experts, reach))


def _meant(experts: Sequence[Expert], model: str | None) -> set[str]:
    """A name means one expert, also where another has a domain or model of that name."""
    named = {expert.name for expert in experts if expert.name.lower() == model}
    return named or {each.name for each in experts if model is None or answers_to(each, model)}
