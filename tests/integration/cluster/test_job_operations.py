"""The operations on jobs, on a real Nomad: their previews, refusals and verified results."""

import logging
import subprocess
import sys
from contextlib import closing
from datetime import UTC, datetime, timedelta

import pytest

from catalogue.applications.deploy import deploy_expert
from catalogue.entries import operations
from catalogue.requests import examine, flow_parameters, title
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.prefect.client import Prefect
from fleet.applications import job_files
from fleet.applications.job_files import JobFile
from fleet.base.messages import translate
from fleet.base.schedules import load_when
from fleet.home.settings import Settings
from standalone.base.errors import MusterError
from standalone.base.product import PRODUCT
from standalone.base.redaction import Redactor
from tasks.cluster.deployment import deploy
from tests.conftest import free_port
from tests.support.command_line import run_muster
from tests.support.nomad import dev_nomad

pytestmark = pytest.mark.timeout(600)

QUICK = 'update {\nmin_healthy_time = "1s"\n}'
ASKED = 'type = "batch"\nparameterized {\nmeta_required = ["word"]\n}'
GROUP = """group "{name}" {{
  ephemeral_disk {{ size = 110 }}
  task "main" {{
    driver = "raw_exec"
    config {{
      command = "/bin/sh"
      args    = ["-c", "{script}"]
    }}
    resources {{
      cpu    = 10
      memory = 32
    }}
  }}
}}
"""


def job(name, *groups, top=QUICK, script="exec sleep 3600"):
    body = "".join(GROUP.format(name=group, script=script) for group in groups)
    return f'job "{name}" {{\n{top}\n{body}}}'


@pytest.fixture(scope="module")
def agent(tmp_path_factory):
    with dev_nomad(tmp_path_factory.mktemp("nomad")) as running:
        jobs = Jobs(Nomad(running.url, machine=running.machine))
        for text in (
            job("shop", "front", "back"),
            job("pipecatapp", "main"),
            job("report", "main", top=ASKED, script="test $NOMAD_META_word = hi"),
        ):
            deploy(jobs, text, Redactor(), logging.getLogger(__name__))
        yield running


@pytest.fixture
def ask(agent, tmp_path):
    settings = Settings(home=tmp_path, nomad_url=agent.url)
    return lambda operation, **given: examine(settings, [], operations()[operation], given)


@pytest.mark.parametrize(
    ("operation", "given", "english", "german"),
    [
        ("stop-expert", {"name": "shpo"}, "Did you mean shop", "keinen Job"),
        ("scale-expert", {"name": "shop", "count": 2}, "groups front, back", "Gruppen front"),
        ("scale-expert", {"name": "shop", "count": 2, "group": "x"}, "front, back", "Gruppen"),
        ("scale-expert", {"name": "report", "count": 2}, "no instances of its own", "keine eig"),
        ("scale-expert", {"name": "pipecatapp", "count": 1000}, "no room", "keinen Platz"),
        ("roll-back-expert", {"name": "pipecatapp"}, "no earlier version", "keine frühere"),
        ("restart-job", {"name": "report"}, "no running instance", "keine laufende"),
        ("dispatch-job", {"name": "shop"}, "not a batch job", "kein Batch-Job"),
        ("dispatch-job", {"name": "report"}, "meta keys: word", "Meta-Schlüssel: word"),
        ("dispatch-job", {"name": "report", "meta": {"word": "", "x": ""}}, "keys: x", ": x"),
    ],
)
def test_a_request_that_cannot_work_is_refused_before_approval(
    ask, operation, given, english, german
):
    with pytest.raises(MusterError, match=english) as refused:
        ask(operation, **given)
    assert german in refused.value.translations["de"][0]


def test_a_preview_says_what_happens_and_only_musters_own_job_is_a_loss(ask):
    stop = ask("stop-expert", name="SHOP")
    assert "its 2 instances on lab-1 end" in stop.preview()
    assert "force" not in stop.exact
    assert "Nothing changes" in ask("start-job", name="shop").preview()
    scale = ask("scale-expert", name="shop", count=3, group="back")
    assert "Die Gruppe back von shop wechselt von 1 auf 3 Instanzen" in scale.preview("de")
    assert "Scale the group back of “shop” to 3" == title(operations()["scale-expert"], scale.exact)
    assert "muster" == ask("stop-expert", name="pipecatapp").exact["accept"]
    assert "muster" == ask("scale-expert", name="pipecatapp", count=0).exact["accept"]


def test_a_script_is_told_of_a_loss_and_reads_its_payload_from_a_file(agent, tmp_path):
    variables = {"MUSTER_HOME": str(tmp_path), "MUSTER_NOMAD_URL": agent.url}
    variables["MUSTER_PREFECT_PORT"] = str(free_port())
    told = run_muster("job", "stop", "pipecatapp", **variables)
    assert translate("loss-own-job", "en", job="pipecatapp") in told.stdout, told
    assert (False, True) == ("Go ahead?" in told.stderr, "unreachable" in told.stderr), told
    (tmp_path / "payload").write_text("two\nlines")
    options = ("--meta", "word=hi", "--payload", str(tmp_path / "payload"), "--plan", "--json")
    planned = run_muster("job", "dispatch", "report", *options, **variables)
    assert '"payload": "two\\nlines"' in planned.stdout, planned


