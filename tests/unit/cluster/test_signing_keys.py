"""Which signing keys are trusted for HashiCorp's packages, on keys that gpg has made."""

import asyncio
import base64
import shlex
import subprocess
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from typer.testing import CliRunner

from cli.main import app
from clients.cluster import programs
from fleet.cluster import approved_keys, signing_keys
from fleet.cluster.signing_keys import fingerprints, unapproved
from fleet.home.settings import Settings
from tasks.machines.assets.archive_key import ArchiveKey, PublicKey


@pytest.fixture(scope="module")
def keys(tmp_path_factory: pytest.TempPathFactory) -> list[PublicKey]:
    homes = [tmp_path_factory.mktemp("home") for _ in range(2)]
    return [ArchiveKey(Settings(home=home)).ensure() for home in homes]


def armoured(binary: bytes) -> str:
    body = base64.encodebytes(binary).decode()
    return f"-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n{body}-----END PGP PUBLIC KEY BLOCK-----\n"


def test_each_key_of_a_text_has_the_fingerprint_that_gpg_gives_it(keys: list[PublicKey]):
    first, second = keys
    both = [first.fingerprint, second.fingerprint]
    assert both == fingerprints((first.armoured + second.armoured).decode())
    assert both == fingerprints(armoured(first.binary + second.binary).replace("\n", "\r\n"))


def test_a_text_with_anything_else_has_no_key(keys: list[PublicKey]):
    key = keys[0].binary
    texts = [
        "",
        "<html>Sign in to this Wi-Fi</html>",
        armoured(key[:-1]),
        armoured(key + b"\xc8\x01\x00"),  # compressed data, which could hold another key
        armoured(key) + armoured(key).replace("\n\n", "\n \n"),
    ]
    assert [[]] * len(texts) == [fingerprints(text) for text in texts]


def test_a_key_needs_an_approval_unless_it_is_pinned_or_installed(
    keys: list[PublicKey], monkeypatch: pytest.MonkeyPatch
):
    old, new = (each.armoured.decode() for each in keys)
    assert [keys[1].fingerprint] == unapproved(old + new, old, [])
    assert [] == unapproved(new, old, [keys[1].fingerprint])
    monkeypatch.setattr(signing_keys, "PINNED", keys[1].fingerprint)
    assert [] == unapproved(new, "", [])


def test_the_hourly_check_installs_a_changed_key_only_after_its_approval(
    keys: list[PublicKey], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    """The member's script runs here, with apt's own downloader, on files in place of /etc/apt."""
    old, new = keys
    for name, content in {
        "keyrings/hashicorp.asc": old.armoured,
        "sources.list.d/hashicorp.sources": f"URIs: copy:{tmp_path}/served\n".encode(),
        "served/gpg": new.armoured,
    }.items():
        (tmp_path / name).parent.mkdir()
        (tmp_path / name).write_bytes(content)

    async def fake_ssh(_settings: Settings, _machine: object, command: str) -> bytes:
        here = shlex.split(command.replace("/etc/apt", str(tmp_path)))
        return await asyncio.to_thread(subprocess.check_output, here)

    monkeypatch.setattr(programs.ssh, "run", fake_ssh)
    settings = Settings(home=tmp_path / "home")
    members: Any = [SimpleNamespace(name="a")]
    assert [] == asyncio.run(programs.with_old_signing_key(settings, members))
    assert [new.fingerprint] == asyncio.run(programs.unapproved_signing_keys(settings, members))
    approved_keys.add(settings, new.fingerprint)
    assert ["a"] == asyncio.run(programs.with_old_signing_key(settings, members))
    assert [] == asyncio.run(programs.unapproved_signing_keys(settings, members))


def test_the_command_shows_the_fingerprint_and_stores_it_only_after_a_confirmation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setenv("MUSTER_HOME", str(tmp_path))
    command = ["cluster", "trust-key", "ab12 " * 10]
    assert "AB12 AB12" in CliRunner().invoke(app, command, "n\n").output
    assert [] == approved_keys.read(Settings())
    done = CliRunner().invoke(app, command, "y\n")
    assert ["AB12" * 10] == approved_keys.read(Settings()), done.output
