"""Declare rules, and apply them so that a finding ends only on evidence that it is over. Pure."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from fleet.base.finding import Finding, Severity

Before = Sequence[Finding]
"""A rule's own findings of the last round, for hysteresis, or to keep one that it cannot judge."""


class NoEvidence(Exception):
    """The rule cannot tell, so its findings stay as they were."""


def known[T](value: T | None) -> T:
    """The value. Raises NoEvidence if it is unknown."""
    if value is None:
        raise NoEvidence
    return value


@dataclass(frozen=True)
class Rule[View]:
    """A function from a view to findings of one `kind`, which count after `hold` seconds."""

    kind: str
    severity: Severity
    hold: float
    find: Callable[[View, Before], Iterable[Finding]]


def rule[View](
    severity: Severity, *, hold: float = 0
) -> Callable[[Callable[[View, Before], Iterable[Finding]]], Rule[View]]:
    """Declare a rule. The function's name is the kind of its findings."""
    return lambda find: Rule(find.__name__, severity, hold, find)


def apply[View](
    rules: Iterable[Rule[View]], view: View, before: Before, now: datetime, *, machine: str = ""
) -> list[Finding]:
    """The findings of all rules. `machine` is that of a view of one machine."""
    findings = list[Finding]()
    for each in rules:
        own = (_named(old, each.kind, machine) for old in before if old.kind == each.kind)
        earlier = {old.id: old for old in own}
        try:
            found = list(each.find(view, list(earlier.values())))
        except NoEvidence:
            found = list(earlier.values())
        for new in (_named(one, each.kind, machine) for one in found):
            findings.append(_dated(each, new, earlier.get(new.id), now))
    return findings


def _named(finding: Finding, kind: str, machine: str) -> Finding:
    return finding.model_copy(update={"kind": kind, "machine": machine or finding.machine})


def _dated[View](rule: Rule[View], new: Finding, old: Finding | None, now: datetime) -> Finding:
    # What a cause took down needs time to come back, so the hold starts again when that ends.
    is_new = old is None or (old.causes and not new.causes)
    due = now + timedelta(seconds=rule.hold) if old is None or is_new else old.due
    if is_new and due and new.due:  # the rule asks for a longer hold
        due = max(due, new.due)
    changes = {
        "severity": new.severity if "severity" in new.model_fields_set else rule.severity,
        "since": (old and old.since) or new.since or now,
        "due": due if due and due > now else None,  # a clock that is set back must hide nothing
        "text": old.text if old and old.values == new.values else "",
    }
    dated = new.model_copy(update=changes)
    return dated if dated.text else dated.model_copy(update={"text": dated.message("en")})
