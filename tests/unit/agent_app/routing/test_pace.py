"""The best model within the limit for waiting, and the words that ask for the big one."""

from unittest.mock import Mock

import pytest

from agent_app.conversation.big_model import Repeat, asks_big_model, repeat
from agent_app.llm.experts import Expert
from agent_app.records import Role
from agent_app.routing.choose import Candidate, actor, balanced, choose
from agent_app.routing.deadlines import Signs
from agent_app.routing.pace import Lane, longest_pause
from agent_app.routing.rules import load_rules


def measured(model: str, reads: float, writes: float, *domains: str, **more: object) -> Candidate:
    expert = Expert(
        name=model,
        model=model,
        base_url="http://127.0.0.1:1/v1",
        source="consul",
        domains=domains or ("general",),
        read_per_second=reads,
        tokens_per_second=writes,
    )
    return Candidate.model_validate({"expert": expert} | more)


POOL = measured("m-30b", 12, 4.7, "general", "math")
SMALL, STAND_IN = measured("m-3b", 28, 10.7), measured("m-135m", 900, 200)
CODER = measured("coder-7b", 30, 11, "coder")


@pytest.mark.parametrize(
    ("text", "limit", "first"),
    [
        ("hello", 60, POOL),
        ("hello", 1, CODER),
        ("write a bash script", 60, CODER),
        ("solve this equation", 5, SMALL),
        ("@m-30b hello", 1, POOL),
    ],
)
def test_who_talks(text: str, limit: float, first: Candidate) -> None:
    choice = choose(text, [STAND_IN, SMALL, CODER, POOL], rules=load_rules(), limit=limit)
    assert first.expert.name == choice.experts[0]


@pytest.mark.parametrize(
    ("house", "limit", "first"),
    [
        ([STAND_IN, SMALL, POOL], 26, POOL),
        ([STAND_IN, SMALL, POOL], 25, SMALL),
        ([STAND_IN, SMALL, POOL], 1, SMALL),
        ([STAND_IN, POOL], 1, POOL),
    ],
)
def test_who_acts(house: list[Candidate], limit: float, first: Candidate) -> None:
    assert first.expert == actor(house, limit)
    assert STAND_IN.expert.name == choose("hello", house, tools=True, limit=limit).experts[-1]


@pytest.mark.parametrize(("is_cold", "first"), [(False, "m-3b"), (True, "far")])
def test_an_unmeasured_server_is_not_judged_by_an_old_answer(is_cold: bool, first: str) -> None:
    far = Candidate(expert=Expert(name="far", base_url="http://x/v1"), ttft=90, is_cold=is_cold)
    assert first == choose("hello", [far, SMALL], limit=60).experts[0]


PROVIDER = Expert(name="web", base_url="http://x/v1", outside=True, chosen=True)


@pytest.mark.parametrize("tools", [False, True])
@pytest.mark.parametrize(("usable", "place"), [(True, 0), (False, 2)])
def test_the_chosen_provider_comes_first_while_it_is_well(usable: bool, place: int, tools: bool):
    everybody = [Candidate(expert=PROVIDER, usable=usable), SMALL, POOL]
    order = [*choose("hello", everybody, sticky="m-3b", tools=tools, limit=60).experts]
    assert "web" == order.pop(place)
    assert [*choose("hello", [SMALL, POOL], sticky="m-3b", tools=tools, limit=60).experts] == order


def test_the_big_model_is_in_the_house() -> None:
    known = [SMALL.expert, POOL.expert, PROVIDER]
    question = Mock(role=Role.USER, turn="1", text="why?")
    answer = Mock(role=Role.ASSISTANT, turn="1", meta={"expert": "m-3b"})
    found = repeat([question, answer], Mock(exchanges=[]), known, known)
    assert Repeat(question, answer, frozenset({"m-3b", "web"})) == found


def test_the_coding_model_gets_no_actions() -> None:
    coder = Candidate(expert=CODER.expert.model_copy(update={"tools": False}))
    assert actor([coder], 60) is None
    order = choose("hello", [coder, SMALL], sticky="coder-7b", lane=Lane.ACTION).experts
    assert ("m-3b", "coder-7b") == order
    assert (
        "coder-7b" == choose("write a bash script", [coder, SMALL], rules=load_rules()).experts[0]
    )


def test_load_sends_no_speech_to_a_slow_pool() -> None:
    house = [measured("m-3b", 28, 10.7, active=1), POOL]
    assert "m-3b" == balanced(choose("hello", house, limit=5), house, None).experts[0]


def test_the_deadlines_allow_for_the_measured_rates() -> None:
    pause = longest_pause(measured("m-30b", 2, 1).expert) or 0
    signs = Signs(0, 10, 0, sent_at=1, pause=pause, is_replaceable=True)
    assert (138, 138) == (signs.hedge_at(5, 20), signs.give_up_at(200, 20))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Ask the big model.", True),
        ("could you ask the bigger model about that, please?", True),
        ("what does the big model say?", True),
        ("frag das grosse Modell", True),
        ("Kannst du das große Modell fragen?", True),
        ("Was sagt das große Modell dazu?", True),
        ("which is the big model?", False),
        ("don't ask the big model", False),
        ("frag nicht das große Modell", False),
        ("stop the big model", False),
    ],
)
def test_the_words_that_ask_the_big_model(text: str, expected: bool) -> None:
    assert expected is asks_big_model(text)
