"""The jobs of split models as a real Nomad reads them, and their shell scripts, executed."""

import hashlib
import os
import re
import socket
import subprocess
import threading
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import accumulate
from pathlib import Path
from typing import Any

import psutil
import pytest

from clients.cluster.job_addresses import move_jobs
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from fleet.cluster.jobs.templates import render_own
from standalone.base.product import PRODUCT
from tests.support.nomad import dev_nomad

MODEL = bytes(range(256)) * 400
SHA256 = hashlib.sha256(MODEL).hexdigest()
FILES = ("program", "worker", "server", "tokenizer", "model")
GIVEN = {
    "members": {name: f"192.0.2.{number}" for number, name in enumerate("abcd", 1)},
    "memory": 64,
    **{name: f"http://127.0.0.1:9/{name}" for name in FILES},
    **{f"{name}_sha256": SHA256 for name in FILES},
}
Block = dict[str, Any]


@pytest.fixture(scope="module")
def nomad(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Nomad]:
    with dev_nomad(tmp_path_factory.mktemp("nomad")) as agent:
        yield Nomad(agent.url, machine=agent.machine)


@pytest.fixture(scope="module")
def jobs(nomad: Nomad) -> Jobs:
    return Jobs(nomad)


def groups(jobs: Jobs, name: str, variables: Block) -> list[Block]:
    """A template's groups, after Nomad has validated and planned the job."""
    job = jobs.parse(render_own(PRODUCT / "no-site", name, variables))
    assert (f"+ {job.name}",) == jobs.plan(job).changes
    return job.body["TaskGroups"]


def option(arguments: list[str], name: str) -> str:
    return arguments[arguments.index(name) + 1]


def arguments_of(group: Block) -> list[str]:
    return group["Tasks"][-1]["Config"]["args"]


def execute(config: Block, **environment: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [config["command"], *config["args"]],
        env={"PATH": os.defpath} | environment,
        capture_output=True,
        text=True,
        check=False,
        timeout=120,
    )


def test_only_the_first_rank_of_prima_cpp_is_a_server(jobs: Jobs) -> None:
    """The others run llama-cli, and the API has a key and stays on its machine."""
    ring = groups(jobs, "primacpp", GIVEN | {"machines": "a,b,c", "layers": "8,4,4"})
    commands = [each[each.index("--") + 1 :] for each in map(arguments_of, ring)]
    assert ["llama-server", "llama-cli", "llama-cli"] == [each[0] for each in commands]
    assert ["0", "1", "2"] == [option(each, "--rank") for each in commands]
    wanted = {"--host": "127.0.0.1", "--api-key-file": "/experts/key", "--layer-window": "8,4,4"}
    assert wanted == {name: option(commands[0], name) for name in wanted}


def test_the_firewall_covers_every_rank_of_prima_cpp(jobs: Jobs) -> None:
    """It supports 32, and adds the rank to both ports."""
    arguments = arguments_of(groups(jobs, "primacpp", GIVEN | {"machines": "a,b"})[0])
    rules = (PRODUCT / "roles/expert/files/peers.nft").read_text()
    for name in ("--data-port", "--signal-port"):
        port = int(option(arguments, name))
        assert f"{port}-{port + 31}" in rules


def test_prima_cpp_on_one_machine_needs_no_worker_and_no_launcher(jobs: Jobs) -> None:
    given = {name: value for name, value in GIVEN.items() if not name.startswith("worker")}
    [group] = groups(jobs, "primacpp", given | {"machines": "a"})
    assert "local/llama-server" == group["Tasks"][-1]["Config"]["command"]
    assert "127.0.0.1" == option(arguments_of(group), "--host")


@pytest.mark.parametrize("machines", ["a", "a,b", "a,b,c,d"])
def test_distributed_llama_listens_on_loopback_only(jobs: Jobs, machines: str) -> None:
    """Its server is given the port of each worker."""
    *workers, server = map(
        arguments_of, groups(jobs, "distributed-llama", GIVEN | {"machines": machines})
    )
    assert {"127.0.0.1"} == {option(each, "--host") for each in (*workers, server)}
    addresses = [f"127.0.0.1:{option(each, '--port')}" for each in workers]
    assert addresses == [each for each in server if each.startswith("127.0.0.1:")]


