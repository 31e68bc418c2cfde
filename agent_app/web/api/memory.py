"""The agent's memories: list, search, add, edit and forget."""

from typing import Annotated, Literal

from fastapi import APIRouter, Path, Query, Request, Response
from pydantic import BaseModel, Field

from agent_app.memory.rows import Remembered
from agent_app.records import Recalled
from agent_app.web.api.audit import audited
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, Use
from fleet.base.web.pages import link_next_page

LONGEST = 4_000
_LARGEST_ID = 2**62
Kind = Literal["fact", "episode"]
MachineName = Annotated[str, Field(pattern=r"^[A-Za-z0-9][A-Za-z0-9.-]{0,62}$")]
MemoryId = Annotated[int, Path(ge=1, le=_LARGEST_ID)]

router = APIRouter(tags=["memory"])


class NewMemory(StrictBody):
    """A memory to store, optionally linked to a machine."""

    text: str = Field(min_length=1, max_length=LONGEST)
    kind: Kind = "fact"
    machine: MachineName | None = None


class NewText(StrictBody):
    """The new text of a memory."""

    text: str = Field(min_length=1, max_length=LONGEST)


class Forgotten(BaseModel):
    """The number of memories erased, including earlier versions of the requested one."""

    forgotten: int


@router.get("/api/memory")
async def memories(
    request: Request,
    response: Response,
    services: Use,
    q: Annotated[str | None, Query(max_length=LONGEST)] = None,
    kind: Kind | None = None,
    machine: Annotated[MachineName | None, Query()] = None,
    history: bool = False,
    limit: Annotated[int, Query(ge=1, le=500)] = 50,
    offset: Annotated[int, Query(ge=0, le=_LARGEST_ID)] = 0,
) -> list[Remembered]:
    """List memories, newest first. All words of `q` must match; `history` adds replaced ones.

    The header `Link` leads to the next page.
    """
    looking = services.memory.listing(
        q or None, kind=kind, machine=machine, history=history, limit=limit, offset=offset
    )
    found = await services.on_main(looking)
    if len(found) == limit:
        link_next_page(request, response, offset=offset + limit)
    return found


@router.get("/api/memory/recall")
async def recall(
    services: Use,
    q: Annotated[str, Query(min_length=1, max_length=LONGEST)],
    kind: Kind | None = None,
    machine: Annotated[MachineName | None, Query()] = None,
    limit: Annotated[int, Query(ge=1, le=50)] = 5,
) -> list[Recalled]:
    """The memories nearest to `q`, by words and meaning. A chat turn uses only relevant ones."""
    kinds = None if kind is None else {kind}
    found = services.memory.search(q, limit=limit, kinds=kinds, machine=machine)
    return await services.on_main(found)


@router.post("/api/memory", status_code=201)
async def add(new: NewMemory, services: Use, request: Request, requester: Requester) -> Remembered:
    """Store a new memory."""

    async def work() -> Remembered:
        number = await services.memory.add(new.kind, new.text, f"{requester} by API", new.machine)
        return await services.memory.get(number)

    with audited(request, requester, "remember", "Add a memory"):
        return await services.on_main(work())


@router.patch("/api/memory/{memory_id}")
async def edit(
    memory_id: MemoryId, new: NewText, services: Use, requester: Requester, request: Request
) -> Remembered:
    """Replace a memory's text. The result has a new id; the old version is kept as history."""

    async def work() -> Remembered:
        return await services.memory.get(await services.memory.update(memory_id, new.text))

    with audited(request, requester, "edit_memory", f"Edit memory {memory_id}"):
        return await services.on_main(work())


@router.delete("/api/memory/{memory_id}")
async def forget(
    memory_id: MemoryId, services: Use, requester: Requester, request: Request
) -> Forgotten:
    """Erase a memory and its earlier versions."""
    with audited(request, requester, "forget", f"Forget memory {memory_id}"):
        return Forgotten(forgotten=await services.on_main(services.memory.forget(memory_id)))
