"""Which model a host gets, and the reason that people are given."""

import pytest

from fleet.models.choice import advise, choose
from fleet.models.speed import Host
from fleet.models.toolchain import Level
from tasks.models.model_files import find_model, read_catalogue

G = 10**9


@pytest.mark.parametrize(
    ("memory", "cores", "level", "name", "reason"),
    [
        (22 * G, 2, "x86-64-v3", "smollm3-3b", "takes about 4 s to choose a plan on 2 cores"),
        (64 * G, 32, "x86-64-v3", "smollm3-3b", "takes about 2 s"),
        (4 * G, 4, "x86-64-v3", "smollm2-1.7b", "takes about 1 s"),
        (3 * G, 2, "x86-64-v2", "qwen3-0.6b", "needs 1.6 GB of the 3.0 GB"),
        (4 * G, 1, "x86-64", "smollm2-135m", "this computer (1 core) is too slow"),
        (1 * G, 4, "x86-64-v3", "smollm2-135m", "needs 2.1 GB of free memory, and 1.0 GB are free"),
    ],
)
def test_a_host_gets_the_best_model_that_it_can_run(
    memory: int, cores: int, level: Level, name: str, reason: str
):
    """Memory, cores and CPU decide, and the reason says which of them did."""
    catalogue = read_catalogue()
    host = Host(memory=memory, cores=cores, level=level)
    choice = choose(catalogue.models, find_model(catalogue.stand_in), host)
    assert name == choice.model.name
    assert reason in choice.why


def test_no_model_is_chosen_whose_licence_binds_a_business():
    """The quickest in the list has such a licence: people choose it themselves."""
    quick = find_model("lfm2.5-1.2b")
    host = Host(memory=22 * G, cores=8, level="x86-64-v3")
    assert quick != choose([quick], find_model("smollm2-135m"), host).model


def test_a_core_2_duo_gets_a_model_that_helps():
    """Only a model that is better, fits and is quick enough is advised."""
    models = read_catalogue().models
    host = Host(memory=6 * G, cores=2, level="x86-64", ssse3=True)
    present, better = find_model("smollm2-1.7b"), find_model("smollm3-3b")
    assert better == choose(models, find_model("smollm2-135m"), host).model
    assert better == advise(models, present, host)
    assert advise(models, better, host) is None
    for weaker in {"memory": 3 * G}, {"ssse3": False}:
        assert advise(models, present, host.model_copy(update=weaker)) is None
