"""The owner's choice of a model for one machine: whether it fits, and that it holds."""

import json
import logging
from collections import Counter
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest

from agent_app.web.api.experts import machine_model
from clients.cluster.model_jobs import ModelJob
from fleet.cluster import credentials
from fleet.home.settings import Settings
from fleet.machines.hardware import Hardware
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from fleet.models import choices as model_choices
from fleet.models.choices import ModelChoice, order_path
from fleet.models.engines import Supply
from fleet.models.fit import misfit
from fleet.models.listing import listed_models
from fleet.models.placement import Place, chosen_place
from flows.runtime.runs import Run
from flows.steps.models import choice as expert_choice
from flows.steps.models import plan as expert_plan
from flows.steps.models.choice import change_of
from flows.steps.models.jobs import Plan
from flows.steps.models.plan import Wish, available
from standalone.base.errors import InvalidRequest, MusterError, StorageFailed
from tasks.models.model_files import find_model, read_catalogue
from tasks.models.own_models import known_models

MODELS = read_catalogue().models
TINY, SMALL, HUGE = map(find_model, ("smollm2-135m", "qwen3-1.7b", "qwen3-30b-a3b-2507"))
LOG = logging.getLogger("test")


def machine(name: str = "a", **hardware: Any) -> Machine:
    usual = {"memory_bytes": 8 << 30, "cores": 4, "x86_64_level": 3}
    empty = dict.fromkeys(("reason", "address", "mac", "boot_id", "ssh_host_keys", "ready_at"))
    times = dict.fromkeys(("created_at", "updated_at"), datetime(2026, 1, 1, tzinfo=UTC))
    own = {"id": f"id-{name}", "name": name, "state": MachineState.READY}
    return Machine.model_validate(own | empty | times | {"hardware": Hardware(**usual | hardware)})


def job(model: str, machines: str, suffix: str = "", **more: str) -> ModelJob:
    sets = {key: frozenset(names) for key, names in {"machines": machines, **more}.items()}
    return ModelJob(name=f"expert-{model}{suffix}", model=model, **sets)


@pytest.fixture
def run(tmp_path: Path) -> Run:
    settings = Settings(home=tmp_path, cache_dir=tmp_path, offline=True)
    credentials.folder_of(settings).mkdir()
    return cast("Run", SimpleNamespace(settings=settings))


@pytest.mark.parametrize(
    ("hardware", "taken", "expected"),
    [
        ({}, 0, None),
        ({}, 6 << 30, "memory"),
        ({"memory_bytes": None}, 0, "unknown"),
        ({"disks": [{"name": "sda", "size_bytes": 3 * 10**9}]}, 0, "disk"),
        ({"nics": [{"name": "eth0", "speed_mbit": 10}]}, 0, "network"),
    ],
)
def test_why_a_model_does_not_fit(hardware: dict[str, Any], taken: int, expected: str) -> None:
    found = misfit(machine(**hardware), SMALL, taken, has_engine=True)
    assert expected == (found and found.kind)


def test_the_page_lists_the_models_that_the_flows_know(run: Run) -> None:
    own = TINY.model_dump(mode="json", exclude_defaults=True) | {"name": "mine"}
    (run.settings.home / "models.yaml").write_text(json.dumps({"models": [own]}))
    listed, known = listed_models(run.settings.home), known_models(run.settings)
    assert "mine" in {each.name for each in listed}
    assert {(m.name, m.bytes, m.memory, m.tools) for m in known} == {
        (m.name, m.bytes, m.memory, m.tools) for m in listed
    }


def test_a_choice_that_does_not_fit_gets_no_other_model() -> None:
    found = chosen_place(machine(), HUGE, 0, Supply())
    assert (None, True) == (found.model, "GB of memory" in found.why)
    assert HUGE == chosen_place(machine(), HUGE, 0, Supply(), is_running=True).model


def test_a_choice_that_cannot_be_downloaded_is_not_replaced(run: Run) -> None:
    plan = Plan(places=(chosen_place(machine(), SMALL, 0, Supply()),))
    with pytest.raises(MusterError, match="offline"):
        available(run, [machine()], Counter(), plan, LOG)


