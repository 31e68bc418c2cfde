"""Provide llama.cpp for each machine: prebuilt, or compiled for all CPUs and for GPUs."""

from collections.abc import Mapping, Sequence
from pathlib import Path

from fleet.errors import MusterError
from fleet.models import Frozen, Machine
from flows.build_llama_cpp import build_engine
from flows.runtime.runs import Run
from tasks.cache import Progress
from tasks.llama_cpp import llama_engine
from tasks.llama_cpp.toolchain import FOR_CARDS, Level, can_build_for_cards
from tasks.models.placement import Place
from tasks.retry import Log

# The group of machines with a graphics card.
_CARD = "gpu"


class Engines(Frozen):
    """The llama.cpp folders for single-machine models and for models split across machines."""

    own: Mapping[str, Path | None]
    shared: Path | None
    cards: frozenset[str]
    """The machines whose graphics cards are used."""


def engines_for(
    run: Run,
    machines: Sequence[Machine],
    places: Sequence[Place],
    log: Log,
    progress: Progress,
    *,
    share: bool,
) -> Engines:
    """Fetch or build llama.cpp for `places` and, with `share`, for a split model."""
    graphics = _for_cards(run, machines, log)
    cards = {each.name for each in machines if graphics and _CARD in each.groups}
    serving = [each for each in places if each.model]
    others: set[Level] = {each.level for each in serving if each.machine not in cards}
    ready = {level: llama_engine.for_others(run.settings, level, progress) for level in others}
    # The ready-made engines cannot share a model, and there are none for old CPUs.
    built = graphics
    if built is None and (share or None in ready.values()):
        built = build_engine(run, log)
    own = {
        each.machine: graphics if each.machine in cards else ready[each.level] or built
        for each in serving
    }
    return Engines(own=own, shared=built if share else None, cards=frozenset(cards))


def _for_cards(run: Run, machines: Sequence[Machine], log: Log) -> Path | None:
    """Return a GPU build of llama.cpp; None if there are no GPUs or it cannot be built here."""
    cards = [machine.name for machine in machines if _CARD in machine.groups]
    if not cards:
        return None
    if not can_build_for_cards():
        log.warning("The graphics cards of %s are not used. %s", ", ".join(cards), FOR_CARDS)
        return None
    try:
        return build_engine(run, log, "graphics")
    except MusterError as error:
        log.warning("The graphics cards of %s are not used: %s", ", ".join(cards), error)
        return None
