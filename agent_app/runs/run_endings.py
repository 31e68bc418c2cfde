"""The messages about flow runs that have ended or cannot start yet. Pure."""

import re
from collections.abc import Sequence

from catalogue.entries import operations
from catalogue.requests import arguments_of, title
from clients.prefect.responses import FlowRun
from fleet.base.error_details import split_details, with_details
from fleet.base.frozen import Frozen
from fleet.base.messages import join_and, translate
from fleet.base.plain_text import one_line, plain
from fleet.home import todo
from fleet.machines.operations.results import MachineResult

SHOWN_CHANGES = 3_000
MAKES_READY = frozenset({"handle-call-home", "provision-machine"})
_PLANS = frozenset({"place-experts", "serve-model", "stop-model", "upgrade-cluster"})
_CHANGED = re.compile(r"\bchanged (\d+)")
_SHOWN_RESULTS = 40
_LONGEST_REASON = 600
_CUT = "\n[… cut …]"


class Ending(Frozen):
    """The data for the message that reports a flow run's outcome."""

    run: FlowRun
    recap: str | None = None
    changes: str | None = None
    reason: str | None = None
    results: tuple[MachineResult, ...] = ()


def ending_text(ending: Ending, language: str = "en") -> str:
    """Format a finished run's outcome; a check run also includes its diff."""
    run = ending.run
    has_failure = any(result.status == "failed" for result in ending.results)
    # After a crash or a cancellation, the results may be those of an earlier attempt.
    if ending.results and run.state_type == ("FAILED" if has_failure else "COMPLETED"):
        hint = translate("operation-retry-hint", language, count=len(ending.results))
        return results_text(ending.results, language) + (f"\n\n{hint}" if has_failure else "")
    key, reason = _key(run), full_stop(ending.reason or "")
    text = translate("run-ended", language, outcome=key, reason=reason, **subject(run, language))
    if key in {"check", "ready", "done"} and (changed := _CHANGED.search(ending.recap or "")):
        count, check = int(changed[1]), key == "check"
        text += " " + translate("run-changed", language, count=count, check=check)
    if key == "cancelled" and ending.results and run.run_count == 1:
        return f"{text}\n{results_text(ending.results, language)}"
    changes = (ending.changes or "").strip() if key in {"check", "plan"} else ""
    if not changes:
        return text
    return f"{text}\n{changes[:SHOWN_CHANGES]}{_CUT if len(changes) > SHOWN_CHANGES else ''}"


def results_text(results: Sequence[MachineResult], language: str) -> str:
    """A line for each machine, failures first, with the beginning of a command's output."""
    lines, bullet = [], ""
    if len(results) > 1:
        ok = sum(result.ok for result in results)
        share = "all" if ok == len(results) else "some" if ok else "none"
        summary = translate("operation-summary", language, share=share, ok=ok, count=len(results))
        lines, bullet = [summary], "- "
    shown = sorted(results, key=lambda each: (each.ok, each.status))[:_SHOWN_RESULTS]
    for result in shown:
        output = plain(result.stdout + result.stderr).strip()
        if output and result.outcome == "ran" and not result.notes:
            lines.append(bullet + translate("output-of", language, machine=result.machine))
        else:
            sentence, details = split_details(result.sentence(language))
            lines.append(bullet + with_details(one_line(sentence, 500), details))
        lines += [code_block(output, SHOWN_CHANGES // len(shown))] if output else []
    if more := len(results) - len(shown):
        lines.append(translate("list-more", language, count=more))
    return "\n".join(lines)


def code_block(output: str, room: int) -> str:
    """The beginning of a program's output, fenced so that it cannot close the block."""
    output = output.replace("```", "´´´")
    return f"```\n{output[:room]}{_CUT if output[room:] else ''}\n```"


def full_stop(reason: str) -> str:
    """Format an external error message as one line with closing punctuation."""
    line = one_line(reason, _LONGEST_REASON)
    return line if line.endswith((".", "!", "?", "…")) else f"{line}."


def waiting_text(run: FlowRun, language: str = "en") -> str:
    """Format the message for a run that could not start, and that Muster starts again."""
    return translate("run-waiting", language, **subject(run, language))


def subject(run: FlowRun, language: str, machines: str | None = None) -> dict[str, str]:
    """The variables of the messages `run-subject` and `run-work`, which name a run in words."""
    if operation := operations().get(run.deployment):
        titled = title(operation, arguments_of(operation, run.parameters), language)
        return {"deployment": "titled", "machine": one_line(titled, 200)}
    named = (run.parameters.get(key) for key in ("name", "limit", "machine"))
    machines = machines or (run.machine if run.machine != todo.SEVERAL else None)
    if run.deployment == "deploy-expert":  # its tags name the machine that it prepared
        machines = None
    names = machines or next((each for each in named if isinstance(each, str)), "")
    listed = one_line(join_and(names.split(","), language), 80)
    return {
        "deployment": run.deployment,
        "task": (run.deployment or run.name).replace("-", " "),
        "machine": listed or translate("run-everything", language),
        "scope": "machines" if listed else "none",
    }


def _key(run: FlowRun) -> str:
    match run.state_type:
        case "COMPLETED" if run.parameters.get("check"):
            return "plan" if run.deployment in _PLANS else "check"
        case "COMPLETED":
            return "ready" if run.deployment in MAKES_READY else "done"
        case "CANCELLED":
            return "cancelled"
        case _:
            return "failed"
