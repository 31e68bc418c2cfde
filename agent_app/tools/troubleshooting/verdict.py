"""Decides from a repeated diagnosis whether a fault is gone. Pure."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from agent_app.runs.tasks import Fault, State
from fleet.base.messages import translate
from fleet.machines.operations.units import SERVICE

_UNITS = frozenset({"asked", "unit"})


@dataclass(frozen=True)
class Verdict:
    """If it `may_lag`, the monitor's next reading can change it."""

    state: State
    text: str
    may_lag: bool = False


def narrowed(arguments: Mapping[str, Any], fault: Fault) -> dict[str, Any]:
    """The arguments that look for this fault again."""
    # A unit that was merely stopped would vanish from the list of failed ones.
    is_unit = fault.kind == "unit" and re.match(SERVICE, fault.subject)
    unit = {"service": fault.subject.removesuffix(".service")} if is_unit else {}
    return {**arguments, "target": fault.about, **unit}


def unknown(reason: str, language: str, *, may_lag: bool = False) -> Verdict:
    return Verdict("unverified", translate("task-unknown", language, reason=reason), may_lag)


def verdict(fault: Fault, data: Mapping[str, Any], since: datetime, language: str) -> Verdict:
    """Judge by the `data` of `troubleshoot`, after a change that had ended at `since`."""

    def say(key: str, of: Fault = fault) -> str:
        return translate(key, language, fault=of.cause, about=of.about, subject=of.subject)

    def fixed(key: str) -> Verdict:
        # What was never called the cause says nothing about the owner's complaint.
        return Verdict(
            "verified", f"{say('task-works')} {say(key)}" if fault.is_cause else say(key)
        )

    is_running = fault.subject in data.get("running", ())
    if fault.kind in _UNITS and is_running:
        return fixed("task-running")
    found = [Fault.model_validate(each) for each in data.get("findings", ())]
    found = [each for each in found if not (is_running and each.at and each.at < since)]
    same = [each for each in found if _is_same(each, fault)]
    causes = [each for each in found if each.is_cause or each.kind == "unreachable"]
    # The kernel's log keeps an OOM kill for a day, whatever has been done about it.
    if left := [each for each in (*same, *causes) if each.is_measured and each.kind != "oom"]:
        return Verdict("broken", say("task-broken", left[0]))
    is_examined = fault.about in data.get("examined", ())
    if not is_examined or fault.kind in _UNITS:
        return unknown(say("task-not-running" if is_examined else "task-not-examined"), language)
    if same and (not fault.is_measured or fault.kind == "oom"):
        return unknown(say("task-still-reported", same[0]), language, may_lag=not fault.is_measured)
    return fixed("task-gone")


def _is_same(one: Fault, other: Fault) -> bool:
    return one.subject == other.subject and (bool(one.subject) or one.kind == other.kind)
