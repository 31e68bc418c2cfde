"""Defines experts (model servers) and parses the `experts` setting (MUSTER_EXPERTS).

The setting is a list, separated by commas, of entries

    name=url[;item…]

`name` is how a person calls it (`@name …`): letters, digits, `.`, `_` and `-`. `url` is the
base of an OpenAI-compatible server, with or without its `/v1`; where that is called otherwise, the
whole address of its `/chat/completions`. Each item is one of

    coder             a domain that the expert is good at; none at all means `general`
    vision            it understands pictures
    notools           it cannot call tools; they are left out of what it is asked
    context=8192      how many tokens it can read and write in one answer
    model=qwen3-4b    the model to ask for; else the first that the server lists
    key_file=/a/path  a file (0600) with the key that the server wants
    outside=yes       or `no`: whether it is outside the house; else its address decides
    chosen=yes        outside the house, it answers without being named, and gets all turns

so that `general=http://10.0.0.5:8080,coder=http://10.0.0.6:8080/v1;coder;context=16384` names two.
"""

import re
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from pydantic import Field

from agent_app.llm.location import is_outside
from agent_app.llm.tool_list import ALL_SCHEMAS_CONTEXT, FULL_LIST_BILLIONS
from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.models.local_expert import LocalExpertState, LocalExpertStatus
from fleet.models.sizes import (
    ANSWERS_FROM,
    CONFIGURED_CALLS_TOOLS_FROM,
    DECIDES_FROM,
    billions_in,
    is_planner,
)
from standalone.base.errors import SetupFailed

GENERAL, PICTURES = "general", "pictures"
_MARK = re.compile(r"\s*@([A-Za-z0-9][\w.-]*)[:,]?\s+(?=\S)")
AUTO = "auto"
"""A reserved name that lets the router choose the model server."""

_BEFORE_KEY = re.compile(
    r"\A\s*(?:export\s+)?(?:[A-Z0-9_]*(?:KEY|TOKEN)=(?=[^=\s])|(?:Authorization:\s*)?Bearer\s)"
)
_NAME = re.compile(r"[a-z0-9][a-z0-9._-]{0,62}", re.IGNORECASE)
# People copy an address with what their example asks for. Ollama's own API has another root.
_ENDPOINT = re.compile(
    r"/chat/completions\Z|(?<=/v[0-9])/(?:completions|embeddings|models|responses)\Z"
)
_OLLAMA = re.compile(r"/api/(?:chat|generate|tags|show|ps)\Z")
_OLLAMA_PORT = 11434
_VERSION = re.compile(r"/v[0-9]+(?:alpha|beta)?(?:/|\Z)")
_DOMAIN = re.compile(r"[a-z][a-z0-9_-]{0,31}", re.IGNORECASE)
_NO_TOOLS = frozenset({"notools", "no-tools", "no_tools"})
_OPTIONS = frozenset({"context", "model", "key_file", "outside", "chosen"})


