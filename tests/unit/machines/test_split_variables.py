"""What the job of a split model is told about its model and its machines."""

from typing import Any

import pytest

from fleet.machines.hardware import Hardware, Nic
from fleet.machines.records import Machine
from fleet.models.splitting import Part, Team
from flows.steps.models.jobs import split_variables
from tasks.models.model_files import find_model

GB = 10**9


def variables(size: int, reads: int | None, *links: int | None) -> dict[str, Any]:
    model = find_model("qwen3-4b").model_copy(update={"size": size, "reads": reads})
    cards = {f"pc-{n}": Hardware(nics=(Nic(speed_mbit=mbit),)) for n, mbit in enumerate(links)}
    machines = [Machine.model_construct(name=name, hardware=own) for name, own in cards.items()]
    parts = (Part(machine=name, address="", layers=1, memory=size // len(links)) for name in cards)
    return split_variables(Team(model=model, parts=tuple(parts)), machines, {"pc-1"})


@pytest.mark.parametrize(
    ("size", "links", "minutes"),
    [
        (2 * GB, (1000, 1000), 20),
        (18 * GB, (1000, 1000, 1000), 20),
        (18 * GB, (1000, 1000, 100), 40),
        (18 * GB, (100, 1000, 1000), 50),
        (18 * GB, (None, None, None), 50),
        (2 * GB, (1000, 10), 30),
    ],
)
def test_the_deadline_fits_the_bytes_and_the_links(
    size: int, links: tuple[int | None, ...], minutes: int
) -> None:
    assert minutes == variables(size, None, *links)["start_minutes"]


@pytest.mark.parametrize(("reads", "tokens"), [(None, 32), (9 * GB, 32), (2 * GB, 64)])
def test_a_mixture_of_experts_has_a_larger_micro_batch(reads: int | None, tokens: int) -> None:
    assert tokens == variables(10 * GB, reads, 1000, 1000)["micro_batch"]


def test_only_a_machine_that_offers_the_volume_mounts_it() -> None:
    assert [False, True] == [part["has_store"] for part in variables(GB, None, 100, 100)["parts"]]
