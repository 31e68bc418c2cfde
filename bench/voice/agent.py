"""The whole agent with its web server. Only the machines and two tools are fakes."""

import asyncio
import secrets
import tempfile
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from unittest.mock import AsyncMock

from agent_app.app import freeze_heap
from agent_app.services import Services
from agent_app.web_server import WebServer
from catalogue.operation import Risk
from tests.support.agent import agent_settings, staged
from tests.support.agent_gate import Calls, tool
from tests.support.agent_web import digest
from tests.support.meaning import ready_machine

KEY = secrets.token_urlsafe()
ANSWER = (
    "The machine is ready. It was configured this morning, and all of its services are running."
)


@asynccontextmanager
async def running_agent() -> AsyncIterator[Services]:
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as home:
        async with staged(agent_settings(Path(home), agent_keys=(digest(KEY),))) as stage:
            services = stage.services
            fake_machines = [ready_machine(f"lab-{n}") for n in (1, 2, 3)]
            services.api.machines = AsyncMock(return_value=fake_machines)
            fake_tools = [tool("machine", Calls(ANSWER)), tool("provision", Calls(), Risk.WRITE)]
            services.gate.offer("own", fake_tools)
            freeze_heap()
            web = WebServer(services)
            await asyncio.to_thread(web.start)
            try:
                yield services
            finally:
                await asyncio.to_thread(web.stop)
