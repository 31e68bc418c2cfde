"""The short list of tools that models and MCP clients get, as toolbox.yaml groups them. Pure.

It only translates: every call reaches the gate under the name that roles and the policy know.
"""

import json
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from agent_app.approvals.tool import Arguments, Tool, takes
from agent_app.approvals.validation import validate_arguments
from agent_app.errors import ToolRefused, UnknownTool
from agent_app.llm.experts import Expert
from agent_app.llm.tool_json import as_typed
from agent_app.llm.tool_list import FULL_LIST_CONTEXT, USE_TOOL, asked_for, in_grammar_order
from agent_app.records import ToolResult
from catalogue.plans import PLAN_TOOL
from fleet.base.frozen import Frozen
from standalone.base.errors import MusterError

Call = tuple[str, Arguments]
NOT_OFFERED = frozenset({"confirm_deletion"})
"""Tools that stand for the owner's own answer."""

_ACTION, _APPLICATION = "action", "application"
_ALWAYS_IN_FULL = ("reminders", "lists", "troubleshoot")
_IN_FULL = (*_ALWAYS_IN_FULL, "memory", PLAN_TOOL)
# The page fills this in, but a model has to pass it on.
_ALSO_ASKED = {
    "flow_deploy_expert": {"draft": {"type": "string", "description": "From draft_application."}}
}
# The gate checks these. They cost tokens, and llama.cpp's grammars reject some.
_LIMITS = frozenset(("minLength", "maxLength", "pattern", "minItems", "maxItems", "maxProperties"))


class Subject(Frozen):
    about: str = ""
    application: str = _APPLICATION
    actions: Mapping[str, str] = {}
    outline: str = ""

    def offered(self, argument: str) -> str:
        return _APPLICATION if argument == self.application else argument


@dataclass(frozen=True)
class Offer:
    """A tool of the short list, with the gate's tools behind it."""

    name: str
    description: str
    parameters: dict[str, Any]
    tools: tuple[Tool, ...]


@cache
def subjects() -> dict[str, Subject]:
    found = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())
    return {name: Subject(**each) for name, each in found.items()}


def in_full_for(expert: Expert | None) -> tuple[str, ...] | None:
    """The tools that a model calls directly, if it gets the others only in outline; else None."""
    if not (expert and expert.gets_outline):
        return None
    return _ALWAYS_IN_FULL if 0 < (expert.context or 0) < FULL_LIST_CONTEXT else _IN_FULL


