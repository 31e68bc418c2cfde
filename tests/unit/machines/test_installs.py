"""How an installation stands, and which reports of it count. Pure."""

import re
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from pydantic import ValidationError

from fleet.machines.hardware import read_hardware
from fleet.machines.records import DiskSelector, Grant, GrantKind, Machine
from fleet.machines.registry import grant_rules, install_status, installs
from fleet.machines.registry.installs import Phase
from fleet.machines.states import MachineState
from standalone.base.errors import InvalidRequest

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
LATER = NOW + timedelta(seconds=901)


def grant(**changes: Any) -> Grant:
    values: dict[str, Any] = {
        "id": "g",
        "machine_id": "m",
        "machine_name": "node-3",
        "kind": GrantKind.INSTALL,
        "disk": DiskSelector(by="serial", value="WD-1"),
        "created_at": NOW,
        "created_by": "op",
        "expires_at": NOW + timedelta(hours=1),
        "claimed_at": None,
        "claimed_from": None,
        "assets_version": None,
        "fetched_at": None,
        "fetched_from": None,
        "phase": None,
        "last_report_at": None,
        "last_line": None,
        "finished_at": None,
        "outcome": None,
        "revoked_at": None,
    }
    return Grant(**(values | changes))


def machine(state: MachineState = MachineState.INSTALLING) -> Machine:
    return Machine(
        id="m",
        name="node-3",
        state=state,
        reason=None,
        address=None,
        mac=None,
        boot_id=None,
        ssh_host_keys=None,
        hardware=None,
        created_at=NOW,
        updated_at=NOW,
        ready_at=None,
    )


@pytest.mark.parametrize(
    ("changes", "after", "expected"),
    [
        ({}, 0, True),
        ({}, 3599, True),
        ({}, 3600, False),
        ({}, -1, False),
        ({"claimed_at": NOW}, 0, False),
        ({"revoked_at": NOW}, 0, False),
    ],
)
def test_a_grant_lives_from_its_making_to_its_end(
    changes: dict[str, Any], after: int, expected: bool
) -> None:
    """Claimed, revoked and expired ones are dead, and one from the future is not alive yet."""
    assert expected == grant_rules.is_live(grant(**changes), NOW + timedelta(seconds=after))


DISKS = (
    {"name": "sda", "serial": "OLD", "size_bytes": 80 * 10**9, "health": "failing"},
    {"name": "sdb", "serial": "NEW", "size_bytes": 250 * 10**9, "health": "passed"},
    {"name": "sdc", "serial": "STICK", "size_bytes": 4 * 10**9, "health": "failing"},
)


@pytest.mark.parametrize(
    ("selector", "disks", "warned"),
    [
        (DiskSelector(by="serial", value="OLD"), DISKS, True),
        (DiskSelector(by="serial", value="NEW"), DISKS, False),
        (DiskSelector(by="smallest"), DISKS, True),
        (DiskSelector(by="smallest"), DISKS[1:], False),
        (DiskSelector(by="serial", value="OLD"), (), False),
    ],
)
def test_a_disk_that_expects_to_fail_is_told(
    selector: DiskSelector, disks: tuple[dict[str, Any], ...], warned: bool
) -> None:
    """For the one that was chosen, not for its neighbours."""
    warning = grant_rules.health_warning(selector, read_hardware({"disks": disks}))
    assert warned == ("expects to fail soon" in warning)
    assert warned or not warning


@pytest.mark.parametrize(
    ("told", "new", "news"),
    [
        (None, "started", True),
        ("started", "started", False),
        ("started", "partitioned", True),
        ("partitioned", "disk-chosen", False),
        ("base-installed", "finished", True),
        ("started", "aborted", True),
    ],
)
def test_a_report_counts_once_and_forward(told: str | None, new: str, news: bool) -> None:
    """A phase told again, and one that lies behind, are no news."""
    assert news == installs.judge(grant(claimed_at=NOW, phase=told), Phase(new))


def test_nothing_counts_after_the_end() -> None:
    """A grant that has ended stays as it ended."""
    ended = grant(claimed_at=NOW, phase="aborted", finished_at=NOW, outcome="aborted")
    assert not any(installs.judge(ended, p) for p in Phase if p is not Phase.INSPECTED)


@pytest.mark.parametrize(
    ("kind", "phase"),
    [
        (GrantKind.INSTALL, Phase.INSPECTED),
        (GrantKind.INSPECT, Phase.FINISHED),
        (GrantKind.INSPECT, Phase.PARTITIONED),
    ],
)
def test_a_phase_of_the_other_kind_is_refused(kind: GrantKind, phase: Phase) -> None:
    """An inspection cannot say that it has installed, nor an installer that it inspected."""
    with pytest.raises(InvalidRequest):
        installs.judge(grant(kind=kind), phase)


