"""Choose a model: favour speed on this host, and quality on a cluster machine."""

import os
import platform
from collections.abc import Iterable

import psutil

from fleet.base.frozen import Frozen
from fleet.models.description import Model
from fleet.models.fit import SPARE_MEMORY, gigabytes
from fleet.models.sizes import DECIDES_FROM, billions_in
from fleet.models.speed import Host, call_seconds, fits_card
from fleet.models.toolchain import cpu_level, read_cpu_flags

# `auto` chooses only models without licence conditions for companies.
_FREE_LICENCES = frozenset({"Apache-2.0", "MIT"})
# The seconds for a warm turn: with free tool calls, for a better planner, and for any model that
# converses. The agent offers its choices at once while a planner thinks.
_LONGEST_CALL, _PREFERRED_PLAN, _LONGEST_PLAN = 25.0, 10.0, 50.0
# Thresholds for the published results; tasks/models.yaml has the sources. A planner needs a good
# Agent Score or BFCL result, and a model that calls tools freely a good result with Home Assistant.
_MIN_SCORE, _MIN_CALLS, _MIN_ASSIST = 0.8, 0.44, 0.65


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
        ssse3="ssse3" in flags,
    )


def choose(
    models: Iterable[Model], stand_in: Model, host: Host, *, patient: bool = False
) -> Choice:
    """Choose the best small model that decides or is quick, else the quickest, else `stand_in`.

    With `patient`, for a machine of the cluster, prefer the best one that calls tools freely.
    """
    rated = [model for model in models if is_rated(model)]
    fitting = [model for model in rated if fits(model, host)]
    seconds = {model.name: call_seconds(model, host) for model in fitting}
    callers = [m for m in fitting if not m.plans and seconds[m.name] <= _LONGEST_CALL]
    callers = [m for m in callers if fits_card(m, host)] or callers
    planners = [m for m in fitting if m.plans and seconds[m.name] <= _LONGEST_PLAN]
    # On the owner's own computer, a better planner may take at most half of the free memory.
    room = host.memory if patient else host.memory // 2
    conversing = [m for m in planners if m.converses and m.memory <= room]
    good = [m for m in conversing if (billions_in(m.name) or 0) >= DECIDES_FROM]
    good += [m for m in conversing if seconds[m.name] <= _PREFERRED_PLAN]
    planners = conversing or [m for m in planners if seconds[m.name] <= _PREFERRED_PLAN]
    best = None
    if patient and callers:
        best = max(callers, key=lambda model: model.assist or 0)
    elif good:
        best = max(good, key=lambda model: model.quality)
    elif planners or callers:
        best = min(planners or callers, key=lambda model: seconds[model.name])
    if best is not None:
        task = "choose a plan" if best.plans else "call a tool"
        card = f"a graphics card with {gigabytes(host.card)}"
        return Choice(
            model=best,
            why=f"{best.title} can use tools. It needs {gigabytes(best.memory)} of the "
            f"{gigabytes(host.memory)} of memory that are free, and takes about "
            f"{max(1, seconds[best.name]):.0f} s to {task} on "
            f"{card if fits_card(best, host) else _cores(host)}"
            f"{', as measured' if best.sha256 in host.measured else ''}.",
        )
    smallest = min((model.memory for model in rated), default=0) + SPARE_MEMORY
    reason = (
        f"this computer ({_cores(host)}) is too slow for a larger one"
        if fitting
        else f"a larger one needs {gigabytes(smallest)} of free memory, and "
        f"{gigabytes(host.memory)} are free"
    )
    return Choice(model=stand_in, why=f"{stand_in.title} is used because {reason}.")


def fits(model: Model, host: Host) -> bool:
    return model.memory + SPARE_MEMORY <= host.memory


def advise(models: Iterable[Model], present: Model, host: Host) -> Model | None:
    """The best small model that converses, fits, is quick enough and beats `present`, if any."""
    if present.tools and not present.plans:
        return None
    able = [m for m in models if is_rated(m) and m.plans and m.converses and fits(m, host)]
    quick = [m for m in able if call_seconds(m, host) <= _LONGEST_PLAN]
    best = max([present, *quick], key=lambda model: model.quality)
    return None if best == present else best


def longest_call(model: Model) -> float:
    """The most seconds that a model may need for an action, if Muster is to choose it."""
    return _LONGEST_PLAN if model.plans else _LONGEST_CALL


def is_free(model: Model) -> bool:
    """Whether its licence has no conditions for companies."""
    return model.licence in _FREE_LICENCES


def is_rated(model: Model) -> bool:
    """Whether the model has a permissive licence, and was tested or has good published results."""
    if model.tested:
        well = True
    elif not model.plans:
        well = (model.assist or 0) >= _MIN_ASSIST and not model.recurrent
    elif model.score is None:
        well = (model.calls or 0) >= _MIN_CALLS
    else:
        well = model.score >= _MIN_SCORE
    return model.tools and well and is_free(model)


def _cores(host: Host) -> str:
    return "1 core" if host.cores == 1 else f"{host.cores} cores"
