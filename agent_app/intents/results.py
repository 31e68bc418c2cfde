"""What a sentence asks for: one command, a plan of several, or a command that lacks a machine."""

from typing import Any

from fleet.base.frozen import Frozen

_PLAN_TOOL = "run_plan"


class _Command(Frozen):
    intent: str
    tool: str | None
    arguments: dict[str, Any]
    language: str


class Match(_Command):
    """A sentence that is a command: `tool` is to be called with `arguments`.

    An intent without a tool (`approvals`, `approve`, `deny`, `yes`, `no`, small talk) is answered
    by the agent itself.
    """


def edited(step: Match, **arguments: Any) -> Match:
    """The step with other arguments; None or "" removes one."""
    merged = {k: v for k, v in (step.arguments | arguments).items() if v not in (None, "")}
    return step.model_copy(update={"arguments": merged})


class Plan(Frozen):
    """The steps that a sentence asks for, in order. Their machines are resolved to names."""

    steps: tuple[Match, ...]

    @classmethod
    def of(cls, call: Match) -> Plan:
        """The steps of a call; the inverse of `as_call`."""
        if call.tool != _PLAN_TOOL:
            return cls(steps=(call,))
        timed = {key: value for key, value in call.arguments.items() if key == "when"}
        steps = (
            call.model_copy(update=step | {"arguments": step.get("arguments", {}) | timed})
            for step in call.arguments["steps"]
        )
        return cls(steps=tuple(steps))

    def as_call(self) -> Match:
        """Return the one tool call that runs all steps under one approval, and at one time."""
        first = self.steps[0]
        if len(self.steps) == 1:
            return first
        times = {step.arguments.get("when") for step in self.steps}
        timed = {"when": times.pop()} if len(times) == 1 and None not in times else {}
        steps = [
            {"tool": s.tool, "arguments": {k: v for k, v in s.arguments.items() if k not in timed}}
            for s in self.steps
        ]
        arguments = {"steps": steps} | timed
        return Match(intent="plan", tool=_PLAN_TOOL, arguments=arguments, language=first.language)


class Ambiguity(_Command):
    """A command whose machine is ambiguous: ask `question` before acting.

    `arguments` lacks only `slot`, to be filled from `choices`. `said` is the machine name as
    parsed. If `unknown`, no machine has that name and `choices` lists similar names, if any.
    """

    slot: str = "machine"
    said: str = ""
    choices: tuple[str, ...]
    unknown: bool = False
    question: str

    @property
    def step(self) -> Match:
        return Match.model_validate(self.model_dump(include={*Match.model_fields}))