def test_the_check_of_distributed_llama_opens_no_connection(jobs: Jobs) -> None:
    """A connection without a request would end it, and a request waits for the current answer."""
    [group] = groups(jobs, "distributed-llama", GIVEN | {"machines": "a"})
    [check] = group["Services"][0]["Checks"]
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = str(server.getsockname()[1])
        arguments = [each.replace("${NOMAD_PORT_http}", port) for each in check["Args"]]
        config = {"command": check["Command"], "args": arguments}
        assert 0 == execute(config).returncode
        server.setblocking(False)
        with pytest.raises(BlockingIOError):
            server.accept()
    assert 2 == execute(config).returncode


class FlakyServer(ThreadingHTTPServer):
    """Serves MODEL, but hangs up after each number of bytes in `cuts`."""

    cuts: list[int]
    starts: list[int]
    resumes = True


class _Handler(BaseHTTPRequestHandler):
    server: FlakyServer

    def do_GET(self) -> None:
        wanted = self.headers.get("Range", "bytes=0-") if self.server.resumes else "bytes=0-"
        start = int(wanted.removeprefix("bytes=").removesuffix("-"))
        self.server.starts.append(start)
        if start >= len(MODEL):
            self.send_error(416)
            return
        self.send_response(206 if start else 200)
        if start:
            self.send_header("Content-Range", f"bytes {start}-{len(MODEL) - 1}/{len(MODEL)}")
        self.send_header("Content-Length", str(len(MODEL) - start))
        self.end_headers()
        self.wfile.write(MODEL[start:][: self.server.cuts.pop(0) if self.server.cuts else None])


@pytest.fixture
def server() -> Iterator[FlakyServer]:
    with FlakyServer(("127.0.0.1", 0), _Handler) as made:
        made.cuts, made.starts = [], []
        threading.Thread(target=made.serve_forever, args=(0.01,)).start()
        yield made
        made.shutdown()


def download(
    jobs: Jobs, server: FlakyServer, folder: Path, sha256: str = SHA256
) -> subprocess.CompletedProcess[str]:
    """Run the download task with `folder` as its allocation's, and without its pauses."""
    url = f"http://127.0.0.1:{server.server_port}/a[1].gguf?b=$(false)&c='d'"
    given = GIVEN | {"machines": "a", "model": url, "model_sha256": sha256}
    task = groups(jobs, "primacpp", given)[0]["Tasks"][0]
    assert not task["Artifacts"]
    (folder / "data").mkdir(exist_ok=True)
    if not (folder / "sleep").exists():
        (folder / "sleep").symlink_to("/bin/true")
    path = f"{folder}:{os.defpath}"
    return execute(task["Config"], **task["Env"], NOMAD_ALLOC_DIR=str(folder), PATH=path)


def test_a_download_resumes_as_long_as_it_progresses(
    jobs: Jobs, server: FlakyServer, tmp_path: Path
) -> None:
    """The next start downloads nothing."""
    server.cuts = [1000] * 9
    for _ in range(2):
        assert 0 == download(jobs, server, tmp_path).returncode
    assert list(range(0, 10_000, 1000)) == server.starts
    assert MODEL == (tmp_path / "data" / "model.gguf").read_bytes()


def test_a_download_restarts_if_the_server_cannot_resume(
    jobs: Jobs, server: FlakyServer, tmp_path: Path
) -> None:
    server.cuts, server.resumes = [1000], False
    assert 0 == download(jobs, server, tmp_path).returncode
    assert MODEL == (tmp_path / "data" / "model.gguf").read_bytes()


def test_a_complete_but_unverified_download_is_kept_and_an_old_model_is_not(
    jobs: Jobs, server: FlakyServer, tmp_path: Path
) -> None:
    data = tmp_path / "data"
    data.mkdir()
    (data / f"{SHA256}.part").write_bytes(MODEL)
    (data / "model.gguf").write_text("old")
    (data / ("0" * 64)).write_text("older")
    assert 0 == download(jobs, server, tmp_path, SHA256.upper()).returncode
    assert [len(MODEL)] == server.starts
    assert {SHA256: MODEL, "model.gguf": MODEL} == {f.name: f.read_bytes() for f in data.iterdir()}


def test_a_download_without_progress_fails(jobs: Jobs, server: FlakyServer, tmp_path: Path) -> None:
    server.cuts = [0] * 100
    done = download(jobs, server, tmp_path)
    assert (1, 6) == (done.returncode, len(server.starts))
    assert "The model cannot be downloaded" in done.stderr


