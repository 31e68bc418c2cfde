"""Decides whether a question is one for the letter that fits it best. Pure."""

from agent_app.memory.wording import Scope, question_in
from agent_app.tools.drawer.ranking import Hit
from agent_app.tools.drawer.words import Asked

# The share of a question's words that a letter must have: if the question speaks of a letter,
# and otherwise.
_NAMED, _ANY = 0.3, 0.38


def scope_of(text: str) -> Scope:
    return asked.scope if (asked := question_in(text)) else Scope.OPEN


def is_answer(asked: Asked, hit: Hit, *, is_task: bool) -> bool:
    """Whether a hit is good enough to answer the question.

    The less the question points to a letter, the more of its words the letter must have. `is_task`
    means that it resembles a request about the machines.
    """
    scope = scope_of(asked.text)
    is_own = scope is Scope.HOUSEHOLD or asked.has("definite")
    if not any(each.word.isalpha() for each in asked.subjects) or not hit.known:
        return False
    if (asked.has("letter") or asked.has("drawer")) and is_own and scope is not Scope.GENERAL:
        return hit.coverage >= _NAMED and hit.known >= hit.unknown - 1
    if is_task or scope is Scope.GENERAL:
        is_sure = hit.has_value if is_task else is_own
        return is_sure and not hit.unknown and hit.known > 1
    if hit.has_value and is_own:
        return hit.coverage >= _ANY and hit.known >= hit.unknown - bool(hit.named)
    if hit.known == 1:
        return is_own and bool(asked.kinds) and not hit.unknown
    return hit.known > 2 * hit.unknown - (is_own or hit.named > 1) and hit.coverage >= _ANY
