"""The pool that a placement offers by default."""

import logging
from collections import Counter
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest
from hypothesis import given
from hypothesis import strategies as st
from typer.testing import CliRunner

from catalogue.operation import Operation
from catalogue.requests import examine, flow_parameters
from cli.main import app
from clients.cluster.job_queries import beyond_reserved
from fleet.cluster import credentials
from fleet.cluster.jobs.details import Usage
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.models import toolchain, trials
from fleet.models.description import Model
from fleet.models.engines import Supply
from fleet.models.fit import free_memory, memory_limit
from fleet.models.placement import domains_of
from fleet.models.pooling import Pool, Site, arrange, reserved_by
from fleet.models.splitting import split_model
from fleet.models.trials import Share, Trial, Verdict
from flows.runtime.runs import Run
from flows.steps.models import better_model
from flows.steps.models import plan as expert_plan
from flows.steps.models.plan import Proposal, Wish, available, propose, remember_answer
from standalone.base.errors import SetupFailed
from tasks.models import model_files, own_models
from tasks.models.gguf_header import Header
from tasks.models.llama_cpp import build_cache
from tasks.models.model_files import find_model
from tests.unit.models.test_model_placement import MODELS, PCS, SMALL, machine

LOG = logging.getLogger("test")
LARGE, SMOL = find_model("qwen3-30b-a3b-2507-q3"), find_model("smollm3-3b")
ASKED = Wish(asks=True)


def pcs(count: int, gigabytes: float = 7.7, **more: Any) -> list[Machine]:
    hardware = {"memory_bytes": int(gigabytes * 2**30), "cores": 4, "x86_64_level": 3} | more
    return [machine(f"pc-{number + 1}", **hardware) for number in range(count)]


def pool_of(site: Site) -> Pool:
    _, pool = arrange(site, MODELS, SMALL)
    assert pool is not None
    return pool


def holders(pool: Pool) -> list[str]:
    return sorted(part.machine for part in pool.team.parts)


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Run:
    """A home with a compiler and no build, whose hub has only SmolLM."""

    def locate(_: Settings, url: str, __: str) -> None:
        if "SmolLM" not in url:
            raise SetupFailed("it answered 403.")

    monkeypatch.setattr(model_files, "locate", locate)
    monkeypatch.setattr(expert_plan, "read_supply", Supply)
    monkeypatch.setattr(build_cache, "find_build", lambda *_: None)
    monkeypatch.setattr(toolchain, "find_toolchain", object)
    settings = Settings(home=tmp_path, cache_dir=tmp_path / "cache", local_expert=False)
    credentials.folder_of(settings).mkdir(parents=True, exist_ok=True)
    return cast("Run", SimpleNamespace(settings=settings))


def planned(run: Run, fleet: list[Machine], wish: Wish = ASKED) -> Proposal:
    return propose(run, fleet, Counter(), wish, LOG)


def tried(run: Run, model: Model, verdict: Verdict, **speeds: Any) -> None:
    parts = tuple(Share(machine=n, first_layer=1, last_layer=1, memory=1) for n in ("pc-1", "pc-2"))
    known = {"job": model.name, "model": model.name, "sha256": model.sha256, "machine": "pc-1"}
    trial = Trial(**known, parts=parts, verdict=verdict, at=datetime.now(UTC), **speeds)
    trials.record(run.settings, trial)


def test_the_plan_says_what_the_pool_gives_and_costs(run: Run) -> None:
    plan = planned(run, pcs(3))
    assert [SMOL, LARGE] == plan.models
    said = "\n".join(plan.sentences)
    assert "not quicker ones: about 5 s for a short answer, and 10 s for an action (estim" in said
    assert "min to compile llama.cpp once" in said
    assert "pc-1 and pc-2 must stay on" in said
    assert plan.offer is not None
    assert (LARGE.bytes, SMOL.title) == (plan.offer.download_bytes, plan.offer.quick)


def test_a_refused_pool_falls_back_to_the_next_best(run: Run) -> None:
    fleet = pcs(3, 3)
    plan = available(run, fleet, Counter(), planned(run, fleet), LOG)
    assert plan.team is not None
    assert (SMOL, 2) == (plan.team.model, len(plan.team.parts))
    assert "Qwen3 4B Instruct 2507 cannot be fetched: it answered 403." in plan.sentences
    assert all(each.weights for each in plan.models)


