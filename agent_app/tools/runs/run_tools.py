"""Tools about flow runs: list, explain, retry, cancel."""

import asyncio
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import groupby
from typing import Any

from agent_app.approvals.tool import Arguments, ToolSet, takes, tool
from agent_app.control_node import todo_entries
from agent_app.errors import ToolFailed, ToolRefused
from agent_app.records import Caller, Preview, ToolResult
from agent_app.runs.run_endings import results_text, subject
from agent_app.runs.watched_runs import RunWatcher
from agent_app.storage.secrets import cleaned
from agent_app.tools.machines.operations import OperationTools, preview_of
from agent_app.tools.machines.sentences import run_sentence, runs_sentence
from agent_app.tools.own_host import examine, submit
from agent_app.tools.plan import PlanTools, accepting, steps_left
from agent_app.tools.runs.flows import machine_in, risk_of
from agent_app.tools.runs.playbooks import LONGEST_LIMIT
from catalogue.confirmation import harm_of, name_to_type
from catalogue.entries import all_operations, deployed
from catalogue.home import own_host
from catalogue.machines.previews.playbooks import EVERY_MACHINE
from catalogue.operation import Operation, Risk
from catalogue.outdated import RENEWED, arguments_again, parameters_again
from catalogue.plans import PLAN_FLOW, PLAN_TOOL, Step
from catalogue.requests import Request, titles
from catalogue.run_titles import run_titles
from catalogue.schemas import ACCEPTANCE
from clients.prefect.client import AsyncPrefect
from clients.prefect.failures import is_listed, reason_of
from clients.prefect.responses import (
    FAILED_STATES,
    FINAL_STATES,
    MACHINE_TAG,
    Deployment,
    FlowRun,
    LogLine,
    RunState,
)
from fleet.base.messages import LANGUAGES, localized, translate
from fleet.home import flow_names
from fleet.home.settings import Settings
from fleet.machines.operations.output import visible_to
from fleet.machines.operations.results import read_results

LAST, FAILED = "last", "failed"
_SHOWN = 10
_LOOKED_AT = 100
_LOG_LINES = 30
_LOG_LINES_OF_SUCCESS = 8
# Prefect's own lines, which the states tell already.
_CHATTER = ("Finished in state ", "Hook '", "Running hook '")
_LONGEST_LINE = 400

_RUN = {
    "type": "string",
    "minLength": 1,
    "maxLength": 200,
    "description": "The run's id (or its beginning), its name, `last`, or `failed` for the "
    "newest that failed.",
    "default": LAST,
}
_MACHINE = {
    "type": "string",
    "minLength": 1,
    "maxLength": LONGEST_LIMIT,
    "description": "Only runs about this machine.",
}
RUN_PARAMETERS = takes({"run": _RUN, "machine": _MACHINE})
_FILLED_IN = {"description": "Leave this out: it is filled in."}
_WHAT = {"type": "object", **_FILLED_IN}
_CANCEL_PARAMETERS = takes({"run": _RUN, "machine": _MACHINE, "what": _WHAT})
_RETRY_PARAMETERS = takes(
    {
        "run": _RUN,
        "machine": _MACHINE,
        "what": _WHAT,
        "challenge": {"type": "string", **_FILLED_IN},
        "action": {"type": "string", **_FILLED_IN},
        "reboot": {"type": "boolean", **_FILLED_IN},
        "steps": {"type": "array", **_FILLED_IN},
        "basis": {"type": "string", **_FILLED_IN},
        "keeps_nomad": {"type": "boolean", **_FILLED_IN},
        **ACCEPTANCE,
    }
)
LIST_PARAMETERS = takes(
    {
        "machine": _MACHINE,
        "state": {
            "type": "string",
            "enum": ["live", "failed", "all"],
            "default": "all",
            "description": "live: not ended yet.",
        },
        "limit_to": {"type": "integer", "minimum": 1, "maximum": 50, "default": _SHOWN},
    }
)


def _title(key: str, given: Arguments, language: str) -> str:
    """A call that was refused before it was settled has only the run as it was asked for."""
    what = given.get("what")
    named = what.get(language) if isinstance(what, dict) else None
    return translate(key, language, what=named or given.get("run", LAST))


def _retry_risk(given: Arguments) -> Risk:
    return Risk.DESTRUCTIVE if "challenge" in given else own_host.retry_run.risk


