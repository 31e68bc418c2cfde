"""The whole agent in this process, but for its web server: the real parts, put together as ever."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from agent_app.assembly import assembled
from agent_app.records import Message, Role, Signal
from agent_app.services import Services
from fleet.home.keys import KeyRole
from fleet.home.settings import Settings
from tests.conftest import free_port

TURN_SECONDS = 60.0


def agent_settings(home: Path, *experts: str, **values: Any) -> Settings:
    """Settings of an agent whose neighbours do not run, with these experts and no local one."""
    ports = {"api_port": free_port(), "prefect_port": free_port(), "agent_port": free_port()}
    chosen: dict[str, Any] = {
        "home": home,
        "experts": experts,
        "local_expert": False,
        "embedder": "off",
        **ports,
    }
    return Settings(**(chosen | values))


def midday_zone() -> str:
    """A time zone in which it is midday now. After midnight, Muster would ask about "tomorrow"."""
    return f"Etc/GMT{datetime.now(UTC).hour - 12:+d}"


def run_agent[T](settings: Settings, scene: Callable[[Stage], Awaitable[T]]) -> T:
    """Start an agent, play a scene with it, and stop it."""

    async def play() -> T:
        async with staged(settings) as stage:
            return await scene(stage)

    return asyncio.run(play())


@asynccontextmanager
async def staged(settings: Settings) -> AsyncIterator[Stage]:
    async with assembled(settings) as services:
        yield Stage(services)


class Stage:
    """Talks with an agent."""

    def __init__(self, services: Services) -> None:
        self.services = services

    async def says(
        self, text: str, conversation: str = "main", seconds: float | None = None
    ) -> tuple[str, list[Signal]]:
        """Say something; the answer's text, and all signals of the turn."""
        with self.services.hub.watching() as watcher:
            turn = await self.services.conversations.say(
                conversation, text, requester="test", role=KeyRole.OPERATOR, outside=True
            )
            signals: list[Signal] = []
            async with asyncio.timeout(seconds or TURN_SECONDS):
                while not signals or signals[-1].kind != "turn-end":
                    signal = await watcher.next()
                    if signal.data.get("turn") == turn:
                        signals.append(signal)
        return answer_of(signals), signals

    async def messages(self, conversation: str = "main") -> list[Message]:
        return await self.services.log.messages(conversation, limit=500)


def answer_of(signals: list[Signal]) -> str:
    """What the agent said in a turn."""
    said = [s.data for s in signals if s.kind == "message" and s.data["role"] == Role.ASSISTANT]
    return said[-1]["text"] if said else ""


def meta_of(signals: list[Signal]) -> dict[str, Any]:
    """What is kept beside the answer."""
    said = [s.data for s in signals if s.kind == "message" and s.data["role"] == Role.ASSISTANT]
    return said[-1]["meta"] if said else {}


def ended_well(signals: list[Signal]) -> bool:
    return bool(signals[-1].data["ok"])
