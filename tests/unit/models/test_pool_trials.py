"""The records of a pool's trial, and how the API and `model list` show them."""

import json

from agent_app.llm.experts import Expert
from agent_app.routing.adoption import adopted
from cli.commands import model as commands
from clients.cluster.model_jobs import ModelJob
from clients.cluster.served_models import served
from fleet.home.settings import Settings
from fleet.models import choices, trials
from fleet.models.listing import listed_models, quality_ranks
from fleet.models.splitting import Part
from fleet.models.trials import Trial
from flows.steps.models.trial import before_start, candidate, known_verdict
from tasks.models.model_files import find_model, read_catalogue
from tests.support.cluster import ready_machine

MODEL = find_model("smollm3-3b")
JOB = "expert-smollm3-3b-shared"


def pool(names: str, **changes: object) -> Trial:
    parts = [Part(machine=name, address="", layers=36 // len(names), memory=9) for name in names]
    machines = [ready_machine(name, "192.0.2.1", ()) for name in names]
    return candidate(MODEL, JOB, names, machines, parts).trial.model_copy(update=changes)


PASSED = pool("abc", verdict="passed", reading=19.1, writing=5.4, right=2, asked=2)


def test_a_pool_is_tried_once_and_only_timed_when_it_is_split_anew() -> None:
    assert before_start(pool("abc"), [PASSED], None) is None
    anew = before_start(pool("ad"), [PASSED], None)
    assert anew
    assert not anew.is_adopted
    assert "passed" == known_verdict(MODEL.sha256, [PASSED], {})["verdict"]
    assert {} == known_verdict(MODEL.sha256, [PASSED, pool("ad", verdict="failed")], {})


def test_the_api_and_the_agent_know_a_pools_parts(tmp_path) -> None:
    job = ModelJob(name=JOB, model=MODEL.name, machines=frozenset("abc"), up=frozenset("ab"))
    (row,) = served([job], [PASSED], listed_models(tmp_path))
    parts = [(p.machine, p.first_layer, p.last_layer, p.is_up) for p in row.parts]
    assert [("a", 1, 12, True), ("b", 13, 24, True), ("c", 25, 36, False)] == parts
    assert ("a", False, True) == (row.machine, row.is_up, row.is_adopted)
    (unrecorded,) = served([job], [], [])
    assert (True, 3) == (unrecorded.is_adopted, len(unrecorded.parts))
    expert = Expert(name=JOB, job=JOB, machine="a", base_url="http://127.0.0.1:1/v1")
    assert [("a", "b", "c")] == [each.parts for each in adopted([expert], [PASSED], {})]
    assert () == adopted([expert], [PASSED, pool("ad")], {})


def test_the_agent_ranks_models_as_the_planner_does(tmp_path) -> None:
    ranks, models = quality_ranks(listed_models(tmp_path)), read_catalogue().models
    assert sorted(models, key=lambda m: m.quality) == sorted(models, key=lambda m: ranks[m.name])


def test_a_failed_first_placement_keeps_only_the_machines_whose_model_passed(tmp_path) -> None:
    settings = Settings(home=tmp_path)
    (tmp_path / "cluster").mkdir()
    placed = {"wish": {"model": MODEL.name}, "machines": {"a": {}, "b": {}}}
    for kept, left in (("a", {"wish": {}, "machines": {"a": {}}}), ("", {})):
        choices.order_path(settings).write_text(json.dumps(placed))
        choices.put_back(settings, {}, {}, set(kept))
        assert left == choices.last_order(settings)


def test_model_list_shows_the_measurements(tmp_path, monkeypatch, capsys) -> None:
    settings = Settings(home=tmp_path)
    (tmp_path / "cluster").mkdir()
    trials.record(settings, PASSED, pool("de", verdict="broken", reason="it is not running"))
    monkeypatch.setattr(commands, "settings", lambda: settings)
    commands.list_models()
    text = " ".join(capsys.readouterr().out.split())
    assert "smollm3-3b a + b + c 19.1 5.4 passed" in text
    assert "smollm3-3b on d, e is not adopted: it is not running." in text
    commands.list_models(as_json=True)
    rows = {each["name"]: each for each in json.loads(capsys.readouterr().out)["models"]}
    assert [5.4, None] == [each["writing"] for each in rows[MODEL.name]["trials"]]
