"""Add a GGUF file to the owner's models, by its name on the hub, its URL or its path."""

import re
from hashlib import sha256
from pathlib import Path
from urllib.parse import unquote, urlsplit

from clients import hub_gguf
from fleet.base.checksums import sha256_of
from fleet.home.settings import Settings
from fleet.models.description import NAME, Model, PinnedFile
from fleet.models.fit import gigabytes
from standalone.base.errors import InvalidRequest
from standalone.base.locks import exclusively
from tasks.base.cache import Progress, writing
from tasks.base.file_download import download_file
from tasks.models.model_files import locate
from tasks.models.own_models import inspect, remember

# At a model's maximum context, the KV cache could be larger than its weights.
_CONTEXT = 8192
# An estimate of what encoding a picture takes beside the projector's weights.
_PICTURE_MEMORY = 300_000_000


def add(
    settings: Settings,
    source: str,
    progress: Progress,
    *,
    name: str = "",
    digest: str = "",
    projector: str = "",
) -> Model:
    """Fetch a model, add it to the owner's models, and return it.

    Its requirements are read from the header before the download. `digest` is the expected SHA-256;
    by default the file's hash is recorded. `projector` is a URL or a path; a name on the hub brings
    its own. Raises InvalidRequest, DownloadFailed, HashMismatch, SetupFailed and the hub's errors.
    """
    origin, *others = _origins(settings, source.strip())
    others = _origins(settings, projector)[-1:] if projector else others
    file_name = Path(origin if isinstance(origin, Path) else unquote(urlsplit(origin).path)).name
    name = name or _name_from(file_name)
    if not re.fullmatch(NAME, name):
        raise InvalidRequest(
            f"{name!r} is not a valid name for a model.",
            remedy="Choose a name with --name, using lower-case letters, digits, `.` and `-`.",
        )
    where = origin if isinstance(origin, Path) else locate(settings, origin, digest or None)
    header, size = inspect(where, name)
    context = min(header.context, _CONTEXT)
    memory = header.memory(size, context)
    progress(f"{gigabytes(size)} to fetch; needs {gigabytes(memory)} of memory", None)
    encoder = _pin(settings, others[0], f"{name}'s projector", progress) if others else None
    file = _pin(settings, origin, name, progress, digest)
    model = Model(
        name=name,
        title=header.name or name,
        licence=header.licence,
        quant=hub_gguf.quant_of(file_name) if header.quant == "unknown" else header.quant,
        context=context,
        memory=memory + (encoder.size + _PICTURE_MEMORY if encoder else 0),
        reads=file.size - header.idle if header.idle else None,
        domains=("general",),
        tools=header.tools,
        projector=encoder,
        **file.model_dump(),
    )
    if model.only_sees:
        model = model.model_copy(update={"domains": ("pictures",)})
    remember(settings, model)
    return model


def _origins(settings: Settings, source: str) -> list[Path | str]:
    """The path or URL of the file that `source` names, then that of its projector."""
    if (path := Path(source).expanduser().absolute()).is_file():
        return [path]
    if source.startswith(("http://", "https://")) and not re.fullmatch(hub_gguf.HUB_NAME, source):
        return [source]
    if source.endswith(".gguf"):
        raise InvalidRequest(f"There is no file {path}.", remedy="Check the path.")
    return [each.url for each in hub_gguf.resolve(settings, source)]


def _pin(
    settings: Settings, origin: Path | str, what: str, progress: Progress, digest: str = ""
) -> PinnedFile:
    """Hash a local file, or download a remote one into the cache."""
    if isinstance(origin, Path):
        size = origin.stat().st_size
        return PinnedFile(sha256=digest or sha256_of(origin), size=size, file=origin)
    key = sha256(origin.encode()).hexdigest()[:16]
    incoming = settings.cache_dir / "models" / f"added-{key}.gguf"
    lock = exclusively(incoming.with_suffix(".lock"), what=f"The file of {what}", timeout=60)
    with writing(settings.cache_dir), lock:
        at = locate(settings, origin, digest or None)
        digest = download_file(at, incoming, progress, what=what, sha256=digest or at.sha256)
        size = incoming.replace(incoming.with_stem(digest)).stat().st_size
    return PinnedFile(sha256=digest, size=size, url=origin)


def _name_from(file_name: str) -> str:
    """A model's name, derived from its file's: `Qwen3-0.6B.Q4_K_M.gguf` becomes `qwen3-0.6b`."""
    stem = hub_gguf.QUANT.sub("", file_name.removesuffix(".gguf"))
    return re.sub(r"[^a-z0-9.-]+", "-", stem.lower()).strip("-.")[:63]
