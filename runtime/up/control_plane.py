"""The processes of the control plane on one host, started and stopped in order."""

import os
import sys
import time
from collections.abc import Callable, Sequence

from clients.http_check import answers
from clients.prefect.environment import engine_socket
from fleet.base.processes import marked
from fleet.base.processes.stall_timeout import activity_of
from fleet.home.settings import Settings
from runtime.claim import run_dir
from runtime.terminal.progress import Reporter, Step
from runtime.up import supervisor
from runtime.up.background import BackgroundCommand
from runtime.up.deployed import is_deployed, note_deployed, was_ever_deployed
from runtime.up.environment import environment
from runtime.up.preflight import serves_local_expert
from runtime.up.supervisor import Program, Supervisor
from standalone.base.errors import DeadlineExceeded, MusterError, SetupFailed
from standalone.base.polling import StallTimeout

_POLL_SECONDS = 0.2
# A busy server needs this long at most for an answer.
_ANSWER_SECONDS = 30.0
_LINE = 100
_ENDED = frozenset({"BACKOFF", "EXITED", "FATAL", "UNKNOWN"})


# Laboratories need more: a proxy for packages, or the servers that PCs boot from.
PROXY = Program("proxy", (sys.executable, "-m", "runtime.up.laboratory.proxy"), 100)
BOOT_SERVERS = tuple(
    Program(name, (sys.executable, "-m", "lab.pxe", name), 110) for name in ("dnsmasq", "nginx")
)


def programs(settings: Settings) -> list[Program]:
    """The programs of the control plane, in their starting order."""
    python = sys.executable
    pool = ("--pool", settings.work_pool, "--type", "process")
    # The monitor finds the process by the last words.
    server = ("runtime.prefect.server", "prefect", "server", "start")
    wanted = [
        Program("prefect", (python, "-m", *server), 200, stop_seconds=15),
        Program("api", (python, "-m", "netboot.serve"), 300),
        # Without the engine, runs start a second later.
        Program(
            "engine", (python, "-m", "flows.runtime.fork_server", str(engine_socket(settings))), 390
        ),
        # Started last and stopped first: a worker without its server takes minutes to end.
        Program(
            "worker",
            (python, "-m", "runtime.prefect.worker", "worker", "start", *pool),
            400,
            autostart=False,
            stop_seconds=15,
        ),
    ]
    agent = Program("agent", (python, "-m", "agent_app.app"), 350, stop_seconds=15)
    # Not started at once: its first build would take CPU time from the others.
    expert = Program("expert", (python, "-m", "runtime.local_model.serve"), 360, autostart=False)
    return [
        *wanted,
        *([agent] if settings.agent else ()),
        *([expert] if serves_local_expert(settings) else ()),
    ]


def start_supervisor(settings: Settings, wanted: Sequence[Program]) -> Supervisor:
    """Start supervisord with the `wanted` programs; the worker and model server start later."""
    return supervisor.start(
        wanted,
        run_dir=run_dir(settings),
        logs_dir=settings.logs_dir,
        environment=environment(settings, os.environ),
        root=os.geteuid() == 0,
    )


def wait_until_healthy(
    settings: Settings, running: Supervisor, reporter: Reporter, name: str
) -> None:
    """Wait until a server responds. Raises SetupFailed with the end of its log."""
    title, url, path = {
        "prefect": ("Prefect server", settings.prefect_url, "/api/health"),
        "api": ("API", settings.own_api_url, "/healthz"),
        "agent": ("agent", settings.agent_url, "/healthz"),
    }[name]
    with reporter.step(f"{title} at {url}") as step:
        wait_for(lambda: answers(url + path, _ANSWER_SECONDS), running, name, settings, step)


def start_first_deployment(settings: Settings) -> BackgroundCommand | None:
    """In a new home, load the flows while Prefect's server starts. Pass the result to `deploy`."""
    return None if was_ever_deployed(settings) else _start_deploying(settings, "--wait")


def _start_deploying(settings: Settings, *options: str) -> BackgroundCommand:
    command = [sys.executable, "-m", "flows.runtime.register", *options]
    return BackgroundCommand(settings, command, name="deploy")


