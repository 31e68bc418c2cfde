"""The cases of the differential test. Each file holds a Compose file, and then a `Case`."""

from collections.abc import Mapping
from typing import Literal, get_args

import yaml
from pydantic import BaseModel

from standalone.base.product import PRODUCT

Event = Literal["deploy", "restart", "edit", "crash", "power-cut"]
EVENTS: tuple[Event, ...] = get_args(Event)
# A value holds from its event on, until a later event has another.
Timeline = Mapping[Event, str | None]
# What compose_observer.py sees of one application.
Observation = dict[str, str]
ABSENT = "absent"


def value_after(event: Event, timeline: Timeline) -> str | None:
    past = EVENTS[: EVENTS.index(event) + 1]
    return next((timeline[each] for each in reversed(past) if each in timeline), None)


class Case(BaseModel, frozen=True, extra="forbid"):
    name: str
    compose: str
    # The bug report of another product that this case is modelled on.
    report: str = ""
    # Scripts that the owner runs in the folder, before the first and the second deployment.
    prepare: str = ""
    edit: str = ""
    # A script that runs in the service `app` between events. $EVENT names the next one.
    use: str = ""
    # PORT/PATH, and what plain Compose answers there: two broken sides would be equal too.
    page: str
    answers: Timeline
    # The events whose command fails under plain Compose.
    fails: tuple[Event, ...] = ()
    # Muster's values, by the heading in compose.md that explains them. null ends one.
    differences: Mapping[str, Mapping[str, Timeline]] = {}

    def problems(self, event: Event, plain: Observation, muster: Observation) -> list[str]:
        """Each difference that is not listed, and each listed one that does not occur."""
        listed = {
            key: value
            for timelines in self.differences.values()
            for key, timeline in timelines.items()
            if (value := value_after(event, timeline)) is not None
        }
        reference = {
            "answer": value_after(event, self.answers),
            "command": "fails" if event in self.fails else "succeeds",
        }
        found = list[str]()
        for key in sorted({*plain, *muster, *listed, *reference}):
            if ":" in key and key.partition(":")[0] in listed:
                continue  # the files of a service that runs on only one side
            theirs, ours = plain.get(key, ABSENT), muster.get(key, ABSENT)
            seen = f"{key}: {theirs!r} under Compose, {ours!r} under Muster"
            if theirs != reference.get(key, theirs):
                found.append(f"{seen}; expected {reference[key]!r} under Compose")
            elif key in listed and not theirs != ours == listed[key]:
                found.append(f"{seen}; expected {listed[key]!r} only under Muster")
            elif key not in listed and theirs != ours:
                found.append(seen)
        return found


def read_cases() -> list[Case]:
    cases = list[Case]()
    for path in sorted(PRODUCT.glob("tests/e2e/differential/cases/*.yaml")):
        _, compose, rest = path.read_text().split("---\n")
        cases.append(Case(name=path.stem, compose=compose, **yaml.safe_load(rest)))
    return cases
