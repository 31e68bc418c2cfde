"""The facts about files, the network and backups."""

import codecs
from datetime import UTC, datetime

import pytest
from hypothesis import given, seed
from hypothesis import strategies as st

from agent_app.tools.machines.facts import FactTools
from catalogue.backups import status as backups
from catalogue.look import answer_from
from catalogue.machines import files, network
from catalogue.operation import Risk
from clients.ssh.shell import Shell
from fleet.backups import status, volume_status
from fleet.cluster import volumes
from fleet.cluster.credentials import folder_of
from fleet.home.settings import Settings
from standalone.base.redaction import MASK
from tests.support.cluster import ready_machine

ADDRESSES = {
    "0.0.0.0": False,
    "*": False,
    "[::]": False,
    "[fe80::1]%eth0": False,
    "10.0.0.127": False,
    "127.0.0.53%lo": True,
    "[::1]": True,
    "[::ffff:127.0.0.1]": True,
}
LINES = st.lists(st.text("abcäß€ 😀", min_size=1, max_size=9), min_size=1, max_size=30)


@seed(5)
@given(st.sampled_from([*ADDRESSES]), st.integers(1, 65535), st.text("ab :-()[]", min_size=1))
def test_a_listening_socket(address, port, name):
    users = f'users:(("{name}",pid=7,fd=3),("{name}",pid=8,fd=3))'

    [found] = network.parse_ports(f"tcp   LISTEN 0      128   {address}:{port}   *:* {users}\n" * 2)

    assert (port, name, ADDRESSES[address]) == (found.port, found.process, found.local_only)


@seed(6)
@given(LINES, st.sampled_from(["utf-8", "utf-8-sig", "utf-16", "utf-32"]), st.data())
def test_a_file_that_is_cut_anywhere_gives_only_whole_lines(lines, encoding, data):
    content = "\n".join(lines).encode(encoding)
    at = data.draw(st.integers(1, max(1, len(content) // 4))) * 4

    head = files.text_in(content[:at], cut=True).splitlines()
    tail = files.text_in(content[at:], content[:4], cut=True).splitlines()

    assert "\n".join(lines) == files.text_in(content)
    assert lines[: len(head)] == head
    assert lines[len(lines) - len(tail) :] == tail


@pytest.mark.parametrize(
    ("data", "text"),
    [
        (b"", ""),
        (b"caf\xe9", "caf\ufffd"),
        (codecs.BOM_UTF16_BE + "é".encode("utf-16-be"), "é"),
        (b"\x1b[1mbold\x1b[0m", "bold"),
        (b"\x7fELF\x02\x01\x00", None),
        (b"\x1f\x8b\x08\x08", None),
        (b"AQEE\n-----END EC PRIVATE KEY-----\nrest", f"{MASK}\nrest"),
    ],
)
def test_encodings_and_binary_files(data, text):
    assert text == files.text_in(data)


def test_the_summary_names_the_cause_of_unreadable_characters():
    row = files.File(path="/etc/motd", kind="text", content=files.text_in(b"caf\xe9"))
    assert "not in UTF-8" in files._file_summary(row.path, "pc", [row]).to("en")


@pytest.mark.parametrize(
    ("path", "asks"),
    [
        ("/etc/fstab", False),
        ("/proc/mdstat", False),
        ("/etc/motd", True),
        ("/etc/fstab/../x", True),
    ],
)
def test_the_agent_asks_where_it_would_for_cat_and_ping(path, asks):
    tools = {each.name: each for each in FactTools(None, None, str).tools()}
    given = {"machine": "lab-1", "path": path, "host": "nas", "port": 445}

    assert (Risk.WRITE if asks else Risk.READ) is tools["read_file"].risk(given)
    assert Risk.WRITE is tools["check_reach"].risk(given)
    assert f"Read {path} on lab-1" == tools["read_file"].title(given)
    assert "Try to reach port 445 of nas from lab-1" == tools["check_reach"].title(given)


def test_the_newest_backups(tmp_path):
    settings = Settings(home=tmp_path, time_zone="Asia/Tokyo")
    at = datetime(2026, 3, 1, 18, tzinfo=UTC)

    def summary(name: str) -> str:
        found = backups.backup.read(Shell(settings, ready_machine(name, "192.0.2.1", ())))
        return answer_from(backups.backup, name, found, str).summary.to("en")

    assert summary("lab-1").startswith(
        "There is no record of a backup of Muster's home; lab-1 has no"
    )
    status.update(tmp_path, saved_at=at)
    folder_of(settings).mkdir(exist_ok=True)
    (folder_of(settings) / "lab-1.volumes").write_text('{"data": {"path": "/srv/data"}}')
    assert "03:00; volumes of lab-1 without a backup: data." in summary("lab-1")
    assert "If lab-1 dies now, you lose: all of the volume data" in summary("lab-1")
    [volume] = volumes.read(settings).volumes
    volume_status.record(settings, volume, volume_status.Latest(saved_at=at, failure="No space."))
    assert "2026-03-02 03:00 or later; the last attempt failed for data." in summary("lab-1")
    assert "lab-2 has no volumes" in summary("lab-2")
