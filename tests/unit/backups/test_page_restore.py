"""Which uploaded files count as a recovery kit."""

import json
import random
from contextlib import suppress

import pytest

from fleet.backups.page_restore import KIT_BYTES, parse_kit
from fleet.backups.repository import Repository, SftpLogin, kit_text
from standalone.base.errors import InvalidRequest

PASSWORD = "made-up-päßword"
LOGIN = SftpLogin(
    host="192.0.2.7", user="muster-backup", host_keys=("ssh-ed25519 AAAA+/=",), private_key="a\nb\n"
)
SECOND = Repository(address="rest:https://me:secret@nas.local/muster", password=PASSWORD)
KIT = Repository(
    address="sftp:pc-1:/repositories/420af1c72332", password=PASSWORD, sftp=LOGIN, second=SECOND
)


@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-be", "utf-32"])
def test_an_editor_may_have_saved_it(encoding: str, end: str) -> None:
    assert KIT == parse_kit(kit_text(KIT).replace("\n", end).encode(encoding))


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (b"", "not a recovery kit"),
        (b"[]", "not a recovery kit"),
        (b"[" * 50_000, "not a recovery kit"),
        (kit_text(KIT).encode()[:-9], "not a recovery kit"),
        (kit_text(KIT).encode("latin-1"), "not a recovery kit"),
        (kit_text(KIT).replace('"format": 1', '"format": 2').encode(), "newer Muster"),
        (kit_text(KIT).encode().ljust(KIT_BYTES + 1), "larger than 64 KiB"),
    ],
    ids=range(7),
)
def test_another_file_is_refused_without_a_quote(content: bytes, said: str) -> None:
    with pytest.raises(InvalidRequest, match=said) as refused:
        parse_kit(content)
    assert "made-up" not in str(refused.value.translations)


@pytest.mark.parametrize("is_second", [False, True])
@pytest.mark.parametrize(
    "changes",
    [
        {"address": "rclone:nas:muster", "sftp": None},
        {"address": "sftp:me@nas:/muster", "sftp": None},
        {"address": "relative/folder", "sftp": None},
        {"address": "sftp:pc-1:/repositories/../other"},
        {"address": "rest:http://nas/"},
        {"sftp": LOGIN.model_dump() | {"user": "me\nPort 2222"}},
        {"sftp": LOGIN.model_dump() | {"host": "nas other"}},
        {"sftp": LOGIN.model_dump() | {"host_keys": ["ssh-ed25519 AAAA\nother"]}},
        {"password": "a\0b"},
    ],
)
def test_only_plain_places_are_opened(changes: dict, is_second: bool) -> None:
    changed = KIT.model_dump(exclude={"second"}) | changes
    kit = SECOND.model_dump() | {"second": changed} if is_second else changed
    with pytest.raises(InvalidRequest, match="kind of place"):
        parse_kit(json.dumps(kit).encode())


def test_damage_gives_a_kit_or_a_refusal() -> None:
    chance, opened = random.Random(7), 0
    for _ in range(500):
        content = bytearray(kit_text(KIT).encode())
        content[chance.randrange(len(content))] = chance.randrange(256)
        with suppress(InvalidRequest):
            login = parse_kit(bytes(content)).sftp
            assert login is None or 1 == len(f"{login.host}{login.user}".split())
            opened += 1
    assert 0 < opened < 500
