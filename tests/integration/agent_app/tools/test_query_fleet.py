"""Questions are answered in the first sentence, from a real registry behind the real API."""

import asyncio
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from agent_app.intents.results import Match
from agent_app.records import Caller
from agent_app.tools.machines.query import query_tool
from agent_app.tools.query.question import parse_question
from clients.muster_api import MusterApi
from fleet.health.stored.checks import record_checks
from fleet.home.settings import Settings
from fleet.machines.operations.results import MachineResult
from fleet.machines.readings.check import Check
from fleet.machines.readings.exporter import Filesystem
from fleet.machines.readings.table import Readings, parse_readings
from fleet.machines.registry import events
from standalone.base.errors import MusterError
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.agent_matcher import MATCHER

NAMES = ("lab-1", "lab-2", "lab-3")
ENGLISH = {
    "which machine has the most RAM": "lab-2 has 16 GB of memory, the highest of 3 machines.",
    "which has the fewest cores": "lab-1 and lab-3 each have 2 cores, the lowest of 3",
    "how many cores do I have in total": "Together, the 3 machines have 12 cores: lab-1 (2)",
    "average cores except lab three": "On average, the 2 machines have 5 cores",
    "top 2 machines by ram": "The 2 highest by memory are lab-2 (16 GB) and lab-1 (7.6 GB).",
    "is any disk nearly full?": "Yes, lab-2 uses 95 % of its fullest filesystem.",
    "is any disk over 99% full?": "No, none of the 3 machines uses more than 99 % of its",
    "how many machines have at least 8GB of RAM": "2 of the 3 machines have at least 8 GB of",
    "which PCs have over 8 GB RAM and no gpu": "lab-2 has 16 GB of memory and no GPU.",
    "what kernel is LAB1 running": "lab-1 runs kernel 6.12.1.",
    "what kernel is lab-3 running": "lab-3 runs kernel 6.12.1. Some readings are old: lab-3 (",
    "how long has lab-1 been up": "lab-1 has been up for 3 days.",
    "how hot is lab-2": "I do not know the temperature of lab-2.",
    "is anything overheating": "lab-1 is at 45 °C. I do not know the temperature of lab-2 and",
    "are all machines online": "No, lab-3 is offline.",
    "does lab-1 need a reboot": "No, lab-1 needs no reboot.",
    "how much power do my machines use": "Together, the 3 machines draw an estimated 80 W",
    "give me an overview": "1 thing needs you:\n- lab-3: offline",
    "which machines have held packages": "I do not know the held updates of",
    "who installed vim": "Muster has no record of that so far.",
    "when was lab-1 last rebooted": "Muster has no record",
    "did anything go down in the last 5 hours": "Yes, lab-3 is offline (",
    "how many machines do we have": "3 machines: lab-1, lab-2 and lab-3.",
}
GERMAN = {
    "Wie viel Platz ist noch auf allen Rechnern?": "Freier Plattenplatz: lab-1 (60 GB), lab-2",
    "Wie viel RAM hat lab-1?": "lab-1 hat 7,6 GB Arbeitsspeicher.",
    "Läuft lab-3?": "Nein, lab-3 ist offline.",
    "Welche Rechner sind nicht erreichbar?": "lab-3 ist offline.",
    "Wer hat lab-1 ausgeschaltet?": "Muster hat dazu bisher nichts verzeichnet.",
}


@pytest.fixture
def fleet(sqlite_api: Api) -> Settings:
    """Three machines: lab-1 was hot two hours ago, lab-2 has a full disk, lab-3 is offline."""
    api, now, ids = sqlite_api, datetime.now(UTC), []
    api.settings.operator_key_file.write_text(OPERATOR_KEY)
    for name, cores, memory in zip(NAMES, (2, 8, 2), (7.6, 16, 4), strict=True):
        added, hardware = api.add(name), {"cores": cores, "memory_bytes": int(memory * 2**30)}
        api.call_home(added["token"], api.report(name, hardware=hardware)).raise_for_status()
        ids.append(added["machine_id"])

    def check(number: int, hours_ago: int, used: int, celsius: float | None = None) -> Check:
        at = now - timedelta(hours=hours_ago)
        root = Filesystem(
            mount="/", size_bytes=10**11, free_bytes=(100 - used) * 10**9, used_percent=used
        )
        readings = Readings(
            at=at,
            kernel="6.12.1",
            uptime_seconds=300_000,
            reboot_required=False,
            disk_percent=used,
            filesystems=(root,),
            temperature_celsius=celsius,
        )
        return Check(ids[number], at, readings=readings)

    checks = [check(0, 2, 40, 91), check(2, 2, 10), check(0, 0, 40, 45), check(1, 0, 95)]
    checks += [Check(ids[2], now - timedelta(seconds=ago), error="timeout") for ago in (30, 15, 0)]
    rarely = api.settings.model_copy(update={"health_every": 600})
    with api.registry.write() as session:
        for each in checks:
            record_checks(session, [each], rarely)
        for outcome, detail in (("installed", "htop, vim-tiny"), ("restarted", "cron")):
            result = MachineResult.model_validate(
                {"machine": "lab-1", "status": "ok", "outcome": outcome, "detail": detail}
            )
            events.record(
                session,
                at=now - timedelta(days=3),
                kind="operation-finished",
                message=result.sentence(),
                machine_id=ids[0],
                data={"requested_by": "operator:desk", "result": result.model_dump()},
            )
    return api.settings


