"""The mounts in an application's volume whose files its backups leave out. Pure.

A mount goes by its source as the owner knows it: `./cache`, a volume's name, or `SERVICE:/PATH`
for an anonymous volume.
"""

import posixpath
import re
import shlex
import unicodedata
from collections.abc import Collection, Iterator
from typing import NamedTuple

from fleet.applications.compose import known_images, privileges
from fleet.applications.compose.application import Application
from fleet.applications.compose.privileges import Config, anonymous_name
from fleet.base.messages import Text, localized
from standalone.base.errors import InvalidRequest, MusterError
from standalone.base.remote_text import sanitize

CHOSEN = "x-muster-skip-backup"
"""The key of an application's config with the mounts that the owner has chosen besides labels."""
LABEL = "muster.skip_backup"
_GENERAL_NAMES = {
    "cache": r"caches?|transcodes?",
    "models": r"models",
    "recordings": r"recordings",
}


class _Use(NamedTuple):
    source: str
    service: str
    target: str
    is_in_volume: bool
    is_joined: bool
    is_writable: bool


def of(config: Config) -> tuple[str, ...]:
    """The mounts that are left out, by choice or by label."""
    return tuple(sorted({*chosen(config), *labelled(config)}))


def chosen(config: Config) -> tuple[str, ...]:
    return tuple(map(_plain, config.get(CHOSEN, ())))


def labelled(config: Config) -> set[str]:
    wanted = set(_labels(config))
    return {x.source for x in _uses(config) if x.is_in_volume and (x.service, x.target) in wanted}


def labelled_outside(config: Config) -> set[str]:
    """The mounts with the label that a variable or the file has put outside of the volume."""
    wanted, outside = set(_labels(config)), (x for x in _uses(config) if not x.is_in_volume)
    return {each.source for each in outside if (each.service, each.target) in wanted}


def folder_of(source: str) -> str:
    """Where a mount lies in the volume."""
    if source.startswith("."):
        return posixpath.normpath(f"files/{source}")
    service, _, target = source.partition(":")
    name = anonymous_name(service, target.replace("$", "$$")) if target else source
    return f"volumes/{name}"


def is_source(text: str) -> bool:
    """Whether a machine's text names a mount, and no path out of the volume."""
    is_formed = re.fullmatch(r"\.(/.+)?|\w[\w.-]*(:/.*)?", text) and text.isprintable()
    return bool(is_formed) and ".." not in text.split("/")


def shown(sources: Collection[str]) -> str:
    return ", ".join(sanitize(each, 200) for each in sorted(sources))


def possible(application: Application) -> list[str]:
    """The mounted folders of the volume."""
    found = {x.source for x in _uses(application.config) if x.is_in_volume}
    return sorted(filter(is_source, found - {f"./{each}" for each in application.files}))


def with_choices(application: Application, wanted: Collection[str]) -> Application:
    """`wanted` has sources, or paths in the containers. Raises InvalidRequest, also for a label."""
    config, known = application.config, possible(application)
    uses = list(_uses(config))
    for service, target in _labels(config):
        found = [x for x in uses if (x.service, x.target) == (service, target)]
        # A variable may put a mount on the machine, where the label keeps it out of the backup.
        if not found or any(
            x.is_joined or (x.is_in_volume and x.source not in known) for x in found
        ):
            raise _refusal("left-out-unknown", f"{service}:{target}", known=shown(known) or "-")
    sources = sorted({require_meant(each, config, known) for each in wanted if each})
    if sources:
        config = {**config, CHOSEN: [each.replace("$", "$$") for each in sources]}
    folders = {folder_of(each): each for each in of(config)}
    saved = {_plain(x.source) for x in privileges.mounts(config) if x.source.startswith(".")}
    for inner in sorted(saved - {*folders.values()}):
        if around := [x for at, x in folders.items() if folder_of(inner).startswith(f"{at}/")]:
            raise _refusal("left-out-holds-other", around[0], inner=sanitize(inner, 200))
    return application.model_copy(update={"config": config})