def test_a_model_with_another_hash_is_deleted(
    jobs: Jobs, server: FlakyServer, tmp_path: Path
) -> None:
    done = download(jobs, server, tmp_path, "0" * 64)
    assert 1 == done.returncode
    assert f"SHA-256 is {SHA256}" in done.stderr
    assert [] == list((tmp_path / "data").iterdir())


def test_other_addresses_are_left_to_nomad(jobs: Jobs) -> None:
    source = "s3::http://127.0.0.1:9/bucket/model.gguf"
    [group] = groups(jobs, "primacpp", GIVEN | {"machines": "a", "model": source})
    assert [source] == [each["GetterSource"] for each in group["Tasks"][0]["Artifacts"]]


@pytest.mark.parametrize("name", sorted(each.name for each in PRODUCT.glob("nomad/*.nomad.j2")))
def test_a_group_with_services_has_a_shutdown_delay(jobs: Jobs, name: str) -> None:
    """Nomad 2 warns about a job without one."""
    folders = dict.fromkeys(("home", "product", "settings"), "/srv")
    given = GIVEN | {"name": "job", "sha256": SHA256, "context": 512, "tools": False, "domains": []}
    given |= {"machine": "a", "machines": "a,b", "moves": False, "port": 5585, "folders": folders}
    given |= {"parts": [{"machine": "a", "layers": 1, "memory": 64}], "url": "", "user": "nobody"}
    text = render_own(PRODUCT / "no-site", name.partition(".")[0], given | {"version": "1"})
    found = jobs.parse(text).body["TaskGroups"]
    assert [10**9] == [group["ShutdownDelay"] for group in found if group["Services"]]


def split(jobs: Jobs, *layers: int) -> list[Block]:
    parts = [
        {"machine": f"m{number}", "address": f"192.0.2.{number}", "layers": count, "memory": 64}
        for number, count in enumerate(layers)
    ]
    given = {"name": "split", "model": "m", "sha256": SHA256, "context": 512, "tools": False}
    return groups(jobs, "llamacpp-rpc", given | {"domains": [], "port": 5585, "parts": parts})


def test_a_split_model_follows_two_machines_that_swap(nomad: Nomad, jobs: Jobs) -> None:
    nomad.api.jobs.register_job({"Job": {"ID": "swapped", "TaskGroups": split(jobs, 1, 1, 1)}})
    for _ in range(2):
        move_jobs(nomad, addresses={"m1": "192.0.2.2", "m2": "192.0.2.1"}, awaited={}, moved=set())
    job = nomad.api.job.get_job("swapped")
    found = re.findall(r"(accept|connect) = 192.0.2.(\d)", str(job))
    assert [(kind, host) for kind in ("accept", "connect") for host in "2211"] == found
    assert 1 == job["Version"]


@pytest.mark.parametrize("layers", [(18, 18), (10, 10, 10), (1, 1, 1, 1), (23, 1, 12), (5, 30, 1)])
def test_each_machine_gets_the_planned_layers(jobs: Jobs, layers: tuple[int, ...]) -> None:
    """By the rule of llama.cpp b11434, src/llama-model.cpp, where the output is one more layer."""
    arguments = arguments_of(split(jobs, *layers)[-1])
    remote = int(option(arguments, "--n-gpu-layers"))
    ends = list(accumulate(map(int, option(arguments, "--tensor-split").split(","))))
    first = sum(layers) + 1 - remote
    *ordinary, output = (
        0 if layer < first else 1 + bisect_right(ends, (layer - first) * ends[-1] / remote)
        for layer in range(sum(layers) + 1)
    )
    assert dict(enumerate(layers)) == Counter(ordinary)
    assert len(layers) - 1 == output


def test_a_worker_uses_every_core(jobs: Jobs) -> None:
    """Only the launcher, which verifies the cache, may turn it on."""
    config = split(jobs, 1, 1)[0]["Tasks"][-1]["Config"]
    config["args"][-1] = config["args"][-1].replace("/usr/bin/python3", "echo")
    cores = min(psutil.cpu_count(logical=False) or 1, len(os.sched_getaffinity(0)))
    done = execute(config, NOMAD_PORT_layers="7")
    wanted = f" -- /experts/bin/ggml-rpc-server --host 127.0.0.1 --port 7 --threads {cores}\n"
    assert done.stdout.endswith(wanted)
