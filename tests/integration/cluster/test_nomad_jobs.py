"""Job files and job types as people use them, on a real Nomad and beside its own command line."""

import json
import logging
import subprocess
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta

import httpx
import pytest

from clients.cluster import workload
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.nomad_logs import LogReader
from clients.errors import Conflict, NotFound
from fleet.applications import job_files, job_secrets
from fleet.applications.compose.application import Application
from fleet.applications.job_history import History
from fleet.health.stored import watches
from fleet.home.settings import Settings, load_settings
from monitor.cluster_watch import ClusterWatch
from monitor.notifier import Notifier
from runtime.up.laboratory.cluster_programs import ensure_nomad
from standalone.base.errors import DeploymentFailed, InvalidRequest
from standalone.base.redaction import Redactor
from tasks.cluster import deployment
from tests.support.cluster_watch import watching
from tests.support.command_line import run_muster
from tests.support.health import receiving
from tests.support.nomad import dev_nomad
from tests.support.waiting import wait_for

log = logging.getLogger(__name__)

FAILS = "echo settings are missing, hunter22 >&2; exit 3"
NO_RETRY = 'restart {\nattempts = 0\nmode = "fail"\n}\n'
NO_RESCHEDULE = "reschedule {\nattempts = 0\nunlimited = false\n}\n"
QUICK = 'update {\nmin_healthy_time = "1s"\n}\n'
SYSTEM = 'type = "system"\nupdate {\nmin_healthy_time = "5s"\n}'
YEARLY = 'type = "batch"\nperiodic {\ncrons = ["0 0 1 1 *"]\n}'


def job(name, script="exec sleep 3600", top="", group="", task="", driver="raw_exec"):
    return f"""job "{name}" {{
      {top}
      group "main" {{
        {group}
        ephemeral_disk {{ size = 110 }}
        task "main" {{
          driver = "{driver}"
          {task}
          config {{
            command = "/bin/sh"
            args    = ["-c", {json.dumps(script)}]
          }}
          resources {{
            cpu    = 10
            memory = 32
          }}
        }}
      }}
    }}
    """


@pytest.fixture(scope="module")
def agent(tmp_path_factory):
    with dev_nomad(tmp_path_factory.mktemp("nomad")) as running:
        yield running


@pytest.fixture
def nomad(agent):
    return Nomad(agent.url, machine=agent.machine)


@pytest.fixture
def history(tmp_path):
    return History(tmp_path, Redactor(["hunter22"]))


@pytest.fixture
def jobs(nomad, history, monkeypatch):
    monkeypatch.setattr(deployment, "_STABLE_SECONDS", 3)
    return Jobs(nomad, history)


@pytest.fixture
def watch(agent, tmp_path, make_registry):
    watched = Settings(home=tmp_path, site=tmp_path, nomad_url=agent.url)
    watched.secrets_file.write_text("password: hunter22\n")
    watched.secrets_file.chmod(0o600)
    with watching(watched, make_registry(watched.registry_url)) as running:
        yield running


def deploy(jobs, text, **options):
    return deployment.deploy(jobs, text, Redactor(), log, **options)


def dispatch(jobs, name, **meta):
    run = jobs.dispatch(name, meta, "")
    deployment.await_change(jobs, run, None, Redactor(), log)


def muster(agent, home, *arguments):
    variables = {"MUSTER_HOME": str(home), "MUSTER_SITE": str(home), "MUSTER_NOMAD_URL": agent.url}
    return run_muster(*arguments, **variables)


