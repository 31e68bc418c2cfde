"""One run of `up`: prepare, start, wait, keep running, stop."""

import gc
import os
import time
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Literal

from fleet.base.processes.marked import end_leftovers
from fleet.home import active
from fleet.home.settings import Settings
from fleet.machines.installation.assets import live_id
from runtime.claim import claim
from runtime.lab_access import clean_up
from runtime.local_model.news import ModelNews
from runtime.packages import (
    AGENT,
    BACKUPS,
    CONTROL_PLANE,
    FOR_REAL_PCS,
    ensure_assets_packages,
    ensure_packages,
    offer_packages,
)
from runtime.terminal.failure import print_failure
from runtime.terminal.progress import Reporter
from runtime.terminal.sign_in import prefect_lines, sign_in_lines
from runtime.up import control_plane, moving, preflight
from runtime.up.boot_files import ensure_boot_files
from runtime.up.embeddings import fetch_in_background
from runtime.up.interrupts import ForcedShutdown, Interrupted, Interrupts, interrupts
from runtime.up.lan import LanNews, lan_lines
from runtime.up.migrate_registry import make_registry
from runtime.up.phone import https_lines
from runtime.up.preflight import serves_local_expert
from runtime.up.standing import refuse_if_replaced
from runtime.up.supervisor import ProgramState, Supervisor
from runtime.up.updates import LastVersion
from standalone.base.errors import MusterError, SetupFailed
from tasks.machines.ssh import ensure_operator_key
from tasks.models.download_policy import mark_home

if TYPE_CHECKING:
    from runtime.up.laboratory.control_node import ControlNodeLaboratory
    from runtime.up.laboratory.machines import Laboratory
    from runtime.up.laboratory.pcs import PcLaboratory

_STAY_POLL_SECONDS = 2.0


@dataclass(frozen=True)
class LabRequest:
    """The laboratory that `up` was asked for: how many machines (0 for none), of which kind."""

    machines: int = 0
    kind: Literal["nspawn", "pc", "control-node"] = "nspawn"
    firmware: Literal["bios", "uefi"] = "bios"
    cluster: bool = False
    memory: int | None = None


