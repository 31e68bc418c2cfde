"""Query Ollama's native API for chat models and their context sizes."""

import re
from collections.abc import Sequence
from typing import Any

import httpx

from agent_app.llm.json_requests import ask_json
from fleet.base.frozen import Frozen

# What Ollama gives a model where neither the model nor its owner says more.
USUAL_CONTEXT = 4_096
_MOST_SHOWN = 8
_NUM_CTX = re.compile(r"^num_ctx\s+([0-9]+)", re.MULTILINE)


class Shown(Frozen):
    """Model details from Ollama's `/api/show`; unreported fields are None."""

    name: str
    context: int
    is_loaded: bool = False
    talks: bool = True
    tools: bool | None = None
    vision: bool | None = None


async def show(
    http: httpx.AsyncClient, root: str, names: Sequence[str], key: str | None = None
) -> Shown | None:
    """The first of these models that supports chat; None if the server is not Ollama."""
    first: Shown | None = None
    running = await ask_json(http, f"{root}/api/ps", key)
    if not isinstance(running, dict) or "models" not in running:
        return None
    for name in names[:_MOST_SHOWN]:
        found = await ask_json(http, f"{root}/api/show", key, body={"model": name})
        if isinstance(found, dict):
            shown = shown_as(name, found, running)
            if shown.talks:
                return shown
            first = first or shown
    return first


def shown_as(name: str, found: dict[str, Any], running: dict[str, Any]) -> Shown:
    """Parse the responses of `/api/show` and `/api/ps`. Pure.

    Only a loaded model reports its context size. Otherwise use the configured or default size,
    because Ollama usually allows less than the training context.
    """
    can = found.get("capabilities")
    abilities = can if isinstance(can, list) else None
    loaded = [
        each.get("context_length")
        for each in running.get("models") or ()
        if isinstance(each, dict) and name in {each.get("name"), each.get("model")}
    ]
    written = _NUM_CTX.search(str(found.get("parameters") or ""))
    context = next((size for size in loaded if isinstance(size, int) and size > 0), None)
    return Shown(
        name=name,
        context=context or (int(written[1]) if written else 0) or USUAL_CONTEXT,
        is_loaded=context is not None,
        talks=abilities is None or "completion" in abilities,
        tools=None if abilities is None else "tools" in abilities,
        vision=None if abilities is None else "vision" in abilities,
    )
