"""What a sentence asks for: one command, a plan of several, or a command that lacks a machine."""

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


class Plan(Frozen):
    """The steps that a sentence asks for, in order. Each step's machines are resolved to names.

    An `is_inferred` plan comes from the classifier or a model, so its changes need a yes even
    where the policy would allow them.
    """

    steps: tuple[Match, ...]
    is_inferred: bool = False

    def as_call(self) -> Match:
        """Return the one tool call that runs all steps under one approval."""
        if len(self.steps) == 1:
            return self.steps[0]
        steps = [{"tool": step.tool, "arguments": step.arguments} for step in self.steps]
        language = self.steps[0].language
        return Match(intent="plan", tool="run_plan", arguments={"steps": steps}, language=language)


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
