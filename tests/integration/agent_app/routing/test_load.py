"""Several conversations share several servers."""

import asyncio
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from agent_app.llm.experts import Expert
from agent_app.routing.choose import Candidate, balanced, choose
from agent_app.routing.router import Router
from tests.support.agent_router import HELLO, run, settings
from tests.support.scripted_expert import Script, ScriptedExpert


def expert(name: str, url: str = "http://127.0.0.1/v1", **changes: Any) -> Expert:
    usual = {"model": "m-3b", "slots": 2, "llama_cpp": True, "source": "consul"}
    return Expert(name=name, base_url=url, **(usual | changes))


def router_of(home: Path, **servers: ScriptedExpert) -> Router:
    router = Router(settings(home, local_expert=False))
    router.roster.replace("consul", [expert(name, each.url) for name, each in servers.items()])
    return router


@pytest.mark.parametrize(
    ("active", "asked", "other", "first"),
    [
        ((1, 0), {}, {}, "b"),
        ((1, 1), {}, {}, "a"),
        ((1, 0), {"sticky": "a"}, {}, "a"),
        ((2, 1), {"sticky": "a"}, {}, "b"),
        ((2, 2), {"sticky": "a"}, {}, "a"),
        ((2, 0), {"wanted": "a"}, {}, "a"),
        ((2, 0), {"wanted": "m-3b"}, {}, "b"),
        ((2, 0), {"wanted": "m-3b"}, {"model": "n-3b"}, "a"),
        ((2, 0), {}, {"model": "m-135m"}, "a"),
        ((2, 0), {}, {"domains": ("coder",)}, "a"),
    ],
)
def test_who_takes_a_request(active: Any, asked: Any, other: Any, first: str) -> None:
    experts = expert("a"), expert("b", **other)
    both = [Candidate(expert=e, active=n) for e, n in zip(experts, active, strict=True)]
    assert first == balanced(choose("hello", both, **asked), both, asked.get("sticky")).experts[0]


def test_simultaneous_conversations_are_spread_and_stay(tmp_path: Path) -> None:
    async def scene(router: Router) -> None:
        await asyncio.gather(*(router.complete(HELLO, conversation=name) for name in "cdef"))
        for name in "cdef":
            await router.complete(HELLO, conversation=name)
        await router.release()

    with ScriptedExpert() as a, ScriptedExpert() as b:
        run(scene(router := router_of(tmp_path, a=a, b=b)))
    served = Counter(f"{each.conversation}@{each.expert}" for each in router.records)
    assert {"c@a": 2, "d@b": 2, "e@a": 2, "f@b": 2} == served
    assert [0, 1] == [each["id_slot"] for each in a.requests[2:]]


def test_a_client_that_stops_reading_does_not_keep_its_slot(tmp_path: Path) -> None:
    async def scene(router: Router) -> str:
        stalled = [await router.stream(HELLO, conversation=name) for name in "cd"]
        for each in stalled:
            await anext(each)
        made = await router.complete(HELLO, conversation="e")
        for each in stalled:
            await each.aclose()
        await router.release()
        return made.text

    with ScriptedExpert(Script(say=("Hi",))) as server:
        assert "Hi" == run(scene(router_of(tmp_path, a=server)))
