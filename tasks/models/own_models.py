"""The models that the user added, and the choice of the model that this host serves."""

import re
from collections.abc import Mapping, Sequence
from hashlib import sha256
from pathlib import Path
from urllib.parse import unquote, urlsplit

import yaml
from pydantic import ValidationError, field_validator

from clients.model_hub import Location, is_offline
from fleet.cluster.model_fit import gigabytes
from fleet.cluster.model_list import own_path
from fleet.configuration.written import read_written, read_yaml, yaml_line
from fleet.errors import InvalidRequest, SetupFailed
from fleet.host.atomic_files import atomic_write
from fleet.host.checksums import sha256_of
from fleet.host.locks import exclusively
from fleet.local_expert import ModelOffer, read_choice
from fleet.models import Frozen
from fleet.settings import Settings
from tasks.cache import Progress, writing
from tasks.models.download_policy import why_not_automatic
from tasks.models.file_download import beginning, download_file
from tasks.models.gguf_header import Header, read_header
from tasks.models.model_choice import Choice, Host, choose, read_host
from tasks.models.model_files import (
    Model,
    fetch,
    find_model,
    is_fetched,
    is_local,
    locate,
    model_path,
    read_catalogue,
)

_QUANT = re.compile(r"(?:^|[-_.])((?:I?Q\d\w*|BF16|F16|F32))(?=[-_.]|$)", re.IGNORECASE)
# At a model's maximum context, the KV cache could be larger than its weights.
_CONTEXT = 8192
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


def wanted(settings: Settings, host: Host | None = None) -> Choice:
    """The model that this host should serve, and why. Raises InvalidRequest for an unknown name."""
    models = known_models(settings)
    if settings.local_expert_model != "auto":
        model = find_model(settings.local_expert_model, models)
        return Choice(model=model, why=f"MUSTER_LOCAL_EXPERT_MODEL names {model.title}.")
    if name := read_choice(settings.home):
        model = find_model(name, models)
        return Choice(model=model, why=f"You chose {model.title}.")
    stand_in = find_model(read_catalogue().stand_in, models)
    host = host or read_host()
    choice = choose(models, stand_in, host)
    best = choice.model
    if not best.url or is_local(settings, best):
        return choice
    local = choose([each for each in models if is_local(settings, each)], stand_in, host)
    # A newer default is no reason for another download.
    if local.model.plans or (is_offline(settings) and local.model != stand_in):
        return local
    if not (reason := why_not_automatic(settings)):
        return choice
    size = gigabytes(best.download_bytes)
    remedy = f"`./muster model use {best.name}` downloads it ({size})."
    if is_offline(settings):
        remedy = f"Copy {best.url} ({size}) into the folder that `models_folder` names."
    return Choice(
        model=stand_in,
        why=f"{best.title} can use tools, but is missing. {reason} {remedy} "
        f"Until then {stand_in.title} is served.",
    )


def offers(settings: Settings) -> tuple[ModelOffer, ...]:
    """All models to choose from."""
    return tuple(
        ModelOffer(
            name=model.name,
            title=model.title,
            licence=model.licence,
            bytes=model.bytes,
            tools=model.tools,
            fetched=is_fetched(settings, model),
        )
        for model in known_models(settings)
    )


def add(
    settings: Settings, source: str, progress: Progress, *, name: str = "", digest: str = ""
) -> Model:
    """Fetch a GGUF file from a URL or path, add it to the user's models, and return the model.

    Model requirements are read from the header before the download. `digest` is the expected
    SHA-256; by default the file's hash is recorded. Raises InvalidRequest for a non-GGUF file,
    DownloadFailed, HashMismatch, SetupFailed.
    """
    url = source if source.startswith(("http://", "https://")) else ""
    path = Path(source).expanduser().absolute()
    if not url and not path.is_file():
        raise InvalidRequest(
            f"{source} is neither a file nor an address that begins with https://.",
            remedy="Give the path or the address of a GGUF file.",
        )
    file_name = unquote(urlsplit(url).path.rpartition("/")[2]) if url else path.name
    name = name or _name_from(file_name)
    folder = settings.cache_dir / "models"
    incoming = folder / f"added-{sha256(source.encode()).hexdigest()[:16]}.gguf"
    lock = exclusively(incoming.with_suffix(".lock"), what=f"The file of {name}", timeout=60)
    remote = locate(settings, url, digest or None) if url else None
    header, size = _inspect(remote or path, name)
    memory = header.memory(size, _context(header))
    progress(f"{gigabytes(size)} to fetch; needs {gigabytes(memory)} of memory", None)
    with writing(settings.cache_dir), lock:
        if remote:
            digest = download_file(remote, incoming, progress, what=name, sha256=digest or None)
        file = incoming if url else path
        length = file.stat().st_size
        origin = {"url": url} if url else {"file": path}
        found = {"sha256": digest or sha256_of(file), "size": length, "memory": memory}
        found |= {"reads": length - header.idle} if header.idle else {}
        model = _describe(name, file_name, header, origin | found)
        if url:
            incoming.replace(model_path(settings, model))
    _remember(settings, model)
    return model


def header_of(settings: Settings, model: Model, progress: Progress) -> Header:
    """Return a model's GGUF header, without downloading the whole of a remote file.

    Raises like `model_files.fetch`, and InvalidRequest if it is no GGUF file.
    """
    if model.url and not is_local(settings, model):
        return _inspect(locate(settings, model.url, model.sha256), model.title)[0]
    return _inspect(fetch(settings, model, progress), model.title)[0]


def _inspect(source: Location | Path, name: str) -> tuple[Header, int]:
    """Return the file's GGUF header and its size."""
    if isinstance(source, Path):
        with source.open("rb") as file:
            return read_header(file.read, str(source)), source.stat().st_size
    with beginning(source, what=name) as (read, length):
        return read_header(read, source.url), length or 0


def _context(header: Header) -> int:
    return min(header.context, _CONTEXT)


def _describe(name: str, file_name: str, header: Header, known: Mapping[str, object]) -> Model:
    quant = _QUANT.search(file_name)
    guessed = quant[1].upper() if quant else "unknown"
    try:
        return Model.model_validate(
            {
                "name": name,
                "title": header.name or name,
                "licence": header.licence,
                "quant": guessed if header.quant == "unknown" else header.quant,
                "context": _context(header),
                "domains": ("general",),
                "tools": header.tools,
                **known,
            }
        )
    except ValidationError as error:
        raise InvalidRequest(
            f"{name!r} is not a valid name for a model.",
            remedy="Choose a name with --name, using lower-case letters, digits, `.` and `-`.",
        ) from error


def _remember(settings: Settings, model: Model) -> None:
    path = own_path(settings.home)
    with exclusively(path.with_suffix(".lock"), what=str(path), timeout=_LOCK_SECONDS):
        models = [*(m for m in _read(path) if m.name != model.name), model]
        rows = [m.model_dump(mode="json", exclude_defaults=True) for m in models]
        atomic_write(path, yaml.safe_dump({"models": rows}, sort_keys=False))


def _read(path: Path) -> Sequence[Model]:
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
            remedy="Correct it (docs/experts.md), or delete it and add your models again.",
        ) from error


def _name_from(file_name: str) -> str:
    """A model's name, derived from its file's: `Qwen3-0.6B.Q4_K_M.gguf` becomes `qwen3-0.6b`."""
    stem = _QUANT.sub("", file_name.removesuffix(".gguf"))
    return re.sub(r"[^a-z0-9.-]+", "-", stem.lower()).strip("-.")
