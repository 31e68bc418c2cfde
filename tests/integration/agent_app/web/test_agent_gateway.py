"""The gateway, asked by the `openai` package, over scripted experts that speak real HTTP."""

import asyncio
import hashlib
import json
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from typing import Any

import httpx
import openai
import pytest
import uvicorn
from fastapi import FastAPI
from openai.types.chat import ChatCompletion

from agent_app.llm.experts import Expert
from agent_app.routing.router import Router
from agent_app.web.auth.access import Access
from agent_app.web.auth.tickets import Tickets
from agent_app.web.boundary import BodyLimit, Boundary
from agent_app.web.protocols.gateway import routes
from fleet.home.settings import Settings
from tests.conftest import free_port
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import until, wait_for

KEY = "a-key-of-a-client"
HELLO: Any = [{"role": "user", "content": "hello"}]
GOOD = Script(say=("I ", "am ", "well."))


@contextmanager
def serving(router: Router) -> Iterator[openai.OpenAI]:
    """A client of a gateway that uvicorn serves from a thread with a loop of its own."""
    digest = hashlib.sha256(KEY.encode()).hexdigest()
    settings = router.settings.model_copy(update={"agent_keys": (digest,)})
    app = FastAPI()
    app.include_router(routes(router))
    # As in agent_app.web.app: the last one added is the outermost.
    app.add_middleware(BodyLimit)
    app.add_middleware(Access, settings=settings, tickets=Tickets())
    app.add_middleware(Boundary)
    port = free_port()
    config = uvicorn.Config(app, port=port, log_config=None, timeout_graceful_shutdown=2)
    server = uvicorn.Server(config)
    thread = threading.Thread(target=server.run, daemon=True)
    thread.start()
    wait_for("the gateway to start", lambda: server.started)
    transport = openai.DefaultHttpxClient(trust_env=False, timeout=60)
    client = openai.OpenAI(
        base_url=f"http://127.0.0.1:{port}/v1", api_key=KEY, max_retries=0, http_client=transport
    )
    try:
        yield client
    finally:
        client.close()
        server.should_exit = True
        thread.join(10)


@pytest.fixture
def gateway(tmp_path: Path) -> Iterator[Callable[..., openai.OpenAI]]:
    """Serves a gateway over experts, named in their order `a` (general), `b`, `c`."""
    with ExitStack() as stack:

        def serve(*experts: ScriptedExpert | str) -> openai.OpenAI:
            urls = [e if isinstance(e, str) else stack.enter_context(e).url for e in experts]
            entries = [
                f"{name}={url}{';other' if name != 'a' else ''}"
                for name, url in zip("abc", urls, strict=False)
            ]
            settings = Settings(
                experts=tuple(entries), home=tmp_path, first_token_timeout=5.0, token_timeout=3.0
            )
            return stack.enter_context(serving(Router(settings)))

        yield serve


def test_the_models_are_the_experts(gateway: Callable[..., openai.OpenAI]) -> None:
    """`/v1/models` lists `auto` and every expert; one can be asked for by name."""
    client = gateway(ScriptedExpert(), ScriptedExpert())
    assert ["auto", "a", "b"] == [model.id for model in client.models.list()]
    assert "b" == client.models.retrieve("b").id
    with pytest.raises(openai.NotFoundError):
        client.models.retrieve("x")


def test_without_the_key_nobody_is_answered(gateway: Callable[..., openai.OpenAI]) -> None:
    """A wrong key is OpenAI's authentication error, and no expert is asked."""
    expert = ScriptedExpert(GOOD)
    client = gateway(expert).with_options(api_key="another")
    with pytest.raises(openai.AuthenticationError):
        client.chat.completions.create(model="auto", messages=HELLO)
    assert [] == expert.requests


@pytest.mark.parametrize("path", ["/chat/completions", "chat/completions/", "v1/chat/completions"])
def test_an_address_with_a_slash_too_many_is_understood(
    gateway: Callable[..., openai.OpenAI], path: str
) -> None:
    """Clients join what people typed with a path of their own; phones begin words in capitals."""
    answer = httpx.post(
        f"{gateway(ScriptedExpert(GOOD)).base_url}{path}",
        json={"model": "Auto ", "messages": HELLO},
        headers={"Authorization": f"Bearer {KEY}"},
        trust_env=False,
    )
    assert "I am well." == answer.json()["choices"][0]["message"]["content"]