class Toolbox:
    """The short list for these tools of the gate."""

    def __init__(self, tools: Iterable[Tool]) -> None:
        self._tools = {tool.name: tool for tool in tools}
        self.offers: dict[str, Offer] = {}
        for name, subject in subjects().items():
            if actions := self._actions(subject):
                self.offers[name] = _grouped(name, subject, actions)
            elif name in self._tools and not subject.actions:
                self.offers[name] = _single(self._tools[name])
        listed = {tool.name for offer in self.offers.values() for tool in offer.tools}
        unlisted = (self._tools[name] for name in sorted(self._tools.keys() - listed - NOT_OFFERED))
        self.others = {tool.name: _single(tool) for tool in unlisted if not tool.by_hand}

    def listing(self, in_full: Iterable[str] | None = None) -> list[Offer]:
        """The short list, and `use_tool`, which reaches the rest.

        If only some are wanted `in_full`, it outlines the others in far fewer tokens than schemas.
        It comes last, so that a new operation changes only the end of a cached prompt.
        """
        chosen = [self.offers[name] for name in in_full or self.offers if name in self.offers]
        rest = [
            each for each in (*self.offers.values(), *self.others.values()) if each not in chosen
        ]
        arguments = {
            "name": {"type": "string", "enum": sorted({each.name for each in rest})},
            "arguments": {"type": "object", "additionalProperties": True},
        }
        about = "Call another tool. Without `arguments`, describe it; without `name`, describe all."
        about += "".join(f"\n{self._outline(each)}" for each in rest if each.name in self.offers)
        behind = tuple(tool for each in rest for tool in each.tools)
        return [*chosen, Offer(USE_TOOL, about, takes(arguments), behind)] if rest else chosen

    def help(self, name: str, arguments: Arguments) -> ToolResult | None:
        """The answer to a `use_tool` that only asks for a description."""
        given = {key for key, value in arguments.items() if value is not None}
        if name != USE_TOOL or given - {"name"}:
            return None
        if offer := (self.offers | self.others).get(str(arguments.get("name"))):
            return ToolResult(ok=True, text=f"Not run; add `arguments`. {_definition(offer)}")
        lines = (f"{each.name}: {each.description}" for each in self.others.values())
        return ToolResult(ok=True, text="\n".join(lines))

    def resolve(self, name: str, arguments: Arguments) -> Call:
        """The gate's call for a model's. The gate's own names pass. Raises ToolRefused."""
        # An owner's operation may have a subject's name.
        is_own = name == USE_TOOL or _ACTION not in arguments
        name, given = _unwrapped(name, arguments)
        subject = subjects().get(name, Subject())
        if (actions := self._actions(subject)) and not (is_own and name in self._tools):
            if (tool := actions.get(str(given.get(_ACTION)))) is None:
                detail = f"Invalid call: action must be one of {', '.join(actions)}."
                raise ToolRefused(detail, remedy=f"Call it again: {_definition(self.offers[name])}")
            own = {subject.offered(key): key for key in tool.parameters.get("properties", ())}
            # Some models fill the other actions' arguments with nothing.
            kept = {k: v for k, v in given.items() if k != _ACTION and (k in own or v)}
            name, given = tool.name, {own.get(key, key): value for key, value in kept.items()}
        given = as_typed(given, self._tools[name].parameters if name in self._tools else {})
        if name == PLAN_TOOL and isinstance(given.get("steps"), list):
            given["steps"] = [*map(self._step, given["steps"])]
        return name, given

    def checked(self, name: str, arguments: Arguments) -> tuple[Tool, dict[str, Any]]:
        """Validate a resolved call. Raises UnknownTool, or ToolRefused with the offered schema."""
        if (tool := self._tools.get(name)) is None:
            names = ", ".join([*self.offers, USE_TOOL])
            raise UnknownTool(f"There is no tool {name[:80]!r}.", remedy=f"There are: {names}.")
        try:
            given = validate_arguments(tool, arguments)
        except ToolRefused as error:
            offer = next((o for o in self.offers.values() if tool in o.tools), _single(tool))
            raise ToolRefused(error.detail, remedy=f"Call it again: {_definition(offer)}") from None
        for step in given["steps"] if name == PLAN_TOOL else ():
            self.checked(step["tool"], step.get("arguments", {}))
        return tool, given

    @contextmanager
    def explaining(
        self, name: str, arguments: Arguments, clean: Callable[[MusterError], MusterError]
    ) -> Iterator[None]:
        """Reword the gate's refusal of an invalid call in the terms of the short list."""
        try:
            yield
        except ToolRefused, UnknownTool:
            try:
                self.checked(name, arguments)
            except MusterError as error:
                raise clean(error) from None
            raise

    def _actions(self, subject: Subject) -> dict[str, Tool]:
        return {
            key: self._tools[name] for key, name in subject.actions.items() if name in self._tools
        }

    def _outline(self, offer: Offer) -> str:
        """A tool's purpose and required arguments, on one line."""
        subject = subjects()[offer.name]
        if not (actions := self._actions(subject)):
            named = subject.outline or ", ".join(offer.parameters.get("required", ()))
            return f"{offer.name} [{named}]: {subject.about or offer.description}"
        shared = [key for key in offer.parameters["required"] if key != _ACTION]
        forms = []
        for action, tool in actions.items():
            required = map(subject.offered, tool.parameters.get("required", ()))
            own = ", ".join(key for key in required if key not in shared)
            forms.append(f"{action} [{own}]" if own else action)
        named = ", ".join([_ACTION, *shared])
        return f"{offer.name} [{named}]: {subject.about} Actions: {', '.join(forms)}."

    def _step(self, step: Any) -> Any:
        if not (isinstance(step, dict) and isinstance(step.get("arguments"), dict)):
            return step
        name, given = self.resolve(str(step.get("tool")), step["arguments"])
        return step | {"tool": name, "arguments": given}


