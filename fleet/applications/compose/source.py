"""A Compose file as its owner gave it: its limits, its variables and the files beside it.

Only Compose decides what the file means. The look at its YAML here finds what to hand to Compose.
"""

import io
import posixpath
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from itertools import accumulate

import yaml
from dotenv.parser import parse_stream

from fleet.applications.compose import placeholders
from fleet.applications.compose.folders import MAX_BYTES, Folder, OnDisk, Uploaded, is_inside
from fleet.applications.compose.passwords import passwords
from fleet.applications.compose.placeholders import Setting, kind_of
from fleet.base import written
from fleet.base.messages import localized, translate
from fleet.cluster.jobs.variables import Variable, is_secret_name
from standalone.base.errors import InvalidRequest, MusterError

on_disk, uploaded = OnDisk, Uploaded

ENV = ".env"
MAX_FILES = 100
_MAX_PORTS = 12_000
_MAX_DEPTH = 40
_NODE_BYTES = 40
_NAME = r"[A-Za-z_][A-Za-z0-9_]*"
# The default is only looked at, since it can hold further variables.
_VARIABLE = re.compile(
    rf"\$(?:\$|({_NAME})|\{{({_NAME})(?=(?::?([-?+])((?:[^{{}}]|\{{[^{{}}]*\}}){{0,500}}))?))"
)
_REFERENCE = re.compile(rf"\$\$?({_NAME})|\$\$?\{{({_NAME})(?::?-([^{{}}]*)|[:?+][^{{}}]*)?\}}")
_USUAL = re.compile(r"(docker-)?compose\.ya?ml(\.txt)?", re.IGNORECASE)
_TYPESET = re.compile(r"^(export )?\w+ *= *[“”„‘’‚]", re.MULTILINE)
_ESCAPES = str.maketrans({"\\": "\\\\", '"': '\\"', "$": "$$", "\n": "\\n", "\r": "\\r"})
# The folder of the host that parses means nothing on a machine of the cluster.
ENVIRONMENT = {"HOME": "./home", "PWD": "."}
PROVIDED = ("MUSTER_URL", "MUSTER_HOST", "MUSTER_PROXY_RANGE")
"""The variables that have Muster's values, unless the owner sets them."""
_COMMENTED = re.compile(rf"^# ?({_NAME})=(\S+)$", re.MULTILINE)


def refusal(key: str, /, **values: object) -> MusterError:
    return localized(InvalidRequest, key, **values)


