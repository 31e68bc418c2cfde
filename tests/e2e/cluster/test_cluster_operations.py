"""Upgrades, reboots, sleep and the guard on a laboratory cluster of three servers and a client."""

import asyncio
import json
import threading
import uuid
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress

import httpx
import psutil
import pytest
from sqlalchemy import update

from clients.cluster import programs, workload
from clients.prefect.client import Prefect
from clients.prefect.responses import machine_tags
from fleet.base.host.namespaces import connect
from fleet.base.processes import marked
from fleet.cluster import drains
from fleet.cluster.impact import healthy_instances
from fleet.cluster.servers import is_server
from fleet.home.local_keys import read_key
from fleet.home.settings import Settings
from fleet.machines.registry.database import open_registry
from fleet.machines.registry.tables import MachineRow
from fleet.models import choices
from fleet.models.choices import ModelChoice
from lab import machine as laboratory
from lab.addresses import lab_names
from runtime.lab_access import VERSIONS
from runtime.up.laboratory.machines import laboratory_settings
from standalone.base.errors import MusterError
from tests.support.cluster_up import Muster, muster_up, settings_of
from tests.support.laboratory import inside
from tests.support.operations import Operations
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

MACHINES = ("lab-1", "lab-2", "lab-3", "lab-4")
PORT = 8080
OLD_NOMAD, NEW_NOMAD = "1.9.7", VERSIONS["nomad"]
OWN_OPERATION = """# muster:
#   help: Reboot a machine that serves nothing.
#   disturbs: {reboots: true}
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.wait_for: {port: 8080, state: stopped, timeout: 5}
    - ansible.builtin.reboot:
"""


@pytest.fixture(scope="module")
def settings(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Settings]:
    with settings_of(tmp_path_factory.mktemp("up") / "home") as made:
        yield made.model_copy(update={"agent": False, "sleep_idle_minutes": 0.5})


@pytest.fixture(scope="module")
def muster(settings: Settings) -> Iterator[Muster]:
    with muster_up(settings, len(MACHINES), nomad=OLD_NOMAD) as made:
        yield made


@pytest.fixture(scope="module")
def fleet(muster: Muster, settings: Settings) -> Iterator[Operations]:
    """The cluster with two instances of `web`. The second test upgrades its Nomad."""
    deployed = muster("job", "deploy", "probed", "--yes")
    assert 0 == deployed.returncode, deployed
    with (
        closing(open_registry(settings.registry_url)) as registry,
        closing(Prefect(settings)) as prefect,
    ):
        yield Operations(laboratory_settings(settings), registry, prefect)


@pytest.fixture
def servers(fleet: Operations) -> list[str]:
    return [name for name in MACHINES if is_server(fleet.machine(name))]


@pytest.fixture
def api(settings: Settings, muster: Muster) -> Iterator[httpx.Client]:
    key = {"Authorization": f"Bearer {read_key(settings.operator_key_file)}"}
    with httpx.Client(base_url=settings.api_url, headers=key, timeout=300, trust_env=False) as made:
        yield made


def snapshot(fleet: Operations) -> workload.Snapshot:
    def attempt() -> workload.Snapshot | None:
        with suppress(MusterError):
            return asyncio.run(workload.snapshot(fleet.settings, [*map(fleet.machine, MACHINES)]))
        return None

    return wait_for("the cluster", attempt)


def drained(fleet: Operations) -> list[str]:
    return [member.name for member in snapshot(fleet).status.members if member.is_drained]


def hosts(fleet: Operations, job: str) -> list[str]:
    """The machines with a healthy instance of a job whose name begins so."""
    running = snapshot(fleet).allocations
    return sorted(each.machine for each in running if each.job.startswith(job) and each.is_healthy)


@contextmanager
def always_served(fleet: Operations) -> Iterator[None]:
    """Request `web` five times a second, and fail if no instance answered one of the requests."""
    addresses = [fleet.machine(name).address for name in MACHINES]
    netns, answers, done = lab_names(fleet.settings.home).netns, list[bool](), threading.Event()

    def serves(address: str) -> bool:
        with suppress(OSError), connect(netns, address, PORT, timeout=20) as connection:
            connection.sendall(b"HEAD / HTTP/1.0\r\n\r\n")
            return b" 200 " in connection.recv(1000)
        return False

    def probe() -> None:
        while not done.wait(0.2):
            answers.append(any(map(serves, addresses)))

    thread = threading.Thread(target=probe)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()
    print(f"{sum(answers)} of {len(answers)} probes answered")  # noqa: T201
    assert {True} == set(answers)


def test_no_upgrade_takes_a_server_that_cannot_be_spared(
    fleet: Operations, servers: list[str]
) -> None:
    """All servers answer and their Nomads are healthy, so only the guard sees the danger."""
    other, _, broken = servers
    inside(fleet.settings, broken, "systemctl", "stop", "consul")
    try:
        wait_for("Consul to miss it", lambda: snapshot(fleet).status.may_fail == 0, 300)
        assert "loses its quorum" in fleet.run("upgrade-cluster", nomad=NEW_NOMAD).message
        assert OLD_NOMAD in inside(fleet.settings, other, "nomad", "version")
    finally:
        inside(fleet.settings, broken, "systemctl", "start", "consul")
    wait_for("it to rejoin", lambda: snapshot(fleet).status.may_fail == 1, 300)