def test_a_placement_keeps_choices_and_stops(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(expert_plan, "ask_nomad", lambda *_: [])
    monkeypatch.setattr(expert_plan, "read_supply", Supply)
    choices = ModelChoice(model=TINY.name), ModelChoice(is_stopped=True), ModelChoice()
    for name, choice in zip("abc", choices, strict=True):
        model_choices.record(run.settings, f"id-{name}", choice)
    fleet, planned = [machine(name) for name in "abc"], expert_plan.propose
    a, b, c = planned(run, fleet, Counter(), Wish(), LOG).places
    assert (TINY, None, "qwen3-4b-2507") == (a.model, b.model, c.model.name)
    assert "you stopped it" in b.why
    with pytest.raises(InvalidRequest, match="No machine is left"):
        planned(run, fleet[:2], Counter(), Wish(model=SMALL.name), LOG)


def test_unreadable_choices_are_not_taken_for_none(run: Run) -> None:
    (credentials.folder_of(run.settings) / "model-choices.json").write_text("{")
    with pytest.raises(StorageFailed):
        model_choices.read(run.settings)


def test_a_change_touches_only_the_jobs_of_its_machine() -> None:
    jobs = [job(TINY.name, "abx"), job(SMALL.name, "c"), job(HUGE.name, "d")]
    change = change_of(chosen_place(machine(), SMALL, 0, Supply()), jobs, set("abcd"), MODELS)
    assert [("a", SMALL), ("b", TINY), ("c", SMALL)] == [
        (each.machine, each.model) for each in change.plan.places
    ]
    assert (("x",), (f"expert-{HUGE.name}",)) == (change.dropped, change.untouched)
    assert f"a stops serving {TINY.name}." in change.sentences


def test_a_machine_whose_model_is_stopped_leaves_the_pool() -> None:
    stopped = Place(machine="a", level="other", model=None, why="")
    jobs = [job(HUGE.name, "ab", "-shared"), job(TINY.name, "ab")]
    change = change_of(stopped, jobs, set("ab"), MODELS)
    assert ((jobs[0].name,), (), TINY.name) == (change.pools, change.untouched, change.before)
    assert change.sentences[-1].startswith(f"a leaves the pooled model {HUGE.name}, which stops.")
    assert change.sentences[-1].endswith(f"{TINY.name} answers meanwhile.")


@pytest.mark.parametrize(
    ("choice", "placed", "expected"),
    [
        (ModelChoice(model=TINY.name), {}, True),
        (ModelChoice(model=TINY.name), {"a": {}}, False),  # its job was stopped on the jobs' page
        (ModelChoice(model=TINY.name, is_stopped=True), {}, False),
        (ModelChoice(), {}, False),  # nobody has approved what Muster would choose now
    ],
)
def test_the_hourly_check_starts_only_a_choice_that_was_left_out(
    run: Run, monkeypatch: pytest.MonkeyPatch, choice: ModelChoice, placed: Any, expected: bool
) -> None:
    started: list[ModelChoice] = []
    monkeypatch.setattr(expert_choice, "follow_choice", lambda *given: started.append(given[2]))
    model_choices.record(run.settings, "id-a", choice)
    order_path(run.settings).write_text(json.dumps({"machines": placed}))
    expert_choice.resume_choice(run, machine(), LOG)
    assert [choice] * expected == started


@pytest.mark.parametrize(
    ("jobs", "choice", "expected"),
    [
        ([job("m", "a", placed="a", up="a")], ModelChoice(), ("serving", "m")),
        ([job("m", "a", placed="a")], ModelChoice(), ("starting", "m")),
        ([job("m", "ab", placed="b", up="b")], ModelChoice(), ("down", "m")),
        ([], ModelChoice(model="m"), ("down", "m")),
        ([], ModelChoice(model="m", is_stopped=True), ("stopped", "m")),
        ([job("m", "b")], ModelChoice(), ("none", None)),
    ],
)
def test_the_state_of_a_machines_model(
    jobs: list[ModelJob], choice: ModelChoice, expected: tuple[str, str | None]
) -> None:
    found = machine_model(machine(), jobs, choice, [])
    assert expected == (found.state, found.model)
