"""A model's trial, against the real llama.cpp and against scripted answers."""

import pytest

from agent_app.llm.experts import Expert
from agent_app.routing.pace import Lane, is_able
from tasks.models import trial
from tasks.models.model_files import read_catalogue
from tasks.models.trial import Outcome, lane_of, try_model
from tests.conftest import free_port
from tests.support.llama_server import SMALL_MODEL, llama_server
from tests.support.scripted_expert import ScriptedExpert
from tests.support.scripted_trial import correct, nonsense, right_call, said, scripted_llama


def tried(server: ScriptedExpert, **options: bool) -> Outcome:
    with server:
        return try_model(server.url.removesuffix("/v1"), "key", "own", tools=True, **options)


def in_text(sentence: str):
    return said('<tool_call>{{"name": "{}", "machine": "{}"}}'.format(*right_call(sentence)))


def only_last(sentence: str):
    return correct(sentence) if "cellar" in sentence else said("chat()")


@pytest.mark.parametrize(
    ("reply", "billions", "expected"),
    [
        (correct, 30, ("passed", 2, 2)),
        (in_text, 30, ("passed", 2, 2)),
        (lambda text: said("chat()") if "attic" in text else correct(text), 3, ("passed", 2, 3)),
        (only_last, 1.7, ("passed", 1, 3)),
        (only_last, 3, ("failed", 0, 2)),
        (lambda _: said("shutdown(attic)"), 3, ("failed", 0, 2)),
        (lambda text: said("I ran {} on {}.".format(*right_call(text))), 30, ("failed", 0, 2)),
        (nonsense, 30, ("failed", 0, 1)),
        (nonsense, 0.135, ("timed", 0, 0)),
    ],
)
def test_a_trial_asks_only_until_its_verdict_is_certain(reply, billions, expected) -> None:
    found = tried(server := scripted_llama(reply, billions))
    assert expected == (found.verdict, found.right, found.asked)
    assert (12.1, 4.7, 1 + found.asked) == (found.reading, found.writing, len(server.requests))
    assert "\x1b" not in found.reason
    assert len(found.reason) < 200


@pytest.mark.parametrize(
    ("billions", "tools", "key"),
    [(3, True, "grammar"), (30, False, "grammar"), (30, True, "tools")],
)
def test_a_model_is_asked_as_its_server_describes_it(billions, tools, key) -> None:
    tried(server := scripted_llama(correct, billions, tools=tools))
    assert {key} == {"grammar", "tools"} & server.requests[-1].keys()


def test_each_listed_model_is_asked_as_the_agent_asks_it() -> None:
    for model in read_catalogue().models:
        expert = Expert(name="x", base_url="", model=model.name, tools=model.tools, source="consul")
        if expert.billions:
            lane = "grammar" if expert.plans else "tools"
            wanted = lane if is_able(expert, Lane.ACTION) else None
            assert wanted == lane_of(expert.billions, tools=model.tools), model.name


def test_a_model_that_must_think_gets_more_tokens() -> None:
    def thinks(sentence: str):
        is_short = server.requests[-1]["max_tokens"] < 100
        return said("", "length", reasoning_content="Hm") if is_short else correct(sentence)

    server = scripted_llama(thinks)
    assert "passed" == tried(server).verdict


def test_a_fault_of_the_server_is_not_the_models_failure() -> None:
    server = scripted_llama(correct)
    server.key = "another"
    refused = tried(server)
    assert "broken" == refused.verdict
    assert "wrong key" in refused.reason
    assert "like llama.cpp" in tried(scripted_llama(lambda _: {})).reason
    assert "was lost" in try_model(server.url, "key", "own", tools=True).reason


def test_llama_cpp_times_the_stand_in_and_applies_the_grammar(monkeypatch) -> None:
    with llama_server(SMALL_MODEL, free_port()) as server:
        timed = try_model(server.url, "key", SMALL_MODEL, tools=False)
        monkeypatch.setattr(trial, "lane_of", lambda *_, **__: "grammar")
        asked = try_model(server.url, "key", SMALL_MODEL, tools=False)
    assert ("timed", 0) == (timed.verdict, timed.asked)
    assert timed.reading
    assert timed.writing
    assert asked.verdict in {"passed", "failed"}
