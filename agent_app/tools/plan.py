"""The tool `run_plan`: several steps with one preview, one approval and one flow run.

The flow performs the changes. The agent answers the steps that only read: before it starts the run,
or when the run has completed.
"""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import takewhile
from typing import Any

from agent_app.approvals.arguments_text import beyond_title
from agent_app.approvals.canonical import canonical
from agent_app.approvals.gate import Gate
from agent_app.approvals.policy import Verdict, scope_of
from agent_app.approvals.tool import Arguments, Tool, takes
from agent_app.errors import ToolRefused, translated
from agent_app.records import Caller, Preview, ToolResult
from agent_app.runs.run_endings import Ending
from agent_app.runs.watched_runs import Watched
from agent_app.tools.machines.operations import OperationTools, preview_of
from agent_app.tools.plan_text import plan_report, plan_title, step_title
from catalogue.entries import deployed, facts
from catalogue.operation import Operation, Risk
from catalogue.outdated import RENEWED
from catalogue.parameters import values_in
from catalogue.plans import PLAN_FLOW, PLAN_TOOL, Step, is_done, may_enable, results_of
from catalogue.requests import Request, selected
from catalogue.schemas import ACCEPTANCE, WHEN
from clients.cluster.workload import control_node
from clients.muster_api import MusterApi
from clients.prefect.responses import FlowRun
from fleet.base.messages import localized, translate
from fleet.base.schedules import dump_when, parse_when
from fleet.home.keys import KeyRole
from fleet.home.settings import Settings
from fleet.machines.operations.results import MachineResult
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

STEPS = {
    "type": "array",
    "minItems": 1,
    "maxItems": 10,
    "items": takes({"tool": {"type": "string"}, "arguments": {"type": "object"}}, "tool"),
}
_MACHINE = {"type": "string", "description": "Leave this out: it is filled in."}
_SECONDS = 240.0

Calls = Sequence[tuple[Tool, Arguments]]