class Expert(Frozen):
    """An OpenAI-compatible server for one language model.

    `base_url` usually ends in `/v1`; `context` is in tokens; `tokens_per_second` is measured by its
    owner; `llama_cpp` means it accepts llama.cpp parameters; `source` is where it was defined:
    `settings`, `page`, `local` or `consul`. `generation` counts the earlier models of this name.
    `parameters` is the model's size, if its server reports it. `outside` means outside the house.
    The owner may have `chosen` such a server as the model for everything.
    `slots` is how many requests it answers at once, if it reports that.

    For the cluster's models, `tokens_per_second` (writing) and `read_per_second` come from the
    trial at `measured_at`. A better model has a higher `quality`. `parts` are a pool's machines.
    """

    name: str
    base_url: str
    model: str | None = None
    domains: tuple[str, ...] = (GENERAL,)
    context: int | None = Field(default=None, gt=0)
    tokens_per_second: float | None = Field(default=None, ge=0)
    read_per_second: float | None = Field(default=None, ge=0)
    measured_at: datetime | None = None
    quality: int | None = None
    parts: tuple[str, ...] = ()
    job: str | None = Field(default=None, exclude=True)
    vision: bool = False
    tools: bool = True
    llama_cpp: bool = False
    source: str = "settings"
    machine: str | None = None
    outside: bool = Field(default_factory=lambda fields: is_outside(fields.get("base_url", "")))
    chosen: bool = False
    key_file: Path | None = Field(default=None, exclude=True)
    generation: int = Field(default=0, exclude=True)
    parameters: int | None = Field(default=None, exclude=True)
    slots: int | None = Field(default=None, exclude=True)

    @property
    def is_own(self) -> bool:
        """Whether it runs on this host or in the cluster."""
        return self.source in {"local", "consul"}

    @property
    def is_guest(self) -> bool:
        """Whether it may see only the turns that it answers."""
        return self.outside and not self.chosen

    @property
    def billions(self) -> float | None:
        """The model's parameters in billions: as reported, or else as in its name."""
        return self.parameters / 1e9 if self.parameters else billions_in(self.model or "")

    @property
    def plans(self) -> bool:
        """Whether the model is asked under a grammar, being too small for free tool calls."""
        if self.is_own and not (self.tools or GENERAL in self.domains):
            return False  # it is served only for its speciality
        # The grammar was tuned with SmolLM3, so that model gets it on any server.
        if self.source == "settings" and "smollm3" not in (self.model or "").lower():
            return is_planner(self.billions, tools=self.tools, limit=CONFIGURED_CALLS_TOOLS_FROM)
        return is_planner(self.billions, tools=self.tools)

    @property
    def calls_tools(self) -> bool:
        """Whether the agent lets the model call tools freely."""
        return self.tools and not self.plans

    @property
    def answers_questions(self) -> bool:
        """Whether the model knows enough to answer general questions."""
        return (self.billions or 0) >= ANSWERS_FROM

    @property
    def decides(self) -> bool:
        """Whether its call under a grammar may run, instead of only being offered."""
        return (self.billions or 0) >= DECIDES_FROM

    @property
    def is_small(self) -> bool:
        return 0 < (self.billions or 0) < FULL_LIST_BILLIONS

    @property
    def gets_outline(self) -> bool:
        """Whether all tools' schemas would be too much for its size, its context or its CPU."""
        return self.is_own or self.is_small or 0 < (self.context or 0) < ALL_SCHEMAS_CONTEXT

    @property
    def health_url(self) -> str:
        """The health endpoint of llama.cpp and vLLM."""
        return f"{self.base_url.removesuffix('/v1')}/health"


def parse_experts(entries: Sequence[str]) -> tuple[Expert, ...]:
    """Parse the `experts` setting. Raises SetupFailed, naming the invalid entry."""
    experts = tuple(_parse(entry) for entry in entries)
    names = [expert.name.lower() for expert in experts]
    twice = {name for name in names if names.count(name) > 1}
    if twice:
        raise _misfit(f"{', '.join(sorted(twice))} is named more than once")
    return experts


def local_expert(settings: Settings, status: LocalExpertStatus | None = None) -> Expert | None:
    """Return the model server that `./muster up` runs on this host, if enabled in the settings.

    `status` gives the model and address. While the server is not serving, the address is an
    unreachable placeholder. There is none while a Nomad job serves its model.
    """
    if not settings.local_expert or settings.experts:
        return None
    if status is not None and status.state is LocalExpertState.STANDBY:
        return None
    known: dict[str, Any] = {"model": settings.local_expert_model, "tools": False}
    if status is not None:
        known = {"model": status.model, "context": status.context, "tools": status.tools}
        known |= {"domains": status.domains} if status.domains else {}
    url = f"{(status and status.url) or 'unserved://local'}/v1"
    return Expert(
        name="local", base_url=url, source="local", outside=False, llama_cpp=True, **known
    )


def local_vision(status: LocalExpertStatus | None) -> Expert | None:
    """Return this host's second server, which only describes pictures, while it is serving."""
    if status is None or status.url is None:
        return None
    known: dict[str, Any] = {"model": status.model, "context": status.context, "tools": False}
    known |= {"domains": (PICTURES,), "vision": True, "llama_cpp": True}
    return Expert(
        name="vision", base_url=f"{status.url}/v1", source="local", outside=False, **known
    )