def test_a_model_that_fits_one_pc_is_split_only_on_request(
    run: Run, monkeypatch: pytest.MonkeyPatch
) -> None:
    fleet, header = pcs(3), Header(name="", licence="", quant="", layers=36, context=1, cache=1)
    monkeypatch.setattr(own_models, "header_of", lambda *_: header)
    named = planned(run, fleet, Wish(model=SMOL.name, over=3, asks=True))
    assert "pc-1, pc-3 and pc-2 must stay on" in " ".join(named.sentences)
    plan = available(run, fleet, Counter(), planned(run, fleet), LOG)
    assert (None, [SMOL]) == (plan.team, plan.models)
    assert ["pc-1"] == holders(pool_of(Site(pcs(2, 15.4))))


@pytest.mark.parametrize(("gigabytes", "is_named"), [(15.4, True), (7.7, False)])
def test_a_single_pc_is_told_of_a_model_that_would_fill_it(
    run: Run, gigabytes: float, is_named: bool
) -> None:
    plan = planned(run, pcs(1, gigabytes))
    assert LARGE not in plan.models
    assert is_named == plan.sentences[-1].endswith(f"muster model place --model {LARGE.name}")


def test_the_page_offers_no_pool_that_was_named(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    shown, plan = list[str](), planned(run, pcs(3))
    monkeypatch.setattr(expert_plan, "create_markdown_artifact", lambda t, key: shown.append(t))
    for wish in (ASKED, Wish(model=LARGE.name)):
        expert_plan.publish_offer(plan.model_copy(update={"wish": wish}))
    assert [True, False] == [LARGE.name in each for each in shown]


def test_a_refusal_is_remembered_until_it_is_withdrawn(run: Run) -> None:
    remember_answer(run.settings, planned(run, pcs(3), Wish(asks=True, pool=False)))
    declined = planned(run, pcs(3))
    assert declined.team is None
    assert "muster model place --pool" in declined.sentences[-1]
    remember_answer(run.settings, planned(run, pcs(3), Wish(asks=True, pool=True)))
    assert planned(run, pcs(3)).team is not None


def test_an_automatic_placement_starts_nothing_unapproved(run: Run) -> None:
    assert planned(run, pcs(3), Wish()).team is None
    remember_answer(run.settings, planned(run, pcs(3)))
    assert planned(run, pcs(3), Wish()).team is None, "its file is not downloaded"
    assert [LARGE] == planned(run, pcs(3), Wish(only=frozenset({LARGE.name}))).models
    assert {"model": "", "over": None} == ASKED.model_dump()


def test_measurements_replace_estimates(run: Run) -> None:
    tried(run, LARGE, "passed", reading=10, writing=4)
    offer = planned(run, pcs(3)).offer
    assert offer is not None
    assert (LARGE.name, 30, True) == (offer.model, offer.action_seconds, offer.is_measured)


def test_a_model_that_failed_its_trial_is_not_offered_again(run: Run) -> None:
    tried(run, LARGE, "failed")
    plan = planned(run, pcs(3))
    assert LARGE not in plan.models
    assert f"muster model place --model {LARGE.name}" in plan.sentences[-1]


def test_without_a_compiler_nothing_is_split(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(toolchain, "find_toolchain", lambda: None)
    plan = planned(run, pcs(3))
    assert plan.team is None
    assert "apt-get install" in plan.sentences[-1]


def test_a_better_model_is_announced_once(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """The hub refuses the 4B that three PCs could hold, and the owner knows of SmolLM3 by then."""
    fleet, noted, sent, shown = list[Machine](), list[str](), list[str](), list[Proposal]()

    async def notify(_: Run, __: str, text: str) -> None:
        sent.append(text)

    records = SimpleNamespace(fleet=lambda: fleet, note_fleet=lambda _, t, __: noted.append(t))
    settings = run.settings.model_copy(update={"local_expert": True, "offline": False})
    run = cast("Run", SimpleNamespace(settings=settings, records=records))
    monkeypatch.setattr(better_model.servers, "members", list)
    monkeypatch.setattr(better_model, "at_work", lambda _, members: members)
    monkeypatch.setattr(better_model, "ask_nomad", lambda *_: [])
    monkeypatch.setattr(better_model, "_notify", notify)
    monkeypatch.setattr(expert_plan, "local_model", lambda _: SMALL)
    monkeypatch.setattr(expert_plan, "memory_taken", lambda *_: Counter())
    monkeypatch.setattr(expert_plan, "publish_offer", shown.append)
    counts = []
    for count in (1, 2, 2, 3):
        fleet[:] = pcs(count, 3)
        better_model.offer_better_model(run, LOG)
        counts.append(len(sent))
    assert ([0, 1, 1, 1], noted) == (counts, sent)
    assert sent[0].startswith("pc-1, pc-2 together can run a better language model: SmolLM3 3B.")
    assert [SMOL.name] == [each.offer and each.offer.model for each in shown]


def test_a_slow_link_costs_time_or_the_large_model() -> None:
    def site(mbit: int, gigabytes: float) -> Site:
        return Site(pcs(2, gigabytes, nics=[{"name": "eth0", "speed_mbit": mbit}]))

    fast, slow = (each.speed(pool_of(each).team) for each in (site(1000, 3.8), site(100, 3.8)))
    assert slow.writing < 0.8 * fast.writing
    assert arrange(site(100, 7.7), MODELS, SMALL)[1] is None


def test_a_slow_pc_is_left_out_although_it_has_most_memory() -> None:
    old = machine("old", memory_bytes=8 << 30, cores=2, x86_64_level=1)
    assert ["pc-1", "pc-2"] == holders(pool_of(Site([old, *pcs(2)])))


def test_applications_count_with_what_they_use() -> None:
    def container(megabytes: int) -> Usage:
        fixed = {"machine": "pc-1", "allocation": "a", "task": "t", "cpu_reserved_mhz": 0}
        sizes = {"memory_bytes": megabytes << 20, "memory_reserved_bytes": 512 << 20}
        return Usage.model_validate(fixed | sizes | {"cpu_mhz": None})

    assert {} == beyond_reserved([container(200), container(200)])
    taken = beyond_reserved([container(2000), container(500)])
    assert {"pc-1": 2048 << 20} == taken
    assert ["pc-2", "pc-3"] == holders(pool_of(Site(pcs(3), taken)))


def test_a_control_node_keeps_its_own_model() -> None:
    pool = pool_of(Site(pcs(3), own={"pc-1": SMOL}))
    assert pool.quick is not None
    assert (["pc-2", "pc-3"], "pc-1") == (holders(pool), pool.quick.machine)
    assert arrange(Site(pcs(2), own={"pc-1": SMOL}), MODELS, SMALL)[1] is None


def test_a_spare_pc_serves_the_coder() -> None:
    """Only a smaller general model gives up questions about code."""
    coder, general = find_model("qwen2.5-coder-7b"), find_model("qwen3-4b-2507")
    counts = [
        [p.model for p in arrange(Site(pcs(n)), MODELS, SMALL)[0]].count(coder) for n in (3, 4, 6)
    ]
    assert [0, 1, 1] == counts
    assert ("coder",) == domains_of(coder, [coder, general])
    assert "coder" not in domains_of(general, [coder, general])
    assert "coder" in domains_of(LARGE, [coder, LARGE])


@pytest.mark.parametrize(("is_tied", "copies"), [(True, 1), (False, 0)])
def test_the_first_machine_holds_the_embedding_table(is_tied: bool, copies: int) -> None:
    """A table that is also the output layer is held twice."""
    size = 300 << 20
    plain = split_model(pcs(2), SMOL, 36, output=size, over=2).parts
    parts = split_model(
        pcs(2), SMOL, 36, output=size, embedding=size, is_tied=is_tied, over=2
    ).parts
    more = sum(part.memory for part in parts) - sum(part.memory for part in plain)
    assert pytest.approx(copies * size, abs=4) == more
    assert pytest.approx(parts[0].memory, abs=1) == parts[1].memory


@given(st.lists(PCS, min_size=2, max_size=6), st.integers(2, 12))
def test_the_jobs_of_any_plan_fit(kinds: list[dict[str, int]], divisor: int) -> None:
    fleet = [
        machine(f"m{number}", **each | {"memory_bytes": each["memory_bytes"] // divisor})
        for number, each in enumerate(kinds)
    ]
    places, pool = arrange(Site(fleet), MODELS, SMALL)
    shared = reserved_by(pool.team) if pool and len(pool.team.parts) > 1 else Counter[str]()
    for each, own in zip(fleet, places, strict=True):
        alone = memory_limit(own.model.memory) if own.model and own.model != SMALL else 0
        assert alone + shared[each.name] <= free_memory(each)


@pytest.mark.parametrize(
    ("flags", "pool"), [([], None), (["--pool"], True), (["--no-pool"], False)]
)
def test_the_commands_answer_reaches_the_flow(
    run: Run, monkeypatch: pytest.MonkeyPatch, flags: list[str], pool: bool | None
) -> None:
    member, sent = pcs(1)[0].model_copy(update={"labels": {"cluster": "server"}}), list[Any]()

    def run_planned(operation: Operation, given: dict[str, Any], **_: object) -> None:
        request = examine(run.settings, [member], operation, given)
        sent.append(flow_parameters(operation, request.exact, "").get("pool"))

    monkeypatch.setattr("cli.flow_commands.run_planned", run_planned)
    CliRunner().invoke(app, ["model", "place", *flags], catch_exceptions=False)
    assert [pool] == sent
