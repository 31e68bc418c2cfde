"""`python -m agent_app.sandbox.service`: serve one execution for the client on standard input.

On a control node the agent may not create namespaces, so systemd starts this program for each
connection to the sandbox's socket. The client sends one line of JSON and gets one back. If it
disconnects first, the execution is killed.
"""

import asyncio
import socket
from contextlib import closing
from pathlib import Path

from pydantic import BaseModel, ConfigDict, ValidationError

from agent_app.errors import ToolFailed
from agent_app.sandbox.sandbox import Done, Execution, Limits, run_in_sandbox
from fleet.base.processes.async_tasks import cancel_all
from standalone.base.errors import MusterError, SetupFailed

# In bytes: an execution's files in base64, with room to spare.
_LONGEST_LINE = 96 << 20
# For the service's start and the transfer, beyond the execution's own time limit.
_SPARE_SECONDS = 25.0
_SEE_LOG = "See its log on the control node: journalctl -u 'muster-sandbox*'"


class _Message(BaseModel):
    model_config = ConfigDict(frozen=True, ser_json_bytes="base64", val_json_bytes="base64")

    def line(self) -> bytes:
        return self.model_dump_json().encode() + b"\n"


class _Request(_Message):
    execution: Execution
    limits: Limits


class _Reply(_Message):
    """The execution's result, or why there is none."""

    done: Done | None = None
    detail: str = ""
    remedy: str = ""


async def run_in_service(path: Path, execution: Execution, limits: Limits) -> Done:
    """Run an execution through the socket at `path`. Cancellation kills it.

    Raises SetupFailed if the service is unreachable or has no sandbox, ToolFailed if it fails.
    """
    try:
        reader, writer = await asyncio.open_unix_connection(path, limit=_LONGEST_LINE)
    except OSError as error:
        raise SetupFailed(
            f"The sandbox is unreachable at {path}, so nothing was run: {error.strerror}.",
            remedy="On the control node: systemctl restart muster-sandbox.socket. "
            "If that unit is missing, run the playbook again.",
        ) from error
    try:
        async with asyncio.timeout(limits.seconds + _SPARE_SECONDS):
            writer.write(await asyncio.to_thread(_Request(execution=execution, limits=limits).line))
            reply = await asyncio.to_thread(_Reply.model_validate_json, await reader.readline())
    except TimeoutError:
        raise ToolFailed("The sandbox's service timed out.", remedy=_SEE_LOG) from None
    except OSError, ValueError:
        raise ToolFailed("The sandbox's service gave no result.", remedy=_SEE_LOG) from None
    finally:
        writer.transport.abort()
    if reply.done is None:
        raise SetupFailed(reply.detail, remedy=reply.remedy)
    return reply.done


async def serve(connection: socket.socket) -> None:
    """Answer one request."""
    reader, writer = await asyncio.open_unix_connection(sock=connection, limit=_LONGEST_LINE)
    with closing(writer):
        work = asyncio.create_task(_answer(await reader.readline()))
        disconnected = asyncio.create_task(reader.read(1))
        try:
            await asyncio.wait((work, disconnected), return_when=asyncio.FIRST_COMPLETED)
            if disconnected.done():
                return
            writer.write(work.result().line())
        finally:
            await cancel_all(work, disconnected)
    await writer.wait_closed()


async def _answer(line: bytes) -> _Reply:
    try:
        request = _Request.model_validate_json(line)
        return _Reply(done=await run_in_sandbox(request.execution, request.limits))
    except ValidationError:
        return _Reply(
            detail="The sandbox's service cannot read the request, so nothing was run.",
            remedy="After an update of Muster, run the playbook again to restart the agent.",
        )
    except MusterError as error:
        return _Reply(detail=error.detail, remedy=error.remedy)


if __name__ == "__main__":
    asyncio.run(serve(socket.socket(fileno=0)))
