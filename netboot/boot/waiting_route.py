"""The waiting system's routes: its archive for a network boot, and the question that it repeats.

An answer's first line is for the PC's script: `wait`, `restart`, or `install` and the token of the
seed. The other lines are for its screen.
"""

import asyncio
from datetime import datetime
from typing import Annotated

from fastapi import APIRouter, Query, Request
from pydantic import ValidationError
from sqlalchemy.orm import Session
from starlette.responses import PlainTextResponse, Response

from fleet.machines import firmware_setup
from fleet.machines.hardware import Hardware
from fleet.machines.records import Grant, GrantKind, Machine
from fleet.machines.registry import events, grants, installs, seeds, waiting
from fleet.machines.registry.discovery import BootFacts
from netboot.boot import seeding, waiting_screen
from netboot.boot.inspection_route import Inspection
from netboot.problems import documented
from netboot.seed.waiting import WAITING_PATH
from netboot.services import Services, Use, utc_now
from standalone.base.errors import InvalidRequest, MusterError

router = APIRouter(tags=["boot"])

Mac = Annotated[
    str,
    Query(max_length=17, description="The card that asks.", examples=["52:54:00:12:34:56"]),
]
Kernel = Annotated[
    str,
    Query(
        pattern=r"^[0-9a-z][0-9a-z.+-]{0,63}$",
        description="The version of the running kernel, whose modules the installer needs.",
        examples=["6.12.57+deb13-amd64"],
    ),
]


@router.get(
    "/boot/waiting.cpio",
    response_class=Response,
    responses=documented(429, 500, 503) | seeding.ARCHIVE_RESPONSE,
)
async def fetch_waiting_system(services: Use) -> Response:
    """The initrd that makes Debian's installer report and wait. It holds no secret."""
    content = await asyncio.to_thread(seeding.waiting_archive, services.settings)
    return Response(content, media_type="application/octet-stream")


@router.post(
    WAITING_PATH,
    response_class=PlainTextResponse,
    responses=documented(400, 408, 413, 422, 429, 500),
)
async def ask(body: Inspection, mac: Mac, kernel: Kernel, request: Request, services: Use) -> str:
    """Take a waiting PC's hardware, and tell it what to do. A new PC becomes `discovered`."""
    now, found = utc_now(), Hardware.model_validate(body.model_dump())
    facts, peer = _facts(mac, found), request.client.host if request.client else ""
    seen = await services.writer.run(lambda session: waiting.asked(session, facts, found, now=now))
    if seen is None:
        return f"wait\n{waiting_screen.NO_ROOM}\n"
    machine, grant = seen
    if grant is None:
        # A PC repeats one report for as long as it waits. That of an enrolled one is not stored.
        since = now if machine.ssh_host_keys else machine.inspected_at
        return f"wait\n{waiting_screen.waits(machine, firmware_setup.warnings(found, since))}\n"
    if grant.kind is GrantKind.INSPECT:
        await services.writer.run(lambda session: _inspect(session, machine, found, peer, now))
        return "restart\nThe inspection is done. This PC restarts.\n"
    return await _install(services, machine, grant, kernel, peer, now)


def _facts(mac: str, found: Hardware) -> BootFacts:
    said = found.model_dump(include={"firmware", "architecture", "vendor", "product", "serial"})
    try:
        return BootFacts.model_validate(said | {"mac": mac, "smbios_uuid": found.uuid or ""})
    except ValidationError as error:
        raise InvalidRequest(
            "The report does not identify a PC.",
            remedy="Send a MAC address, and the fields uuid, firmware and architecture.",
        ) from error


async def _install(
    services: Services, machine: Machine, grant: Grant, kernel: str, peer: str, now: datetime
) -> str:
    """Claim the install grant, unless the installation could not succeed."""
    try:
        version = await asyncio.to_thread(
            seeding.check_ready, services.settings, machine, grant, kernel
        )
    except MusterError as error:
        why = f"its installation cannot begin: {error}"
        await services.writer.run(lambda session: _note_once(session, grant, why, now))
        return f"wait\n{waiting_screen.cannot_start(machine, str(error))}\n"
    token = await services.writer.run(
        lambda session: _claim(session, machine, GrantKind.INSTALL, version.id, peer, now)
    )
    if token is None:
        return f"wait\n{waiting_screen.waits(machine)}\n"
    return f"install {token}\n{waiting_screen.installs(machine)}\n"


def _inspect(session: Session, machine: Machine, found: Hardware, peer: str, now: datetime) -> None:
    """Use up an inspect grant: the PC has just sent what an inspection would."""
    token = _claim(session, machine, GrantKind.INSPECT, "none", peer, now)
    fetched = token and seeds.redeem_fetch(session, token, now=now, peer=peer, token_life=0)
    if isinstance(fetched, seeds.Fetched):
        installs.take_inspection(session, fetched.report_token, found, now=now)


def _claim(
    session: Session, machine: Machine, kind: GrantKind, version: str, peer: str, now: datetime
) -> str | None:
    """Claim the live grant if it is still of this kind; return the token of its seed."""
    waiting.leave(session, machine.id)
    grant = grants.live(session, machine.id, now=now)
    if grant is None or grant.kind is not kind:
        return None
    claim = grants.claim(session, machine.id, now=now, peer=peer, assets_version=version)
    return claim.fetch_token if claim else None


def _note_once(session: Session, grant: Grant, why: str, now: datetime) -> None:
    last = events.timeline(session, grant.machine_id)[-1:]
    if [event.kind for event in last] != ["boot-refused"]:
        events.record(
            session, at=now, kind="boot-refused", machine_id=grant.machine_id, message=why
        )
