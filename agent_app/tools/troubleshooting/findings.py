"""Ranks possible causes by symptom and builds the answer. Pure."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from agent_app.models import ToolResult
from agent_app.plain_text import one_line
from fleet.messages import Text, translate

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
_OTHERS_SHOWN = 4


@dataclass(frozen=True)
class Finding:
    """A possible cause, with quoted `evidence`. `fix` is the tool call for the `remedy`."""

    kind: str
    cause: Text
    evidence: Sequence[str]
    remedy: Text
    fix: dict[str, Any] | None = None
    subject: str = ""


@dataclass
class Report:
    """`checked` says what was examined, `gaps` what could not be; `changes` are recent events.

    `about` is its machine or job.
    """

    findings: list[Finding] = field(default_factory=list)
    checked: list[Text] = field(default_factory=list)
    gaps: list[Text] = field(default_factory=list)
    changes: list[str] = field(default_factory=list)
    about: str = ""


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
    findings = sorted(
        (finding for report in reports for finding in report.findings),
        key=lambda each: order.index(each.kind) if each.kind in order else len(order),
    )
    best = findings[0] if findings and findings[0].kind in order else None
    others = [each for each in findings if each is not best]
    if best:
        quoted = "\n".join(line(each).replace("```", "'''") for each in best.evidence)
        parts = [line(Text("why-likeliest", cause=best.cause)), quoted and f"```\n{quoted}\n```"]
    else:
        checked = [line(each) for report in reports for each in report.checked]
        parts = [" ".join([translate("why-no-evidence", language), *checked])]
    parts += [
        section(Text("why-others"), [each.cause for each in others[:_OTHERS_SHOWN]]),
        section(Text("why-changes"), [each for r in reports for each in r.changes][:_OTHERS_SHOWN]),
        *(line(gap) for report in reports for gap in report.gaps),
        line(best.remedy) if best else "",
    ]
    listed = [
        {"kind": f.kind, "cause": line(f.cause), "evidence": [*map(line, f.evidence)], "fix": f.fix}
        for f in findings
    ]
    return ToolResult(
        ok=True,
        text="\n\n".join(filter(None, parts)),
        details="\n\n".join(section(f.cause, [*f.evidence, f.remedy]) for f in others) or None,
        data={"cause": best and best.kind, "fix": best and best.fix, "findings": listed},
        untrusted=True,
    )
