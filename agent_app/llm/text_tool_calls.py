"""Parses tool calls that a server did not recognise and left in the model's text. Pure.

Each model family has its own format. Text that looks like a call is hidden from the user, and run
if it can be parsed.
"""

import ast
import json
import re
from collections.abc import Collection, Iterator, Mapping
from itertools import product
from typing import Any

from agent_app.llm.tool_json import read_arguments

# The tag before a call, in any family's spelling: <tool_call>, <|tool_calls_section_begin|>,
# <function=name>, <TOOLCALL>, <|START_ACTION|>, <|python_tag|>, and gpt-oss's <|channel|>, which
# begins a call here: thoughts and answer have lost theirs before.
_MARK = re.compile(
    r"<[^\s<>]*(?:tool[_▁]?call|function(?:_call|=)|start_action|action_start|python_tag|\|channel\|)"
    r"[^\s<>]*>|\[TOOL_CALLS\]",
    re.IGNORECASE,
)
_HALF_MARK = re.compile(r"<[^\s<>]{0,40}|\[(?:T[A-Z_]{0,9})?")
# What may stand before a call without a tag of its own.
_BEFORE_BARE = re.compile(r"(?:```\w*\s*|functools|<tools>\s*)?\[?\s*")
_LONGEST_BEFORE = 24
_BEFORE_JSON = re.compile(r"(?:```(?:json|jso|js|j)?|``?\Z)?\s*\[?\s*")
_LONGEST_OPENING = 200
_TAGGED = re.compile(
    r"(?:<function=|invoke name=\")([\w.-]+)\"?>(.*?)(?:</function>|</[^<>]*invoke>|\Z)", re.DOTALL
)
_PARAMETER = re.compile(
    r"parameter(?:=| name=\")([\w.-]+)[^<>]*>\s*(.*?)\s*</[^<>]*parameter>", re.DOTALL
)
_GLM = re.compile(r"<tool_call>\s*([\w.-]+)\s*(<arg_key>.*?)(?:</tool_call>|\Z)", re.DOTALL)
_GLM_PAIR = re.compile(
    r"<arg_key>\s*(.*?)\s*</arg_key>\s*<arg_value>\s*(.*?)\s*</arg_value>", re.DOTALL
)
# Mistral, DeepSeek, Kimi, gpt-oss (`to=`) and Gemma 4 (`call:`) put the name before the arguments.
_NAMED = re.compile(
    r"(?:\[TOOL_CALLS\]|<｜tool▁sep｜>|<｜tool▁call▁begin｜>|<\|tool_call_begin\|>|\bto=|\bcall:)\s*"
    r"(?:functions\.)?([\w.-]+)(?::\d+)?(?:\[CALL_ID\]\w+)?"
    r"(?:\s*(?:\[ARGS\]|<[|｜][^<>]*[|｜]>|```json|commentary|json))*\s*(?=\{)"
)
_GEMMA_QUOTE = '<|"|>'
_BARE_KEY = re.compile(r"([{,]\s*)([A-Za-z_]\w*)\s*:")
_HERMES = re.compile(r"<tool_call>(.*?)(?:</tool_call>|\Z)", re.DOTALL)
_NAME_KEYS = ("name", "tool_name", "tool", "function")
_ARGUMENT_KEYS = ("arguments", "parameters", "args", "input")
# What tells a call that cannot be read from a sentence about such marks.
_BEGUN = re.compile(r"[{(]|</|<\|")
_OPENS = re.compile(r"[{\[]")
_PYTHON = re.compile(r"(\[\s*)?\b[A-Za-z_][\w.]*\(.*\)(?(1)\s*\])", re.DOTALL)

Call = dict[str, str]


class TextToolCalls:
    """Separates tool calls from text in a streamed answer. `names` are the offered tools."""

    def __init__(self, names: Collection[str]) -> None:
        self._names = names
        self._calls = tuple(f"{name}(" for name in names)
        self._openings = tuple(
            f'{{"{key}":"{name}","{then}"'
            for key, name, then in product(_NAME_KEYS, names, _ARGUMENT_KEYS)
        )
        self._before = ""
        self._is_call = False
        self.held = ""

    def take(self, piece: str) -> str:
        """Return the text that can be shown now; buffer a possible call or partial marker."""
        if not piece:
            return ""
        self.held += piece
        if self._is_call:
            return ""
        start = self._start()
        shown, self.held = self.held[:start], self.held[start:]
        self._before = (self._before + shown)[-1:] if shown else self._before
        return shown

    def end(self) -> tuple[list[Call], str]:
        """Parse the buffer: return its tool calls, or its text if it has none."""
        held, self.held = self.held, ""
        calls = calls_in(held, self._names)
        is_call = calls or (_is_marked(held) and _BEGUN.search(held))
        return calls, "" if is_call else held

    def _start(self) -> int:
        """The offset from which text must be buffered."""
        text = self.held
        if self._names and not self._before and self._may_be_bare(text.lstrip()):
            return 0
        for place, sign in enumerate(text):
            if sign not in "<[{`":
                continue
            quoted = (text[place - 1] if place else self._before) == "`"
            rest = text[place:]
            if not quoted and _MARK.match(rest):
                self._is_call = True
                return place
            if not quoted and _HALF_MARK.fullmatch(rest):
                return place
            if not quoted and self._may_be_json(rest):
                return place
        return len(text)

    def _may_be_json(self, text: str) -> bool:
        """Whether an unmarked JSON call starts here, or still may. Other JSON streams on."""
        begun = "".join(_BEFORE_JSON.sub("", text, count=1)[:_LONGEST_OPENING].split())
        self._is_call = begun.startswith(self._openings)
        return self._is_call or any(each.startswith(begun) for each in self._openings)

    def _may_be_bare(self, begun: str) -> bool:
        """Whether an answer starts, or may still start, with an unmarked JSON or Python call."""
        before = _BEFORE_BARE.match(begun)
        rest = begun[before.end() :] if before else begun
        self._is_call = rest.startswith(("{", *self._calls))
        is_half = any(call.startswith(rest) for call in self._calls)
        is_half = is_half or any(word.startswith(begun) for word in ("```", "functools"))
        return self._is_call or (is_half and len(begun) < _LONGEST_BEFORE + len(rest))