def tidy_url(url: str) -> str:
    """Return the base URL of `/chat/completions`. `/v1` is appended unless the URL ends in that
    path or has a version. Raises ValueError for an unusable URL.
    """
    parts = urlsplit(url)
    if parts.scheme not in {"http", "https"} or not parts.hostname:
        raise ValueError(f"{url!r} is not a URL that begins with http:// or https://")
    if re.search(r"\s", url):
        raise ValueError(f"{url!r} contains a space")
    if parts.username or parts.password or parts.query or parts.fragment:
        raise ValueError("the URL must not contain credentials, a query or a fragment")
    given = _OLLAMA.sub("", parts.path.rstrip("/"))
    if parts.port == _OLLAMA_PORT:  # raises ValueError when it is no number
        given = given.removesuffix("/api")
    path = _ENDPOINT.sub("", given)
    is_whole = path != given or _VERSION.search(path)
    return f"{parts.scheme}://{parts.netloc}{path if is_whole else f'{path}/v1'}"


def bare_key(text: str) -> str:
    """Extract an API key from a file's text, ignoring `Bearer`, `NAME=` and quotes.

    Raises ValueError, which omits the key, if the key cannot be sent to a server.
    """
    key = _BEFORE_KEY.sub("", text).strip().strip("\"'“”„")
    if not re.fullmatch(r"[!-~]*", key):
        raise ValueError("the file must hold one key, and nothing else")
    return key


def is_name(text: str) -> bool:
    """Whether this is a valid expert name."""
    return _NAME.fullmatch(text) is not None and text.lower() != AUTO


def is_domain(text: str) -> bool:
    return _DOMAIN.fullmatch(text) is not None


def _parse(entry: str) -> Expert:
    name, sign, rest = entry.partition("=")
    url, *items = (part.strip() for part in rest.split(";"))
    name = name.strip()
    if not sign or not is_name(name):
        raise _misfit(f"{entry!r} does not begin with a name and `=`")
    try:
        options = _options([item for item in items if item])
        return Expert.model_validate({"name": name, "base_url": tidy_url(url)} | options)
    except ValueError as error:
        raise _misfit(f"{name}: {_reason(error)}") from error


def _options(items: Sequence[str]) -> dict[str, object]:
    words = [item.lower() for item in items if "=" not in item]
    strange = next((word for word in words if not is_domain(word)), None)
    if strange is not None:
        raise ValueError(f"{strange!r} is not a valid domain: use letters, digits, `_` and `-`")
    options: dict[str, object] = {}
    for key, _, value in (item.partition("=") for item in items if "=" in item):
        name = key.strip().lower()
        if name not in _OPTIONS:
            raise ValueError(f"{key.strip()!r} is not among {', '.join(sorted(_OPTIONS))}")
        options[name] = value.strip()
    if "key_file" in options:
        options["key_file"] = Path(str(options["key_file"])).expanduser()
    domains = [word for word in words if word not in {"vision", "tools", *_NO_TOOLS}]
    return options | {
        "domains": tuple(dict.fromkeys(domains)) or (GENERAL,),
        "vision": "vision" in words,
        "tools": _NO_TOOLS.isdisjoint(words),
    }


def _reason(error: ValueError) -> str:
    first = getattr(error, "errors", list)()
    if first:
        return f"{'.'.join(map(str, first[0]['loc']))}: {first[0]['msg'].lower()}"
    return str(error)


def _misfit(reason: str) -> SetupFailed:
    return SetupFailed(
        f"MUSTER_EXPERTS is invalid: {reason}.",
        remedy="Write it as name=url;domain, for example coder=http://10.0.0.6:8080/v1;coder.",
    )


def mention(text: str) -> str | None:
    """The name in a leading @mention, even if no expert has it."""
    match = _MARK.match(text)
    return match[1].lower() if match else None


def without_mention(text: str) -> str:
    match = _MARK.match(text)
    return text[match.end() :] if match else text


def split_mark(text: str, experts: Sequence[Expert]) -> tuple[str | None, str]:
    """Split a leading @mention from a text.

    A mention of an unknown expert, domain or model stays part of the text.
    """
    match = _MARK.match(text)
    if match is None or not any(answers_to(expert, match[1]) for expert in experts):
        return None, text
    return match[1].lower(), text[match.end() :]


def answers_to(expert: Expert, mark: str) -> bool:
    """Whether a name, domain or model refers to this expert."""
    called = {expert.name, *expert.domains, expert.model or expert.name}
    return mark.lower() in {name.lower() for name in called}
