"""Replace a store's published passwords by variables, where the application still works. Pure.

A password is replaced in all its places or in none. It stays if a service may have it built in:
when only a database has it, only the database's client, or a script.
"""

import json
import re
import secrets
from collections.abc import Iterable, Iterator
from itertools import count
from typing import Any, NamedTuple

from fleet.applications.compose import image_names, known_images
from fleet.applications.store.entries import Config
from fleet.cluster.jobs.variables import is_secret_name

USUAL = "casaos"
"""The password of most applications in CasaOS's store."""

_BACKENDS = re.compile(
    "postgres|pgvect|paradedb|mysql|mariadb|mongo|redis|valkey|elasticsearch|opensearch|minio"
    "|meilisearch|neo4j|weaviate|qdrant|sonic|rabbitmq|ragflow-infinity"
)
_PASSWORD = re.compile("(?i)(pass(word|wd)?|authcode)$")
_SIGNING = re.compile("(?i)(secret(_key)?|key_base|(app|aes|creds|encryption)_key)$")
# These open something else: another service, or an account on the internet.
_OF_OTHERS = re.compile(
    r"(?i)(^|_)(db|database|mongo\w*|mysql|maria\w*|postgres\w*|pg|redis|smtp|e?mail|imap|ldap"
    r"|oidc|oauth\w*|client|s3|aws|minio|\w*vpn|proxy|mqtt)_"
)
_IN_TEXT = re.compile(
    r"(?i)(?:://[^/\s:@]*:(?=[^/\s]+@)|(?<![\w-])(?:(?P<flag>[\w-]*(?:pass(?:word)?|authcode))=|"
    r"""(?P<option>--[\w-]*pass(?:word)?) |-a |auth |-p(?=\w))["']?)"""
    r"""(?P<value>(?<=:)[^/\s]+(?=@)|[^\s"';&]+)"""
)
_GENERATED = re.compile(r"\$\{(\w+):\?\}")
_MOST_PASSWORDS, _MOST_SERVICES = 200, 50
_SWITCH = re.compile("(?i)true|false|yes|no|on|off|[01]")


class Generated(NamedTuple):
    """A variable in place of the `published` value. People sign in with one that `is_password`."""

    name: str
    published: str
    is_password: bool

    def random(self) -> str:
        """Keys must keep their length and their encoding; hexadecimal digits fit all usual ones."""
        prefix = "base64:" if self.published.startswith("base64:") else ""
        body = (whole := self.published.removeprefix(prefix)).rstrip("=")
        if self.is_password or len(body) < 32:  # noqa: PLR2004 - the shortest key that is usual
            return secrets.token_hex(12 if self.is_password else 16)
        return prefix + secrets.token_hex(len(body))[: len(body)] + whole[len(body) :]


class _Place(NamedTuple):
    """`holder[at]` has the password in `span`. `field` is a variable's name, or `command`."""

    service: str
    field: str
    key: str
    holder: Any
    at: str | int
    span: tuple[int, int]


def replace(config: Config, deployed: Config | None) -> tuple[list[Generated], list[str]]:
    """Change `config`. Returns its new variables, and the names of those that keep a password.

    What the `deployed` file has decided stays, since its databases have those passwords.
    Raises ValueError for a file that is far larger than any in a store.
    """
    services, made, kept = config["services"], dict[str, Generated](), set[str]()
    _add_known(services)
    taken = set(re.findall(r"\$\{?(\w+)", json.dumps([config, deployed])))
    edits = list[tuple[_Place, str]]()
    if len(groups := _groups(services)) > _MOST_PASSWORDS or len(services) > _MOST_SERVICES:
        raise ValueError("each password is compared with every service")
    for (value, _), places in groups.items():
        earlier = [_earlier(deployed, each, services) for each in places]
        names = [found[1] if (found := _GENERATED.search(x)) else "" for x in earlier]
        if not any(names) and (any(earlier) or not _is_free(value, places, config)):
            kept |= {x.key for x in places if value and _PASSWORD.search(x.key)}
            continue
        own = [x for x in places if _is_own(x, value, services) and not _SIGNING.search(x.key)]
        common = next(filter(None, names), "") or _new_name(own or places, taken)
        for place, name in zip(places, names, strict=True):
            edits.append((place, name or common))
            made.setdefault(name or common, Generated(name or common, value, bool(own)))
    for place, name in sorted(edits, key=lambda each: each[0].span, reverse=True):
        text, (start, end) = place.holder[place.at], place.span
        place.holder[place.at] = f"{text[:start]}${{{name}:?}}{text[end:]}"
    return list(made.values()), sorted(kept)


def _add_known(services: Config) -> None:
    """Without its signing key, an image uses one that everybody knows."""
    for name, known in known_images.of_services(services).items():
        for key in filter(_SIGNING.search, known.generated):
            services[name].setdefault("environment", {}).setdefault(key, "")


def _groups(services: Config) -> dict[tuple[str, str], list[_Place]]:
    """The places of each value. Empty values belong together only if their names are the same."""
    found = dict[tuple[str, str], list[_Place]]()
    for name, service in services.items():
        for place in _places(name, service):
            value = place.holder[place.at][slice(*place.span)].strip("\"'")
            if not ("$" in value or _SWITCH.fullmatch(value)):
                found.setdefault((value, "" if value else place.key), []).append(place)
    return found