def calls_in(text: str, names: Collection[str] = ()) -> list[Call]:
    """Parse the tool calls in a model's text; return no calls if any is malformed.

    Unmarked JSON counts only if it calls one of `names`.
    """
    readers = (_tagged, _glm, _named, _hermes, _objects, _python)
    found = next((calls for read in readers if (calls := list(read(text)))), [])
    is_meant = _is_marked(text) or all(name in names for name, _ in found)
    if not is_meant or any(arguments is None for _, arguments in found):
        return []
    return [{"id": "", "name": name, "arguments": json.dumps(given)} for name, given in found]


def _is_marked(text: str) -> bool:
    return _MARK.search(text) is not None


Found = Iterator[tuple[str, "dict[str, Any] | None"]]


def _tagged(text: str) -> Found:
    for name, body in _TAGGED.findall(text):
        pairs = _PARAMETER.findall(body)
        yield name, _values(pairs) if pairs else read_arguments(body, cut=True)


def _glm(text: str) -> Found:
    for name, body in _GLM.findall(text):
        yield name, _values(_GLM_PAIR.findall(body))


def _named(text: str) -> Found:
    for hit in _NAMED.finditer(text):
        value = next(_json_in(_plain_json(text[hit.end() :])), None)
        yield hit[1], value if isinstance(value, dict) else None


def _hermes(text: str) -> Found:
    """Parse the Hermes format: one lenient JSON call in each pair of tags."""
    for written in _HERMES.findall(text):
        yield from _call(read_arguments(written, cut=True))


def _objects(text: str) -> Found:
    """Find JSON objects with a name and arguments anywhere in the text."""
    for value in _json_in(text):
        for each in value if isinstance(value, list) else [value]:
            yield from _call(each)


def _call(value: Any) -> Found:
    if not isinstance(value, Mapping):
        return
    function = value.get("function")
    call: Mapping[str, Any] = function if isinstance(function, Mapping) else value
    name = next((call[key] for key in _NAME_KEYS if isinstance(call.get(key), str)), "")
    if name:
        given = next((call[key] for key in _ARGUMENT_KEYS if key in call), {})
        given = read_arguments(given) if isinstance(given, str) else given
        yield name, dict(given) if isinstance(given, Mapping) else None


def _python(text: str) -> Found:
    """Parse Python-style calls: `[reboot(machine="lab-1")]`, or one without brackets."""
    hit = _PYTHON.search(text)
    if hit is None:
        return
    try:
        written = ast.parse(hit[0], mode="eval").body
        for call in written.elts if isinstance(written, ast.List) else [written]:
            if isinstance(call, ast.Call):
                given = {str(each.arg): ast.literal_eval(each.value) for each in call.keywords}
                yield ast.unparse(call.func), None if call.args else given
    except SyntaxError, ValueError, MemoryError, RecursionError:
        return


def _plain_json(text: str) -> str:
    """Convert Gemma's arguments, with unquoted keys and a special quote token, to JSON."""
    if _GEMMA_QUOTE not in text:
        return text
    parts = text.split(_GEMMA_QUOTE)
    parts[::2] = [_BARE_KEY.sub(r'\1"\2":', part) for part in parts[::2]]
    parts[1::2] = [json.dumps(part) for part in parts[1::2]]
    return "".join(parts)


def _json_in(text: str) -> Iterator[Any]:
    """Find the top-level JSON objects and lists in a text."""
    decoder, place = json.JSONDecoder(), 0
    while hit := _OPENS.search(text, place):
        try:
            value, place = decoder.raw_decode(text, hit.start())
            yield value
        except ValueError, RecursionError:
            place = hit.end()


def _values(pairs: list[tuple[str, str]]) -> dict[str, Any]:
    """Parse tagged arguments as JSON if possible, else as strings."""
    made: dict[str, Any] = {}
    for name, written in pairs:
        try:
            made[name] = json.loads(written)
        except ValueError, RecursionError:
            made[name] = written
    return made