def test_a_demanded_tool_call_is_never_answered_in_plain_text(tmp_path: Path) -> None:
    """Experts without tools are skipped; if there are no others, the request is refused."""
    tool: Any = {"type": "function", "function": {"name": "greeting"}}
    unknown: Any = {"type": "function", "function": {"name": "farewell"}}
    calling = Script(say=(), calls=[("greeting", "{}")])
    with ScriptedExpert(GOOD) as plain, ScriptedExpert(calling) as able:
        router = Router(
            Settings(experts=(f"a={plain.url};notools", f"b={able.url}"), home=tmp_path)
        )
        with serving(router) as client:
            create = partial(
                client.chat.completions.create, model="a", messages=HELLO, tools=[tool]
            )
            assert "tool_calls" == create(tool_choice=tool).choices[0].finish_reason
            with pytest.raises(openai.BadRequestError, match="farewell"):
                create(tool_choice=unknown)
            router.roster.replace("settings", router.roster.named(["a"]))
            with pytest.raises(openai.BadRequestError, match="no expert here can call tools"):
                create(tool_choice=tool)
    assert [] == plain.requests


def test_an_answer_as_a_whole(gateway: Callable[..., openai.OpenAI]) -> None:
    """Without streaming the client gets one completion with text, usage and who answered."""
    client = gateway(ScriptedExpert(GOOD, model="tiny"))
    raw = client.chat.completions.with_raw_response.create(model="auto", messages=HELLO)
    completion = raw.parse()
    assert "I am well." == completion.choices[0].message.content
    assert ("stop", "tiny") == (completion.choices[0].finish_reason, completion.model)
    assert completion.usage is not None
    assert 10 == completion.usage.total_tokens
    assert "a" == raw.headers["x-muster-expert"]


def test_an_answer_as_a_stream(gateway: Callable[..., openai.OpenAI]) -> None:
    """Streamed, the pieces come one by one under one id; usage comes when it is asked for."""
    client = gateway(ScriptedExpert(GOOD))
    plain = list(client.chat.completions.create(model="auto", messages=HELLO, stream=True))
    assert "I am well." == "".join(c.choices[0].delta.content or "" for c in plain)
    assert 1 == len({chunk.id for chunk in plain})
    assert all(chunk.choices for chunk in plain)
    counted = list(
        client.chat.completions.create(
            model="auto", messages=HELLO, stream=True, stream_options={"include_usage": True}
        )
    )
    assert counted[-1].usage is not None
    assert 3 == counted[-1].usage.completion_tokens


def test_tokens_are_passed_on_as_they_come(gateway: Callable[..., openai.OpenAI]) -> None:
    """The first piece is with the client long before the last one is made."""
    expert = ScriptedExpert(Script(say=["x"] * 200, pause=0.1))
    client = gateway(expert)
    with client.chat.completions.create(model="auto", messages=HELLO, stream=True) as stream:
        assert "x" == next(text for c in stream if (text := c.choices[0].delta.content))
        assert (1, 0) == (expert.begun, expert.ended)


def test_tool_calls_come_through(gateway: Callable[..., openai.OpenAI]) -> None:
    """Tools go to the expert, its calls to the client, whole and streamed."""
    tools: Any = [{"type": "function", "function": {"name": "f", "parameters": {}}}]
    expert = ScriptedExpert(Script(say=(), calls=[("f", '{"a": [1, 2, 3]}')]))
    client = gateway(expert)
    whole = client.chat.completions.create(model="auto", messages=HELLO, tools=tools)
    (call,) = whole.choices[0].message.tool_calls or []
    assert '{"a": [1, 2, 3]}' == call.function.arguments  # type: ignore[union-attr]
    assert "tool_calls" == whole.choices[0].finish_reason
    stream = client.chat.completions.create(model="auto", messages=HELLO, tools=tools, stream=True)
    pieces = [c.choices[0].delta.tool_calls for c in stream if c.choices[0].delta.tool_calls]
    arguments = "".join(p[0].function.arguments or "" for p in pieces if p[0].function)
    assert '{"a": [1, 2, 3]}' == arguments
    assert tools == expert.requests[0]["tools"]


