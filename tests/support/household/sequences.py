"""Random sequences of events. A seed always gives the same one."""

import random
from dataclasses import dataclass, field

from tests.support.control_node import NAME
from tests.support.household import events, later
from tests.support.household.house import GALLERY, KEEPER, OTHER, House

Step = tuple[str, ...]
"""A function of `events` or `later`, and its arguments."""
# Updates and restores take several minutes each. What can only follow another event is likely.
_WEIGHTS = {"update": 1, "lose_control_node": 1, "roll_back": 6, "pc_returns": 6}
_WEIGHTS |= {"old_control_node_returns": 6}
_WEIGHTS |= {"share_folder": 9, "add_second_repository": 6, "replace_member": 12}
_WEIGHTS |= {"replaced_member_returns": 12, "retire": 6, "move_back": 12, "retired_pc_returns": 12}
_USUAL_WEIGHT = 3
# These seeds have run, and keep their sequences.
_LAST_SEED_WITHOUT_LATER_EVENTS = 20


@dataclass
class _Model:
    places: dict[str, str] = field(default_factory=lambda: {"notes": NAME, "wiki": OTHER})
    dead: str = ""
    can_roll_back: bool = False
    past: set[str] = field(default_factory=set)
    has_later_events: bool = False
    sharing: tuple[str, ...] = ()
    rescued: tuple[str, ...] = ()
    """The applications that a replacement has taken from OTHER, until one moves back."""

    def possible(self) -> list[Step]:
        steps: list[Step] = [("revoke_key",), ("change_setting",), ("cut_power",)]
        if self.has_later_events:
            steps += self._later()
        if "retire" in self.past or (self.rescued and self.dead):
            return steps + self._with_applications()
        if self.dead != KEEPER:  # it has the backups and the images
            steps += self._with_applications()
        if self.dead:
            return [*steps, ("pc_returns", self.dead)]
        if "replace_member" not in self.past:  # which may have given it applications
            steps.append(("pc_dies", KEEPER))
        steps += [("pc_dies", OTHER), ("update",)]
        steps += [("new_address", NAME), ("new_address", OTHER)]
        if self.can_roll_back:
            steps.append(("roll_back",))
        once = ("lose_control_node", "old_control_node_returns")
        return steps + [(event,) for event in once if event not in self.past][:1]

    def apply(self, step: Step) -> None:
        self.past.add(step[0])
        match step:
            case ("deploy" | "move_volume" | "restore_volume", name, machine):
                self._place(name, machine)
            case ("move_back", name, machine):
                self._place(name, machine)
                self.rescued = ()
            case ("share_folder", name):
                self.sharing, self.places[GALLERY] = (name, GALLERY), self.places[name]
            case ("replace_member", pc):
                self.rescued = tuple(name for name, place in self.places.items() if place == pc)
                self.places |= dict.fromkeys(self.rescued, NAME)
            case ("pc_dies", pc):
                self.dead, self.rescued = pc, ()
            case ("pc_returns" | "replaced_member_returns", _):
                self.dead = ""
            case ("update" | "roll_back" | "lose_control_node" as event,):
                self.can_roll_back = event == "update"

    def _place(self, name: str, machine: str) -> None:
        """Applications that share a folder stay together."""
        self.places |= dict.fromkeys(self.sharing if name in self.sharing else [name], machine)

    def _later(self) -> list[Step]:
        running = [name for name, place in self.places.items() if place != self.dead]
        if self.dead == KEEPER:
            has_second = "add_second_repository" in self.past
            return [("edit", name) for name in running if has_second]
        steps: list[Step] = [("roll_back_application", name) for name in self.sharing or running]
        steps = [each for each in steps if each[1] in running]
        if not self.sharing:
            steps += [("share_folder", name) for name in running]
        if "retire" in self.past:
            return [*steps, ("retired_pc_returns", OTHER)]
        if self.dead and self.rescued:
            return [*steps, ("replaced_member_returns", OTHER), ("retire", OTHER)]
        if self.dead:
            return steps + [("replace_member", OTHER)] * (OTHER in self.places.values())
        steps += [("move_back", x, OTHER) for x in self.rescued if self.places[x] != OTHER]
        return [*steps, ("add_second_repository", OTHER)]

    def _with_applications(self) -> list[Step]:
        hosts = [each for each in (NAME, OTHER) if each != self.dead]
        steps: list[Step] = [("deploy", f"shop{len(self.places)}", each) for each in hosts]
        for name, place in self.places.items():
            steps += [("restore_volume", name, each) for each in hosts]
            if place != self.dead:
                steps += [("edit", name)]
                steps += [("move_volume", name, each) for each in hosts if each != place]
        return steps


def happen(house: House, event: str, *arguments: str) -> None:
    getattr(later if hasattr(later, event) else events, event)(house, *arguments)


def sequence(seed: int, length: int = 10) -> list[Step]:
    """No step comes twice."""
    chance, steps = random.Random(seed), list[Step]()
    model = _Model(has_later_events=seed > _LAST_SEED_WITHOUT_LATER_EVENTS)
    while len(steps) < length:
        possible = [each for each in model.possible() if each not in steps]
        kinds = sorted({each[0] for each in possible})
        (kind,) = chance.choices(kinds, [_WEIGHTS.get(each, _USUAL_WEIGHT) for each in kinds])
        steps.append(chance.choice([each for each in possible if each[0] == kind]))
        model.apply(steps[-1])
    return steps
