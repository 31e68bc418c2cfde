"""A server that reads a long prompt is waited for; a hung one is not."""

import asyncio
from contextlib import ExitStack
from pathlib import Path

import pytest

from agent_app.llm.chunks import content_of
from agent_app.llm.experts import Expert
from agent_app.routing import deadlines
from agent_app.routing.circuit_breaker import Seen
from agent_app.routing.race import MOST_AT_ONCE
from agent_app.routing.records import AllFailed
from agent_app.routing.router import Router
from tests.support.agent_router import GOOD, HELLO, ask, run, settings
from tests.support.scripted_expert import Script, ScriptedExpert


def healthy(tmp_path: Path, *servers: ScriptedExpert, timeout: float) -> Router:
    """A router whose llama.cpp servers `e0`, `e1` … have just answered and passed a check."""
    router = Router(settings(tmp_path, first_token_timeout=timeout, local_expert=False))
    defined = [
        Expert(name=f"e{number}", base_url=server.url, llama_cpp=True)
        for number, server in enumerate(servers)
    ]
    router.roster.replace("settings", defined)
    for expert in router.roster.experts():
        router.roster.answered(expert, 0.01)
    return router


def test_a_healthy_server_without_progress_reports_is_waited_for(tmp_path: Path) -> None:
    """Also for the second question, when it is no longer thought to load its model."""
    with ScriptedExpert([GOOD, Script(say=("At last.",), first=1.0)]) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}", first_token_timeout=0.3))

        async def work() -> list[str]:
            await router.start()
            try:
                return [(await router.complete(HELLO, conversation="c")).text for _ in range(2)]
            finally:
                await router.stop()

        assert ["I am well.", "At last."] == run(work())
    assert "return_progress" not in expert.requests[0]


def test_the_limit_for_waiting_ends_a_turns_silent_request_unless_it_names_the_server(
    tmp_path: Path,
) -> None:
    with ScriptedExpert([Script(say=("At last.",), first=0.8), Script(fault="hang")]) as expert:
        router = healthy(tmp_path, expert, timeout=0.2)
        router.settings = router.settings.model_copy(update={"answer_wait": 0.4})

        async def answer(wanted: str | None) -> str:
            chunks = await router.stream(HELLO, conversation="c", wanted=wanted, as_agent=True)
            return "".join([content_of(chunk) async for chunk in chunks])

        async def work() -> None:
            assert "At last." == await answer("e0")
            with pytest.raises(AllFailed, match="did not begin within"):
                await asyncio.wait_for(answer(None), 30)
            await router.release()

        run(work())


def test_progress_outlasts_every_timeout_and_is_not_passed_on(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No other expert is asked meanwhile."""
    monkeypatch.setattr(deadlines, "STALL_SECONDS", 0.0)
    reading = Script(say=("At last.",), progress=range(25), pause=0.1)
    with ScriptedExpert(reading) as slow, ScriptedExpert(GOOD) as other:
        router = healthy(tmp_path, slow, other, timeout=2.0)
        # A loaded host may be late with the first report.
        monkeypatch.setattr(router.roster, "hedge_delay", lambda *_: 2.0)

        async def work() -> str:
            answer = await router.stream(HELLO, conversation="c")
            chunks = [chunk.model_dump_json() async for chunk in answer]
            await router.release()
            return "".join(chunks)

        streamed = run(work())
    assert "At last." in streamed
    assert "prompt_progress" not in streamed
    assert [] == other.requests


def test_progress_that_stands_still_is_no_sign_of_life(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Though the server passes its health checks."""
    monkeypatch.setattr(deadlines, "STALL_SECONDS", 0.5)
    stuck = ScriptedExpert(Script(progress=[7] * 500, pause=0.1))
    with stuck, pytest.raises(AllFailed, match="did not begin within"):
        ask(healthy(tmp_path, stuck, timeout=0.3))


def test_a_server_that_freezes_while_reading_is_given_up(tmp_path: Path) -> None:
    """Its health checks fail, so it does not get the five minutes."""

    def freeze(_: object) -> Script:
        router.roster.looked(router.roster.experts()[0], Seen.DOWN)
        return Script(progress=[0], pause=600)

    with ScriptedExpert(freeze) as frozen:
        router = healthy(tmp_path, frozen, timeout=0.3)
        with pytest.raises(AllFailed, match="did not begin within"):
            ask(router)


def test_hung_servers_that_pass_health_checks_fail_over(tmp_path: Path) -> None:
    """Even if they fill all places for parallel requests."""
    scripts = [Script(progress=[0], pause=600), *[Script(fault="hang")] * MOST_AT_ONCE, GOOD]
    with ExitStack() as stack:
        servers = [stack.enter_context(ScriptedExpert(script)) for script in scripts]
        said, record = ask(healthy(tmp_path, *servers, timeout=1.0))
    assert ("I am well.", f"e{len(scripts) - 1}") == (said, record.expert)
