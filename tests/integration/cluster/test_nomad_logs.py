"""Job addresses, capacity and logs from a real Nomad: in the client, the CLI, chat and the API."""

import asyncio
import json
import os
import subprocess
import sys
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import pytest

from clients.cluster import connection
from clients.cluster.consul import Consul
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.nomad_logs import LogReader
from clients.cluster.shared_connection import SharedConnection
from clients.errors import NotFound, ServiceUnreachable
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.agent import Stage, agent_settings, run_agent
from tests.support.agent_web import web_stage
from tests.support.command_line import run_muster
from tests.support.nomad import DevNomad, dev_nomad
from tests.support.waiting import until, wait_for

WEB = r"seq 3; echo at $NOMAD_ADDR_http; printf '\033[31moops\007\n' >&2; exec sleep 3600"


@pytest.fixture(scope="module")
def nomad(tmp_path_factory: pytest.TempPathFactory) -> Iterator[DevNomad]:
    with dev_nomad(tmp_path_factory.mktemp("nomad")) as running:
        running.run_job("web", WEB, count=2)
        wait_for("the output", lambda: 4 == len([text for text in tail(running, "web") if text]))
        yield running


def client(nomad: DevNomad) -> Nomad:
    return Nomad(nomad.url, machine=nomad.machine)


def tail(nomad: DevNomad, job: str, lines: int = 1) -> list[str]:
    return [log.text for log in LogReader(job, str, lines=lines).read(client(nomad))]


def address(nomad: DevNomad) -> str:
    """The address that the job itself was given."""
    return tail(nomad, "web")[0].split()[1]


def test_the_command_line_shows_addresses_and_logs(nomad: DevNomad, tmp_path: Path) -> None:
    def muster(*arguments: str) -> subprocess.CompletedProcess[str]:
        return run_muster("job", *arguments, MUSTER_HOME=str(tmp_path), MUSTER_NOMAD_URL=nomad.url)

    assert f"lab-1 (http {address(nomad)})" in muster("status", "web").stdout
    assert address(nomad) in muster("status").stdout
    lines = muster("logs", "Web", "-n", "2").stdout.splitlines()
    assert ["3", f"at {address(nomad)}", "oops"] == [line.split(" | ")[1] for line in lines[:3]]
    assert 4 == len(json.loads(muster("logs", "web", "--json").stdout))
    assert "Did you mean web?" in muster("logs", "webb").stderr
    assert "has not run on lab-9" in muster("logs", "web", "--machine", "lab-9").stderr


def test_following_prints_each_line_once_across_rotation_and_replacement(
    nomad: DevNomad, tmp_path: Path
) -> None:
    go, output, count = tmp_path / "go", tmp_path / "output", 30_000
    script = (
        f"echo ready; until [ -e {go} ]; do sleep 1; done; seq -f %050g {count}; exec sleep 3600"
    )
    nomad.run_job("counter", script)
    command = [sys.executable, "-m", "cli", "job", "logs", "counter", "-f"]
    variables = os.environ | {"MUSTER_HOME": str(tmp_path), "MUSTER_NOMAD_URL": nomad.url}
    with (
        output.open("w") as file,
        subprocess.Popen(command, stdout=file, env=variables, cwd=PRODUCT) as process,
    ):
        try:
            wait_for("the first line", lambda: "ready" in output.read_text())
            go.touch()
            wait_for("the last number", lambda: f"0{count}\n" in output.read_text())
            nomad.run_job("counter", "echo replaced; exec sleep 3600")
            wait_for("the new allocation", lambda: "replaced" in output.read_text())
        finally:
            process.terminate()
    expected = ["ready", *(f"{n:050}" for n in range(1, count + 1)), "replaced"]
    assert expected == [line.split(" | ")[1] for line in output.read_text().splitlines()]


def test_a_finished_job_with_an_odd_name_keeps_its_log(nomad: DevNomad) -> None:
    name = "<b>once?#"
    nomad.run_job(name, "seq 100000; printf end", kind="batch")
    wait_for("its end", lambda: "dead" == Jobs(client(nomad)).report(name).state.status)
    wait_for("its log", lambda: ["100000\nend", ""] == tail(nomad, name, 2))
    with pytest.raises(NotFound):
        Jobs(client(nomad)).report("../nodes")


def test_the_api_has_jobs_capacity_and_logs(nomad: DevNomad, tmp_path: Path) -> None:
    with web_stage(tmp_path, nomad_url=nomad.url) as web, web.client() as http:
        assert address(nomad) in http.get("/api/cluster/jobs").text
        assert 2 == http.get("/api/cluster/job?name=web").json()["state"]["running"]
        assert "oops\n" == http.get("/api/cluster/logs?job=web").json()[1]["text"]
        assert 404 == http.get("/api/cluster/logs?job=none").status_code
        [machine] = http.get("/api/cluster/capacity").json()
    assert (2000, 2048 << 20) == (machine["cpu_mhz"], machine["memory_bytes"])
    assert machine["memory_used_bytes"] / (64 << 20) == machine["cpu_used_mhz"] / 50 >= 2


def test_chat_answers_from_nomad(nomad: DevNomad, sqlite_api: Api, tmp_path: Path) -> None:
    sqlite_api.add("lab-1")
    settings = agent_settings(
        tmp_path / "agent", nomad_url=nomad.url, api_port=sqlite_api.settings.api_port
    )
    settings.operator_key_file.parent.mkdir(parents=True)
    settings.operator_key_file.write_text(OPERATOR_KEY)
    expected = {
        "where does web run?": "On lab-1",
        "what is the address of web?": address(nomad),
        "which jobs run on lab-1?": "web runs, 2 times.",
        "show me the logs of web": "oops",
        "how much memory is left in the cluster?": "of 2048 MiB",
        "Wo läuft web?": "web läuft 2-mal. Auf lab-1",
    }

    async def scene(stage: Stage) -> None:
        for question, part in expected.items():
            assert part in (await stage.says(question))[0]

    run_agent(settings, scene)


def test_pollers_share_a_connection_until_it_fails_or_idles(
    nomad: DevNomad,
    make_consul: Callable[..., Any],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    consul, events = make_consul(), []
    settings = Settings(home=tmp_path, consul_url=consul.url)

    @asynccontextmanager
    async def fake_ssh_tunnel(_: Settings, machines: Any) -> AsyncIterator[connection.Neighbours]:
        events.append("open")
        yield connection.Neighbours(machines, Consul(settings), client(nomad), "leader")
        events.append("close")

    async def no_machines() -> list[Any]:
        return []

    async def use(shared: SharedConnection, error: Exception | None = None) -> None:
        async with shared.connect(settings, []):
            if error:
                raise error

    async def scene() -> None:
        shared = SharedConnection(settings, no_machines, idle_seconds=0)
        async with shared.connect(settings, []):
            await asyncio.gather(*(use(shared) for _ in range(5)))
            assert ["open"] == events
            with pytest.raises(ServiceUnreachable):
                await use(shared, ServiceUnreachable("Nomad is down."))
            await use(shared)
            assert ["open", "close", "open"] == events
        await until("the idle connection to close", lambda: ["open", "close"] * 2 == events)

    monkeypatch.setattr(connection, "reached", fake_ssh_tunnel)
    asyncio.run(scene())
