"""The shell and the screen of a standby. The test plays its watch, by the real file and socket."""

import json
import socket
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
import typer

from cli.commands.take_over import take_over
from cli.control_node import handover, standby_takeover
from fleet.cluster import standby
from fleet.home import active, control_node
from fleet.home.settings import Settings
from runtime.console import screen
from standalone.base.errors import InvalidRequest, SetupFailed
from standalone.standby import status
from standalone.standby.status import Status
from tests.support.console import Console, pseudo_console

SILENT = Status("cellar", "by_hand", recent_at=1_800_000_000, rest_at=1_799_996_400)
ALIVE = replace(SILENT, verdict="following")
LOST = "rooms since 2027-01-15 08:00, and runs, readings and the audit log since 2027-01-15 07:00"


@dataclass
class Watch:
    settings: Settings
    requests: socket.socket

    def was_asked(self) -> bool:
        try:
            return bool(self.requests.recv(64, socket.MSG_DONTWAIT))
        except BlockingIOError:
            return False

    def wait_for_request(self) -> None:
        self.requests.settimeout(60)
        assert b"take over" == self.requests.recv(64)


@pytest.fixture
def watch(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Watch]:
    settings = Settings(home=tmp_path, time_zone="UTC", agent=True, run_timeout=60)
    monkeypatch.setattr(standby_takeover, "load_settings", lambda: settings)
    monkeypatch.setattr(control_node, "STANDBY", tmp_path / "standby")
    monkeypatch.setattr(status, "_FILE", tmp_path / "status.json")
    control_node.STANDBY.touch()
    status.write(SILENT)
    # A socket's path must be short.
    with TemporaryDirectory() as run, socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as requests:
        monkeypatch.setattr(status, "REQUESTS", Path(run, "ask"))
        requests.bind(str(status.REQUESTS))
        yield Watch(settings, requests)


def test_the_plan_shows_the_losses_and_no_takeover_is_requested_without_consent(
    watch, capsys
) -> None:
    take_over(plan=True, as_json=True)
    assert LOST in json.loads(capsys.readouterr().out)["preview"]
    with pytest.raises(InvalidRequest, match="no terminal"):
        take_over()
    assert not watch.was_asked()


def test_a_standby_whose_watch_is_stopped_does_not_activate_its_empty_home(
    watch, monkeypatch, tmp_path
) -> None:
    status._FILE.unlink()
    (tmp_path / "muster-standby.service").touch()
    monkeypatch.setattr(control_node, "is_standby", partial(control_node.is_standby, tmp_path))
    with pytest.raises(SetupFailed, match="its watch is not running"):
        take_over(yes=True)


def test_answering_no_requests_no_takeover(watch, monkeypatch) -> None:
    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    monkeypatch.setattr("sys.stdin.readline", lambda: "n\n")
    with pytest.raises(typer.Abort):
        take_over()
    assert not watch.was_asked()


@pytest.mark.parametrize(
    ("found", "reason"),
    [(ALIVE, "cellar still answers"), (replace(SILENT, rest_at=None), "no complete copy")],
)
def test_take_over_refuses_while_the_control_node_answers_or_without_a_copy(
    watch, found, reason
) -> None:
    status.write(found)
    with pytest.raises(InvalidRequest, match=reason):
        take_over(yes=True)
    assert not watch.was_asked()


def test_take_over_waits_for_muster_despite_an_earlier_failure(watch, monkeypatch, capsys):
    status.write(replace(SILENT, error="The disk was full.", attempts=1))
    answers = iter([False, True])
    monkeypatch.setattr(standby_takeover, "answers", lambda *_: next(answers))
    with ThreadPoolExecutor(1) as pool:
        command = pool.submit(take_over, yes=True, as_json=True)
        watch.wait_for_request()
        control_node.STANDBY.unlink()
        command.result()
    assert "cellar" == json.loads(capsys.readouterr().out)["former"]
    assert [] == list(answers)


@pytest.mark.parametrize(
    ("then", "reason"),
    [(replace(SILENT, error="No room.", attempts=1), "failed: No room"), (ALIVE, "still answers")],
)
def test_take_over_fails_if_the_attempt_fails_or_the_control_node_returns(
    watch, then, reason
) -> None:
    with ThreadPoolExecutor(1) as pool:
        command = pool.submit(take_over, yes=True)
        watch.wait_for_request()
        status.write(then)
        with pytest.raises((SetupFailed, InvalidRequest), match=reason):
            command.result()


@pytest.mark.usefixtures("watch")
def test_other_commands_say_whose_standby_this_is(monkeypatch) -> None:
    handover.refuse_on_standby(["status"])  # of another Muster on this computer
    monkeypatch.setenv("MUSTER_CONFIG", str(control_node.SETTINGS))
    for line in ("take-over --yes", "--help", "status -h", "backup restore kit", "--version"):
        handover.refuse_on_standby(line.split())
    for line in ("status", "--verbose machine list", "self update", "control-node standby"):
        with pytest.raises(InvalidRequest, match="the standby of cellar"):
            handover.refuse_on_standby(line.split())


@pytest.fixture
def console(watch: Watch, monkeypatch: pytest.MonkeyPatch) -> Iterator[Console]:
    monkeypatch.setattr(screen, "_REFRESH_SECONDS", 0.05)
    is_off = threading.Event()
    with pseudo_console() as shown:
        arguments = (shown.terminal, lambda: watch.settings, lambda: not is_off.is_set())
        (serving := threading.Thread(target=screen.serve, args=arguments, daemon=True)).start()
        yield shown
        is_off.set()
        shown.press(b"\x1b")
        serving.join(60)


def test_the_screen_takes_over_only_after_a_confirmation(watch, console) -> None:
    assert "This PC is the standby of cellar" == console.shows("T: take over")[0]
    console.press(b"t")
    assert LOST in " ".join(console.shows("Take over now?"))
    console.press(b"t")
    console.shows("T: take over")
    assert not watch.was_asked()

    console.press(b"T")
    console.shows("Take over now?")
    console.press(b"y")
    watch.wait_for_request()
    status.write(replace(SILENT, is_taking_over=True))
    assert "T: take over" not in " ".join(console.shows("is taking over from cellar"))
    status.write(replace(SILENT, error="\x1b[2J" + "No room. " * 400, attempts=1))
    console.shows("T: take over")  # it still fits


def test_the_screen_offers_no_key_while_the_control_node_answers(console) -> None:
    status.write(ALIVE)
    assert "take over" not in " ".join(console.shows("cellar answers"))


def test_the_former_control_nodes_screen_says_where_muster_is(watch, console) -> None:
    (watch.settings.home / standby.CHOICE).touch()
    active.write(watch.settings.home, active.Standing(successor=active.Term(host="attic")))
    status._FILE.unlink()
    assert "Muster has moved to attic" in " ".join(console.shows("cannot offer a sign-in"))
