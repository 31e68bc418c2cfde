"""`./muster control-node move`: from this computer to a machine of the fleet."""

import time
from contextlib import suppress
from functools import partial
from ipaddress import ip_address
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson, Plan, Yes
from runtime.opening import settings_for_machines
from runtime.terminal.render import print_json
from runtime.terminal.steps import shown_steps
from standalone.base.errors import HostKeysChanged, InvalidRequest, SetupFailed, Unreachable

if TYPE_CHECKING:
    from fleet.backups.control_node_move import Move
    from fleet.home.settings import Settings

# `up` releases its lock for a moment before it hands over.
_GONE_SECONDS = 30


def move(
    machine: Annotated[str, typer.Argument(help="The machine that is to run Muster.")],
    plan: Plan = False,
    yes: Yes = False,
    as_json: AsJson = False,
    address: Annotated[
        str | None, typer.Option(help="After the move: its new IP address, if it is not found.")
    ] = None,
) -> None:
    """Move Muster, with everything, from this computer to a machine that is always on.

    Run it beside `muster up`, which hands over and ends. It needs no root. Run it again to resume
    an interrupted move, or afterwards for a new sign-in link.
    """
    from catalogue.home.control_node import move_control_node
    from cli.operation_run import follow_log, submit
    from clients.errors import ServiceUnreachable
    from fleet.backups import control_node_move as moves
    from fleet.base.messages import localized
    from fleet.home.active import is_active
    from runtime.up.moving import show_end

    settings = settings_for_machines()
    record = moves.read(settings)
    has_moved = record and record.phase == "moved" and not is_active(settings)
    if plan or not (record and has_moved and record.machine.name == machine.lower()):
        if address:
            raise localized(InvalidRequest, "move-address-unused", machine=machine)
        done = submit(move_control_node, {"machine": machine}, plan=plan, yes=yes, as_json=as_json)
        if done is None or done.run is None:
            return
        with suppress(ServiceUnreachable):  # Prefect stops once the run has ended
            follow_log(done, as_json=as_json)
        with shown_steps(as_json=as_json)("`muster up` hands over"):
            record = _outcome(settings, done.run.id)
    else:
        record = _located(settings, record, address)
    there = record.machine
    try:
        links = show_end(settings, record, partial(typer.echo, err=as_json))
    except (Unreachable, HostKeysChanged) as error:  # their remedies need an active Muster
        words = {"machine": there.name, "address": there.address or "?", "cause": error.detail}
        raise localized(type(error), "move-not-found", **words) from error
    if as_json:
        link = next((word for word in " ".join(links).split() if "sign-in=" in word), None)
        print_json({"machine": there.name, "url": moves.page_url(there), "sign_in": link})


def _located(settings: Settings, record: Move, address: str | None) -> Move:
    """The move with its machine at this address, or where the LAN that `up` served has it."""
    from fleet.base.messages import localized
    from fleet.home import lan
    from runtime.up.moving import located

    if not address:
        return located(lan.as_served(settings), record)
    try:
        there = record.machine.model_copy(update={"address": str(ip_address(address))})
    except ValueError:
        name = record.machine.name
        raise localized(InvalidRequest, "move-address-unused", machine=name) from None
    return record.model_copy(update={"machine": there})


def _outcome(settings: Settings, run: str) -> Move:
    """Wait while `up` works on the move. Raises SetupFailed unless Muster has moved."""
    from fleet.backups import control_node_move as moves
    from runtime.claim import lock_path
    from standalone.base import locks

    seen_at = time.monotonic()
    while (record := moves.read(settings)) and record.run == run:
        if record.phase == "moved":
            return record
        if record.phase == "failed":
            raise SetupFailed(record.failure, remedy=f"To go on: {record.command}")
        if locks.is_held(lock_path(settings)):
            seen_at = time.monotonic()
        elif time.monotonic() - seen_at > _GONE_SECONDS:
            break
        time.sleep(1)
    raise SetupFailed(
        "`muster up` stopped answering during the move.",
        remedy="If it has ended, start it: it says where Muster is. Then repeat this command.",
    )
