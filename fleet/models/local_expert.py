"""The status of the local model server: `llama-server`, run by `runtime/local_model/serve.py`.

The server writes its status to `<home>/expert.json`, and holds a lock while it runs. If the lock is
free, the status is stale, left by a crash. A second server for pictures has `vision.json`.
"""

import json
from collections.abc import Sequence
from datetime import datetime
from difflib import get_close_matches
from enum import StrEnum
from pathlib import Path
from typing import Literal

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.home.state.reading import read_or_warn, warn_if_damaged
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest

Role = Literal["expert", "vision"]
"""This host's servers: one for the chat, and one for a model that only describes pictures."""


class LocalExpertState(StrEnum):
    BUILDING = "building"
    FETCHING = "fetching"
    STARTING = "starting"
    SERVING = "serving"
    STANDBY = "standby"
    """A Nomad job serves the model on this host."""
    UNAVAILABLE = "unavailable"


class ModelOffer(Frozen):
    """A model that this host can serve. `bytes` is the size of its file.

    `fits` refers to the free memory, and `seconds` is the estimated wait for a warm turn.
    """

    name: str
    title: str
    licence: str
    bytes: int
    tools: bool
    fetched: bool
    download_bytes: int = 0
    fits: bool = True
    seconds: int | None = None
    vision: bool = False
    role: Role = "expert"
    is_advised: bool = False


class LocalExpertStatus(Frozen):
    """The local model server's state, entered at `since` (UTC).

    `percent` and `seconds_left` track a build or download; `reason` and `remedy` explain why the
    server is unavailable and what to do. Once it is serving, `url` is its base URL, without `/v1`,
    and `key` its bearer key, unique on this host. `context` (tokens), `domains` and `tools` (tool
    call support) describe the model, once known; `why` explains the choice of model and its
    weaknesses. `coming` names a better model that is downloading while the current one serves;
    `percent`, `seconds_left` and `download_bytes` then refer to that download. `offers` lists the
    available models. `sleeping` means that the idle model is unloaded; a request loads it again.
    """

    state: LocalExpertState
    model: str
    since: datetime
    percent: int | None = None
    seconds_left: int | None = None
    reason: str | None = None
    remedy: str | None = None
    url: str | None = None
    sleeping: bool = False
    context: int | None = None
    domains: tuple[str, ...] = ()
    tools: bool = False
    why: str | None = None
    download_bytes: int | None = None
    coming: str | None = None
    offers: tuple[ModelOffer, ...] = ()
    key: str | None = Field(default=None, repr=False, exclude=True)
    """The secret bearer key. Only `write_status` serialises it; `model_dump` omits it."""

    @property
    def is_served(self) -> bool:
        """Whether the model answers on this host, from this server or from a Nomad job."""
        return self.state in {LocalExpertState.SERVING, LocalExpertState.STANDBY}

    @property
    def advised(self) -> ModelOffer | None:
        """A model that would understand more than the chosen one, and that this host can run."""
        return next((offer for offer in self.offers if offer.is_advised), None)

    def __str__(self) -> str:
        """A short text such as `building 42 %` or `unavailable: no C++ compiler …`."""
        if self.coming is not None:
            share = "" if self.percent is None else f", {self.percent} % of it are here"
            return f"{self.state} until {self.coming} takes over{share}"
        if self.state is LocalExpertState.STANDBY:
            return f"{self.state} for a Nomad job"
        if self.sleeping:
            return f"{self.state} (unloaded until the next request)"
        if self.percent is not None:
            return f"{self.state} {self.percent} %"
        return f"{self.state}: {self.reason}" if self.reason else str(self.state)


def status_path(home: Path, role: Role = "expert") -> Path:
    return home / f"{role}.json"


def lock_path(home: Path) -> Path:
    """Return the path of the lock that the local model server holds while it runs."""
    return home / "locks" / "expert.lock"


def choice_path(home: Path, role: Role = "expert") -> Path:
    """Return the path of the owner's model choice; the file is absent if Muster chooses."""
    return home / f"{role}-model"


def read_choice(home: Path, role: Role = "expert") -> str | None:
    """The model that the user chose with `choose_model`, or None."""
    warn_if_damaged(home, choice_path(home, role))
    try:
        return choice_path(home, role).read_text("utf-8", "replace").strip() or None
    except FileNotFoundError:
        return None


def choose_model(home: Path, name: str, offers: Sequence[ModelOffer]) -> ModelOffer | None:
    """Select the model of the local server for its role; `auto` lets Muster choose.

    A running server notices within a second, and serves the old model until the new one is ready.
    Raises InvalidRequest for an unknown model name.
    """
    found = find_offer(name, offers)
    if found is None:
        choice_path(home, "vision").unlink(missing_ok=True)
    path = choice_path(home, found.role if found else "expert")
    path.parent.mkdir(parents=True, exist_ok=True)
    atomic_write(path, f"{found.name if found else ''}\n")
    return found


def find_offer(name: str, offers: Sequence[ModelOffer]) -> ModelOffer | None:
    """The model with this name or title; None for `auto`. Raises InvalidRequest. Pure."""
    wanted = name.strip().lower()
    plain = _plain(wanted)
    found = next((o for o in offers if plain in {_plain(o.name), _plain(o.title)}), None)
    if found is None and wanted != "auto":
        near = get_close_matches(wanted, [offer.name for offer in offers], n=1, cutoff=0.5)
        raise InvalidRequest(
            f"There is no model {name!r}.",
            remedy=f"Did you mean {near[0]}?" if near else "List all models: ./muster model list",
        )
    return found


def _plain(name: str) -> str:
    """Normalise a model name's case and punctuation: `Qwen3 0.6B` equals `qwen3-0.6b`."""
    return "".join(filter(str.isalnum, name.lower()))


def read_status(home: Path, role: Role = "expert") -> LocalExpertStatus | None:
    """Return the local model server's status, or None if it is not running for this home."""
    try:
        if not locks.is_held(lock_path(home)):
            return None
        return read_or_warn(home, status_path(home, role), LocalExpertStatus)
    except OSError:
        return None


def write_status(home: Path, status: LocalExpertStatus, role: Role = "expert") -> None:
    """Replace the status file atomically, with mode 0600."""
    path = status_path(home, role)
    path.parent.mkdir(parents=True, exist_ok=True)
    content = status.model_dump(mode="json") | {"key": status.key}
    atomic_write(path, json.dumps(content, indent=2) + "\n", 0o600)