@dataclass
class Source:
    """`texts` gathers the other files that Compose parses. Methods raise InvalidRequest."""

    text: str
    folder: Folder
    file: str = "compose.yaml"
    texts: dict[str, str] = field(default_factory=dict)
    language: str = "en"

    def __post_init__(self) -> None:
        self.text = unfenced(self.text)

    def add(self, path: str) -> bool:
        """Read a file for Compose; return whether it is new and exists."""
        if path in {self.file, *self.texts} or not is_inside(path, "."):
            return False
        name, data = next(self.folder(path), ("", b""))
        if name == path:
            try:
                self.texts[path] = text = written.decoded(data)
            except written.UndecodableText as error:
                raise refusal("compose-unreadable", file=path, cause=error) from None
            if typeset := _TYPESET.search(text):
                line = text.count("\n", 0, typeset.start()) + 1
                raise refusal("compose-typeset", file=path, line=line)
            if max(len(data), sum(map(len, self.texts.values()))) > MAX_BYTES:
                raise refusal("compose-too-large", file=path, size=MAX_BYTES >> 10)
            if len(self.texts) > MAX_FILES:
                raise refusal("compose-too-many", count=MAX_FILES)
        return name == path

    @property
    def has_usual_name(self) -> bool:
        return bool(_USUAL.fullmatch(self.file))

    @cached_property
    def layers(self) -> list[str]:
        """The file, and those that Compose would merge into it."""
        self.add(ENV)
        listed = re.split("[:;]", self._entries(ENV).get("COMPOSE_FILE", ""))
        if self.file in (listed := [posixpath.normpath(each) for each in listed]):
            if absent := [x for x in dict.fromkeys(listed) if x != self.file and not self.add(x)]:
                raise refusal("compose-missing", file=absent[0])
            return listed
        names = [f"{a}compose.override.{b}" for a in ("", "docker-") for b in ("yml", "yaml")]
        override = next(filter(self.add, names), None) if self.has_usual_name else None
        return [self.file, override] if override else [self.file]

    @cached_property
    def _scalars(self) -> list[tuple[str, str]]:
        found, waiting = list[tuple[str, str]](), list(self.layers)
        for file in waiting:
            self.add(posixpath.join(base := posixpath.dirname(file), ENV))
            for keys, value in scalars(file, self.texts.get(file, self.text)):
                found.append((keys, value))
                path = posixpath.normpath(posixpath.join(base, value))
                if re.search(r"/(env|label)_file(/path)?$", keys):
                    self.add(path)
                elif re.search(r"^/include(/path)?$|/extends/file$", keys) and self.add(path):
                    waiting.append(path)
        return found

    def _entries(self, path: str) -> dict[str, str]:
        lines = parse_stream(io.StringIO(self.texts.get(path, "")))
        return {x.key: x.value or "" for x in lines if x.key and re.fullmatch(_NAME, x.key)}

    @property
    def env(self) -> dict[str, str]:
        """The values that are written in the env files, by their fields' names."""
        found = {path: self._entries(path) for path in {x.file for x in self.fields.values()}}
        return {n: found[x.file][x.key] for n, x in self.fields.items() if x.key in found[x.file]}

    @cached_property
    def name(self) -> str:
        """The project's name as it is written, before Compose drops some of its characters."""
        found = (pair for x in self.layers for pair in scalars(x, self.texts.get(x, self.text)))
        return dict(found).get("/name", "")

    @property
    def services(self) -> set[str]:
        return {keys.split("/")[2] for keys, _ in self._scalars if keys.startswith("/services/")}

    @cached_property
    def commented_addresses(self) -> list[str]:
        """The variables for the application's own address that stand only in comments."""
        images = " ".join(x.rpartition("/")[2] for k, x in self._scalars if k.endswith("/image"))
        passed = {posixpath.normpath(x) for keys, x in self._scalars if "/env_file" in keys}
        texts = [self.text, *(x for path, x in self.texts.items() if path != ENV or path in passed)]
        found = (key for text in texts for key in placeholders.commented_addresses(text, images))
        return list(dict.fromkeys(found))

    @property
    def is_empty(self) -> bool:
        return not (self.layers[1:] or re.sub("(?m)#.*|^---", "", self.text).strip())

    @property
    def env_files(self) -> list[str]:
        return [each for each in self.texts if not each.lower().endswith((".yaml", ".yml"))]

    @cached_property
    def _passwords(self) -> list[str]:
        found = list(passwords(self._scalars))
        return found + [x for f in self.env_files for x in passwords(self._entries(f).items())]

    @property
    def written_secrets(self) -> set[str]:
        """The secrets that stand in the files, also as defaults and in unused profiles."""
        return {m[3] or "" if (m := _REFERENCE.fullmatch(x)) else x for x in self._passwords} - {""}

    def shown_name(self, name: str) -> str:
        """A variable's name; or where it stands, if it is what follows a `$` in a password."""
        if not any(f"${name}" in each for each in self.written_secrets):
            return name
        in_files = (pair for path in self.env_files for pair in self._entries(path).items())
        holders = dict[str, None]()
        for keys, value in (*self._scalars, *in_files):
            if f"${name}" in value:
                key = keys.rpartition("/")[2]
                holders[value.partition("=")[0] if key == "environment" else key] = None
        named = ", ".join(each for each in holders if "$" not in each)
        return translate("compose-after-dollar", self.language, names=named) if named else "***"

    @cached_property
    def _uses(self) -> dict[str, dict[str, str]]:
        """Compose's variables, each with the words after its operators.

        `config --variables` has no order, and misses those in `volumes`.
        """
        uses: dict[str, dict[str, str]] = {}
        for keys, value in self._scalars:
            for bare, braced, operator, word in _VARIABLE.findall(value):
                uses.setdefault(bare or braced, {}).setdefault(operator, word)
            if passed := re.search(rf"/environment/({_NAME})/?$", f"{keys}/{value}"):
                uses.setdefault(passed[1], {})
            if keys.endswith("/profiles"):
                uses.setdefault("COMPOSE_PROFILES", {})
        for name, value in self._entries(ENV).items():
            uses[name] = {"-": value} if value else uses.get(name, {})
        for path in self.env_files:
            for bare, braced, operator, word in _VARIABLE.findall(self._references(path)):
                uses.setdefault(bare or braced, {operator: word})
        return {n: use for n, use in uses.items() if n and n not in {*ENVIRONMENT, "COMPOSE_FILE"}}

    def _references(self, path: str) -> str:
        """The values that only name a variable from elsewhere. Another `$` may be in a password."""
        entries = self._entries(path)
        found = ((key, _REFERENCE.fullmatch(value)) for key, value in entries.items())
        return " ".join(m[0] for k, m in found if m and m[2] and (m[2] == k or m[2] not in entries))

    @cached_property
    def _settings(self) -> dict[Setting, str]:
        """All that a field can set, with the field's name. Equal settings share a field."""
        names = {Setting(n, n, use.get("-", ""), ENV): n for n, use in self._uses.items()}
        others = list[Setting]()
        for path in self.env_files:
            entries = self._entries(path)
            examples = {k: v for k, v in _COMMENTED.findall(self.texts[path]) if kind_of(k, v)}
            for key, value in (examples | entries).items():
                is_variable = path == ENV and (key in entries or key in self._uses)
                if not (is_variable or "${" in value):
                    others.append(Setting(key, key, value, path))
        # Compose's own variables share none, so that setting one changes only what it always has.
        taken: dict[str, str | None] = dict.fromkeys(self._uses)
        for each in (*others, *placeholders.written_in(self._scalars)):
            choices = (f"{each.name}_{n}" if n > 1 else each.name for n in range(1, MAX_FILES))
            free = (x for x in choices if taken.setdefault(x, each.value) == each.value)
            if name := next(free, None):
                names[each] = name
        return names

    @cached_property
    def fields(self) -> dict[str, Setting]:
        return {name: each for each, name in self._settings.items()}

    def settings(self, values: Mapping[str, str]) -> dict[Setting, str]:
        """Where these fields' values go."""
        return {each: values[name] for each, name in self._settings.items() if name in values}

    @cached_property
    def variables(self) -> list[Variable]:
        """The form's fields."""
        secret = {m[1] or m[2] for m in map(_REFERENCE.fullmatch, self._passwords) if m}
        secret |= {v for keys, v in self._scalars if re.match("/secrets/.*/environment$", keys)}
        mounted = " ".join(value for keys, value in self._scalars if "/volumes" in keys)
        found, env, addresses = list[Variable](), self.env, self.commented_addresses
        for name, each in self.fields.items():
            use, kind = self._uses.get(name, {}), kind_of(each.key, each.value)
            is_secret = name in secret or is_secret_name(each.key)
            is_comment = each.file and name not in env and name not in self._uses
            is_suggested = not is_comment and (each.key in {"user", "volumes"} or name in mounted)
            suggested = placeholders.suggestion(name, kind) if is_suggested else None
            hint = "provided" if name in PROVIDED else kind if each.value else ""
            words = [use.get("?"), "" if each.file == ENV else each.file]
            words.append(hint and translate("compose-field", self.language, kind=hint))
            variable = Variable(
                name=name,
                description=" · ".join(filter(None, words)),
                default="" if is_secret or is_comment else each.value,
                value="$MUSTER_URL" if is_comment and name in addresses else suggested,
                is_required="?" in use and name not in PROVIDED,
                is_secret=is_secret,
                is_kept=is_secret and bool(each.value) and not kind,
            )
            found.append(variable)
        return found

    def require_few_ports(self, values: Mapping[str, str]) -> None:
        """Compose expands each range, and would reach the sandbox's limits only slowly."""
        known, count = {each.name: each.default for each in self.variables} | dict(values), 0
        for text in (value for keys, value in self._scalars if keys.endswith("/ports")):
            port = _REFERENCE.sub(lambda found: known.get(found[1] or found[2], ""), text)
            ends = re.search(r"(\d{1,5})-(\d{1,5})(/\w+)?$", port)
            count += 1 + (abs(int(ends[2]) - int(ends[1])) if ends else 0)
        if count > _MAX_PORTS:
            raise refusal("compose-too-many-ports", count=count, most=_MAX_PORTS)

    def env_with(self, values: Mapping[str, str], path: str = ENV) -> str:
        """An env file with its fields' values in place of its own. Later lines can use them."""
        values = {x.key: value for x, value in self.settings(values).items() if x.file == path}
        given = [f'{name}="{value.translate(_ESCAPES)}"\n' for name, value in values.items()]
        lines = parse_stream(io.StringIO(self.texts.get(path, "")))
        return "".join([*given, *(x.original.string for x in lines if x.key not in values)])


