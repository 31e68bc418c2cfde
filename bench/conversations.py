"""Measure eight simultaneous conversations on two llama.cpp servers, against one such server.

Each server has one core and a member's options. Every answer has the same length, and the
system prompt is read beforehand. Another model: `python -m bench.conversations MODEL`.
"""

import argparse
import asyncio
import os
import re
import tempfile
import time
from collections import Counter
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path

from agent_app.llm.experts import Expert
from agent_app.routing.router import Router
from bench.figures import Figure, markdown
from fleet.home.settings import Settings
from tasks.models.local.server import prefix_options
from tests.conftest import free_port
from tests.support.llama_server import LlamaServer, llama_server, model_file, wait_until_serving
from tests.support.waiting import until

MODEL = "smollm3-3b"
CITIES = ("Rome", "Paris", "London", "Berlin", "Vienna", "Madrid", "Tokyo", "Boston")
_SYSTEM = [{"role": "system", "content": "Be brief."}]
_ANSWER = {"max_tokens": 12, "ignore_eos": True, "temperature": 0}
_OPTIONS = ("--threads", "1", "--load-mode", "none", "--fit", "off", "--reasoning", "off")
_READ = re.compile(r"prompt eval time =.*?/ *(\d+) tokens")


async def _converse(router: Router, city: str) -> None:
    messages = [*_SYSTEM]
    for question in (f"{city} is known for what?", "And its food?"):
        messages.append({"role": "user", "content": question})
        request = {"messages": messages, **_ANSWER}
        made = await router.complete(request, conversation=city, prefix=_SYSTEM)
        messages.append({"role": "assistant", "content": made.text})


def _tokens_read(servers: Sequence[LlamaServer]) -> int:
    return sum(int(count) for each in servers for count in _READ.findall(each.log.read_text()))


async def _timed(what: str, servers: Sequence[LlamaServer], home: Path) -> Figure:
    router = Router(Settings(home=home, local_expert=False, experts=(), consul_url=None))
    experts = [
        Expert(name=f"pc-{number}", base_url=f"{each.url}/v1", source="consul")
        for number, each in enumerate(servers)
    ]
    router.roster.replace("consul", experts)
    await router.start()
    try:
        await until("the slots", lambda: all(each.slots for each in router.roster.experts()))
        await asyncio.gather(
            *(router.prefixes.restore(e, _SYSTEM) for e in router.roster.experts())
        )
        before, began = _tokens_read(servers), time.perf_counter()
        await asyncio.gather(*(_converse(router, city) for city in CITIES))
        seconds = time.perf_counter() - began
    finally:
        await router.stop()
    shares = " + ".join(map(str, Counter(each.expert for each in router.records).values()))
    written = sum(each.completion_tokens or 0 for each in router.records)
    note = f"{shares} answers; {_tokens_read(servers) - before} tokens read, {written} written"
    return Figure(f"eight conversations on {what}", (seconds,), "s", "", 1, note)


def measure(model: str = MODEL) -> list[Figure]:
    cores = sorted(os.sched_getaffinity(0))
    if not cores[1:]:
        raise RuntimeError("This benchmark needs two cores.")
    model_file(model)
    with ExitStack() as stack:
        home = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="muster-bench-")))
        servers: list[LlamaServer] = []
        for core in cores[:2]:
            options = [*_OPTIONS, *prefix_options(home / str(core))]
            server = llama_server(model, free_port(), context=1024, options=options, wait=False)
            os.sched_setaffinity(0, {core})  # the server inherits it
            try:
                servers.append(stack.enter_context(server))
            finally:
                os.sched_setaffinity(0, cores)
        for each in servers:
            wait_until_serving(each, timeout=300)
        # Two go first, so that anything warm favours the single server.
        two = asyncio.run(_timed("two servers", servers, home))
        one = asyncio.run(_timed("one server", servers[:1], home))
    ratio = one.median / two.median
    return [one, two, Figure("throughput of two servers ÷ one", (ratio,), "×", "≥ 1.7", 2, model)]


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("model", nargs="?", default=MODEL)
    print(markdown(measure(parser.parse_args().model)))
