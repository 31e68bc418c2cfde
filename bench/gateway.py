"""Compare the gateway with LiteLLM's proxy: added latency, and failures when experts die."""

import json
import random
import subprocess
import sys
import threading
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass

import httpx

from bench import litellm_proxy
from bench.experts import KEY, TEXT, ExpertProcess, experts, free_port, wait_until_ok
from bench.figures import Figure
from fleet.home.settings import CHECKOUT

REQUESTS = 150
WARM = 20
UNDER_FIRE = 200
AT_ONCE = 4
_BODY = {"model": "auto", "messages": [{"role": "user", "content": "hello"}], "stream": True}


@dataclass(frozen=True)
class StreamedAnswer:
    """One streamed answer: whether it was complete, and the seconds to its first word and end."""

    whole: bool
    first: float
    seconds: float


def measure() -> list[Figure]:
    """Ask both proxies in turn, with the same experts behind them."""
    note = f"LiteLLM {litellm_proxy.version()}, 1 worker each, loopback"
    with experts("one", "two") as pair, gateway(pair) as ours, litellm_proxy.proxy(pair) as theirs:
        figures = _latencies({"direct": pair[0].url, "Muster": ours, "LiteLLM": theirs}, note)
    with experts("one", "two", pause=0.01) as pair, gateway(pair) as ours:
        figures.append(_failures("Muster", ours, pair, "0 of 200"))
    with experts("one", "two", pause=0.01) as pair, litellm_proxy.proxy(pair) as theirs:
        figures.append(_failures("LiteLLM", theirs, pair, "–"))
    return figures


@contextmanager
def gateway(pair: Sequence[ExpertProcess]) -> Iterator[str]:
    """Run our gateway for these experts in a process of its own; yields its base URL."""
    port = free_port()
    entries = [f"{expert.name}={expert.url}" for expert in pair]
    process = subprocess.Popen(
        [sys.executable, "-m", "bench.gateway_server", str(port), *entries],
        cwd=CHECKOUT,
        stdin=subprocess.DEVNULL,
    )
    try:
        wait_until_ok(f"http://127.0.0.1:{port}/healthz", process)
        yield f"http://127.0.0.1:{port}/v1"
    finally:
        process.terminate()
        process.wait(20)


def ask(http: httpx.Client, url: str) -> StreamedAnswer:
    """Ask one question and read the streamed answer to its end."""
    began = time.perf_counter()
    first, text, done = 0.0, "", False
    try:
        with http.stream("POST", f"{url}/chat/completions", json=_BODY) as response:
            for line in response.iter_lines():
                if not line.startswith("data: ") or response.status_code != httpx.codes.OK:
                    continue
                if line == "data: [DONE]":
                    done = True
                    continue
                choices = json.loads(line[6:]).get("choices") or [{}]
                piece = (choices[0].get("delta") or {}).get("content") or ""
                if piece and not first:
                    first = time.perf_counter() - began
                text += piece
    except httpx.HTTPError:
        done = False
    return StreamedAnswer(done and text == TEXT, first, time.perf_counter() - began)


def _client() -> httpx.Client:
    return httpx.Client(trust_env=False, timeout=30, headers={"Authorization": f"Bearer {KEY}"})


def _latencies(urls: dict[str, str], note: str) -> list[Figure]:
    """The time that each proxy adds to a direct request; asked in turn, under the same load."""
    times: dict[str, list[StreamedAnswer]] = {name: [] for name in urls}
    with _client() as http:
        for number in range(WARM + REQUESTS):
            for name, url in urls.items():
                heard = ask(http, url)
                if not heard.whole:
                    raise RuntimeError(f"{name} did not answer")
                if number >= WARM:
                    times[name].append(heard)
    figures = []
    for name, goal in (("Muster", "lower than LiteLLM's"), ("LiteLLM", "–")):
        pairs = list(zip(times[name], times["direct"], strict=True))
        firsts = tuple((one.first - direct.first) * 1000 for one, direct in pairs)
        wholes = tuple((one.seconds - direct.seconds) * 1000 for one, direct in pairs)
        figures.append(Figure(f"{name}: added to the first token", firsts, "ms", goal, 1, note))
        figures.append(Figure(f"{name}: added to 20 tokens", wholes, "ms", goal, 1, note))
    return figures


def _failures(name: str, url: str, pair: Sequence[ExpertProcess], goal: str) -> Figure:
    """How many of 200 requests get no complete answer while the experts are killed in turn."""
    over = threading.Event()
    kills: list[float] = []
    killer = threading.Thread(target=_kill_in_turn, args=(pair, over, kills))
    with _client() as http:
        for _ in range(WARM):
            ask(http, url)
        killer.start()
        try:
            with ThreadPoolExecutor(AT_ONCE) as pool:
                answers = list(pool.map(lambda _: ask(http, url), range(UNDER_FIRE)))
        finally:
            over.set()
            killer.join()
    failed = sum(not answer.whole for answer in answers)
    slowest = max(answer.seconds for answer in answers)
    note = f"{len(kills)} × kill -9, {AT_ONCE} at once; slowest {slowest:.1f} s"
    what = f"{name}: failed of {UNDER_FIRE} while experts are killed"
    return Figure(what, (float(failed),), "", goal, 0, note)


def _kill_in_turn(pair: Sequence[ExpertProcess], over: threading.Event, kills: list[float]) -> None:
    """Kill and restart the experts in turn, so that one of them is always running."""
    chance = random.Random(7)
    while not over.is_set():
        for expert in pair:
            if over.wait(chance.uniform(0.2, 0.5)):
                return
            expert.kill()
            kills.append(time.monotonic())
            over.wait(0.3)
            expert.start()
