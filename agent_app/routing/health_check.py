"""Checks an expert's readiness via `/health`, and reads its model list."""

import asyncio
import re
from typing import Any

import httpx

from agent_app.llm import ollama
from agent_app.llm.experts import Expert
from agent_app.llm.json_requests import LOOK_TIMEOUT, ask_json, headers_for, opened
from agent_app.llm.location import is_outside
from agent_app.routing.capabilities import Learned
from agent_app.routing.circuit_breaker import Seen
from agent_app.routing.pace import longest_pause
from fleet.base.frozen import Frozen

# Remote experts are checked rarely: their owner may charge or limit requests.
_FAR_EVERY, _PROVIDER_EVERY = 25.0, 300.0
# The manager of this host's server reports its exit and a change of model at once.
_LOCAL_EVERY = 10.0
# Seconds after which a server is asked again which model it serves.
REPORT_SECONDS, _FAR_REPORT_SECONDS = 5.0, 300.0
_LONGEST_NAME = 200
# Models that make vectors, order or judge texts, hear, speak or draw, beside those that talk.
_NO_CHAT = re.compile(
    r"embed|rerank|minilm|paraphrase|colbert|splade|moderation|-guard|shieldgemma|whisper"
    r"|parakeet|wav2vec|\btts|kokoro|piper|\bbark\b|diffusion|sdxl|dall-e|flux|gpt-image|imagen"
    r"|\bsora\b|\bveo\b|\bclip\b|siglip|davinci|babbage|\b(bge|gte|e5)-",
    re.IGNORECASE,
)
# How vLLM and SGLang, OpenRouter and LM Studio, Mistral, and Groq call the length of a context.
_SIZES = ("max_model_len", "context_length", "max_context_length", "context_window")

# LM Studio, TabbyAPI, KoboldCpp and TGI say it apart from their list of models.
_ELSEWHERE = {
    "/api/v0/models": ("loaded_context_length", "max_context_length"),
    "/v1/model": ("max_seq_len",),
    "/api/extra/true_max_context_length": ("value",),
    "/info": ("max_total_tokens",),
}


class Look(Frozen):
    """A health check result. `late` means it timed out, which can happen on a busy server."""

    seen: Seen
    late: bool = False


def is_due(expert: Expert, seen: Seen, since: float) -> bool:
    """Whether to check an expert again, `since` seconds after the last check. Pure."""
    if expert.source == "local" and seen is Seen.READY:
        return since >= _LOCAL_EVERY
    if expert.outside and is_outside(expert.base_url):
        return since >= (_PROVIDER_EVERY if seen is Seen.READY and expert.model else _FAR_EVERY)
    return not _is_far(expert) or seen in {Seen.DOWN, Seen.LOADING} or since >= _FAR_EVERY


def max_report_age(expert: Expert) -> float:
    """The seconds for which a server's report of its model and capabilities is trusted. Pure."""
    return _FAR_REPORT_SECONDS if _is_far(expert) else REPORT_SECONDS


def _is_far(expert: Expert) -> bool:
    return expert.base_url.startswith("https:")


async def check_health(http: httpx.AsyncClient, expert: Expert, key: str | None = None) -> Look:
    """Check an expert's health: 503 means loading. Without `/health`, a model list means ready."""
    try:
        status = await _status(http, expert.health_url, key)
        if status in {401, 403, 404, 405}:
            status = await _status(http, f"{expert.base_url}/models", key)
    except TimeoutError:
        # A provider may take seconds for its list of models.
        return Look(seen=Seen.UNKNOWN if _is_far(expert) else Seen.DOWN, late=True)
    except httpx.RequestError:
        return Look(seen=Seen.DOWN)
    if status == httpx.codes.SERVICE_UNAVAILABLE:
        return Look(seen=Seen.LOADING)
    # A refusal for another reason says nothing about whether it can answer.
    ready = httpx.codes.is_success(status)
    return Look(seen=Seen.READY if ready else Seen.UNKNOWN)


async def writes_a_token(http: httpx.AsyncClient, expert: Expert, key: str | None) -> bool:
    """Whether the model itself works, which `/health` does not show."""
    body = {"model": expert.model, "messages": [{"role": "user", "content": "Hi"}], "max_tokens": 1}
    url, seconds = (
        f"{expert.base_url}/chat/completions",
        LOOK_TIMEOUT + (longest_pause(expert) or 0),
    )
    try:
        response = await http.post(url, json=body, headers=headers_for(key), timeout=seconds)
    except httpx.RequestError:
        return False
    return response.is_success


async def read_capabilities(
    http: httpx.AsyncClient, expert: Expert, before: Learned, key: str | None = None
) -> Learned:
    """Query a server for its model, context size and capabilities; `before` is its last report."""
    root = expert.health_url.removesuffix("/health")
    models = await ask_json(http, f"{expert.base_url}/models", key)
    props = await ask_json(http, f"{root}/props", key)
    learned = learned_from(models, props, expert.model, current=before.model)
    if learned.llama_cpp or learned.context or (_is_far(expert) and expert.outside):
        return learned
    names = [expert.model] if expert.model else [learned.model, *_names(models)]
    shown = await ollama.show(http, root, [*dict.fromkeys(filter(None, names))], key)
    if shown is None:
        context = await _context_elsewhere(http, root, learned.model, key)
        return learned.model_copy(update={"context": context})
    is_remote = shown.is_remote or shown.name in _remote(models)
    if is_remote and not expert.model:  # only the owner picks a model that runs elsewhere
        return Learned(is_remote=True)
    model = learned.model if expert.model else shown.name
    # The size that Ollama reported for the loaded model is better than a guess.
    is_known = not shown.is_loaded and before.context and model == before.model
    known = {"model": model, "context": before.context if is_known else shown.context}
    abilities = {"tools": shown.tools, "vision": shown.vision, "is_remote": is_remote}
    return learned.model_copy(update=known | abilities)


