"""`./muster chat` as a process, against the real web server."""

import codecs
import os
import pty
import select
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from unittest.mock import AsyncMock, Mock, patch

import pytest

from standalone.base.product import PRODUCT
from tests.conftest import free_port
from tests.support.agent_web import WebStage, web_stage
from tests.support.waiting import wait_for


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebStage]:
    with web_stage(tmp_path_factory.mktemp("agent")) as running:
        path = running.settings.chat_key_file
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"{running.key}\n")
        yield running


def environment(stage: WebStage, **more: str) -> dict[str, str]:
    settings = stage.settings
    return (
        os.environ
        | {
            "MUSTER_HOME": str(settings.home),
            "MUSTER_AGENT_PORT": str(settings.agent_port),
            "TERM": "xterm",
        }
        | more
    )


def chat(
    stage: WebStage, *arguments: str, typed: str = "", **more: str
) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, "-m", "cli", "chat", *arguments],
        input=typed,
        text=True,
        capture_output=True,
        timeout=60,
        check=False,
        cwd=PRODUCT,
        env=environment(stage, **more),
    )


def test_one_thing_is_said_and_answered(stage: WebStage) -> None:
    """With a text the answer is printed, and the exit code is 0."""
    done = chat(stage, "hello", "there")
    assert (0, "You said: hello there.\n") == (done.returncode, done.stdout)


def test_a_closed_output_ends_the_command(stage: WebStage) -> None:
    reader, writer = os.pipe()
    os.close(reader)
    with os.fdopen(writer, "w") as closed:
        done = subprocess.run(
            [sys.executable, "-m", "cli", "chat", "-c", "closed", "hello"],
            stdout=closed,
            stderr=subprocess.PIPE,
            timeout=60,
            check=False,
            cwd=PRODUCT,
            env=environment(stage),
        )
    assert (1, b"") == (done.returncode, done.stderr)


def test_a_failed_turn_is_an_exit_code(stage: WebStage) -> None:
    """A turn that fails ends with 1 and says why."""
    done = chat(stage, "look", "x" * 64)
    assert 1 == done.returncode
    assert "machine" in done.stdout


@pytest.mark.parametrize(
    ("machine", "typed", "code", "runs"),
    [
        ("lab-1", "y\n", 0, True),
        ("lab-2", "n\n", 1, False),
        ("lab-3", "\n", 1, False),
        ("lab-4", "", 3, False),
    ],
)
def test_a_write_asks_with_its_preview(
    stage: WebStage, machine: str, typed: str, code: int, runs: bool
) -> None:
    """Yes runs it; no and nothing deny it; the end of the input leaves it open (3)."""
    done = chat(stage, "-c", machine, "change", machine, typed=typed)
    assert code == done.returncode
    assert "+muster_motd: new" in done.stdout
    assert runs == (f"changed {machine}" in stage.tools.ran)
    assert runs == (f"{machine} is changed." in done.stdout)


@pytest.mark.parametrize(("typed", "code"), [("", 3), ("y\n", 0)])
def test_what_waits_already_is_asked_again(stage: WebStage, typed: str, code: int) -> None:
    """It was not approved the first time, so the exit code must not say that it was done."""
    machine = f"lab-2{code}"
    chat(stage, "-c", machine, "change", machine)
    done = chat(stage, "-c", machine, "remind", machine, typed=typed)
    assert code == done.returncode, done
    assert "+muster_motd: new" in done.stdout
    assert (code == 0) == (f"changed {machine}" in stage.tools.ran)


@pytest.mark.parametrize(
    ("machine", "typed", "code"),
    [("lab-5", "lab-5\n", 0), ("lab-6", "y\n", 1), ("lab-7", "lab-5\n", 1)],
)
def test_a_destructive_call_wants_the_name(
    stage: WebStage, machine: str, typed: str, code: int
) -> None:
    """Only the machine's name lets it run; a yes does not."""
    done = chat(stage, "-c", machine, "wipe", machine, typed=typed)
    assert code == done.returncode
    assert (code == 0) == (f"wiped {machine}" in stage.tools.ran)


def test_lines_of_the_input_are_turns(stage: WebStage) -> None:
    """Without a text each line is a turn; an approval that waits is decided by /approvals."""
    chat(stage, "-c", "lines", "change", "lab-8")
    done = chat(stage, "-c", "lines", typed="one\n/approvals\ny\ntwo\n")
    assert 0 == done.returncode
    assert done.stdout.index("You said: one.") < done.stdout.index("You said: two.")
    assert "changed lab-8" in stage.tools.ran