def test_variables_and_file_functions_give_what_nomads_own_command_gives(agent, jobs, tmp_path):
    (tmp_path / "conf").mkdir()
    (tmp_path / "conf/a.conf").write_bytes('if [[ "$A" ]]; ${x} $${y} %{z} \\n "ü"\r\n\b'.encode())
    (tmp_path / "conf/b.yml").write_text("b: 1\n")
    (tmp_path / "one.hcl").write_text(
        'note = <<EOT\na = "b"\nEOT\nsize = 1\nports = [\n 1,\n 2\n]\n'
    )
    (tmp_path / "two.json").write_text('{"size": 2, "labels": {"a": "${b}"}}')
    variables = """
        variable "note" { type = string }
        variable "size" { type = number }
        variable "labels" { type = map(string) }
        variable "ports" { default = [0, 0] }
        variable "word" { default = "x" }
        variables {
          folder = "conf"
        }
    """
    meta = """meta {
        given  = jsonencode([var.note, var.size, var.labels, var.ports, var.word])
        plain  = file("./conf/a.conf")
        built  = "<${file("${var.folder}/b.yml")}>"
        all    = jsonencode([for f in fileset("conf", "*.{conf,yml}") : filebase64("conf/${f}")])
        nested = file(abspath("${dirname("conf/x")}/${basename("a/b.yml")}"))
        absent = fileexists("none") ? file("none") : "no"
        tried  = "${try(file("none"), "no")} ${try(file("conf/b.yml"), "no")}"
    }"""
    (tmp_path / "x.nomad.hcl").write_text(variables + job("x", '[[ "$A" == "yes" ]]', top=meta))
    values, files = {"ports": "[8, 9]", "word": '"${a}" = b'}, ["one.hcl", "two.json"]
    options = [*(f"-var={k}={v}" for k, v in values.items()), *(f"-var-file={f}" for f in files)]
    command = [ensure_nomad(load_settings()), "job", "run", "-output", *options, "x.nomad.hcl"]
    own = subprocess.run(
        command, cwd=tmp_path, env={"NOMAD_ADDR": agent.url}, capture_output=True, check=False
    )
    assert 0 == own.returncode, own.stderr
    expected = json.loads(own.stdout)["Job"]
    paths = [tmp_path / each for each in files]
    file = job_files.load([], tmp_path / "site", "x.nomad.hcl", values, files=paths, cwd=tmp_path)
    parsed = jobs.parse(file).body
    expected["TaskGroups"][0]["Tasks"][0]["Constraints"] = [
        {"LTarget": "${meta.raw_exec}", "Operand": "!=", "RTarget": "applications"}
    ]
    assert (expected["Meta"], expected["TaskGroups"]) == (parsed["Meta"], parsed["TaskGroups"])
    # The same job as JSON: with and without its wrapper, and with keys in another case.
    for text in (own.stdout.decode(), json.dumps({k.lower(): v for k, v in expected.items()})):
        assert ("+ x",) == jobs.planned(text).changes


@pytest.mark.parametrize(
    ("expression", "error"),
    [
        ('file("none")', r"file\(\) in line 2 fails: .*none: No such file"),
        ('file("../../secret")', "outside of the site folder"),
        ("var.none", "x.nomad:2"),
    ],
)
def test_a_file_that_cannot_be_included_is_named(jobs, tmp_path, expression, error):
    (tmp_path / "secret").write_text("secret")
    (tmp_path / "site/nomad").mkdir(parents=True)
    (tmp_path / "site/nomad/x.nomad").write_text(job("x", top=f"priority = {expression}"))
    with pytest.raises(InvalidRequest, match=error):
        jobs.parse(job_files.load([], tmp_path / "site", "x", {}))


@pytest.mark.parametrize(
    ("parts", "expected"),
    [
        ({"top": 'datacenters = ["home"]'}, 'datacenter "home", but yours is "dc1"'),
        ({"top": 'datacenters = ["home"]\ntype = "system"'}, "nomad_datacenter: home"),
        ({"top": 'datacenters = ["home"]\ntype = "sysbatch"'}, "nomad_datacenter: home"),
        ({"top": 'region = "home"'}, "No path to region.*Remove `region`"),
        ({"top": 'namespace = "none"'}, "nonexistent namespace.*nomad namespace apply"),
        ({"top": 'node_pool = "big"'}, "node pool.*Remove `node_pool`"),
        ({"driver": "docker"}, r'no driver "docker" on 1 machine \(Nomad: missing drivers\)'),
        ({"driver": "docker", "top": 'type = "system"'}, "cluster_docker: true"),
        ({"group": 'volume "v" {\ntype = "host"\nsource = "data"\n}'}, "{data: /srv/data}"),
    ],
)
def test_a_job_that_cannot_run_is_refused_with_cause_and_remedy(jobs, parts, expected):
    with pytest.raises(InvalidRequest, match=expected):
        deploy(jobs, job("refused", **parts))
    with pytest.raises(NotFound):
        jobs.report("refused")


def test_a_group_without_tasks_is_planned(jobs):
    """Nomad itself adds the task of a gateway."""
    service = 'service {\nport = "1"\nconnect {\ngateway {\nmesh {}\n}\n}\n}'
    group = f'group "gateway" {{\nnetwork {{ mode = "bridge" }}\n{service}\n}}'
    assert jobs.planned(f'job "gateway" {{\n{group}\n}}').causes


