"""Provide llama.cpp for each machine: prebuilt, or compiled for all CPUs and for GPUs."""

import platform
from collections.abc import Mapping, Sequence
from pathlib import Path

from fleet.base.frozen import Frozen
from fleet.machines.records import Machine
from fleet.models.engines import Supply, level_of, needs_ssse3_build, wants_vulkan
from fleet.models.fit import architecture_of
from fleet.models.placement import Place
from fleet.models.toolchain import Level, can_build_for_cards
from flows.runtime.progress import logged_progress
from flows.runtime.runs import Run
from flows.runtime.step import step
from standalone.base.errors import MusterError
from tasks.base.cache import Progress
from tasks.base.retry import Log
from tasks.models.llama_cpp import build_cache, llama_engine
from tasks.models.llama_cpp.llama_recipe import Target
from tasks.models.model_files import read_catalogue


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
    supply, named = read_supply(), {each.name: each for each in machines}
    with_cards = [each for each in machines if wants_vulkan(each)]
    graphics = _for_cards(run, with_cards, supply, log)
    cards = {each.name for each in with_cards if graphics and supply.builds_for(each)}
    serving = [named[each.machine] for each in places if each.model]
    # A machine holds one build, and the parts of a split model need the same.
    old = {m.name for m in serving if needs_ssse3_build(m) and not share} - cards
    serving = [each for each in serving if each.name not in old]
    kinds: dict[str, tuple[str, Level]] = {
        each.name: (architecture_of(each) or "", level_of(each))
        for each in serving
        if each.name not in cards
    }
    ready = {
        (architecture, level): llama_engine.for_others(run.settings, level, progress, architecture)
        for architecture, level in set(kinds.values())
    }
    # The ready-made engines cannot share a model, and there are none for old CPUs.
    built = graphics
    if built is None and (share or None in ready.values()):
        built = build_engine(run, log)
    own = {
        each.name: (None if each.name in cards else ready[kinds[each.name]])
        or (built if supply.builds_for(each) else None)
        for each in serving
    }
    if old:
        own |= dict.fromkeys(old, build_engine(run, log, "ssse3"))
    return Engines(own=own, shared=built if share else None, cards=frozenset(cards))


def read_supply() -> Supply:
    """What this computer can build, and what is pinned."""
    return Supply(
        architecture=platform.machine(),
        vulkan=can_build_for_cards(),
        prebuilt=frozenset((each.machine, each.level) for each in read_catalogue().engine.wheels),
    )


def _for_cards(run: Run, machines: Sequence[Machine], supply: Supply, log: Log) -> Path | None:
    """Return a Vulkan build of llama.cpp; None if no machine can get one."""
    able: list[str] = []
    for machine in machines:
        if lacks := supply.lacks_for_cards(machine):
            log.warning("The graphics cards of %s are not used. %s", machine.name, lacks)
        else:
            able.append(machine.name)
    try:
        return build_engine(run, log, "graphics") if able else None
    except MusterError as error:
        log.warning("The graphics cards of %s are not used: %s", ", ".join(able), error)
        return None


ENGINE_BUILT = "engine-built"


@step("build llama.cpp")
def build_engine(run: Run, log: Log, target: Target = "every") -> Path:
    """Build llama.cpp for `target` and return its folder. Records a new build's hash."""
    before = build_cache.find_build(run.settings, target)
    server = build_cache.build(run.settings, logged_progress(log), target=target)
    if server != before:
        made = build_cache.read_made(server)
        cpus = "CPUs with SSSE3" if target == "ssse3" else "all machines"
        said = f"{made.engine} was built for {cpus} (SHA-256 {made.sha256})."
        run.records.note_fleet(ENGINE_BUILT, said, made.model_dump())
    return server.parent
