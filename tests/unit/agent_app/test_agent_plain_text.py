"""Text of strangers made plain, and their files' names and forms."""

import os
import unicodedata
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agent_app.errors import ToolFailed, ToolRefused
from agent_app.sandbox.sandbox import Limits, Usage, judge, parse_files
from agent_app.sandbox.workspaces import COUNT_LIMIT, FILE_LIMIT, Workspace, check_name
from fleet.base.plain_text import one_line, plain
from fleet.base.processes.children import Stop
from fleet.home.settings import Settings


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("plain\ttext\n", "plain\ttext\n"),
        ("Grüße 漢字 🙂", "Grüße 漢字 🙂"),
        ("\x1b[31mred\x1b[0m", "red"),
        ("\x1b[38;5;196;1mx\x1b[K", "x"),
        ("\x1b]0;title\x07x", "x"),
        ("\x1b]8;;http://evil\x1b\\link\x1b]8;;\x1b\\", "link"),
        ("\x1bPq#0~\x1b\\x", "x"),
        ("\x1b]52;c;cm0gLXJm", ""),
        ("\x9b31mx\x9d0;t\x9cy", "xy"),
        ("\x1bcx\x1b(Bx\x1b7", "xx"),
        ("a\rb\r\nc", "a\nb\nc"),
        ("a\x00\x07\x08\x0b\x0c\x7fb", "ab"),
        ("a\u202eb\u200bc\ufeffd\u2066e\U000e0041f", "abcdef"),
        ("\u2028\u2029", ""),
        (b"\xff\xfea", "\ufffd\ufffda"),
        (b"", ""),
    ],
)
def test_what_cannot_be_seen_is_taken_out(text: str | bytes, expected: str) -> None:
    """Escape sequences, controls, invisible and direction-changing letters; nothing else."""
    assert expected == plain(text)


@given(st.text() | st.binary())
def test_plain_text_is_plain(text: str | bytes) -> None:
    """Whatever comes, what is left is visible, or a newline, or a tab; and stays as it is."""
    once = plain(text)
    assert once == plain(once)
    assert all(c in "\n\t" or unicodedata.category(c) not in {"Cc", "Cf", "Cs"} for c in once)


def test_one_line_is_short() -> None:
    """Blanks are one, and the end is marked."""
    assert "a b c" == one_line(" a\n\tb \x1b[1m c ")
    assert "aaaa…" == one_line("a" * 99, 5)


@pytest.mark.parametrize(
    "name",
    [
        "",
        ".",
        "..",
        ".hidden",
        "a/b",
        "/etc/passwd",
        "../x",
        "a\\b",
        "a\nb",
        "a\0b",
        "a\x1bb",
        "-rf",
        " .a",
        "x" * 201,
        "漢" * 90,
        "a\u202eb",
        "`x`",
        "<b>",
    ],
)
def test_what_is_no_name_is_refused(name: str) -> None:
    """No path, no option, nothing hidden, nothing that a terminal or Markdown would interpret."""
    with pytest.raises(ToolRefused, match="not a valid file name"):
        check_name(name)


@pytest.mark.parametrize(
    "name",
    [
        *("a", "Bild 1.png", "über-uns_(2)+x.tar.gz", "漢字.txt", "x" * 200),
        *("Anna's lease.pdf", "Gas & Water.pdf", "Invoice #12, May.pdf", "50% off: €5?.txt"),
        "Screenshot at 9.41.07\u202fAM.png",
    ],
)
def test_ordinary_names_are_names(name: str) -> None:
    """Also those of other languages, in their composed form."""
    assert name == check_name(unicodedata.normalize("NFD", name))


@given(st.text(max_size=120))
def test_a_name_never_leaves_its_folder(name: str) -> None:
    """What is accepted is one component of a path."""
    try:
        accepted = check_name(name)
    except ToolRefused:
        return
    assert os.path.basename(accepted) == accepted
    assert accepted not in {"", ".", ".."}


def test_files_are_kept_by_conversation(tmp_path: Path) -> None:
    """Whole, for their owner alone, and for no other conversation."""
    settings = Settings(home=tmp_path)
    one, two = Workspace(settings, "../../one"), Workspace(settings, "two")
    one.write("a", b"1")
    one.write("a", b"2")
    assert (["a"], []) == (one.names(), two.names())
    assert b"2" == one.read("a")
    assert 0o600 == (one.folder / "a").stat().st_mode & 0o777
    assert 0o700 == one.folder.stat().st_mode & 0o777
    assert one.folder.parent == settings.agent_dir / "workspaces"
    with pytest.raises(ToolRefused, match="There is no file a"):
        two.read("a")


