"""A router over scripted experts, asked as the agent asks it."""

import asyncio
from collections.abc import Coroutine
from pathlib import Path
from typing import Any

from agent_app.routing.answer import Answer
from agent_app.routing.completion import Completion
from agent_app.routing.records import RoutingRecord
from agent_app.routing.router import Router
from fleet.home.settings import Settings
from tests.support.scripted_expert import Script, ScriptedExpert

HELLO = {"messages": [{"role": "user", "content": "hello"}]}
GOOD = Script(say=("I ", "am ", "well."))


def settings(tmp_path: Path, *entries: str, **changes: Any) -> Settings:
    values = {"first_token_timeout": 3.0, "token_timeout": 0.4, "home": tmp_path}
    return Settings(experts=entries, **(values | changes))


def run(work: Coroutine[Any, Any, Any]) -> Any:
    return asyncio.run(asyncio.wait_for(work, 30))


async def heard(answer: Answer) -> str:
    """The text of an answer, to its end."""
    said = ""
    async for chunk in answer:
        if chunk.choices:
            said += chunk.choices[0].delta.content or ""
    return said


def ask(
    router: Router, request: dict[str, Any] = HELLO, conversation: str = "c"
) -> tuple[str, RoutingRecord]:
    """One question to a router that was not started; the answer's text and its record."""

    async def work() -> tuple[str, RoutingRecord]:
        answer = await router.stream(request, conversation=conversation)
        try:
            said = await heard(answer)
        finally:
            await answer.aclose()
            await router.release()
        assert answer.record is not None
        return said, answer.record

    return run(work())


def complete(router: Router) -> Completion:
    """Like `ask`, for a whole answer."""

    async def work() -> Completion:
        try:
            return await router.complete(HELLO, conversation="c")
        finally:
            await router.release()

    return run(work())


def pair(bad: ScriptedExpert | str, good: ScriptedExpert) -> tuple[str, str]:
    """Settings in which `a` comes first: it is the general one."""
    url = bad if isinstance(bad, str) else bad.url
    return f"a={url}", f"b={good.url};other"
