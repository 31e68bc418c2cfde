"""The default placement: the best model that the machines can hold together, on the fewest of
them, beside a quick small one. Pure.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from fleet.base.frozen import Frozen
from fleet.machines.hardware import Hardware
from fleet.machines.records import Machine
from fleet.models import speed
from fleet.models.choice import fits, is_free, is_rated, longest_call
from fleet.models.description import Model
from fleet.models.engines import Supply, level_of
from fleet.models.fit import SPARE_MEMORY, free_memory, gigabytes, largest_file, memory_limit
from fleet.models.placement import QUICK, Place, host_of, measured_speed, place
from fleet.models.speed import Host, Speed
from fleet.models.splitting import Team, split_model, team_for
from fleet.models.trials import Trial
from standalone.base.errors import InvalidRequest

CODER = "coder"
# What a part's job reserves beside llama.cpp, for stunnel.
_SIDECAR = 32 << 20
# In tokens per second. Code is long, so a slower specialist is of no use.
_SLOWEST_CODER = 2.0


@dataclass(frozen=True)
class Site:
    """The machines that Muster may fill, and what is known of them.

    `taken` is each one's memory in other use. `own` has the model that a control node serves for
    itself: systemd loads it whenever no job serves it, so a pool must leave room for it.
    `can_split` is false without Muster's own build of llama.cpp or a compiler for it.
    """

    machines: Sequence[Machine]
    taken: Counter[str] = field(default_factory=Counter[str])
    supply: Supply = field(default_factory=Supply)
    trials: Sequence[Trial] = ()
    own: Mapping[str, Model] = field(default_factory=dict[str, Model])
    can_split: bool = True

    def host(self, machine: Machine) -> Host:
        return host_of(machine, self.taken[machine.name], self.supply, self.trials)

    def parts(self, team: Team) -> list[tuple[Host, int]]:
        """Each part's host and its number of layers."""
        named = {each.name: each for each in self.machines}
        return [(self.host(named[part.machine]), part.layers) for part in team.parts]

    def speed(self, team: Team) -> Speed:
        """The team's measured speed, or else an estimate."""
        parts, names = self.parts(team), [part.machine for part in team.parts]
        if len(parts) == 1:
            return speed.speed_of(team.model, parts[0][0])
        measured = measured_speed(self.trials, team.model.sha256, names)
        return measured or speed.pooled_speed(team.model, parts)


class Pool(Frozen):
    """A model that needs most of its machines' memory, and the quick one beside it.

    The team has a single part if one machine can hold the model.
    """

    team: Team
    quick: Place | None = None


def arrange(
    site: Site,
    models: Sequence[Model],
    stand_in: Model,
    *,
    extras: Sequence[Model] | None = None,
    pools: bool = True,
    beside: Sequence[Model] = (),
) -> tuple[list[Place], Pool | None]:
    """Give each machine its place, and pool a model that is better than each could serve alone.

    The pooled and the coding model are among `extras`, by default all models. `beside` are the
    models of other machines. A single machine has no pool, and keeps memory for applications.
    """
    places = place(site.machines, models, stand_in, site.taken, site.supply, site.trials)
    extras = models if extras is None else extras
    better = _better(site, extras, places, [stand_in, *beside])
    pool = _best_pool(site, better, models) if pools and len(site.machines) > 1 else None
    if pool is None:
        return _with_coder(site, extras, places, _copies(places), beside), None
    needed = {each.machine: each for each in _pool_places(site, pool)}
    spare = [each for each in places if each.machine not in needed]
    places = [needed.get(each.machine, each) for each in places]
    return _with_coder(site, extras, places, spare, beside), pool


def filling_model(site: Site, models: Sequence[Model], places: Sequence[Place]) -> Model | None:
    """A better model that a single machine could serve with the memory kept for applications."""
    pool = None if site.machines[1:] else _best_pool(site, _better(site, models, places), models)
    return pool.team.model if pool else None


def _better(
    site: Site, models: Sequence[Model], places: Sequence[Place], beside: Sequence[Model] = ()
) -> list[Model]:
    alone = [*beside, *site.own.values(), *(each.model for each in places if each.model)]
    best = max((model.rank for model in alone), default=())
    return [each for each in models if each.shape and is_rated(each) and each.rank > best]


def reserved_by(team: Team) -> Counter[str]:
    """The memory that a team's job reserves on each machine."""
    return Counter({part.machine: memory_limit(part.memory) + _SIDECAR for part in team.parts})


def _best_pool(site: Site, better: Sequence[Model], models: Sequence[Model]) -> Pool | None:
    """Among a model's files, room for a quick model counts first, then few machines, then bits."""
    pools = [pool for model in better if (pool := _pool(site, model, models))]
    return max(
        pools,
        key=lambda p: (p.team.model.rank, bool(p.quick), -len(p.team.parts), p.team.model.bytes),
        default=None,
    )


def _pool(site: Site, model: Model, models: Sequence[Model]) -> Pool | None:
    """The model on the fewest machines, if possible beside a quick one that has a machine alone."""
    team = _team(site, model, Counter())
    if team is None:
        return None
    quick = list(_quick_places(site, [each for each in models if each.rank < model.rank]))
    busy = {part.machine for part in team.parts}
    if own := next((each for each in quick if each.machine in site.own), None):
        return Pool(team=team, quick=own)
    if apart := next((each for each in quick if each.machine not in busy), None):
        return Pool(team=team, quick=apart)
    # Making room for the quick one must not split a model that fits on one machine.
    for each in quick if len(busy) > 1 else ():
        room = Counter({each.machine: memory_limit(each.model.memory if each.model else 0)})
        if tighter := _team(site, model, room):
            return Pool(team=tighter, quick=each)
    return Pool(team=team)