class Session:
    """Tracks everything one `up` starts, so that it can shut down at any point in start-up."""

    def __init__(
        self,
        settings: Settings,
        request: LabRequest,
        reporter: Reporter,
        *,
        accept_unsigned: bool = False,
    ) -> None:
        self.accept_unsigned = accept_unsigned
        self.laboratory = _laboratory(settings, request, reporter) if request.machines else None
        self.settings = self.laboratory.settings if self.laboratory else settings
        self.is_control_plane = not (self.laboratory and self.laboratory.has_control_node)
        self.reporter = reporter
        self.supervisor: Supervisor | None = None

    def prepare(self) -> None:
        """Make keys, registry and the laboratory's network."""
        with self.reporter.step("home, key and registry") as step:
            step.what = f"home {self.settings.home}"
            mark_home(self.settings)
            ensure_operator_key(self.settings)
            if self.laboratory:
                self.laboratory.start_building()
            last = LastVersion(self.settings.home)
            saved = make_registry(self.settings)
        for line in last.lines(saved):
            self.reporter.say(line)
        last.note()
        if self.laboratory:
            self.laboratory.prepare()
        else:
            refuse_if_replaced(self.settings)

    def start(self) -> list[str]:
        """Start the control plane and the laboratory's machines.

        Returns an error message per machine that is not ready.
        """
        settings, laboratory = self.settings, self.laboratory
        wanted = [
            *(laboratory.programs if laboratory else ()),
            *(control_plane.programs(settings) if self.is_control_plane else ()),
        ]
        # The build of the base system takes one core, and Prefect the other one of an old PC.
        if laboratory and laboratory.is_building:
            wanted = [replace(p, autostart=False) if p.name == "agent" else p for p in wanted]
        self.supervisor = running = control_plane.start_supervisor(settings, wanted)
        if settings.lan or (laboratory and laboratory.needs_boot_files):
            ensure_boot_files(settings, accept_unsigned=self.accept_unsigned)
        # A call home before the flows are deployed would wait for the outbox's next attempt.
        boots_first = bool(laboratory and laboratory.is_configured())
        if laboratory and boots_first:
            laboratory.boot(running)
        if self.is_control_plane:
            self._start_flows_and_agent(running)
        if laboratory and not boots_first:
            laboratory.boot(running)
        if self.is_control_plane:
            fetch_in_background(settings)
            with self.reporter.step("worker") as step:
                control_plane.wait_for_worker(settings, running, step)
            if settings.agent:
                control_plane.wait_until_healthy(settings, running, self.reporter, "agent")
        return laboratory.wait_until_ready(running) if laboratory else []

    def _start_flows_and_agent(self, running: Supervisor) -> None:
        control_plane.wait_until_healthy(self.settings, running, self.reporter, "api")
        # Not earlier: until the API runs, both processes would compile the same modules.
        deployment = control_plane.start_first_deployment(self.settings)
        control_plane.wait_until_healthy(self.settings, running, self.reporter, "prefect")
        with self.reporter.step("flows deployed") as step:
            control_plane.deploy(self.settings, step, deployment)
        running.start("worker")
        if (agent := running.states().get("agent")) and agent.state == "STOPPED":
            running.start("agent")

    def tell_urls(self) -> None:
        settings, say = self.settings, self.reporter.say
        say("")
        if self.is_control_plane:
            say(f"Prefect   {settings.prefect_url}", "bold")
            say(f"API       {settings.own_api_url}/docs", "bold")
        for line in agent_lines(settings):
            say(line)
        for line in self.laboratory.run_lines() if self.laboratory else ():
            say(line)
        say(f"logs      {settings.logs_dir}")
        for line in lan_lines(settings) if settings.lan else ():
            self.reporter.print_plain(line)
        say("")

    def _tell_sign_in(self) -> None:
        """Print the sign-in links. A failure is reported but is not fatal."""
        try:
            there = self.laboratory if not self.is_control_plane else None
            lines = there.sign_in_lines() if there else sign_in_lines(self.settings)
            lines += https_lines(self.settings)
        except MusterError as error:
            lines = [str(error)]
        if self.is_control_plane:
            lines += prefect_lines(self.settings)
        for line in lines:
            self.reporter.print_plain(line)

    def stay(self) -> None:
        """Report process state changes until interrupted, or until a move needs Muster stopped.

        Raises SetupFailed for a process that fails repeatedly, and NotActive once it is replaced.
        """
        assert self.supervisor is not None  # noqa: S101 - started before
        if self.is_control_plane:
            control_plane.start_expert(self.settings, self.supervisor)
        self._tell_sign_in()
        self.reporter.say("Everything runs. Ctrl-C stops it.")
        seen: dict[str, ProgramState] = {}
        news: list[ModelNews | LanNews] = [ModelNews(self.settings.home)]
        news += [LanNews(self.settings)] if self.settings.lan else []
        while not moving.begins(self.settings):
            active.require_active(self.settings, or_trial=True)
            states = self.supervisor.states()
            lines = [line for each in news for line in each.lines()]
            for line in [*changes(seen, states, time.time()), *lines]:
                self.reporter.say(f"{datetime.now(UTC).astimezone():%T} {line}")
            if any(state.state == "FATAL" for state in states.values()):
                control_plane.raise_if_failed(self.supervisor)
            seen = states
            time.sleep(_STAY_POLL_SECONDS)

    def stop(self) -> None:
        """Stop the worker, flow runs, lab machines, API and Prefect server, in that order."""
        self.reporter.say("")
        if self.is_control_plane:
            with self.reporter.step("stopped worker and runs"):
                control_plane.stop_work(self.settings, self.supervisor)
        if self.laboratory:
            try:
                self.laboratory.stop_machines()
            except MusterError as error:  # `_end` stops what is left
                self.reporter.say(str(error), "yellow")
        self._end(grace=40.0)

    def hurry(self) -> None:
        """Kill everything that is still running."""
        self._end(grace=0.5)

    def _end(self, *, grace: float) -> None:
        with self.reporter.step("stopped all processes"):
            try:
                control_plane.stop(self.settings, self.supervisor, grace=grace)
            finally:
                if self.laboratory:
                    self.laboratory.clean_up()


def _laboratory(
    settings: Settings, request: LabRequest, reporter: Reporter
) -> Laboratory | PcLaboratory | ControlNodeLaboratory:
    # Imported here, because SQLAlchemy would cost memory in an `up` without a laboratory.
    from runtime.up.laboratory.control_node import ControlNodeLaboratory
    from runtime.up.laboratory.machines import Laboratory
    from runtime.up.laboratory.pcs import PcLaboratory

    if request.kind == "control-node":
        return ControlNodeLaboratory(settings, request.machines, request.firmware, reporter)
    if request.kind == "pc":
        return PcLaboratory(settings, request.machines, request.firmware, reporter)
    return Laboratory(
        settings, request.machines, reporter, cluster=request.cluster, memory=request.memory
    )