def test_servers_with_a_dialect_are_understood(gateway: Callable[..., openai.OpenAI]) -> None:
    """What LocalAI and Ollama send reaches the client as OpenAI would have sent it."""

    def dialect(chunk: dict[str, Any]) -> None:
        for choice in chunk["choices"]:
            choice["finish_reason"] = choice["finish_reason"] or ""
            for call in choice["delta"].get("tool_calls", ()):
                call["index"] = 0

    script = Script(calls=[("look", '{"machine": "lab-1"}'), ("look", '{"machine": "lab-2"}')])
    client = gateway(ScriptedExpert([GOOD, script], dialect=dialect))
    whole = client.chat.completions.create(model="auto", messages=HELLO).choices[0]
    assert ("I am well.", "stop") == (whole.message.content, whole.finish_reason)
    asked = client.chat.completions.create(model="auto", messages=HELLO).choices[0].message
    arguments = [call.function.arguments for call in asked.tool_calls or ()]  # type: ignore[union-attr]
    assert ['{"machine": "lab-1"}', '{"machine": "lab-2"}'] == arguments


def test_parameters_reach_the_expert(gateway: Callable[..., openai.OpenAI]) -> None:
    """What the client asks for beside the messages is passed on, save which model."""
    expert = ScriptedExpert(GOOD, model="tiny")
    client = gateway(expert)
    client.chat.completions.create(
        model="a", messages=HELLO, temperature=0.1, max_tokens=5, extra_body={"top_k": 3}
    )
    (body,) = expert.requests
    assert (0.1, 5, 3) == (body["temperature"], body["max_tokens"], body["top_k"])
    assert ("a", True) == (body["model"], body["stream"])


@pytest.mark.parametrize("model", ["b", "B", "other"])
def test_the_model_chooses_the_expert(gateway: Callable[..., openai.OpenAI], model: str) -> None:
    """An expert's name or domain as the model asks for it."""
    client = gateway(ScriptedExpert(GOOD), ScriptedExpert(Script(say=("b here",))))
    whole = client.chat.completions.create(model=model, messages=HELLO)
    assert "b here" == whole.choices[0].message.content


def test_others_answer_for_an_expert_that_has_just_left(tmp_path: Path) -> None:
    """As when a machine of the cluster dies. A name that nobody had is refused."""
    with ScriptedExpert(GOOD) as stays:
        router = Router(Settings(experts=(f"a={stays.url}",), home=tmp_path))
        left = Expert(name="b", base_url="http://127.0.0.1:9/v1", source="consul")
        router.roster.replace("consul", [left])
        router.roster.replace("consul", [])
        with serving(router) as client:
            create = client.chat.completions.with_raw_response.create
            assert "a" == create(model="b", messages=HELLO).headers["X-Muster-Expert"]
            with pytest.raises(openai.NotFoundError, match="There is no model 'c'"):
                create(model="c", messages=HELLO)


@pytest.mark.parametrize("stream", [False, True])
def test_failures_are_not_noticed(gateway: Callable[..., openai.OpenAI], stream: bool) -> None:
    """A client gets its answer whichever way the first expert fails, also within the answer."""
    say = ("I ", "am ", "well.")
    faults = [
        Script(status=503),
        Script(status=500),
        Script(status=404),
        Script(fault="cut"),
        Script(fault="hang"),
        Script(fault="json"),
        Script(say=say, fault="reset", after=1),
        Script(say=say, fault="hang", after=2),
        Script(say=say, fault="sse", after=2),
    ]
    for fault in faults:
        good = ScriptedExpert(lambda body: _rest(body, say))
        client = gateway(ScriptedExpert(fault), good)
        answer = client.chat.completions.create(model="auto", messages=HELLO, stream=stream)
        if isinstance(answer, ChatCompletion):
            text = answer.choices[0].message.content
        else:
            text = "".join(c.choices[0].delta.content or "" for c in answer)
        assert "I am well." == text, fault


