"""The matcher's results."""

from typing import Any

from fleet.models import Frozen


class Match(Frozen):
    """A sentence that is a command: `tool` is to be called with `arguments`.

    An intent without a tool (`approvals`, `approve`, `deny`, `yes`, `no`, small talk) is answered
    by the agent itself.
    """

    intent: str
    tool: str | None
    arguments: dict[str, Any]
    language: str


class Ambiguity(Frozen):
    """A command whose machine is ambiguous: ask `question` before acting.

    `arguments` lacks only `slot`, to be filled from `choices`. `said` is the machine name as
    parsed. If `unknown`, no machine has that name and `choices` lists similar names, if any.
    """

    intent: str
    tool: str | None
    arguments: dict[str, Any]
    language: str
    slot: str
    said: str
    choices: tuple[str, ...]
    unknown: bool
    question: str
