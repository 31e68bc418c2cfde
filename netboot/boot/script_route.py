"""GET /boot/ipxe: the boot script for one PC. Without a boot grant, the PC boots its local disk.

A BIOS PC that is no member and has nothing to boot starts the waiting system instead.

Any error results in a local boot. The installer script is sent only after the grant's claim is
committed. Before that, iPXE tests whether it can start Linux. Some firmware's iPXE cannot, and
chainloads Muster's iPXE instead.
"""

import asyncio
import logging
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from fastapi import APIRouter, Request
from fastapi.routing import APIRoute
from sqlalchemy import select
from sqlalchemy.orm import Session
from starlette.responses import Response

from fleet.machines.installation import assets, kernel_options
from fleet.machines.records import Grant, GrantKind, Machine
from fleet.machines.registry import events, grants, loaders
from fleet.machines.registry.grants import Claim
from fleet.machines.registry.tables import EventRow
from netboot.boot import seeding
from netboot.boot.asking import facts_of, linux_of
from netboot.boot.documented import ASKED, SCRIPT
from netboot.boot.installed_disk import signature_of
from netboot.boot.rendering import LOCAL_BOOT, boot_base, render, script
from netboot.services import Services, utc_now
from standalone.base.errors import MusterError

logger = logging.getLogger(__name__)

PATH = "/boot/ipxe"
# The time limit for looking up a PC, and again for claiming its grant. Both together must be
# shorter than nginx's time-out (pxe_server_boot_timeout): after that, nginx lets the PC boot its
# local disk, and a grant that was claimed meanwhile is lost.
LOOK_SECONDS = 10.0
NEEDS_64_BITS = render("needs_64_bits")
# How often the PC of a grant may get Muster's own iPXE before it boots its own disk.
_MOST_REPLACED = 3
_REPLACED = "ipxe-replaced"


class PlainRoute(APIRoute):
    """A route that passes only the request to its endpoint.

    FastAPI's parameter handling would take a third of the time for a boot script, and a whole
    classroom may be waiting for one.
    """

    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        return self.endpoint


router = APIRouter(tags=["boot"], route_class=PlainRoute)


@dataclass(frozen=True)
class Boot:
    """A boot script and its kind: `install`, `inspect`, `local` or the reason for a local boot."""

    text: str
    kind: str
    keep: bool = False
    """Whether nginx may repeat the script while the API is away. Never true for an installer."""


NOT_READY = Boot(LOCAL_BOOT, "not-ready")


@dataclass(frozen=True)
class Ready:
    """The boot asset version and kernel arguments for a PC with a boot grant."""

    version: str
    arguments: str


@router.get(PATH, response_class=Response, responses=SCRIPT, openapi_extra=ASKED)
async def boot(request: Request) -> Response:
    """The boot script for the requesting PC: local disk, installer or inspection.

    A new PC is registered as `discovered`. Invalid requests get the script that boots the local
    disk.
    """
    services: Services = request.app.state.services
    peer = request.client.host if request.client else None
    made = await decide(services, request.scope["query_string"], peer, utc_now())
    services.metrics.note_boot(made.kind)
    return script(made.text, keep=made.keep)


async def decide(services: Services, query: bytes, peer: str | None, now: datetime) -> Boot:
    """The boot script for the PC that sent `query` from the address `peer`. Never raises."""
    try:
        return await _decide(services, query, peer, now)
    except Exception as error:
        # Whatever the error is, the PC must boot its local disk.
        logger.error("a PC boots its local disk because of %s: %s", type(error).__name__, error)
        return Boot(LOCAL_BOOT, "error")


async def _decide(services: Services, query: bytes, peer: str | None, now: datetime) -> Boot:
    facts = facts_of(query)
    if facts is None or peer is None:
        return Boot(LOCAL_BOOT, "unreadable")
    deadline = asyncio.get_running_loop().time() + LOOK_SECONDS
    async with asyncio.timeout_at(deadline):
        found = await services.lookups.look_up(facts, now)
    if facts.architecture == "i386":
        return Boot(NEEDS_64_BITS, "needs-64-bits")
    if found.machine is None:
        logger.warning("a new PC was not registered: too many PCs are waiting for approval")
        return Boot(LOCAL_BOOT, "no-room")
    services.moved.seen(found.machine, peer)
    boot = Boot(LOCAL_BOOT, "local")
    if found.grant is not None:
        async with asyncio.timeout_at(deadline):
            ready = await prepare(services, found.machine, found.grant, now)
        boot = await _granted(services, found.machine, found.grant, ready, query, peer, now)
    if boot.text == LOCAL_BOOT and found.installed_by and facts.firmware == "bios":
        finder = f"{boot_base(services.settings)}/boot/disk/{signature_of(found.installed_by)}"
        return Boot(render("installed", finder=finder), boot.kind, keep=True)
    if found.grant is None and facts.firmware == "bios":
        return _wait_if_empty(services, found.machine)
    return boot