def _places(name: str, service: Config) -> Iterator[_Place]:
    for field, holder, at, before in _strings(service):
        text = holder[at]
        is_variable = holder is service.get("environment") and "://" not in text
        if is_variable and (is_secret_name(field) or field.endswith(("_AUTH", "_KEYS"))):
            yield _Place(name, field, field, holder, at, (0, len(text)))
            continue
        for found in _IN_TEXT.finditer(before + text):
            start, end = (each - len(before) for each in found.span("value"))
            if start >= 0:
                key = (found["flag"] or found["option"] or "").lstrip("-")
                yield _Place(name, field, key, holder, at, (start, end))


def _strings(service: Config) -> Iterator[tuple[str, Any, str | int, str]]:
    """Each text that can hold a password: its field, its place, and the argument before it."""
    variables = service.get("environment", {})
    yield from ((key, variables, key, "") for key, x in variables.items() if x is not None)
    check = service.get("healthcheck") or {}
    for holder, field in ((service, "command"), (service, "entrypoint"), (check, "test")):
        if isinstance(words := holder.get(field), str):
            yield field, holder, field, ""
        elif isinstance(words, list):
            for at, word in enumerate(words):
                if isinstance(word, str):
                    yield field, words, at, f"{words[at - 1]} " if at else ""


def _earlier(deployed: Config | None, place: _Place, services: Config) -> str:
    """What the deployed file has in this place.

    A new variable continues the generated one that it has replaced: one of its name in a service
    that is gone, or else the only password that its own service has lost.
    """
    before = deployed["services"] if deployed else {}
    own = list(_strings(before.get(place.service, {})))
    if found := [holder[at] for field, holder, at, _ in own if field == place.field]:
        return " ".join(found)
    gone = (each for name, each in before.items() if name not in services)
    moved = {x[at] for each in gone for field, x, at, _ in _strings(each) if field == place.field}
    old, new = (x.get(place.service, {}).get("environment", {}) for x in (before, services))
    lost, come = _passwords_in(old.keys() - new.keys()), _passwords_in(new.keys() - old.keys())
    found = moved or {old[key] for key in lost if come == [place.field]}
    return min(found) if len(found) == 1 and _GENERATED.fullmatch(min(found) or "") else ""


def _passwords_in(keys: Iterable[str]) -> list[str]:
    return [each for each in keys if _PASSWORD.search(each)]


def _is_free(value: str, places: list[_Place], config: Config) -> bool:
    """Whether everything that needs this password gets it from these places."""
    services = config["services"]
    images = {name: _image(each) for name, each in services.items()}
    holders = {each.service for each in places}
    clients = {name for name in holders if not serves_others(name, services)}
    if not clients or (value and _is_scripted(value, places, config)):
        return False
    if value and len({images[name] for name in holders}) > 1:
        twins = {name for name in services if images[name] in map(images.get, clients)}
        has_server = holders != clients or not all(_OF_OTHERS.search(x.field) for x in places)
        return twins <= holders and has_server and any(each.key for each in places)
    return any(_is_own(each, value, services) for each in places)


def _is_own(place: _Place, value: str, services: Config) -> bool:
    """Whether the service sets this password for itself, rather than presenting it to another."""
    service, key = services[place.service], place.key
    if serves_others(place.service, services):
        return False
    if (known := known_images.find(str(service.get("image")))) and key in known.generated:
        return True
    if not key or (_OF_OTHERS.search(key) and not _BACKENDS.search(_image(service))):
        return False
    is_shared = any(
        (each.get("environment") or {}).get(key) == value
        for name, each in services.items()
        if serves_others(name, services)
    )
    is_password = value == USUAL or (value and _PASSWORD.search(key))
    return bool(_SIGNING.search(key) or (is_password and not is_shared))


def _is_scripted(value: str, places: list[_Place], config: Config) -> bool:
    """Whether a file or a command has the value in a place that is not understood."""
    word = re.compile(rf"(?<![\w/-]){re.escape(value)}(?![\w/-])")
    if word.search(json.dumps(config.get("configs"), ensure_ascii=False).replace("\\n", " ")):
        return True
    known, names, commands = {(id(x.holder), x.at) for x in places}, list[str](), list[str]()
    for service in config["services"].values():
        names.append(_image(service).rpartition("/")[2])
        for _, holder, at, _ in _strings(service):
            if (id(holder), at) not in known:
                (names if holder is service.get("environment") else commands).append(holder[at])
    # `pg_isready -U postgres` names the user, whose password is the same word.
    return value not in names and any(map(word.search, commands))


def serves_others(name: str, services: Config) -> bool:
    """Whether the service is a database or the like, for another service of the file."""
    backends = {each for each in services if _BACKENDS.search(_image(services[each]))}
    return name in backends and len(backends) < len(services)


def _image(service: Config) -> str:
    return image_names.repository(str(service.get("image")))


def _new_name(places: list[_Place], taken: set[str]) -> str:
    keys = (x.key for x in places if x.key == x.field and x.key.isidentifier() and x.key.isascii())
    first = next(filter(is_secret_name, keys), "PASSWORD")
    names = (f"APP{n}_{first}" if n > 1 else first for n in count(1))
    taken.add(name := next(each for each in names if each not in taken))
    return name


def in_notes(text: str, generated: list[Generated]) -> str:
    """Name the variable where the notes give a published password, but not a user of that name."""
    label = r"(?:passw|kennw|authcode|token)(?:(?!user|benutzer|name)[^\n]){0,40}?"
    for each in (each for each in generated if each.is_password and each.published):
        value = rf"(?<![\w@./{{-])(?-i:{re.escape(each.published)})(?![\w@/-]| / )"
        text = re.sub(rf"(?i)({label}){value}", rf"\1${{{each.name}}}", text)
        text = re.sub(rf"(\w / ){value}", rf"\1${{{each.name}}}", text)  # user / password
    return text