def _rest(body: dict[str, Any], say: tuple[str, ...]) -> Script:
    """What is still to be said after the assistant's last message, as a real model goes on."""
    last = body["messages"][-1]
    said = last["content"] if last["role"] == "assistant" else ""
    return Script(say=("".join(say).removeprefix(said),))


def test_when_nobody_answers_the_error_is_openais(gateway: Callable[..., openai.OpenAI]) -> None:
    """All experts gone is a 503 with an error object that says who was tried."""
    client = gateway(f"http://127.0.0.1:{free_port()}")
    for stream in (False, True):
        with pytest.raises(openai.InternalServerError) as caught:
            client.chat.completions.create(model="auto", messages=HELLO, stream=stream)
        assert 503 == caught.value.status_code
        assert "a: it could not be reached" in caught.value.message
        assert "no-expert" == caught.value.code


def test_a_request_that_no_expert_wants_is_the_clients(
    gateway: Callable[..., openai.OpenAI],
) -> None:
    """A 400 of every expert comes back as a 400, with the expert's own words."""
    refusing = Script(status=400, message="the request exceeds the available context size")
    client = gateway(ScriptedExpert(refusing), ScriptedExpert(refusing))
    for stream in (False, True):
        with pytest.raises(openai.BadRequestError, match="exceeds the available context"):
            client.chat.completions.create(model="auto", messages=HELLO, stream=stream)


def test_a_picture_that_nobody_can_see_is_told_as_such(
    gateway: Callable[..., openai.OpenAI],
) -> None:
    """The client must not ask again, as it does after a 503; the words after it are answered."""
    client = gateway(ScriptedExpert(GOOD))
    picture = {"type": "image_url", "image_url": {"url": "data:image/png;base64,AA=="}}
    shown: Any = [{"role": "user", "content": [picture]}]
    with pytest.raises(openai.BadRequestError, match="understands pictures"):
        client.chat.completions.create(model="auto", messages=shown)
    later = client.chat.completions.create(model="auto", messages=[*shown, *HELLO])
    assert later.choices[0].message.content


def test_a_call_cut_off_within_a_stream_is_an_error(gateway: Callable[..., openai.OpenAI]) -> None:
    """A tool call that breaks off ends the stream by an error that the client raises."""
    cut = Script(say=(), calls=[("f", '{"a": "long enough to be cut"}')], fault="cut", after=2)
    client = gateway(ScriptedExpert(cut), ScriptedExpert(GOOD))
    stream = client.chat.completions.create(model="auto", messages=HELLO, stream=True)
    with pytest.raises(openai.APIError, match="begun to call a tool"):
        list(stream)


MISFITS: dict[str, tuple[Any, int, str]] = {
    "not valid JSON": (b"{", 400, "not valid JSON"),
    "a list": (b"[]", 400, "not a JSON object"),
    "no messages": ({"model": "auto"}, 400, "`messages`"),
    "no message": ({"model": "auto", "messages": []}, 400, "`messages`"),
    "a strange role": ({"model": "auto", "messages": [{"role": "king"}]}, 400, "role"),
    "a role that is a list": ({"model": "auto", "messages": [{"role": ["user"]}]}, 400, "role"),
    "calls that are none": (
        {"model": "auto", "messages": [{"role": "assistant", "tool_calls": ["x"]}]},
        400,
        "objects",
    ),
    "a list of answers": ({"model": "auto", "messages": HELLO, "n": [1]}, 400, "`n`"),
    "no model": ({"messages": HELLO}, 400, "`model`"),
    "an unknown model": ({"model": "gpt-9", "messages": HELLO}, 404, "/v1/models"),
    "two answers": ({"model": "auto", "messages": HELLO, "n": 2}, 400, "`n`"),
    "very deep": (b"[" * 100_000, 400, "not valid JSON"),
}