def work_on(run_id, agent, prefect):
    """Execute a flow run as a worker would once it is due, and return its state."""
    prefect.set_state(run_id, "PENDING")
    variables = {"MUSTER_NOMAD_URL": agent.url, "PREFECT__FLOW_RUN_ID": run_id}
    command = [sys.executable, "-m", "prefect.engine"]
    subprocess.run(command, env=prefect.environment | variables, cwd=PRODUCT, check=False)
    return prefect.run(run_id)["state"]


def test_only_a_deploy_that_ends_a_job_needs_consent(agent, prefect, tmp_path):
    jobs, text = Jobs(Nomad(agent.url, machine=agent.machine)), job("shop", "front", "back")
    none = text.replace("  ephemeral_disk", "  count = 0\n  ephemeral_disk")
    ordinary = [text, text.replace("3600", "9"), job("shop", "other"), none.replace("shop", "new")]
    assert [()] * 4 == [jobs.planned(each).ends for each in ordinary]

    (tmp_path / "shop.nomad").write_text(none)
    variables = {"MUSTER_HOME": str(tmp_path), "MUSTER_NOMAD_URL": agent.url}
    shown = run_muster("job", "deploy", str(tmp_path / "shop.nomad"), "--plan", **variables)
    assert (0, True) == (shown.returncode, "shop has no instance" in shown.stderr), shown

    job_files.stage(prefect.settings.home, file := JobFile(text=none))
    (tmp_path / "nomad").mkdir()
    (tmp_path / "nomad/shop.nomad").write_text(none)
    settings = Settings(home=tmp_path / "home", site=tmp_path, nomad_url=agent.url)
    assert ["job:shop"] == examine(settings, [], deploy_expert, {"name": "shop"}).kinds
    with closing(Prefect(prefect.settings)) as client:
        given = {"name": "shop", "digest": file.digest}
        run = client.create_run(
            deploy_expert.deployment, given, idempotency_key=file.digest, name=""
        )
    assert "shop has no instance" in work_on(run.id, agent, prefect)["message"]
    assert 2 == jobs.find("shop").state().running


def test_a_scheduled_job_action_accepts_the_loss_of_its_preview(agent, ask, prefect):
    operation = operations()["scale-expert"]
    exact = ask(operation.name, name="pipecatapp", count=0, when="in 2 hours").exact
    parameters, when = flow_parameters(operation, exact, "the test"), load_when(exact["when"])
    with closing(Prefect(prefect.settings)) as client:
        schedule = client.create_schedule(operation.deployment, parameters, when, key="scale")
    assert "COMPLETED" == work_on(schedule.id, agent, prefect)["type"]
    assert 0 == Jobs(Nomad(agent.url, machine=agent.machine)).find("pipecatapp").state().running


@pytest.mark.parametrize("flow", ["stop-expert", "run-plan"])
def test_a_job_action_that_starts_hours_late_does_nothing(agent, prefect, flow):
    stop, due = {"name": "shop"}, datetime.now(UTC) - timedelta(hours=3)
    given = {"steps": [{"tool": "flow_stop_expert", "arguments": stop}]} if "plan" in flow else stop
    with closing(Prefect(prefect.settings)) as client:
        schedule = client.create_schedule(f"{flow}/{flow}", given, due, key="late")
    assert "it was due at" in work_on(schedule.id, agent, prefect)["message"]
    assert not Jobs(Nomad(agent.url, machine=agent.machine)).find("shop").state().is_stopped


def test_each_flow_reports_what_it_verified(agent, prefect):
    """In one process and without a worker."""
    script = """
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from fleet.applications.job_history import history_of
from fleet.home.settings import load_settings
from flows.operations import dispatch_job, restart_job, roll_back_expert, scale_expert
from flows.operations import start_job, stop_expert
nomad = Nomad(load_settings().nomad_url, machine="lab-1")
api, jobs = nomad.api, Jobs(nomad, history_of(load_settings()))
print(scale_expert("shop", 2, "back"))
print(roll_back_expert("shop"))
print(restart_job("shop"))
print(dispatch_job("report", {"word": "hi"}).split()[-1])
print(stop_expert("shop"))
print(stop_expert("shop"))
alive = [a for a in api.job.get_allocations("shop") if a["ClientStatus"] != "complete"]
api.job.deregister_job("shop", purge=True)  # as Nomad does after four hours
print(alive, [(job.name, job.is_stopped) for job in jobs.listing(stopped=True)][-1])
print(start_job("shop"))
"""
    done = subprocess.run(
        [sys.executable, "-c", script],
        env=prefect.environment | {"MUSTER_NOMAD_URL": agent.url},
        cwd=PRODUCT,
        capture_output=True,
        text=True,
        check=False,
    )
    assert [
        "shop is scaled: 2 instances of its group back run.",
        "shop is back at version 0, and 2 instances run.",
        "shop has restarted: its 2 new instances are healthy.",
        "successfully.",
        "shop is stopped: none of its instances runs any more.",
        "shop was already stopped.",
        "[] ('shop', True)",
        "shop has started, and 2 instances run.",
    ] == done.stdout.splitlines(), done.stderr[-3000:]