@dataclass(frozen=True)
class RunTools(ToolSet):
    """Builds the tools that list, explain, retry and cancel flow runs."""

    prefect: AsyncPrefect
    watcher: RunWatcher
    settings: Settings
    redact: Callable[[str], str] = lambda text: text
    operation_tools: OperationTools | None = None
    plans: PlanTools | None = None

    async def _settle(self, given: Arguments, *, ended: bool | None = None) -> Arguments:
        """Resolve the flow run's id and machines for the approval policy check."""
        runs = await self._runs()
        run = chosen_run(given["run"], machine_in(given), runs, ended=ended)
        machines = machines_of(run)
        settled: dict[str, Any] = {"run": run.id} | ({"machine": machines} if machines else {})
        if ended is None:
            return settled
        if ended and run.has_ended:
            await self._require_retryable(run)
        await examine(
            self.settings, own_host.retry_run if ended else own_host.cancel_run, run=run.id
        )
        settled["what"] = await asyncio.to_thread(run_titles, run, self.settings.site)
        if ended:
            settled |= await self._repeated(run, machines)
        return settled | {"what": {code: self.redact(t) for code, t in settled["what"].items()}}

    async def _repeated(self, run: FlowRun, machines: str | None) -> dict[str, Any]:
        """The arguments by which a retry is judged and confirmed like the request that it repeats.

        A retry that destroys something has the name to type as `challenge`.
        """
        if self.plans and (left := await self._steps_left(run)):
            tool = self.plans.tool()
            plan = await self.plans.settle({"steps": [*left.values()]})
            what = {code: tool.title(plan, code) for code in LANGUAGES}
            settled = {"action": PLAN_TOOL, "what": what, **plan}
            is_final = tool.risk(plan) is Risk.DESTRUCTIVE
            return settled | ({"challenge": tool.challenge(plan) or ""} if is_final else {})
        if (found := await self._examined(run)) is None:
            return {}
        operation, request = found
        shown = {"reboot", *ACCEPTANCE, *RENEWED}
        settled = {name: value for name, value in request.exact.items() if name in shown}
        settled |= {"action": operation.tool, "what": titles(operation, request.exact)}
        # From Prefect's UI, so it may name groups.
        has_groups = not operation.on_cluster and not run.parameters.get("machine_ids")
        if has_groups:
            settled["machine"] = f"{machines},{EVERY_MACHINE}"
        if harm_of(operation, request.exact).risk is Risk.DESTRUCTIVE:
            if has_groups or operation.by_hand:
                raise localized(ToolRefused, "run-destructive")
            settled["challenge"] = name_to_type(operation, request.exact)
        return settled

    async def _steps_left(self, run: FlowRun) -> dict[int, Step]:
        if run.deployment != PLAN_FLOW:
            return {}
        return steps_left(run, read_results(await self.prefect.artifacts(run.id)))

    async def _examined(self, run: FlowRun) -> tuple[Operation, Request] | None:
        """What an operation's retry would do now, on the machines that it has yet to change."""
        operation = (await asyncio.to_thread(deployed, self.settings.site)).get(run.deployment)
        if run.is_outdated:  # also an existing flow needs a new preview then
            operation = all_operations().get(run.deployment)
        if operation is None or self.operation_tools is None:
            return None
        given = await asyncio.to_thread(arguments_again, self.settings, operation, run.parameters)
        if not operation.on_cluster:
            results = read_results(await self.prefect.artifacts(run.id))
            left = [each.machine for each in results if not each.ok and each.outcome != "gone"]
            given["machine"] = ",".join(left) or given["machine"]
        return operation, await self.operation_tools.examine(operation, given)

    async def _preview_retry(self, given: Arguments) -> str | Preview:
        if self.plans and "steps" in given:
            return await self.plans.preview(
                {k: given[k] for k in ("steps", "machine") if k in given}
            )
        run = await self.prefect.run(given["run"])
        if (found := await self._examined(run)) is None:
            return await self._describe(given)
        return preview_of(found[1])

    async def _require_retryable(self, run: FlowRun) -> None:
        deployment = await self.prefect.deployment_of(run)
        if not may_retry(deployment):
            destroys = deployment and _risk(deployment) is Risk.DESTRUCTIVE
            raise localized(ToolRefused, "run-destructive" if destroys else "run-forbidden")

    async def _runs(self) -> list[FlowRun]:
        runs = await self.prefect.recent_runs(limit=_LOOKED_AT)
        return [run for run in runs if is_listed(run)]

    async def _describe(self, given: Arguments) -> Preview:
        run = await self.prefect.run(given["run"])
        return Preview.of(partial(run_sentence, run, machines_of(run), None, None))

    async def _describe_cancellation(self, given: Arguments) -> Preview:
        run = await self.prefect.run(given["run"])
        finishing = await self.prefect.finishing(run)
        described = partial(run_sentence, run, machines_of(run), None, None)
        if not finishing:
            return Preview.of(described)
        effect = own_host.cancel_preview(run, finishing)
        return Preview.of(lambda language: f"{described(language)} {effect.to(language)}")

    def _done(self, run: FlowRun, key: str, language: str, **more: str) -> ToolResult:
        return ToolResult(
            ok=True,
            text=translate(key, language, **subject(run, language, machines_of(run)), **more),
            data={"run": run.id},
            link=self.settings.flow_run_url(run.id),
        )

    @tool(LIST_PARAMETERS)
    async def list_runs(self, given: Arguments, caller: Caller) -> ToolResult:
        """The newest flow runs: what, for which machine, in which state."""
        runs = await self._runs()
        wanted = [
            visible_to(caller.role, run)
            for run in runs
            if _in_state(run, given["state"]) and _is_about(run, given.get("machine"))
        ][: given["limit_to"]]
        data = {"runs": [_short(run, self.settings) for run in wanted]}
        told = [(run, machines_of(run)) for run in wanted]
        return ToolResult(
            ok=True,
            text=runs_sentence(told, given["state"], caller.language),
            details="\n".join(run_line(run) for run in wanted) or None,
            data=data,
        )

    @tool(RUN_PARAMETERS, settle=_settle)
    async def explain_run(self, given: Arguments, caller: Caller) -> ToolResult:
        """What a flow run did and why it failed: states, failing task, log, TODO entry."""
        run = visible_to(caller.role, await self.prefect.run(given["run"]))
        history, log, step = await asyncio.gather(
            self.prefect.history(run.id),
            self.prefect.log_tail(run.id, lines=_LOG_LINES),
            self.prefect.unfinished_step(run.id),
        )
        listed = await todo_entries(self.settings, run.id)
        entries = [f"[{' ' if entry.open else 'x'}] {entry.title}" for entry in listed]
        failed = [each.message for each in history if each.type in FAILED_STATES and each.message]
        why = reason_of(self.redact(failed[-1]), "") if failed else None
        text = run_sentence(run, machines_of(run), why, step, caller.language)
        artifacts = await self.prefect.artifacts(run.id) if run.is_operation else ()
        # The gate could not recognise a command's output once it is formatted.
        visible = [visible_to(caller.role, each) for each in read_results(artifacts)]
        results = [cleaned(each, self.redact) for each in visible]
        for number, own in groupby(results, lambda each: each.step):
            text += f"\n{f'{number}. ' if number else ''}{results_text([*own], caller.language)}"
        return ToolResult(
            ok=True,
            text=text,
            details=explanation(
                cleaned(run, self.redact),
                [cleaned(state, self.redact) for state in history],
                [cleaned(line, self.redact) for line in log],
                step,
                entries,
            ),
            data={
                "run": _short(run, self.settings),
                "step": step,
                "todo": entries,
                "results": [each.model_dump() for each in results],
            },
            link=self.settings.flow_run_url(run.id),
            untrusted=True,
        )

    @tool(
        _RETRY_PARAMETERS,
        _retry_risk,
        challenge=lambda given: given.get("challenge"),
        titled=partial(_title, "title-retry-run"),
        settle=partial(_settle, ended=True),
        preview=_preview_retry,
    )
    async def retry_run(self, given: Arguments, caller: Caller) -> ToolResult:
        """Let a finished flow run run again."""
        run = await self.prefect.run(given["run"])
        await self._require_retryable(run)
        # It accepts the losses that this approval named, and no longer those of the first.
        entry = all_operations().get(run.deployment)
        parameters = parameters_again(entry, run.parameters, given) if "action" in given else None
        if "steps" in given:
            numbers = await self._steps_left(run)
            parameters = accepting(run, dict(zip(numbers, given["steps"], strict=True)))
        after = await submit(self.settings, own_host.retry_run, run=run.id, parameters=parameters)
        await self.watcher.watch_for(caller, after)
        return self._done(run, "run-retried", caller.language)

    @tool(
        _CANCEL_PARAMETERS,
        own_host.cancel_run.risk,
        titled=partial(_title, "title-cancel-run"),
        settle=partial(_settle, ended=False),
        preview=_describe_cancellation,
    )
    async def cancel_run(self, given: Arguments, caller: Caller) -> ToolResult:
        """End a flow run that has not ended yet."""
        run = await submit(self.settings, own_host.cancel_run, run=given["run"])
        finishing = await self.prefect.finishing(run) if run.state_type == "RUNNING" else ()
        await self.watcher.watch_for(caller, run)
        key = "run-finishing" if finishing else "run-cancelling"
        return self._done(run, key, caller.language, machines=", ".join(finishing))


