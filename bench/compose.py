"""Approval to healthy for Miniflux and PostgreSQL, beside `docker compose up --wait`.

Both run on the same laboratory machine, which has Docker and one idle application already, and get
the same images from a registry on its neighbour. Muster's time runs from the creation of its run
until it records the application as healthy. With
`MUSTER_TEST_STAND=<home>` it uses the `up --lab 2` that runs in that home.
"""

import os
import time
from pathlib import Path

import psutil

from bench.figures import Figure
from bench.usage import Tree, total
from fleet.applications.job import RUNNER
from lab.machine import list_machines
from tests.support.compose_lab import READER, ComposeLab, compose_lab
from tests.support.page_stand import attached_stand, started_stand

RUNS = 3
_COMPOSE = "docker compose --project-name peer --file /run/peer.yaml"
_RESIDENT = "services: {idle: {image: busybox, command: sleep 1d}}"
_PARTS = {"executor": "nomad executor", "log collector": "nomad logmon", "runner": "-compose run"}
_SHAPE = "tc qdisc replace dev eth0 root tbf rate 50mbit burst 256kb latency 100ms"


def measure() -> list[Figure]:
    running = os.environ.get("MUSTER_TEST_STAND")
    with attached_stand(Path(running)) if running else started_stand() as stand:
        lab = compose_lab(stand)
        lab.deploy("resident", _RESIDENT)  # installs Docker, and lets Nomad run applications
        return [*compare(lab), own_memory(lab)]


def own_memory(lab: ComposeLab) -> Figure:
    """What each running application costs beside its containers and Docker."""

    def part(process: psutil.Process) -> str:
        command = " ".join(process.cmdline())
        return next((name for name, words in _PARTS.items() if words in command), "")

    (leader,) = (x.leader_pid for x in list_machines(lab.stand.settings) if x.name == lab.client)
    count = len(lab.shell(f"pgrep --full '^{RUNNER[0]} .* run '").split())
    used = Tree([leader or 0], part).mebibytes("Pss_Anon")
    shares = {name: used.get(name, 0) / count for name in _PARTS}
    return total("an application's own memory, not backed by files", [shares], "MiB", "≤ 45 MiB")


def compare(lab: ComposeLab) -> list[Figure]:
    """A first deployment, without images or data; the registry at full speed, then as over DSL."""
    lab.shell(f"cat >/run/peer.yaml <<'END'\n{READER}END")
    figures = []
    for link, script in {"unthrottled": "true", "50 Mbit/s": _SHAPE}.items():
        lab.shell(script, lab.server)
        runs = [(*_muster(lab), _peer(lab)) for _ in range(RUNS)]
        muster, rest, peer = zip(*runs, strict=True)
        figures += [
            Figure("Compose file: approval → healthy", muster, "s", "–", 1, link),
            Figure("healthy → the command ends", rest, "s", "–", 1, link),
            Figure("`docker compose up --wait`", peer, "s", "–", 1, link),
            Figure("Muster / Compose", tuple(a / b for a, _, b in runs), "×", "≤ 1.3 ×", 2, link),
        ]
    lab.shell("tc qdisc delete dev eth0 root", lab.server)
    return figures


def _muster(lab: ComposeLab) -> tuple[float, float]:
    """The seconds until it is healthy, and from then until the command ends."""
    lab.deploy("reader", READER)
    ended, runs = time.time(), lab.stand.prefect.recent_runs()
    healthy = (lab.stand.settings.home / "jobs/applications/reader.json").stat().st_mtime
    lab.muster("job", "remove", "reader", "--delete-data", "--yes")
    approved = max(run.created for run in runs if run.created and run.flow == "deploy-expert")
    return healthy - approved.timestamp(), ended - healthy


def _peer(lab: ComposeLab) -> float:
    assert not lab.shell("docker images --quiet postgres"), "the image would not be pulled"
    began = time.perf_counter()
    lab.shell(f"{_COMPOSE} up --wait")
    seconds = time.perf_counter() - began
    lab.shell(f"{_COMPOSE} down --volumes --rmi all")
    return seconds
