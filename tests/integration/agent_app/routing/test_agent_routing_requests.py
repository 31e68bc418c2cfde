"""What the router knows of its experts, and how it asks each in the form that it understands."""

import threading
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest

from agent_app.routing import health_check
from agent_app.routing.circuit_breaker import Breaker, Seen
from agent_app.routing.records import AllFailed
from agent_app.routing.router import Router
from agent_app.routing.rules import places
from tests.conftest import free_port
from tests.support.agent_router import GOOD, HELLO, ask, heard, pair, run, settings
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import until


def refusing(option: str, refusal: Script) -> Callable[[dict[str, Any]], Script]:
    """The answers of a server that refuses requests with this option."""
    return lambda body: refusal if option in body else GOOD


def test_three_failures_open_the_breaker_and_spare_the_expert(tmp_path: Path) -> None:
    """After three failures an expert is asked last, not first."""
    with ScriptedExpert(Script(status=500)) as bad, ScriptedExpert(GOOD) as good:
        router = Router(settings(tmp_path, *pair(bad, good)))
        for number in range(6):
            router.roster.stick(f"c{number}", "a")
            ask(router, conversation=f"c{number}")
            assert min(number + 1, 3) == len(bad.requests)
        status = {one.expert.name: one for one in router.experts()}
    assert (Breaker.OPEN, False, 3) == (
        status["a"].breaker,
        status["a"].usable,
        status["a"].failures,
    )
    assert 6 == status["b"].answers


def test_one_conversation_does_not_make_an_expert_sick(tmp_path: Path) -> None:
    """llama.cpp answers 500 where its model's template fails at a conversation."""

    def choose(body: dict[str, Any]) -> Script:
        return Script(status=500) if "odd" in body["messages"][-1]["content"] else GOOD

    odd = {"messages": [{"role": "user", "content": "odd"}]}
    with ScriptedExpert(choose) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))
        for _ in range(4):
            with pytest.raises(AllFailed):
                ask(router, odd)
        assert Breaker.CLOSED == router.experts()[0].breaker
        assert "I am well." == ask(router)[0]


def test_a_refused_request_does_not_discredit_an_expert(tmp_path: Path) -> None:
    """Requests that an expert finds wrong (400) are not failures of it."""
    with ScriptedExpert(Script(status=400, message="too long")) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))
        for _ in range(4):
            with pytest.raises(AllFailed) as caught:
                ask(router)
            assert caught.value.refused_request is not None
        assert Breaker.CLOSED == router.experts()[0].breaker


def test_looks_tell_who_is_loading_and_who_is_ready(tmp_path: Path) -> None:
    """A started router knows within some seconds who is ready, loading or gone, and asks these."""
    with (
        ScriptedExpert(GOOD, health=503) as loading,
        ScriptedExpert(GOOD, model="tiny-1") as ready,
    ):
        gone = f"http://127.0.0.1:{free_port()}"
        entries = (f"a={loading.url}", f"b={ready.url};other", f"c={gone};other")
        router = Router(settings(tmp_path, *entries))

        async def work() -> None:
            await router.start()
            try:
                expected = [Seen.LOADING, Seen.READY, Seen.DOWN]
                await until("the looks", lambda: expected == [one.seen for one in router.experts()])
                choice = await router.choose("hello", "c")
                assert "b" == choice.experts[0]
                assert "not well: a, c" in choice.why
                loading.health = 200
                await until("a to be seen ready", lambda: router.experts()[0].seen is Seen.READY)
            finally:
                await router.stop()

        run(work())
        assert "tiny-1" == router.experts()[1].expert.model


def test_an_embedder_chooses_where_no_rule_does(tmp_path: Path) -> None:
    """With an embedder, nearness to a domain's examples decides; one that breaks is no loss."""

    def embed(texts: Sequence[str]) -> list[list[float]]:
        """Stands for a model: words of code on one axis, all others on another."""
        if any("explode" in text for text in texts):
            raise RuntimeError("no vectors")
        return [[1.0, 0.1] if "script" in t.lower() else [0.1, 1.0] for t in texts]

    with ScriptedExpert(GOOD) as a, ScriptedExpert(GOOD) as b:
        config = settings(tmp_path, f"a={a.url}", f"b={b.url};coder")
        router = Router(config, embed=embed)
        router._near._places = {"coder": places([[1.0, 0.0]]), "general": places([[0.0, 1.0]])}

        async def work() -> list[str]:
            texts = ("my SCRIPTorium", "what is for dinner", "explode my scriptorium")
            return [(await router.choose(text, text)).experts[0] for text in texts]

        assert ["b", "a", "a"] == run(work())

        fresh = Router(config, embed=embed)

        async def learned() -> None:
            await fresh.choose("hm", "c")
            await until("the domains' places", lambda: bool(fresh._near._places))
            await fresh.stop()

        run(learned())
        assert {"coder", "math", "translate", "general"} == set(fresh._near._places)


