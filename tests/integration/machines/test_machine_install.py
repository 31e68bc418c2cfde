"""Approving and inspecting PCs by the command line, as people do it."""

import json
import subprocess
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import update
from typer.testing import CliRunner

from cli.commands.machine import app
from fleet.home.settings import Settings
from fleet.machines.hardware import read_hardware
from fleet.machines.registry import discovery, grants, machines, seeds
from fleet.machines.registry.database import Registry, open_registry
from fleet.machines.registry.discovery import BootFacts
from fleet.machines.registry.enrolment import Refused
from fleet.machines.registry.installs import take_inspection
from fleet.machines.registry.seeds import Fetched
from fleet.machines.registry.tables import MachineRow
from tests.support.boot import make_assets, make_operator_key
from tests.support.command_line import run_muster
from tests.support.discovery import find_pc, see_pc
from tests.support.sample_fleet import add_new_pc

NAME = "pc-123456"
MAC = "52:54:00:12:34:56"


@pytest.fixture
def chosen(tmp_path: Path) -> Settings:
    return Settings(home=tmp_path / "home", boot_url="http://10.20.0.1")


@pytest.fixture
def opened(chosen: Settings) -> Any:
    """The registry of that home, with one PC that booted from the network."""
    registry = open_registry(chosen.registry_url)
    facts = BootFacts(mac=MAC, smbios_uuid="", firmware="bios", architecture="x86_64")
    with registry.write() as session:
        see_pc(session, facts, now=datetime.now(UTC))
    yield registry
    registry.close()


