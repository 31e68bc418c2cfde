"""Makes findings of Muster's conditions, and adds what was just measured to them. Pure."""

from collections.abc import Sequence
from dataclasses import replace

from agent_app.tools.machines.conditions import concerned, is_approval
from agent_app.tools.troubleshooting.findings import Finding, Report, call
from fleet.base.messages import Text
from fleet.health.conditions import Condition


def with_conditions(
    reports: Sequence[Report], conditions: Sequence[Condition], language: str, *, everything: bool
) -> list[Report]:
    """The conditions that concern the reports, or `everything`, and then the reports.

    A finding about the same subject, or with the same fix, becomes the condition's evidence.
    """
    rest = [replace(each, findings=[*each.findings]) for each in reports]
    found = []
    for condition in conditions:
        names = concerned(condition)
        related = [each for each in rest if each.about in names]
        if is_approval(condition) or not (related or everything):
            continue
        finding = _finding(condition, related[0].about if related else "")
        same = ((r, f) for r in related for f in r.findings if _is_same(f, finding))
        if pair := next(same, None):
            report, measured = pair
            report.findings.remove(measured)
            finding = _merged(finding, replace(measured, about=report.about), language)
        found.append(finding)
    return [Report(found), *rest]


def _finding(condition: Condition, about: str) -> Finding:
    fix = call(condition.fix.tool, **condition.fix.arguments) if condition.fix else None
    if condition.run and condition.severity == "request":
        fix = call("retry_run", run=condition.run)
    cause, remedy = (Text("why-quote", text=each) for each in (condition.line, condition.remedy))
    evidence = [condition.evidence] if condition.evidence else []
    kind = "heat" if condition.kind == "overheating" else condition.severity
    return Finding(kind, cause, evidence, remedy, fix, condition.subject, about, is_measured=False)


def _is_same(one: Finding, other: Finding) -> bool:
    if one.subject and one.subject == other.subject:
        return True
    return one.fix is not None and one.fix == other.fix


def _merged(condition: Finding, measured: Finding, language: str) -> Finding:
    advice = measured if measured.fix or not condition.fix else condition
    evidence = [*condition.evidence, measured.cause.to(language), *measured.evidence]
    return replace(
        measured, cause=condition.cause, evidence=evidence, remedy=advice.remedy, fix=advice.fix
    )
