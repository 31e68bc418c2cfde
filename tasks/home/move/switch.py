"""The short part of a move, during which no Muster runs. The caller holds the lock of `up`."""

import socket
import uuid
from contextlib import suppress
from datetime import UTC, datetime

from fleet.backups import control_node_move
from fleet.backups.control_node_move import Move
from fleet.home import active, todo
from fleet.home.settings import Settings
from standalone.base.errors import MusterError, SetupFailed
from tasks.backups import save, work
from tasks.home.move.contents import large_folders
from tasks.home.move.target import Target


def copy_large_folders(target: Target) -> None:
    for destination, folder in large_folders(target.settings).items():
        target.copy(folder, destination)


def hand_over(target: Target, record: Move, step: work.Steps) -> None:
    """Restore this home on the machine, and commit. However it ends, `settle` comes next."""
    settings, attempt = target.settings, uuid.uuid4().hex
    with work.locked(settings), work.scratch(settings, "moving") as folder:
        with step("copy the databases and files"):
            copy_large_folders(target)  # what has changed since the preparation
            for warning in save.assemble(settings, None, folder):
                target.tell(warning)
        with step(f"restore them on {target.machine.name}"):
            target.load(folder, attempt, socket.gethostname())
        control_node_move.write(settings, record, "committing")
        target.commit(attempt)


def settle(target: Target, record: Move, failure: str) -> Move:
    """End an unfinished move: step down if it was committed, else record it as failed.

    Raises SetupFailed if only the machine knows which, and it does not answer.
    """
    settings, name = target.settings, record.machine.name
    try:
        is_committed = record.phase == "committing" and not target.withdraw()
    except MusterError as error:
        raise SetupFailed(
            f"Muster may have moved to {name}, so it does not start here. {error.detail}",
            remedy=f"Switch {name} on, and start again. If it has a new address: muster machine "
            f"address {name} IP. Only if it is lost for good: muster take-over",
        ) from error
    if is_committed:
        active.step_down(settings, name, control_node_move.page_url(record.machine))
        return control_node_move.write(settings, record, "moved")
    failure = f"Muster has not moved to {name}, and stays on this computer. {failure}"
    _add_to_do(settings, record, failure)
    return control_node_move.write(settings, record, "failed", failure)


def _add_to_do(settings: Settings, record: Move, reason: str) -> None:
    """The run has ended by now, so its hooks cannot report this."""
    entry = todo.Entry(
        at=datetime.now(UTC),
        flow=control_node_move.FLOW,
        machine=record.machine.name,
        step="hand over",
        reason=reason,
        flow_run_id=record.run,
        attempt=1,
        run_url=settings.flow_run_url(record.run),
        excerpt="",
    )
    with suppress(OSError, MusterError):  # the cause may be a full disk
        todo.update(settings.todo_file, [entry])
