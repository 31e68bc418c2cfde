"""Choose a model: favour speed on this host, and quality on a cluster machine."""

import os
import platform
from collections.abc import Iterable

import psutil

from fleet.models import Frozen
from tasks.llama_cpp.toolchain import cpu_level, read_cpu_flags
from tasks.models.model_files import Model
from tasks.models.speed import AGENT_PROMPT, Host, call_seconds

SPARE_MEMORY = 512 << 20
"""Memory that stays free for everything else on the host."""
# `auto` chooses only models without licence conditions for companies.
_FREE_LICENCES = frozenset({"Apache-2.0", "MIT"})
# Seconds for a tool call after a short prompt: for any model, and when preferring better answers.
_LONGEST_CALL = 30.0
_PREFERRED_CALL = 20.0
# Thresholds for a third party's Agent Score and for the publisher's BFCL result; tasks/models.yaml
# has the sources. Qwen3 0.6B has 0.88 and 0.44.
_MIN_SCORE, _MIN_CALLS = 0.8, 0.44
_GIGABYTE = 1e9


class Choice(Frozen):
    """A model, and the reason for it as a sentence."""

    model: Model
    why: str


def read_host() -> Host:
    """Read this host's current resources."""
    flags = read_cpu_flags()
    return Host(
        memory=psutil.virtual_memory().available,
        cores=len(os.sched_getaffinity(0)),
        level=cpu_level(platform.machine(), flags),
        avx="avx" in flags,
    )


def choose(
    models: Iterable[Model], stand_in: Model, host: Host, *, patient: bool = False
) -> Choice:
    """Choose the fastest tool-calling model that fits the host, or else `stand_in`.

    With `patient`, prefer the best-rated model that responds within a few seconds.
    """
    rated = [model for model in models if _is_rated(model)]
    fitting = [model for model in rated if model.memory + SPARE_MEMORY <= host.memory]
    quick = [model for model in fitting if call_seconds(model, host) <= _LONGEST_CALL]
    if quick:
        best = min(quick, key=lambda model: call_seconds(model, host))
        good = [model for model in quick if call_seconds(model, host) <= _PREFERRED_CALL]
        if patient and good:
            best = max(good, key=lambda model: (model.answers or 0, -call_seconds(model, host)))
        return Choice(
            model=best,
            why=f"{best.title} can use tools. It needs {gigabytes(best.memory)} of the "
            f"{gigabytes(host.memory)} of memory that are free, and takes about "
            f"{call_seconds(best, host, AGENT_PROMPT):.0f} s to call a tool on {_cores(host)}.",
        )
    smallest = min((model.memory for model in rated), default=0) + SPARE_MEMORY
    reason = (
        f"this computer ({_cores(host)}) is too slow for a larger one"
        if fitting
        else f"a larger one needs {gigabytes(smallest)} of free memory, and "
        f"{gigabytes(host.memory)} are free"
    )
    return Choice(model=stand_in, why=f"{stand_in.title} is used because {reason}.")


def _is_rated(model: Model) -> bool:
    """Whether the model has a high enough tool-calling score and a permissive licence."""
    well = (model.calls or 0) >= _MIN_CALLS if model.score is None else model.score >= _MIN_SCORE
    return model.tools and well and model.licence in _FREE_LICENCES


def gigabytes(size: int) -> str:
    """Format a size in human-readable form: `1.6 GB`, `480 MB`. Pure."""
    return f"{size / _GIGABYTE:.1f} GB" if size >= _GIGABYTE else f"{size / 1e6:.0f} MB"


def _cores(host: Host) -> str:
    return "1 core" if host.cores == 1 else f"{host.cores} cores"
