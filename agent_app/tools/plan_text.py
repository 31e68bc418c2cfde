"""A plan's title, and the report on its run. Pure."""

from collections.abc import Mapping

from agent_app.approvals.titles import machines_in
from agent_app.approvals.tool import Arguments, Tool
from agent_app.records import ToolResult
from agent_app.runs.run_endings import Ending, results_text
from catalogue.operation import Risk
from catalogue.plans import Step, in_sequence, is_done, results_of
from fleet.base.messages import translate
from fleet.base.schedules import describe_when, load_when


def step_title(tools: Mapping[str, Tool], step: Step, language: str) -> str:
    tool, arguments = tools.get(step["tool"]), step.get("arguments", {})
    if tool is None:  # the owner has removed the operation
        return step["tool"]
    if tool.titled is None:  # only a step that reads has no title
        return translate("plan-read", language, machines=machines_in(arguments, language) or "none")
    return tool.title(arguments, language)


def plan_title(tools: Mapping[str, Tool], given: Arguments, language: str) -> str:
    title = in_sequence([step_title(tools, step, language) for step in given["steps"]], language)
    if when := given.get("when"):
        return translate(
            "plan-at", language, what=title, when=describe_when(load_when(when), language)
        )
    return title


def plan_report(
    tools: Mapping[str, Tool], ending: Ending, answers: Mapping[int, ToolResult], language: str
) -> str:
    """Say what was done, what failed and what was not started. `answers` are by step number."""
    steps, state = ending.run.parameters["steps"], ending.run.state_type
    parts, stopped_at = [], 0
    for number, step in enumerate(steps, 1):
        results, title = results_of(number, ending.results), step_title(tools, step, language)
        if number in answers:
            text = answers[number].text
        elif stopped_at:
            text = translate("plan-step-not-started", language, what=title)
        elif step.get("is_read"):
            text = translate("plan-step-answered", language, what=title)
        elif is_done(step, results):
            text = results_text(results, language)
        else:
            stopped_at = number
            # After a crash or a cancellation, failures may be those of an earlier attempt.
            results = [each for each in results if each.ok or state == "FAILED"]
            said = [translate("plan-step-stopped", language, what=title, state=state)]
            said += [results_text(results, language)] if results else []
            said += [ending.reason] if ending.reason and all(r.ok for r in results) else []
            text = "\n".join(said)
        parts.append(f"{number}. " + text.replace("\n", "\n   "))
    head = translate("plan-ended", language, state=state, step=stopped_at, count=len(steps))
    left = [(tools.get(step["tool"]), step["arguments"]) for step in steps[stopped_at - 1 :]]
    can_retry = stopped_at and all(t and t.risk(given) is not Risk.DESTRUCTIVE for t, given in left)
    hint = ["", translate("plan-retry-hint", language, step=stopped_at)] if can_retry else []
    return "\n".join([head, *parts, *hint])