@pytest.mark.parametrize("name", MISFITS)
def test_misfits_are_told(gateway: Callable[..., openai.OpenAI], name: str) -> None:
    """A request that does not fit gets an error object that says how."""
    body, status, words = MISFITS[name]
    client = gateway(ScriptedExpert(GOOD))
    content = body if isinstance(body, bytes) else json.dumps(body).encode()
    answer = httpx.post(
        f"{client.base_url}chat/completions",
        content=content,
        trust_env=False,
        timeout=10,
        headers={"Authorization": f"Bearer {KEY}"},
    )
    assert status == answer.status_code
    assert words in answer.json()["error"]["message"]
    assert "invalid_request_error" == answer.json()["error"]["type"]


def test_half_a_character_is_no_obstacle(gateway: Callable[..., openai.OpenAI]) -> None:
    """Clients that shorten texts cut characters in two; the question is answered all the same."""
    expert = ScriptedExpert(GOOD)
    client = gateway(expert)
    answer = httpx.post(
        f"{client.base_url}chat/completions",
        trust_env=False,
        timeout=10,
        content=b'{"model": "auto", "messages": [{"role": "user", "content": "a \\ud83d"}]}',
        headers={"Authorization": f"Bearer {KEY}"},
    )
    assert 200 == answer.status_code
    assert "a ?" == expert.requests[-1]["messages"][-1]["content"]


@pytest.mark.parametrize("stream", [False, True])
@pytest.mark.parametrize("when", ["before the first token", "within the answer"])
def test_a_client_that_leaves_ends_the_request(
    gateway: Callable[..., openai.OpenAI], stream: bool, when: str
) -> None:
    """When the client disconnects, the expert's connection is closed, in every phase."""
    slow = Script(say=["x"] * 500, pause=0.05)
    early = when == "before the first token"
    expert = ScriptedExpert(Script(fault="hang") if early else slow)
    client = gateway(expert)

    async def leave() -> None:
        body = {"model": "auto", "messages": HELLO, "stream": stream}
        headers = {"Authorization": f"Bearer {KEY}"}
        async with httpx.AsyncClient(trust_env=False, headers=headers) as http:
            asking = asyncio.create_task(_read(http, f"{client.base_url}chat/completions", body))
            await until("the question", lambda: expert.begun == 1)
            await asyncio.sleep(0.2)
            asking.cancel()
            await asyncio.gather(asking, return_exceptions=True)

    asyncio.run(leave())
    wait_for("the expert's connection to be closed", lambda: expert.left == 1)
    assert 0 == expert.ended


async def _read(http: httpx.AsyncClient, url: str, body: dict[str, Any]) -> None:
    async with http.stream("POST", url, json=body) as response:
        async for _ in response.aiter_bytes():
            pass


def test_many_clients_at_once_each_get_their_own(gateway: Callable[..., openai.OpenAI]) -> None:
    """Forty streams at once are answered, each with its own text."""
    expert = ScriptedExpert(
        lambda body: Script(say=[body["messages"][-1]["content"], "!"], pause=0.02)
    )
    client = gateway(expert)

    async def all_of_them() -> list[str]:
        async with openai.DefaultAsyncHttpxClient(trust_env=False, timeout=60) as http:
            many = openai.AsyncOpenAI(
                base_url=client.base_url, api_key=KEY, http_client=http, max_retries=0
            )

            async def one(number: int) -> str:
                stream = await many.chat.completions.create(
                    model="auto", messages=[{"role": "user", "content": f"n{number}"}], stream=True
                )
                return "".join([c.choices[0].delta.content or "" async for c in stream])

            return await asyncio.gather(*(one(number) for number in range(40)))

    assert [f"n{number}!" for number in range(40)] == asyncio.run(all_of_them())


def test_a_conversation_stays_with_its_expert(gateway: Callable[..., openai.OpenAI]) -> None:
    """The next turn of a conversation goes to the expert that has read its beginning."""
    scripts = [Script(status=503), GOOD]
    first, second = ScriptedExpert(scripts), ScriptedExpert(GOOD)
    client = gateway(first, second)
    client.chat.completions.create(model="auto", messages=HELLO)
    more = [*HELLO, {"role": "assistant", "content": "hi"}, {"role": "user", "content": "and?"}]
    client.chat.completions.create(model="auto", messages=more)
    assert (1, 2) == (len(first.requests), len(second.requests))
