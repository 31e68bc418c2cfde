"""The definition of a tool. Only `approvals.gate` calls its `run`."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from agent_app.approvals.titles import titles_of
from agent_app.records import Caller, Preview, ToolResult
from catalogue.operation import Risk
from fleet.base.messages import has_message, translate, word_list

Arguments = Mapping[str, Any]

MACHINE: dict[str, Any] = {"type": "string", "minLength": 1, "maxLength": 253}
"""The schema of a machine name argument."""
APPLICATION: dict[str, Any] = {"type": "string", "minLength": 1, "maxLength": 100}
THIS_MACHINE: dict[str, Any] = {
    "machine": MACHINE,
    "machine_id": {
        "type": "string",
        "maxLength": 63,
        "description": "Leave this out: it is filled in.",
    },
}
"""A machine's name and id, so that an approval never applies to a new machine of that name."""
FILLED_IN: dict[str, Any] = {
    "type": "array",
    "items": {"type": "string"},
    "description": "Leave this out: it is filled in.",
}
"""The schema of a list of names that `settle` adds."""


def takes(properties: Mapping[str, Any], *required: str) -> dict[str, Any]:
    """The JSON schema of a tool that takes these arguments and no others."""
    schema: dict[str, Any] = {
        "type": "object",
        "properties": {**properties},
        "additionalProperties": False,
    }
    return schema | ({"required": [*required]} if required else {})


def titled(title: str, *translated: str) -> Callable[[Arguments, str], str]:
    """A tool's title from a catalogue key; the call's arguments are the message's variables.

    Also accepts `str.format` templates, in the order of the message `titled-languages`.
    """
    if not translated and has_message(title):
        return lambda given, language: translate(title, language, **given)
    templates = dict(zip(word_list("titled-languages", "en"), (title, *translated), strict=False))
    return lambda given, language: templates.get(language, title).format_map(given)


@dataclass(frozen=True)
class Tool:
    """An action that the agent can perform.

    `parameters` is a JSON schema of type object (additionalProperties false); `risk` classifies
    valid arguments. `run` executes on the agent's event loop, must not block, and raises
    MusterError. `preview` shows what a call would do (a check-mode diff, a plan). `challenge`
    returns the machine name that must be typed to approve a destructive call. `titled` describes a
    call in a given language ("Install vlc on lab-1"); by default `agent_app/approvals/titles.py`
    supplies the title or derives one from the tool name. `settle` resolves arguments ("the last
    run" to a run id, a machine id to a name) before they are classified, shown and run, and raises
    MusterError for an invalid call (no such machine). `settle` must be idempotent, and its result
    must match the schema. `timeout` is in seconds; None means the `tool_timeout` setting.
    `idempotent` tools take effect once per `caller.approval`, however often they are run.
    `by_hand` tools always ask, and are neither offered to models and MCP clients nor run for them.
    No policy allows one that `always_asks` either, but a model may ask for it.
    A call that `is_harmless` needs no approval if it is an operator's own click. A `stoppable`
    call ends when its caller stops waiting; any other runs to its end. A `personal` tool
    handles only what people have stored: its result is not masked, and the audit log keeps none
    of its arguments.
    """

    name: str
    description: str
    parameters: dict[str, Any]
    run: Callable[[Arguments, Caller], Awaitable[ToolResult]]
    risk: Callable[[Arguments], Risk] = lambda _: Risk.READ
    preview: Callable[[Arguments], Awaitable[str | Preview]] | None = None
    challenge: Callable[[Arguments], str | None] = lambda _: None
    titled: Callable[[Arguments, str], str] | None = None
    settle: Callable[[Arguments], Awaitable[Arguments]] | None = None
    timeout: float | None = None
    idempotent: bool = False
    by_hand: bool = False
    always_asks: bool = False
    stoppable: bool = False
    personal: bool = False
    is_harmless: Callable[[Arguments], bool] = lambda _: False

    def title(self, arguments: Arguments, language: str = "en") -> str:
        """Describe a call with these arguments in one sentence in the given language."""
        return titles_of(self.name, self.titled, arguments)[language]


def tool(
    parameters: dict[str, Any] | None = None,
    risk: Risk | Callable[[Arguments], Risk] = Risk.READ,
    **fields: Any,
) -> Callable[[Callable[..., Awaitable[ToolResult]]], Tool]:
    """Declare a function as the tool of its name. Its docstring is the description for models."""

    def declare(run: Callable[..., Awaitable[ToolResult]]) -> Tool:
        description = " ".join(str(run.__doc__).split())
        risk_of = risk if callable(risk) else lambda _: Risk(risk)
        return Tool(run.__name__, description, parameters or takes({}), run, risk_of, **fields)

    return declare


class ToolSet:
    """Tools that are declared as methods. Their `settle` and `preview` are methods too."""

    def tools(self) -> list[Tool]:
        return [self._bound(each) for each in vars(type(self)).values() if isinstance(each, Tool)]

    def _bound(self, declared: Tool) -> Tool:
        methods = {name: getattr(declared, name) for name in ("run", "settle", "preview")}
        bound: dict[str, Any] = {name: partial(m, self) for name, m in methods.items() if m}
        return replace(declared, **bound)