def test_the_plan_fails_with_its_causes_in_json_too(agent, jobs, tmp_path):
    text = job("far", top='datacenters = ["home"]\ntype = "system"')
    (tmp_path / "far.nomad").write_text(text)
    done = muster(agent, tmp_path, "job", "deploy", str(tmp_path / "far.nomad"), "--plan", "--json")
    [cause] = json.loads(done.stdout)["causes"]
    assert (1, True) == (done.returncode, "nomad_datacenter: home" in cause["remedy"])
    deploy(jobs, text, detach=True)
    assert [cause] == [each.model_dump() for each in jobs.report("far").causes]


def test_every_edit_reaches_nomad_and_no_edit_makes_no_version(agent, jobs):
    def stored():
        return agent.api("GET", "job/edited")

    first = deploy(jobs, job("edited", top=QUICK))
    assert first == deploy(jobs, job("edited", top=QUICK))
    assert (0, True) == (stored()["Version"], stored()["TaskGroups"][0]["Update"]["AutoRevert"])
    # Nomad 1.11's diff has no `spread`, and that of 1.6 no `migrate`.
    blocks = ["migrate {\nmax_parallel = 2\n}", 'spread {\nattribute = "${node.unique.name}"\n}']
    for version in (1, 2):
        edited = job("edited", top=QUICK, group="\n".join(blocks[:version]))
        assert jobs.planned(edited).changes
        assert version == deploy(jobs, edited).version
        assert () == jobs.planned(edited).changes
    without = job("edited", top=QUICK, group=blocks[0])
    assert ("~ edited › main › Spreads",) == jobs.planned(without).changes
    deploy(jobs, job("edited", top="update {\nauto_revert = false\n}"), detach=True)
    assert not stored()["TaskGroups"][0]["Update"]["AutoRevert"]


def test_two_first_deployments_at_once_are_a_conflict(jobs):
    parsed = jobs.parse(job("twice", top=YEARLY))
    plan = jobs.plan(parsed)
    jobs.register(parsed, plan)
    with pytest.raises(Conflict):
        jobs.register(parsed, plan)


def test_a_job_in_a_namespace_is_listed_logged_scaled_and_stopped(agent, nomad, jobs):
    httpx.post(f"{agent.url}/v1/namespace/ops", json={"Name": "ops"}, trust_env=False)
    top = f'namespace = "ops"\nid = "spaced"\nname = "Title"\npriority = 70\n{QUICK}'
    deploy(jobs, job("label", "echo hello; exec sleep 3600", top=top))
    assert "spaced@ops" in [each.name for each in jobs.listing()]
    assert {"spaced@ops"} == {jobs.name(name) for name in ("spaced", "title", "spaced@ops")}
    assert "hello\n" == LogReader("spaced", str, lines=5).read(nomad)[0].text
    deployment.follow(jobs, jobs.scale("spaced", 2), Redactor(), log)
    assert 2 == sum(each.job == "spaced@ops" for each in workload.allocations(nomad))
    jobs.stop("spaced")
    assert "dead" == jobs.report("spaced").state.health


@pytest.mark.parametrize(
    ("name", "top", "group"),
    [
        ("system", SYSTEM, NO_RETRY),
        ("looping", SYSTEM, 'restart {\ndelay = "1s"\nmode = "delay"\n}'),
        ("sysbatch", 'type = "sysbatch"', NO_RETRY),
        ("batch", 'type = "batch"', NO_RETRY + NO_RESCHEDULE),
        ("periodic", YEARLY, NO_RETRY + NO_RESCHEDULE),
        ("parameterized", 'type = "batch"\nparameterized {}', NO_RETRY + NO_RESCHEDULE),
    ],
    ids=lambda value: value if value.isalpha() else "",
)
def test_a_failure_is_shown_recorded_and_resolved(watch, jobs, tmp_path, name, top, group):
    def run(script):
        deploy(jobs, job(name, script, top=top, group=group))
        if jobs.report(name).state.has_runs:
            dispatch(jobs, name)

    reason = r"main: Exit Code: 3\. Output: settings are missing"
    with pytest.raises(DeploymentFailed, match=reason):
        run(FAILS)
    assert ["failed"] == [each.health for each in jobs.listing() if each.name.startswith(name)]
    assert "Exit Code: 3. Output: settings are missing" in " ".join(jobs.report(name).sentences)
    found = watch.wait_for(name, "main: Exit Code: 3. Output: settings are missing")
    assert "hunter22" not in found.model_dump_json()
    kept = (path for path in tmp_path.rglob("*.[jm][sd]*") if path.suffix != ".tmp")
    assert not any("hunter22" in path.read_text() for path in kept)
    run("exec sleep 3600" if '"system"' in top else "true")
    assert not jobs.report(name).state.is_failing
    watch.wait_until_gone(name)
    if top == YEARLY:  # it has no deployments, so no version is ever marked as stable
        jobs.roll_back(name)
        assert FAILS in jobs.observe(name).spec["TaskGroups"][0]["Tasks"][0]["Config"]["args"]
    jobs.stop(name)


