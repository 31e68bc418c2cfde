"""Ranks possible causes by symptom and builds the answer. Pure."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from agent_app.records import ToolResult
from fleet.base.messages import Text, translate
from fleet.base.plain_text import one_line

# The kinds of finding that can explain a symptom, the likeliest first. A condition's kind is its
# severity, unless it is heat or a measurement confirms it.
_ALWAYS = ("asked", "unreachable", "job-memory", "job")
_ASKED = ("asked", "job-memory", "job")
_LOAD = ("oom", "memory", "cpu", "io")
_EXPLAINS = {
    "slow": (*_ASKED, "memory", "cpu", "heat", "unreachable", "critical", "io", "disk", "oom"),
    "down": (*_ALWAYS, "critical", "heat", "oom", "memory"),
    "service": (*_ALWAYS, "disk", "memory", "critical"),
    "unit": (*_ASKED, "unit", "unreachable", "disk", "memory", "critical"),
    "heat": ("heat", "cpu", *_ALWAYS, "critical"),
    "disk": (*_ASKED, "disk", "unreachable", "critical"),
    "updates": (*_ALWAYS, "apt", "disk", "run", "critical"),
    "failing": (
        *_ALWAYS,
        "critical",
        "disk",
        "apt",
        "unit",
        "heat",
        "warning",
        "run",
        "request",
        *_LOAD,
    ),
}
# These symptoms cover much that Muster cannot see, such as a keyboard or a black screen. Only the
# kinds listed here are called their cause; the others are shown as perhaps unrelated.
_CERTAIN = {"failing": _ALWAYS, "down": _ALWAYS, "unit": (*_ALWAYS, "unit")}
_OTHERS_SHOWN = 4


@dataclass(frozen=True)
class Finding:
    """A possible cause, with quoted `evidence`. `fix` is the tool call for the `remedy`.

    The last three fields are those of `runs.tasks.Fault`.
    """

    kind: str
    cause: Text
    evidence: Sequence[str]
    remedy: Text
    fix: dict[str, Any] | None = None
    subject: str = ""
    about: str = ""
    is_measured: bool = True
    at: datetime | None = None


@dataclass
class Report:
    """`checked` says what was examined, `gaps` what could not be; `changes` are recent events.

    `about` is its machine or job. `running` has the unit or job in question, if that runs.
    """

    findings: list[Finding] = field(default_factory=list)
    checked: list[Text] = field(default_factory=list)
    gaps: list[Text] = field(default_factory=list)
    changes: list[str] = field(default_factory=list)
    about: str = ""
    running: list[str] = field(default_factory=list)


def call(tool: str, **arguments: object) -> dict[str, Any]:
    return {"tool": tool, "arguments": arguments}


def explain(
    reports: Sequence[Report], symptom: str, language: str, redact: Callable[[str], str]
) -> ToolResult:
    """Name the likeliest cause. A finding that cannot explain the symptom is only mentioned."""

    def line(text: Text | str) -> str:
        # Redact before cutting, or half of a secret would remain.
        return one_line(redact(text if isinstance(text, str) else text.to(language)), 500)

    def section(heading: Text, items: Sequence[Text | str]) -> str:
        return "\n".join([line(heading), *(f"- {line(each)}" for each in items)]) if items else ""

    order = _EXPLAINS[symptom]
    causes = _CERTAIN.get(symptom, order)
    if symptom in {"failing", "unit"} and len({each.about for each in reports} - {""}) > 1:
        # Nothing says that the complaint is about the machine or job that happens to be down.
        causes = {*causes} & {"asked", "unit"}
    findings = sorted(
        (replace(f, about=f.about or report.about) for report in reports for f in report.findings),
        key=lambda each: order.index(each.kind) if each.kind in order else len(order),
    )
    best = findings[0] if findings and findings[0].kind in order else None
    others = [each for each in findings if each is not best]
    cause = best.kind if best and best.kind in causes else None
    limits = [translate("why-cannot-check", language)] if symptom in _CERTAIN else []
    if best:
        quoted = "\n".join(line(each).replace("```", "'''") for each in best.evidence)
        parts = [
            "" if cause else " ".join([translate("why-no-certain-cause", language), *limits]),
            line(Text("why-likeliest" if cause else "why-perhaps-unrelated", cause=best.cause)),
            quoted and f"```\n{quoted}\n```",
        ]
    else:
        checked = [line(each) for report in reports for each in report.checked]
        parts = [" ".join([translate("why-no-evidence", language), *checked, *limits])]
    parts += [
        section(Text("why-others"), [each.cause for each in others[:_OTHERS_SHOWN]]),
        section(Text("why-changes"), [each for r in reports for each in r.changes][:_OTHERS_SHOWN]),
        *(line(gap) for report in reports for gap in report.gaps),
        line(best.remedy) if best else "",
    ]
    listed = [
        {"kind": f.kind, "cause": line(f.cause), "evidence": [*map(line, f.evidence)], "fix": f.fix}
        | {"about": f.about, "subject": line(f.subject), "at": f.at and f.at.isoformat()}
        | {"is_measured": f.is_measured, "is_cause": f.kind in causes}
        for f in findings
    ]
    return ToolResult(
        ok=True,
        text="\n\n".join(filter(None, parts)),
        details="\n\n".join(section(f.cause, [*f.evidence, f.remedy]) for f in others) or None,
        data={
            "cause": cause,
            "fix": best and best.fix,
            "findings": listed,
            "lead": listed[0] if best else None,
            "examined": [each.about for each in reports if each.checked and not each.gaps],
            "running": [line(name) for each in reports for name in each.running],
        },
        untrusted=True,
    )
