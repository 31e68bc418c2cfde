"""The definition of a tool. Only `approvals.gate` calls its `run`."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from typing import Any

from agent_app.approvals.titles import titles_of
from agent_app.models import Caller, Preview, Risk, ToolResult
from fleet.messages import has_message, translate, word_list

Arguments = Mapping[str, Any]

MACHINE: dict[str, Any] = {"type": "string", "minLength": 1, "maxLength": 253}
"""The schema of a machine name argument."""
THIS_MACHINE: dict[str, Any] = {
    "machine": MACHINE,
    "machine_id": {
        "type": "string",
        "maxLength": 63,
        "description": "Leave this out: it is filled in.",
    },
}
"""A machine's name and id, so that an approval never applies to a new machine of that name."""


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
    """One thing the agent can do.

    `parameters` is a JSON schema of type object (additionalProperties false); `risk` judges
    arguments that fit it; `run` does the work, on the agent's event loop, never blocking it, and
    raises MusterError. `preview` says beforehand what a call would do (a check-mode diff, a plan);
    `challenge` is what must be typed to approve a destructive call: the machine's name.
    `titled` says in a language what a call does: "Install vlc on lab-1". Without it
    `agent_app/approvals/titles.py` has the sentence, or makes one of the tool's name.
    `settle` makes loose arguments exact ("the last run" becomes that run's id, a machine's id its
    name), before they are judged, shown and run, and raises MusterError where the call makes no
    sense (no such machine). Its answer must fit the schema and settle to itself.
    `timeout` is in seconds; None means the setting's. `idempotent` tools do their work once per
    `caller.approval`, however often they are run with it.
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

    def title(self, arguments: Arguments, language: str = "en") -> str:
        """Describe a call with these arguments in one sentence in the given language."""
        return titles_of(self.name, self.titled, arguments)[language]
