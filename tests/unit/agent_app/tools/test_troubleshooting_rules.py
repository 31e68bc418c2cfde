"""Which cause is named for a symptom, and which fix is safe to suggest."""

import re
from typing import Any

import pytest

from agent_app.intents.results import Match
from agent_app.records import ToolResult
from agent_app.tools.troubleshooting.conditions import with_conditions
from agent_app.tools.troubleshooting.evidence import Evidence
from agent_app.tools.troubleshooting.findings import Report, explain
from agent_app.tools.troubleshooting.machine_rules import ProbeRules
from agent_app.tools.troubleshooting.question import parse_complaint
from fleet.base.messages import LANGUAGES, translate
from fleet.health.conditions import Condition
from tests.support.agent_matcher import MATCHER

BUSY = {"pid": 70, "name": "miner", "cpu": 99, "memory": 10**6}
UNIT = {"name": "web.service", "state": "failed", "result": "exit-code"}
FULL = {"mount": "/", "percent": 99, "free": 0, "largest": [["/home/photos", 10**10]]}


def answer(symptom: str, **evidence: Any) -> ToolResult:
    findings = ProbeRules("lab-1", Evidence(**evidence)).findings()
    return explain([Report([*findings])], symptom, "en", lambda text: text.replace("s3cret", "***"))


def broken_source(name: str, working: int) -> dict[str, Any]:
    return {
        "apt": {
            "errors": ["E: 404"],
            "files": [f"/etc/apt/sources.list.d/{name}"],
            "working": working,
        }
    }


@pytest.mark.parametrize(
    ("symptom", "cause"), [("slow", "cpu"), ("disk", "disk"), ("failing", None), ("down", None)]
)
def test_the_cause_fits_the_symptom(symptom: str, cause: str | None) -> None:
    found = answer(symptom, processes=[BUSY], units=[UNIT], filesystems=[FULL])
    assert cause == found.data["cause"]
    assert "web.service on lab-1 has failed" in found.text


@pytest.mark.parametrize(
    ("evidence", "command"),
    [
        ({"filesystems": [FULL]}, None),
        ({"filesystems": [FULL | {"caches": {"apt": 10**9}}]}, ["apt-get", "clean"]),
        ({"processes": [BUSY], "sudo": ["sudo", "-n"]}, ["sudo", "-n", "kill", "70"]),
        ({"processes": [BUSY | {"cpu": 0}], "memory_percent": 97}, ["kill", "70"]),
        ({"processes": [BUSY | {"pid": -1}]}, None),
        ({"processes": [BUSY | {"name": "dpkg"}]}, None),
        ({"units": [UNIT | {"name": "a on all machines"}]}, None),
        (broken_source("debian.sources", 1), None),
        (broken_source("extra.list", 0), None),
        ({"io_wait": 60}, None),
        ({"oom_kills": ["Out of memory: Killed process 7"]}, None),
    ],
)
def test_only_safe_fixes_are_suggested(evidence: dict[str, Any], command: list[str] | None) -> None:
    data = answer("failing", **evidence).data
    assert data["lead"]
    assert command == (data["fix"] and data["fix"]["arguments"]["command"])


def condition(kind: str, machine: str, subject: str, severity: Any) -> Condition:
    values = {"kind": kind, "machine": machine, "subject": subject, "severity": severity}
    return Condition(id=f"{kind}:{machine}:{subject}", since=None, text=kind, **values)


def test_a_condition_of_any_kind_is_a_cause_and_a_measurement_its_evidence() -> None:
    conditions = [
        condition("fan_stuck", "lab-1", "fan2", "critical"),
        condition("fan_stuck", "lab-2", "fan2", "critical"),
        condition("unit_failed", "lab-1", "web.service", "warning"),
    ]
    measured = ProbeRules("lab-1", Evidence(units=[UNIT | {"journal": ["no port"]}])).findings()
    reports = with_conditions(
        [Report([*measured], about="lab-1")], conditions, "en", everything=False
    )
    fan, unit = explain(reports, "failing", "en", str).data["findings"]
    assert ("lab-1: fan_stuck", "lab-1: unit_failed") == (fan["cause"], unit["cause"])
    assert ("no port", "restart_service") == (unit["evidence"][-1], unit["fix"]["tool"])


def test_a_journal_stays_quoted_and_loses_its_secrets() -> None:
    found = answer("failing", units=[UNIT | {"journal": ["```", "\x1b[2J" + "x" * 495 + "s3cret"]}])
    assert found.untrusted
    assert 2 == found.text.count("```")
    assert "s3c" not in found.model_dump_json()
    assert "\x1b" not in found.text


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Why is lab one so slow?", {"target": "lab-1", "symptom": "slow"}),
        ("Wieso antwortet lab-1 nicht mehr?", {"target": "lab-1", "symptom": "down"}),
        ("why does apt fail on lab-1", {"target": "lab-1", "symptom": "updates"}),
        ("why is nginx down on lab-1", {"target": "lab-1", "symptom": "down", "service": "nginx"}),
        ("why does the web job keep crashing", {"target": "web", "symptom": "failing"}),
        ("why is everything so slow", {"symptom": "slow"}),
        ("", {}),
    ],
)
def test_complaints(text: str, expected: dict[str, str]) -> None:
    assert expected == parse_complaint(text, ["lab-1"])


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize(
    ("fix", "tool"),
    [
        ("wake", "wake_machine"),
        ("restart", "restart_service"),
        ("command", "ssh"),
        ("provision", "provision"),
    ],
)
def test_a_suggested_sentence_is_understood(language: str, fix: str, tool: str) -> None:
    values = {"machine": "lab-1", "service": "shop", "command": "kill 70", "purpose": "kill"}
    sentence = re.split("[“”„]", translate(f"why-fix-{fix}", language, **values))[1]
    found = MATCHER.match(sentence, machines=["lab-1"])
    assert isinstance(found, Match)
    assert tool == found.tool