def test_two_loops_may_ask_one_router(tmp_path: Path) -> None:
    """Questions from several threads with loops of their own share what is known of experts."""
    with ScriptedExpert(GOOD) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))
        texts: list[str] = []
        threads = [
            threading.Thread(target=lambda: texts.extend(ask(router)[0] for _ in range(10)))
            for _ in range(4)
        ]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join(30)
    assert ["I am well."] * 40 == texts
    assert 40 == router.experts()[0].answers


def test_connections_are_used_again(tmp_path: Path) -> None:
    """After a whole answer the next question goes over the same connection."""
    with ScriptedExpert(GOOD) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))

        async def work() -> int:
            for _ in range(5):
                await heard(await router.stream(HELLO, conversation="c"))
            connections = len(expert.connections)
            await router.release()
            return connections

        assert 1 == run(work())


def test_token_usage_is_passed_on_and_recorded(tmp_path: Path) -> None:
    """The count of tokens that an expert gives comes through, as its last chunk."""
    with ScriptedExpert(GOOD) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))
        _, record = ask(router)
    assert (7, 3) == (record.prompt_tokens, record.completion_tokens)


def test_who_knows_no_count_of_tokens_is_asked_without(tmp_path: Path) -> None:
    """A server that refuses the option for the count is asked again, at once and without it."""
    refusal = "[{'type': 'extra_forbidden', 'loc': ['body', 'stream_options', 'include_usage']}]"
    with ScriptedExpert(refusing("stream_options", Script(status=422, message=refusal))) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))
        said, record = ask(router)
    assert ("I am well.", 1) == (said, len(record.attempts))
    assert 2 == len(expert.requests)


def test_who_calls_the_longest_answer_by_a_newer_name_is_asked_so(tmp_path: Path) -> None:
    """OpenAI's newer models refuse the older one, which all other servers know."""
    refusal = "Unsupported parameter: 'max_tokens'. Use 'max_completion_tokens' instead."
    with ScriptedExpert(refusing("max_tokens", Script(status=400, message=refusal))) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))
        assert "I am well." == ask(router, HELLO | {"max_tokens": 9})[0]
    assert 9 == expert.requests[-1]["max_completion_tokens"]


@pytest.mark.parametrize(
    ("status", "words"),
    [
        (400, "gemma3:4b does not support tools"),
        (400, '"auto" tool choice requires --enable-auto-tool-choice'),
        (500, "tools param requires --jinja flag"),
        (404, "No endpoints found that support tool use."),
        (400, "Function calling is not enabled for models/gemma-3"),
    ],
)
def test_who_knows_no_tools_is_asked_without(tmp_path: Path, status: int, words: str) -> None:
    """A server that refuses tools answers without them, and is not given any the next time."""
    tools = [{"type": "function", "function": {"name": "look", "parameters": {}}}]
    with ScriptedExpert(refusing("tools", Script(status=status, message=words))) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))
        assert "I am well." == ask(router, HELLO | {"tools": tools})[0]
        assert "I am well." == ask(router, HELLO | {"tools": tools})[0]
    assert [True, False, False] == ["tools" in request for request in expert.requests]


