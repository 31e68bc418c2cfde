"""Which machine of the cluster serves which language model. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from types import MappingProxyType

from fleet.base.frozen import Frozen
from fleet.machines.hardware import Hardware
from fleet.machines.records import Machine
from fleet.models.choice import choose
from fleet.models.description import Model
from fleet.models.engines import Supply, level_of, needs_ssse3_build
from fleet.models.fit import free_memory, gigabytes, largest_file, misfit
from fleet.models.speed import Host, Speed, call_seconds
from fleet.models.toolchain import Level
from fleet.models.trials import Trial, measured

_X86_BUILDS = Supply()
# The share of a machine's memory that a model may have.
_FOR_MODELS = 0.75
# A model that scores lower is no better than the agent's local model.
_GOOD = 0.7
# At least one machine should answer within this many seconds.
QUICK = 10.0
HARD = ("coder", "math", "translate")
"""The routing domains whose questions go to the highest-quality model."""


class Place(Frozen):
    """A machine and its model, or None if none fits. `seconds` is the estimated time of a tool
    call, and `quick` a faster alternative. `cards` says whether its graphics cards are used.
    No other model replaces one that `is_chosen` by the owner.
    """

    machine: str
    level: Level
    model: Model | None
    why: str
    seconds: float = 0.0
    quick: Place | None = None
    cards: tuple[str, ...] = ()
    is_chosen: bool = False

    @property
    def sentence(self) -> str:
        return " ".join((f"{self.machine}: {self.why}", *(self.cards if self.model else ())))


def place(
    machines: Sequence[Machine],
    models: Iterable[Model],
    stand_in: Model,
    taken: Mapping[str, int] = MappingProxyType({}),
    supply: Supply = _X86_BUILDS,
    trials: Sequence[Trial] = (),
) -> list[Place]:
    """Assign each machine the best model that it can serve on its own.

    If all models are slow, the weakest machine gets a fast one for quick answers, unless it is the
    only host with the best model. `taken` is the memory reserved for other uses, per machine.
    """
    known = list(models)
    hosts = [(each, host_of(each, taken.get(each.name, 0), supply, trials)) for each in machines]
    places = [_place(m, host, known, stand_in, taken.get(m.name, 0), supply) for m, host in hosts]
    able = sorted((each for each in places if each.quick), key=_rank)
    if any(each.seconds <= QUICK for each in able):
        return places
    weaker = (each for each in able[:-1] if each.quick and each.quick.seconds <= QUICK)
    sooner = next(weaker, None)
    return [_sooner(each) if each is sooner else each for each in places]


def chosen_place(
    machine: Machine,
    model: Model,
    taken: int,
    supply: Supply,
    *,
    is_running: bool = False,
    trials: Sequence[Trial] = (),
) -> Place:
    """The machine with the model that its owner chose, or with none if that does not fit.

    A model that `is_running` there has shown that it fits.
    """
    unfit = misfit(machine, model, taken, has_engine=not supply.lacks(machine))
    if unfit and not is_running:
        why = f"no model. You chose {model.title}, but {unfit.reason}."
        return Place(machine=machine.name, level=level_of(machine), model=None, why=why)
    seconds = max(1, call_seconds(model, host_of(machine, taken, supply, trials)))
    return Place(
        machine=machine.name,
        level=level_of(machine),
        model=model,
        why=f"{model.title}, as you chose. It needs {gigabytes(model.memory)} of memory, and "
        f"about {seconds:.0f} s for a short answer.",
        seconds=seconds,
        cards=tuple(supply.about_cards(machine)),
        is_chosen=True,
    )


def domains_of(model: Model, served: Iterable[Model]) -> tuple[str, ...]:
    """Return a model's routing domains. The best model also gets the HARD domains, except those
    for which a larger specialist is served.
    """
    served = list(served)
    best = max((each.answers or 0 for each in served), default=0)
    covered = {name for each in served if each.quality > model.quality for name in each.domains}
    is_best = best >= _GOOD and model.answers == best
    hard = [name for name in HARD if is_best and name not in covered]
    return tuple(dict.fromkeys((*model.domains, *hard)))


def without(
    places: Sequence[Place], model: Model, others: Sequence[Place], why: str
) -> list[Place]:
    """Reassign the machines of an unavailable model, using the fallback placement `others`."""
    instead = {place.machine: place for place in others}
    said = f"{model.title} cannot be fetched: {why}"

    def explained(other: Place) -> Place:
        # The fallback's own reason would blame the machine's memory or CPU.
        new = other.model
        own = f"{new.title} is used instead." if new and not new.tools else other.why
        return other.model_copy(update={"why": f"{own} {said}"})

    return [explained(instead[each.machine]) if each.model == model else each for each in places]


def measured_speed(trials: Sequence[Trial], sha256: str, machines: Iterable[str]) -> Speed | None:
    """The speed of a model's file on exactly these machines, if it was timed there."""
    trial = measured(trials, sha256, machines)
    if trial and trial.reading and trial.writing:
        return Speed(reading=trial.reading, writing=trial.writing, is_measured=True)
    return None


