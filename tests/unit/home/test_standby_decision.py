"""Whole outages of three PCs, played against the two decisions."""

import random
from collections import Counter
from dataclasses import dataclass, field, replace

import pytest

from standalone.standby.decision import Look, must_give_way, verdict

PATIENCE, STEP = 300, 10
CONTROL, STANDBY, THIRD = PCS = ("control", "standby", "third")
DEAD = Look(silence=PATIENCE, patience=PATIENCE, licence="granted")


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, "take_over"),
        ({"is_answering": True}, "following"),
        ({"silence": PATIENCE - 1}, "waiting"),
        ({"is_planned": True, "silence": 10**6}, "planned"),
        ({"licence": "no_majority"}, "by_hand"),
        ({"licence": "withdrawn"}, "by_hand"),
        ({"is_followed": False}, "by_hand"),
        ({"has_router": False}, "by_hand"),
    ],
)
def test_the_standby_takes_over_only_when_every_condition_holds(change, expected):
    assert expected == verdict(replace(DEAD, **change))


@dataclass
class House:
    """Three servers. Those `on_island` are on a switch that is disconnected from the router."""

    now: int = 0
    on: set = field(default_factory=lambda: set(PCS))
    unplugged: set = field(default_factory=set)
    on_island: set = field(default_factory=set)
    heard_at: int = 0
    called_at: int = 0
    is_cut_off: bool = False
    is_licensed: bool = True
    is_resting: bool = False
    knows_of_rest: bool = False
    revocations_the_standby_lacks: int = 0

    def reaches(self, one, other):
        is_cabled = {one, other} <= self.on - self.unplugged
        return is_cabled and (one in self.on_island) == (other in self.on_island)

    def has_router(self, pc):
        return pc not in self.unplugged | self.on_island

    def has_majority(self, pc):
        return any(self.reaches(pc, other) for other in PCS if other != pc)

    @property
    def is_control_acting(self):
        return CONTROL in self.on and not self.is_cut_off

    def boot(self, pc):
        if pc not in self.on:
            self.on.add(pc)
            if pc == STANDBY:
                self.heard_at = self.now
            if pc == CONTROL:
                self.called_at, self.is_resting = -(10**9), False

    def happen(self, chance):
        pc = chance.choice(PCS)
        match chance.choice(["off", "on", "on", "cable", "island", "power cut", "rest", "revoke"]):
            case "off":
                self.on.discard(pc)
            case "on":
                self.boot(pc)
            case "cable":
                self.unplugged = set() if self.unplugged else {pc}
            case "island":
                self.on_island = set() if self.on_island else set(chance.sample(PCS, 2))
            case "power cut":
                self.on.clear()
            case "rest":
                self.is_resting = self.is_control_acting
            # What a control node does while no other PC can hear it, nobody can know afterwards.
            case "revoke" if self.is_control_acting and self.has_majority(CONTROL):
                self.revocations_the_standby_lacks += 1

    def run_control_node(self):
        if CONTROL not in self.on:
            return
        self.is_cut_off = must_give_way(
            silence=self.now - self.called_at,
            patience=PATIENCE,
            may_be_licensed=self.is_licensed,
            is_alone=not (self.has_router(CONTROL) or self.has_majority(CONTROL)),
        )
        if is_in_step := self.reaches(CONTROL, STANDBY):
            self.called_at, self.knows_of_rest = self.now, self.is_resting
            self.revocations_the_standby_lacks = 0
        if self.has_majority(CONTROL):
            self.is_licensed = is_in_step

    def run_standby(self):
        if STANDBY not in self.on:
            return None
        if is_answering := self.reaches(CONTROL, STANDBY):
            self.heard_at = self.now
        licence = "granted" if self.is_licensed else "withdrawn"
        look = Look(
            silence=self.now - self.heard_at,
            patience=PATIENCE,
            is_answering=is_answering,
            is_planned=self.knows_of_rest,
            has_router=self.has_router(STANDBY),
            licence=licence if self.has_majority(STANDBY) else "no_majority",
        )
        return verdict(look)


def test_no_outage_ends_with_two_active_musters_or_a_revoked_key():
    outcomes = Counter()
    for seed in range(600):
        chance, house = random.Random(seed), House()
        for house.now in range(STEP, 6000, STEP):
            if chance.random() < 0.06:
                house.happen(chance)
            house.run_control_node()
            if house.run_standby() == "take_over":
                assert not house.is_control_acting, seed
                assert house.revocations_the_standby_lacks == 0, seed
                assert not house.knows_of_rest, seed
                outcomes["cut off" if CONTROL in house.on else "dead"] += 1
                break
    assert min(outcomes["dead"], outcomes["cut off"]) > 10


@pytest.mark.parametrize(("away", "is_taken_over"), [(PATIENCE - STEP, False), (PATIENCE, True)])
def test_the_standby_waits_longer_than_a_reboot_takes(away, is_taken_over):
    house = House(on={STANDBY, THIRD}, now=away)
    assert is_taken_over == (house.run_standby() == "take_over")


def test_a_control_node_that_boots_alone_after_a_power_cut_stays_active():
    house = House(on=set(), now=10_000)
    house.boot(CONTROL)
    house.run_control_node()
    assert house.is_control_acting