def _risk(deployment: Deployment) -> Risk | None:
    """The tag of an existing flow may be milder than its entry in the catalogue."""
    entry = all_operations().get(deployment.name)
    return entry.risk if entry and entry.risk is Risk.DESTRUCTIVE else risk_of(deployment.tags)


def may_retry(deployment: Deployment | None) -> bool:
    """Whether the agent may retry this deployment's runs. Pure."""
    if deployment is None:
        return False
    # Muster starts these by itself, and anybody may let one run again.
    is_automatic = deployment.name in {"handle-call-home", "follow-addresses"}
    # An operation gets a new preview, and is judged by its run's own arguments.
    entry = all_operations().get(deployment.name)
    is_judged = entry and entry.has_generated_flow and entry.has_tool and not entry.by_hand
    return bool(is_automatic or is_judged or _risk(deployment) in {Risk.READ, Risk.WRITE})


def chosen_run(
    wanted: str, machine: str | None, runs: Sequence[FlowRun], *, ended: bool | None = None
) -> FlowRun:
    """Find a recent run by id, id prefix, name, `last` or `failed`. Pure.

    `ended` restricts `last` to finished runs (for retry) or unfinished ones (for cancel). Previews
    create check-mode runs, so the last run is usually not the failed one. Raises ToolFailed unless
    exactly one run matches.
    """
    about = [run for run in runs if _is_about(run, machine)]
    of = {"machine": machine, "has_machine": bool(machine)}
    if (wish := wanted.strip().lower()) in {LAST, FAILED}:
        fitting = [run for run in about if ended in {None, run.has_ended}]
        which = {None: "any", True: "ended", False: "live"}[ended]
        if wish == FAILED:
            fitting = [run for run in fitting if run.state_type in FAILED_STATES]
            # Whoever tries again means the work, not the look at it that failed as well.
            fitting = [run for run in fitting if not (ended and run.parameters.get("check"))]
            which = FAILED
        if not fitting:
            raise localized(ToolFailed, "run-not-found", which=which, **of)
        return fitting[0]
    key = wanted.strip()
    found = [run for run in about if key in {run.id, run.name}]
    found = found or [run for run in about if len(key) >= 4 and run.id.startswith(key.lower())]  # noqa: PLR2004 - fewer digits say too little
    if not found:
        raise localized(ToolFailed, "run-unknown", name=key[:80], **of)
    if len(found) > 1:
        ids = ", ".join(f"{run.id[:8]} ({run.state_type.lower()})" for run in found[:5])
        raise localized(ToolFailed, "run-ambiguous", count=len(found), name=key[:80], ids=ids)
    return found[0]


