"""Choosing an expert: marks, rules, nearness, and the order of the rest."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agent_app.llm.experts import Expert, split_mark
from agent_app.routing.choose import Candidate, agent_speed, choose, uninformed
from agent_app.routing.rules import by_rule, by_similarity, load_rules, places, scores

RULES = load_rules()


def expert(name: str, *domains: str, **changes: object) -> Expert:
    values = {"name": name, "base_url": "http://127.0.0.1:1/v1", "domains": domains or ("general",)}
    return Expert.model_validate(values | changes)


def one(name: str, *domains: str, usable: bool = True, ttft: float | None = None) -> Candidate:
    return Candidate(expert=expert(name, *domains), usable=usable, ttft=ttft)


HOUSE = [one("anna"), one("cody", "coder"), one("gauss", "math")]

TEXTS: dict[str, tuple[str, str, str | None]] = {
    "plain talk goes to the general expert": ("how are you?", "anna", None),
    "code goes to the coder": ("Write a Python function that adds", "cody", "coder"),
    "a German question too": ("Schreibe mir ein Skript, das alle Logs zählt", "cody", "coder"),
    "a fence is code": ("what is wrong?\n```\nx = 1\n```", "cody", "coder"),
    "mathematics goes to the mathematician": ("solve this equation", "gauss", "math"),
    "a domain nobody serves stays general": ("translate this into French", "anna", None),
    "a mark by name": ("@gauss write a python script", "gauss", None),
    "a mark by domain": ("@Coder, how are you?", "cody", None),
    "a mark of nobody is text": ("@bob how are you?", "anna", None),
    "a mark within the text is text": ("ask @gauss how he is", "anna", None),
}


@pytest.mark.parametrize("name", TEXTS)
def test_a_question_finds_its_expert(name: str) -> None:
    """The table's texts go to the experts that stand beside them."""
    text, first, domain = TEXTS[name]
    choice = choose(text, HOUSE, rules=RULES)
    assert (first, domain) == (choice.experts[0], choice.domain)
    assert choice.why


def test_a_specialist_comes_before_an_expert_for_everything() -> None:
    """In its own domain; where both fail, the general one comes before other specialists."""
    house = [one("best", "general", "coder", ttft=0.1), *HOUSE]
    choice = choose("write a bash script", house, rules=RULES)
    assert ("cody", "best", "anna", "gauss") == choice.experts


def test_the_mark_is_not_part_of_the_question() -> None:
    """What the expert sees begins after the mark."""
    assert "write it" == choose("  @cody:  write it", HOUSE).text
    assert ("cody", "x") == split_mark("@cody x", [expert("cody")])
    assert (None, "@cody") == split_mark("@cody", [expert("cody")])


def test_a_conversation_stays_with_its_expert() -> None:
    """Without a better reason the expert of this conversation goes on; a rule is a better one."""
    assert "gauss" == choose("and then?", HOUSE, rules=RULES, sticky="gauss").experts[0]
    ruled = choose("write a bash script", HOUSE, rules=RULES, sticky="gauss")
    assert "cody" == ruled.experts[0]


def test_of_two_alike_the_one_of_the_conversation_then_the_quicker_comes_first() -> None:
    """Within a domain the order is: this conversation's, the quicker, the name."""
    two = [one("b", "coder", ttft=0.1), one("a", "coder", ttft=0.9), one("c")]
    assert ("b", "a") == choose("@coder hi", two).experts[:2]
    assert ("a", "b") == choose("@coder hi", two, sticky="a").experts[:2]


def test_who_is_not_well_comes_last_and_is_named() -> None:
    """An expert that is down is tried after all others, and the reason says so."""
    choice = choose("hello", [one("anna", usable=False), one("zoe", "coder")])
    assert ("zoe", "anna") == choice.experts
    assert "not well: anna" in choice.why


def test_only_experts_that_see_are_asked_about_pictures() -> None:
    """With a picture the choice is among vision experts alone, and may be empty."""
    seeing = Candidate(expert=expert("eye", vision=True))
    assert ("eye",) == choose("what is this?", [*HOUSE, seeing], vision=True).experts
    blind = choose("what is this?", HOUSE, vision=True)
    assert ((), "no expert here understands pictures") == (blind.experts, blind.why)


def test_who_sees_answers_also_what_is_asked_after_a_picture() -> None:
    """A rule for words that it has by chance does not send it to one that sees nothing."""
    seeing = Candidate(expert=expert("eye", vision=True))
    choice = choose("which python line is it?", [*HOUSE, seeing], rules=RULES, shown=True)
    assert "eye" == choice.experts[0]
    assert len(HOUSE) + 1 == len(choice.experts)
    assert "cody" == choose("which python line is it?", HOUSE, rules=RULES, shown=True).experts[0]


def test_tools_are_preferred_among_equals() -> None:
    """Where tools are offered, an expert that can call them comes before one that cannot."""
    weak = Candidate(expert=expert("a", tools=False))
    assert ("b", "a") == choose("hi", [weak, one("b")], tools=True).experts
    assert ("a", "b") == choose("hi", [weak, one("b")]).experts


def test_a_conversation_comes_back_to_who_can_call_tools() -> None:
    """One question that another domain was better for must not leave it without any."""
    weak = Candidate(expert=expert("a", tools=False))
    assert ("b", "a") == choose("hi", [weak, one("b")], tools=True, sticky="a").experts