def test_another_model_at_the_same_address_is_noticed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The server never fails a health check; its new model is asked by name, and with tools."""
    monkeypatch.setattr(health_check, "REPORT_SECONDS", 0.0)
    request = HELLO | {"tools": [{"type": "function", "function": {"name": "look"}}]}
    refusal = Script(status=400, message="small does not support tools")
    with ScriptedExpert(refusing("tools", refusal), model="small") as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))

        async def work() -> None:
            await router.start()
            try:
                await router.complete(request, conversation="c")
                assert not router.experts()[0].expert.tools
                expert.model, expert.script = "better", GOOD
                await until("the new model", lambda: router.experts()[0].expert.model == "better")
                await router.complete(request, conversation="c")
            finally:
                await router.stop()

        run(work())
    assert ("better", True) == (expert.requests[-1]["model"], "tools" in expert.requests[-1])


def test_a_key_file_opens_an_expert(tmp_path: Path) -> None:
    """An expert that wants a key gets the one in its key_file, with looks and questions alike."""
    path = tmp_path / "key"
    path.write_text("k-123\n")
    with ScriptedExpert(GOOD, key="k-123") as expert:
        router = Router(settings(tmp_path, f"a={expert.url};key_file={path}"))
        assert "I am well." == ask(router)[0]
    assert "k-123" not in str(router.experts())


def test_an_expert_that_quotes_its_key_tells_nobody(tmp_path: Path) -> None:
    """What a server says of the key that it was sent is masked, in errors and in the status."""
    path = tmp_path / "key"
    path.write_text("a1b2c3d4e5f6\n")
    quoting = Script(status=400, message="a1b2c3d4e5f6 may not ask this")
    with ScriptedExpert(quoting, key="a1b2c3d4e5f6") as expert:
        router = Router(settings(tmp_path, f"a={expert.url};key_file={path}"))
        with pytest.raises(AllFailed) as caught:
            ask(router)
    assert "may not ask this" in caught.value.detail
    assert "a1b2c3d4e5f6" not in f"{caught.value.detail} {router.records} {router.experts()}"


def test_a_model_that_loads_is_left_alone_until_it_has(tmp_path: Path) -> None:
    """Ollama loads a model for its first question, and gives up loading when the client leaves."""
    loads = Script(say=("At last.",), first=1.5)
    with ScriptedExpert([loads, GOOD]) as cold, ScriptedExpert(GOOD) as other:
        entries = f"cold={cold.url};slow", f"other={other.url}"
        router = Router(settings(tmp_path, *entries, first_token_timeout=1.0))

        async def work() -> list[str | None]:
            names = []
            for _ in range(2):
                answer = await router.stream(HELLO, conversation="c", wanted="cold")
                await heard(answer)
                names.append(answer.record.expert if answer.record else None)
                await until("the model to be loaded", lambda: cold.left + cold.ended >= 1)
            await router.release()
            return names

        began = time.monotonic()
        assert ["other", "cold"] == run(work())
        assert time.monotonic() - began > 1.5


def test_an_only_expert_is_waited_for_while_it_loads(tmp_path: Path) -> None:
    """Its server is well, so the time for a first token does not end the load."""
    loads = Script(say=("At ", "last."), first=2.0)
    with ScriptedExpert(loads) as cold:
        router = Router(settings(tmp_path, f"cold={cold.url}", first_token_timeout=0.5))

        async def work() -> str:
            await router.start()
            try:
                answer = await router.stream(HELLO, conversation="c")
                return await heard(answer)
            finally:
                await router.stop()

        assert "At last." == run(work())
        assert 1 == len(cold.requests)


def test_ollama_says_which_model_talks_and_how_much_it_reads(tmp_path: Path) -> None:
    """Its list begins with a model for vectors whose name says nothing of it."""
    able = {"acme-vec": ["embedding"], "qwen3:8b": ["completion", "tools"]}
    running: list[dict[str, Any]] = []
    pages: dict[str, Callable[[dict[str, Any]], dict[str, Any]]] = {
        "/v1/models": lambda _: {"data": [{"id": name} for name in able]},
        "/api/ps": lambda _: {"models": running},
        "/api/show": lambda asked: {"capabilities": able[asked["model"]]},
    }
    with ScriptedExpert(GOOD, pages=pages) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))

        def known() -> tuple[str | None, int | None]:
            only = router.experts()[0].expert
            return only.model, only.context

        async def work() -> None:
            await router.start()
            try:
                await until("the model", lambda: ("qwen3:8b", 4096) == known())
                running.append({"name": "qwen3:8b", "context_length": 16_384})
                await heard(await router.stream(HELLO, conversation="c"))
                await until("its context", lambda: ("qwen3:8b", 16_384) == known())
            finally:
                await router.stop()

        run(work())
        assert "qwen3:8b" == expert.requests[0]["model"]


@pytest.mark.parametrize(
    ("path", "page"),
    [
        (
            "/api/v0/models",
            {
                "data": [
                    {"id": "vec", "type": "embeddings", "max_context_length": 512},
                    {"id": "m", "max_context_length": 32_768, "loaded_context_length": 6_000},
                ]
            },
        ),
        ("/v1/model", {"id": "m", "parameters": {"max_seq_len": 6_000}}),
        ("/api/extra/true_max_context_length", {"value": 6_000}),
        ("/info", {"model_id": "m", "max_total_tokens": 6_000}),
    ],
)
def test_the_context_is_read_where_a_server_says_it(tmp_path: Path, path: str, page: Any) -> None:
    """LM Studio, TabbyAPI, KoboldCpp and TGI leave it out of the list of models."""
    pages = {"/v1/models": lambda _: {"data": [{"id": "m"}]}, path: lambda _: page}
    with ScriptedExpert(GOOD, pages=pages) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))

        async def work() -> None:
            await router.start()
            try:
                await until("its context", lambda: router.experts()[0].expert.context == 6_000)
            finally:
                await router.stop()

        run(work())
