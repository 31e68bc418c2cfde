"""Read hand-edited text files, whatever their encoding and line endings.

Each file is normalised, or rejected with its name, the line and the cause.
"""

import codecs
import json
import re
import tomllib
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from standalone.base.errors import SetupFailed

if TYPE_CHECKING:
    import yaml

_LINE_ENDS = re.compile("\r\n|[\r\x85\u2028\u2029]")
# Web pages have such characters in their texts, and nobody sees them in an editor.
_INVISIBLE = dict.fromkeys(map(ord, "\u200b\u2060\ufeff\xad"))
_DOCUMENTS = (b"{\\rtf", b"PK\x03\x04", b"%PDF")
_PAGE = re.compile(r"\s*<(?:!doctype|html|\?xml)\b", re.IGNORECASE)
# What "surrogateescape" makes of a byte that is not UTF-8.
_FOREIGN = re.compile("[\udc80-\udcff]")
# Typographic quotes and blanks from word processors and web pages.
_TYPESET = str.maketrans("“”„‟″‘’‚‛′\xa0", '"' * 5 + "'" * 5 + " ")
# What stands before a value in YAML. A hard blank there would become part of a name or value.
_BEFORE_VALUE = re.compile(r"^[ \xa0]*(?:-[ \xa0]+)*(?:[\w.-]+:(?=[ \xa0]))?[ \xa0]*", re.MULTILINE)
# What a word processor makes of the hyphen before an entry of a list.
_DASHES = ("– ", "— ", "• ")
_NO_NUMBER = re.compile(r"0[0-9]+|[0-9]+(:[0-9]+)+|[0-9]{4}-[0-9][0-9]?-[0-9][0-9]?.*")
_IN_QUOTES = re.compile("[“”„‟]([^“”„‟]*)[“”„‟]|[‘’‚‛]([^‘’‚‛]*)[‘’‚‛]|«([^«»]*)»|»([^«»]*)«")


class UndecodableText(ValueError):
    """A parse error with its line (0 if unknown). It never quotes a value."""

    def __init__(self, cause: str, line: int = 0) -> None:
        super().__init__(cause)
        self.line = line

    def __str__(self) -> str:
        return f"line {self.line} {self.args[0]}" if self.line else f"it {self.args[0]}"


def as_unicode(data: bytes, errors: str = "replace") -> str:
    """Decode UTF-8, UTF-16 or UTF-32, which the first bytes tell apart. No code page is guessed."""
    return data.decode(json.detect_encoding(data), errors)


def decoded(data: bytes) -> str:
    """A file's text, with LF line endings. Pure.

    Raises UndecodableText for bytes of another encoding, unless their line is a comment.
    """
    if data.startswith(_DOCUMENTS):
        raise UndecodableText("is a document of a word processor; save it as plain text")
    try:
        text = _with_newlines(as_unicode(data, "surrogateescape"))
    except UnicodeDecodeError:
        raise UndecodableText("is cut off or damaged: its encoding is broken") from None
    for number, line in enumerate(text.split("\n"), 1):
        if _FOREIGN.search(line) and not line.lstrip(" \t").startswith("#"):
            cause = "has a character in another encoding; save the file as UTF-8"
            raise UndecodableText(cause, number)
    return _FOREIGN.sub("\ufffd", text)


def salvaged(data: bytes) -> str:
    """Like `decoded`, but with U+FFFD instead of an error, to find the secrets of a faulty file."""
    return _with_newlines(as_unicode(data))


def toml_value(text: str) -> dict[str, Any]:
    """Parse TOML, accepting typographic quotes and spaces. Raises TOMLDecodeError."""
    try:
        return tomllib.loads(text)
    except tomllib.TOMLDecodeError:
        with suppress(tomllib.TOMLDecodeError):
            return tomllib.loads(text.translate(_TYPESET))
        raise


@contextmanager
def reading(path: Path, *, may_be_missing: bool = False) -> Iterator[None]:
    """Turn errors in reading or parsing a file into SetupFailed with its name and the cause.

    With `may_be_missing`, FileNotFoundError is left to the caller.
    """
    try:
        yield
    except OSError as error:
        if may_be_missing and isinstance(error, FileNotFoundError):
            raise
        raise unreadable(path, error) from None
    except UndecodableText as error:
        raise SetupFailed(f"{path} cannot be read: {error}.", remedy="Correct the file.") from None


