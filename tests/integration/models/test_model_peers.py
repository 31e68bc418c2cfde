"""The jobs for prima.cpp and distributed-llama on two machines, with a fake for their programs."""

import hashlib
import logging
from collections.abc import Iterator

import pytest

from fleet.cluster import credentials
from fleet.cluster.jobs import templates
from lab.proxy_process import ensure_proxy
from standalone.base.redaction import Redactor
from tasks.cluster.deployment import deploy
from tasks.machines.ansible.events import End
from tests.support.cluster import Cluster, clone_of_three
from tests.support.laboratory import inside
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.root, pytest.mark.long, pytest.mark.timeout(1800)]

# Listens where the real programs do. A worker answers with its host's name and its start time;
# a server passes that on.
FAKE_PROGRAM = """#!/usr/bin/python3
import http.server, socket, sys, time, urllib.request
given = dict(zip(sys.argv, sys.argv[1:]))
is_server = sys.argv[0].endswith(("llama-server", "dllama-api"))
answer = f"{socket.gethostname()} {time.time()}".encode()
if is_server:
    open(given["--model"]).close()
    if "--api-key-file" in given:
        open(given["--api-key-file"]).close()
    worker = given.get("--workers") or f"{given['--next']}:{int(given['--data-port']) + 1}"
    answer = urllib.request.urlopen(f"http://{worker}").read()
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(answer)
port = given.get("--port") or int(given["--data-port"]) + int(given["--rank"])
http.server.HTTPServer((given.get("--host", ""), int(port)), Handler).serve_forever()
"""
FILES = ("program", "worker", "server", "tokenizer", "model")


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    with clone_of_three(tmp_path_factory.mktemp("peers") / "home") as made:
        ensure_proxy(made.settings)
        prepare(made)
        yield made


def prepare(cluster: Cluster) -> None:
    """Run the playbook, and serve the fake from machine `a`."""
    result = cluster.play("model_peers.yaml", only=["a", "b"])
    assert End.SUCCESSFUL == result.end, result
    script = (
        'mkdir /srv/files; printf %s "$0" > /srv/files/fake; '
        "systemd-run python3 -m http.server --directory /srv/files 8000"
    )
    inside(cluster.settings, "a", "sh", "-c", script, FAKE_PROGRAM)


def get(cluster: Cluster, machine: str, address: str) -> str:
    return inside(cluster.settings, machine, "sh", "-c", f"curl -sm 10 http://{address} || true")


def api_port(cluster: Cluster) -> int | None:
    token = credentials.token_of(cluster.settings, "consul")
    found = cluster.ask("a", "health/service/expert?passing", token)
    return found[0]["Service"]["Port"] if isinstance(found, list) and found else None


@pytest.mark.parametrize(
    ("name", "port"), [("primacpp", 18611), ("distributed-llama", 18731)], ids=["prima", "dllama"]
)
def test_machines_work_together_and_are_closed_to_others(
    cluster: Cluster, name: str, port: int
) -> None:
    """If a worker crashes, the server restarts with it."""
    a, b = (cluster.machines[each].address for each in "ab")
    sha256 = hashlib.sha256(FAKE_PROGRAM.encode()).hexdigest()
    given = {"machines": "a,b", "memory": 128, "disk": 200}
    for each in FILES:
        given |= {each: f"http://{a}:8000/fake", f"{each}_sha256": sha256}
    text = templates.render_own(
        cluster.settings.site,
        name,
        templates.with_members(list(cluster.machines.values()), given),
    )
    cluster.on_nomad(lambda jobs: deploy(jobs, text, Redactor(), logging.getLogger(__name__)))

    api = wait_for("a healthy expert", lambda: api_port(cluster))
    first = get(cluster, "a", f"127.0.0.1:{api}")
    assert first.startswith("b ")
    assert first == get(cluster, "b", f"127.0.0.1:{port}")
    tunnel = f"{b}:{port - 2}"
    assert ["", "", ""] == [
        get(cluster, "b", f"{a}:{api}"),
        get(cluster, "a", f"{b}:{port}"),
        get(cluster, "a", tunnel),
    ]

    listener = f"ss -Hltnp 'sport = {port}' | grep -oP 'pid=\\K[0-9]+'"
    inside(cluster.settings, "b", "sh", "-c", f"kill -KILL $({listener})")
    wait_for("a new worker", lambda: get(cluster, "a", f"127.0.0.1:{api}") not in {"", first})
    cluster.on_nomad(lambda jobs: jobs.stop(name))
    wait_for("the expert to leave Consul", lambda: api_port(cluster) is None)
