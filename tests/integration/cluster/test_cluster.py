"""Real machines become one cluster, which grows and survives its leader's death."""

import asyncio
import logging
import signal
from collections.abc import Iterator, Sequence
from contextlib import suppress
from operator import attrgetter
from unittest.mock import AsyncMock

import httpx
import psutil
import pytest
import uvloop

from agent_app.llm.experts import Expert
from agent_app.routing.cluster_experts import follow
from catalogue.entries import operations
from catalogue.requests import examine
from clients.cluster import connection as asked
from clients.cluster import self_test
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Job, Jobs
from clients.cluster.nomad_logs import LogReader
from clients.cluster.shared_connection import SharedConnection
from clients.errors import Conflict, ServiceUnreachable
from fleet.cluster import clocks, credentials
from fleet.cluster.jobs import templates
from fleet.cluster.jobs.deployments import Plan
from fleet.machines.records import Machine
from flows.steps.models.jobs import hosts
from lab import machine as laboratory
from standalone.base.errors import DeploymentFailed, InvalidRequest, SetupFailed
from standalone.base.product import PRODUCT
from standalone.base.redaction import Redactor
from tasks.cluster.deployment import deploy, replace
from tasks.machines.ansible.events import End
from tests.support.cluster import Cluster, three_machines
from tests.support.laboratory import inside
from tests.support.waiting import wait_for

log = logging.getLogger(__name__)

pytestmark = [pytest.mark.root, pytest.mark.timeout(1500)]


