"""Snapshots of the agent's state: save, list, load, delete, export and import."""

import asyncio
import os
import tempfile
from pathlib import Path
from typing import Annotated

from fastapi import APIRouter, Query, Request
from fastapi import Path as PathParameter
from fastapi.responses import FileResponse
from pydantic import BaseModel, Field

from agent_app.memory.snapshots import Snapshot
from agent_app.web.api.audit import audited
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, Use
from fleet.base.web.problems import BodyTooLarge, BodyTooSlow
from fleet.home.keys import MAX_KEYS

LARGEST_ARCHIVE = 1 << 30
PIECE_SECONDS = 30.0
_MEDIA_TYPE = "application/zip"
# Snapshots checks the characters of a name; here only its length is limited.
SnapshotName = Annotated[str, PathParameter(min_length=1, max_length=64)]

router = APIRouter(tags=["state"])


class Named(StrictBody):
    """A request that names a snapshot."""

    name: str = Field(min_length=1, max_length=64)


class ToLoad(Named):
    """A snapshot, and the names of the keys whose data it may change."""

    people: list[str] = Field(default_factory=list, max_length=MAX_KEYS)


class Loaded(BaseModel):
    """The snapshot that was loaded, and the automatic backup of the previous state."""

    loaded: str
    before: Snapshot


@router.get("/api/state")
async def snapshots(services: Use) -> list[Snapshot]:
    """All snapshots, newest first."""
    return list(await services.on_main(services.snapshots.list()))


@router.post("/api/state/save")
async def save(wanted: Named, services: Use, requester: Requester, request: Request) -> Snapshot:
    """Save all conversations and memories as a named snapshot."""
    with audited(request, requester, "save_snapshot", f"Save the snapshot {wanted.name}"):
        return await services.on_main(services.snapshots.save(wanted.name))


@router.post("/api/state/load")
async def load(wanted: ToLoad, services: Use, requester: Requester, request: Request) -> Loaded:
    """Restore a snapshot, after saving the current state. Refused while an approval is open, and
    until `people` names all others whose conversations or memories it changes. They are told.
    """
    with audited(request, requester, "load_snapshot", f"Load the snapshot {wanted.name}"):
        work = services.snapshot_loader.load(wanted.name, requester, wanted.people)
        before = await services.on_main(work)
    return Loaded(loaded=wanted.name, before=before)


@router.delete("/api/state/{name}", status_code=204)
async def delete(name: SnapshotName, services: Use, requester: Requester, request: Request) -> None:
    """Delete a snapshot."""
    with audited(request, requester, "delete_snapshot", f"Delete the snapshot {name}"):
        await services.on_main(services.snapshots.delete(name))


@router.get("/api/state/{name}/export", response_class=FileResponse)
async def export(name: SnapshotName, services: Use) -> FileResponse:
    """Download a snapshot as one archive."""
    path = await services.on_main(services.snapshots.export(name))
    return FileResponse(path, media_type=_MEDIA_TYPE, filename=path.name)


@router.post(
    "/api/state/import",
    status_code=201,
    openapi_extra={
        "requestBody": {
            "required": True,
            "content": {
                "application/octet-stream": {"schema": {"type": "string", "format": "binary"}}
            },
        }
    },
)
async def import_archive(
    request: Request,
    services: Use,
    requester: Requester,
    name: Annotated[str | None, Query(min_length=1, max_length=64)] = None,
) -> Snapshot:
    """Import an exported archive, sent as the request body, without loading it."""
    folder = services.snapshots.directory
    descriptor, written = tempfile.mkstemp(prefix=".import-", suffix=".tmp", dir=folder)
    path = Path(written)
    try:
        await _receive(request, descriptor)
        with audited(request, requester, "import_snapshot", "Import a snapshot"):
            return await services.on_main(services.snapshots.import_(path, name))
    finally:
        path.unlink(missing_ok=True)


async def _receive(request: Request, descriptor: int) -> None:
    """Stream the request body to a file. Raises BodyTooLarge or BodyTooSlow."""
    size = 0
    pieces = aiter(request.stream())
    with os.fdopen(descriptor, "wb") as file:
        while True:
            try:
                async with asyncio.timeout(PIECE_SECONDS):
                    piece = await anext(pieces, None)
            except TimeoutError as error:
                raise BodyTooSlow(
                    f"The upload stalled for {PIECE_SECONDS:.0f} s.", remedy="Send it again."
                ) from error
            if piece is None:
                return
            size += len(piece)
            if size > LARGEST_ARCHIVE:
                raise BodyTooLarge(f"An archive may be at most {LARGEST_ARCHIVE >> 20} MiB.")
            await asyncio.to_thread(file.write, piece)