DONE = grant(claimed_at=NOW, finished_at=NOW, outcome="installed")
ABORTED = grant(claimed_at=NOW, finished_at=NOW, outcome="aborted")
HOURS_LATER = NOW + timedelta(hours=2)


@pytest.mark.parametrize(
    ("state", "found", "now", "is_waiting", "expected", "told"),
    [
        ("discovered", None, NOW, True, "none waiting 0 owner", "without a restart"),
        ("discovered", None, NOW, False, "none away 0 owner", "Then start the PC"),
        ("approved", grant(), NOW, True, "waiting starting 1", "erases the disk WD-1"),
        ("approved", grant(), NOW, False, "waiting restart 1 owner", "Switch node-3 on"),
        ("approved", grant(), HOURS_LATER, False, "expired expired 0 owner", "again, then start"),
        ("approved", grant(revoked_at=NOW), NOW, False, "revoked withdrawn 0 owner", "own disk"),
        ("installing", grant(claimed_at=NOW), NOW, False, "running installing 1", "loading"),
        (
            *("installing", grant(claimed_at=NOW, phase="partitioned"), NOW, False),
            *("running installing 2", "base system"),
        ),
        ("installing", grant(claimed_at=NOW), LATER, False, "stale silent 1 owner", "for 15 min"),
        ("failed", ABORTED, NOW, True, "ended install-failed 1 owner", "approve it again."),
        ("installed", DONE, NOW, False, "ended first-start 4", "new system"),
        ("installed", DONE, LATER, False, "ended not-back 4 owner", "boot menu"),
        ("called-home", DONE, LATER, False, "ended configuring 5", "nothing to do"),
        ("failed", DONE, LATER, False, "ended setup-failed 5 owner", "no new installation"),
        ("ready", DONE, LATER, False, "ended ready 6", "is ready"),
        (
            *("discovered", grant(kind=GrantKind.INSPECT, disk=None), NOW, False),
            *("waiting inspect-restart 0 owner", "changes nothing"),
        ),
    ],
)
def test_the_owner_is_told_what_happens_and_what_to_do(
    state: str, found: Grant | None, now: datetime, is_waiting: bool, expected: str, told: str
) -> None:
    """Keywords for programs, and plain words in both languages. Only `ready` is the last step."""
    known = {"booted_at": NOW, "inspected_at": NOW, "boot_id": "b" if found is DONE else None}
    pc = machine(MachineState(state)).model_copy(update=known)
    status = install_status.status(pc, found, now=now, after=900, is_waiting=is_waiting)
    assert expected == f"{status.word} {status.stage} {status.step}{' owner' * status.needs_owner}"
    assert told in status.said()
    assert status.said() != status.said("de")
    assert not re.search(r"grant|seed|disk-chosen|none|[{}]", status.said() + status.said("de"))


def test_a_silent_installer_makes_its_machine_stale() -> None:
    """`installing (stale)` while it is installing; a machine that went on is not stale."""
    silent = grant(claimed_at=NOW)
    shown = [
        installs.shown_state(machine(state), silent, now=LATER, after=900)
        for state in (MachineState.INSTALLING, MachineState.READY)
    ]
    assert ["installing (stale)", "ready"] == shown
    assert "" == grant_rules.stale_line(silent, 900, now=LATER)
    assert grant_rules.stale_line(silent, 900, now=NOW) is None


@pytest.mark.parametrize(
    ("by", "value"),
    [
        ("serial", ""),
        ("serial", " x"),
        ("serial", "a\nb"),
        ("serial", "$(x)"),
        ("serial", "a/b"),
        ("id", "../x"),
        ("id", "{{ x }}"),
        ("smallest", "sda"),
        ("name", "sda"),
        ("serial", "a" * 129),
        ("serial", "\u0661"),
    ],
)
def test_an_odd_disk_is_none(by: str, value: str) -> None:
    """What could mean more than a disk's name is refused."""
    with pytest.raises(ValidationError):
        DiskSelector.model_validate({"by": by, "value": value})


def test_remote_text_is_one_line_of_data() -> None:
    """Control characters, line breaks and lone surrogates are gone, and it is cut."""
    assert "a b [31m" == installs.sanitize("a\r\nb\x1b[31m\u2028")
    assert 10 == len(installs.sanitize("x" * 99, 10))
    installs.sanitize("\ud800").encode()