def test_a_sentence_at_a_question_is_heard_and_decides_nothing(stage: WebStage) -> None:
    """The question is asked again after the answer; a name is wanted as ever."""
    lines = ["change lab-10", "how long is that?", "y", "wipe lab-11", "what is on it?", "lab-11"]
    done = chat(stage, "-c", "asides", typed="\n".join([*lines, ""]))
    assert "You said: how long is that?." in done.stdout
    assert "You said: what is on it?." in done.stdout
    assert {"changed lab-10", "wiped lab-11"} <= set(stage.tools.ran)


def test_no_text_commands_the_terminal(stage: WebStage) -> None:
    """Escape sequences of a model or a machine do not reach the terminal."""
    done = chat(stage, "-c", "escapes", "\x1b]0;pwned\x07\x1b[2J")
    assert "\x1b" not in done.stdout
    assert "\x07" not in done.stdout


def test_what_is_missing_is_told(stage: WebStage, tmp_path: Path) -> None:
    """No key, a wrong key, no agent: each says what to do next, in one line and a remedy."""
    wrong = tmp_path / "wrong"
    wrong.write_text("not-the-key-of-anybody\n")
    nowhere = f"http://127.0.0.1:{free_port()}"
    for arguments, words in (
        (("--key-file", str(tmp_path / "none"), "x"), ("no key at", "./muster up")),
        (("--key-file", str(wrong), "x"), ("refused the key", "--key-file")),
        (("--url", nowhere, "x"), ("is unreachable", "./muster up")),
        (("--url", "nonsense", "x"), ("is unreachable", "--url")),
        (("--conversation", "../x", "x"), ("../x", "")),
    ):
        done = chat(stage, *arguments)
        assert done.returncode in {1, 2}
        assert "Traceback" not in done.stderr
        if words[1]:
            assert all(word in done.stderr for word in words)


def test_a_key_is_not_sent_by_a_command_line(stage: WebStage) -> None:
    """The key comes from a file: no option takes it, so no process list shows it."""
    assert "--key " not in chat(stage, "--help", COLUMNS="200").stdout


class Terminal:
    """`./muster chat` in a pseudo-terminal."""

    def __init__(self, stage: WebStage, *arguments: str) -> None:
        self._ours, theirs = pty.openpty()
        self.process = subprocess.Popen(
            # The terminal becomes the session's own, so that Ctrl-C is a signal.
            ["setsid", "--ctty", sys.executable, "-m", "cli", "chat", *arguments],
            stdin=theirs,
            stdout=theirs,
            stderr=theirs,
            cwd=PRODUCT,
            env=environment(stage),
        )
        os.close(theirs)
        self._decoder = codecs.getincrementaldecoder("utf-8")(errors="replace")
        self.shown = ""

    def type(self, text: str) -> None:
        os.write(self._ours, text.encode())

    def wait_for(self, text: str, seconds: float = 30.0) -> None:
        ends = time.monotonic() + seconds
        while text not in self.shown:
            left = ends - time.monotonic()
            assert left > 0, f"{text!r} did not come:\n{self.shown}"
            ready, _, _ = select.select([self._ours], [], [], left)
            if ready:
                self.shown += self._decoder.decode(os.read(self._ours, 65_536))

    def press(self, key: str, *, until: str) -> None:
        """Press a key again each second until the text comes. The key stops an answer that has just
        ended, if it comes too early.
        """
        for _ in range(30):
            self.type(key)
            with suppress(AssertionError):
                self.wait_for(until, 1.0)
                return
        self.wait_for(until, 0.0)

    def close(self) -> None:
        self.process.kill()
        self.process.wait(60)
        os.close(self._ours)


def test_a_conversation_in_a_terminal(stage: WebStage) -> None:
    """A notice comes above the line that is being typed, Ctrl-C stops an answer, Ctrl-D ends."""
    terminal = Terminal(stage, "-c", "tty")
    try:
        terminal.wait_for("› ")
        terminal.type("half a li")
        terminal.wait_for("half a li")
        link = {"link": "http://127.0.0.1/runs/1"}
        stage.do(stage.conversations.tell("tty", f"It is ready ({link['link']})", link))
        stage.do(stage.conversations.tell("tty", "The run has ended.", link))
        terminal.wait_for(f"• The run has ended.  {link['link']}")
        assert 2 == terminal.shown.count(link["link"]), "once for each notice"
        terminal.wait_for("› half a li")
        terminal.type("ne\n")
        terminal.wait_for("You said: half a line.")
        terminal.type("wait\n")
        turn = threading.Event()
        ends = time.monotonic() + 60
        begun = ("turn-start", "wait")
        while not any(begun == (s.kind, s.data.get("text")) for s in tuple(stage.hub._ring)):
            assert time.monotonic() < ends, "the turn did not begin"
            turn.wait(0.05)
        terminal.type("\x03")
        terminal.wait_for("At last.")
        terminal.shown = terminal.shown.rpartition("At last.")[2]
        terminal.wait_for("› ")
        terminal.press("\x03", until="Ctrl-D ends")
        terminal.type("change lab-9\n")
        terminal.wait_for("Run “change” for lab-9")
        terminal.wait_for("\x1b[32m  +muster_motd: new")
        terminal.wait_for("[y/N]")
        terminal.type("n\n")
        terminal.wait_for("denied. Nothing was done.")
        terminal.type("\x04")
        assert 0 == terminal.process.wait(20)
    finally:
        terminal.close()