def as_offered(
    tool: str, arguments: Arguments, in_full: Collection[str] | None = None
) -> dict[str, Any]:
    """A call of the gate as a model has to write it, given the tools that it gets `in_full`."""
    call = {"name": tool, "arguments": dict(arguments)}
    is_listed = tool in subjects() and not subjects()[tool].actions
    for name, subject in subjects().items():
        for action, behind in subject.actions.items():
            if behind == tool:
                renamed = {subject.offered(key): value for key, value in arguments.items()}
                renamed.pop(_ACTION, None)  # retry_run fills in its own
                call, is_listed = {"name": name, "arguments": {_ACTION: action, **renamed}}, True
    is_direct = is_listed and (in_full is None or call["name"] in in_full)
    return call if is_direct else {"name": USE_TOOL, "arguments": call}


def next_calls(result: ToolResult, in_full: Collection[str] | None = None) -> list[dict[str, Any]]:
    """The calls that a result suggests."""
    steps = result.data.get("next") or filter(None, [result.data.get("fix")])
    return [as_offered(step["tool"], step["arguments"], in_full) for step in steps]


def compact(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


def _unwrapped(name: str, arguments: Arguments) -> Call:
    """The call inside `use_tool`. Some models put its arguments beside the name."""
    if name != USE_TOOL:
        return name, arguments
    inner = arguments.get("arguments") or {}
    if not isinstance(inner, Mapping):
        raise ToolRefused("Invalid call: the arguments must be an object with named fields.")
    beside = {key: value for key, value in arguments.items() if key not in {"name", "arguments"}}
    return str(arguments.get("name")), {**beside, **inner}


def _definition(offer: Offer) -> str:
    return compact({key: getattr(offer, key) for key in ("name", "description", "parameters")})


def _single(tool: Tool) -> Offer:
    asked = asked_for(tool.parameters) | _ALSO_ASKED.get(tool.name, {})
    required = tool.parameters.get("required", ())
    schema = _without_limits(takes(in_grammar_order(asked, required), *required))
    return Offer(tool.name, " ".join(tool.description.split()), schema, (tool,))


def _without_limits(schema: Mapping[str, Any]) -> dict[str, Any]:
    made = {key: value for key, value in schema.items() if key not in _LIMITS}
    if "properties" in made:
        made["properties"] = {key: _without_limits(v) for key, v in made["properties"].items()}
    return made | ({"items": _without_limits(made["items"])} if "items" in made else {})


def _grouped(name: str, subject: Subject, actions: Mapping[str, Tool]) -> Offer:
    """One flat schema, because several providers reject `oneOf` at the top."""
    offers = {action: _single(tool) for action, tool in actions.items()}
    own, required = dict[str, dict[str, Any]](), dict[str, set[str]]()
    for action, offer in offers.items():
        own[action] = {subject.offered(k): v for k, v in offer.parameters["properties"].items()}
        required[action] = {*map(subject.offered, offer.parameters.get("required", ()))}
    merged = {
        key: _shared([each[key] for each in own.values() if key in each])
        for key in _merged_order([*each] for each in own.values())
    }
    always = sorted(set.intersection(*required.values()))
    properties, lines = in_grammar_order(merged, always), [subject.about]
    for action, offer in offers.items():
        keys = (key for key in properties if key in own[action])
        named = ", ".join(key if key in required[action] else f"{key}?" for key in keys)
        usage = f"{action} [{named}]" if named else action
        lines.append(f"{usage}: {offer.description}")
    schema = takes({_ACTION: {"type": "string", "enum": [*actions]}} | properties, _ACTION, *always)
    return Offer(name, "\n".join(lines), schema, tuple(actions.values()))


def _merged_order(orders: Iterable[list[str]]) -> list[str]:
    """All arguments, in each action's own order as far as possible. The longest action leads."""
    merged: list[str] = []
    for order in sorted(orders, key=len, reverse=True):
        for at, key in enumerate(order):
            if key not in merged:
                later = (merged.index(each) for each in order[at:] if each in merged)
                merged.insert(min(later, default=len(merged)), key)
    return merged


def _shared(schemas: list[dict[str, Any]]) -> dict[str, Any]:
    """What holds for an argument in all actions. A client would send a default to any action."""
    same = {k: v for k, v in schemas[0].items() if all(each.get(k) == v for each in schemas)}
    return {key: value for key, value in same.items() if key != "default"}
