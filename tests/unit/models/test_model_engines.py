"""Placement by a machine's architecture and graphics card."""

import logging
import platform
from collections.abc import Sequence
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest

from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.models.placement import Place, place
from fleet.models.splitting import Team, split_model, team_for
from flows.runtime.runs import Run
from flows.steps.models import engines
from standalone.base.errors import InvalidRequest
from tasks.models.llama_cpp import llama_engine
from tasks.models.model_files import find_model, read_catalogue
from tests.unit.models.test_model_placement import MODELS, SMALL, machine

X86 = engines.read_supply().model_copy(update={"architecture": "x86_64", "vulkan": True})
PC: dict[str, Any] = {"memory_bytes": 8 << 30, "cores": 4}
CARD = {"pci_id": "1002:67df", "driver": "amdgpu", "memory_bytes": 8 << 30}
FLEET = [
    machine("new", **PC, x86_64_level=3),
    machine("old", **PC, x86_64_level=1),
    machine("card", **PC, x86_64_level=3, gpus=[CARD]),
    machine("pi", **PC, architecture="aarch64"),
    machine("pi-card", **PC, architecture="arm64", gpus=[CARD]),
    machine("pi-2", **PC, architecture="armv7l"),
    machine("32-bit", **PC, architecture="i686", x86_64_level=2),
    machine("unknown", **PC),
]


@pytest.mark.parametrize(
    ("host", "expected"),
    [
        (
            "x86_64",
            {
                "new": "x86_64",
                "old": "build",
                "card": "build",
                "pi": "aarch64",
                "pi-card": "aarch64",
            },
        ),
        ("aarch64", {"new": "x86_64", "card": "x86_64", "pi": "aarch64", "pi-card": "build"}),
    ],
)
def test_no_machine_gets_llama_cpp_for_another_architecture(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, host: str, expected: dict[str, str]
) -> None:
    """Only a wheel for this host is tried here. All other machines are told why they get none."""
    tried: set[str] = set()
    monkeypatch.setattr(platform, "machine", lambda: host)
    monkeypatch.setattr(engines, "can_build_for_cards", lambda: True)
    monkeypatch.setattr(engines, "build_engine", lambda *_: Path("build"))
    monkeypatch.setattr(
        llama_engine, "_fetch", lambda wheel, *_, try_it: try_it and tried.add(wheel.machine)
    )
    run = cast("Run", SimpleNamespace(settings=Settings(home=tmp_path, cache_dir=tmp_path)))
    places = place(FLEET, MODELS, SMALL, supply=engines.read_supply())
    found = engines.engines_for(run, FLEET, places, logging.getLogger(), print, share=False)
    wheels = {f"wheel-{w.sha256[:16]}": w.machine for w in read_catalogue().engine.wheels}
    given = {name: wheels.get(own.name, own.name) for name, own in found.own.items() if own}
    assert expected == given
    assert tried <= {host}
    why = {each.machine: each.why for each in places if not each.model}
    assert {each.name for each in FLEET} == {*why, *given}
    assert "no prebuilt llama.cpp for its armv7l CPU" in why["pi-2"]
    assert "its architecture is not known" in why["unknown"]


@pytest.mark.parametrize(("share", "build"), [(False, "ssse3"), (True, "every")])
def test_only_a_cpu_with_ssse3_gets_that_build(
    monkeypatch: pytest.MonkeyPatch, share: bool, build: str
) -> None:
    """It would crash on a Phenom, which has the same level as a Core 2."""
    fleet = [
        machine(name, memory_bytes=8 << 30, cores=4, x86_64_level=1, cpu_flags=flags)
        for name, flags in (("core2", "lm ssse3"), ("phenom", "lm sse4a"))
    ]
    monkeypatch.setattr(engines, "build_engine", lambda _, __, to="every": Path(to))
    run, places = cast("Run", SimpleNamespace(settings=Settings())), place(fleet, MODELS, SMALL)
    found = engines.engines_for(run, fleet, places, logging.getLogger(), print, share=share)
    assert {"core2": Path(build), "phenom": Path("every")} == found.own


def test_only_machines_of_this_architecture_share_a_model() -> None:
    """Another one may serve it alone."""

    def split(able: Sequence[Machine]) -> Team:
        return split_model(able, find_model("qwen3-4b-2507"), 36)

    def team(pi_memory: int, *pcs: str) -> set[str]:
        fleet = [machine(name, memory_bytes=3 << 30, x86_64_level=3) for name in pcs]
        fleet += [machine("pi", memory_bytes=pi_memory, architecture="aarch64")]
        fleet += [machine("unknown", memory_bytes=64 << 30)]
        return {part.machine for part in team_for(fleet, X86, split).parts}

    assert {"pi"} == team(16 << 30, "a", "b")
    assert {"a", "b"} == team(3500 << 20, "a", "b")
    with pytest.raises(InvalidRequest, match="can share a model, so not pi, unknown"):
        team(3500 << 20, "a")


def placed(*, vulkan: bool = True, **card: object) -> Place:
    """The model of a Core 2 with this card."""
    pc = machine("pc", memory_bytes=16 << 30, cores=2, x86_64_level=1, gpus=[CARD | card])
    return place([pc], MODELS, SMALL, supply=X86.model_copy(update={"vulkan": vulkan}))[0]


@pytest.mark.parametrize("gib", [3, 4, 8])
def test_a_slow_pc_gets_a_model_that_fits_its_card(gib: int) -> None:
    found = placed(memory_bytes=gib << 30)
    assert found.model is not None
    assert found.model.tools
    assert found.model.memory < (gib - 1) << 30
    assert "on a graphics card with" in found.why
    assert found.sentence.endswith("Its graphics card AMD 1002:67df is used.")


def test_a_card_that_is_not_used_does_not_count_and_the_plan_says_why() -> None:
    for found, why in (
        (placed(vulkan=False), "there is no Vulkan build"),
        (placed(driver=None), "its firmware is missing"),
        (placed(memory_bytes=1 << 30), "it has less than 2 GiB"),
    ):
        assert "on 2 cores" in found.why
        assert f"is not used: {why}" in found.sentence
