"""What an outside server gets that the owner has not chosen, against the whole agent."""

import json
import uuid

import httpx
import pytest
from anyio.from_thread import start_blocking_portal

from agent_app.assembly import assembled
from agent_app.web_server import WebServer
from fleet.home.keys import digest_of
from tests.integration.agent_app.web.test_roles import Agent
from tests.support.agent import agent_settings
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import wait_for

CLOUD, LOCAL = "gpt-oss:120b-cloud", "qwen3:32b"


@pytest.fixture(scope="module")
def running(tmp_path_factory):
    with ScriptedExpert(model="large") as home, start_blocking_portal() as portal:
        folder, keys = tmp_path_factory.mktemp("home"), (digest_of("owner"),)
        settings = agent_settings(folder, f"home={home.url}", agent_keys=keys)
        with (
            portal.wrap_async_context_manager(assembled(settings)) as services,
            httpx.Client(base_url=settings.agent_url, trust_env=False, timeout=120) as http,
        ):
            server = WebServer(services)
            server.start()
            yield Agent(services, home, {"operator": "owner"}, http)
            server.stop()


@pytest.fixture
def agent(running):
    """Its `expert` is the model at home."""
    running.expert.script = Script()
    yield running
    running.send("operator", "DELETE /api/model-servers/provider")


@pytest.fixture
def provider(agent):
    with ScriptedExpert(model="hosted") as server:
        server.pages["/tokenize"] = lambda body: server.requests.append(body) or {"tokens": [1]}
        connect(agent, server)
        yield server


@pytest.fixture
def say(agent):
    conversation = uuid.uuid4().hex

    def say(text):
        return str(agent.say("operator", text, conversation))

    say.conversation = conversation
    return say


def connect(agent, server, **more):
    form = {"name": "provider", "url": server.url} | more
    report = agent.send("operator", "POST /api/model-servers", form).raise_for_status().json()
    if report["ok"]:
        roster = agent.services.router.roster
        wait_for("its model", lambda: roster.named(["provider"])[0].model)
    server.requests.clear()
    return report


def fake_ollama(*models):
    def remote(name):
        return {"remote_host": "https://ollama.example.org"} if name == CLOUD else {}

    pages = {
        "/v1/models": lambda _: {"data": [{"id": name} for name in models]},
        "/api/ps": lambda _: {"models": []},
        "/api/tags": lambda _: {"models": [{"name": name} | remote(name) for name in models]},
        "/api/show": lambda asked: remote(asked["model"]),
    }
    return ScriptedExpert(pages=pages)


def test_it_gets_only_the_turns_that_it_answered(provider, say):
    say("@home what does the diagnosis sarcoidosis mean? " + "It worries me. " * 80)
    say("remember that the alarm code is 731904")
    say("remind me in 3 hours to call the lawyer")
    say("@provider write a poem about an alarm code")
    say("@home and is psoriasis related?")
    say("write a story about my divorce")
    say("@provider now one about snow")
    sent = str(provider.requests)
    private = ("sarcoidosis", "731904", "lawyer", "psoriasis", "divorce")
    assert [] == [word for word in private if word in sent]
    roles = [each["role"] for each in provider.requests[-1]["messages"]]
    assert ["system", "user", "assistant", "user"] == roles
    assert "poem about an alarm code" in str(provider.requests[-1])


def test_it_stands_in_for_no_model_at_home_until_it_is_chosen(agent, provider, say):
    agent.expert.script = Script(status=500)
    say("write a story about my divorce")
    assert 503 == agent.openai("operator", "my diary", model="auto").status_code
    assert [] == provider.requests
    assert "provider" in agent.send("operator", "GET /v1/models").text
    agent.send("operator", "PATCH /api/model-servers/provider", {"chosen": True}).raise_for_status()
    agent.expert.script = Script()
    say("write a story about snow")
    assert "divorce" in str(provider.requests[-1])


def test_its_tools_reach_nothing_that_people_have_stored(agent, provider, say):
    say("remember that the safe opens with 550123")
    agent.http.post(
        "/api/upload",
        data={"conversation": say.conversation},
        files={"file": ("will.txt", b"Everything goes to Bertha.")},
        headers={"Authorization": "Bearer owner"},
    ).raise_for_status()
    say("@home thank you")
    for call in ("recall", '{"query": "safe"}'), ("read_attachment", '{"name": "will.txt"}'):
        provider.script = Script(say=(), calls=[call])
        assert "is outside the house" in say("@provider write a poem")
    provider.script = lambda body: Script(say=(), calls=[call]) if "tools" in body else Script()
    assert "550123" not in str(provider.requests)
    assert "Bertha" not in str(provider.requests)
    say("@provider summarise will.txt")
    assert "Bertha" in str(provider.requests)


def test_secrets_are_masked_only_in_what_leaves_the_house(agent, provider, say):
    call = {"name": "log_in", "arguments": json.dumps({"note": "password: hunter22"})}
    messages = [
        {"role": "user", "content": [{"type": "text", "text": "My token=hunter22"}]},
        {"role": "assistant", "tool_calls": [{"id": "1", "type": "function", "function": call}]},
        {"role": "tool", "tool_call_id": "1", "content": "http://anna:hunter22@nas"},
    ]
    for model in ("provider", "home"):
        body = {"model": model, "messages": messages}
        agent.send("operator", "POST /v1/chat/completions", body).raise_for_status()
    say("@provider is password: hunter22 any good?")
    assert 3 == str(agent.expert.requests[-1]).count("hunter22")
    assert (2, False) == (len(provider.requests), "hunter22" in str(provider.requests))
    sent = provider.requests[0]["messages"][1]["tool_calls"][0]["function"]["arguments"]
    assert {"note": "password: [redacted]"} == json.loads(sent)


def test_a_model_with_a_remote_host_is_never_picked(agent):
    with fake_ollama(CLOUD) as server:
        assert "run on another host" in str(connect(agent, server, outside=False))
    with fake_ollama(CLOUD, LOCAL) as server:
        connect(agent, server, outside=False)
        agent.openai(agent.new_key("app", "models"), "my diary", model="provider")
        assert [LOCAL] == [each["model"] for each in server.requests]


def test_a_model_with_a_remote_host_is_outside(agent):
    with fake_ollama(CLOUD, LOCAL) as server:
        connect(agent, server, outside=False, model=CLOUD)
        refused = agent.openai(agent.new_key("diary", "models"), "my diary", model="provider")
        assert (403, []) == (refused.status_code, server.requests)
