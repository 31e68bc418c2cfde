"""A warm turn with the llama.cpp that Muster builds for a Core 2. The first run builds it.

This measures the instruction set, not the CPU: a real Core 2 does less in each cycle.
"""

import httpx

from bench.figures import Figure
from fleet.home.settings import Settings
from tasks.models.llama_cpp import build_cache
from tasks.models.model_files import find_model
from tasks.models.speed import PLANNER_TURN, Host, call_seconds
from tests.conftest import free_port
from tests.support.llama_server import llama_server

MODEL = "smollm3-3b"
RUNS = 3
_CORE_2_DUO = Host(memory=8 << 30, cores=2, level="x86-64", ssse3=True)


def measure() -> list[Figure]:
    engine = build_cache.build(Settings(), lambda *_: None, target="ssse3")
    read, written = PLANNER_TURN
    body = {"prompt": [*range(1000, 1000 + read)], "n_predict": written}
    body |= {"ignore_eos": True, "cache_prompt": False}
    with llama_server(MODEL, free_port(), engine=engine, options=("--threads", "2")) as server:
        url = f"{server.url}/completion"
        answers = [httpx.post(url, json=body, timeout=600, trust_env=False) for _ in range(RUNS)]
    timings = [answer.raise_for_status().json()["timings"] for answer in answers]
    turns = tuple((each["prompt_ms"] + each["predicted_ms"]) / 1000 for each in timings)
    shown = call_seconds(find_model(MODEL), _CORE_2_DUO)
    note = f"{read} + {written} tokens; Muster estimates {shown:.0f} s for a Core 2 Duo"
    what = f"{MODEL}, SSSE3 only, 2 threads"
    return [
        Figure(f"{what}: a warm turn", turns, "s", "", 1, note),
        *(
            Figure(f"{what}: {name}", tuple(each[key] for each in timings), "tokens/s", "", 1)
            for name, key in (("reads", "prompt_per_second"), ("writes", "predicted_per_second"))
        ),
    ]
