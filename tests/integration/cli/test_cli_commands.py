"""The commands, started as people start them, on a registry of their own."""

import hashlib
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from standalone.base import locks
from standalone.base.product import PRODUCT
from tests.support.command_line import run_muster


@pytest.fixture
def home(tmp_path: Path) -> Path:
    return tmp_path / "home"


def muster(home: Path, *arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
    """Run a command on this home."""
    return run_muster(*arguments, MUSTER_HOME=str(home), **variables)


def from_json(result: subprocess.CompletedProcess[str]) -> object:
    assert 0 == result.returncode, result.stderr
    return json.loads(result.stdout)


@pytest.mark.parametrize("listing", [("machine", "list"), ("todo", "list")])
def test_listings_are_json_arrays(home: Path, listing: tuple[str, ...]):
    """Every listing prints an array with --json, an empty one when there is nothing."""
    assert [] == from_json(muster(home, *listing, "--json"))


def test_an_added_machine_is_listed_shown_and_retired(home: Path):
    """A machine's way through the commands, its token told once and kept nowhere."""
    added = from_json(muster(home, "machine", "add", "node-3", "--json"))
    assert isinstance(added, dict)
    assert {"machine_id", "token", "command"} == set(added)
    assert f"MUSTER_CAREFUL=1 MUSTER_TOKEN={added['token']}" in added["command"]
    listed = from_json(muster(home, "machine", "list", "--json"))
    assert isinstance(listed, list)
    assert [("node-3", "approved")] == [(m["name"], m["state"]) for m in listed]
    shown = muster(home, "machine", "show", "node-3", "--json")
    assert added["token"] not in shown.stdout
    assert ["added"] == [event["kind"] for event in json.loads(shown.stdout)["timeline"]]
    assert 0 == muster(home, "machine", "retire", "node-3").returncode
    assert [] == from_json(muster(home, "machine", "list", "--json"))
    assert added["token"].encode() not in (home / "registry.db").read_bytes()


def test_a_labelled_machine_is_found_by_its_group(home: Path):
    """The column stands in the table once somebody has set a label."""
    for name in ("node-3", "node-4"):
        assert 0 == muster(home, "machine", "add", name).returncode
    assert "groups" not in muster(home, "machine", "list").stdout
    labelled = muster(home, "machine", "label", "node-3", "media", "rack=attic")
    assert "node-3 is in the groups: media, rack_attic.\n" == labelled.stdout
    listed = muster(home, "machine", "list").stdout
    assert "media, rack_attic" in listed
    [found] = from_json(muster(home, "machine", "list", "--group", "media", "--json"))  # type: ignore[misc]
    assert ("node-3", {"media": "", "rack": "attic"}) == (found["name"], found["labels"])
    refused = muster(home, "machine", "label", "node-3", "all")
    assert (1, True) == (refused.returncode, "reserved group name" in refused.stderr)


def test_a_machine_gets_another_name(home: Path):
    """A member of the cluster keeps the name by which the others know it."""
    assert 0 == muster(home, "machine", "add", "node-3").returncode
    renamed = muster(home, "machine", "rename", "node-3", "attic")
    assert renamed.stdout.startswith("node-3 is called attic.")
    assert 0 == muster(home, "machine", "label", "attic", "cluster=server").returncode
    refused = muster(home, "machine", "rename", "attic", "cellar")
    assert (1, True) == (refused.returncode, "member of the cluster" in refused.stderr)
    listed = from_json(muster(home, "machine", "list", "--json"))
    assert ["attic"] == [machine["name"] for machine in listed]  # type: ignore[index]


@pytest.mark.parametrize(("host", "told"), [("127.0.0.1", True), ("192.0.2.10", False)])
def test_a_command_that_leads_nowhere_is_told(home: Path, host: str, told: bool):
    """With the API on loopback no other machine reaches it, and how it would is said."""
    added = muster(home, "machine", "add", "node-3", MUSTER_API_HOST=host)
    assert f"http://{host}:8100/first-boot" in added.stdout
    assert told is ("--lan" in added.stderr)


def test_a_new_token_is_another(home: Path):
    """`machine token` makes a second token for the same machine."""
    first = from_json(muster(home, "machine", "add", "node-3", "--json"))
    second = from_json(muster(home, "machine", "token", "node-3", "--json"))
    assert isinstance(first, dict)
    assert isinstance(second, dict)
    assert first["machine_id"] == second["machine_id"]
    assert first["token"] != second["token"]


@pytest.mark.parametrize(
    ("arguments", "words"),
    [
        (("machine", "show", "nobody"), ("no machine 'nobody'", "muster machine list")),
        (("machine", "add", "localhost"), ("reserved", "node-3")),
        (("machine", "add", "Büro"), ("RFC 1123", "node-3")),
        (("ca", "show"), ("no certificate authority yet", "muster ca issue")),
    ],
)
def test_a_failure_says_what_to_do_next(
    home: Path, arguments: tuple[str, ...], words: tuple[str, ...]
):
    """The exit code is 1; what happened and the remedy stand on lines of their own."""
    result = muster(home, *arguments)
    assert 1 == result.returncode
    assert "Traceback" not in result.stderr
    what, remedy = result.stderr.strip().splitlines()
    assert words[0] in what
    assert words[1] in remedy


@pytest.mark.parametrize(
    ("name", "value"),
    [("MUSTER_API_PORT", "99999"), ("MUSTER_API_KEYS", "secret-key"), ("MUSTER_MAX_RUNS", "x")],
)
def test_a_bad_setting_is_named_without_its_value(home: Path, name: str, value: str):
    """The variable is named as people set it; a value may be a secret."""
    result = muster(home, "machine", "list", **{name: value})
    assert 1 == result.returncode
    assert f"✗ {name} must " in result.stderr
    assert value not in result.stderr


def test_a_damaged_settings_file_is_named(home: Path, tmp_path: Path):
    """A muster.toml that is no TOML is told with the place of the fault."""
    config = tmp_path / "damaged.toml"
    config.write_text("api_port = \n")
    result = muster(home, "machine", "list", MUSTER_CONFIG=str(config))
    assert 1 == result.returncode
    assert f"{config} cannot be read" in result.stderr
    assert "line 1" in result.stderr
    assert "Traceback" not in result.stderr


@pytest.mark.parametrize("command", [("machine", "list"), ("todo", "list")])
def test_a_home_that_cannot_be_one_is_told(tmp_path: Path, command: tuple[str, ...]):
    """No traceback, but the path and what to look at."""
    (tmp_path / "file").touch()
    result = muster(tmp_path / "file", *command)
    assert 1 == result.returncode
    assert f"✗ {tmp_path / 'file'}" in result.stderr
    assert "MUSTER_HOME" in result.stderr
    assert "Traceback" not in result.stderr


def test_a_key_is_printed_with_its_digest(home: Path):
    """The digest that Muster keeps is that of the printed key."""
    made = from_json(muster(home, "key", "create", "--json"))
    assert isinstance(made, dict)
    assert hashlib.sha256(made["key"].encode()).hexdigest() == made["sha256"]
    assert "MUSTER_API_KEYS" in muster(home, "key", "create").stdout


def test_commands_find_where_up_listens(home: Path):
    """The ports that a running `up` got as options count for the other commands."""
    run = home / "run"
    run.mkdir(parents=True)
    record = {"pid": 1, "since": "2026-01-01T00:00:00Z", "api_host": "127.0.0.1", "api_port": 8765}
    record |= {"prefect_host": "127.0.0.1", "prefect_port": 4321}
    (run / "up.json").write_text(json.dumps(record))
    with locks.hold(run / "up.lock", what="home", timeout=0):
        during = from_json(muster(home, "machine", "add", "a-1", "--json"))
    after = from_json(muster(home, "machine", "add", "a-2", "--json"))
    assert isinstance(during, dict)
    assert isinstance(after, dict)
    assert ":8765/" in during["command"]
    assert ":8100/" in after["command"]


def test_the_launcher_is_quick_once_set_up(home: Path):
    """A listing through ./muster takes little more of a processor than without it."""
    ways = ([_launcher_of_this_venv()], [sys.executable, "-P", "-m", "cli"])
    best = [100.0, 100.0]
    for _ in range(3):
        for way, command in enumerate(ways):
            before = os.times()
            result = subprocess.run(
                [*command, "machine", "list", "--json"],
                capture_output=True,
                text=True,
                check=False,
                env=os.environ | {"MUSTER_HOME": str(home)},
                cwd="/",
            )
            after = os.times()
            # What it worked, not what it waited for others on a busy host.
            worked = after.children_user + after.children_system
            best[way] = min(best[way], worked - before.children_user - before.children_system)
            assert "[]" == result.stdout.strip(), result.stderr
    assert best[0] < 2 * best[1] + 0.5


def _launcher_of_this_venv() -> str:
    if not (PRODUCT / ".venv" / "base.stamp").exists():
        pytest.skip("this checkout was not set up by ./muster")
    return str(PRODUCT / "muster")
