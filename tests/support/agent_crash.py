"""A process to be killed: it asks, approves and runs one call. `python agent_crash.py HOME HOW`.

HOW: `approved` stops between approval and run, `begun` in the middle of the call, `free` runs on.
It prints the approval's id, then a line for each stage that it reached.
"""

import asyncio
import os
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from agent_app.approvals.tool import Tool
from agent_app.records import Caller, ToolResult
from catalogue.operation import Risk
from tests.support.agent_gate import ME, open_room, tool


def effects(home: Path) -> Path:
    """Where the call leaves its one line for each time that it is run."""
    return home / "effects"


def write_tool(home: Path, *, hang: bool, idempotent: bool) -> Tool:
    """A tool whose every run is a line on disk: the approval's id."""

    async def run(given: Mapping[str, Any], caller: Caller) -> ToolResult:
        del given
        with effects(home).open("a") as file:
            file.write(f"{caller.approval}\n")
            file.flush()
            os.fsync(file.fileno())
        say("begun")
        if hang:
            await asyncio.Event().wait()
        return ToolResult(ok=True, text="done")

    return tool("write", run, Risk.WRITE, idempotent=idempotent)


def say(text: str) -> None:
    sys.stdout.write(f"{text}\n")
    sys.stdout.flush()


async def work(home: Path, how: str, *, idempotent: bool) -> None:
    tools = [write_tool(home, hang=how == "begun", idempotent=idempotent)]
    async with open_room(home, tools, running=how != "approved") as room:
        approval = await room.asked("write", {"machine": "lab-1"}, ME)
        say(approval.id)
        await room.approval_queue.approve(approval.id, by="local")
        say("approved")
        await asyncio.Event().wait()


if __name__ == "__main__":
    asyncio.run(work(Path(sys.argv[1]), sys.argv[2], idempotent=sys.argv[3] == "idempotent"))
