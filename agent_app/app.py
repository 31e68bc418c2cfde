"""Runs the agent (`python -m agent_app.app`), with its web server in a separate thread.

`agent_app.pipeline.builder` lists the pipeline's processors.
"""

import asyncio
import contextlib
import gc
import logging
import signal
import sys
from functools import partial

if __name__ == "__main__":
    gc.disable()  # until `main`: what is imported stays, so collecting it is wasted time

from agent_app.assembly import assembled
from agent_app.background import repeating
from agent_app.conversation import preparation
from agent_app.rooms.child import run_if_needed
from agent_app.services import Services
from agent_app.web_server import WebServer
from fleet.base.processes.async_tasks import cancel_all
from fleet.base.processes.heap import release_free_memory
from fleet.home.settings import Settings, load_settings
from standalone.base.errors import MusterError

log = logging.getLogger("agent")


async def serve(settings: Settings) -> None:
    """Run until SIGTERM or SIGINT, then stop the agent's services in order."""
    stopping = asyncio.Event()
    loop = asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, stopping.set)
    async with assembled(settings) as services:
        freeze_heap()
        web = WebServer(services)
        await asyncio.to_thread(web.start)
        warming = asyncio.create_task(_warm_up(services))
        try:
            async with repeating(partial(run_if_needed, settings), 1):
                await stopping.wait()
        finally:
            log.info("the agent stops")
            await cancel_all(warming)
            await asyncio.to_thread(web.stop)


async def _warm_up(services: Services) -> None:
    """Do now what the first turn and the first question to the manual would wait for."""
    sources = services.pipelines.understanding.sources
    await sources.household.warm_up()
    await sources.model.interpreter()
    release_free_memory()
    await preparation.run_if_needed(services.settings, services.memory.embedder)


def freeze_heap() -> None:
    """Exclude everything that exists now from garbage collection. A full collection takes a tenth
    of a second, which would delay somebody's answer.
    """
    gc.collect()
    gc.freeze()


def main() -> int:
    """Run the agent. On failure, log the reason and return exit code 1."""
    gc.freeze()
    gc.enable()
    logging.basicConfig(level=logging.INFO, stream=sys.stderr)
    try:
        with contextlib.suppress(KeyboardInterrupt):
            asyncio.run(serve(load_settings()))
    except MusterError as error:
        log.error("%s", error)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
