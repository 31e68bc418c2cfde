"""What `.ci/run` runs: a journey through each subject, within its time."""

import ast

import pytest

from standalone.base.product import PRODUCT
from tests import conftest
from tests.runner import times

# With the linters and the imports, that is 25 minutes on two cores.
CPU_MINUTES = 40


def test_each_subject_has_a_journey():
    folders = {each.parent.name for each in PRODUCT.glob("fleet/*/__init__.py")}
    assert (folders - {"base"}) | {"agent", "page"} == conftest.JOURNEYS.keys()


@pytest.mark.parametrize("file", [*conftest.JOURNEYS.values(), *conftest.GUARDS])
def test_a_journey_or_guard_is_not_left_to_the_long_tests(file: str):
    body = ast.parse((conftest.TESTS / file).read_bytes()).body
    assigned = [ast.unparse(each) for each in body if isinstance(each, ast.Assign)]
    assert [] == [each for each in assigned if each.startswith("pytestmark") and "long" in each]
    tests = [each for each in body if getattr(each, "name", "").lower().startswith("test")]
    assert any(".long" not in ast.unparse(each) for each in tests)


def test_no_core_file_is_in_the_shard_slow():
    assert conftest.slow_files().isdisjoint(conftest.TESTS / file for file in conftest.CORE)


def test_the_recorded_times_fit():
    """After `./muster test times`, make files cheaper, or add them to the shard `slow`."""
    left_out = conftest.slow_files() - conftest.ALWAYS_IN_CI
    recorded = {conftest.TESTS / file: each.cpu for file, each in times.read(PRODUCT).items()}
    assert sum(cpu for path, cpu in recorded.items() if path not in left_out) <= CPU_MINUTES * 60
