"""New models replace old ones only after their trial: real Nomad and Consul, scripted models."""

import asyncio
import json
import logging
from contextlib import ExitStack, asynccontextmanager
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from agent_app.routing.router import Router
from agent_app.web.api import experts
from clients.cluster import model_jobs
from clients.cluster.consul import Consul
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from fleet.home.settings import Settings
from fleet.models import choices, trials
from fleet.models.choices import ModelChoice
from fleet.models.offer import Offer
from fleet.models.placement import Place
from flows.steps.models import trial as expert_trial
from flows.steps.models.jobs import Plan, serve
from flows.steps.models.trial import NotAdopted, finish_trials, undone_unless_adopted
from tasks.cluster import deployment
from tasks.models.model_files import find_model
from tests.support.cluster import ready_machine
from tests.support.consul import Consul as ConsulServer
from tests.support.nomad import dev_nomad
from tests.support.scripted_trial import correct, nonsense, scripted_llama
from tests.support.waiting import until

LOG = logging.getLogger(__name__)
OLD, NEW, MACHINE = "qwen3-4b", "qwen3-30b-a3b-2507", "test"
TEMPLATE = """job "[[ name ]]" {
  group "serve" {
    constraint {
      attribute = "${node.unique.name}"
      value     = "[[ machines[0] ]]"
    }
    update { min_healthy_time = "1ms" }
    ephemeral_disk { size = 110 }
    service {
      name     = "expert"
      provider = "nomad"
      meta { model = "[[ model ]]" }
    }
    task "serve" {
      driver = "raw_exec"
      config {
        command = "/bin/sh"
        args    = ["-c", "exec sleep 3600", "[[ sha256 ]]"]
      }
      resources {
        cpu    = 10
        memory = MEMORY
      }
    }
  }
}
"""


@pytest.fixture(scope="module")
def agent(tmp_path_factory):
    with dev_nomad(tmp_path_factory.mktemp("nomad"), MACHINE) as running:
        yield running


class Site:
    """One machine with 2 GB. Its jobs only sleep; scripted servers answer under their names."""

    def __init__(self, settings, consul, stack):
        self.settings, self.consul, self.stack = settings, consul, stack
        self.nomad = Nomad(settings.nomad_url, machine=MACHINE)
        records = SimpleNamespace(fleet=lambda: [ready_machine(MACHINE, "127.0.0.1", ())])
        self.run = SimpleNamespace(settings=settings, records=records)
        self.needs(32)

    def needs(self, megabytes):
        (folder := self.settings.site / "nomad").mkdir(parents=True, exist_ok=True)
        (folder / "expert.nomad.j2").write_text(TEMPLATE.replace("MEMORY", str(megabytes)))

    def answers(self, model, reply):
        server = self.stack.enter_context(scripted_llama(reply))
        meta = {"name": f"expert-{model}", "model": model}
        service = {"ID": model, "Name": "expert", "Port": server.port, "Meta": meta}
        self.consul.put("service/register", service)
        self.stack.callback(self.consul.put, f"service/deregister/{model}")
        return server

    def serve(self, model):
        place = Place(machine=MACHINE, level="other", model=find_model(model), why="")
        return serve(self.run, Plan(places=(place,)), LOG)

    def running(self):
        return [job.model for job in model_jobs.read(self.nomad) if job.up]

    def verdicts(self):
        return {each.model: each.verdict for each in trials.read(self.settings)}


@pytest.fixture(scope="module")
def consul(consul_binary, tmp_path_factory):
    yield (server := ConsulServer(consul_binary, tmp_path_factory.mktemp("consul")))
    server.kill()


@pytest.fixture
def site(agent, consul, tmp_path, monkeypatch):
    for folder in ("site", "home/cluster", "home/keys"):
        (tmp_path / folder).mkdir(parents=True)
    urls = {"nomad_url": agent.url, "consul_url": consul.url}
    settings = Settings(home=tmp_path / "home", site=tmp_path / "site", local_expert=False, **urls)

    @asynccontextmanager
    async def without_ssh(*_):
        yield SimpleNamespace(consul=Consul(settings))

    monkeypatch.setattr(expert_trial, "reached", without_ssh)
    with ExitStack() as stack:
        yield (made := Site(settings, consul, stack))
    for job in model_jobs.read(made.nomad):
        Jobs(made.nomad).purge(job.name)