def test_nearness_decides_only_where_it_is_clear() -> None:
    """The nearest domain wins with a margin; else there is no answer."""
    assert by_similarity({"coder": 0.6, "math": 0.3}) is not None
    assert by_similarity({"coder": 0.6, "math": 0.59}) is None
    assert by_similarity({"coder": 0.09, "math": 0.0}) is None
    assert by_similarity({}) is None
    near = choose("hm", HOUSE, nearness={"coder": 0.6, "general": 0.2})
    assert ("cody", "coder") == (near.experts[0], near.domain)
    assert "0.60 against 0.20" in near.why


def test_a_domain_is_as_near_as_its_three_nearest_examples() -> None:
    """Examples in other languages or of other matters do not draw a domain away."""
    x = places([[2.0, 0.0], [1.0, 1.0], [1.0, 0.0], [0.0, 3.0], [-1.0, 0.0]])
    found = scores([5.0, 0.0], {"x": x, "y": places([[1.0, 1.0]]), "z": places([[0.0, 0.0]])})
    assert (2 + 0.7071) / 3 == pytest.approx(found["x"], abs=1e-4)
    assert 0.7071 == pytest.approx(found["y"], abs=1e-4)
    assert 0.0 == found["z"]


def test_a_long_text_does_not_hold_the_rules_up() -> None:
    """Rules read the beginning and the end of a text, however long it is."""
    text = "a " * 2_000_000 + "in python"
    assert ("coder", "python") == by_rule(text, RULES, ["coder"])


names = st.sampled_from(["anna", "cody", "gauss", "eve", "zoe", "max"])
domains = st.lists(st.sampled_from(["general", "coder", "math", "law"]), min_size=1, max_size=2)
candidates = st.lists(
    st.builds(
        lambda name, tags, usable, ttft, vision: Candidate(
            expert=expert(name, *tags, vision=vision), usable=usable, ttft=ttft
        ),
        names,
        domains,
        st.booleans(),
        st.one_of(st.none(), st.floats(0, 9)),
        st.booleans(),
    ),
    min_size=1,
    max_size=6,
    unique_by=lambda one: one.expert.name,
)
texts = st.one_of(st.text(max_size=80), st.sampled_from([text for text, _, _ in TEXTS.values()]))
nearness = st.one_of(
    st.none(), st.dictionaries(st.sampled_from(["general", "coder"]), st.floats(-1, 1))
)


@given(texts, candidates, nearness, st.one_of(st.none(), names), st.booleans())
def test_every_choice_is_a_stable_order_of_all(
    text: str,
    house: list[Candidate],
    near: dict[str, float] | None,
    sticky: str | None,
    tools: bool,
) -> None:
    """Each expert appears once; the same input gives the same order, however it is arranged."""
    choice = choose(text, house, rules=RULES, nearness=near, sticky=sticky, tools=tools)
    again = choose(text, house[::-1], rules=RULES, nearness=near, sticky=sticky, tools=tools)
    assert choice == again
    assert sorted(one.expert.name for one in house) == sorted(choice.experts)


@given(texts, candidates, nearness, st.one_of(st.none(), names))
def test_the_well_come_before_the_unwell(
    text: str, house: list[Candidate], near: dict[str, float] | None, sticky: str | None
) -> None:
    """Unless somebody was asked for by a mark, nobody unwell stands before somebody well."""
    if split_mark(text, [one.expert for one in house])[0] is not None:
        return
    choice = choose(text, house, rules=RULES, nearness=near, sticky=sticky)
    well = {one.expert.name: one.usable for one in house}
    order = [well[name] for name in choice.experts]
    assert sorted(order, reverse=True) == order


@given(candidates, st.data(), nearness, st.one_of(st.none(), names))
def test_who_is_asked_for_comes_first(
    house: list[Candidate], data: st.DataObject, near: dict[str, float] | None, sticky: str | None
) -> None:
    """A mark by name wins over rules, nearness, stickiness and health."""
    wanted = data.draw(st.sampled_from([one.expert.name for one in house]))
    text = f"@{wanted} write a python function"
    choice = choose(text, house, rules=RULES, nearness=near, sticky=sticky)
    assert (wanted, "write a python function") == (choice.experts[0], choice.text)


@pytest.mark.parametrize(
    ("text", "excluded"),
    [
        ("which disk is failing?", {"tiny", "cody"}),
        ("Write a Python function that adds", {"tiny"}),
        ("@tiny tell a joke", set()),
    ],
)
def test_the_agent_does_not_fail_over_to_a_model_without_tools(text, excluded):
    experts = [
        expert("big", tools=True),
        expert("tiny", tools=False),
        expert("cody", "coder", tools=False),
    ]
    choice = choose(
        text, [Candidate(expert=e, usable=True, ttft=None) for e in experts], rules=RULES
    )
    assert excluded == uninformed(experts, choice, pictures=False)


def test_a_quick_model_comes_before_the_rules_and_before_a_slow_one() -> None:
    new, slow, own = one("new"), one("slow", ttft=20), Candidate(expert=expert("o", source="local"))
    groups = [[one("off", usable=False)], [own], [slow], [slow, new]]
    assert [None, "slow", "slow", "quick"] == [agent_speed(each) for each in groups]
    assert ("new", "slow") == choose("hi", [slow, new], sticky="slow", tools=True).experts
