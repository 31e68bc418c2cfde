"""The role each route needs, and the conversations and signals an API key may see. Pure."""

import re
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from agent_app.llm.location import is_outside
from agent_app.records import Signal, is_author, is_personal, namespace
from agent_app.reminders.people import ONLY_FOR, is_shown_to
from fleet.base.messages import localized
from fleet.home.keys import Forbidden, Key, KeyRole, logs_denied

# Patterns for "METHOD /path". Everything else needs an operator, so a new route starts closed.
_ROUTES = {
    KeyRole.MODELS: (
        r"GET /api/me",
        r"(POST|DELETE) /session",
        r"\w+ /v1/.*",
    ),
    KeyRole.VIEWER: (
        r"GET /openapi\.json",
        r"GET /api/(status|log|fleet|readings|schedules|todo|tools|conversation-summaries)",
        r"GET /api/(machines|cluster|models|runs|conversations)(/.+)?",
        r"POST /api/(chat|ticket|sign-in-links|tools/[^/]+|conversations/[^/]+/interrupt)",
        r"GET /api/manual(-search|(-images)?/[^/]+)?",
        r"GET /api/(operations|conditions|new-pcs|rooms|agenda)",
        r"GET /api/backups(/[^/]+)?",
        r"\w+ /api/reminders(/[^/]+(/(dismiss|pause|resume|skip))?)?",
        r"POST /api/undo",
        r"\w+ /mcp(/v2)?",
        r"WEBSOCKET /ws(/voice)?",
    ),
}
# All that a household key may use. No wildcard reaches beyond a name or a number.
_HOUSEHOLD = re.compile(
    "|".join(
        (
            r"GET /api/(me|agenda|changes|lists|conversations|conversation-summaries)",
            r"(POST|DELETE) /session",
            r"POST /api/(chat|ticket|sign-in-links|undo)",
            r"GET /api/conversations/[^/]+/messages",
            r"POST /api/conversations/[^/]+/interrupt",
            r"\w+ /api/lists/items(/[^/]+)?",
            r"\w+ /api/reminders(/[^/]+(/(dismiss|pause|resume|skip))?)?",
            r"WEBSOCKET /ws(/voice)?",
        )
    )
)
_PATTERNS = {role: re.compile("|".join(routes)) for role, routes in _ROUTES.items()}


def role_for(method: str, path: str) -> KeyRole:
    """Return the minimum role for a route. WebSockets use the method WEBSOCKET."""
    route = f"{method} {path}"
    return next((r for r, known in _PATTERNS.items() if known.fullmatch(route)), KeyRole.OPERATOR)


def require(key: Key, role: KeyRole) -> None:
    """Raise Forbidden unless the API key has at least this role."""
    if not key.role.includes(role):
        raise Forbidden(
            f"The key {key.name} has the role {key.role}, and this needs the role {role}.",
            remedy=f"An operator can create such a key: muster key create NAME --role {role}",
        )


def require_route(key: Key, method: str, path: str) -> None:
    """Raise Forbidden unless the API key may use this route."""
    if key.role is KeyRole.HOUSEHOLD:
        if not _HOUSEHOLD.fullmatch(f"{method} {path}"):
            raise localized(Forbidden, "people-route-denied", name=key.name)
        return
    require(key, role_for(method, path))
    if not key.logs and path.startswith("/api/cluster/logs"):
        raise logs_denied()


def may_reach(key: Key, *urls: str | None) -> bool:
    """Whether the key may use these speech servers; None stands for this computer."""
    return key.outside or not any(is_outside(url) for url in urls if url)


def stored_name(key: Key, conversation: str) -> str:
    """Map a client's conversation name to its stored name. Raises Forbidden for another's."""
    if not namespace(key) and is_personal(conversation):
        raise localized(Forbidden, "people-conversation-denied")
    return namespace(key) + conversation


def may_read(key: Key, meta: Mapping[str, Any], at: datetime) -> bool:
    """Whether a key sees a message of its conversations. A ring is not for a later namesake."""
    is_earlier = ONLY_FOR in meta and not is_author(key, key.requester, at)
    return is_shown_to(meta, key.requester) and not is_earlier


def as_seen_by(key: Key, signal: Signal) -> Signal | None:
    """Strip the key's namespace from a signal's conversation; None if hidden from the key."""
    if signal.kind == "message" and not may_read(key, signal.data.get("meta", {}), signal.at):
        return None
    prefix, is_household = namespace(key), key.role is KeyRole.HOUSEHOLD
    if not prefix and not is_personal(signal.conversation):
        return signal
    if (is_household or not prefix) and signal.kind in {"list", "reminder"}:
        # It may concern a shared list, or a reminder for somebody else: the page loads them anew.
        return signal.model_copy(update={"conversation": "", "data": {}})
    if not prefix:
        return None
    if signal.conversation.startswith(prefix) and signal.kind != "approval":
        name = signal.conversation.removeprefix(prefix)
    elif signal.kind == "run" and not is_household:
        name = ""
    else:
        return None
    renamed: dict[str, Any] = {"conversation": name}
    data = signal.data | renamed if "conversation" in signal.data else signal.data
    return signal.model_copy(update=renamed | {"data": data})
