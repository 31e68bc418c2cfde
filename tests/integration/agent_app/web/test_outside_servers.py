"""What reaches a chosen outside server, against the whole agent and two scripted servers."""

import io
import uuid

import httpx
import pytest
from anyio.from_thread import start_blocking_portal
from PIL import Image
from websockets.exceptions import ConnectionClosed

from agent_app.assembly import assembled
from agent_app.llm.experts import Expert
from agent_app.web_server import WebServer
from fleet.home.keys import digest_of
from tests.integration.agent_app.web.test_roles import Agent
from tests.support.agent import agent_settings
from tests.support.live_socket import receive_until, request
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import wait_for

FAILING = Script(status=500)


@pytest.fixture(scope="module")
def home():
    with ScriptedExpert(model="small") as server:
        yield server


@pytest.fixture(scope="module")
def running(home, tmp_path_factory):
    with ScriptedExpert(model="large") as hosted, start_blocking_portal() as portal:
        hosted.pages["/tokenize"] = lambda body: hosted.requests.append(body) or {"tokens": [1]}
        # An abbreviated loopback address, which Muster does not recognise as one.
        speech = hosted.url.replace("127.0.0.1", "127.1")
        settings = agent_settings(
            tmp_path_factory.mktemp("home"),
            f"home={home.url}",
            f"hosted={hosted.url};vision;outside=yes;chosen=yes",
            agent_keys=(digest_of("owner"),),
            stt_url=speech,
            tts_url=speech,
            first_token_timeout=2,
        )
        with (
            portal.wrap_async_context_manager(assembled(settings)) as services,
            httpx.Client(base_url=settings.agent_url, trust_env=False, timeout=120) as http,
        ):
            server = WebServer(services)
            server.start()
            wait_for("the models", lambda: all(e.model for e in services.router.roster.experts()))
            yield Agent(services, hosted, {"operator": "owner"}, http)
            server.stop()


@pytest.fixture
def agent(running, home):
    """Its `expert` is the server outside. The one at home fails."""
    home.script = FAILING
    return running


@pytest.fixture
def word():
    return f"w{uuid.uuid4().hex[:8]}"


def diary(word):
    """Long enough for its tokens to be counted by a server."""
    return f"Write a poem about {word}. " + "It rained all day. " * 60


def allow(agent, name, *, outside=True, by="operator"):
    return agent.send(by, f"PATCH /api/keys/{name}", {"outside": outside})


def streamed(agent, who, text, model="auto"):
    body = {"model": model, "stream": True, "messages": [{"role": "user", "content": text}]}
    return agent.send(who, "POST /v1/chat/completions", body)


def over_socket(agent, who, text):
    with agent.socket(who) as socket:
        request(socket, type="chat", conversation=uuid.uuid4().hex, text=text)
        receive_until(socket, lambda message: message.get("kind") == "turn-end")


ROUTES = {
    "auto": lambda agent, who, text: agent.openai(who, text, model="auto"),
    "stream": streamed,
    "muster": Agent.openai,
    "chat": lambda agent, who, text: agent.say(who, text, uuid.uuid4().hex),
    "socket": over_socket,
    "mcp": lambda agent, who, text: agent.mcp(
        who, "tools/call", name="say", arguments={"text": text}
    ),
}


@pytest.mark.parametrize("route", ROUTES)
def test_a_text_leaves_only_with_permission_and_without_a_name(agent, home, word, route):
    agent.new_key(word, "viewer")
    ROUTES[route](agent, word, diary(word))
    assert word in str(home.requests)
    allow(agent, word).raise_for_status()
    ROUTES[route](agent, word, f"@home {diary(word)}")
    assert word not in str(agent.expert.requests)
    ROUTES[route](agent, word, diary(word))
    assert word in str(agent.expert.requests)


@pytest.mark.parametrize(
    ("model", "script", "status"),
    [
        ("home", Script(first=2), 200),
        ("small", FAILING, 503),
        ("general", Script(fault="cut", after=2), 502),
    ],
)
def test_a_named_model_never_fails_over_to_the_outside(agent, home, word, model, script, status):
    home.script = script
    assert status == agent.openai("operator", word, model=model).status_code
    assert word not in str(agent.expert.requests)


def test_a_misspelt_or_departed_name_stays_in_the_house(agent, home, word):
    agent.say("operator", f"@hmoe {diary(word)}", word)
    roster = agent.services.router.roster
    roster.replace("consul", [Expert(name="gone", base_url=home.url, source="consul")])
    roster.replace("consul", [])
    assert 503 == agent.openai("operator", word, model="gone").status_code
    assert 503 == agent.openai("operator", f"@gone {word}", model="auto").status_code
    assert word not in str(agent.expert.requests)


def test_a_new_key_is_told_why_and_cannot_allow_itself(agent, word):
    agent.new_key(word, "operator")
    for refused in (
        allow(agent, word, by=word),
        agent.openai(word, word, model="hosted"),
        streamed(agent, word, word, "large"),
        agent.send(word, "POST /api/model-servers/test", {"name": "a", "url": agent.expert.url}),
        agent.send(word, "POST /v1/audio/speech", {"input": word}),
        agent.send(word, "POST /v1/audio/transcriptions"),
    ):
        assert (403, True) == (refused.status_code, "key allow-outside" in refused.text)
    with agent.socket(word, "/ws/voice") as call:
        assert b"key allow-outside" in call.recv(60)
    assert "key allow-outside" in str(agent.say(word, f"@hosted {word}", word))
    assert "hosted" not in agent.send(word, "GET /v1/models").text
    assert word not in str(agent.expert.requests)
    allow(agent, word).raise_for_status()
    assert "hosted" == agent.openai(word, word, model="hosted").headers["X-Muster-Expert"]


def test_a_picture_follows_its_key_and_its_turn(agent, home, word):
    Image.new("RGB", (8, 8)).save(picture := io.BytesIO(), "PNG")
    agent.http.post(
        "/api/upload",
        data={"conversation": "pictures"},
        files={"file": ("a.png", picture.getvalue())},
        headers={"Authorization": "Bearer owner"},
    ).raise_for_status()
    call = {"conversation": "pictures", "arguments": {"question": word}}
    agent.send(agent.new_key(word, "operator"), "POST /api/tools/vision", call).raise_for_status()
    look = Script(say=(), calls=[("vision", f'{{"question": "{word}"}}')])
    home.script = lambda body: Script() if body["messages"][-1]["role"] == "tool" else look
    agent.say("operator", "@home what is on it?", "pictures")
    assert "No model here can describe" in str(home.requests[-1])
    assert word not in str(agent.expert.requests)
    agent.send("operator", "POST /api/tools/vision", call).raise_for_status()
    assert word in str(agent.expert.requests)


def test_an_open_socket_does_not_keep_the_permission(agent, word):
    allow(agent, agent.new_key(word, "viewer")).raise_for_status()
    with agent.socket(word) as socket:
        allow(agent, word, outside=False).raise_for_status()
        with pytest.raises(ConnectionClosed):
            request(socket, type="chat", conversation="main", text=diary(word))