def ask(settings: Settings, question: str | dict[str, Any], language: str = "en") -> str:
    arguments = parse_question(question, NAMES) if isinstance(question, str) else question
    assert arguments is not None, question

    async def run() -> str:
        api = MusterApi(settings)
        caller = Caller(conversation="main", turn="1", requester="local", language=language)
        try:
            return (await query_tool(api, settings).run(arguments, caller)).whole
        finally:
            await api.close()

    return asyncio.run(run())


@pytest.mark.parametrize(("language", "expected"), [("en", ENGLISH), ("de", GERMAN)])
def test_the_answer_comes_first(fleet: Settings, language: str, expected: dict[str, str]) -> None:
    assert expected == {q: ask(fleet, q, language)[: len(start)] for q, start in expected.items()}


def test_the_answer_says_why_a_graphics_card_is_unused(sqlite_api: Api) -> None:
    api, now = sqlite_api, datetime.now(UTC)
    api.settings.operator_key_file.write_text(OPERATOR_KEY)
    added, hardware = api.add("lab-1"), {"gpus": [{"pci_id": "10de:1c03"}]}
    api.call_home(added["token"], api.report("lab-1", hardware=hardware)).raise_for_status()
    seen = parse_readings('muster_graphics{secure_boot="1"} 1\nmuster_gpu_bytes{id="10de:1c03"} 0')
    with api.registry.write() as session:
        record_checks(session, [Check(added["machine_id"], now, readings=seen)], api.settings)
    assert "is not used: Secure Boot refuses" in ask(api.settings, "which gpu does lab-1 have")
    assert "ist ungenutzt: Secure Boot" in ask(api.settings, {"attributes": ["gpu"]}, "de")


def test_commands_about_one_machine_answer_from_its_readings(fleet: Settings) -> None:
    """lab-1 has no SSH server here."""
    for sentence, start in {
        "how full is the disk of lab-1": "lab-1 uses 40 % of its fullest filesystem, has 60 GB",
        "how much memory does lab-1 have": "lab-1 has 7.6 GB of memory. I do not know the free",
        "what is the uptime of lab-1": "lab-1 has been up for 3 days.",
        "which processor does lab-1 have": "lab-1 has 2 cores.",
        "which Debian is on lab-1": "I do not know the operating system of lab-1.",
    }.items():
        found = MATCHER.match(sentence, machines=NAMES)
        assert isinstance(found, Match)
        assert "query_fleet" == found.tool
        assert start == ask(fleet, found.arguments)[: len(start)]


def test_full_follows_the_setting_as_the_health_check_does(fleet: Settings) -> None:
    """lab-1 uses 40 % of its disk, and lab-2 95 %."""
    for limit, full in ((40, {"lab-1", "lab-2"}), (95, {"lab-2"}), (96, set())):
        settings = fleet.model_copy(update={"disk_full_percent": float(limit)})
        for question in ("is any disk nearly full?", "which machines are low on disk space"):
            assert full == {name for name in NAMES[:2] if name in ask(settings, question)}


def test_history(fleet: Settings) -> None:
    assert "requested by operator:desk" in ask(fleet, "who installed htop")
    assert "im Auftrag von operator:desk" in ask(fleet, "Wer hat cron neu gestartet?", "de")
    assert "htop" in ask(fleet, "what changed on lab-1 in the last week")
    recent = ask(fleet, "what changed since yesterday")
    assert "lab-3 is offline" in recent
    assert "htop" not in recent
    assert "91 °C" in ask(fleet, "what was the peak temperature of lab-1 in the last 5 hours")
    assert "45 °C" in ask(fleet, "how hot was lab-1 in the last hour")


def test_no_part_is_dropped(fleet: Settings) -> None:
    for question, reason in (
        ("how much ram does lab-9 have", "lab-9"),
        ({"exclude": "cellar"}, "cellar"),
        ({"attributes": ["kernel"], "since": "3d"}, "no history"),
        ({"attributes": ["temperature"], "aggregate": "total"}, "added up"),
        ({"where": [{"attribute": "cores", "operator": ">", "value": "many"}]}, "compared"),
        ({"attributes": ["cores"], "events": "all"}, "not combined"),
        ({"since": "2999-01-01"}, "in the past"),
    ):
        with pytest.raises(MusterError, match=reason):
            ask(fleet, question)