def _team(site: Site, model: Model, kept: Counter[str]) -> Team | None:
    """The fewest machines that hold the model beside `kept` bytes and are quick enough for it."""
    kept = kept + Counter({name: memory_limit(own.memory) for name, own in site.own.items()})
    # A job reserves more than its part needs.
    taken = site.taken + kept
    taken += Counter({m.name: _margin(free_memory(m) - taken[m.name]) for m in site.machines})
    shape = model.shape.model_dump() if model.shape else {}
    teams: list[Team] = []
    for group in _groups(site, model):
        with suppress(InvalidRequest):
            teams.append(
                team_for(
                    group, site.supply, lambda able: split_model(able, model, taken=taken, **shape)
                )
            )
    if not site.can_split or any(len(each.parts) == 1 for each in teams):
        teams = [each for each in teams if len(each.parts) == 1]
    return min(
        (each for each in teams if _is_usable(site, each)),
        key=lambda each: (len(each.parts), site.speed(each).call_seconds(model)),
        default=None,
    )


def _margin(free: int) -> int:
    """How much of `free` bytes a part cannot have, if its job's reservation is to fit."""
    return min(SPARE_MEMORY, max(0, free) // 6) + _SIDECAR


def _groups(site: Site, model: Model) -> list[list[Machine]]:
    """All machines; then without the slowest, or those with the least disk or network, in turn."""
    seconds = {m.name: speed.call_seconds(model, site.host(m)) for m in site.machines}
    slowness = {name: round(each) for name, each in seconds.items()}
    smallness = {m.name: -min(_largest_file(m), model.bytes) for m in site.machines}
    return [
        [each for each in site.machines if flaw[each.name] <= most]
        for flaw in (slowness, smallness)
        for most in sorted(set(flaw.values()), reverse=True)
    ]


def _is_usable(site: Site, team: Team) -> bool:
    """Whether disks and links carry it, and it is quick enough. A trial has judged a timed one."""
    named, (head, *workers) = {each.name: each for each in site.machines}, team.parts
    sizes = {head.machine: team.model.bytes} | {each.machine: each.memory for each in workers}
    found = site.speed(team)
    return all(size <= _largest_file(named[name]) for name, size in sizes.items()) and (
        found.is_measured or found.call_seconds(team.model) <= longest_call(team.model)
    )


def _largest_file(machine: Machine) -> float:
    return largest_file(machine.hardware or Hardware())


def _quick_places(site: Site, models: Sequence[Model]) -> Iterator[Place]:
    """Each small model on each machine that runs it quickly; best model, then smallest machine."""
    small = sorted((m for m in models if m.plans and is_rated(m)), key=lambda m: m.rank)
    for model in reversed(small):
        for machine in sorted(site.machines, key=lambda each: (free_memory(each), each.name)):
            is_own = site.own.get(machine.name) == model
            is_quick = speed.call_seconds(model, site.host(machine)) <= QUICK
            if is_own or (
                machine.name not in site.own and is_quick and _holds(site, machine, model)
            ):
                yield _serving(site, machine, model, "for quick answers")


def _holds(site: Site, machine: Machine, model: Model) -> bool:
    is_carried = model.bytes <= _largest_file(machine)
    return is_carried and not site.supply.lacks(machine) and fits(model, site.host(machine))


def _serving(site: Site, machine: Machine, model: Model, purpose: str) -> Place:
    found = speed.speed_of(model, site.host(machine))
    return Place(
        machine=machine.name,
        level=level_of(machine),
        model=model,
        why=f"{model.title}, {purpose}. It needs {gigabytes(model.memory)} of memory, and about "
        f"{max(1, found.talk_seconds):.0f} s for a short answer"
        f"{', as measured' if found.is_measured else ''}.",
        seconds=found.call_seconds(model),
        cards=tuple(site.supply.about_cards(machine)),
    )


def _pool_places(site: Site, pool: Pool) -> Iterator[Place]:
    """The places of the quick model and of the pool's machines; a later one replaces an earlier."""
    named, model = {each.name: each for each in site.machines}, pool.team.model
    for part in pool.team.parts:
        why = f"{part.layers} layers of {model.title}, in {gigabytes(part.memory)} of memory."
        yield Place(machine=part.machine, level=level_of(named[part.machine]), model=None, why=why)
    if pool.quick:
        yield pool.quick
    if len(pool.team.parts) == 1:
        yield _serving(site, named[pool.team.parts[0].machine], model, "for the best answers")


def _copies(places: Sequence[Place]) -> list[Place]:
    """The places whose model a quicker or an earlier machine serves too."""
    ranked = sorted(places, key=lambda each: each.seconds)
    return [p for n, p in enumerate(ranked) if any(p.model == each.model for each in ranked[:n])]


def _with_coder(
    site: Site,
    models: Sequence[Model],
    places: list[Place],
    spare: Sequence[Place],
    beside: Sequence[Model],
) -> list[Place]:
    """Let one of the `spare` machines serve the best coding model that it can."""
    named = {each.name: each for each in site.machines if each.name not in site.own}
    able = [
        (model, named[each.machine])
        for model in models
        if CODER in model.domains and is_free(model)
        for each in spare
        if each.machine in named and each.model and each.model.tools
        if _holds(site, named[each.machine], model)
        and speed.written(model, site.host(named[each.machine])) >= _SLOWEST_CODER
    ]
    if not able or any(CODER in each.domains for each in beside):
        return places
    model, machine = max(able, key=lambda each: each[0].quality)
    coder = _serving(site, machine, model, "for questions about code")
    return [coder if each.machine == machine.name else each for each in places]
