"""Query Ollama's native API for chat models, their context sizes and where they run."""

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
    is_remote: bool = False
    talks: bool = True
    tools: bool | None = None
    vision: bool | None = None


async def show(
    http: httpx.AsyncClient, root: str, names: Sequence[str], key: str | None = None
) -> Shown | None:
    """The first of these models that runs on the server and supports chat, or else the first.

    None if the server is not Ollama.
    """
    first: Shown | None = None
    running = await ask_json(http, f"{root}/api/ps", key)
    if not isinstance(running, dict) or "models" not in running:
        return None
    tags = await ask_json(http, f"{root}/api/tags", key)
    for name in sorted(names, key=lambda name: not _is_on_disk(name, tags))[:_MOST_SHOWN]:
        found = await ask_json(http, f"{root}/api/show", key, body={"model": name})
        if isinstance(found, dict) or _listed(name, tags):
            shown = shown_as(name, found if isinstance(found, dict) else {}, running, tags)
            if isinstance(found, dict) and shown.talks and not shown.is_remote:
                return shown
            first = first or shown
    return first


def _listed(name: str, tags: Any) -> list[dict[str, Any]]:
    """A model's entries in the response of `/api/tags`."""
    spellings = {name.lower(), f"{name.lower()}:latest"}
    entries = tags.get("models") if isinstance(tags, dict) else None
    found = [each for each in entries if isinstance(each, dict)] if type(entries) is list else []
    return [each for each in found if str(each.get("name")).lower() in spellings]


def _is_on_disk(name: str, tags: Any) -> bool:
    """A model that Ollama offers without listing it is remote too. True if there is no list."""
    has_list = isinstance(tags, dict) and "models" in tags
    return not has_list or any(not each.get("remote_host") for each in _listed(name, tags))


def shown_as(name: str, found: dict[str, Any], running: dict[str, Any], tags: Any = None) -> Shown:
    """Parse the responses of `/api/show`, `/api/ps` and `/api/tags`. Pure.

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
        is_remote=bool(found.get("remote_host")) or not _is_on_disk(name, tags),
        talks=abilities is None or "completion" in abilities,
        tools=None if abilities is None else "tools" in abilities,
        vision=None if abilities is None else "vision" in abilities,
    )
