"""An expert's health: the breaker, the usual time to first token, and what looks say."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agent_app.llm.experts import Expert
from agent_app.routing.circuit_breaker import FAILURES, OPEN, WINDOW, Breaker, Ewma, Health, Seen
from agent_app.routing.health_check import is_due, learned_from
from agent_app.routing.roster import Roster


class Clock:
    """Time that a test moves on."""

    def __init__(self) -> None:
        self.now = 1000.0

    def __call__(self) -> float:
        return self.now


def broken(clock: Clock) -> Health:
    health = Health(clock)
    for _ in range(FAILURES):
        health.failed("it broke")
    return health


def test_three_failures_within_the_window_open_the_breaker() -> None:
    """Two failures are borne, the third is not."""
    health = Health(Clock())
    for expected in (True, True, False):
        health.failed("it broke")
        assert expected == health.usable()
    assert (Breaker.OPEN, "it broke") == (health.breaker, health.last_error)


def test_failures_far_apart_do_not_open_it() -> None:
    """Failures count for 30 s."""
    clock = Clock()
    health = Health(clock)
    for _ in range(6):
        health.failed("it broke")
        clock.now += WINDOW / 2 + 1
    assert health.usable()


def test_after_its_time_one_probe_is_let_through() -> None:
    """An open breaker lets one request through after 15 s, and no second one beside it."""
    clock = Clock()
    health = broken(clock)
    clock.now += OPEN - 0.1
    assert not health.usable()
    clock.now += 0.2
    assert health.usable()
    health.begins()
    assert not health.usable()
    assert Breaker.PROBING == health.breaker


@pytest.mark.parametrize("good", [True, False])
def test_the_probe_decides(good: bool) -> None:
    """A good probe closes the breaker, a bad one opens it for another 15 s."""
    clock = Clock()
    health = broken(clock)
    clock.now += OPEN + 1
    health.begins()
    if good:
        health.answered(0.1)
    else:
        health.failed("again")
    assert good == health.usable()
    clock.now += OPEN + 1
    assert health.usable()


def test_a_probe_without_a_verdict_does_not_block_the_next() -> None:
    """A request that was not needed any more gives the probe back."""
    clock = Clock()
    health = broken(clock)
    clock.now += OPEN + 1
    health.begins()
    health.released()
    assert health.usable()


def test_one_that_comes_up_again_is_asked_at_once() -> None:
    """Seen ready after it was down, an expert needs no probe."""
    health = broken(Clock())
    assert health.looked(Seen.DOWN)
    assert health.looked(Seen.READY)
    assert not health.looked(Seen.READY)
    assert health.usable()


@pytest.mark.parametrize("seen", [Seen.DOWN, Seen.LOADING])
def test_who_is_seen_down_or_loading_is_not_asked(seen: Seen) -> None:
    """What `/health` says counts before any request has failed."""
    health = Health(Clock())
    health.looked(seen)
    assert not health.usable()


def test_late_is_what_strays_far_from_the_usual() -> None:
    """Steady answers make a short hedge_delay, restless ones a long one; none make none."""
    steady, restless = Ewma(), Ewma()
    assert steady.late() is None
    for number in range(30):
        steady.add(0.2)
        restless.add(0.1 if number % 2 else 1.0)
    assert (steady.late() or 0) < 0.25
    assert (restless.late() or 0) > 1.5


@given(st.lists(st.floats(0, 100), min_size=1, max_size=50))
def test_the_mean_stays_among_its_samples(samples: list[float]) -> None:
    """A moving average lies between the least and the greatest sample."""
    mean = Ewma()
    for sample in samples:
        mean.add(sample)
    assert mean.mean is not None
    assert min(samples) - 1e-9 <= mean.mean <= max(samples) + 1e-9


@given(st.lists(st.tuples(st.sampled_from(["fail", "ok", "begin", "free"]), st.floats(0, 40))))
def test_a_breaker_never_stays_open_for_ever(steps: list[tuple[str, float]]) -> None:
    """Whatever happened, after twice the open time an expert is asked again."""
    clock = Clock()
    health = Health(clock)
    does = {
        "fail": lambda: health.failed("x"),
        "ok": lambda: health.answered(0.1),
        "begin": health.begins,
        "free": health.released,
    }
    for step, seconds in steps:
        does[step]()
        clock.now += seconds
    clock.now += 2 * OPEN
    assert health.usable()


LEARNED = {
    "llama.cpp": (
        {"data": [{"id": "tiny"}]},
        {
            "default_generation_settings": {"n_ctx": 8192},
            "modalities": {"vision": True},
            "chat_template_caps": {"supports_tools": False},
        },
        ("tiny", 8192, True, False),
    ),
    "llama.cpp's router": (
        {"data": [{"id": "a", "meta": {"n_ctx": 8192, "n_ctx_train": 40960}}]},
        {"role": "router"},
        ("a", 8192, None, None),
    ),
    "vLLM, an embedder first": (
        {"data": [{"id": "org/embed-1"}, {"id": "org/m", "max_model_len": 32768}]},
        None,
        ("org/m", 32768, None, None),
    ),
    "a shelf of all kinds": (
        {"data": [{"id": name} for name in ("babbage-002", "llama-guard3", "sdxl", "piper", "m")]},
        None,
        ("m", None, None, None),
    ),
    "a router with one of its models in memory": (
        {"data": [{"id": "a"}, {"id": "b", "status": {"value": "loaded"}}]},
        None,
        ("b", None, None, None),
    ),
    "a bare list": ([{"id": "m", "context_length": "8192"}], None, ("m", 8192, None, None)),
    "another server": ({"data": [{"id": "m"}]}, None, ("m", None, None, None)),
    "strange": ({"data": [7]}, {"default_generation_settings": [], "modalities": 1}, (None,) * 4),
    "stranger": ([], "x", (None,) * 4),
    "no figures": ({"data": []}, {"default_generation_settings": {"n_ctx": -1}}, (None,) * 4),
}


@pytest.mark.parametrize("name", LEARNED)
def test_what_a_server_says_of_itself_is_read_or_left(name: str) -> None:
    """The model list and llama.cpp's properties are understood; what is strange says nothing."""
    models, props, expected = LEARNED[name]
    learned = learned_from(models, props)
    assert expected == (learned.model, learned.context, learned.vision, learned.tools)


