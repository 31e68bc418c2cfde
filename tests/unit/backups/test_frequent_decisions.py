"""Which volumes get backups between the hourly ones, where those go, and how long they stay."""

import random
from datetime import UTC, datetime, timedelta

import pytest

from fleet.backups import frequent
from fleet.backups.repository import Repository
from fleet.backups.volume_backups import VolumeBackup, expired
from fleet.backups.volume_status import Latest
from fleet.home.settings import Settings
from fleet.machines.readings.records import Downtime, Health
from fleet.machines.records import Machine
from tests.support.cluster import ready_machine

HOURLY = datetime(2027, 1, 9, 11, 47, tzinfo=UTC)
MINUTE = timedelta(minutes=1)
ON_A, ON_B = (Repository(address=f"sftp:{each}:/r", password="made-up") for each in "ab")
IN_BOTH = Latest(saved_at=HOURLY, saved_in=ON_A.name, copied_to=ON_B.name)


@pytest.mark.parametrize(
    ("last", "minutes"),
    [
        ({}, [10, 20, 30, 40, 50]),  # as an earlier release has recorded it
        ({"pause_seconds": 2, "seconds": 30, "added_bytes": 50_000_000}, [10, 20, 30, 40, 50]),
        ({"pause_seconds": 2.1}, [20, 40]),
        ({"seconds": 70}, [30]),
        ({"added_bytes": 120_000_000}, [30]),
        ({"pause_seconds": 6.1}, []),
        ({"seconds": 91}, []),
        ({"added_bytes": 151_000_000}, []),
        ({"interval_hours": 24}, []),
        ({"has_frequent_failed": True}, []),
        ({"suspicion": "shrunk"}, []),
        ({"inconsistent_backup": "0a1b"}, []),
        ({"saved_at": None}, []),
    ],
)
def test_the_last_backups_cost_sets_the_interval(last: dict, minutes: list[int]) -> None:
    latest, made = Latest.model_validate({"saved_at": HOURLY + MINUTE} | last), []
    for minute in range(10, 60, 10):
        if frequent.is_due(latest, now := HOURLY + minute * MINUTE):
            made.append(minute)
            latest = latest.model_copy(update={"saved_at": now + MINUTE / 2})
    assert minutes == made


def test_five_rounds_lie_between_two_hourly_backups(settings: Settings) -> None:
    rounds = {frequent.round_at(settings, HOURLY + n * MINUTE) for n in range(70)}
    assert {None, *(HOURLY + n * MINUTE for n in range(10, 60, 10))} == rounds


def test_frequent_backups_are_on_unless_disabled_or_the_interval_is_longer(settings) -> None:
    choices = ({}, {"backup_frequent": False}, {"backup_interval_hours": 2})
    found = [frequent.is_enabled(settings.model_copy(update=each)) for each in choices]
    assert [True, False, False] == found


def machine(name: str, **health: object) -> Machine:
    made = ready_machine(name, f"192.0.2.{ord(name)}", ())
    return made.model_copy(update={"health": Health(status="online").model_copy(update=health)})


@pytest.mark.parametrize(
    "state",
    [
        {"status": "off", "downtime": Downtime.model_construct(kind="asleep")},
        {"downtime": Downtime.model_construct(kind="asleep")},
        {"status": "offline"},
        {"status": "unknown"},
        {"failing_since": HOURLY},
    ],
)
@pytest.mark.parametrize(
    ("holder", "down", "expected"),
    [
        ("c", "", (ON_A, None)),
        ("c", "a", (ON_B, None)),
        ("c", "b", (ON_A, None)),
        ("c", "ab", None),
        ("c", "c", None),
        ("a", "", (ON_A, ON_B)),
        ("a", "b", None),
        ("b", "", (ON_A, None)),
        ("b", "a", None),
    ],
)
def test_a_route_uses_only_awake_machines_and_survives_the_volumes_machine(
    holder, down, expected, state
):
    fleet = {name: machine(name, **(state if name in down else {})) for name in "abc"}
    assert expected == frequent.route(IN_BOTH, fleet[holder], [ON_A, ON_B], [*fleet.values()])


def test_a_frequent_backup_skips_a_repository_that_lacks_the_volume() -> None:
    a, c = machine("a"), machine("c")
    last = Latest(saved_at=HOURLY, saved_in=ON_A.name)
    assert frequent.route(last, c, [ON_A, ON_B], [machine("a", status="off"), c]) is None
    assert (ON_A, None) == frequent.route(last, a, [ON_A, ON_B], [a, c]), "it has no other"


@pytest.mark.parametrize("seed", range(30))
def test_frequent_backups_never_change_which_others_stay(settings: Settings, seed: int) -> None:
    chance, time, made = random.Random(seed), HOURLY - timedelta(days=500), list[VolumeBackup]()
    while (time := time + chance.choice([10, 10, 10, 10, 60, 300, 15_000]) * MINUTE) < HOURLY:
        is_frequent = chance.random() < 0.7
        flags = {"is_frequent": is_frequent}
        flags["is_inconsistent"] = not is_frequent and chance.random() < 0.2
        made.append(
            VolumeBackup.model_validate({"id": str(time), "time": time, "machine": "a"} | flags)
        )
    deleted = [chance.choice(made).time] * (seed % 2)
    old = expired(settings, made, HOURLY, deleted)
    ordinary = [each for each in made if not each.is_frequent]
    assert expired(settings, ordinary, HOURLY, deleted) == [x for x in old if not x.is_frequent]
    assert [each for each in made if not each.is_inconsistent][-1] not in old


def test_frequent_backups_stay_for_six_hours_before_the_newest(settings: Settings) -> None:
    made = [
        VolumeBackup(
            id=str(n), time=HOURLY - n * frequent.ROUND, machine="a", is_frequent=n % 6 > 0
        )
        for n in range(144)
    ]
    for now in (HOURLY, HOURLY + timedelta(days=30)):  # also if the machine is dead since
        kept = {*made} - {*expired(settings, made, now)}
        assert {*range(36), *range(0, 144, 6)} == {int(each.id) for each in kept}
