"""Which machine of a cluster serves which model."""

import logging
import os
from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agent_app.routing.rules import load_rules
from fleet.home.settings import Settings
from fleet.machines.hardware import Hardware
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from fleet.models.description import Model
from fleet.models.fit import taken_by_others
from fleet.models.placement import (
    HARD,
    Place,
    domains_of,
    place,
    without,
)
from flows.runtime.runs import Run
from flows.steps.models import engines
from flows.steps.models.jobs import Plan
from flows.steps.models.plan import available, downloads, fetched
from standalone.base.errors import SetupFailed
from tasks.models import model_files
from tasks.models.llama_cpp import llama_engine
from tasks.models.model_files import find_model, read_catalogue

MODELS = read_catalogue().models
SMALL = find_model(read_catalogue().stand_in)
NOW = datetime(2026, 1, 1, tzinfo=UTC)


def name_of(place: Place) -> str:
    assert place.model is not None
    return place.model.name


def machine(name: str, **hardware: Any) -> Machine:
    return Machine(
        id=name,
        name=name,
        state=MachineState.READY,
        reason=None,
        address=None,
        mac=None,
        boot_id=None,
        ssh_host_keys=None,
        hardware=Hardware.model_validate(hardware) if hardware else None,
        created_at=NOW,
        updated_at=NOW,
        ready_at=NOW,
    )


def test_each_machine_gets_what_it_can_bear() -> None:
    """A weak one gets the small model, one with hardly any memory none; each says why."""
    fleet = [
        machine("new", memory_bytes=8 << 30, cores=4, x86_64_level=3),
        machine("old", memory_bytes=2 << 30, cores=2, x86_64_level=1),
        machine("tiny", memory_bytes=512 << 20, cores=1, x86_64_level=1),
        machine("strange"),
    ]
    new, old, tiny, strange = place(fleet, MODELS, SMALL)
    assert new.model is not None
    assert new.model.tools
    assert ("x86-64", SMALL) == (old.level, old.model)
    assert (None, None) == (tiny.model, strange.model)
    assert "tiny: no model of its own, because it has only 512 MB of memory." == tiny.sentence
    assert "its memory is not known" in strange.sentence


def test_the_next_best_takes_over_what_cannot_be_fetched() -> None:
    """Only there, and the sentence says so."""
    fleet = [
        machine("a", memory_bytes=8 << 30, cores=4, x86_64_level=3),
        machine("b", memory_bytes=2 << 30, cores=2, x86_64_level=1),
    ]
    places = place(fleet, MODELS, SMALL)
    lost = places[0].model
    assert lost is not None
    others = place(fleet, [each for each in MODELS if each != lost], SMALL)
    changed, same = without(places, lost, others, "it answered 403.")
    assert changed.model is not None
    assert changed.model.tools
    assert lost != changed.model
    assert changed.why.endswith(f"{lost.title} cannot be fetched: it answered 403.")
    assert places[1] == same


def test_a_strong_machine_answers_better_than_an_old_one() -> None:
    """Where memory or network are slow or the disk is small, it gets a smaller model."""
    strong = {"memory_bytes": 32 << 30, "cores": 8, "x86_64_level": 3}
    disk = {"disks": [{"name": "sda", "size_bytes": 32 * 10**9}]}
    card = {"nics": [{"name": "eth0", "speed_mbit": 100}]}
    old, new, slow, full, far = place(
        [
            machine("old", memory_bytes=8 << 30, cores=4, x86_64_level=2),
            machine("new", **strong),
            machine("slow", **strong, memory_bandwidth=2 * 10**9),
            machine("full", **strong, **disk),
            machine("far", **strong, **card),
        ],
        MODELS,
        SMALL,
    )
    assert "qwen3-30b-a3b-2507" == name_of(new)
    assert ["smollm3-3b", "smollm3-3b"] == [name_of(each) for each in (old, slow)]
    assert ["qwen3-4b-2507", "qwen3-4b-2507"] == [name_of(each) for each in (full, far)]


def test_one_of_several_slow_machines_answers_easy_questions() -> None:
    """The best model keeps its place and gets the hard questions."""
    fleet = [machine(n, memory_bytes=8 << 30, cores=4, x86_64_level=3) for n in ("a", "b")]
    places = place(fleet, MODELS, SMALL)
    assert ["qwen3-4b-2507", "smollm3-3b"] == sorted(name_of(each) for each in places)
    served = [each.model for each in places if each.model]
    quick, good = sorted(served, key=lambda model: model.answers or 0)
    assert ("general",) == domains_of(quick, served)
    assert ("general", *HARD) == domains_of(good, served)
    assert ("general",) == domains_of(quick, [quick])


def test_the_laboratorys_machines_share_the_memory_of_their_host() -> None:
    """Each reports all of it. A PC of the laboratory, and one elsewhere, has its own."""
    total = 32 << 30
    strong = {"memory_bytes": total, "cores": 8, "x86_64_level": 3}
    fleet = [
        machine(name, **{**strong, "memory_bytes": size}).model_copy(update={"address": address})
        for name, size, address in (
            ("a", total, "10.213.0.2"),
            ("b", total, "10.213.0.3"),
            ("c", total, "10.213.0.4"),
            ("pc", 2 << 30, "10.213.0.5"),
            ("far", total, "192.168.1.2"),
        )
    ]
    taken = taken_by_others(fleet, "10.213.0.0/24", total)
    assert {"a", "b", "c"} == taken.keys()
    places = place(fleet, MODELS, SMALL, taken)
    assert sum(each.model.memory for each in places[:3] if each.model) < total
    assert all(each.model and each.model.tools for each in places[:3])
    assert "qwen3-30b-a3b-2507" == name_of(places[4])