def machines_of(run: FlowRun) -> str | None:
    """Return a run's machines, comma-separated, from its parameters or tags. Pure."""
    tagged = [tag.removeprefix(MACHINE_TAG) for tag in run.tags if tag.startswith(MACHINE_TAG)]
    return machine_in(run.parameters) or ",".join(sorted(tagged)) or None


def run_line(run: FlowRun) -> str:
    """Summarise a flow run in one line. Pure."""
    at = f"{run.created:%F %H:%M}Z " if run.created else ""
    check = " (check)" if run.parameters.get("check") else ""
    what = flow_names.shown(run.deployment or run.name)
    return f"{at}{what}{check} {machines_of(run) or '-'}: {run.shown_state.lower()} [{run.id[:8]}]"


def explanation(
    run: FlowRun,
    history: Sequence[RunState],
    log: Sequence[LogLine],
    step: str | None,
    entries: Sequence[str],
) -> str:
    """Format a full, human-readable report on a run. Pure."""
    parts = [run_line(run), "States: " + " → ".join(_state(each) for each in history)]
    failed = [each.message for each in history if each.type in FAILED_STATES and each.message]
    if failed:
        parts.append(f"Why: {failed[-1][:_LONGEST_LINE]}")
    if step and run.state_type != "COMPLETED":
        parts.append(f"Unfinished step: {step}")
    parts += [f"TODO.md: {entry}" for entry in entries]
    shown = [line.message for line in log if not line.message.startswith(_CHATTER)]
    if run.state_type == "COMPLETED":
        shown = shown[-_LOG_LINES_OF_SUCCESS:]
    if shown:
        parts.append("End of the log:")
        parts += [f"  {message[:_LONGEST_LINE]}" for message in shown]
    return "\n".join(parts)


def _state(state: RunState) -> str:
    return f"{state.name} {state.timestamp:%T}"


def _in_state(run: FlowRun, state: str) -> bool:
    match state:
        case "live":
            return run.state_type not in FINAL_STATES
        case "failed":
            return run.state_type in FAILED_STATES
        case _:
            return True


def _is_about(run: FlowRun, machine: str | None) -> bool:
    if machine is None:
        return True
    wanted = {name.strip().lower() for name in machine.split(",")}
    return bool(wanted & set((machines_of(run) or "").split(",")))


def _short(run: FlowRun, settings: Settings) -> dict[str, Any]:
    return {
        "id": run.id,
        "name": run.name,
        "deployment": run.deployment,
        "machine": machines_of(run),
        "state": run.shown_state,
        "link": settings.flow_run_url(run.id),
    }
