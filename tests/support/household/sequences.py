"""Random sequences of events. A seed always gives the same one."""

import random
from dataclasses import dataclass, field

from tests.support.control_node import NAME
from tests.support.household.house import KEEPER, OTHER

Step = tuple[str, ...]
"""A function of `events`, and its arguments."""
# Updates and restores take several minutes each. What can only follow another event is likely.
_WEIGHTS = {"update": 1, "lose_control_node": 1, "roll_back": 6, "pc_returns": 6}
_WEIGHTS |= {"old_control_node_returns": 6}
_USUAL_WEIGHT = 3


@dataclass
class _Model:
    places: dict[str, str] = field(default_factory=lambda: {"notes": NAME, "wiki": OTHER})
    dead: str = ""
    can_roll_back: bool = False
    past: set[str] = field(default_factory=set)

    def possible(self) -> list[Step]:
        steps: list[Step] = [("revoke_key",), ("change_setting",), ("cut_power",)]
        if self.dead != KEEPER:  # it has the backups and the images
            steps += self._with_applications()
        if self.dead:
            return [*steps, ("pc_returns", self.dead)]
        steps += [("pc_dies", KEEPER), ("pc_dies", OTHER), ("update",)]
        steps += [("new_address", NAME), ("new_address", OTHER)]
        if self.can_roll_back:
            steps.append(("roll_back",))
        once = ("lose_control_node", "old_control_node_returns")
        return steps + [(event,) for event in once if event not in self.past][:1]

    def apply(self, step: Step) -> None:
        self.past.add(step[0])
        match step:
            case ("deploy" | "move_volume" | "restore_volume", name, machine):
                self.places[name] = machine
            case ("pc_dies", pc):
                self.dead = pc
            case ("pc_returns", _):
                self.dead = ""
            case ("update" | "roll_back" | "lose_control_node" as event,):
                self.can_roll_back = event == "update"

    def _with_applications(self) -> list[Step]:
        hosts = [each for each in (NAME, OTHER) if each != self.dead]
        steps: list[Step] = [("deploy", f"shop{len(self.places)}", each) for each in hosts]
        for name, place in self.places.items():
            steps += [("restore_volume", name, each) for each in hosts]
            if place != self.dead:
                steps += [("edit", name)]
                steps += [("move_volume", name, each) for each in hosts if each != place]
        return steps


def sequence(seed: int, length: int = 10) -> list[Step]:
    """No step comes twice."""
    chance, model, steps = random.Random(seed), _Model(), list[Step]()
    while len(steps) < length:
        possible = [each for each in model.possible() if each not in steps]
        kinds = sorted({each[0] for each in possible})
        (kind,) = chance.choices(kinds, [_WEIGHTS.get(each, _USUAL_WEIGHT) for each in kinds])
        steps.append(chance.choice([each for each in possible if each[0] == kind]))
        model.apply(steps[-1])
    return steps
