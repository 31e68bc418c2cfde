"""How `up` comes to its end: Ctrl-C at any moment, and a laboratory that will not stop."""

import os
import signal
import sys
from typing import cast

import pytest

from fleet.home.settings import Settings
from runtime.terminal.progress import Reporter
from runtime.up import control_plane, preflight, session
from runtime.up.interrupts import ForcedShutdown, Interrupted, interrupts
from runtime.up.laboratory.machines import Laboratory
from runtime.up.session import LabRequest, Session, run
from standalone.base.errors import DeadlineExceeded, SetupFailed


def ctrl_c(*_: object, **__: object) -> None:
    signal.raise_signal(signal.SIGINT)


class StuckLaboratory:
    """A laboratory with a machine that does not end in time; notes whether it is cleaned up."""

    cleaned = 0

    def stop_machines(self) -> None:
        raise DeadlineExceeded("Waited 10 s for lab-1 to end.")

    def clean_up(self) -> None:
        self.cleaned += 1


@pytest.fixture
def stuck(settings: Settings) -> tuple[Session, StuckLaboratory]:
    """A session that has such a laboratory and nothing else."""
    made, laboratory = Session(settings, LabRequest(), Reporter()), StuckLaboratory()
    made.laboratory = cast(Laboratory, laboratory)
    return made, laboratory


@pytest.mark.parametrize(("check", "status"), [(False, 0), (True, 1)])
def test_ctrl_c_before_anything_runs_is_an_end(
    settings: Settings, monkeypatch: pytest.MonkeyPatch, check: bool, status: int
):
    """While leftovers and ports are looked at, too: no traceback, and the exit code of a stop."""
    monkeypatch.setattr(session, "ensure_packages", lambda *_: None)
    monkeypatch.setattr(preflight, "check_ports", ctrl_c)
    assert status == run(settings, lab=LabRequest(), check=check)


def test_an_address_of_another_computer_is_told_as_such():
    """Another port would not help."""
    port = preflight.Port("192.0.2.1", 8100, "the API", "--api-port", "MUSTER_API_PORT")
    with pytest.raises(SetupFailed) as told:
        preflight.check_ports((port,))
    assert "MUSTER_API_HOST" in told.value.remedy


def test_ctrl_c_twice_at_once_hurries(settings: Settings, monkeypatch: pytest.MonkeyPatch):
    """The second, before the stop has begun, is neither lost nor a traceback."""
    ended: list[float] = []

    def say(_: Reporter, text: str, style: str = "") -> None:
        if text.startswith("Stopping"):
            ctrl_c()

    monkeypatch.setattr(session, "ensure_packages", lambda *_: None)
    monkeypatch.setattr(preflight, "check_ports", lambda _: None)
    monkeypatch.setattr(Session, "prepare", ctrl_c)
    monkeypatch.setattr(Reporter, "say", say)
    monkeypatch.setattr(control_plane, "stop", lambda *_, grace: ended.append(grace))
    assert 0 == run(settings, lab=LabRequest(), check=False)
    assert [0.5] == ended


def test_a_stop_that_was_hurried_before_it_began_is_told():
    """Whoever begins to stop hears of a second signal that came before."""
    with interrupts() as signals:
        with pytest.raises(Interrupted):
            ctrl_c()
        with pytest.raises(ForcedShutdown):
            ctrl_c()
        with pytest.raises(ForcedShutdown):
            signals.stopping()


def test_a_closed_terminal_hurries_nobody():
    """Its shell and the kernel each send a hang-up; Ctrl-C after them still hurries."""
    with interrupts():
        with pytest.raises(Interrupted):
            signal.raise_signal(signal.SIGHUP)
        signal.raise_signal(signal.SIGHUP)
        with pytest.raises(ForcedShutdown):
            ctrl_c()


def test_a_machine_that_does_not_stop_keeps_nothing_else_up(
    stuck: tuple[Session, StuckLaboratory], monkeypatch: pytest.MonkeyPatch
):
    """Processes are ended and the laboratory is cleaned up all the same."""
    made, laboratory = stuck
    ended: list[float] = []
    monkeypatch.setattr(control_plane, "stop", lambda *_, grace: ended.append(grace))
    made.stop()
    assert ([40.0], 1) == (ended, laboratory.cleaned)


def test_processes_that_stay_do_not_keep_the_laboratory_up(
    stuck: tuple[Session, StuckLaboratory], monkeypatch: pytest.MonkeyPatch
):
    """Namespaces and mounts go also when a process of the control plane would not."""
    made, laboratory = stuck

    def stay(*_: object, grace: float) -> None:
        raise DeadlineExceeded(f"These processes did not end within {grace:.0f} s: 1.")

    monkeypatch.setattr(control_plane, "stop", stay)
    with pytest.raises(DeadlineExceeded):
        made.stop()
    assert 1 == laboratory.cleaned


def test_a_closed_terminal_fails_no_step(monkeypatch: pytest.MonkeyPatch):
    """Who closes the window has everything stopped: what is reported then goes nowhere."""
    reader, terminal = os.openpty()
    os.close(reader)
    done = False
    with open(terminal, "w") as stream:
        monkeypatch.setattr(sys, "stdout", stream)
        with Reporter().step("stopped all processes"):
            done = True
    assert done


def test_a_hang_up_is_none_under_nohup():
    """What was told to outlive its terminal does."""
    before = signal.signal(signal.SIGHUP, signal.SIG_IGN)
    try:
        with interrupts():
            signal.raise_signal(signal.SIGHUP)
    finally:
        signal.signal(signal.SIGHUP, before)


def test_a_misspelt_variable_is_told_with_the_one_that_was_meant() -> None:
    """Settings are taken as they are, and so is what others call their own."""
    variables = ["MUSTER_API_PROT", "MUSTER_API_PORT", "MUSTER_CONFIG", "MUSTER_MARK_HOME", "PATH"]
    assert [("MUSTER_API_PROT", "MUSTER_API_PORT")] == preflight.misspelt(variables)