def test_hard_questions_have_rules() -> None:
    """Otherwise no question would be of such a domain."""
    assert set(HARD) <= {rule.domain for rule in load_rules()}


PCS = st.fixed_dictionaries(
    {
        "memory_bytes": st.integers(0, 64 << 30),
        "cores": st.integers(1, 32),
        "x86_64_level": st.integers(1, 4),
        "memory_bandwidth": st.none() | st.integers(10**9, 10**11),
    }
)


@given(st.lists(PCS, min_size=1, max_size=6), PCS)
def test_another_machine_makes_no_plan_worse(
    pcs: list[dict[str, int]], more: dict[str, int]
) -> None:
    """Neither its best answers nor whether easy questions are answered soon."""

    def worth(some: Sequence[Mapping[str, int]]) -> tuple[float, bool]:
        fleet = [machine(f"m{number}", **each) for number, each in enumerate(some)]
        places = [each for each in place(fleet, MODELS, SMALL) if each.model and each.model.tools]
        best = max((each.model.quality[0] for each in places if each.model), default=0)
        return best, any(each.seconds <= 10 for each in places)

    before, after = worth(pcs), worth([*pcs, more])
    assert before[0] <= after[0]
    assert before[1] <= after[1]


@given(st.integers(0, 64 << 30), st.integers(1, 64), st.integers(1, 4))
def test_no_machine_is_asked_for_more_memory_than_it_has(
    memory: int, cores: int, level: int
) -> None:
    """Whatever it is."""
    given = machine("a", memory_bytes=memory, cores=cores, x86_64_level=level)
    (found,) = place([given], MODELS, SMALL)
    assert found.model is None or found.model.memory < memory


def test_a_plan_says_what_must_be_fetched(tmp_path: Path) -> None:
    """19 GB are much for some connections."""
    settings = Settings(cache_dir=tmp_path)
    model = find_model("qwen3-30b-a3b-2507")
    expected = "Qwen3 30B A3B Instruct 2507 must be fetched first: 18.6 GB."
    assert [expected] == downloads(settings, [model])
    path = model_files.model_path(settings, model)
    path.parent.mkdir()
    path.touch()
    os.truncate(path, model.bytes)
    assert [] == downloads(settings, [model])


def test_models_are_fetched_until_all_are_there(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """What takes over for a model that cannot be fetched is fetched too."""
    asked: list[str] = []

    def fetch(_: Settings, model: Model, __: object) -> None:
        asked.append(model.name)
        if "2507" in model.name:
            raise SetupFailed("it answered 403.")

    monkeypatch.setattr(model_files, "fetch", fetch)
    fleet = [machine("a", memory_bytes=32 << 30, cores=8, x86_64_level=3)]
    run = cast("Run", SimpleNamespace(settings=Settings(home=tmp_path)))
    plan = Plan(places=tuple(place(fleet, MODELS, SMALL)))
    (found,) = fetched(run, fleet, Counter(), plan, logging.getLogger("test")).places
    large = [f"qwen3-30b-a3b-2507{file}" for file in ("", "-q3", "-q2")]
    assert [*large, "qwen3-4b-2507", "gemma-4-e4b-it"] == asked
    assert "gemma-4-e4b-it" == name_of(found)
    with pytest.raises(SetupFailed, match="403"):
        fetched(run, fleet, Counter(), plan, logging.getLogger("test"), approved=True)


def test_the_preview_names_the_model_that_can_be_had(tmp_path: Path) -> None:
    """So that the owner approves what will run; the reason is the download, not the memory."""
    fleet = [machine("a", memory_bytes=8 << 30, cores=4, x86_64_level=3)]
    settings = Settings(home=tmp_path, cache_dir=tmp_path, offline=True)
    run = cast("Run", SimpleNamespace(settings=settings))
    plan = Plan(places=tuple(place(fleet, MODELS, SMALL)))
    (found,) = available(run, fleet, Counter(), plan, logging.getLogger("test")).places
    assert SMALL == found.model
    assert "`offline` forbids" in found.why
    assert "memory" not in found.why


def test_only_machines_with_a_graphics_card_get_the_engine_for_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    """Where that one cannot be built, all do as if there were no card, and the log says so."""
    card = {"pci_id": "10de:1eb8"}
    fleet = [
        machine("a", memory_bytes=8 << 30, cores=4, x86_64_level=3, gpus=(card,)),
        machine("b", memory_bytes=8 << 30, cores=4, x86_64_level=3),
    ]
    run = cast("Run", SimpleNamespace(settings=Settings(home=tmp_path)))
    places, log = place(fleet, MODELS, SMALL), logging.getLogger("test")

    def broken(*_: object) -> Path:
        raise SetupFailed("llama.cpp could not be built")

    def given(possible: bool, build: Any = lambda _, __, target: Path(target)) -> object:
        monkeypatch.setattr(engines, "can_build_for_cards", lambda: possible)
        monkeypatch.setattr(engines, "build_engine", build)
        found = engines.engines_for(run, fleet, places, log, print, share=False)
        assert {name for name, own in found.own.items() if own == Path("graphics")} == found.cards
        return found.own

    monkeypatch.setattr(llama_engine, "for_others", lambda _, level, *__: Path(level))
    assert {"a": Path("graphics"), "b": Path("x86-64-v3")} == given(possible=True)
    processors = {"a": Path("x86-64-v3"), "b": Path("x86-64-v3")}
    assert processors == given(possible=False)
    assert "The graphics cards of a are not used." in caplog.text
    assert processors == given(possible=True, build=broken)
    assert "could not be built" in caplog.text
