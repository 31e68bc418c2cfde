"""The messages about flow runs that have ended or cannot start yet. Pure."""

from collections.abc import Sequence

from agent_app.plain_text import one_line, plain
from catalogue.entries import operations
from catalogue.requests import arguments_of, title
from clients.prefect.models import FlowRun
from fleet import todo
from fleet.messages import translate
from fleet.models import Frozen
from fleet.operations.models import MachineResult

SHOWN_CHANGES = 3_000
MAKES_READY = frozenset({"handle-call-home", "provision-machine"})
_PLANS = frozenset({"place-experts", "upgrade-cluster"})
_SHOWN_RESULTS = 40
_CUT = "\n[… cut …]"


class Ending(Frozen):
    """The data for the message that reports a flow run's outcome."""

    run: FlowRun
    link: str
    recap: str | None = None
    changes: str | None = None
    reason: str | None = None
    results: tuple[MachineResult, ...] = ()


def ending_text(ending: Ending, language: str = "en") -> str:
    """Format a finished run's outcome and link; a check run also includes its diff."""
    run = ending.run
    has_failure = any(result.status == "failed" for result in ending.results)
    # After a crash or a cancellation, the results may be those of an earlier attempt.
    if ending.results and run.state_type == ("FAILED" if has_failure else "COMPLETED"):
        can_retry = has_failure and run.deployment != "run-command"
        hint = f"{translate('operation-retry-hint', language)} " if can_retry else ""
        return f"{results_text(ending.results, language)}\n\n{hint}({ending.link})"
    key = _key(run)
    told = translate(
        "run-ended", language, outcome=key, reason=ending.reason, **_subject(run, language)
    )
    recap = f": {ending.recap}" if ending.recap and key in {"check", "ready", "done"} else ""
    text = f"{told}{recap} ({ending.link})"
    changes = (ending.changes or "").strip() if key in {"check", "plan"} else ""
    if not changes:
        return text
    return f"{text}\n{changes[:SHOWN_CHANGES]}{_CUT if len(changes) > SHOWN_CHANGES else ''}"


def results_text(results: Sequence[MachineResult], language: str) -> str:
    """A line for each machine, failures first, with the beginning of a command's output."""
    lines, bullet = [], ""
    if len(results) > 1:
        ok = sum(result.ok for result in results)
        lines, bullet = [translate("operation-summary", language, ok=ok, count=len(results))], "- "
    shown = sorted(results, key=lambda each: (each.ok, each.status))[:_SHOWN_RESULTS]
    for result in shown:
        lines.append(bullet + one_line(result.sentence(language), 500))
        # The output must not close the code block.
        if output := plain(result.stdout + result.stderr).strip().replace("```", "´´´"):
            room = SHOWN_CHANGES // len(shown)
            lines.append(f"```\n{output[:room]}{_CUT if output[room:] else ''}\n```")
    if more := len(results) - len(shown):
        lines.append(translate("list-more", language, count=more))
    return "\n".join(lines)


def gone_text(name: str, link: str, language: str = "en") -> str:
    """Format the message for a run that no longer exists in Prefect."""
    return translate("run-gone", language, name=name, link=link)


def waiting_text(run: FlowRun, language: str = "en") -> str:
    """Format the message for a run that could not start, and that Muster starts again."""
    return translate("run-waiting", language, **_subject(run, language))


def cluster_title(run: FlowRun, language: str) -> str | None:
    """The title of a run that performs an operation on the cluster, with its job or machine."""
    operation = operations().get(run.deployment)
    if operation is None or not operation.on_cluster:
        return None
    return one_line(title(operation, arguments_of(operation, run.parameters), language), 200)


def _subject(run: FlowRun, language: str) -> dict[str, str]:
    if titled := cluster_title(run, language):
        return {"deployment": "titled", "machine": titled}
    machine = run.machine if run.machine != todo.SEVERAL else run.name
    return {"deployment": run.deployment or run.name, "machine": machine}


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
