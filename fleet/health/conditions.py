"""Conditions: findings as the owner sees them, one for each cause, the most severe first. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import get_args

from fleet.base.error_details import details_last, split_details, with_details
from fleet.base.finding import Finding, Fix, Severity
from fleet.base.frozen import Frozen
from fleet.base.messages import join_and, translate
from fleet.machines.readings.records import Energy, MachineHealth

_SEVERITIES = get_args(Severity)
_MOST_CONSEQUENCES = 4
_MOST_MACHINES = 8


class Condition(Frozen):
    """Something that needs the owner. `text` includes its consequences, and omits the machine.

    A failed request has the kind `todo`, and names its `run`.
    """

    id: str
    kind: str
    machine: str | None
    subject: str
    severity: Severity
    since: datetime | None
    text: str
    remedy: str = ""
    evidence: str = ""
    fix: Fix | None = None
    run: str | None = None
    consequences: tuple[str, ...] = ()
    """The ids of the findings that it causes."""
    muted_until: datetime | None = None

    @property
    def line(self) -> str:
        return f"{self.machine}: {self.text}" if self.machine else self.text


class Mute(Frozen):
    """Until `until`, a machine, a kind of condition or one condition needs nobody."""

    target: str
    until: datetime
    by: str

    def covers(self, finding: Finding) -> bool:
        return self.target == finding.machine or f"{finding.id}:".startswith(f"{self.target}:")


class Status(Frozen):
    """What needs the owner, and the fleet. `counts` has the number of machines in each status."""

    ok: bool
    at: datetime
    attention: tuple[Condition, ...]
    muted: tuple[Condition, ...]
    counts: dict[str, int]
    energy: Energy | None
    machines: tuple[MachineHealth, ...]


def conditions(
    findings: Iterable[Finding], mutes: Sequence[Mute], now: datetime, language: str = "en"
) -> list[Condition]:
    """One condition for each finding that is due and has no cause, the muted ones included."""
    by_id = {each.id: each for each in findings}
    roots, caused = list[Finding](), defaultdict[str, list[Finding]](list)
    for finding in by_id.values():
        causes = _root_causes(finding, by_id)
        if not causes:
            roots.append(finding)
        for cause in causes:
            caused[cause].append(finding)
    found = [
        _condition(each, caused[each.id], _muted_until(each, mutes, now), language)
        for each in roots
        if each.is_due(now)
    ]
    return sorted(found, key=_urgency)


def _root_causes(finding: Finding, by_id: Mapping[str, Finding]) -> list[str]:
    """The ids at the ends of its chains of causes. A cycle has no end, and so hides nothing."""
    chain = [finding.id]
    for link in chain:
        chain += [each for each in by_id[link].causes if each in by_id and each not in chain]
    return [each for each in chain[1:] if by_id.keys().isdisjoint(by_id[each].causes)]


def _condition(
    root: Finding, caused: Sequence[Finding], muted_until: datetime | None, language: str
) -> Condition:
    run = str(root.values.get("run", "-"))
    text, details = split_details(_text(root, caused, language))
    return Condition(
        id=root.id,
        kind=root.kind,
        machine=root.machine or None,
        subject=root.subject,
        severity=min((root, *caused), key=lambda each: _SEVERITIES.index(each.severity)).severity,
        since=root.since,
        text=text,
        remedy=root.message(language, "remedy"),
        evidence="\n".join(filter(None, (details_last(root.evidence), details))),
        fix=root.fix,
        run=None if run == "-" else run,
        consequences=tuple(each.id for each in caused),
        muted_until=muted_until,
    )


def _text(root: Finding, caused: Sequence[Finding], language: str) -> str:
    text, details = split_details(root.message(language))
    if same := sorted({e.machine for e in caused if e.kind == root.kind} - {"", root.machine}):
        machines = _listed(same, _MOST_MACHINES, language)
        text = translate("condition-also-on", language, text=text.rstrip("."), machines=machines)
    if listed := _consequences(caused, language):
        text = translate("condition-so", language, text=text.rstrip("."), consequences=listed)
    return with_details(text, details)


def _consequences(caused: Sequence[Finding], language: str) -> str:
    """Of several, the last clause names the jobs whose data is on the machine."""
    told = [each for each in caused if each.message(language, "consequence")]
    if len(told) == 1:
        return told[0].message(language, "consequence")
    plain = (each.model_copy(update={"values": {**each.values, "data": 0}}) for each in told)
    effects = list(dict.fromkeys(each.message(language, "consequence") for each in plain))
    listed = _listed(effects, _MOST_CONSEQUENCES, language) if effects else ""
    if not (jobs := list(dict.fromkeys(each.subject for each in told if each.values.get("data")))):
        return listed
    names = _listed(jobs, _MOST_CONSEQUENCES, language)
    return translate("condition-data-there", language, text=listed, jobs=names)


def _listed(items: Sequence[str], most: int, language: str) -> str:
    more = [translate("condition-more", language, count=len(items) - most)] if items[most:] else []
    return join_and([*items[:most], *more], language)


def _muted_until(finding: Finding, mutes: Iterable[Mute], now: datetime) -> datetime | None:
    return max((m.until for m in mutes if m.until > now and m.covers(finding)), default=None)


def _urgency(condition: Condition) -> tuple[int, bool, int]:
    """Within a severity: Muster and the cluster, then the machines with the most consequences."""
    severity = _SEVERITIES.index(condition.severity)
    return severity, condition.machine is not None, -len(condition.consequences)
