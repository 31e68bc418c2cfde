"""Measure a model that the cluster serves: its speed beside the bare program's, and its start."""

import itertools
import json
import tempfile
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx

from bench.figures import Figure
from bench.plane import wait_for
from fleet.cluster.jobs import templates
from fleet.home.settings import Settings
from flows.steps.models.jobs import variables_for
from tasks.models.model_files import find_model
from tests.support.cluster_up import Muster, muster_up, settings_of
from tests.support.laboratory import inside

MODEL = "smollm2-135m"
MACHINE = "lab-1"
PLACED, DEPLOYED = f"expert-{MODEL}", "expert-of-mine"
_FOLDER = "/srv/muster/experts"
_BARE_PORT = "8999"
_SLOTS = 2
_PAIRS, _STARTS = 51, 3
_LIMIT = 120.0
_ASKED = {"prompt": "Once upon a time", "n_predict": 48, "ignore_eos": True, "cache_prompt": False}


def measure() -> list[Figure]:
    """One laboratory machine, which serves a small model."""
    place = ("expert", "place", "--yes", "--model", MODEL)
    with (
        tempfile.TemporaryDirectory(prefix="muster-bench-") as folder,
        settings_of(Path(folder) / "home") as settings,
        muster_up(settings, 1) as muster,
    ):
        _run(muster, *place)
        pairs = _pairs(settings)
        placed = [_seconds_to_first_token(muster, settings, PLACED, place) for _ in range(_STARTS)]
        _run(muster, "cluster", "stop", PLACED)
        deploy = ("deploy", _template(settings), "--yes")
        deployed = [
            _seconds_to_first_token(muster, settings, DEPLOYED, deploy) for _ in range(_STARTS)
        ]
    ratios = tuple(ours / alone for ours, alone in pairs)
    at_hand = "everything is on the machine's disk"
    return [
        Figure("a job's tokens/s beside the bare llama-server's", ratios, "×", "≥ 0.97", 3, MODEL),
        Figure("`muster deploy` → first token", tuple(deployed), "s", "≤ 15 s", 1, at_hand),
        Figure("`muster model place` → first token", tuple(placed), "s", "", 1, at_hand),
    ]


def _template(settings: Settings) -> str:
    """Write a job of the site's own that serves the same model; returns its name."""
    model = find_model(MODEL)
    own = {"name": DEPLOYED, "machines": [MACHINE], "moves": False}
    values = variables_for(model, [model]) | own
    site = settings.home / "site"
    (site / "nomad").mkdir(exist_ok=True)
    text = templates.render_own(site, "expert", values)
    (site / "nomad" / f"{DEPLOYED}.nomad.j2").write_text(text)
    return DEPLOYED


def _pairs(settings: Settings) -> list[tuple[float, float]]:
    """Tokens a second from the job, and from the same program that systemd runs beside it."""
    script = f"tr '\\0' '\\n' < /proc/$(pgrep --full --newest 'alias[ ]{MODEL}')/cmdline"
    job = inside(settings, MACHINE, "sh", "-c", script).splitlines()
    bare = [word.replace("/experts/", f"{_FOLDER}/") for word in job]
    bare[bare.index("--port") + 1] = _BARE_PORT
    start = ("systemd-run", "--unit=bare", "--setenv=OMP_WAIT_POLICY=passive")
    inside(settings, MACHINE, *start, *bare)
    ports = job[job.index("--port") + 1], _BARE_PORT
    # What the agent has already read there would make each word of the job a little slower.
    for slot, port in itertools.product(range(_SLOTS), ports):
        _speed(settings, port, id_slot=slot)
    found = []
    for turn in range(_PAIRS):
        order = ports if turn % 2 else reversed(ports)
        speeds = {port: _speed(settings, port) for port in order}
        found.append((speeds[ports[0]], speeds[ports[1]]))
    inside(settings, MACHINE, "systemctl", "stop", "bare")
    return found


def _speed(settings: Settings, port: str, **more: int) -> float:
    key = f"printf 'Authorization: Bearer %s' \"$(cat {_FOLDER}/key)\""
    curl = "curl --silent --fail --retry 30 --retry-connrefused --header @-"
    url = f"http://127.0.0.1:{port}/completion"
    ask = f"{key} | {curl} --json '{json.dumps(_ASKED | more)}' {url}"
    said = inside(settings, MACHINE, "sh", "-c", ask)
    return float(json.loads(said)["timings"]["predicted_per_second"])


def _seconds_to_first_token(
    muster: Muster, settings: Settings, job: str, start: Sequence[str]
) -> float:
    """From the command that starts the job to the agent's first word from it."""
    key = settings.chat_key_file.read_text().strip()
    url, headers = f"http://127.0.0.1:{settings.agent_port}", {"Authorization": f"Bearer {key}"}
    asked = {"model": job, "max_tokens": 1, "messages": [{"role": "user", "content": "Hello"}]}
    with httpx.Client(base_url=url, headers=headers, timeout=_LIMIT) as agent:

        def answers() -> bool:
            got = agent.post("/v1/chat/completions", json=asked)
            return got.is_success and got.headers.get("X-Muster-Expert") == job

        if answers():
            _run(muster, "cluster", "stop", job)
            wait_for("the model's end", lambda: not answers(), _LIMIT)
        with ThreadPoolExecutor(1) as thread:
            begun = time.monotonic()
            starting = thread.submit(_run, muster, *start)
            wait_for("the model's first token", answers, _LIMIT)
            seconds = time.monotonic() - begun
            starting.result()
    return seconds


def _run(muster: Muster, *words: str) -> None:
    done = muster(*words)
    if done.returncode:
        raise RuntimeError(done.stderr)