def host_of(machine: Machine, taken: int, supply: Supply, trials: Sequence[Trial] = ()) -> Host:
    """What a machine offers to a model of its own, beside `taken` bytes."""
    hardware, name = machine.hardware or Hardware(), machine.name
    files = {each.sha256 for each in trials if each.machine == name}
    return Host(
        memory=max(0, min(free_memory(machine) - taken, _most(hardware))),
        cores=hardware.cores or 1,
        level=level_of(machine),
        avx=bool(hardware.avx),
        ssse3=needs_ssse3_build(machine),
        bandwidth=hardware.memory_bandwidth,
        card=supply.card_memory(machine),
        mbit=max((each.speed_mbit or 0 for each in hardware.nics), default=0) or None,
        measured={f: speed for f in files if (speed := measured_speed(trials, f, [name]))},
    )


def _place(
    machine: Machine,
    host: Host,
    models: Sequence[Model],
    stand_in: Model,
    taken: int,
    supply: Supply,
) -> Place:
    hardware, level = machine.hardware or Hardware(), level_of(machine)
    if hardware.memory_bytes is None:
        return Place(machine=machine.name, level=level, model=None, why=_UNKNOWN)
    if lacks := supply.lacks(machine):
        return Place(
            machine=machine.name, level=level, model=None, why=f"no model, because {lacks}"
        )
    if host.memory < stand_in.memory:
        left = f"{host.memory >> 20} MB of memory left" if taken else f"{_size(hardware)} of memory"
        why = f"no model of its own, because it has only {left}."
        return Place(machine=machine.name, level=level, model=None, why=why)
    models = [each for each in models if each.bytes <= largest_file(hardware)]
    quick, good = (choose(models, stand_in, host, patient=each) for each in (False, True))
    own, other = (
        Place(
            machine=machine.name,
            level=level,
            model=choice.model,
            why=choice.why,
            seconds=call_seconds(choice.model, host),
            cards=tuple(supply.about_cards(machine)),
        )
        for choice in (good, quick)
    )
    return own.model_copy(update={"quick": other}) if own.model != stand_in else own


def _most(hardware: Hardware) -> int:
    """The share of memory that models may use; the rest is for other jobs."""
    return int((hardware.memory_bytes or 0) * _FOR_MODELS)


def _sooner(place: Place) -> Place:
    quick = place.quick or place
    why = f"{quick.why} The others are slower, so this one is for quick answers."
    return quick.model_copy(update={"why": why})


def _rank(place: Place) -> tuple[tuple[float, ...], float, str]:
    """A sort key: by the quality of the machine's model, then its speed, best last."""
    return place.model.quality if place.model else (), -place.seconds, place.machine


def _size(hardware: Hardware) -> str:
    return f"{(hardware.memory_bytes or 0) >> 20} MB"


_UNKNOWN = "no model, because its memory is not known. It reports it at its next boot."