@dataclass
class PlanTools:
    gate: Gate
    api: MusterApi
    operation_tools: OperationTools
    settings: Settings
    _latest: dict[str, list[Request]] = field(default_factory=dict)

    def tool(self) -> Tool:
        return Tool(
            name=PLAN_TOOL,
            description="Call several tools in order, with one approval; it stops at the first "
            "failure. Steps that only read must come first or last. Deployments cannot be steps.",
            parameters=takes({"steps": STEPS, "when": WHEN, "machine": _MACHINE}, "steps"),
            run=self._start,
            risk=self.risk,
            challenge=self._challenge,
            titled=lambda given, language: plan_title(self.gate.tools, given, language),
            settle=self.settle,
            preview=self.preview,
            timeout=_SECONDS,
            idempotent=True,
        )

    def risk(self, given: Arguments) -> Risk:
        risks = (tool.risk(arguments) for tool, arguments in self.gate.steps_in(given))
        return Risk.DESTRUCTIVE if Risk.DESTRUCTIVE in risks else Risk.WRITE

    def _challenge(self, given: Arguments) -> str | None:
        steps = self.gate.steps_in(given)
        typed = [
            tool.challenge(each) for tool, each in steps if tool.risk(each) is Risk.DESTRUCTIVE
        ]
        names = {name for each in typed for name in (each or "").split(",")}
        return None if "" in names else ",".join(sorted(names))

    async def settle(self, given: Arguments) -> Arguments:
        settled, requests = await self._examine(given)
        # The preview follows at once, and need not ask the machines again.
        self._latest = {canonical(settled): requests}
        return settled

    async def preview(self, given: Arguments) -> Preview:
        requests = self._latest.pop(canonical(given), None) or (await self._examine(given))[1]
        # Every step of a schedule has this line.
        due = [line for each in requests for line in each.lines if line.key == "schedule-preview"]

        def text(language: str) -> str:
            lines = [line.to(language) for line in due[:1]]
            for number, (step, request) in enumerate(zip(given["steps"], requests, strict=True), 1):
                title = step_title(self.gate.tools, step, language)
                own = replace(request, lines=[line for line in request.lines if line not in due])
                unsaid = beyond_title(self.gate.tool(step["tool"]), step["arguments"], language)
                details = f"{unsaid}\n{own.preview(language)}".splitlines()
                lines += [f"{number}. {title}", *(f"   {line}" for line in details if line)]
            return "\n".join([*lines, translate("plan-preview", language)])

        losses = [loss for each in requests for loss in each.losses]
        return Preview.of(text, effects=preview_of(Request({}, losses)).effects)

    async def _examine(self, given: Arguments) -> tuple[Arguments, list[Request]]:
        """Settle each step as if it were alone. Raises MusterError if any cannot work."""
        timed = {}
        if _is_later(given):
            timed["when"] = dump_when(parse_when(given["when"], datetime.now(self.settings.zone)))
        asked = [(step["tool"], step.get("arguments", {})) for step in given["steps"]]
        if any(_is_later(arguments) for _, arguments in asked):
            raise localized(ToolRefused, "plan-step-has-time")
        untimed = [{"tool": name, "arguments": _without(each, "when")} for name, each in asked]
        steps = self.gate.steps_in({"steps": untimed} | timed)
        changes = await self._changes(steps, is_scheduled=bool(timed))
        known = await self.api.machines()
        touched = {at: _touched(each, steps[at][1], known) for at, each in changes.items()}
        for at, operation in changes.items():
            outage = operation.disturbs(values_in(operation.parameters, steps[at][1])).outage
            if outage and steps[at + 1 :] and (own := control_node(known)) in touched[at]:
                raise localized(ToolRefused, "plan-ends-muster", machine=own)

        async def look(at: int) -> Request:
            tool, arguments = steps[at]
            if (operation := changes.get(at)) is None:
                return Request(dict(await self.gate.settled(tool, arguments)), ())
            earlier = [n for n, other in changes.items() if n < at and may_enable(other, operation)]
            changed = {name for n in earlier for name in touched[n]}
            return await self.operation_tools.examine(operation, arguments, changed)

        requests = await asyncio.gather(*map(look, range(len(steps))))
        exact = [
            {"tool": tool.name, "arguments": _without(request.exact, "when")}
            for (tool, _), request in zip(steps, requests, strict=True)
        ]
        names = sorted({name for at in changes for name in scope_of(exact[at]["arguments"]).names})
        return {"steps": exact} | timed | ({"machine": ",".join(names)} if names else {}), requests

    async def _changes(self, steps: Calls, *, is_scheduled: bool) -> dict[int, Operation]:
        """The operations by their position. Raises ToolRefused for a step that has no place."""
        known = await asyncio.to_thread(deployed, self.settings.site)
        by_tool, changes = {each.tool: each for each in known.values()}, {}
        for at, (tool, arguments) in enumerate(steps):
            if _is_read(tool, arguments):
                continue
            if tool.name not in by_tool:
                raise localized(ToolRefused, "plan-step-alone", number=at + 1)
            changes[at] = by_tool[tool.name]
        if not changes:
            raise localized(ToolRefused, "plan-without-change")
        if len(changes) < (len(steps) if is_scheduled else max(changes) - min(changes) + 1):
            raise localized(ToolRefused, "plan-misplaced-read", is_scheduled=is_scheduled)
        return changes

    async def _start(self, given: Arguments, caller: Caller) -> ToolResult:
        steps = [
            step | ({"is_read": True} if _is_read(*call) else {})
            for step, call in zip(given["steps"], self.gate.steps_in(given), strict=True)
        ]
        answers = []
        for step in takewhile(lambda step: step.get("is_read"), steps):
            answers.append(await self._read(step, caller))
            if not answers[-1].ok:
                answers.append(
                    ToolResult(ok=False, text=translate("plan-not-begun", caller.language))
                )
                break
        else:
            parameters = {
                "steps": steps,
                "machines": list(scope_of(given).names),
                "requested_by": f"{caller.requester} ({caller.origin})",
            }
            path = f"{PLAN_FLOW}/{PLAN_FLOW}"
            answers.append(await self.operation_tools.launch(path, parameters, given, caller))
        return answers[-1].model_copy(
            update={
                "text": "\n".join(each.text for each in answers),
                "details": "\n".join(each.details for each in answers if each.details) or None,
                "untrusted": any(each.untrusted for each in answers),
            }
        )

    async def _read(self, step: Step, caller: Caller) -> ToolResult:
        """Answer a step. The plan's approval covers it, unless the policy has come to deny it."""
        caller = caller.model_copy(update={"approval": None})  # that is the key of the plan's run
        try:
            [(tool, given)] = self.gate.steps_in({"steps": [step]})
            decision = self.gate.judged(tool, given, tool.risk(given), caller)
            if decision.verdict is Verdict.DENY or not _is_read(tool, given):
                return ToolResult(ok=False, text=decision.why)
            return await self.gate.perform(tool, given, caller, tool.risk(given))
        except MusterError as error:
            return ToolResult(ok=False, text=str(translated(error, caller.language)))

    async def report(self, watched: Watched, ending: Ending) -> str:
        """The message about a plan's run that has ended, with the answers to its last steps."""
        steps, answers = ending.run.parameters["steps"], {}
        caller = Caller(
            conversation=watched.conversation,
            turn=watched.id,
            requester=watched.requester,
            role=KeyRole.OPERATOR,  # nobody else can start or retry a plan
            language=watched.language,
        )
        last = max((at for at, step in enumerate(steps, 1) if not step.get("is_read")), default=0)
        if ending.run.state_type == "COMPLETED":
            for number, step in enumerate(steps[last:], last + 1):
                answers[number] = await self._read(step, caller)
        return plan_report(self.gate.tools, ending, answers, watched.language)