def read_written(path: Path) -> str:
    """A file's text. Raises FileNotFoundError, and SetupFailed with the cause."""
    with reading(path, may_be_missing=True):
        return decoded(path.read_bytes())


def require_no_mark(path: Path) -> None:
    """Raise SetupFailed for a byte order mark, which Ansible would read as part of the first
    line."""
    with reading(path), path.open("rb") as file:
        if file.read(3).startswith((codecs.BOM_UTF8, codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
            cause = "begins with a byte order mark; save the file as UTF-8 without one"
            raise UndecodableText(cause, 1)


def read_yaml(path: Path, *, as_texts: bool = False) -> Any:
    """Load a YAML file; with `as_texts`, numbers and words such as `no` stay strings.

    Raises FileNotFoundError, and SetupFailed with the line and the cause, but no values.
    """
    text = read_written(path)
    with reading(path):
        if line := repeated_name(yaml_node(text)):
            raise UndecodableText("repeats a name; only one of the two values would count", line)
        return yaml_value(text, as_texts=as_texts)


def unreadable(path: Path, error: OSError) -> SetupFailed:
    """The error for a file that this user may not read."""
    return SetupFailed(
        f"{path} cannot be read: {error.strerror}.", remedy="Correct its permissions."
    )


def yaml_value(text: str, *, as_texts: bool = False) -> Any:
    """Parse YAML, accepting typographic quotes as quotes. Raises UndecodableText.

    Numbers with a leading zero, times and dates stay strings: they are passwords or names, and YAML
    would read 0123 as 83.
    """
    import yaml  # noqa: PLC0415 - every command loads the settings, but few read YAML

    node = yaml_node(text)
    if node is None:
        return None
    for each in filter(is_plain, nodes(node)):
        inner = in_typographic_quotes(each.value)
        is_text = _NO_NUMBER.fullmatch(each.value) or (as_texts and not each.tag.endswith(":null"))
        if inner is not None or is_text:
            each.value, each.tag = inner or each.value, "tag:yaml.org,2002:str"
    try:
        return yaml.constructor.SafeConstructor().construct_document(node)
    except yaml.MarkedYAMLError as error:
        raise yaml_error(text, error) from None
    except ValueError:
        raise UndecodableText("has a date or a number that does not exist") from None


def yaml_node(text: str) -> "yaml.Node | None":
    """Parse YAML into nodes with line numbers; None if empty. Raises UndecodableText."""
    import yaml  # noqa: PLC0415

    if _PAGE.match(text):
        raise UndecodableText("is a web page; save its text alone")
    text = _BEFORE_VALUE.sub(lambda found: found[0].replace("\xa0", " "), text)
    try:
        root = yaml.compose(text, yaml_loader())
    except yaml.MarkedYAMLError as error:
        raise yaml_error(text, error) from None
    except yaml.reader.ReaderError as error:
        line = text.count("\n", 0, error.position) + 1 if isinstance(error.position, int) else 0
        raise UndecodableText("has a character that no text can contain", line) from None
    for each in nodes(root) if root else ():
        if is_plain(each) and each.value.startswith(_DASHES) and _begins_line(text, each):
            cause = "begins with the dash of a word processor; type a hyphen"
            raise UndecodableText(cause, line_of(each))
    return root


def _begins_line(text: str, node: "yaml.Node") -> bool:
    return not text.split("\n")[node.start_mark.line][: node.start_mark.column].strip()


def yaml_loader() -> "type[yaml.SafeLoader]":
    """libyaml's loader if available, as in Ansible; the pure Python one rejects trailing tabs."""
    import yaml  # noqa: PLC0415

    return getattr(yaml, "CSafeLoader", yaml.SafeLoader)


def yaml_error(text: str, error: "yaml.MarkedYAMLError") -> UndecodableText:
    """Describe a YAML error without quoting the text, which may contain secrets."""
    mark, said = error.problem_mark or error.context_mark, str(error.problem)
    # These are noticed only on a later line.
    if error.context_mark and re.search("simple key|quoted scalar", str(error.context)):
        mark = error.context_mark
    if mark is None:
        return UndecodableText("is not YAML")
    lines = text.split("\n")
    line = lines[mark.line] if mark.line < len(lines) else ""
    if "\t" in line[: len(line) - len(line.lstrip())]:
        cause = "is indented with a tab; use blanks"
    elif "mapping values" in said:
        cause = "has a second colon, or is indented too far; put text with a colon in quotes"
    elif "quoted scalar" in str(error.context):
        cause = "opens a quote that is never closed"
    elif "cannot start any token" in said:
        cause = "begins a value with a tab, @, ` or %; put the value in quotes"
    elif "another document" in said:
        cause = "begins a second document; join both, without the `---` between them"
    elif "constructor" in said:
        cause = "has a tag that only Ansible understands; write the value itself"
    elif "alias" in said:
        cause = "begins a value with *; put the value in quotes"
    else:
        cause = "is not YAML; write `name: value`, and indent what belongs together equally"
    return UndecodableText(cause, mark.line + 1)


def repeated_name(root: "yaml.Node | None", *, of_mappings: bool = False) -> int:
    """The line of a duplicate mapping key with a different value; 0 if there is none.

    With `of_mappings`, only keys whose values are mappings count.
    """
    import yaml  # noqa: PLC0415

    for each in nodes(root) if root else ():
        seen: dict[str, yaml.Node] = {}
        for name, value in each.value if isinstance(each, yaml.MappingNode) else ():
            if not isinstance(name, yaml.ScalarNode) or name.value == "<<":
                continue
            before = seen.setdefault(name.value, value)
            counts = isinstance(value, yaml.MappingNode) or not of_mappings
            if before is not value and counts and yaml.serialize(before) != yaml.serialize(value):
                return line_of(name)
    return 0


def non_breaking_space(text: str) -> int:
    """The first line with a non-breaking space where YAML needs a space; 0 if there is none."""
    for found in _BEFORE_VALUE.finditer(text):
        if "\xa0" in found[0] and text[found.end() : found.end() + 1] not in {"#", "\n", ""}:
            return text.count("\n", 0, found.end()) + 1
    return 0


def line_of(node: "yaml.Node") -> int:
    return node.start_mark.line + 1


def is_plain(node: "yaml.Node") -> bool:
    """Whether the node is an unquoted YAML scalar."""
    import yaml  # noqa: PLC0415

    return isinstance(node, yaml.ScalarNode) and not node.style


def nodes(node: "yaml.Node") -> "Iterator[yaml.Node]":
    """Yield a YAML node and each of its descendants once."""
    import yaml  # noqa: PLC0415

    waiting, seen = [node], set[int]()
    while waiting:
        each = waiting.pop()
        if id(each) in seen:  # an anchor may stand inside itself
            continue
        seen.add(id(each))
        yield each
        if isinstance(each, yaml.SequenceNode):
            waiting += each.value
        elif isinstance(each, yaml.MappingNode):
            waiting += [part for pair in each.value for part in pair]


def yaml_line(text: str, place: Sequence[str | int]) -> int:
    """The line of the value at a path of keys and indices, or of its nearest ancestor; 0 if
    unknown.
    """
    import yaml  # noqa: PLC0415

    node = yaml_node(text)
    for step in place:
        found: yaml.Node | None = None
        if isinstance(node, yaml.SequenceNode) and isinstance(step, int) and step < len(node.value):
            found = node.value[step]
        elif isinstance(node, yaml.MappingNode):
            found = next((value for key, value in node.value if key.value == step), None)
        if found is None:
            break
        node = found
    return line_of(node) if node else 0


def in_typographic_quotes(text: str) -> str | None:
    """The text inside typographic quotes; None unless they enclose the whole string."""
    found = _IN_QUOTES.fullmatch(text.strip())
    return None if found is None else next(part for part in found.groups() if part is not None)


def _with_newlines(text: str) -> str:
    return _LINE_ENDS.sub("\n", text.translate(_INVISIBLE))


def invisible(text: str) -> int:
    """The first line with an invisible character; 0 if there is none. Pure."""
    lines = enumerate(text.removeprefix("\ufeff").split("\n"), 1)
    return next((number for number, line in lines if line != line.translate(_INVISIBLE)), 0)
