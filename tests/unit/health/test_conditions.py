"""Findings end only on evidence, and those with one cause are one condition."""

import re
from datetime import UTC, datetime, timedelta

import pytest

from catalogue.entries import operations
from fleet.base.finding import Finding
from fleet.base.messages import LANGUAGES, LOCALES
from fleet.base.schedules import parse_until
from fleet.health import machine_status
from fleet.health.conditions import Mute, conditions
from fleet.health.machine_status import after_check
from fleet.health.rule import apply, known, rule
from fleet.health.rules import cluster, muster
from fleet.machines.readings.check import Check
from fleet.machines.readings.exporter import Filesystem
from fleet.machines.readings.records import Health
from fleet.machines.readings.table import Readings
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from tests.unit.cli.test_cli_reference import WANTS_UPDATE

NOW = datetime(2026, 12, 1, 12, tzinfo=UTC)
OFFLINE = Finding(kind="offline", machine="pc-1", severity="critical")
OLD = Finding(kind="backup_old", values={"day": "Monday"}, causes=("offline:pc-1",))
TYPO = Finding(kind="todo", severity="request", text="No such package.", values={"summary": ""})


def after(seconds):
    return NOW + timedelta(seconds=seconds)


@rule("warning", hold=20)
def backup_missing(causes, _):
    if known(causes) != "fine":
        yield Finding(causes=causes)


@pytest.mark.parametrize(
    ("views", "expected"),
    [
        ([(), (), ()], [False, False, True]),
        ([(), "fine", (), ()], [False] * 4),
        ([(), (), (), None, None, "fine"], [False, False, True, True, True, False]),
        ([("x",), ("x",), ("x",), (), (), ()], [False, False, True, False, False, True]),
    ],
    ids=["hold", "interrupted", "no evidence", "hold after its cause"],
)
def test_a_finding_counts_after_its_hold_and_ends_on_evidence(views, expected):
    found, counted = [], []
    for number, view in enumerate(views):
        found = apply([backup_missing], view, found, after(10 * number))
        counted.append(any(each.is_due(after(10 * number)) for each in found))
    assert expected == counted


def test_one_cause_is_one_item_and_outages_come_before_requests():
    assert ["pc-1: offline, so the newest backup is from Monday", "No such package."] == [
        each.line for each in conditions([TYPO, OLD, OFFLINE], [], NOW)
    ]
    assert ["backup_old"] == [each.id for each in conditions([OLD], [], NOW)]


def test_a_cycle_of_causes_hides_nothing():
    circular = OFFLINE.model_copy(update={"causes": ("backup_old",)})
    assert 2 == len(conditions([OLD, circular], [], NOW))


@pytest.mark.parametrize(
    ("target", "hours", "is_muted"),
    [
        ("pc-1", 1, True),
        ("offline", 1, True),
        ("offline:pc-1", 1, True),
        ("offline:pc-1", 0, False),
        ("offline:pc-", 1, False),
        ("pc-10", 1, False),
    ],
)
def test_a_mute_covers_a_machine_a_kind_or_one_condition(target, hours, is_muted):
    mute = Mute(target=target, until=NOW + timedelta(hours=hours), by="op")
    assert [is_muted] == [bool(c.muted_until) for c in conditions([OFFLINE, OLD], [mute], NOW)]


def test_the_end_of_a_mute_is_a_duration_or_a_time():
    assert after(7200) == parse_until("2H", NOW)
    assert after(20 * 3600) == parse_until("morgen", NOW)
    for wrong in ("0h", "9999w", "soon"):
        with pytest.raises(InvalidRequest):
            parse_until(wrong, NOW)


@pytest.mark.parametrize(("scale", "end"), [(1, 300), (0.1, 30)])
def test_a_new_machine_has_a_grace_period_for_warnings(settings, scale, end):
    settings = settings.model_copy(update={"wait_scale": scale})
    full = Readings(
        filesystems=[Filesystem(mount="/", size_bytes=1, free_bytes=0, used_percent=99)]
    )
    health, seen = Health(), []
    for seconds in (0, end - 10, end):
        health = after_check(health, Check("id", after(seconds), full), settings, "pc-1")
        seen.append([each.id for each in health.problems if each.kind == "disk_full"])
    assert [[], [], ["disk_full:pc-1:/"]] == seen


def test_a_problem_that_an_earlier_release_stored_stays_open(settings):
    stored = Health.model_validate_json(
        '{"status": "online", "last_seen": "2026-11-30T12:00:00Z", "problems": '
        '[{"kind": "disk_full", "subject": "/", "text": "filesystem / is 95% full"}]}'
    )
    health = after_check(stored, Check("id", NOW), settings, "pc-1")
    assert ["filesystem / is 95% full"] == [each.message("en") for each in health.problems]


def test_a_problem_that_a_later_release_stored_is_shown_until_the_next_check(settings):
    later = Finding(kind="of_a_later_release", text="the fan has stopped", since=NOW)
    assert [later.text] == [each.text for each in conditions([later], [], NOW, "de")]
    assert () == after_check(Health(problems=(later,)), Check("id", NOW), settings).problems


RULES = (*machine_status.RULES, *cluster.RULES, *muster.RULES)


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_rule_has_a_text_and_a_remedy(language):
    texts = "".join(each.read_text() for each in (LOCALES / language).glob("conditions*.ftl"))
    keys = (
        f"condition-{r.kind.replace('_', '-')}{end} =" for r in RULES for end in ("", "-remedy")
    )
    assert [] == [key for key in keys if key not in texts]


def test_every_fix_is_an_operation_or_a_flow():
    source = "".join(each.read_text() for each in (PRODUCT / "fleet/health").rglob("*.py"))
    fixes = set(re.findall(r'(?:tool=|fix\()"(\w+)"', source))
    flows = {f"flow_{each.stem}" for each in (PRODUCT / "flows").glob("*.py")}
    assert "wake_machine" in fixes
    assert fixes - {"cancel_run"} <= flows | {each.tool for each in operations().values()}


def test_the_manual_lists_the_rules():
    """With the part of each docstring that says when the condition begins."""
    lines = ""
    for each in RULES:
        kind = f"**`{each.kind}`**" if each.severity == "critical" else f"`{each.kind}`"
        begins = re.split(r"; |\. Ends ", each.find.__doc__.splitlines()[0])[0]
        lines += f"- {kind}: {begins.rstrip('.')}.\n"
    page = PRODUCT / "docs/reference/monitoring.md"
    text = page.read_text("utf-8")
    generated, count = re.subn(r"(?<=<!-- rules -->\n)(- .*\n)+", lines, text)
    assert 1 == count
    if WANTS_UPDATE:
        page.write_text(generated, "utf-8")
    assert generated == page.read_text("utf-8"), "Run this test with MUSTER_TEST_UPDATE=1."
