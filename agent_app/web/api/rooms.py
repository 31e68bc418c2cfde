"""The rooms in which Muster listens and speaks. Tools change them."""

import asyncio

from fastapi import APIRouter

from agent_app.web.context import Use
from fleet.base.messages import translations
from fleet.rooms.overview import ShownRoom, overview

router = APIRouter(tags=["rooms"])


class WordedRoom(ShownRoom):
    """`state_text` is its state for people, by language."""

    state_text: dict[str, str]


@router.get("/api/rooms")
async def listing(services: Use) -> list[WordedRoom]:
    """The rooms, with their switches and whether they listen."""
    fleet = await services.on_main(services.api.machines())
    found = await asyncio.to_thread(overview, services.settings, fleet)
    return [
        WordedRoom(**dict(each), state_text=translations(each.summary.key, **each.summary.values))
        for each in found
    ]