def test_a_failure_that_nobody_watches_reaches_the_webhook(agent, jobs, settings, make_registry):
    group, registry = NO_RETRY + NO_RESCHEDULE, make_registry(settings.registry_url)
    deploy(jobs, job("unseen", FAILS, top='type = "batch"', group=group), detach=True)
    with receiving() as webhook, ExitStack() as threads:
        watched = Settings(
            home=settings.home,
            nomad_url=agent.url,
            reconcile_every=0.2,
            notify_urls=webhook.url,
            notify_delay=0,
        )
        thread, notifier = ClusterWatch(watched, registry), Notifier(watched, registry)
        for each in (thread, *notifier.senders):
            each.start()
            threads.callback(each.stop)

        def is_notified():
            with registry.read() as session:
                found = [f for each in watches.listing(session) for f in each.findings]
            if any(each.subject == "unseen" and each.evidence for each in found):
                notifier.notify(datetime.now(UTC) + timedelta(seconds=30))  # after the hold
            return "Job unseen has failed: main: Exit Code: 3" in "".join(webhook.messages)

        wait_for("the message", is_notified)
    jobs.stop("unseen")


def test_a_service_that_has_lost_an_instance_says_so_and_gets_it_back(jobs, tmp_path):
    broken = tmp_path / "broken"
    script = f"until [ $NOMAD_ALLOC_INDEX = 1 -a -e {broken} ]; do sleep 1; done; {FAILS}"
    late = 'count = 2\nreschedule {\ndelay = "1h"\n}\n'
    text = job("partly", script, top=QUICK, group=late + NO_RETRY)
    deploy(jobs, text)
    broken.touch()
    wait_for("the failure", lambda: "degraded" == jobs.report("partly").state.health)
    state, trouble = jobs.report("partly").sentences
    assert (True, True) == ("1 of 2 instances run" in state, "Exit Code: 3" in trouble)
    broken.unlink()
    assert 0 == deploy(jobs, text).version
    assert 2 == jobs.report("partly").state.running


def test_an_unchanged_deployment_waits_for_an_instance_that_restarts(jobs, tmp_path):
    once = tmp_path / "once"
    script = f"until [ $NOMAD_ALLOC_INDEX = 1 ] && rm {once} 2>/dev/null; do sleep 1; done; exit 3"
    text = job("restarting", script, top=QUICK, group='count = 2\nrestart {\ndelay = "4s"\n}')
    deploy(jobs, text)
    once.touch()
    wait_for("the crash", lambda: 1 == jobs.report("restarting").state.running)
    assert 0 == deploy(jobs, text).version
    assert 2 == jobs.report("restarting").state.running
    jobs.stop("restarting")


def test_a_failure_and_its_log_outlive_nomads_garbage_collection(agent, watch, jobs, tmp_path):
    group = NO_RETRY + NO_RESCHEDULE
    deploy(jobs, job("once", FAILS, top='type = "batch"', group=group), detach=True)
    deploy(jobs, job("nightly", FAILS, top=YEARLY, group=group))
    jobs.dispatch("nightly", {}, "")
    deploy(jobs, job("purged", FAILS, top='type = "batch"', group=group), detach=True)
    for name in ("once", "nightly", "purged"):
        watch.wait_for(name, "Exit Code: 3")
    agent.api("DELETE", "job/purged?purge=true")
    watch.wait_until_gone("purged")

    def is_collected():
        httpx.put(f"{agent.url}/v1/system/gc", trust_env=False)
        return not any(j["ID"].startswith(("once", "nightly/")) for j in agent.api("GET", "jobs"))

    wait_for("Nomad to delete them", is_collected)
    for name in ("once", "nightly"):
        assert (
            "Exit Code: 3. Output: settings"
            in muster(agent, tmp_path, "job", "status", name).stdout
        )
        assert "| settings are missing" in muster(agent, tmp_path, "job", "logs", name).stdout
    assert {"job_failed:once", "job_failed:nightly"} <= {each.id for each in watch.look()}


