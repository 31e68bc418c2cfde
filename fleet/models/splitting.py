"""Split a language model across machines that are too small for it. Pure.

Each machine holds some layers, and a request passes through all of them in turn. This allows a
larger model, but gives no speed-up.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from types import MappingProxyType

from fleet.base.frozen import Frozen
from fleet.machines.records import Machine
from fleet.models.description import Model
from fleet.models.engines import Supply
from fleet.models.fit import free_memory, gigabytes
from standalone.base.errors import InvalidRequest

# Each part needs memory of its own beside its layers.
_PART_MEMORY = 150 << 20


class Part(Frozen):
    """A machine with its layers of the model, and the memory for them in bytes."""

    machine: str
    address: str
    layers: int
    memory: int


class Team(Frozen):
    """Machines that serve one split model. The first holds the file and handles requests.

    It also holds the embedding table, and the last the output layer; `Part.layers` counts neither.
    """

    model: Model
    parts: tuple[Part, ...]

    @property
    def sentence(self) -> str:
        size = gigabytes(self.model.memory)
        if len(self.parts) == 1:
            return f"{self.model.title}, as you wish. It needs {size} of memory."
        shares = ", ".join(f"{part.machine} {part.layers} layers" for part in self.parts)
        return f"{self.model.title} needs {size} of memory and is divided: {shares}."


def split_model(
    machines: Sequence[Machine],
    model: Model,
    layers: int,
    *,
    output: int = 0,
    embedding: int = 0,
    is_tied: bool = False,
    over: int | None = None,
    taken: Mapping[str, int] = MappingProxyType({}),
) -> Team:
    """Split the model across the fewest machines on which it fits, or across `over` machines.

    `output` and `embedding` are the bytes of the output layer and of the embedding table. If they
    are one tensor (`is_tied`), the first and the last machine each hold it. `taken` is memory, by
    machine, that something else needs. Raises InvalidRequest if there is too little memory.
    """
    free = {each.name: max(0, free_memory(each) - taken.get(each.name, 0)) for each in machines}
    ranked = sorted(machines, key=lambda machine: (-free[machine.name], machine.name))
    if over is not None and not 1 <= over <= min(len(ranked), layers):
        raise InvalidRequest(
            f"{model.title} cannot be split across {over} machines: the cluster has {len(ranked)}."
        )
    layered = max(1, model.memory - output - (0 if is_tied else embedding))
    for number in (over,) if over else range(1, min(len(ranked), layers) + 1):
        # The largest worker comes last, because that one gets the output layer.
        chosen = [ranked[0], *ranked[2:number], *ranked[1:number][:1]]
        fixed = [_PART_MEMORY] * (number - 1) + [_PART_MEMORY + output]
        fixed[0] += 0 if is_tied and number == 1 else embedding
        room = (max(0, free[each.name] - own) for each, own in zip(chosen, fixed, strict=True))
        most = [each * layers // layered for each in room]
        if all(most) and sum(most) >= layers:
            parts = (
                Part(
                    machine=machine.name,
                    address=machine.address or "",
                    layers=share,
                    memory=layered * share // layers + own,
                )
                for machine, share, own in zip(chosen, _shares(most, layers), fixed, strict=True)
            )
            return Team(model=model, parts=tuple(parts))
    raise InvalidRequest(
        f"{model.title} needs {gigabytes(model.memory)} of memory, and the machines have "
        f"{gigabytes(sum(free.values()))} together.",
        remedy="Choose a smaller model: muster model list",
    )


def team_for(
    machines: Sequence[Machine], supply: Supply, split: Callable[[Sequence[Machine]], Team]
) -> Team:
    """Apply `split` to the machines that can get llama.cpp for it. Raises InvalidRequest.

    A prebuilt llama.cpp serves a model alone; only Muster's own build shares one.
    """
    with suppress(InvalidRequest):
        team = split([each for each in machines if not supply.lacks(each)])
        if len(team.parts) == 1:
            return team
    try:
        return split([each for each in machines if supply.builds_for(each)])
    except InvalidRequest as error:
        if others := ", ".join(each.name for each in machines if not supply.builds_for(each)):
            only = f"Only {supply.architecture} machines can share a model, so not {others}."
            raise InvalidRequest(f"{error.detail} {only}", remedy=error.remedy) from error
        raise


def _shares(most: Sequence[int], layers: int) -> list[int]:
    """How many layers each machine gets, in proportion to its capacity in `most`."""
    shares = [1] * len(most)
    for _ in range(layers - len(most)):
        least = min(range(len(most)), key=lambda number: (shares[number] + 1) / most[number])
        shares[least] += 1
    return shares
