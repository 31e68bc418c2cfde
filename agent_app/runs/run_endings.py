"""The messages about flow runs that have ended. Pure."""

from clients.prefect.models import FlowRun
from fleet import todo
from fleet.messages import translate
from fleet.models import Frozen

SHOWN_CHANGES = 3_000
MAKES_READY = frozenset({"handle-call-home", "provision-machine"})
_CUT = "\n[… cut …]"


class Ending(Frozen):
    """Everything needed for the message about a run's end."""

    run: FlowRun
    link: str
    recap: str | None = None
    changes: str | None = None
    reason: str | None = None


def ending_text(ending: Ending, language: str = "en") -> str:
    """One sentence with its link; a check brings its diff."""
    run = ending.run
    machine = run.machine if run.machine != todo.SEVERAL else run.name
    key, name = _key(run), run.deployment or run.name
    told = translate(
        "run-ended", language, outcome=key, deployment=name, machine=machine, reason=ending.reason
    )
    recap = f": {ending.recap}" if ending.recap and key in {"check", "ready", "done"} else ""
    text = f"{told}{recap} ({ending.link})"
    changes = (ending.changes or "").strip() if key == "check" else ""
    if not changes:
        return text
    return f"{text}\n{changes[:SHOWN_CHANGES]}{_CUT if len(changes) > SHOWN_CHANGES else ''}"


def gone_text(name: str, link: str, language: str = "en") -> str:
    """The message that Prefect no longer knows a run."""
    return translate("run-gone", language, name=name, link=link)


def _key(run: FlowRun) -> str:
    match run.state_type:
        case "COMPLETED" if run.parameters.get("check"):
            return "check"
        case "COMPLETED":
            return "ready" if run.deployment in MAKES_READY else "done"
        case "CANCELLED":
            return "cancelled"
        case _:
            return "failed"