def run(settings: Settings, *, lab: LabRequest, check: bool, accept_unsigned: bool = False) -> int:
    """Run `up` from start to end; returns its exit code.

    Raises MusterError before anything is started. Later failures are printed, and everything stops.
    """
    gc.set_threshold(5_000)  # with a short command's threshold, its polls would pile up garbage
    active.require_active(settings, or_trial=True)
    reporter = Reporter()
    session = Session(settings, lab, reporter, accept_unsigned=accept_unsigned)
    _install_packages(session, reporter)
    preflight.make_folders(session.settings)
    try:
        with interrupts() as signals, claim(session.settings) as crashed:
            _clean_up_leftovers(session, crashed=crashed)
            taken = _taken_port(session.settings) if session.is_control_plane else None
            if taken is None:
                try:
                    return _start_and_stay(session, check=check)
                finally:
                    _stop(session, signals)
    except Interrupted, ForcedShutdown:
        return _left_early(check)
    # Raised outside of `claim`, since there is nothing for the next `up` to clean up.
    raise taken


def _install_packages(session: Session, reporter: Reporter) -> None:
    """Install Debian packages. Raises SetupFailed if needed ones stay missing."""
    optional = AGENT if session.settings.agent else ()
    others = [*optional]
    others += session.laboratory.packages if session.laboratory else ()
    if os.geteuid() == 0:
        # All at once, since each call of apt updates its lists first. Failures are reported below.
        offer_packages([*CONTROL_PLANE, *BACKUPS, *others], reporter)
    is_guided = session.settings.lan and os.geteuid() != 0
    ensure_packages(CONTROL_PLANE, reporter, FOR_REAL_PCS if is_guided else ())
    if session.settings.lan and live_id(session.settings) is None:
        ensure_assets_packages(reporter, FOR_REAL_PCS)
    offer_packages(FOR_REAL_PCS if is_guided else optional, reporter)
    if session.laboratory:
        session.laboratory.require_host()


def _taken_port(settings: Settings) -> SetupFailed | None:
    """The error for the first port that is not free; None if all are."""
    try:
        preflight.check_ports(preflight.needed_ports(settings))
    except SetupFailed as error:
        return error
    return None


def _start_and_stay(session: Session, *, check: bool) -> int:
    try:
        session.prepare()
        problems = session.start()
        session.tell_urls()
        for problem in problems:
            print_failure(problem, session.laboratory.remedy if session.laboratory else "")
        if check:
            return 1 if problems else 0
        session.stay()
    except Interrupted:
        session.reporter.say("Stopping. Press Ctrl-C again to kill what is left.")
        return _left_early(check)
    except MusterError as error:
        print_failure(error.detail, error.remedy)
        return 1
    return 0


def _left_early(check: bool) -> int:
    """Return the exit code after Ctrl-C: 1 in check mode, otherwise 0."""
    return 1 if check else 0


def _stop(session: Session, signals: Interrupts) -> None:
    try:
        signals.stopping()
        session.stop()
    except ForcedShutdown:
        session.hurry()
    signals.ignore()


def _clean_up_leftovers(session: Session, *, crashed: bool) -> None:
    """Clean up after an earlier `up`.

    Laboratory machines that somebody booted by hand keep running, unless `up` needs a laboratory.
    """
    ended = end_leftovers(session.settings.home)
    found = [f"{ended} processes"] if ended else []
    if crashed or session.laboratory:
        found += clean_up(session.settings)
    if found:
        session.reporter.say(f"Cleaned up what was left: {', '.join(found)}.")


def agent_lines(settings: Settings) -> list[str]:
    """Return lines on the agent's address, how to chat, and how to check the model's status."""
    if not settings.agent:
        return []
    model = "model     being prepared in the background: ./muster model list"
    return [
        f"agent     {settings.agent_url}/  or in another terminal: ./muster chat",
        *([model] if serves_local_expert(settings) else ()),
    ]


def changes(
    before: dict[str, ProgramState], after: dict[str, ProgramState], now: float
) -> list[str]:
    """One line for each program whose state or process has changed. Pure."""
    lines: list[str] = []
    for name, state in after.items():
        old = before.get(name)
        if old is not None and (old.state, old.pid) == (state.state, state.pid):
            continue
        restarted = old is not None and old.pid and state.pid and old.pid != state.pid
        word = "restarted" if restarted else state.state.lower()
        uptime = f", up {now - state.started:.0f} s" if state.pid else f": {state.note}"
        process = f" (process {state.pid}" + uptime + ")" if state.pid else uptime
        lines.append(f"{name:<8} {word}{process}")
    return lines