def suggestions(application: Application) -> dict[str, str]:
    """The mounts that look like a `cache`, `models` or `recordings`, and that could be left out.

    Not one that is also written under another name, since it holds other data too.
    """
    uses, found, mixed = list(_uses(application.config)), dict[str, str](), set[str]()
    images, known = known_images.of_services(application.services), possible(application)
    for use in (each for each in uses if each.source in known):
        if kind := _kind(use, images.get(use.service)):
            found.setdefault(use.source, kind)
        elif use.is_writable:
            mixed.add(use.source)
    found = {source: kind for source, kind in found.items() if source not in mixed}
    others = {_plain(x.source) for x in privileges.mounts(application.config)} - {*found}
    return {
        source: kind
        for source, kind in sorted(found.items())
        if source not in _databases(application)
        if not any(each.startswith(f"{source}/") for each in others)
    }


def offered(application: Application) -> dict[str, str]:
    """For a form: the mounts that no label leaves out, each with its suggestion's kind, if any."""
    kinds, fixed = suggestions(application), labelled(application.config)
    return {each: kinds.get(each, "") for each in possible(application) if each not in fixed}


def warnings(application: Application) -> Iterator[Text]:
    """For a plan: what could be left out, and what should not be."""
    present = of(application.config)
    for source, kind in suggestions(application).items():
        if source not in present:
            name = sanitize(source, 200)
            yield Text("left-out-suggested", source=name, option=shlex.quote(name), kind=kind)
    for source in sorted({*present} & _databases(application)):
        yield Text("left-out-database", source=sanitize(source, 200))


def lines(fate: str, job: str, sources: Collection[str], **words: object) -> list[Text]:
    """What a change does to these mounts, if there are any. `fate` ends a message's key."""
    said = Text(f"left-out-{fate}", job=job, sources=shown(sources), count=len(sources), **words)
    return [said] if sources else []


def _kind(use: _Use, image: known_images.KnownImage | None) -> str:
    for path, kind in image.no_backup.items() if image else ():
        if f"{use.target}/".startswith(f"{path}/"):
            return kind
    names = (posixpath.basename(each).lower() for each in (use.source, use.target))
    last_words = [re.split("[-_. ]", each)[-1] for each in names]
    found = (k for k, x in _GENERAL_NAMES.items() for word in last_words if re.fullmatch(x, word))
    return next(found, "")


def _databases(application: Application) -> set[str]:
    images = known_images.of_services(application.services)
    services = {name for name, image in images.items() if image.database}
    return {each.source for each in _uses(application.config) if each.service in services}


def meant(typed: str, config: Config, known: Collection[str]) -> str:
    """The one `known` source that a source or a path in a container names; else empty."""
    text = _comparable(typed)
    by_source = {x for x in known if _comparable(x) == text}
    by_target = {x.source for x in _uses(config) if text in map(_comparable, _places(x))}
    if len(by_source) > 1:  # a volume and a folder with one name
        by_source &= {typed.rstrip("/")}
    found = by_source or by_target
    return min(found) if len(found) == 1 and found <= {*known} else ""


def require_meant(typed: str, config: Config, known: Collection[str]) -> str:
    """Like `meant`. Raises InvalidRequest."""
    if not (source := meant(typed, config, known)):
        raise _refusal("left-out-unknown", typed, known=shown(known) or "-")
    return source


def _places(use: _Use) -> tuple[str, str]:
    return use.target, f"{use.service}:{use.target}"


def _comparable(path: str) -> str:
    """A Mac writes an umlaut as two characters."""
    return unicodedata.normalize("NFC", posixpath.normpath(path)) if path else ""


def _labels(config: Config) -> Iterator[tuple[str, str]]:
    """Each service and path in it. Commas and line ends part the paths, which begin with `/`."""
    for name, service in config["services"].items():
        text = _plain(service.get("labels", {}).get(LABEL, ""))
        paths = (each.strip() for each in re.split(r",\s*(?=/|$)|\n", text))
        yield from ((name, _comparable(each)) for each in paths if each)


def _uses(config: Config) -> Iterator[_Use]:
    for each in (x for x in privileges.mounts(config) if x.target):
        is_in_volume = each.is_backed_up and not each.is_joined
        target = _comparable(_plain(each.target))
        flags = is_in_volume, each.is_joined, each.is_writable
        yield _Use(_plain(each.source), each.service, target, *flags)


def _plain(text: str) -> str:
    return text.replace("$$", "$")


def _refusal(key: str, source: str, **words: str) -> MusterError:
    return localized(InvalidRequest, key, source=sanitize(source, 200), **words)
