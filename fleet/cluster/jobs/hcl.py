"""Just enough HCL to find attributes, blocks and function calls, and to write values. Pure.

Nomad does the real parsing, so nothing here rejects a text.
"""

import json
import re
from collections.abc import Collection, Iterator
from typing import NamedTuple

_CODE = re.compile(
    r'#[^\n]*|//[^\n]*|/\*.*?(?:\*/|\Z)|<<-?(?P<marker>[^\W\d][\w-]*)\n|["{}]', re.DOTALL
)
_INTERPOLATION = r"\$\$\{|%%\{|[$%]\{"
_STRING = re.compile(rf'\\.|{_INTERPOLATION}|"', re.DOTALL)
# Beyond HCL's names, an application's variables can be like `2fa.TZ`.
_ITEM = re.compile(r"\s*(?P<name>\w[\w-]*\.[\w.-]+(?= = )|[^\W\d][\w-]*)[ \t]*(?P<equals>=)?")
_BRACKET_OR_NEWLINE = re.compile(r"[][(){}\n]")
_ESCAPED = re.compile(r'[\x00-\x1f\x7f"\\$%\ufeff]')


class Item(NamedTuple):
    """An attribute with its expression, or a block with its first label and its body."""

    name: str
    label: str | None
    text: str


class Call(NamedTuple):
    """A function call: the offsets of its name and of its two parentheses."""

    function: str
    start: int
    opening: int
    closing: int


def mask(text: str) -> str:
    """Blank out comments and the literal parts of strings and heredocs. Offsets stay the same."""
    parts, inside, at = list[str](), [_CODE], 0
    while found := inside[-1].search(text, at):
        token, is_code = found[0], inside[-1] is _CODE
        parts.append(text[at : found.start()] if is_code else " " * (found.start() - at))
        kept = ""
        if is_code and found["marker"]:
            ending = rf"^[ \t]*{re.escape(found['marker'])}[ \t]*$"
            inside.append(re.compile(f"{_INTERPOLATION}|{ending}", re.MULTILINE))
            kept = '"'
        elif token in {"{", "${", "%{"} or (is_code and token == '"'):  # noqa: S105
            inside.append(_STRING if token == '"' else _CODE)  # noqa: S105
            kept = token[-1]
        elif token == "}" or not (is_code or token.startswith(("\\", "$", "%"))):  # noqa: S105
            del inside[max(1, len(inside) - 1) :]
            kept = "}" if is_code else '"'
        parts.append(kept.rjust(len(token)))
        at = found.end()
    return "".join(parts) + (text[at:] if inside[-1] is _CODE else " " * (len(text) - at))


def items(text: str) -> Iterator[Item]:
    """Yield the attributes and blocks of a body. Raises ValueError with the first other line."""
    masked, at = mask(text), 0
    while found := _ITEM.match(masked, at):
        at = _end(masked, found.end(), "\n")
        end = found.end() + len(masked[found.end() : at].rstrip())
        if found["equals"]:
            yield Item(found["name"], None, text[found.end() : end].strip())
        elif (opening := masked.find("{", found.end(), end)) >= 0:
            label = text[found.end() : opening].strip().strip('"')
            yield Item(found["name"], label, text[opening + 1 : end - 1])
        else:
            at = found.start()
            break
    if rest := masked[at:].lstrip():
        line = text.count("\n", 0, len(text) - len(rest)) + 1
        raise ValueError(f"line {line} is neither `name = value` nor a block")


def calls(text: str, functions: Collection[str]) -> list[Call]:
    """Find the calls of these functions, in the order in which they begin."""
    masked = mask(text)
    found = re.finditer(rf"(?<![\w.-])({'|'.join(functions)})[ \t]*\(", masked)
    every = (Call(m[1], m.start(), m.end() - 1, _end(masked, m.end(), ")")) for m in found)
    return [call for call in every if masked[call.closing : call.closing + 1] == ")"]


def _end(masked: str, at: int, last: str) -> int:
    """The offset of the next `last` outside of brackets, or the end of the text."""
    depth = 0
    for found in _BRACKET_OR_NEWLINE.finditer(masked, at):
        if depth <= 0 and found[0] == last:
            return found.start()
        depth += (found[0] in "([{") - (found[0] in ")]}")
    return len(masked)


def literal(value: object) -> str:
    """Write a JSON value as an expression of one line. Strings are never interpolated."""
    if isinstance(value, str):
        return '"' + _ESCAPED.sub(lambda found: f"\\u{ord(found[0]):04x}", value) + '"'
    if isinstance(value, list):
        return f"[{', '.join(map(literal, value))}]"
    if isinstance(value, dict):
        return "{" + ", ".join(f"{literal(k)} = {literal(v)}" for k, v in value.items()) + "}"
    return json.dumps(value)
