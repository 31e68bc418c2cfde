"""The rules for Muster itself, and the settings of notifications."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from fleet.base.finding import Finding
from fleet.health.conditions import conditions
from fleet.health.rule import apply
from fleet.health.rules.muster import RULES, explained
from fleet.health.rules.own_state import Certificate, Files, Own, Program
from fleet.home.live_runs import LiveRun
from fleet.home.settings import Settings, load_settings
from standalone.base.errors import SetupFailed

NOW = datetime(2026, 12, 1, 12, tzinfo=UTC)
UP, DOWN, BUSY = Program("answers"), Program("silent"), Program("unknown")
FILES = Files(False, "", "/var", 50, 10**9, (), ())
FULL = replace(FILES, used_percent=100, free_bytes=0)


def items(*views, others=(), language="en"):
    """The conditions after each view; the views are 30 s apart."""
    well, found, shown = Own(NOW, Settings(), UP, UP, UP, (), (), "", "", FILES), [], []
    for number, changes in enumerate(views):
        now = NOW + timedelta(seconds=30 * number)
        found = apply(RULES, replace(well, now=now, **changes), found, now)
        shown.append(conditions(explained([*found, *others]), [], now, language))
    return shown


@pytest.mark.parametrize(
    ("states", "expected"),
    [
        ([DOWN, BUSY, BUSY, UP], [0, 0, 0, 0]),
        ([DOWN, DOWN, BUSY, UP], [0, 1, 1, 0]),
    ],
    ids=["a quick restart is silent", "only an answer ends it"],
)
@pytest.mark.parametrize("program", ["prefect", "worker", "agent"])
def test_a_program_that_stops(program, states, expected):
    assert expected == [len(each) for each in items(*({program: state} for state in states))]


def test_a_paused_pool_stays_a_condition_while_prefect_cannot_be_asked():
    shown = items(*({"is_pool_paused": each} for each in (True, None, False)))
    assert [["pool_paused"], ["pool_paused"], []] == [[c.kind for c in each] for each in shown]


def test_a_missing_repository_explains_the_failed_backup():
    failed = Finding(kind="backup_failed", values={"reason": "no repository"})
    [[found]] = items({"files": replace(FILES, missing_repository="/mnt/usb")}, others=[failed])
    assert "The backup repository in /mnt/usb is missing" == found.text


def test_the_worker_gets_time_to_return_after_prefect():
    down = {"prefect": DOWN, "worker": BUSY}
    shown = items(down, down, {"worker": DOWN}, {})
    text = "Prefect does not answer, so no operation, backup or schedule can start"
    assert [[], [text], [], []] == [[each.text for each in found] for found in shown]


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (FULL, ["home_disk_full"]),
        (replace(FULL, machine="control"), []),
        (replace(FILES, used_percent=95, free_bytes=10**11), []),
    ],
    ids=["full", "the machine's own rule reports it", "a large disk"],
)
def test_the_homes_disk(files, expected):
    assert expected == [each.id for each in items({"files": files})[0]]


@pytest.mark.parametrize("machine", ["", "control"])
def test_a_full_disk_is_one_item_with_all_that_it_stops(machine):
    view = {"files": replace(FULL, machine=machine), "registry_error": "full", "prefect": DOWN}
    others = [Finding(kind="unknown", values={"count": 3})]
    others += [Finding(kind="disk_full", machine=machine, subject="/var")] if machine else []
    (only,) = items(view, view, others=others)[1]
    assert only.text.startswith("Muster's own disk (/var) is full")


def test_the_members_certificates_are_one_item_until_they_are_renewed():
    def view(*expiries):
        found = tuple(Certificate("member", f"pc-{n}", each) for n, each in enumerate(expiries))
        return {"files": replace(FILES, certificates=found)}

    soon, late = NOW + timedelta(days=9), NOW + timedelta(days=45)
    shown = items(view(soon, soon, late), view(None, None, late), view(late, late), language="de")
    line = "pc-0: das Cluster-Zertifikat läuft am 2026-12-10 ab (auch auf pc-1)"
    assert [[line], [line], []] == [[each.line for each in found] for found in shown]


def test_a_failure_of_lego_is_an_item_until_it_succeeds():
    failed = {"files": replace(FILES, public_certificate_failure="access denied")}
    (only,), afterwards = items(failed, {"files": FILES})
    assert "public_certificate_failed" == only.kind
    assert not afterwards


def test_a_locale_names_a_language():
    assert "de" == Settings(notify_language="de_DE.UTF-8").notify_language


@pytest.mark.parametrize(
    "wrong", [{"notify_language": "made-up"}, {"heartbeat_url": "example.org/made-up"}]
)
def test_a_wrong_setting_is_refused_without_its_value(wrong):
    with pytest.raises(SetupFailed, match="must be") as raised:
        load_settings(**wrong)
    assert "made-up" not in str(raised.value)


@pytest.mark.parametrize("language", ["en", "de"])
def test_a_stalled_run_shows_its_last_output_until_it_moves(language):
    run = LiveRun(name="install", step="pc-1: apt", moved_at=0, output=("waiting for a disk",))
    moved = run.model_copy(update={"moved_at": 700})
    seen = [(run, 599), (run, 600), (None, 650), (moved, 700)]
    shown = items(*({"runs": {"r": each}, "clock": at} for each, at in seen), language=language)
    assert [0, 1, 1, 0] == list(map(len, shown))
    assert shown[1][0].text.endswith(": waiting for a disk")
    assert "cancel_run" == shown[1][0].fix.tool