def test_a_model_that_passes_replaces_the_old_one_and_is_tried_once(site):
    seen = []

    def observed(sentence):
        seen.append((site.running(), site.verdicts()))
        return correct(sentence)

    site.answers(OLD, correct)
    new = site.answers(NEW, observed)
    site.serve(OLD)
    site.serve(NEW)
    assert ([NEW, OLD], {OLD: "passed", NEW: "pending"}) == seen[0]
    assert ([NEW], "passed") == (site.running(), site.verdicts()[NEW])
    site.serve(NEW)
    assert 3 == len(new.requests)
    site.needs(33)  # a changed job is only timed again
    site.serve(NEW)
    assert (4, "passed") == (len(new.requests), site.verdicts()[NEW])


@pytest.mark.parametrize("megabytes", [32, 1500], ids=["beside", "after making room"])
def test_the_old_model_stays_or_returns_when_the_new_one_fails(site, megabytes):
    settings, order = site.settings, {"wish": {}, "machines": {MACHINE: {"models": [OLD]}}}
    site.needs(megabytes)
    site.answers(OLD, correct)
    site.answers(NEW, nonsense)
    site.serve(OLD)
    choices.order_path(settings).write_text(json.dumps(order))

    def start():
        with undone_unless_adopted(settings):
            choices.record(settings, "id", ModelChoice(model=NEW))
            choices.order_path(settings).write_text('{"wish": {"model": "new"}}')
            site.serve(NEW)

    with pytest.raises(NotAdopted, match=f"0 of 1 tool calls.*ran before: expert-{OLD}"):
        start()
    assert ([OLD], {OLD: "passed", NEW: "failed"}) == (site.running(), site.verdicts())
    assert ({}, order) == (choices.read(settings), choices.last_order(settings))
    assert [find_model(NEW).sha256] == [*trials.rejected(trials.read(settings))]


def test_the_old_model_returns_when_the_new_one_does_not_start(site, monkeypatch):
    site.answers(OLD, correct)
    site.serve(OLD)
    site.needs(4000)
    monkeypatch.setattr(deployment, "_ENDING_SECONDS", 1)
    with pytest.raises(NotAdopted, match="it is not running"):
        site.serve(NEW)
    assert ([OLD], "broken") == (site.running(), site.verdicts()[NEW])
    assert {} == trials.rejected(trials.read(site.settings))


def test_a_model_from_before_the_trials_is_only_timed(site):
    site.answers(OLD, correct)
    site.serve(OLD)
    trials.path_of(site.settings).unlink()
    site.stack.close()
    server = site.answers(OLD, nonsense)
    site.serve(OLD)
    (found,) = trials.read(site.settings)
    assert ("untried", 4.7, 1) == (found.verdict, found.writing, len(server.requests))


def test_a_specialist_without_tools_is_only_timed(site):
    site.answers(coder := "qwen2.5-coder-7b", nonsense)
    site.serve(coder)
    assert {coder: "timed"} == site.verdicts()


def test_the_api_shows_a_running_job_and_no_offer_that_has_failed(site, monkeypatch):
    async def directly(work):
        return work(site.nomad) if callable(work) else await work

    site.answers(NEW, correct)
    site.serve(NEW)
    offer = Offer(model=NEW, title="", parts=(), talk_seconds=1, action_seconds=1)
    services = AsyncMock(settings=site.settings, on_main=directly)
    services.prefect.latest_artifact.return_value.data = offer.model_dump_json()
    monkeypatch.setattr(experts.servers, "members", lambda _: [MACHINE])
    web = SimpleNamespace(services=services, cluster=SimpleNamespace(on_nomad=directly))
    (row,) = asyncio.run(experts.cluster_models(web))
    assert (NEW, True, "passed") == (row.model, row.is_up, row.trial.verdict)
    assert offer == asyncio.run(experts.pool_offer(services)).offer
    trials.record(site.settings, row.trial.model_copy(update={"verdict": "failed"}))
    assert asyncio.run(experts.pool_offer(services)).offer is None


def test_the_agent_waits_for_the_verdict_which_the_hourly_check_makes_up_for(site):
    site.answers(NEW, correct)
    site.serve(NEW)
    (done,) = trials.read(site.settings)

    async def watch():
        router = Router(site.settings)
        await router.start()
        try:
            await until("the model", router.experts, 10)
            trials.record(site.settings, done.model_copy(update={"verdict": "pending"}))
            await until("it to leave", lambda: not router.experts(), 10)
            await asyncio.to_thread(finish_trials, site.run, LOG)
            await until("it to return", router.experts, 10)
            return router.experts()[0].expert
        finally:
            await router.stop()

    expert = asyncio.run(watch())
    assert (12.1, 4.7) == (expert.read_per_second, expert.tokens_per_second)
    assert expert.quality
    site.stack.close()
    site.answers(NEW, nonsense)
    trials.record(site.settings, done.model_copy(update={"verdict": "pending"}))
    finish_trials(site.run, LOG)
    assert [] == site.running()