def test_an_upgrade_keeps_a_job_available(
    fleet: Operations, muster: Muster, servers: list[str]
) -> None:
    """The client may be asleep, and is then upgraded by a second run."""
    machines = [*map(fleet.machine, MACHINES)]
    (client,) = set(MACHINES) - set(servers)

    def running() -> dict[str, str]:
        return asyncio.run(programs.running_versions(fleet.settings, machines, "nomad"))

    planned = muster("cluster", "upgrade", "--plan", "--json")
    assert 0 == planned.returncode, planned
    [step] = json.loads(planned.stdout)["steps"]
    assert ("nomad", NEW_NOMAD, servers) == (step["program"], step["version"], step["servers"])
    assert {OLD_NOMAD} == set(running().values())

    with always_served(fleet):
        upgraded = muster("cluster", "upgrade", "--yes")
        assert 0 == upgraded.returncode, upgraded
        if f"not upgraded: {client}" in upgraded.stdout:
            assert ["woken"] == fleet.run("wake-machines", client).outcomes
            caught_up = muster("cluster", "upgrade", "--yes", "--nomad", NEW_NOMAD)
            assert f"on {client} (1 of 1)" in caught_up.stdout, caught_up
    assert {NEW_NOMAD} == set(running().values())
    assert upgraded.stdout.index("before-upgrade-") < upgraded.stdout.index("Installing Nomad")
    assert "a template reads a key" in upgraded.stdout
    assert "skipped:" not in upgraded.stdout
    run = fleet.prefect.run(upgraded.stderr.split()[1].rpartition("/")[2])
    assert {*machine_tags(servers)} <= {*run.tags}
    assert f"Nomad {NEW_NOMAD}" in muster("cluster", "status").stdout
    assert 2 == healthy_instances(snapshot(fleet).allocations)["web"]


def test_a_healthy_cluster_needs_no_recovery(
    fleet: Operations, muster: Muster, servers: list[str]
) -> None:
    """Neither the command nor the flow restarts anything."""

    def pids() -> list[str]:
        show = ("systemctl", "show", "--property=MainPID", "consul", "nomad")
        return [inside(fleet.settings, name, *show) for name in servers]

    before = pids()
    assert "nothing to recover" in muster("cluster", "recover", "--yes").stdout
    assert "COMPLETED" == fleet.run("recover-cluster").state
    assert before == pids()


def test_a_rolling_reboot_keeps_a_job_available(fleet: Operations, servers: list[str]) -> None:
    with always_served(fleet):
        ended = fleet.run("reboot-machines", *servers)
    assert ["rebooted"] * 3 == ended.outcomes
    assert [] == drained(fleet)
    assert 2 == healthy_instances(snapshot(fleet).allocations)["web"]


def test_your_own_operation_runs_on_a_drained_machine(fleet: Operations, muster: Muster) -> None:
    (folder := fleet.settings.home / "site/operations").mkdir(exist_ok=True)
    (folder / "bounce.yaml").write_text(OWN_OPERATION)
    with always_served(fleet):
        done = muster("bounce", "--on", hosts(fleet, "web")[0], "--yes")
    assert 0 == done.returncode, done
    assert ([], 2) == (drained(fleet), len(hosts(fleet, "web")))


def test_only_one_server_at_a_time_is_approved_for_a_reinstallation(
    fleet: Operations, muster: Muster, servers: list[str]
) -> None:
    """The first one runs on until its next boot. Only the registry takes these for PCs."""

    def record(name: str, **values: object) -> None:
        with fleet.registry.write() as session:
            session.execute(update(MachineRow).filter_by(name=name).values(**values))

    two = servers[:2]
    for name in two:
        record(name, smbios_uuid=str(uuid.uuid4()), architecture="x86_64")
    try:
        first, second = (
            muster("machine", "approve", name, "--smallest-disk", "--wipe", "--yes") for name in two
        )
    finally:
        for name in two:
            record(name, smbios_uuid=None, state="ready")
    assert (0, 1) == (first.returncode, second.returncode), (first, second)
    assert "loses its quorum" in " ".join(second.stderr.split())


def test_muster_is_killed_halfway(fleet: Operations, servers: list[str]) -> None:
    """The run, worker, API and Prefect die while the second server is drained and rebooting."""
    with always_served(fleet):
        run = fleet.start("reboot-machines", *servers)

        def count(kind: str) -> list[int]:
            return [len(fleet.events(name, run, kind)) for name in servers]

        wait_for("the second reboot", lambda: sum(count("rebooting")) == 2, 900)
        for process in marked.marked(marked.HOME_MARK, str(fleet.settings.home)):
            with suppress(psutil.NoSuchProcess):
                # Without its supervisor, `up` would shut the laboratory down too.
                if "supervisord" not in " ".join(process.cmdline()):
                    process.kill()
        assert any(drains.is_marked(fleet.settings, fleet.machine(name)) for name in servers)
        assert "CRASHED" == fleet.end_of(run).state
        wait_for("the abandoned drain to end", lambda: not drained(fleet), 300)
        ended = fleet.retry(run)
    assert ("COMPLETED", ["rebooted"] * 3) == (ended.state, ended.outcomes)
    assert [1, 1, 2] == sorted(count("operation-started"))
    assert [] == drained(fleet)