@pytest.fixture
def muster(chosen: Settings, opened: Registry) -> Callable[..., subprocess.CompletedProcess[str]]:
    """Runs `muster machine …` on that home."""

    def run(*arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
        given = {"MUSTER_HOME": str(chosen.home), "MUSTER_BOOT_URL": "http://10.20.0.1"}
        return run_muster("machine", *arguments, **(given | variables))

    return run


def claimed(registry: Registry, *, ago: int = 0) -> Fetched:
    """The PC's live grant, claimed and fetched `ago` seconds ago."""
    now = datetime.now(UTC) - timedelta(seconds=ago)
    with registry.write() as session:
        pc = find_pc(session, MAC, discovery.NO_UUID)
        assert pc is not None
        claim = grants.claim(
            session, pc.id, now=datetime.now(UTC), peer="10.0.0.7", assets_version="v1"
        )
        assert claim is not None
        got = seeds.redeem_fetch(
            session, claim.fetch_token, now=datetime.now(UTC), peer="10.0.0.7", token_life=60
        )
        assert not isinstance(got, Refused)
        if ago:
            row = session.get(grants.GrantRow, claim.grant.id)
            assert row is not None
            row.claimed_at = row.fetched_at = row.created_at = now
    return got


def test_approving_names_the_disk_and_renames(muster: Callable[..., Any], opened: Registry) -> None:
    """The answer says what will be wiped; as JSON it holds the grant."""
    said = muster("approve", NAME, "--disk", "WD-1", "--wipe", "--name", "node-3")
    assert 0 == said.returncode, said.stderr
    assert "wipes the disk WD-1" in said.stdout
    again = json.loads(muster("approve", "node-3", "--smallest-disk", "--wipe", "--json").stdout)
    assert ("approved", {"by": "smallest", "value": ""}) == (
        again["state"],
        again["grant"]["disk"],
    )
    with opened.read() as session:
        assert 2 == len(grants.history(session, again["id"]))


@pytest.mark.parametrize(
    ("arguments", "told"),
    [
        (("--disk", "WD-1"), "--wipe"),
        (("--wipe",), "--disk SERIAL"),
        (("--disk", "WD-1", "--smallest-disk", "--wipe"), "Exactly one disk"),
        (("--disk", "$(reboot)", "--wipe"), "Invalid disk selection"),
        (("--disk", "WD-1", "--wipe", "--name", "localhost"), "reserved"),
    ],
)
def test_what_does_not_fit_grants_nothing(
    muster: Callable[..., Any], opened: Registry, arguments: tuple[str, ...], told: str
) -> None:
    """Each refusal says what to do; the PC stays discovered and its disk untouched."""
    said = muster("approve", NAME, *arguments)
    assert 1 == said.returncode
    assert told in said.stderr
    with opened.read() as session:
        pc = find_pc(session, MAC, discovery.NO_UUID)
        assert pc is not None
        assert ("discovered", []) == (pc.state, grants.history(session, pc.id))


def test_a_silent_installer_is_shown_as_stale(muster: Callable[..., Any], opened: Registry) -> None:
    """List and show say `installing (stale)`, and show says what the operator can do."""
    muster("approve", NAME, "--disk", "WD-1", "--wipe")
    claimed(opened, ago=1000)
    assert "installing (stale)" in muster("list").stdout
    shown = muster("show", NAME).stdout
    assert f"{NAME} has been silent for 16 min while installing" in shown
    assert "muster machine approve" in shown
    assert "stale" == json.loads(muster("show", NAME, "--json").stdout)["install"]["word"]
    fresh = muster("list", MUSTER_INSTALL_STALE_AFTER="5000").stdout
    assert "(stale)" not in fresh


def test_an_inspected_pc_shows_its_disks(muster: Callable[..., Any], opened: Registry) -> None:
    """After an inspection its disks are a table, and as JSON an array."""
    assert "not inspected yet" in muster("disks", NAME).stdout
    assert [] == json.loads(muster("disks", NAME, "--json").stdout)
    assert 0 == muster("inspect", NAME).returncode
    disk = {
        "name": "sda",
        "size_bytes": 250_059_350_016,
        "model": "[red]WDC",
        "serial": "WD-1",
        "table": "dos",
        "partitions": [{"filesystem": "ntfs"}],
        "filesystem": None,
        "unfit": None,
        "health": "failing",
    }
    token = claimed(opened).report_token
    with opened.write() as session:
        take_inspection(session, token, read_hardware({"disks": [disk]}), now=datetime.now(UTC))
    shown = muster("disks", NAME).stdout
    for text in ("250.1 GB", "[red]WDC", "WD-1", "failing", "dos: ntfs"):
        assert text in shown
    [seen] = json.loads(muster("disks", NAME, "--json").stdout)
    assert "ntfs" == seen["partitions"][0]["filesystem"]
    assert disk == {name: seen[name] for name in disk} | {"partitions": disk["partitions"]}
    approved = muster("approve", NAME, "--disk", "WD-1", "--wipe")
    assert (0, 1) == (approved.returncode, approved.stderr.count("expects to fail soon"))
    smallest = muster("approve", NAME, "--smallest-disk", "--wipe")
    assert "wipes its smallest disk (250.1 GB, [red]WDC, dos: ntfs) and" in smallest.stdout
    assert "expects to fail soon" in muster("show", NAME).stdout


def test_a_preseed_is_shown_without_secrets(
    muster: Callable[..., Any], opened: Registry, chosen: Settings
) -> None:
    """It is the one that the PC would get; without assets it says how to make them."""
    assert "muster assets build" in muster("preseed", NAME).stderr
    make_assets(chosen)
    make_operator_key(chosen)
    said = muster("preseed", NAME)
    assert 0 == said.returncode, said.stderr
    assert "d-i netcfg/get_hostname string pc-123456" in said.stdout


def test_revoking_by_hand(muster: Callable[..., Any], opened: Registry) -> None:
    """What was granted is taken back; without a grant it says so."""
    assert "no open approval" in muster("revoke", NAME).stdout
    muster("approve", NAME, "--disk", "WD-1", "--wipe")
    assert "revoked" in muster("revoke", NAME).stdout
    assert "its own disk" in muster("show", NAME).stdout


def test_revoking_for_a_machine_in_use_says_how_it_goes_on(
    muster: Callable[..., Any], opened: Registry
) -> None:
    """Its approval had ended the enrolment of the system that it has."""
    with opened.write() as session:
        pc = find_pc(session, MAC, discovery.NO_UUID)
        assert pc is not None
        session.execute(update(MachineRow).where(MachineRow.id == pc.id).values(boot_id="b1"))
    muster("approve", NAME, "--disk", "WD-1", "--wipe")
    assert f"muster machine token {NAME}" in muster("revoke", NAME).stdout


def test_a_log_that_is_not_there_is_said(muster: Callable[..., Any], opened: Registry) -> None:
    """Before an installer has spoken there is nothing to show."""
    assert "logged nothing" in muster("install-log", NAME).stdout


def test_waiting_pcs_are_approved_together(
    opened: Registry, chosen: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No disk is the default among several, and nothing is approved without the last yes."""
    monkeypatch.setenv("MUSTER_HOME", str(chosen.home))
    names = ["pc-a", "pc-b", "pc-c"]
    with opened.write() as session:
        for name in names:
            add_new_pc(session, name)
        ids = [machines.get(session, name).id for name in names]

    def answer(*lines: str) -> tuple[str, list[str | None]]:
        said = CliRunner().invoke(app, ["approve", "--waiting"], input="\n".join([*lines, ""]))
        with opened.read() as session:
            found = [grants.newest(session, each) for each in ids]
        return said.output, [each and each.disk.value for each in found]

    assert [None] * 3 == answer("1", "", "1", "", "1", "", "")[1]
    assert [None] * 3 == answer("1", "twin", "1", "twin", "", "y")[1]
    said, disks = answer("7", "2", "Bad Name", "node-1", "", "1", "", "y")
    assert ["HDD-0002", None, "SSD-0001"] == disks
    assert "Switch node-1 on, or restart it." in said