def unfenced(text: str) -> str:
    """The Compose file in a piece of Markdown. Its lines keep their numbers. Pure."""
    # Elsewhere, an indented fence is a part of a YAML value.
    indent = found[1] if (found := re.match(r"\n*( *)(```|~~~)", text)) else ""
    parts = re.split(rf"(?m)^(?:{indent})?(?:```|~~~).*", text)
    at = next((n for n, x in enumerate(parts) if re.search("(?m)^ *(services|include):", x)), None)
    if at is None:
        return "".join(parts)
    return "\n" * "".join(parts[:at]).count("\n") + parts[at]


def scalars(file: str, text: str) -> list[tuple[str, str]]:
    """Each value of a YAML text, after the keys that lead to it. Raises InvalidRequest. Pure."""
    try:
        require_bounded(file, text)
        if line := written.non_breaking_space(text):
            raise refusal("compose-typeset", file=file, line=line)
        return list(_walk(file, written.yaml_node(text), ""))
    except written.UndecodableText as error:
        raise refusal("compose-unreadable", file=file, cause=error) from None
    except RecursionError:
        raise refusal("compose-too-deep", file=file) from None


def _walk(file: str, node: yaml.Node | None, keys: str) -> Iterator[tuple[str, str]]:
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            yield from _walk(
                file, value, keys if key.value == "<<" else f"{keys}/{key.value}"[-200:]
            )
    elif isinstance(node, yaml.SequenceNode):
        for each in node.value:
            yield from _walk(file, each, keys)
    elif node:
        if written.is_plain(node) and written.in_typographic_quotes(node.value) is not None:
            raise refusal("compose-typeset", file=file, line=written.line_of(node))
        steps = (1 if each == "${" else -1 for each in re.findall(r"\$\{|\}", node.value))
        if max(accumulate(steps, initial=0)) > _MAX_DEPTH:
            raise refusal("compose-too-deep", file=file)
        outer, _, name = keys.rpartition("/")
        # `NAME: ""` means `NAME=`, whereas a bare `NAME:` takes the variable's value.
        is_blank = outer.endswith("/environment") and not (node.value or written.is_plain(node))
        yield (outer, f"{name}=") if is_blank and kind_of(name, "") else (keys, node.value)


