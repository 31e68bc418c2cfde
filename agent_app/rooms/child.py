"""Runs the room service beside the agent, and only while a room is to listen."""

import asyncio
import logging
import sys
from asyncio.subprocess import DEVNULL, PIPE
from contextlib import suppress

from fleet.home.keys import ROOM_TOKEN
from fleet.home.settings import Settings
from fleet.rooms import records as rooms
from standalone.base.product import PRODUCT

log = logging.getLogger(__name__)

_EXIT_SECONDS = 5
_AFTER_CRASH_SECONDS = 10


async def run_if_needed(settings: Settings) -> None:
    """Run the service until it ends or this is cancelled. Raises DamagedFile."""
    if all(room.muted for room in rooms.in_effect(settings).values()):
        return
    child = await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", "agent_app.rooms.service"),
        stdin=PIPE,
        stdout=DEVNULL,  # its captions of what people say do not belong in a log
        cwd=PRODUCT,
        process_group=0,  # Ctrl-C goes to the agent, which then stops the child
    )
    assert child.stdin  # noqa: S101 - a pipe
    child.stdin.write(f"{ROOM_TOKEN}\n".encode())
    try:
        await child.wait()
    finally:
        child.stdin.close()  # which ends it, also when the agent is killed
        try:
            await asyncio.wait_for(child.wait(), _EXIT_SECONDS)
        except TimeoutError:
            with suppress(ProcessLookupError):
                child.kill()
    if child.returncode:
        log.warning("the room service exited with status %s", child.returncode)
        await asyncio.sleep(_AFTER_CRASH_SECONDS)
