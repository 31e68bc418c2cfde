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

    `arguments` has everything but `slot`, which is to be one of `choices`. `said` is the name as
    it was understood. `unknown`: no machine is called so; `choices` are those that are near, and
    may be none.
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
