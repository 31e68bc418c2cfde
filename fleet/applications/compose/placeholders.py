"""The example values that a publisher expects its readers to replace. Pure."""

import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from fleet.applications.compose import known_images
from fleet.base.messages import Text
from fleet.cluster.jobs.variables import is_secret_name

_HOST = r"(example|your-?domain)\.\w+|[\w-]+\.tld"
_KINDS = {
    "path": r"/?(path[/_-]to|your[/_-]|some/path|wherever/|absolute[/_-](path|location)).*"
    r"|/[^<]*<.+>.*",
    "user": r"p?uid(:p?gid)?",
    "url": rf"https?://(localhost|127\.0\.0\.1|<[\w -]+>|([\w-]+\.)*({_HOST}))([:/][^@]*)?",
    "value": r"(please.?)?(change|replace).?(me|this|it)([\W_].*)?|(?-i:change[A-Z]\w*)|<[\w -]+>"
    r"|([\w-]+[.@])*(example\.(com|net|org)|your-?domain\.\w+|[\w-]+\.tld)",
}
_SECRET = re.compile(
    r"(my|super)?.?(password|secret)|admin|example|postgres|x{3,}|(your|some.random)[ _-].*"
    rf"|correct horse battery staple|change.*|{_KINDS['value']}",
    re.IGNORECASE,
)
# Other empty secrets, such as tokens, mostly switch a feature off.
_NEEDED = re.compile(r"(password|passwd|pass|secret_key)$", re.IGNORECASE)
_LONGEST = 200
_COMMENTED_URL = re.compile(
    r"""^[ \t]*#[ \t-]*["']?(\w+)(?:=|: +)["']?(https?://[^\s"']+)""", re.MULTILINE | re.ASCII
)
_OWN_ADDRESS = re.compile(r"((APP|BASE|EXTERNAL|PUBLIC|ROOT|SITE)_?)?(URL|DOMAIN|ORIGIN)")


class Setting(NamedTuple):
    """A value in an env `file`, or in the Compose file at `key`: a variable, `user` or `volumes`.

    `name` is its field's name, unless that is taken.
    """

    name: str
    key: str
    value: str
    file: str = ""


def kind_of(key: str, value: str) -> str:
    """One of `secret`, `path`, `user`, `url`, `plain` and `value`; empty for a real value."""
    if "$" in value or len(value) > _LONGEST:
        return ""
    if is_secret_name(key):
        is_secret = _SECRET.fullmatch(value) if value else _NEEDED.search(key)
        return "secret" if is_secret else ""
    kind = next((k for k, x in _KINDS.items() if re.fullmatch(x, value, re.IGNORECASE)), "")
    if kind == "path" and not re.search("/|path|location", value, re.IGNORECASE):
        return "value"
    if kind == "url" and any(key.endswith(x.plain_address or " ") for x in known_images.entries()):
        return "plain"
    return "" if kind == "user" and key != "user" else kind  # LDAP has an attribute `uid`


def suggestion(name: str, kind: str) -> str | None:
    folder = re.sub("_(path|location|dir)", "", name.lower())
    return {"path": f"./{folder}", "user": "1000:1000"}.get(kind)


def commented_addresses(text: str, images: str) -> Iterator[str]:
    """The variables in comments whose example is the application's own address, by their names.

    PAPERLESS_URL is one if Paperless is among the `images`; OIDC_URL is another server's.
    """
    for key, value in _COMMENTED_URL.findall(text):
        prefix, _, rest = key.partition("_")
        own = rest if prefix.lower() in re.split("[^a-z0-9]", images) else key
        if kind_of(key, value) == "url" and any(map(_OWN_ADDRESS.fullmatch, (key, own))):
            yield key


def written_in(scalars: Iterable[tuple[str, str]]) -> Iterator[Setting]:
    """The placeholders among the values of a Compose file."""
    for keys, text in scalars:
        if variable := re.search(r"/environment/(\w+)$", keys):
            if not text:  # such a name is a variable of Compose
                continue
            found = Setting(variable[1], variable[1], text)
        elif keys.endswith("/environment") and (pair := re.fullmatch(r"(\w+)=(.*)", text)):
            found = Setting(pair[1], pair[1], pair[2])
        elif re.search("/volumes(/source)?$", keys) and text.startswith("/"):
            path = posixpath.normpath(text.partition(":")[0])
            word = "_".join(re.findall("[A-Z0-9]+", posixpath.basename(path).upper()))
            found = Setting(re.sub("PATH_TO_|YOUR_", "", f"{word}_PATH"), "volumes", path)
        elif keys.endswith("/user"):
            found = Setting("UID_GID", "user", text)
        else:
            continue
        if found.name.isidentifier() and found.name.isascii() and kind_of(found.key, found.value):
            yield found


def fill(config: Mapping[str, Any], values: Mapping[Setting, str]) -> None:
    """Replace the Compose file's placeholders in Compose's output."""
    given = {(each.key, each.value): value for each, value in values.items() if not each.file}
    for holder, at, key, old in _places(config):
        new = given.get((key, old))
        if key == "volumes":  # an empty path would mount the application's whole folder
            new = re.sub("^~", "./home", new) if new else None
        if new is not None:
            holder[at] = new.replace("$", "$$")


def warnings(config: Mapping[str, Any], fields: Mapping[str, Setting]) -> Iterator[Text]:
    """One for each placeholder that a container would get. None shows a secret."""
    for _, _, key, value in _places(config):
        if kind := kind_of(key, value):
            names = [name for name, each in fields.items() if each.value == value]
            name = next((x for x in names if fields[x].key == key), "")
            name = name or (names[0] if names and value else "")
            way = Text("compose-placeholder-edit")
            if name:
                examples = {"url": "'$MUSTER_URL'", "plain": "http://ADDRESS:PORT"}
                example = suggestion(name, kind) or examples.get(kind, "VALUE")
                option = f"--generate {name}" if kind == "secret" else f"--set {name}={example}"
                way = Text("compose-placeholder-set", name=name, option=option)
            shown = (name or key) if kind == "secret" else f"{key}: {value}"
            yield Text("compose-placeholder", kind=kind if value else "empty", what=shown, way=way)


def _places(config: Mapping[str, Any]) -> Iterator[tuple[dict[str, Any], str, str, str]]:
    """Each mapping and its key, with the `key` and the `value` of its setting."""
    for service in config["services"].values():
        variables = service.get("environment", {})
        yield from ((variables, k, k, value) for k, value in variables.items() if value is not None)
        if "user" in service:
            yield service, "user", "user", service["user"]
        for mount in service.get("volumes", ()):
            if mount["type"] == "bind":
                yield mount, "source", "volumes", posixpath.normpath(mount["source"])
