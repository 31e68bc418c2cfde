"""Named keys, and `muster key`."""

import json
import unicodedata
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from fleet.home.keys import Keyring, KeyRole, digest_of, is_operator
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest, SetupFailed
from tests.support.command_line import run_muster


def test_the_command_line_changes_the_keys_of_a_running_agent(tmp_path: Path) -> None:
    def muster(*arguments: str) -> str:
        done = run_muster("key", *arguments, MUSTER_HOME=str(tmp_path))
        return done.stderr if done.returncode else done.stdout

    agent, file = Keyring(Settings(home=tmp_path)), tmp_path / "agent" / "keys.json"
    secret = json.loads(muster("create", "Anna", "--json"))["key"]
    key = agent.authenticate(secret)
    assert key is not None
    assert ("viewer:anna", False) == (key.requester, is_operator(key.requester))
    assert "models key webui" in muster("create", "webui", "--role", "Models")
    assert ["anna", "webui"] == [each["name"] for each in json.loads(muster("list", "--json"))]
    assert secret not in file.read_text() + muster("list")
    assert 0o600 == file.stat().st_mode & 0o777
    assert "already exists" in muster("create", "anna")
    assert "needs a name" in muster("create", "--role", "viewer")
    assert "Revoked" in muster("revoke", "anna")
    assert agent.authenticate(secret) is None
    assert "no key 'anna'" in muster("revoke", "anna")


@pytest.mark.parametrize("name", ["", "a\nb", "operator:x", "../x", "x" * 41, "<b>"])
def test_invalid_names_are_refused(tmp_path: Path, name: str) -> None:
    with pytest.raises(InvalidRequest, match="not a valid key name"):
        Keyring(Settings(home=tmp_path)).create(name, KeyRole.VIEWER, by="test")


@pytest.mark.parametrize("name", ["Oma Käthe", "Open WebUI", "Anna's phone", "ben@laptop"])
def test_a_name_may_have_spaces_accents_and_punctuation(tmp_path: Path, name: str) -> None:
    keys = Keyring(Settings(home=tmp_path))
    key = keys.create(name, KeyRole.OPERATOR, by="test")
    assert is_operator(key.requester)
    assert key.id == keys.revoke(unicodedata.normalize("NFD", name.upper())).id


def test_no_name_passes_for_a_room(tmp_path: Path) -> None:
    with pytest.raises(InvalidRequest, match="cannot end in @room"):
        Keyring(Settings(home=tmp_path)).create("kitchen@Room", KeyRole.VIEWER, by="test")


def test_a_key_from_the_settings_is_revoked_there(tmp_path: Path) -> None:
    with pytest.raises(InvalidRequest, match="MUSTER_AGENT_KEYS"):
        Keyring(Settings(home=tmp_path, agent_keys=(digest_of("k"),))).revoke(digest_of("k")[:8])


def test_concurrent_writers_lose_no_key(tmp_path: Path) -> None:
    settings = Settings(home=tmp_path)
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda n: Keyring(settings).create(n, KeyRole.MODELS, by="test"), "abcdef"))
    assert set("abcdef") == {key.name for key in Keyring(settings).listing()}


def test_a_damaged_file_admits_nobody(tmp_path: Path) -> None:
    keys = Keyring(Settings(home=tmp_path))
    secret = keys.create("anna", KeyRole.VIEWER, by="test").key
    (tmp_path / "agent" / "keys.json").write_text("{")
    with pytest.raises(SetupFailed, match="damaged"):
        keys.authenticate(secret)


@pytest.mark.parametrize(
    ("requester", "expected"),
    [
        ("operator:anna", True),
        (digest_of("a key from the settings")[:8], True),
        ("local", True),
        ("models:anna", False),
        ("anna", False),
        ("operator", False),
        ("", False),
    ],
)
def test_only_the_name_of_an_operators_key_is_an_operator(requester: str, expected: bool) -> None:
    assert expected == is_operator(requester)


def test_the_homes_own_key_is_the_owner_and_keeps_its_id(tmp_path):
    """Sessions are stored by id, and a key that was named `owner` earlier can still be revoked."""
    Keyring(Settings(home=tmp_path)).create("owner", KeyRole.VIEWER, by="test")
    settings = Settings(home=tmp_path, agent_keys=(digest_of("own"), digest_of("other")))
    settings.chat_key_file.parent.mkdir()
    settings.chat_key_file.write_text("own\n")
    keys = Keyring(settings)
    assert ["owner", digest_of("other")[:8], "viewer:owner"] == [
        k.requester for k in keys.listing()
    ]
    assert keys.authenticate("own") == keys.get(digest_of("own")[:8]) == keys.get(keys.owner_id)
    assert is_operator("owner")
    assert KeyRole.VIEWER is keys.revoke("owner").role
    with pytest.raises(InvalidRequest):
        keys.revoke("owner")


def test_a_new_viewer_reads_no_logs_and_an_old_one_keeps_them(tmp_path: Path) -> None:
    home, file = {"MUSTER_HOME": str(tmp_path)}, tmp_path / "agent" / "keys.json"
    assert "It reads logs" in run_muster("key", "create", "anna", "--logs", **home).stdout
    stored = json.loads(file.read_text())
    stored["keys"] |= stored.pop("viewers", {})
    for key in stored["keys"].values():  # as 0.6.0 stored it
        del key["logs"]
    file.write_text(json.dumps(stored))
    assert "cannot read logs" in run_muster("key", "create", "ben", **home).stdout
    keys = Keyring(Settings(home=tmp_path))
    assert [True, False] == [keys.reads_logs(f"viewer:{name}") for name in ("anna", "ben")]
    refused = run_muster("key", "create", "carla", "--role", "operator", "--no-logs", **home)
    assert "always reads logs" in refused.stderr