def test_links_are_never_followed(tmp_path: Path) -> None:
    """A link in the folder is no file, is not read through, and is replaced by a write."""
    workspace = Workspace(Settings(home=tmp_path), "c")
    workspace.write("a", b"1")
    secret = tmp_path / "secret"
    secret.write_bytes(b"secret")
    (workspace.folder / "link").symlink_to(secret)
    os.mkfifo(workspace.folder / "pipe")
    (workspace.folder / "folder").mkdir()
    assert ["a"] == workspace.names()
    for name in ("link", "pipe", "folder"):
        with pytest.raises(ToolRefused):
            workspace.read(name)
    workspace.write("link", b"mine")
    assert (b"secret", b"mine") == (secret.read_bytes(), workspace.read("link"))


def test_files_are_bounded(tmp_path: Path) -> None:
    """In size and in number; what did not fit leaves no trace."""
    workspace = Workspace(Settings(home=tmp_path), "c")
    with pytest.raises(ToolFailed, match="does not fit"):
        workspace.write("big", bytes(FILE_LIMIT + 1))
    for number in range(COUNT_LIMIT):
        workspace.write(f"f{number}", b"")
    with pytest.raises(ToolFailed, match="does not fit"):
        workspace.write("more", b"")
    workspace.write("f0", b"again")
    assert COUNT_LIMIT == len(list(workspace.folder.iterdir()))


@pytest.mark.parametrize(
    ("said", "files", "missing"),
    [
        (b'{"name": "a", "size": 2}\nhi{"name": "b", "why": "no"}\n', {"a": b"hi"}, {"b": "no"}),
        (b'{"name": "b", "size": 0}\n', {"b": b""}, {"a": None}),
        (b"", {}, {"a": None, "b": None}),
        (b'{"name": "a", "size": 3}\nhi', {}, {"a": None, "b": None}),
        (b'{"name": "a", "size": -1}\nhi', {}, {"a": None, "b": None}),
        (b'{"name": "a", "size": true}\nh', {}, {"b": None}),
        (b'{"name": "../a", "size": 2}\nhi', {}, {"a": None, "b": None}),
        (b'{"name": ["a"], "size": 2}\nhi', {}, {"a": None, "b": None}),
        (b'{"name": "a", "size": 1}\nx{"name": "a", "size": 1}\ny', {"a": b"x"}, {"b": None}),
        (b'{"name": "a", "why": "\\u001b[2J\\n\\u202egone"}\n', {}, {"a": "gone", "b": None}),
        (b"\x00\x00\x00{" + bytes(5000), {}, {"a": None, "b": None}),
        (b"[" * 100_000, {}, {"a": None, "b": None}),
        (b"[]\n", {}, {"a": None, "b": None}),
    ],
)
def test_only_whole_files_that_were_wanted_come_out(
    said: bytes, files: dict[str, bytes], missing: dict[str, str | None]
) -> None:
    """Whatever the sandbox says; None stands for any reason."""
    found, reasons = parse_files(said, ("a", "b"))
    assert files == found
    assert set(reasons) | set(found) == {"a", "b"}
    for name, reason in missing.items():
        assert reason is None or reason == reasons[name]


@given(
    st.lists(
        st.binary()
        | st.sampled_from(
            [
                b'{"name": "a", "size": 2}\n',
                b'{"name": "x", "size": 2}\n',
                b'{"name": "a"}\n',
                b"hi",
                b"\n",
            ]
        )
    )
)
def test_reading_what_came_out_never_fails(pieces: list[bytes]) -> None:
    """Any bytes give files that were wanted, and a reason for each other one."""
    found, missing = parse_files(b"".join(pieces), ("a", "b"))
    assert set(found) <= {"a", "b"} == set(found) | set(missing)


@pytest.mark.parametrize(
    ("usage", "expected"),
    [
        (Usage(0, 0), None),
        (Usage(Limits().total_memory, Limits().files), None),
        (Usage(Limits().total_memory + 1, 0), Stop.MEMORY),
        (Usage(0, Limits().files + 1), Stop.FILES),
    ],
)
def test_a_sandbox_ends_above_its_limits(usage: Usage, expected: Stop | None) -> None:
    """At the limit it goes on."""
    assert expected is judge(usage, Limits())
