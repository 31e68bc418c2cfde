"""The applications of a store: read from their files, and searched. Pure.

All that a store says is untrusted. Its prose leaves this module as plain text of a limited length.
"""

import hashlib
import json
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import yaml

from fleet.applications.compose.portable import label_of
from fleet.applications.compose.source import refusal, require_bounded
from fleet.base import written
from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES, fold
from fleet.base.plain_text import one_line, plain

Config = dict[str, Any]

_KEPT = ("services", "volumes", "networks", "configs", "secrets")
_LONGEST_NOTES = 3000
_TAG = "tag:yaml.org,2002:"


class Entry(Frozen):
    """`config` is the Compose file without the store's own keys. The mappings are by language.

    The first page is at `path` of the published `port`, which belongs to the service `main`.
    """

    name: str
    title: str
    version: str = ""
    category: str = ""
    taglines: Mapping[str, str] = {}
    descriptions: Mapping[str, str] = {}
    notes: Mapping[str, str] = {}
    icon: str = ""
    main: str = ""
    port: str = ""
    path: str = ""
    config: Config

    @property
    def digest(self) -> str:
        return hashlib.sha256(json.dumps(self.config, sort_keys=True).encode()).hexdigest()


class Card(Frozen):
    """An entry as a search shows it."""

    name: str
    title: str
    version: str
    category: str
    tagline: str
    description: str


class _Loader(written.yaml_loader()):  # type: ignore[misc]
    """Leaves `22:22`, `yes`, `022` and `1.10` as they are written, where YAML 1.1 would not."""

    yaml_implicit_resolvers: dict[str | None, Any] = {}  # noqa: RUF012 - PyYAML's interface


for _kind, _pattern in {
    "null": "~|null|Null|NULL|",
    "bool": "true|True|TRUE|false|False|FALSE",
    "int": "0|-?[1-9][0-9]{0,17}",
    "merge": "<<",
}.items():
    _Loader.add_implicit_resolver(_TAG + _kind, re.compile(rf"(?:{_pattern})\Z"), None)


def loaded(file: str, text: str) -> Config:
    """A Compose file with each service's variables and labels as mappings.

    Raises InvalidRequest.
    """
    require_bounded(file, text)
    try:
        # The round trip separates what aliases share, and refuses what JSON lacks.
        found = json.loads(json.dumps(yaml.load(text, _Loader)))  # noqa: S506 - a safe loader
        for service in found["services"].values():
            for key in service.keys() & {"environment", "labels"}:
                service[key] = _mapping(service[key])
    except yaml.MarkedYAMLError as error:
        cause = one_line(str(written.yaml_error(text, error)))
        raise refusal("store-undecodable", file=file, cause=cause) from None
    except yaml.YAMLError, ValueError, TypeError, LookupError, AttributeError:
        raise refusal("store-no-compose", file=file) from None
    return found


def _mapping(given: Any) -> dict[str, str | None]:
    if isinstance(given, list):
        pairs = (str(each).partition("=") for each in given)
        return {key: value if equals else None for key, equals, value in pairs}
    pairs = (given or {}).items()
    return {k: v if v is None or isinstance(v, str) else json.dumps(v) for k, v in pairs}


def entry_of(folder: str, data: bytes) -> Entry:
    """The application in `Apps/FOLDER/docker-compose.yml`. Raises InvalidRequest."""
    file = one_line(folder, 60)
    try:
        found = loaded(file, written.decoded(data))
    except written.UndecodableText as error:
        raise refusal("store-undecodable", file=file, cause=str(error)) from None
    about = _part(found, "x-casaos")
    if not (name := label_of(_word(found, "name")) or label_of(folder)):
        raise refusal("store-no-compose", file=file)
    config = {key: found[key] for key in _KEPT if found.get(key)}
    config["services"] = {
        service: {key: value for key, value in each.items() if not key.startswith("x-")}
        for service, each in found["services"].items()
    }
    path, notes = _word(about, "index", 200), _texts(_part(about, "tips"), "before_install")
    return Entry(
        name=name,
        title=one_line(_texts(about, "title").get("en", ""), 60) or name,
        version=re.sub(r"[^\w.+-]", "", _word(about, "version", 40)),
        category=_word(about, "category", 30),
        taglines={k: one_line(prose(x), 160) for k, x in _texts(about, "tagline").items()},
        descriptions={k: one_line(prose(x), 1500) for k, x in _texts(about, "description").items()},
        notes={language: prose(text) for language, text in notes.items()},
        icon=_word(about, "icon", 500),
        main=_word(about, "main"),
        port=_word(about, "port_map"),
        path=path if re.fullmatch(r"[/?][\w./?=&#-]+", path, re.ASCII) else "",
        config=config,
    )


