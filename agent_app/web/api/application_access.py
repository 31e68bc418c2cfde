"""An application's files, and how to run a command in it. Only for operators.

The routes block on SSH, so they run in threads. Files pass through in pieces, and are never stored.
"""

import asyncio
import posixpath
from collections.abc import Coroutine, Iterator
from contextlib import ExitStack, contextmanager
from typing import Annotated, Any
from urllib.parse import quote

from anyio import from_thread
from fastapi import APIRouter, Depends, Header, Query, Request
from fastapi.responses import StreamingResponse
from starlette.requests import ClientDisconnect

from agent_app.approvals.policy import PLAIN_REASONS, Verdict
from agent_app.errors import ToolFailed, ToolRefused
from agent_app.records import Caller
from agent_app.tools.machines.ssh import check_pinned
from agent_app.web.api.audit import audited
from agent_app.web.context import Requester, Use
from catalogue.operation import Risk
from clients.ssh.application_files import FileListing, RemotePath, deployed, sudo_on, volume_of
from fleet.applications.commands import exec_command, main_service
from fleet.base.file_names import readable, unescaped
from fleet.base.frozen import Frozen
from fleet.base.messages import localized, translations
from fleet.home import active
from fleet.home.keys import KeyRole
from standalone.base.errors import ConfigurationFailed, InvalidRequest
from standalone.member.application_files import MOST_ENTRIES

router = APIRouter(tags=["cluster"])

_STALL_SECONDS = 120
_Text = Annotated[str, Query(max_length=4096, pattern=r"^[^\x00]*$")]


class ContainerCommand(Frozen):
    """For the tool `ssh` on `machine`: `command`, then one of the `services`, then its command."""

    machine: str
    command: list[str]
    services: list[str]


def _on_main[T](services: Use, work: Coroutine[Any, Any, T]) -> T:
    async def wait() -> T:
        return await services.on_main(work)

    return from_thread.run(wait)


def _remote(services: Use, name: _Text, path: _Text = "", service: _Text = "") -> RemotePath:
    volume = volume_of(services.settings, name)
    machine = _on_main(services, services.api.machine(volume.machine))
    return RemotePath(services.settings, machine, volume, unescaped(path), service)


def _until_sent() -> Iterator[ExitStack]:
    with ExitStack() as stack:
        yield stack


Remote = Annotated[RemotePath, Depends(_remote)]


@router.get("/api/application-command")
def container_command(remote: Remote) -> ContainerCommand:
    """How to run a command in an application's containers. Its main service comes first."""
    application = deployed(remote.settings, remote.volume.name).application
    return ContainerCommand(
        machine=remote.machine.name,
        command=[*sudo_on(remote.settings, remote.machine), *exec_command(application.name)],
        services=sorted(application.services, key=lambda each: each != main_service(application)),
    )


@router.get("/api/application-files")
def browse(
    remote: Remote,
    services: Use,
    who: Requester,
    *,
    search: _Text = "",
    offset: Annotated[int, Query(ge=0)] = 0,
    limit: Annotated[int, Query(ge=1, le=MOST_ENTRIES)] = MOST_ENTRIES,
) -> FileListing:
    """List a folder as the container of `service` sees it; without a `path`, list the mounts.

    With `search`, list the entries at any depth below it that have this in their name.
    """
    with _allowed(services, who, remote, Risk.READ):
        return remote.browse(search, offset, limit)


@router.get("/api/application-file", response_class=StreamingResponse)
def download_file(
    remote: Remote,
    services: Use,
    who: Requester,
    request: Request,
    stack: Annotated[ExitStack, Depends(_until_sent)],
) -> StreamingResponse:
    """A file's bytes, always as an attachment, because its content is untrusted."""
    title = translations("access-title-copy-out", path=str(remote))
    with audited(request, who, "copy_out", title), _allowed(services, who, remote, Risk.READ):
        size, content = stack.enter_context(remote.read())
    name = readable(posixpath.basename(remote.path))
    disposition = f"attachment; filename*=UTF-8''{quote(name)}"
    headers = {"Content-Disposition": disposition, "Content-Length": str(size)}
    return StreamingResponse(content, media_type="application/octet-stream", headers=headers)


@router.put("/api/application-file", status_code=204)
def upload_file(
    remote: Remote,
    services: Use,
    who: Requester,
    request: Request,
    *,
    content_length: Annotated[int, Header(ge=0, include_in_schema=False)],
    replace: bool = False,
) -> None:
    """Store the body, of any size, as a file. Missing folders are made."""
    body = request.stream()

    async def piece() -> bytes:
        try:
            async with asyncio.timeout(_STALL_SECONDS):
                return await anext(body, b"")
        except ClientDisconnect, TimeoutError:
            raise localized(InvalidRequest, "access-upload-cut") from None

    title = translations("access-title-copy-in", path=str(remote))
    with audited(request, who, "copy_in", title), _allowed(services, who, remote, Risk.WRITE):
        active.require_active(remote.settings)
        remote.write(iter(lambda: from_thread.run(piece), b""), content_length, replace=replace)


@contextmanager
def _allowed(services: Use, who: str, remote: RemotePath, risk: Risk) -> Iterator[None]:
    """The policy's rules for `ssh` apply. A transfer cannot wait, so a rule that asks refuses."""
    caller = Caller(conversation="page", turn="", requester=who, role=KeyRole.OPERATOR)
    gate, given = services.gate, {"machine": remote.machine.name, "command": ["cp"]}

    async def judge() -> None:
        decision = gate.judged(gate.tool("ssh"), given, risk, caller)
        if decision.verdict is not Verdict.ALLOW and decision.why not in PLAIN_REASONS:
            raise localized(ToolRefused, "access-policy", why=decision.why)

    _on_main(services, judge())
    check_pinned(remote.settings, remote.machine)
    try:
        yield
    except ConfigurationFailed as error:
        failure = ToolFailed(error.detail, remedy=error.remedy)
        failure.translations = error.translations
        raise failure from error
