"""The part of a move that `up` does itself, since no flow can run while Muster is stopped."""

import time
from collections.abc import Callable
from contextlib import closing, suppress

from clients.errors import ServiceUnreachable
from fleet.backups import control_node_move
from fleet.backups.control_node_move import Move
from fleet.home.settings import Settings
from fleet.home.sleep import SleepInhibitor
from runtime.claim import lock_path
from runtime.opening import known_machines, open_prefect
from runtime.terminal.failure import host_error, print_failure
from runtime.terminal.progress import Reporter
from runtime.up import stop
from standalone.base import locks
from standalone.base.errors import MusterError

# For the page and the command, which show the run's last lines.
_LAST_LINES_SECONDS = 6.0


def run_until_moved(settings: Settings, run: Callable[[], int]) -> int:
    """Run Muster. If it stops for a move that fails, run it again. Returns the exit code."""
    record = control_node_move.read(settings)
    is_open = record and record.phase not in {"moved", "failed"}
    if record and is_open and not locks.is_held(lock_path(settings)):
        _switch(settings, located(settings, record), is_interrupted=True)
    while True:
        status, record = run(), control_node_move.read(settings)
        if record is None or record.phase != "copying":
            return status
        if _switch(settings, record, is_interrupted=False):
            show_end(settings, record, Reporter().print_plain)
            return 0


def begins(settings: Settings) -> bool:
    """Whether Muster must stop now, because a move is prepared and no run is active."""
    record = control_node_move.read(settings)
    if record is None or record.phase != "prepared" or locks.held_runs(settings.locks_dir):
        return False
    time.sleep(_LAST_LINES_SECONDS)
    with suppress(ServiceUnreachable), open_prefect(settings) as prefect:
        run = prefect.runs([record.run]).get(record.run)
        if run is None or (run.has_ended and run.state_type != "COMPLETED"):
            control_node_move.write(settings, record, "failed", "The move's run did not complete.")
        elif run.has_ended and not locks.held_runs(settings.locks_dir):
            control_node_move.write(settings, record, "copying")
            return True
    return False


def located(settings: Settings, record: Move) -> Move:
    """The move with its machine's present address: a stopped Muster follows no new lease."""
    from fleet.home.own_names import mdns_cards
    from monitor.address_search import AddressSearch

    machine = record.machine
    with suppress(MusterError):  # after an update, the registry is not migrated yet
        machine = next((m for m in known_machines(settings) if m.id == machine.id), machine)
    own = [card.address for card in mdns_cards(settings)]
    if own and (address := AddressSearch(settings).find([machine], own).get(machine.id)):
        machine = machine.model_copy(update={"address": address})
    return record.model_copy(update={"machine": machine})


def show_end(settings: Settings, record: Move, tell: Callable[[str], None]) -> list[str]:
    """Follow the new control node until it works, and say how to reach it.

    Returns the lines of its sign-in link. Raises MusterError.
    """
    from catalogue.home.previews.moving import backup_advice
    from fleet.machines.ssh_logins import login
    from tasks.home.move.target import Target

    machine = record.machine
    tell(f"{machine.name} is the control node now, and no longer needs this computer.")
    (target := Target(settings, machine, tell)).finish()
    links = target.sign_in_lines() if settings.agent else []
    ssh = f"ssh -i {settings.ssh_key_file} {login(settings, machine).user}@{machine.address}"
    for line in (
        f"Muster has moved to {machine.name}.",
        *(
            line.replace("muster sign-in", record.command)
            for line in links
            if "QR codes" not in line
        ),
        f"Its command line: {ssh} sudo muster status",
        *(f"! {text.to('en')}" for text in backup_advice(settings, machine)),
    ):
        tell(line)
    return links


def _switch(settings: Settings, record: Move, *, is_interrupted: bool) -> bool:
    """Hand over, or only clear up an interrupted attempt. Returns whether Muster has moved."""
    # Imported here, because SQLAlchemy would cost memory in every `up`.
    from runtime.terminal.steps import shown_steps
    from tasks.home.move import switch
    from tasks.home.move.target import Target

    target = Target(settings, record.machine, Reporter().print_plain)
    failure = "The move was interrupted."
    with stop.stopped(settings), closing(SleepInhibitor("Muster is moving")) as awake:
        awake.hold()
        try:
            if not is_interrupted:
                switch.hand_over(target, record, shown_steps(as_json=False))
        except (MusterError, OSError) as error:
            failure = getattr(host_error(error) or error, "detail", str(error))
        reached = (control_node_move.read(settings) or record).model_copy(
            update={"machine": record.machine}
        )
        ended = switch.settle(target, reached, failure)
    if ended.failure:
        print_failure(ended.failure, f"To go on: {record.command}")
    return ended.phase == "moved"
