"""`python -m cli.control_node.arrival STEP`: run a step of tasks/home/control_node/arrival.py."""

import sys
from contextlib import suppress

from cli.control_node import recovery
from cli.control_node.install import frontend
from fleet.home.settings import Settings
from runtime.terminal import flow_run
from runtime.terminal.failure import print_failure
from runtime.terminal.progress import Reporter
from runtime.terminal.steps import shown_steps
from standalone.base.errors import BackupFailed, MusterError
from tasks.backups.work import Steps
from tasks.home.control_node import arrival

_REPEAT = "If the move does not go on by itself, fix the cause and repeat its command."


def install() -> None:
    arrival.install(frontend(Reporter()))


def load(old_host: str) -> None:
    arrival.load(old_host, shown_steps(as_json=False))


def adopt() -> None:
    arrival.adopt(shown_steps(as_json=False))


def finish() -> None:
    arrival.finish(recovery.frontend, _follow_addresses)


def _follow_addresses(settings: Settings, step: Steps) -> None:
    # A machine that is off must not fail the move. The run has its own entry in TODO.md.
    with suppress(flow_run.RunFailed), step("give the machines the new address"):
        flow_run.run_to_end(settings, "follow-addresses/follow-addresses", {})


if __name__ == "__main__":
    steps = {
        each.__name__: each
        for each in (install, arrival.watch, load, adopt, arrival.commit, finish)
    }
    try:
        steps[sys.argv[1]](*sys.argv[2:])
    except MusterError as error:
        # The owner reads this on the old computer, where a restore would undo the move.
        print_failure(error.detail, _REPEAT if isinstance(error, BackupFailed) else error.remedy)
        sys.exit(1)
