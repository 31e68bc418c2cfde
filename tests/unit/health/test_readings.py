"""Everything that shows or judges a reading follows the table of readings."""

import os
import re
from datetime import UTC, datetime

import jinja2
import pytest

from agent_app.tools.machines.sentences import machines_sentence
from agent_app.tools.query.answer import TableAnswer
from agent_app.tools.query.arguments import Query
from agent_app.tools.query.attributes import ATTRIBUTES, Row
from agent_app.tools.query.question import parse_question
from agent_app.tools.troubleshooting.evidence import Evidence
from agent_app.tools.troubleshooting.machine_rules import ProbeRules
from cli.output import health_text
from fleet.base.messages import LANGUAGES, translate
from fleet.home.settings import Settings
from fleet.machines.readings.records import Health, History, Sample
from fleet.machines.readings.table import READINGS, Readings, parse_readings
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.product import PRODUCT
from tests.unit.health.test_health import METRICS
from tests.unit.machines.test_inventory_view import machine

NOW = datetime.now(UTC)
UPDATE = "MUSTER_TEST_UPDATE=1 ./muster test unit -k test_readings"
WANTS_UPDATE = bool(os.environ.get("MUSTER_TEST_UPDATE"))


def asked(question: str, fleet: list[Machine]) -> Query:
    query = Query.model_validate(parse_question(question, [each.name for each in fleet]))
    return query.with_limits(Settings(), fleet)


@pytest.mark.parametrize(("amount", "is_high"), [(-0.5, False), (0, True)])
@pytest.mark.parametrize(
    ("field", "threshold", "question", "causes"),
    [
        ("temperature_celsius", 85, "is anything overheating", []),
        ("memory_percent", 90, "which machines are low on memory", ["memory"]),
    ],
)
def test_one_threshold_holds_everywhere(field, threshold, question, causes, amount, is_high):
    readings = Readings(at=NOW, **{field: threshold + amount})
    health = Health(status="online", readings=readings)
    pc = machine("pc", state=MachineState.READY, ready_at=NOW, health=health)
    [condition] = asked(question, [pc]).where
    process = {"pid": 70, "name": "miner", "cpu": 0}
    evidence = Evidence(memory_percent=readings.memory_percent or 0, processes=[process])
    findings = ProbeRules("pc", evidence).findings()

    assert is_high == condition.holds(ATTRIBUTES[condition.attribute].read(Row(pc)))
    assert is_high == (str(threshold) in machines_sentence([pc]))
    assert is_high == (str(threshold) in health_text.overview_row(health, NOW)[-1])
    assert causes * is_high == [finding.kind for finding in findings]


def test_the_owners_limit_replaces_the_threshold_everywhere():
    def pc(name: str, used: float, **limits: float) -> Machine:
        readings = Readings(at=NOW, memory_percent=used)
        health = Health(status="online", readings=readings, limits=limits)
        return machine(name, state=MachineState.READY, ready_at=NOW, health=health)

    fleet = [pc("nas", 75, memory_used=70), pc("gpu", 93, memory_used=97), pc("old", 91)]
    table = {each.name: {"memory_used": each.health.readings.memory_percent} for each in fleet}
    query = asked("which machines are low on memory", fleet)
    answer = TableAnswer(query, table, NOW, "en", {}).result().text
    process = {"pid": 70, "name": "miner", "cpu": 0}
    evidence = Evidence(memory_percent=75, memory_limit=70, processes=[process])

    expected = [True, False, True]
    assert expected == [each.name in answer for each in fleet]
    counted = TableAnswer(query.model_copy(update={"aggregate": "count"}), table, NOW, "en", {})
    assert "are at their limit for memory usage" in counted.result().text
    assert expected == ["% full" in machines_sentence([each]) for each in fleet]
    assert expected == [bool(health_text.overview_row(each.health, NOW)[-1]) for each in fleet]
    assert ["memory"] == [each.kind for each in ProbeRules("nas", evidence).findings()]


@pytest.mark.parametrize(("held", "pending"), [(2, 3), (5, 0)])
def test_held_packages_are_not_pending(held: int, pending: int):
    readings = parse_readings(f'{METRICS}apt_upgrades_held{{origin="a"}} {held}\n')
    assert (pending, held) == (readings.pending_updates, readings.held_updates)


def test_package_lists_are_refreshed_without_unattended_upgrades():
    template = (PRODUCT / "roles/common/templates/auto-upgrades.conf.j2").read_text("utf-8")
    config = jinja2.Template(template).render(common_upgrades_enabled=False)
    assert 'Update-Package-Lists "1";' in config
    assert 'Unattended-Upgrade "0";' in config


def test_machine_show_has_every_reading_in_its_unit():
    readings = parse_readings(f"{METRICS}muster_uptime_seconds 300000\nmuster_reboot_required 0")
    health = Health(readings=readings.model_copy(update={"at": NOW}))
    samples = (Sample(at=NOW, online=0.5, temperature_celsius=40),)
    history = History(machine="pc", step_seconds=3600, samples=samples, energy=None)
    expected = {
        "memory": "3.7 GB",
        "memory used": "75%",
        "filesystems": "/ 90 % (0 GB)",
        "kernel": "unknown",
        "uptime": "3 days",
        "held updates": "0",
        "reboot required": "no",
        "failed units": "a.service",
        "online, 1 h": "█  50% to 50%",
        "temperature, 1 h": "█  40 °C to 40 °C",
    }
    assert expected.items() <= health_text.facts(health, history, NOW).items()


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("key", ["query-label", "query-fact"])
def test_every_attribute_has_its_texts(key: str, language: str):
    texts = {n: translate(key, language, attribute=n, value="1", count=1) for n in ATTRIBUTES}
    assert [] == [name for name, text in texts.items() if name == text]


def test_the_manual_lists_the_readings(settings: Settings):
    rows = [
        "| reading | field in JSON | metric | warning from | history |",
        "|---|---|---|---|---|",
    ]
    for field, reading in READINGS.items():
        limit = ""
        if threshold := reading.limit(settings):
            limit = translate("query-number", "en", unit=reading.unit, number=threshold)
            limit += f" (`{reading.setting}`)" if reading.setting else ""
        label = translate("query-label", "en", attribute=reading.name)
        cells = (label, f"`{field}`", f"`{reading.metric}`", limit, "yes" * reading.history)
        rows.append(f"| {' | '.join(cells)} |")
    page = PRODUCT / "docs/reference/monitoring.md"
    text = page.read_text("utf-8")
    generated, count = re.subn(r"(?m)^\| reading \|.*\n(\|.*\n)*", "\n".join([*rows, ""]), text)
    if WANTS_UPDATE:
        page.write_text(generated, "utf-8")
    assert (1, generated) == (count, page.read_text("utf-8")), f"Run: {UPDATE}"