def test_the_wanted_model_says_its_own_context() -> None:
    """Though the list gives its name with a tag."""
    models = [{"id": "a", "context_length": 4096}, {"id": "b:latest", "context_length": 8192}]
    assert 8192 == learned_from({"data": models}, None, "b").context


def test_the_model_in_use_stays_until_it_is_gone_or_unloaded() -> None:
    """A provider's list changes its order; asking for an unloaded model would evict another."""
    listed = [{"id": "new"}, {"id": "old"}]
    assert "old" == learned_from(listed, None, current="old").model
    assert "new" == learned_from(listed[:1], None, current="old").model
    assert (
        "new"
        == learned_from([{"id": "new", "loaded": True}, *listed[1:]], None, current="old").model
    )


@pytest.mark.parametrize(
    ("url", "seen", "since", "expected"),
    [
        ("http://10.0.0.5:8080/v1", Seen.READY, 1.0, True),
        ("https://models.example/v1", Seen.READY, 1.0, False),
        ("https://models.example/v1", Seen.UNKNOWN, 1.0, False),
        ("https://models.example/v1", Seen.READY, 299.0, False),
        ("http://models.example/v1", Seen.READY, 299.0, False),
        ("https://models.example/v1", Seen.READY, 300.0, True),
        ("https://models.example/v1", Seen.DOWN, 1.0, False),
        ("https://models.example/v1", Seen.DOWN, 30.0, True),
        ("https://desk.local/v1", Seen.READY, 30.0, True),
        ("https://desk.local/v1", Seen.DOWN, 1.0, True),
    ],
)
def test_who_is_far_away_and_well_is_left_in_peace(
    url: str, seen: Seen, since: float, expected: bool
) -> None:
    """A provider on the internet is not asked each second, day and night, how it is."""
    assert expected == is_due(Expert(name="a", base_url=url, model="m"), seen, since)


def test_who_has_left_is_known_for_a_while():
    """Others answer meanwhile, as a machine of the cluster may come back."""
    now = [0.0]
    roster = Roster(lambda: now[0])
    gone, stays = (Expert(name=name, base_url=f"http://{name}/v1") for name in "ab")
    roster.replace("settings", [gone, stays])
    roster.replace("settings", [stays])
    assert ["b"] == [expert.name for expert in roster.experts()]
    assert ["b", "a"] == [expert.name for expert in roster.known()]
    now[0] = 1_000.0
    assert [stays] == roster.known()
