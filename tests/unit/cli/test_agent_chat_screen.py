"""The terminal chat: what is shown, and the keys of this host."""

import io
import stat
import threading
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from rich.console import Console

from cli.chat.screen import Screen, as_diff, as_preview, printable
from cli.chat.texts import is_sentence, is_yes, title_of
from fleet.base.messages import language_of
from fleet.home.local_keys import ensure_local_keys, read_key
from fleet.home.settings import Settings
from fleet.machines.registry.tokens import digest
from standalone.base.errors import SetupFailed


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("plain äöü 中 🦊", "plain äöü 中 🦊"),
        ("a\nb\tc", "a\nb\tc"),
        ("\x1b[2J\x1b]0;title\x07x", "[2J]0;titlex"),
        ("safe\rrm -rf /", "saferm -rf /"),
        ("\x9b31mred", "31mred"),
        ("\u202etxt.exe", "txt.exe"),
        ("\x00\x08\x7f", ""),
        ("\ud800", ""),
    ],
)
def test_no_text_commands_the_terminal(text: str, expected: str) -> None:
    """Escape sequences, returns, and marks that turn the reading order are taken out."""
    assert expected == printable(text)


@given(st.text())
def test_whatever_is_shown_is_printable(text: str) -> None:
    """No control character is left but newline and tab."""
    shown = printable(text)
    assert all(c in "\n\t" or (ord(c) >= 32 and not 0x7F <= ord(c) < 0xA0) for c in shown)


def test_a_preview_shows_what_goes_and_what_comes() -> None:
    """Removed lines are red, added ones green, headers dim."""
    shown = as_diff("--- a\n+++ b\n@@ -1 +1 @@\n-old\n+new\nsame\x1b[0m")
    styles = [str(span.style) for span in shown.spans]
    assert ["dim", "dim", "dim", "red", "green"] == styles[:5]
    assert "\x1b" not in shown.plain


def test_a_preview_of_markdown_shows_no_marks() -> None:
    """Names are bold, diffs in colour, escapes and fences gone; a fence in a diff stays."""
    text = "**lab\\_1**: common : Write\n\n````diff\n-old\n+```\n````\nThe whole check: http://x"
    shown = as_preview(text, is_markdown=True)
    assert "  lab_1: common : Write\n  -old\n  +```\n  The whole check: http://x\n" == shown.plain
    assert {"bold", "red", "green"} <= {str(span.style) for span in shown.spans}
    assert "**x**" in as_preview("**x**", is_markdown=False).plain


@pytest.mark.parametrize(
    ("environment", "expected"),
    [
        ({"LANG": "de_DE.UTF-8"}, "de"),
        ({"LANG": "en_GB.UTF-8"}, "en"),
        ({"LANG": "de_DE.UTF-8", "LC_ALL": "C"}, "en"),
        ({"LANG": "", "LC_MESSAGES": "de_AT"}, "de"),
        ({}, "en"),
    ],
)
def test_the_terminals_language_is_that_of_other_programs(
    environment: dict[str, str], expected: str
) -> None:
    """By the usual variables, the stronger first."""
    assert expected == language_of(environment)


def test_title_in_the_language_of_the_question() -> None:
    """A title is in the language of whoever asked; without one, the tool's name is shown."""
    approval = {"tool": "provision", "title": "Configure it", "titles": {"de": "Einrichten."}}
    assert ("Einrichten", "Configure it") == (title_of(approval, "de"), title_of(approval, "en"))
    assert "provision" == title_of(approval | {"title": "", "titles": {}}, "de")
    assert [True, True, False, False] == [is_yes(each) for each in ("Ja", " y ", "", "yess")]


def test_what_is_neither_yes_nor_no_is_for_the_agent() -> None:
    """At a question for a name any other single word denies."""
    for typed in ("ok", "status", "no, lab-2"):
        assert is_sentence(typed, None)
    for typed in ("", " N ", "nein", "ja"):
        assert not is_sentence(typed, None)
    assert [True, False] == [is_sentence(each, "lab-1") for each in ("what is on it?", "lab-2")]


def test_markup_in_texts_is_text() -> None:
    """What looks like rich's markup is shown as it is."""
    written = io.StringIO()
    screen = Screen(Console(file=written, width=80))
    screen.piece("[bold]")
    screen.line("[red]x[/red]")
    assert "[bold]\n[red]x[/red]\n" == written.getvalue()


def test_local_keys_are_made_once(tmp_path: Path) -> None:
    """Both keys are files for their owner alone; made again they are the same."""
    settings = Settings(home=tmp_path / "home")
    made = ensure_local_keys(settings)
    assert made == ensure_local_keys(settings)
    for path, expected in (
        (settings.operator_key_file, made.operator_digest),
        (settings.chat_key_file, made.chat_digest),
    ):
        assert 0o600 == stat.S_IMODE(path.stat().st_mode)
        assert expected == digest(read_key(path))
        assert len(read_key(path)) >= 43
    assert made.operator_digest != made.chat_digest
    assert 2 == len(list(settings.chat_key_file.parent.iterdir()))


def test_keys_that_others_could_read_are_closed(tmp_path: Path) -> None:
    """A key that was left readable is made its owner's alone."""
    settings = Settings(home=tmp_path / "home")
    ensure_local_keys(settings)
    settings.chat_key_file.chmod(0o644)
    ensure_local_keys(settings)
    assert 0o600 == stat.S_IMODE(settings.chat_key_file.stat().st_mode)


def test_keys_made_at_the_same_time_are_one(tmp_path: Path) -> None:
    """Of many makers one wins, and all tell of its key."""
    settings = Settings(home=tmp_path / "home")
    found: list[object] = []
    makers = [
        threading.Thread(target=lambda: found.append(ensure_local_keys(settings))) for _ in range(8)
    ]
    for maker in makers:
        maker.start()
    for maker in makers:
        maker.join()
    assert (8, 1) == (len(found), len(set(found)))


@pytest.mark.parametrize("content", ["", "short", "two words here and more of them than that"])
def test_a_damaged_key_file_is_not_used(tmp_path: Path, content: str) -> None:
    """An empty or cut key is told, never taken."""
    settings = Settings(home=tmp_path / "home")
    settings.chat_key_file.parent.mkdir(parents=True)
    settings.chat_key_file.write_text(content)
    with pytest.raises(SetupFailed, match="agent_chat_key"):
        ensure_local_keys(settings)


def test_a_missing_key_says_where_one_comes_from(tmp_path: Path) -> None:
    """`./muster up` makes it."""
    with pytest.raises(SetupFailed) as told:
        read_key(tmp_path / "none")
    assert "./muster up" in told.value.remedy