def deploy(
    settings: Settings, step: Step | None = None, started: BackgroundCommand | None = None
) -> None:
    """Create or update work pool, deployments and automation if needed. Raises SetupFailed."""
    if not started and is_deployed(settings):
        return
    try:
        (started or _start_deploying(settings)).wait(step, timeout=settings.start_timeout)
    except SetupFailed as error:
        raise SetupFailed(
            f"The flows could not be deployed. {error.detail}", remedy=error.remedy
        ) from error
    note_deployed(settings)


def wait_for_worker(settings: Settings, running: Supervisor, step: Step) -> None:
    """Wait until the worker runs. Raises SetupFailed with the end of its log."""
    wait_for(
        lambda: running.states()["worker"].state == "RUNNING", running, "worker", settings, step
    )


def start_expert(settings: Settings, running: Supervisor) -> None:
    """Start the local model server if enabled. It fetches its model in the background."""
    if serves_local_expert(settings):
        running.start("expert")


def raise_if_failed(running: Supervisor) -> None:
    """Raise SetupFailed, with the end of its log, for a program that failed repeatedly."""
    for state in running.states().values():
        if state.state == "FATAL":
            raise SetupFailed(
                f"{state.name} failed repeatedly. Its log ends with:\n"
                f"{running.log_tail(state.name)}",
                remedy=f"The whole log is {running.logs_dir / f'{state.name}.log'}.",
            )


def stop_work(settings: Settings, running: Supervisor | None) -> None:
    """Stop the worker, then its flow runs, while Prefect can still record their states."""
    if running is None or not running.alive():
        return
    try:
        running.stop("worker", timeout=25.0)
        supervised = {state.pid for state in running.states().values()} | {running.process.pid}
    except MusterError:
        return  # `stop` ends what is left
    left = marked.marked(marked.HOME_MARK, str(settings.home))
    marked.end([p for p in left if p.pid not in supervised], grace=5.0)


def stop(settings: Settings, running: Supervisor | None, *, grace: float) -> None:
    """Stop all processes of the control plane and wait for them.

    Raises DeadlineExceeded with the ids of processes that do not end.
    """
    if running is not None:
        running.shut_down(timeout=grace)
    home = str(settings.home)
    masters = marked.with_argument(f"ssh: {home}/run/")  # their title overwrites the mark
    marked.end(masters + marked.marked(marked.HOME_MARK, home), grace=min(grace, 5.0))
    left = marked.marked(marked.HOME_MARK, home)
    if left:
        raise DeadlineExceeded(
            f"These processes did not end: {', '.join(str(p.pid) for p in left)}.",
            remedy="Kill them manually. The next `./muster up` also tries to stop them.",
        )


def wait_for(
    condition: Callable[[], bool], running: Supervisor, name: str, settings: Settings, step: Step
) -> None:
    """Wait for a program to start, as long as it makes progress.

    Raises SetupFailed if the program exits or stalls; automatic restarts apply only after start-up.
    """
    files = [running.logs_dir / f"{name}.log"]
    if name == "prefect":  # creates its database at the first start
        files += [settings.home / "prefect" / f"prefect.db{end}" for end in ("", "-wal")]
    pid = running.states()[name].pid
    patience = StallTimeout(lambda: activity_of(pid, files), timeout=settings.start_timeout)
    while True:
        state = running.states()[name]
        if state.state in _ENDED:
            raise _did_not_start(running, name, f"{name} ended while starting: {state.note}")
        if condition():
            return
        if patience.is_over():
            seconds = f"{settings.start_timeout:.0f} s (MUSTER_START_TIMEOUT)"
            raise _did_not_start(running, name, f"{name} made no progress for {seconds}")
        step.detail(_describe(patience, running.log_tail(name, 1)))
        time.sleep(_POLL_SECONDS)


def _describe(patience: StallTimeout, last_line: str) -> str:
    """The progress of a starting program: its CPU time and the last line of its log."""
    words = "".join(c for c in last_line if c.isprintable()).strip()[:_LINE]
    work = f"starting, {patience.cpu:.0f} s of CPU time used"
    return f"{work}; its log: {words}" if words else work


def _did_not_start(running: Supervisor, name: str, what: str) -> SetupFailed:
    return SetupFailed(
        f"{what.rstrip('.')}. Its log ends with:\n{running.log_tail(name)}",
        remedy=f"The whole log is {running.logs_dir / f'{name}.log'}.",
    )