def _part(holder: Config, key: str) -> Config:
    return found if isinstance(found := holder.get(key), dict) else {}


def _word(holder: Config, key: str, longest: int = 100) -> str:
    found = holder.get(key)
    return one_line(str(found), longest) if isinstance(found, str | int) else ""


def _texts(holder: Config, key: str) -> dict[str, str]:
    """A text in Muster's languages. Stores write `en_US`, `en_us` and `en_GB`."""
    given = sorted(_part(holder, key).items(), key=lambda each: each[0].lower() == "en_us")
    found = {locale[:2].lower(): x for locale, x in given if isinstance(x, str) and x.strip()}
    return {
        language: found[language][:_LONGEST_NOTES] for language in LANGUAGES if language in found
    }


def prose(markdown: str) -> str:
    """Markdown as plain text. A table's row becomes `Username: admin, Password: secret`."""
    text = re.sub(r"</?[A-Za-z][^<>]{0,200}>|\*\*|`+|(?m:^ *(#+|>) )", "", plain(markdown))
    text = re.sub(r"!?\[([^\[\]]{0,200})\]\(([^()\s]{0,300})\)", r"\1 (\2)", text)
    return re.sub(r"\n{3,}", "\n\n", "\n".join(_without_tables(text))).strip()[:_LONGEST_NOTES]


def _without_tables(text: str) -> Iterator[str]:
    head = list[str]()
    for line in map(str.strip, text.split("\n")):
        cells = [each.strip() for each in line.strip("|").split("|")]
        if not line.startswith("|"):
            head = []
            yield line
        elif not head:
            head = cells
        elif line.strip("|-: "):
            yield ", ".join(f"{name}: {x}" for name, x in zip(head, cells, strict=False) if x)


def card_of(entry: Entry, language: str) -> Card:
    return Card(
        **entry.model_dump(include={"name", "title", "version", "category"}),
        tagline=in_language(entry.taglines, language),
        description=in_language(entry.descriptions, language),
    )


def in_language(texts: Mapping[str, str], language: str) -> str:
    return texts.get(language) or texts.get("en", "")


def search(entries: Iterable[Entry], query: str) -> list[Entry]:
    """The entries that have every word, in any language. Names count most, descriptions least."""
    words = [re.sub(r"(?<=\w{3})s$", "", each) for each in re.findall(r"\w+", fold(query))[:10]]

    def weights(entry: Entry) -> list[int]:
        name = fold(f"{entry.name} {entry.title}")
        short = fold(" ".join([entry.category, *entry.taglines.values()]))
        long = [fold(each) for each in entry.descriptions.values()]
        return [
            (100 if word in name else 0)
            + (10 if re.search(rf"\b{word}", short) else 0)
            + min(max((len(re.findall(rf"\b{word}", each)) for each in long), default=0), 9)
            for word in words
        ]

    fitting = [(-sum(found), each) for each in entries if all(found := weights(each))]
    return [each for _, each in sorted(fitting, key=lambda x: (x[0], x[1].title.lower()))]


def named(entries: Iterable[Entry], said: str) -> Entry | None:
    """The entry with this name or else this title, however it is spaced or capitalised."""
    wanted = _squeezed(said)
    found = [x for x in entries if wanted and wanted in {_squeezed(x.name), _squeezed(x.title)}]
    return min(found, key=lambda x: (x.name != said, _squeezed(x.name) != wanted), default=None)


def by_folder(folders: Iterable[str], said: str) -> str | None:
    """Like `named`, for the folder of a file that could not be read."""
    return next((each for each in folders if _squeezed(each) == _squeezed(said) != ""), None)


def _squeezed(name: str) -> str:
    return label_of(name).replace("-", "")
