"""A conversation's files: upload, list, download and delete."""

import asyncio
from typing import Annotated
from urllib.parse import quote

from fastapi import APIRouter, File, Form, Path, Response, UploadFile
from pydantic import BaseModel

from agent_app.sandbox.workspaces import FILE_LIMIT, LONGEST_NAME, Workspace, check_name
from agent_app.web.api.chat import MAIN
from agent_app.web.context import CONVERSATION_PATTERN, ConversationName, Use
from agent_app.web.problems import FileTooLarge, UnknownFile

router = APIRouter(tags=["files"])


class Uploaded(BaseModel):
    """A file that tools of the conversation can now use by its name."""

    conversation: str
    name: str
    bytes: int


@router.post("/api/upload", status_code=201)
async def upload(
    services: Use,
    file: Annotated[UploadFile, File(description="Its name says what it is called here.")],
    conversation: Annotated[str, Form(pattern=CONVERSATION_PATTERN)] = MAIN,
) -> Uploaded:
    """Upload a file to a conversation, replacing any file with the same name."""
    name, data = await received(file)
    await asyncio.to_thread(Workspace(services.settings, conversation).write, name, data)
    return Uploaded(conversation=conversation, name=name, bytes=len(data))


@router.get("/api/conversations/{conversation}/files")
async def names(conversation: ConversationName, services: Use) -> list[str]:
    """The names of a conversation's files."""
    return await asyncio.to_thread(Workspace(services.settings, conversation).names)


@router.get("/api/conversations/{conversation}/files/{name}", response_class=Response)
async def download(
    conversation: ConversationName,
    name: Annotated[str, Path(min_length=1, max_length=LONGEST_NAME)],
    services: Use,
) -> Response:
    """A file's bytes, always as an attachment, because its content is untrusted."""
    workspace = Workspace(services.settings, conversation)
    if name not in await asyncio.to_thread(workspace.names):
        raise UnknownFile("There is no such file in this conversation.")
    return as_download(name, await asyncio.to_thread(workspace.read, name))


async def received(file: UploadFile) -> tuple[str, bytes]:
    """An upload's name and bytes. Raises FileTooLarge, and ToolRefused for an invalid name."""
    data = await file.read(FILE_LIMIT + 1)
    if len(data) > FILE_LIMIT:
        raise FileTooLarge(FILE_LIMIT)
    return check_name((file.filename or "").replace("%22", '"')), data  # as browsers send a quote


def as_download(name: str, data: bytes) -> Response:
    """A response that no browser shows or runs."""
    disposition = f"attachment; filename*=UTF-8''{quote(name, safe='')}"
    return Response(
        data,
        media_type="application/octet-stream",
        headers={"Content-Disposition": disposition},
    )