def _wait_if_empty(services: Services, machine: Machine) -> Boot:
    """Return the script that starts the waiting system if no disk of a BIOS PC can boot."""
    settings = services.settings
    is_member = loaders.is_member(machine.state, has_called_home=bool(machine.address))
    if is_member or (version := assets.live_id(settings)) is None:
        return Boot(LOCAL_BOOT, "local")
    base = boot_base(settings)
    arguments = seeding.waiting_arguments(settings, machine.mac, kernel_options.of(machine))
    files = f"{base}/assets/{version}/boot"
    text = render("waiting", name=machine.name, base=base, files=files, arguments=arguments)
    return Boot(text, "local")


async def _granted(
    services: Services,
    machine: Machine,
    grant: Grant,
    ready: Ready | None,
    query: bytes,
    peer: str,
    now: datetime,
) -> Boot:
    """Return the script for a boot grant, claiming the grant only once iPXE can start Linux."""
    if ready is None:
        return NOT_READY
    linux = linux_of(query)
    if linux == "refused":
        return await _replace_ipxe(services, machine, grant, ready, now)
    if linux != "untried":
        return await _use(services, machine, ready, peer, now)
    base, files = boot_base(services.settings), _files(services, ready)
    return Boot(render("try", name=machine.name, files=files, base=base), "try")


def _files(services: Services, ready: Ready) -> str:
    """Return the URL of an asset version's boot files."""
    return f"{boot_base(services.settings)}/assets/{ready.version}/boot"


async def _replace_ipxe(
    services: Services, machine: Machine, grant: Grant, ready: Ready, now: datetime
) -> Boot:
    """Return the script that chainloads Muster's iPXE. The boot grant stays unclaimed."""
    why = "the iPXE in its firmware cannot start Linux; it continues with Muster's own"
    if await soon(
        services, lambda session: _note(session, grant, _REPLACED, why, now, most=_MOST_REPLACED)
    ):
        name = "snponly.efi" if machine.firmware == "uefi" else "undionly.kpxe"
        return Boot(render("replace", file=f"{_files(services, ready)}/{name}"), "replace")
    why = "it boots its local disk although it has a grant: no iPXE can start Linux on it"
    await soon(services, lambda session: _note(session, grant, "boot-refused", why, now))
    return NOT_READY


async def prepare(
    services: Services, machine: Machine, grant: Grant, now: datetime
) -> Ready | None:
    """Resolve boot assets and kernel arguments; on failure, add an event and return None."""
    settings = services.settings
    try:
        manifest = await asyncio.to_thread(seeding.check_ready, settings, machine, grant)
        return Ready(manifest.id, seeding.arguments(settings, machine))
    except MusterError as error:
        why = f"it boots its local disk although it has a grant: {error}"
        logger.error("%s: %s", machine.name, why)
        await soon(services, lambda session: _note(session, grant, "boot-refused", why, now))
        return None


async def _use(
    services: Services, machine: Machine, ready: Ready, peer: str, now: datetime
) -> Boot:
    """Claim the boot grant and return its iPXE script."""
    claim = await soon(
        services,
        lambda session: grants.claim(
            session, machine.id, now=now, peer=peer, assets_version=ready.version
        ),
    )
    if claim is None:
        return Boot(LOCAL_BOOT, "local")
    return Boot(_script(services, ready, claim), claim.grant.kind)


def _script(services: Services, ready: Ready, claim: Claim) -> str:
    name = "install" if claim.grant.kind is GrantKind.INSTALL else "inspect"
    return render(
        name,
        name=claim.machine.name,
        files=_files(services, ready),
        arguments=ready.arguments,
        seed=f"{boot_base(services.settings)}/boot/seed/{claim.fetch_token}",
    )


def _note(
    session: Session, grant: Grant, kind: str, message: str, now: datetime, most: int = 1
) -> bool:
    """Record an event at most `most` times per boot grant; return whether it was recorded.

    The limit keeps a PC in a boot loop from filling the timeline.
    """
    recorded = session.scalars(
        select(EventRow.id)
        .where(EventRow.machine_id == grant.machine_id, EventRow.kind == kind)
        .where(EventRow.at >= grant.created_at)
        .limit(most)
    ).all()
    if len(recorded) >= most:
        return False
    events.record(
        session,
        at=now,
        kind=kind,
        machine_id=grant.machine_id,
        message=message,
        data={"grant_id": grant.id},
    )
    return True


async def soon[T](services: Services, action: Callable[[Session], T]) -> T:
    """Run and commit `action`; return its result. Raises TimeoutError after LOOK_SECONDS."""
    clock = asyncio.get_running_loop().time
    deadline = clock() + LOOK_SECONDS

    def in_time(session: Session) -> T:
        done = action(session)
        if clock() >= deadline:
            # The PC boots its local disk by now: a grant claimed for it would be lost.
            raise TimeoutError
        return done

    async with asyncio.timeout_at(deadline):
        return await services.writer.run(in_time)
