"""The drawer's letters: list, search, keep, read, download and delete."""

from typing import Annotated

from fastapi import APIRouter, Depends, File, Path, Query, Request, Response, UploadFile
from pydantic import BaseModel

from agent_app.errors import translated
from agent_app.tools.drawer.letters import Letter
from agent_app.web.api.audit import audited
from agent_app.web.api.files import as_download, received
from agent_app.web.context import Requester, Use, UseKey
from fleet.base.messages import translate
from fleet.home.keys import Forbidden, room_of
from standalone.base.errors import MusterError

LetterId = Annotated[int, Path(ge=1, le=2**62)]
Language = Annotated[str, Query(max_length=10)]


async def _not_for_rooms(key: UseKey) -> None:
    """Refuse a room's key, which has an operator's role if the room may approve."""
    if room_of(key):
        raise Forbidden(translate("drawer-not-in-rooms", "en"))


router = APIRouter(tags=["drawer"], dependencies=[Depends(_not_for_rooms)])


class ListedLetter(Letter):
    """In a search, with the `passage` that fits best, and its `page`."""

    passage: str | None = None
    page: int | None = None


class KeptLetter(Letter):
    """Unless it `is_new`, the same file was in the drawer already."""

    is_new: bool


class LetterPage(BaseModel):
    """A page's sentences and rows. A picture's text `is_recognised`, and may have mistakes."""

    page: int
    is_recognised: bool
    passages: list[str]


class LetterText(Letter):
    text: list[LetterPage]


@router.get("/api/drawer")
async def letters(
    services: Use, q: Annotated[str, Query(max_length=300)] = "", language: Language = "en"
) -> list[ListedLetter]:
    """All letters, the last kept first; or the 50 that fit the words or the question `q` best."""
    if not q.strip():
        return [ListedLetter(**dict(e)) for e in await services.on_main(services.drawer.letters())]
    hits = await services.on_main(services.drawer.search(q, language, most=50))
    best = [(each.letter, each.ranked[0]) for each in hits if each.coverage]
    return [ListedLetter(**dict(e), passage=p.text, page=p.page) for e, p in best[:50]]


@router.post("/api/drawer", status_code=201)
async def keep(
    services: Use,
    request: Request,
    requester: Requester,
    file: Annotated[UploadFile, File(description="Its name says what it is called here.")],
    language: Language = "en",
) -> KeptLetter:
    """Read a file, and keep it. A scan can take two minutes. A refusal is in the `language`."""
    name, data = await received(file)
    try:
        with audited(request, requester, "keep_letter", "Keep a letter"):
            letter, is_new = await services.on_main(services.drawer.keep(name, data))
    except MusterError as error:
        raise translated(error, language) from None
    return KeptLetter(**dict(letter), is_new=is_new)


@router.get("/api/drawer/{letter}")
async def text(letter: LetterId, services: Use) -> LetterText:
    """A letter with its text."""
    found = await services.on_main(services.drawer.get(letter))
    pages: dict[int, LetterPage] = {}
    for each in await services.on_main(services.drawer.passages(letter)):
        new = LetterPage(page=each.page, is_recognised=each.is_recognised, passages=[])
        pages.setdefault(each.page, new).passages.append(each.text)
    return LetterText(**dict(found), text=[*pages.values()])


@router.get("/api/drawer/{letter}/file", response_class=Response)
async def original(letter: LetterId, services: Use) -> Response:
    """The file as it was kept."""
    found = await services.on_main(services.drawer.get(letter))
    return as_download(found.name, await services.on_main(services.drawer.file(letter)))


@router.delete("/api/drawer/{letter}")
async def remove(letter: LetterId, services: Use, request: Request, requester: Requester) -> Letter:
    """Delete a letter's file and text."""
    with audited(request, requester, "remove_letter", f"Delete letter {letter}"):
        return await services.on_main(services.drawer.remove(letter))