def test_the_chat_outlives_the_connection(tmp_path: Path) -> None:
    """When the agent stops and starts again the chat connects and goes on."""
    with web_stage(tmp_path) as stage:
        stage.settings.chat_key_file.parent.mkdir(parents=True, exist_ok=True)
        stage.settings.chat_key_file.write_text(stage.key)
        same = {"agent_port": stage.settings.agent_port, "agent_keys": stage.settings.agent_keys}
        terminal = Terminal(stage)
        terminal.wait_for("› ")
    try:
        terminal.wait_for("The connection broke")
        with web_stage(tmp_path, **same) as stage:
            terminal.wait_for("Connected again.")
            terminal.type("again\n")
            terminal.wait_for("You said: again.")
    finally:
        terminal.close()


def test_an_answer_that_a_new_agent_does_not_know_is_given_up(tmp_path: Path) -> None:
    """When the agent is started anew within an answer, the chat says so and takes the next turn;
    what the new one has told before the chat was back is heard.
    """
    with web_stage(tmp_path) as stage:
        stage.settings.chat_key_file.parent.mkdir(parents=True, exist_ok=True)
        stage.settings.chat_key_file.write_text(stage.key)
        same = {"agent_port": stage.settings.agent_port, "agent_keys": stage.settings.agent_keys}
        terminal = Terminal(stage)
        terminal.wait_for("› ")
        terminal.type("wait\n")
        stage.do(until_said(stage, "wait"))
        stage.do(stage.conversations.tell("main", "The answer is under way."))
        terminal.wait_for("• The answer is under way.")
    try:
        terminal.wait_for("The connection broke")
        with web_stage(tmp_path, **same) as stage:
            stage.do(stage.conversations.tell("main", "Told at the start."))
            terminal.wait_for("has lost this answer")
            terminal.wait_for("• Told at the start.")
            terminal.type("again\n")
            terminal.wait_for("You said: again.")
    finally:
        terminal.close()


def test_a_choice_can_be_typed_while_the_model_thinks(stage: WebStage) -> None:
    async def offer() -> None:
        with stage.hub.watching(0) as watcher:
            began = await anext(s async for s in watcher if s.data.get("text") == "wait a bit")
        shown = {"turn": began.data["turn"], "text": "1. Wake nas", "choices": [{"say": "1"}]}
        stage.hub.publish("choices", "slow", **shown)

    stage.released.clear()
    terminal = Terminal(stage, "-c", "slow")
    try:
        terminal.wait_for("› ")
        terminal.type("wait a bit\n")
        stage.do(until_said(stage, "wait a bit"))
        stage.do(offer())
        terminal.wait_for("1. Wake nas")
        terminal.type("1\n")
        terminal.wait_for("You said: 1.")
    finally:
        terminal.close()


def test_a_typed_stop_ends_the_answer_and_drops_the_lines_before_it(stage: WebStage) -> None:
    stage.released.clear()
    terminal = Terminal(stage, "-c", "stopped")
    try:
        terminal.wait_for("› ")
        terminal.type("wait for ever\n")
        stage.do(until_said(stage, "wait for ever"))
        terminal.type("dropped\nStop!\nkept\n")
        terminal.wait_for("You said: kept.")
        assert "You said: dropped" not in terminal.shown
    finally:
        terminal.close()


def test_the_agent_gets_a_line_while_it_is_typed(stage: WebStage) -> None:
    terminal = Terminal(stage, "-c", "drafts")
    try:
        with patch.object(stage.conversations, "drafts", Mock(drop=AsyncMock())) as drafts:
            terminal.wait_for("› ")
            terminal.type("why is the sky bl")
            wait_for(
                "the draft",
                lambda: drafts.read.called and drafts.read.call_args[0][0].text.endswith("sky bl"),
            )
    finally:
        terminal.close()


async def until_said(stage: WebStage, text: str) -> None:
    """Wait until a turn with that text has begun."""
    with stage.hub.watching(0) as watcher:
        async for signal in watcher:
            if signal.kind == "turn-start" and signal.data["text"] == text:
                return