def test_a_job_restarts_without_a_gap(fleet: Operations) -> None:
    before = {each.id for each in snapshot(fleet).allocations}
    with always_served(fleet):
        assert "COMPLETED" == fleet.run("restart-job", name="web").state
    assert 2 == len({each.id for each in snapshot(fleet).allocations} - before)


def test_the_quorum_is_guarded(fleet: Operations, muster: Muster, servers: list[str]) -> None:
    """With one server dead, the preview names the quorum and the flows refuse."""
    dead, other, _ = servers
    laboratory.crash(fleet.settings, dead)

    def preview() -> str:
        shown = muster("machine", "power-off", other, "--plan")
        return " ".join((shown.stdout + shown.stderr).split())

    wait_for("the warning", lambda: "loses its quorum" in preview())
    for operation in ("power-off-machines", "reboot-machines"):
        assert "loses its quorum" in fleet.run(operation, other).message
    assert "quorum at risk" in muster("cluster", "upgrade", "--yes").stderr
    assert ["woken"] == fleet.run("wake-machines", dead).outcomes
    wait_for("it to rejoin", lambda: snapshot(fleet).status.may_fail == 1, 300)


def test_a_shutdown_ends_the_tasks(fleet: Operations) -> None:
    """Without a drain too, nothing is left for systemd's final wait of 90 s."""
    healthy = wait_for("the job", lambda: [a for a in snapshot(fleet).allocations if a.is_healthy])
    name = healthy[0].machine
    laboratory.stop(fleet.settings, name, timeout=300)
    laboratory.boot(fleet.settings, name)
    journal = inside(fleet.settings, name, "journalctl", "--boot=-1", "--unit=nomad-tasks")
    assert "killed (pid" in journal
    wait_for(
        "it to rejoin", lambda: all(each.is_in for each in snapshot(fleet).status.servers), 300
    )


def test_an_unplaceable_job_wakes_a_sleeping_member(
    fleet: Operations, muster: Muster, servers: list[str]
) -> None:
    (client,) = set(MACHINES) - set(servers)

    def status() -> tuple[str, str | None]:
        health = fleet.machine(client).health
        return health.status, health.downtime and health.downtime.kind

    assert ["off"] == fleet.run("power-off-machines", client).outcomes
    wait_for("it to be off", lambda: status() == ("off", "off"))
    assert ["woken"] == fleet.run("wake-machines", client).outcomes
    assert ("online", None) == status()

    wait_for("it to sleep", lambda: status() == ("off", "asleep"), 600)
    assert f"{client} does not answer" not in muster("cluster", "repair").stdout
    deployed = muster("job", "deploy", "probed", "--yes", "--set", "count=4")
    assert 0 == deployed.returncode, deployed
    assert client in {each.machine for each in snapshot(fleet).allocations}

    assert "COMPLETED" == fleet.run("scale-expert", name="web", count=0).state
    wait_for("it to sleep again", lambda: status() == ("off", "asleep"), 600)
    fleet.start("scale-expert", name="web", count=4)
    wait_for("it to wake", lambda: status() == ("online", None), 600)
    wait_for(
        "its instance", lambda: client in {a.machine for a in snapshot(fleet).allocations}, 300
    )


def test_the_api_retires_a_server_once_its_model_can_move(
    fleet: Operations, api: httpx.Client, servers: list[str]
) -> None:
    taker, _, leaving = servers
    for name in set(MACHINES) - {leaving}:
        choices.record(fleet.settings, fleet.machine(name).id, ModelChoice(is_stopped=True))
    assert "COMPLETED" == fleet.run("place-experts").state
    assert [leaving] == hosts(fleet, "expert-")

    def retire(*, drain: bool) -> httpx.Response:
        return api.post(f"/api/v1/machines/{leaving}/retire", params={"drain": drain})

    assert "no instance elsewhere" in retire(drain=True).text
    choices.record(fleet.settings, fleet.machine(taker).id, ModelChoice())
    assert "no instance elsewhere" in retire(drain=False).text
    accepted = retire(drain=True)
    assert 202 == accepted.status_code, accepted.text
    (entry,) = api.get(accepted.headers["Location"]).json()
    assert ["retired"] == fleet.end_of(entry["run"]).outcomes
    assert "ok" == api.get(accepted.headers["Location"]).json()[0]["outcome"]
    left = [fleet.machine(name) for name in MACHINES if name != leaving]
    after = asyncio.run(workload.snapshot(fleet.settings, left))
    assert [taker] == [each.machine for each in after.allocations if each.job != "web"]
    assert all(each.is_in for each in after.status.servers)