def test_a_failed_deployment_shows_output_that_nomad_has_deleted_since(agent, jobs):
    update = 'update {\nmin_healthy_time = "4s"\nhealthy_deadline = "6s"\n'
    update += 'progress_deadline = "15s"\n}\n'
    text = job("brief", FAILS, group=update + NO_RETRY + NO_RESCHEDULE)

    class Collector(logging.Handler):
        def emit(self, record):
            if "Output:" in record.getMessage():
                wait_for("Nomad to delete the log", is_collected)

    def is_collected():
        [allocation] = agent.api("GET", "job/brief/allocations")
        httpx.put(f"{agent.url}/v1/client/allocation/{allocation['ID']}/gc", trust_env=False)
        return not any("Output:" in each for each in jobs.troubles_in([allocation]))

    collecting = logging.Logger("collecting")
    collecting.addHandler(Collector())
    with pytest.raises(DeploymentFailed, match="Output: settings are missing"):
        deployment.deploy(jobs, text, Redactor(), collecting)
    jobs.stop("brief")


def test_a_batch_job_runs_again_only_when_it_is_dispatched(jobs, tmp_path):
    text = job("again", f"echo $NOMAD_META_word >> {tmp_path}/runs", top='type = "batch"')
    deploy(jobs, text)
    deploy(jobs, text)
    assert "again has finished successfully." == jobs.report("again").state.sentence
    dispatch(jobs, "again")
    top = 'type = "batch"\nparameterized {\nmeta_required = ["word"]\n}'
    deploy(jobs, job("asked", f"echo $NOMAD_META_word >> {tmp_path}/runs", top=top))
    with pytest.raises(InvalidRequest, match="required meta keys"):
        dispatch(jobs, "asked")
    dispatch(jobs, "asked", word="hello")
    assert "\n\nhello\n" == (tmp_path / "runs").read_text()
    assert jobs.report("asked").state.last_run.at <= datetime.now(UTC)


def test_open_prints_the_web_port_and_mistyped_names_start_no_run(agent, jobs, tmp_path):
    ports = 'network {\nport "admin" {}\nport "http" {}\n}'
    deploy(jobs, job("site", top=QUICK, group=ports))
    [allocation] = jobs.allocations("site")
    done = muster(agent, tmp_path, "job", "open", "site", "--json")
    assert f"http://{allocation.addresses['http']}/" == json.loads(done.stdout)["url"]
    assert (
        "It has: admin, http"
        in muster(agent, tmp_path, "job", "open", "site", "--port", "x").stderr
    )
    assert "Did you mean site?" in muster(agent, tmp_path, "job", "stop", "siet").stderr


def test_no_field_of_a_plan_shows_an_old_or_new_secret(jobs, tmp_path):
    def version(secret):
        rule = 'constraint {\nattribute = "${meta.pin}"\nvalue = var.token\n}'
        env = f'env {{\nIMAGE = "hub/${{var.token}}"\nDB_PASSWORD = "{secret[::-1]}"\n}}'
        text = 'variable "token" {}\n' + job("private", group=rule, task=env)
        return job_files.JobFile(text=text, variables=f'token = "{secret}"\n')

    deploy(jobs, version("walrus"), detach=True)
    job_secrets.keep(tmp_path, "private", version("walrus").secrets())
    plan = jobs.planned(version("badger"))
    jobs.stop("private")
    assert plan.causes
    assert "hub/[redacted] → hub/[redacted]" in " ".join(plan.changes)
    assert [] == [each for each in ("walrus", "badger", "surlaw", "regdab") if each in repr(plan)]


def test_an_application_is_deployed_while_another_job_restarts_with_its_port(nomad, jobs):
    port = QUICK + 'network {\nport "web" { static = 18086 }\n}'
    deploy(
        jobs, job("slow", "trap '' INT; exec sleep 3600", group=port, task='kill_timeout = "8s"')
    )
    (old,) = (each for each in workload.allocations(nomad) if each.job == "slow")
    text = job("next", group=port.replace("18086", "18087"))
    workload.replace_allocation(nomad, old)
    wait_for("the collision", lambda: jobs.planned(text).obstacles, 30)
    deploy(jobs, job_files.JobFile(text=text, application=Application(name="next", config={})))
    assert "running" == jobs.report("next").state.health