@pytest.fixture(scope="module")
def three(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    with three_machines(tmp_path_factory.mktemp("cluster") / "home") as made:
        yield made


def test_three_machines_are_one_cluster(three: Cluster) -> None:
    """All are servers, one leads, and the sentence says how many may fail."""
    status = three.look()
    assert 3 == len(status.servers)
    assert status.is_healthy
    assert "One of them may fail without harm." in status.sentences()


@pytest.mark.long
def test_a_second_run_changes_nothing(three: Cluster) -> None:
    """Neither on the machines, nor among the tokens."""
    result = three.play()
    assert End.SUCCESSFUL == result.end, result
    assert {0} == {counts.changed for counts in result.hosts.values()}
    assert 0 == three.ensure_agent_tokens()


def test_strangers_learn_nothing(three: Cluster) -> None:
    """Without a token Consul shows no key, and from outside nobody reaches its API."""
    assert not three.ask("a", "kv/?keys")
    assert "Permission denied" in str(three.ask("a", "acl/tokens"))
    address = three.machines["a"].address
    assert "7" == inside(
        three.settings,
        "b",
        "sh",
        "-c",
        f"curl --silent http://{address}:8500/v1/status/leader; echo $?",
    )


def test_one_members_token_reads_no_others_secrets(three: Cluster) -> None:
    """It keeps its own entry, and sees no tokens."""
    own = credentials.node_token(three.settings, three.machines["b"])
    assert "Permission denied" in str(three.ask("b", "acl/tokens", own))
    assert three.ask("b", "agent/members", own)


def run_self_test(cluster: Cluster, seconds: float = 300) -> str:
    return asyncio.run(self_test.run(cluster.settings, [*cluster.machines.values()], seconds))


def test_the_self_test_passes_and_leaves_nothing(three: Cluster) -> None:
    assert run_self_test(three) == (
        "Consul works: a service registers, its name resolves, a template reads a key and a "
        "snapshot is saved."
    )
    token = credentials.token_of(three.settings, "consul")
    assert [] == three.on_nomad(lambda jobs: jobs.listing(stopped=True))
    assert not three.ask("a", f"kv/{self_test.NAME}", token)
    wait_for(  # on a busy host, the deletion can outlast the request's timeout
        "its folder to go",
        lambda: not any(inside(three.settings, n, "ls", "/var/lib/nomad/alloc") for n in "abc"),
    )
    wait_for("its service to go", lambda: not three.ask("a", f"catalog/service/{self_test.NAME}"))


@pytest.mark.long
def test_the_self_test_names_what_fails_or_cannot_be_tried(three: Cluster, monkeypatch) -> None:
    job = self_test._JOB
    monkeypatch.setattr(self_test, "_JOB", job.replace("key `", "key `absent-"))
    with pytest.raises(SetupFailed, match=r"did not register.*Missing.*absent-"):
        run_self_test(three, 150)  # a machine's first chroot copies /usr out of its image
    monkeypatch.setattr(self_test, "_JOB", job.replace("= 64", "= 6400000"))
    assert "a snapshot is saved. Templates were not tested" in run_self_test(three)
    try:
        for name in three.machines:
            inside(three.settings, name, "systemctl", "stop", "muster-dns")
        with pytest.raises(SetupFailed, match="does not resolve on a, b, c"):
            run_self_test(three, 15)
    finally:
        for name in three.machines:
            inside(three.settings, name, "systemctl", "start", "muster-dns")


@pytest.mark.long
def test_settings_that_consul_rejects_are_not_written(three: Cluster) -> None:
    look = ("sh", "-c", "pidof consul; sha256sum /etc/consul.d/muster/*.json")
    before = inside(three.settings, "a", *look)
    variables = three.settings.site / "inventory" / "group_vars" / "cluster_server.yaml"
    variables.write_text("consul_address: not-an-address")
    try:
        [failure] = three.play(only=["a"], tags=["consul"]).failures
    finally:
        variables.unlink()
    assert before == inside(three.settings, "a", *look)
    assert "bind_addr" in failure.message.partition("rejects its settings")[2]


def test_a_dead_leader_is_replaced(three: Cluster) -> None:
    """The others elect a new one, and the dead one comes back by itself."""
    leader = three.look().leader
    assert leader is not None
    inside(three.settings, leader.name, "pkill", f"-{signal.SIGKILL:d}", "consul")
    wait_for("the cluster to be whole again", three.is_whole)


def test_a_wrong_clock_is_noticed(three: Cluster) -> None:
    """These machines have their host's clock, so one of them gets a `date` that lies."""
    real = inside(three.settings, "b", "sh", "-c", "command -v date").strip()
    lie = f"#!/bin/sh\necho $(($({real}.real +%s) + 3600))"
    script = f"mv {real} {real}.real; printf '%s' '{lie}' > {real}; chmod +x {real}"
    inside(three.settings, "b", "sh", "-c", script)
    try:
        ahead = asyncio.run(asked.clocks(three.settings, list(three.machines.values())))
        assert set(three.machines) == set(ahead)
        assert clocks.wrong(ahead) == ["b"]
        assert End.SUCCESSFUL == three.play("clocks.yaml", ["b"]).end
    finally:
        inside(three.settings, "b", "mv", f"{real}.real", real)


def test_a_job_is_deployed_once(three: Cluster) -> None:
    """The same input again makes no new version; another one does."""
    first = three.deploy()
    assert first is not None
    assert (2, "successful") == (first.healthy, first.status)
    assert () == three.plan().changes
    assert first == three.deploy()
    changed = three.deploy(memory=70)
    assert changed is not None
    assert first.version < changed.version
    assert [("web", 2)] == list(map(attrgetter("name", "running"), three.jobs()))


def test_tasks_get_a_copy_of_etc(three: Cluster) -> None:
    """cron ignores a crontab with a second link. The role also removes those of earlier tasks."""
    three.deploy()
    name = min(three.hosts("web"))

    def shell(script: str) -> list[str]:
        task = 'pid=$(pgrep --newest --full "[h]ttp.server"); root=/proc/$pid/root'
        return inside(three.settings, name, "sh", "-ec", f"{task}; {script}").split()

    linked = "echo $pid; find /etc -type f -links +1 | sort"
    pid, *files = shell(linked)
    assert ["/etc/hosts", "/etc/resolv.conf"] == files
    for file in ("passwd", "ld.so.cache", "ssl/certs/ca-certificates.crt"):
        shell(f"cmp /etc/{file} $root/etc/{file}")
    shell("for etc in /var/lib/nomad/alloc/*/serve/etc; do ln --force /etc/passwd $etc; done")
    assert End.SUCCESSFUL == three.play(only=[name], tags=["nomad_chroots"]).end
    assert [pid, *files] == shell(f"cmp /etc/passwd $root/etc/passwd; {linked}")


def test_a_version_that_does_not_work_gives_way(three: Cluster) -> None:
    """The error has the program's own last words, and the former version runs on."""
    three.deploy()
    with pytest.raises(DeploymentFailed, match="No module named nothing"):
        three.deploy(module="nothing")
    plan = three.plan()
    assert () == plan.changes


def test_what_has_failed_since_is_started_again(three: Cluster) -> None:
    """Nothing in the job has changed, but Nomad would try it again much later."""
    three.deploy()

    def kill() -> bool:
        end = "pkill --signal KILL --full [h]ttp.server || true"
        for name in three.hosts("web"):
            inside(three.settings, name, "sh", "-c", end)
        return not three.hosts("web")

    wait_for("the job to fail", kill)
    three.deploy()
    assert 2 == three.report("web").state.running


def test_a_missing_file_is_named(three: Cluster) -> None:
    """A job that cannot download what it needs says what it was."""
    missing = "http://127.0.0.1:9/model"
    with pytest.raises(DeploymentFailed, match=f'failed to download artifact "{missing}"'):
        three.deploy(artifact=missing)


def test_what_is_too_big_is_not_even_tried(three: Cluster) -> None:
    """The error counts the machines and says what they lack."""
    before = three.jobs()
    with pytest.raises(InvalidRequest, match=r"too little free memory on . machines"):
        three.deploy(memory=10**6)
    assert before == three.jobs()


def test_a_job_with_a_schedule_is_registered(three: Cluster) -> None:
    """It has no deployment to wait for, and is told as what it is."""
    assert three.deploy("nightly") is None
    assert three.deploy("nightly") is None
    assert ["nightly runs at its times."] == three.report("nightly").sentences
    three.on_nomad(lambda jobs: jobs.stop("nightly"))


def test_canary_waits_for_manual_promotion(three: Cluster) -> None:
    """With canaries and no `auto_promote` the run ends when the trial works."""
    three.deploy()
    found = three.deploy(memory=72, canary=1)
    assert found is not None
    assert found.waits_for_person
    back = three.follow(lambda jobs: jobs.roll_back("web"))
    assert back is not None
    assert "successful" == back.status


def test_a_job_is_scaled(three: Cluster) -> None:
    """The report counts its instances."""
    three.deploy()
    three.follow(lambda jobs: jobs.scale("web", 3))
    [sentence] = three.report("web").sentences
    assert sentence.startswith("web runs, 3 times. On ")

    async def as_the_page_reads_it() -> None:
        shared = SharedConnection(
            three.settings, AsyncMock(return_value=[*three.machines.values()])
        )
        try:
            assert (await shared.status()).leader is not None
            logs = await shared.on_nomad(LogReader("web", str, lines=5).read)
            assert {None} == {each.error for each in logs}
        finally:
            await shared.close()

    uvloop.run(as_the_page_reads_it())


def test_why_a_job_waits_is_told(three: Cluster) -> None:
    """Also if somebody else has deployed it, who did not look whether it fits."""
    plan = three.plan(memory=10**6)
    three.register(plan, memory=10**6)
    assert "too little free memory" in " ".join(three.report("web").sentences)
    three.on_nomad(lambda jobs: jobs.stop("web"))


def test_the_agent_reaches_experts_that_only_their_machine_reaches(three: Cluster) -> None:
    """Through a port of this host for each, found by the service's name."""
    three.deploy(service="expert")

    async def machines() -> Sequence[Machine]:
        return list(three.machines.values())

    async def answers() -> list[int]:
        told: asyncio.Queue[tuple[Expert, ...]] = asyncio.Queue()
        following = asyncio.create_task(follow(three.settings, machines, told.put_nowait))
        try:
            async with asyncio.timeout(60), httpx.AsyncClient() as client:
                while len(experts := await told.get()) != 2:
                    pass
                urls = [expert.base_url.removesuffix("/v1") for expert in experts]
                return [(await client.get(url)).status_code for url in urls]
        finally:
            following.cancel()
            await asyncio.gather(following, return_exceptions=True)

    assert [200, 200] == asyncio.run(answers())


def test_a_job_gives_way_to_one_that_needs_its_room(three: Cluster) -> None:
    """Language models change like this, and often fill their machines."""
    three.deploy(count=1)
    most = int(psutil.virtual_memory().total * 0.6) >> 20

    def text(name: str, memory: int) -> str:
        given = {"memory": memory, "count": len(three.machines)}
        written = templates.render(three.settings.site, "web", given)
        return written.replace('job "web"', f'job "{name}"')

    def change(old: str, new: str) -> None:
        three.on_nomad(lambda jobs: replace(jobs, [old], [new], Redactor(), log))

    change("web", text("large", most))
    assert ["large"] == [job.name for job in three.jobs() if job.running]
    change("large", text("larger", most))
    assert ["larger"] == [job.name for job in three.jobs() if job.running]
    three.on_nomad(lambda jobs: jobs.stop("larger"))


def test_an_owners_own_language_model_is_left_alone(three: Cluster) -> None:
    """Muster replaces only the jobs that have the name of the model they serve."""
    shape = {"domains": [], "sha256": "0", "context": 4096, "tools": False, "memory": 100}
    given = shape | {"model": "tiny", "machines": ["a"], "moves": False}
    both = ("expert-tiny", "expert-mine")
    for name in both:
        text = templates.render(PRODUCT, "expert", given | {"name": name})
        three.on_nomad(lambda jobs, text=text: jobs.register(jobs.parse(text), jobs.planned(text)))
    try:
        assert {"expert-tiny": set()} == three.on_nomad(hosts)
    finally:
        for name in both:
            three.on_nomad(lambda jobs, name=name: jobs.stop(name))


def test_all_instances_of_a_model_may_be_drained_at_once(three: Cluster) -> None:
    """Otherwise a drain waits for the replacement of a missing instance, which never comes."""
    shape = {"domains": [], "sha256": "0", "context": 4096, "tools": False, "memory": 100}
    given = shape | {"name": "tiny", "model": "tiny", "machines": ["a", "b", "c"], "moves": False}
    text = templates.render(PRODUCT, "expert", given)
    (group,) = three.on_nomad(lambda jobs: jobs.parse(text)).body["TaskGroups"]
    assert 3 == group["Count"] == group["Migrate"]["MaxParallel"]


def test_jobs_leave_a_drained_machine(three: Cluster) -> None:
    """It gets none until it is given back."""
    three.deploy()
    name = next(iter(three.hosts("web")))
    three.ask_nomad(lambda nomad: nomad.drain(name, 60))
    assert name not in three.hosts("web")
    assert [name] == [each.name for each in three.look().members if each.is_drained]
    three.ask_nomad(lambda nomad: nomad.undrain(name))
    assert three.is_whole()


def test_the_guard_names_what_a_drain_or_a_retirement_would_cost(three: Cluster) -> None:
    """A job's last instance; and the quorum, while another server is away."""

    def losses(operation: str, machine: str, **given: object) -> list[str]:
        fleet, asked = list(three.machines.values()), {"machine": machine, **given}
        request = examine(three.settings, fleet, operations()[operation], asked)
        return [loss.kind for loss in request.losses]

    three.deploy(count=1)
    wait_for("one instance", lambda: len(three.hosts("web")) == 1)
    (host,) = three.hosts("web")
    idle, other = sorted({*three.machines} - {host})
    assert ["job"] == losses("drain-machine", host)
    assert [] == losses("drain-machine", host, back=True)
    assert [] == losses("retire-machine", idle)
    inside(three.settings, other, "systemctl", "stop", "ssh.service", "ssh.socket")
    try:
        assert ["quorum"] == losses("retire-machine", idle)
        assert [] == losses("retire-machine", other)
    finally:
        inside(three.settings, other, "systemctl", "start", "ssh.service")


def test_a_drain_ends_with_what_was_already_stopping(three: Cluster) -> None:
    """Nomad itself would notice that only at the drain's deadline."""
    three.deploy(count=1)
    (name,) = three.hosts("web")
    # It cannot obey, so it is killed some seconds later.
    inside(three.settings, name, "pkill", "-STOP", "--full", "http.server")
    three.on_nomad(lambda jobs: jobs.stop("web"))
    three.ask_nomad(lambda nomad: nomad.drain(name, 3600))
    three.ask_nomad(lambda nomad: nomad.undrain(name))


def test_a_change_by_somebody_else_is_noticed(three: Cluster) -> None:
    """What was planned against an older version is refused."""
    plan = three.plan(memory=80)
    three.deploy(memory=81)
    with pytest.raises(Conflict, match="Somebody else"):
        three.register(plan, memory=80)


class _Overtaken(Jobs):
    """Somebody else registers the same job a moment earlier."""

    def register(self, job: Job, plan: Plan, *, again: bool = False) -> str | None:
        super().register(job, plan, again=again)
        return super().register(job, plan, again=again)


def test_two_who_deploy_the_same_make_one_version(three: Cluster) -> None:
    """Who comes second finds the other's deployment, and follows it."""
    first = three.deploy(memory=84)
    text = templates.render(three.settings.site, "web", {"memory": 85})
    found = three.ask_nomad(lambda nomad: deploy(_Overtaken(nomad), text, Redactor(), log))
    assert first is not None
    assert found is not None
    assert (first.version + 1, "successful") == (found.version, found.status)


FILES = dict.fromkeys(("program", "model", "worker", "server"), "http://127.0.0.1:9/file")
DIGESTS = {f"{name}_sha256": "0" * 64 for name in (*FILES, "tokenizer")}


@pytest.mark.parametrize("name", ["primacpp", "distributed-llama", "prefect-worker"])
def test_nomad_understands_templates_for_programs_that_are_not_here(
    three: Cluster, name: str
) -> None:
    """They fit on the machines that the owner names; nothing of them is started."""
    sizes = {"memory": 64, "disk": 200}
    given = {
        "machines": "a,b",
        "tokenizer": FILES["model"],
        "url": FILES["server"],
        **sizes,
        **FILES,
        **DIGESTS,
    }
    text = templates.render_own(
        three.settings.site, name, templates.with_members(list(three.machines.values()), given)
    )
    plan = three.on_nomad(lambda jobs: jobs.planned(text))
    assert ((f"+ {name}",), ()) == (plan.changes, plan.obstacles)


# From here on there are five machines; idle members cost CPU time too.
@pytest.mark.long
def test_more_machines_join_and_nobody_notices(three: Cluster) -> None:
    """They become clients, no server restarts, and each question to both APIs is answered."""

    def processes() -> list[str]:
        return [inside(three.settings, name, "pgrep", "consul") for name in ("a", "b", "c")]

    before = processes()
    three.boot("d", "e")
    three.choose()
    with three.probed("a") as missed:
        three.join("d", "e")
    assert 0 == three.ensure_agent_tokens()
    assert [] == missed
    assert before == processes()
    assert ["d", "e"] == [each.name for each in three.look().members if not each.is_server]


def test_every_member_runs_jobs(three: Cluster) -> None:
    """Nomad lists them all as ready."""
    assert {True} == {member.runs_jobs for member in three.look().members}


@pytest.mark.long
def test_a_deployment_outlives_the_leader(three: Cluster) -> None:
    """The server that leads next goes on with it, and the job gets no other version."""
    plan = three.plan(memory=83)
    three.register(plan, memory=83)
    leader = three.nomads_leader()
    inside(three.settings, leader, "pkill", f"-{signal.SIGKILL:d}", "nomad")
    found = three.deploy(memory=83)
    assert found is not None
    assert (2, "successful") == (found.healthy, found.status)
    assert found == three.deploy(memory=83)
    wait_for("the cluster to be whole again", three.is_whole)


@pytest.mark.long
@pytest.mark.parametrize("leads", [False, True])
def test_a_short_outage_of_nomad_replaces_no_job(three: Cluster, leads: bool) -> None:
    """The pause is the injected fault. It outlasts any heartbeat's own 20 seconds."""
    three.deploy(count=len(three.machines))
    leader = three.nomads_leader()
    host = leader if leads else min(three.hosts("web") - {leader})
    tasks = ("pgrep", "--full", "^[^ ]*/nomad executor ")
    before = three.hosts("web"), inside(three.settings, host, *tasks)
    script = "systemctl kill --kill-whom=main -s $1 nomad"
    inside(
        three.settings, host, "sh", "-c", f"send() {{ {script}; }}; send STOP; sleep 26; send CONT"
    )
    wait_for("the cluster to be whole again", three.is_whole)
    assert before == (three.hosts("web"), inside(three.settings, host, *tasks))


@pytest.mark.long
@pytest.mark.parametrize(
    ("fault", "repair"),
    [("stop", "start"), ("kill --kill-whom=main -s STOP", "kill --kill-whom=main -s CONT")],
    ids=["stopped", "hung"],
)
def test_requests_avoid_a_server_without_nomad(three: Cluster, fault: str, repair: str) -> None:
    """Its Consul works, and it is tried first. No request is retried."""
    name = min({each.name for each in three.look().servers} - {three.nomads_leader()})
    fleet = sorted(three.machines.values(), key=lambda each: each.name != name)
    inside(three.settings, name, "systemctl", *fault.split(), "nomad")
    try:
        for _ in range(10):
            assert asyncio.run(asked.on_nomad(three.settings, fleet, Nomad.nodes))
    finally:
        inside(three.settings, name, "systemctl", *repair.split(), "nomad")
        wait_for("the cluster to be whole again", three.is_whole)


def test_work_moves_away_from_a_dead_machine(three: Cluster) -> None:
    """All of the job runs on the others, and the dead machine comes back by itself."""
    three.deploy()
    victim = next(iter(three.hosts("web")))
    # With this file, a newer Consul refuses to start after a week.
    inside(three.settings, victim, "touch", "/var/lib/consul/server_metadata.json")
    laboratory.crash(three.settings, victim)

    def moved() -> bool:
        with suppress(ServiceUnreachable):
            hosts = three.hosts("web")
            return 2 == len(hosts) and victim not in hosts
        return False

    wait_for("the job to run on the others", moved, 180)
    laboratory.boot(three.settings, victim)
    wait_for("the cluster to be whole again", three.is_whole)
    assert "server_metadata.json" not in inside(three.settings, victim, "ls", "/var/lib/consul")
