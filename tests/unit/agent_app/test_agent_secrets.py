"""What the agent's redactor knows of this host's secrets."""

from pathlib import Path

import pytest

from agent_app.storage.secrets import AgentRedactor
from fleet.home.ansible_secrets import read_secrets
from fleet.home.settings import Settings
from standalone.base.redaction import MASK


@pytest.mark.parametrize("saved", ["{}\n", "API_KEY='{}'", "Bearer {}"])
def test_the_experts_keys_are_secrets(tmp_path: Path, saved: str) -> None:
    """The key in an expert's key_file is masked wherever it is told, and kept off approvals."""
    path = tmp_path / "elsewhere"
    path.write_text(saved.format("a1b2c3d4e5f6"))
    entry = f"coder=http://10.0.0.6/v1;coder;key_file={path}"
    redact = AgentRedactor(Settings(home=tmp_path, experts=(entry,)))
    assert f"it was {MASK}." == redact("it was a1b2c3d4e5f6.")
    assert redact.holds_secret("curl -H a1b2c3d4e5f6")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le"])
def test_secrets_are_known_however_their_file_was_saved(tmp_path: Path, encoding: str) -> None:
    """What playbooks are given from it must never stand in a log."""
    path = tmp_path / "secrets.yaml"
    path.write_bytes("password: “hush-hush”\r\nother: ['grün-5']\r\n".encode(encoding))
    path.chmod(0o600)
    assert {"password": "hush-hush", "other": ["grün-5"]} == read_secrets(path)
    redact = AgentRedactor(Settings(home=tmp_path))
    assert f"{MASK} and {MASK}" == redact("hush-hush and grün-5")