def steps_left(run: FlowRun, results: Sequence[MachineResult]) -> dict[int, Step]:
    """The changes that a retry would make, by number, where they are still needed. Pure."""
    left = {}
    for number, step in enumerate(run.parameters["steps"], 1):
        own, arguments = results_of(number, results), step["arguments"]
        if step.get("is_read") or is_done(step, own):
            continue
        if over := {each.machine for each in own if each.ok or each.outcome == "gone"}:
            names = [name for name in arguments["machine"].split(",") if name not in over]
            if names:
                arguments = _without(arguments, "machine_id") | {"machine": ",".join(names)}
        left[number] = {"tool": step["tool"], "arguments": arguments}
    return left


def accepting(run: FlowRun, approved: Mapping[int, Step]) -> dict[str, Any]:
    """A run's parameters, whose steps have the state and the losses of `approved`. Pure."""
    steps, renewed = [], (*ACCEPTANCE, *RENEWED)
    for number, step in enumerate(run.parameters["steps"], 1):
        new = approved[number]["arguments"] if number in approved else {}
        accepted = {key: new[key] for key in renewed if key in new}
        steps.append(step | {"arguments": _without(step["arguments"], *renewed) | accepted})
    return run.parameters | {"steps": steps}


def _is_read(tool: Tool, given: Arguments) -> bool:
    """Some facts have a higher risk so that the owner is asked, but they change nothing either."""
    return tool.risk(given) is Risk.READ or any(f.tool == tool.name for f in facts().values())


def _is_later(given: Arguments) -> bool:
    return str(given.get("when") or "").strip().lower() not in {"", "now"}


def _touched(operation: Operation, given: Arguments, known: Sequence[Machine]) -> set[str]:
    """The machines that a step changes; for the cluster, the empty name."""
    return {""} if operation.on_cluster else {each.name for each in selected(given, known)}


def _without(given: Arguments, *keys: str) -> dict[str, Any]:
    return {key: value for key, value in given.items() if key not in keys}
