"""Stop and start a control node's services. Needs root as the saved user id."""

import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress

from clients.http_check import answers
from fleet.backups import contents
from fleet.base.processes.marked import end_leftovers
from fleet.home import control_node
from fleet.home.privileges import as_root
from fleet.home.settings import Settings
from fleet.machines.operations.units import FAILED_UNIT, last_log_lines
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded, SetupFailed
from standalone.base.failure_output import cause_in
from standalone.base.polling import wait_until
from standalone.base.programs import captured, output_or_nothing

_TARGET = "muster.target"
_LOCK_SECONDS = 2.0
_ANSWER_SECONDS = 30.0


@contextmanager
def stopped(settings: Settings) -> Iterator[None]:
    """Stop the units, their flow runs and the agent's Nomad job, and wait for them.

    If the restore fails before it has changed anything, the units start again.
    """
    try:
        # Stopping only the target would return before its units have stopped.
        systemctl("stop", _TARGET, *_units())
        with _without_agent(settings):
            yield
    except BaseException:
        if not contents.unfinished_restore(settings).exists():
            with suppress(SetupFailed):
                systemctl("start", "--no-block", _TARGET)
        raise


def start(settings: Settings) -> None:
    """Start the units, and wait until flows can run. Raises MusterError."""
    with as_root():  # a restore by hand replaces an abandoned move
        control_node.STANDBY.unlink(missing_ok=True)
    systemctl("reset-failed", "muster-*.service")
    systemctl("start", "--no-block", _TARGET)
    systemctl("start", "--no-block", "muster-dnsmasq.service", check=False)  # it may not exist
    # Not a blocking start: a unit that fails is restarted for ever.
    waits = {
        "worker": _is_working,
        "API": lambda: answers(f"{settings.own_api_url}/readyz", _ANSWER_SECONDS),
    }
    for what, condition in waits.items():
        try:
            wait_until(condition, what=f"Muster's {what}", timeout=settings.ready_timeout)
        except DeadlineExceeded as error:
            detail = f"{error.detail} {_logged(f'muster-{what.lower()}')}".strip()
            raise SetupFailed(detail, remedy="See: journalctl -u 'muster-*'") from None
    systemctl("try-reload-or-restart", "nginx.service", check=False)  # for the restored certificate


def systemctl(*arguments: str, check: bool = True) -> str:
    """Run systemctl as root, and return its output. Raises SetupFailed."""
    with as_root():
        done = captured(["systemctl", *arguments])
    if check and done.returncode:
        logged = map(_logged, FAILED_UNIT.findall(done.stderr))
        raise SetupFailed(
            " ".join([f"`systemctl {arguments[0]}` failed:", cause_in(done.stderr), *logged]),
            remedy="See: journalctl -u 'muster-*'",
        )
    return done.stdout


def _logged(unit: str) -> str:
    with as_root():
        cause = cause_in(output_or_nothing(last_log_lines(unit)))
    return cause and f"{unit} logged: {cause}"


def _is_working() -> bool:
    """The worker starts after the flows are deployed."""
    time.sleep(1)
    states = systemctl("is-active", "muster-deploy.service", "muster-worker.service", check=False)
    return set(states.split()) == {"active"}


def _units() -> list[str]:
    return systemctl("show", "--property=ConsistsOf", "--value", _TARGET).split()


@contextmanager
def _without_agent(settings: Settings) -> Iterator[None]:
    """End what outlives the units, and hold the lock that every agent waits for.

    Nomad restarts the agent's task, which then waits too. This needs no working cluster.
    """
    lock, deadline = settings.home / "agent.lock", time.monotonic() + settings.start_timeout
    with ExitStack() as held:
        while True:
            with as_root():
                end_leftovers(settings.home)
            try:
                held.enter_context(locks.hold(lock, what="The agent", timeout=_LOCK_SECONDS))
                break
            except DeadlineExceeded:
                if time.monotonic() > deadline:
                    raise DeadlineExceeded(
                        f"An agent still holds {lock}.",
                        remedy="Stop it, then run the restore again.",
                    ) from None
        yield
