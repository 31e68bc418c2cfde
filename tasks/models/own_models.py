"""The models that the user added, and the choice of the model that this host serves."""

import math
from collections.abc import Mapping, Sequence
from pathlib import Path
from types import MappingProxyType

import yaml
from pydantic import ValidationError, field_validator

from clients.model_hub import Location, is_offline
from fleet.base.frozen import Frozen
from fleet.base.written import read_written, read_yaml, yaml_line
from fleet.home.settings import Settings
from fleet.home.state.formats import YAML_END, YAML_START
from fleet.home.state.reading import warn_if_empty
from fleet.models.choice import Choice, advise, choose, fits, read_host
from fleet.models.description import Model
from fleet.models.fit import gigabytes
from fleet.models.listing import own_path
from fleet.models.local_expert import ModelOffer, read_choice
from fleet.models.speed import Host, call_seconds
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed
from standalone.base.locks import exclusively
from tasks.base.cache import Progress
from tasks.base.file_download import beginning
from tasks.models.download_policy import why_not_automatic
from tasks.models.gguf_header import Header, read_header
from tasks.models.model_files import fetch, find_model, is_fetched, is_local, locate, read_catalogue

_NONE: Mapping[str, str] = MappingProxyType({})
_LOCK_SECONDS = 6 * 3600.0


class _Own(Frozen):
    models: tuple[Model, ...] = ()

    @field_validator("models", mode="before")
    @classmethod
    def _none_left(cls, value: object) -> object:
        """Accept an empty `models:` key, left after deleting the last model."""
        return () if value is None else value


def known_models(settings: Settings) -> tuple[Model, ...]:
    """Return catalogue and user models; user models override those of the same name.

    Raises SetupFailed if the user's file is invalid.
    """
    own = _read(own_path(settings.home))
    names = {model.name for model in own}
    return (*(m for m in read_catalogue().models if m.name not in names), *own)


def wanted(
    settings: Settings, host: Host | None = None, refused: Mapping[str, str] = _NONE
) -> Choice:
    """The model that this host should serve, and why. Raises InvalidRequest for an unknown name.

    `refused` has the reason for each model that could not be had. The next best replaces it; if
    only the stand-in is left, the first choice remains, so that it is retried.
    """
    models, host = known_models(settings), host or read_host()
    stand_in = find_model(read_catalogue().stand_in, models)
    first = _named(settings, models) or _automatic(settings, models, stand_in, host)
    if first.model.name not in refused:
        return first
    other = _automatic(settings, [m for m in models if m.name not in refused], stand_in, host)
    why = f"{first.model.title} is unavailable: {refused[first.model.name]} {other.why}"
    return first if other.model == stand_in else Choice(model=other.model, why=why)


def best_local(settings: Settings, models: Sequence[Model], host: Host) -> Choice:
    """The best of the models that need no download, or else the stand-in."""
    stand_in = find_model(read_catalogue().stand_in, known_models(settings))
    return choose([each for each in models if is_local(settings, each)], stand_in, host)


def _named(settings: Settings, models: Sequence[Model]) -> Choice | None:
    if settings.local_expert_model != "auto":
        model = find_model(settings.local_expert_model, models)
        return Choice(model=model, why=f"MUSTER_LOCAL_EXPERT_MODEL names {model.title}.")
    if name := read_choice(settings.home):
        model = find_model(name, models)
        return Choice(model=model, why=f"You chose {model.title}.")
    return None


def _automatic(settings: Settings, models: Sequence[Model], stand_in: Model, host: Host) -> Choice:
    choice = choose(models, stand_in, host)
    best = choice.model
    if best == stand_in or not (best.url or best.weights) or is_local(settings, best):
        return choice
    local = best_local(settings, models, host)
    # A newer default is no reason for another download.
    if local.model.plans or (is_offline(settings) and local.model != stand_in):
        return local
    if not (reason := why_not_automatic(settings)):
        return choice
    size = gigabytes(best.download_bytes)
    source = best.weights.repo if best.weights else best.url
    remedy = f"Copy {source} ({size}) into the folder that `models_folder` names."
    return Choice(
        model=stand_in,
        why=f"{best.title} can use tools, but is missing. {reason} {remedy} "
        f"Until then {stand_in.title} is served.",
    )


def offers(
    settings: Settings,
    host: Host | None = None,
    present: Model | None = None,
    refused: Mapping[str, str] = _NONE,
) -> tuple[ModelOffer, ...]:
    """All models to choose from. One is advised if it can be had and is better than `present`."""
    models, host = known_models(settings), host or read_host()
    reachable = [m for m in models if not is_offline(settings) or is_local(settings, m)]
    advised = present and advise([m for m in reachable if m.name not in refused], present, host)
    return tuple(
        ModelOffer(
            name=model.name,
            title=model.title,
            licence=model.licence,
            bytes=model.bytes,
            download_bytes=model.download_bytes,
            tools=model.tools,
            fetched=is_fetched(settings, model),
            fits=fits(model, host),
            seconds=math.ceil(call_seconds(model, host)) if model.tools and model.bytes else None,
            vision=bool(model.projector),
            role="vision" if model.only_sees else "expert",
            is_advised=model == advised,
        )
        for model in models
    )


def header_of(settings: Settings, model: Model, progress: Progress) -> Header:
    """Return a model's GGUF header, without downloading the whole of a remote file.

    Raises like `model_files.fetch`, and InvalidRequest if it is no GGUF file.
    """
    if model.url and not is_local(settings, model):
        return inspect(locate(settings, model.url, model.sha256), model.title)[0]
    return inspect(fetch(settings, model, progress), model.title)[0]


def inspect(source: Location | Path, name: str) -> tuple[Header, int]:
    """Return the file's GGUF header and its size."""
    if isinstance(source, Path):
        with source.open("rb") as file:
            return read_header(file.read, str(source)), source.stat().st_size
    with beginning(source, what=name) as (read, length):
        return read_header(read, source.url), length or 0


def remember(settings: Settings, model: Model) -> None:
    """Add a model to the owner's file, in place of one with the same name."""
    path = own_path(settings.home)
    with exclusively(path.with_suffix(".lock"), what=str(path), timeout=_LOCK_SECONDS):
        models = [*(m for m in _read(path) if m.name != model.name), model]
        rows = [m.model_dump(mode="json", exclude_defaults=True) for m in models]
        text = yaml.safe_dump({"models": rows}, sort_keys=False)
        atomic_write(path, f"{YAML_START}{text}{YAML_END}\n")


def _read(path: Path) -> Sequence[Model]:
    warn_if_empty(path)
    try:
        found = read_yaml(path, as_texts=True) or {}
        return _Own.model_validate({"models": found} if isinstance(found, list) else found).models
    except FileNotFoundError:
        return ()
    except ValidationError as error:
        first = error.errors(include_url=False)[0]
        line = yaml_line(read_written(path), first["loc"])
        field = ".".join(map(str, first["loc"])) or "the file"
        raise SetupFailed(
            f"{path} is invalid: line {line}: {field}: {first['msg']}.",
            remedy="Correct it (docs/reference/models.md), or delete it and add your models again.",
        ) from error
