"""One model on several machines."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from fleet.models.fit import free_memory
from fleet.models.splitting import split_model
from flows.steps.models.jobs import depends_on
from standalone.base.errors import InvalidRequest
from tasks.models.model_files import find_model, read_catalogue
from tests.unit.models.test_model_placement import machine

MODEL = find_model("qwen3-4b", read_catalogue().models)
LAYERS = 36


def test_a_strong_machine_comes_before_several_weak_ones() -> None:
    """Dividing a model makes nothing faster."""
    strong = machine("strong", memory_bytes=16 << 30)
    weak = [machine(name, memory_bytes=3 << 30) for name in "abc"]
    team = split_model([*weak, strong], MODEL, LAYERS)
    assert ["strong"] == [part.machine for part in team.parts]
    assert 2 == len(split_model([*weak, strong], MODEL, LAYERS, over=2).parts)


def test_weak_machines_bear_it_together() -> None:
    """The sentence says who holds how much."""
    team = split_model([machine(name, memory_bytes=3 << 30) for name in "abcd"], MODEL, LAYERS)
    assert ["a", "b"] == [part.machine for part in team.parts]
    assert "is divided: a 18 layers, b 18 layers." in team.sentence


def test_what_is_too_large_for_all_is_refused() -> None:
    """With both figures."""
    with pytest.raises(
        InvalidRequest, match=r"needs 4.0 GB of memory, and the machines have 1.5 GB"
    ):
        split_model([machine("a", memory_bytes=2 << 30)], MODEL, LAYERS)
    with pytest.raises(InvalidRequest, match="the cluster has 1"):
        split_model([machine("a", memory_bytes=64 << 30)], MODEL, LAYERS, over=2)


def test_what_stops_without_a_machine_must_move() -> None:
    """A model that it serves alone, and one that it has layers of."""
    served = {"expert-small": {"a", "b"}, "expert-good": {"c"}, "expert-large-shared": {"b", "d"}}
    assert ["b", "c", "d"] == [name for name in "abcde" if depends_on(served, name)]


def test_a_busy_machine_holds_less() -> None:
    """What other jobs have of its memory is no room for layers."""
    fleet = [machine(name, memory_bytes=4 << 30) for name in "ab"]
    team = split_model(fleet, MODEL, LAYERS, taken={"a": 1500 << 20})
    assert [("b", 23), ("a", 13)] == [(part.machine, part.layers) for part in team.parts]
    with pytest.raises(InvalidRequest, match="and the machines have"):
        split_model(fleet, MODEL, LAYERS, taken={"a": 3 << 30})


def test_the_largest_worker_gets_the_output_layer_and_memory_for_it() -> None:
    """llama.cpp gives it to the last machine."""
    sizes = {"a": 4 << 30, "b": 3 << 30, "c": 2 << 30}
    fleet, output = [machine(name, memory_bytes=size) for name, size in sizes.items()], 320 << 20
    first, middle, last = split_model(fleet, MODEL, LAYERS, output=output, over=3).parts
    assert ("a", "c", "b") == (first.machine, middle.machine, last.machine)
    layer = (MODEL.memory - output) / LAYERS
    beside = [part.memory - part.layers * layer for part in (first, middle, last)]
    assert pytest.approx([beside[0], beside[0], beside[0] + output], abs=1) == beside


@given(
    st.lists(st.integers(1 << 30, 12 << 30), min_size=1, max_size=12),
    st.integers(0, 2 << 30),
    st.integers(0, 1 << 30),
)
def test_every_layer_has_a_place_and_no_machine_too_many(
    sizes: list[int], taken: int, output: int
) -> None:
    """Whatever the machines are, if they can bear it."""
    machines = [machine(f"m{number}", memory_bytes=size) for number, size in enumerate(sizes)]
    try:
        team = split_model(machines, MODEL, LAYERS, output=output, taken={"m0": taken})
    except InvalidRequest:
        return
    known = {each.name: each for each in machines}
    assert LAYERS == sum(part.layers for part in team.parts)
    assert all(part.layers > 0 for part in team.parts)
    for part in team.parts:
        assert part.memory <= free_memory(known[part.machine]) - taken * (part.machine == "m0")