def require_bounded(file: str, text: str) -> None:
    """Refuse a text that is too deep, or too large with its aliases expanded."""
    size, sizes, opened = len(text), dict[str | None, int](), list[tuple[str | None, int]]()
    if size > MAX_BYTES:
        raise refusal("compose-too-large", file=file, size=MAX_BYTES >> 10)
    try:
        for event in yaml.parse(text, written.yaml_loader()):
            if isinstance(event, yaml.CollectionStartEvent):
                opened.append((event.anchor, size))
            elif isinstance(event, yaml.CollectionEndEvent):
                anchor, before = opened.pop()
                sizes[anchor] = size - before
            elif isinstance(event, yaml.ScalarEvent):
                sizes[event.anchor] = len(event.value)
            if isinstance(event, yaml.ScalarEvent | yaml.AliasEvent):
                size += sizes.get(event.anchor, 0)
            size += _NODE_BYTES
            is_loop = isinstance(event, yaml.AliasEvent) and event.anchor in dict(opened)
            if is_loop or len(opened) > _MAX_DEPTH or size > 8 * MAX_BYTES:
                raise refusal("compose-too-deep", file=file)
    except yaml.YAMLError as error:  # `yaml_node` names other causes
        if "nesting" in str(error):
            raise refusal("compose-too-deep", file=file) from None