async def passes_on(http: httpx.AsyncClient, expert: Expert, key: str | None = None) -> bool:
    """Whether the server would pass requests for the expert's model on to another host."""
    root = expert.health_url.removesuffix("/health")
    shown = await ollama.show(http, root, [expert.model] if expert.model else [], key)
    return shown is not None and shown.is_remote


async def _context_elsewhere(
    http: httpx.AsyncClient, root: str, model: str | None, key: str | None
) -> int | None:
    """Read the context size from the endpoints that other server types use."""
    for path, keys in _ELSEWHERE.items():
        found = await ask_json(http, f"{root}{path}", key)
        places = [one for one in _entries(found) if one.get("id") == model] or [found]
        places.append(_object(found, "parameters"))
        told = [place.get(name) for place in places if isinstance(place, dict) for name in keys]
        if size := next((size for size in told if type(size) is int and size > 0), None):
            return size
    return None


def learned_from(
    models: Any, props: Any, wanted: str | None = None, *, current: str | None = None
) -> Learned:
    """Parse the responses of `/v1/models` and llama.cpp's `/props`, ignoring malformed ones.

    `wanted` is the model name configured for this expert, if any. Otherwise `current` stays in
    use while the server lists it, unless only other models are loaded. A model that reports a
    remote host is taken only if it is `wanted`.
    """
    remote = _remote(models)
    names = [
        x for x in _names(models) if x not in remote or wanted in {x, x.removesuffix(":latest")}
    ]
    names.sort(key=lambda name: name != current)
    in_memory = [one.get("id") for one in _entries(models) if _is_loaded(one)]
    loaded = [name for name in names if name in in_memory]
    talking = [name for name in (*loaded, *names) if not _NO_CHAT.search(name)]
    # Ollama lists `qwen3` as `qwen3:latest`.
    meant = [name for name in names if wanted and name.removesuffix(":latest") == wanted]
    name = wanted if wanted in names else next(iter([*meant, *talking, *names]), None)
    entry = next((one for one in _entries(models) if one.get("id") == name), {})
    settings = _object(props, "default_generation_settings")
    tools = _object(props, "chat_template_caps").get("supports_tools")
    vision = _object(props, "modalities").get("vision")
    meta = _object(entry, "meta")
    weights = meta.get("size") or entry.get("root")  # llama.cpp's, vLLM's
    sizes = [settings.get("n_ctx"), meta.get("n_ctx"), *map(entry.get, _SIZES)]
    return Learned(
        model=name[:_LONGEST_NAME] if name else None,
        weights=str(weights)[:_LONGEST_NAME] if weights else None,
        parameters=count if type(count := meta.get("n_params")) is int else None,
        slots=(_size(props.get("total_slots")) or None) if settings else None,
        context=next(filter(None, map(_size, sizes)), None),
        vision=vision if isinstance(vision, bool) else None,
        tools=tools if isinstance(tools, bool) else None,
        is_remote=(name in remote if name else bool(remote)) or None,
        llama_cpp=bool(settings) or entry.get("owned_by") == "llamacpp",
    )


def chat_models(models: Any) -> list[str]:
    """The models in a response of `/v1/models` that can hold a conversation."""
    return [name[:_LONGEST_NAME] for name in _names(models) if not _NO_CHAT.search(name)]


def _size(value: Any) -> int:
    """Parse a token count from a number or a string; 0 if invalid."""
    text = str(value).removesuffix(".0")
    return int(text) if re.fullmatch(r"[0-9]{1,9}", text) else 0


def _is_loaded(entry: dict[str, Any]) -> bool:
    """Whether a multi-model server has this model loaded; requesting another would evict it."""
    return entry.get("loaded") is True or _object(entry, "status").get("value") == "loaded"


def _entries(models: Any) -> list[dict[str, Any]]:
    data = models.get("data") if isinstance(models, dict) else models  # Together's is a bare list
    return [one for one in data if isinstance(one, dict)] if isinstance(data, list) else []


def _names(models: Any) -> list[str]:
    names = [one.get("id") for one in _entries(models)]
    return [name for name in names if isinstance(name, str) and name]


def _remote(models: Any) -> list[Any]:
    return [one.get("id") for one in _entries(models) if one.get("remote_host")]


def _object(value: Any, key: str) -> dict[str, Any]:
    found = value.get(key) if isinstance(value, dict) else None
    return found if isinstance(found, dict) else {}


async def _status(http: httpx.AsyncClient, url: str, key: str | None) -> int:
    async with (
        asyncio.timeout(LOOK_TIMEOUT),
        opened(http, url, key) as response,
    ):
        return response.status_code
