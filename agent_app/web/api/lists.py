"""The household's lists: read them, and add, tick off and remove items."""

from typing import Annotated

from fastapi import APIRouter, Path, Query
from pydantic import BaseModel, Field

from agent_app.lists.store import LONGEST_REQUEST, Edit, Item
from agent_app.lists.words import SHOPPING, ListName, items_in, list_named
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Use
from fleet.base.messages import LANGUAGES

ItemId = Annotated[int, Path(ge=1, le=2**62)]

router = APIRouter(tags=["lists"])


class ShownList(BaseModel):
    """A list. Other routes take its `name`; `title` is for people, by language."""

    name: str
    title: dict[str, str]
    items: list[Item]


class NewItems(StrictBody):
    """Items as in a sentence: "milk, eggs and tea". A list that does not exist yet is created."""

    items: str = Field(min_length=1, max_length=LONGEST_REQUEST)
    list: str = Field(default=SHOPPING, max_length=100)


class Tick(StrictBody):
    is_done: bool


def _shown(name: ListName, items: list[Item]) -> ShownList:
    titles = {language: name.title(language) for language in LANGUAGES}
    return ShownList(name=name.name or name.key, title=titles, items=items)


@router.get("/api/lists")
async def lists(services: Use) -> list[ShownList]:
    """All lists with their items. The shopping list comes first, even if it is empty."""
    found = {ListName(SHOPPING): []} | await services.on_main(services.lists.all())
    return [_shown(name, items) for name, items in found.items()]


@router.post("/api/lists/items", status_code=201)
async def add_items(new: NewItems, services: Use) -> ShownList:
    """Add items, and return their list. An item that is there already is not added again."""
    added = await services.on_main(services.lists.add(list_named(new.list), items_in(new.items)))
    return _shown(added.name, added.items)


@router.delete("/api/lists/items", status_code=204)
async def clear_items(
    services: Use,
    name: Annotated[str, Query(alias="list", min_length=1, max_length=100)],
    only_ticked: bool = False,
) -> None:
    """Remove all items of a list, or only the ticked ones."""
    await services.on_main(services.lists.clear(list_named(name), only_ticked=only_ticked))


@router.patch("/api/lists/items/{item}", status_code=204)
async def tick_item(item: ItemId, tick: Tick, services: Use) -> None:
    """Tick an item off, or open it again."""
    edit = Edit.TICK if tick.is_done else Edit.UNTICK
    await services.on_main(services.lists.edit_item(edit, item))


@router.delete("/api/lists/items/{item}", status_code=204)
async def remove_item(item: ItemId, services: Use) -> None:
    """Remove an item."""
    await services.on_main(services.lists.edit_item(Edit.REMOVE, item))
