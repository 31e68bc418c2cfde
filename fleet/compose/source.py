"""A Compose file as its owner gave it: its limits, its variables and the files beside it.

Only Compose decides what the file means. The look at its YAML here finds what to hand to Compose.
"""

import io
import posixpath
import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from itertools import accumulate
from pathlib import Path

import yaml
from dotenv.parser import parse_stream

from fleet.configuration import written
from fleet.configuration.job_variables import Variable, is_secret_name
from fleet.errors import InvalidRequest, MusterError
from fleet.messages import localized

# The files at or below a relative path, by their relative paths.
Folder = Callable[[str], Iterator[tuple[str, bytes]]]

ENV = ".env"
MAX_BYTES = 512 << 10
MAX_FILES = 100
_MAX_DEPTH = 40
_NODE_BYTES = 40
_NAME = r"[A-Za-z_][A-Za-z0-9_]*"
# The default is only looked at, since it can hold further variables.
_VARIABLE = re.compile(
    rf"\$(?:\$|({_NAME})|\{{({_NAME})(?=(?::?([-?+])((?:[^{{}}]|\{{[^{{}}]*\}}){{0,500}}))?))"
)
_USUAL = re.compile(r"(docker-)?compose\.ya?ml")
_TYPESET = re.compile(r"^(export )?\w+ *= *[“”„‘’‚]", re.MULTILINE)
_ESCAPES = str.maketrans({"\\": "\\\\", '"': '\\"', "$": "$$", "\n": "\\n", "\r": "\\r"})
# The folder of the host that parses means nothing on a machine of the cluster.
ENVIRONMENT = {"HOME": "./home", "PWD": "."}


def refusal(key: str, /, **values: object) -> MusterError:
    return localized(InvalidRequest, key, **values)


def is_inside(path: str, folder: str) -> bool:
    """Whether a relative path is `folder` or lies below it."""
    path, folder = posixpath.normpath(path), posixpath.normpath(folder)
    is_plain = path.isprintable() and not f"{path}/".startswith(("/", "../"))
    return is_plain and (folder == "." or f"{path}/".startswith(f"{folder}/"))


def on_disk(root: Path) -> Folder:
    """A folder of this host. Links that lead out of it are not followed."""

    def read(path: str) -> Iterator[tuple[str, bytes]]:
        with written.reading(start := root / path):
            for each in start.rglob("*") if start.is_dir() else [start]:
                if each.is_file() and each.resolve().is_relative_to(root.resolve()):
                    with each.open("rb") as file:
                        yield str(each.relative_to(root)), file.read(MAX_BYTES + 1)

    return read


def uploaded(files: Mapping[str, bytes]) -> Folder:
    """A browser sends a file without its folder, so its name alone matches too."""

    def read(path: str) -> Iterator[tuple[str, bytes]]:
        found = {posixpath.normpath(n): data for n, data in files.items() if is_inside(n, path)}
        name = posixpath.basename(path)
        yield from found.items() if found or name not in files else [(path, files[name])]

    return read


@dataclass
class Source:
    """`texts` gathers the other files that Compose parses. Methods raise InvalidRequest."""

    text: str
    folder: Folder
    file: str = "compose.yaml"
    texts: dict[str, str] = field(default_factory=dict)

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
        """The file, and the override file that Compose would merge into it."""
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

    @cached_property
    def variables(self) -> list[Variable]:
        """The form's fields. `config --variables` has no order, and misses those in `volumes`."""
        uses: dict[str, dict[str, str]] = {}
        for keys, value in self._scalars:
            for bare, braced, operator, word in _VARIABLE.findall(value):
                uses.setdefault(bare or braced, {}).setdefault(operator, word)
            if passed := re.search(rf"/environment/({_NAME})/?$", f"{keys}/{value}"):
                uses.setdefault(passed[1], {})
            if keys.endswith("/profiles"):
                uses.setdefault("COMPOSE_PROFILES", {})
        for line in parse_stream(io.StringIO(self.texts.get(ENV, ""))):
            if line.key and re.fullmatch(_NAME, line.key):
                uses[line.key] = {"-": line.value} if line.value else uses.get(line.key, {})
        return [
            Variable(
                name=name,
                description=use.get("?", ""),
                default="" if is_secret_name(name) else use.get("-", ""),
                is_required="?" in use,
                is_secret=is_secret_name(name),
                is_kept=is_secret_name(name) and bool(use.get("-")),
            )
            for name, use in uses.items()
            if name and name not in ENVIRONMENT
        ]

    def env_with(self, values: Mapping[str, str]) -> str:
        """`.env` with these values in place of its own. Later lines can refer to them."""
        given = [f'{name}="{value.translate(_ESCAPES)}"\n' for name, value in values.items()]
        lines = parse_stream(io.StringIO(self.texts.get(ENV, "")))
        return "".join([*given, *(x.original.string for x in lines if x.key not in values)])


def scalars(file: str, text: str) -> list[tuple[str, str]]:
    """Each value of a YAML text, after the keys that lead to it. Raises InvalidRequest. Pure."""
    try:
        _require_bounded(file, text)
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
        yield keys, node.value


def _require_bounded(file: str, text: str) -> None:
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
