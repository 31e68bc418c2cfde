"""The entries of `long` and `metal`: what they cover, and which of them run."""

import re
from datetime import UTC, datetime

import pytest
import yaml

from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from tests import conftest
from tests.runner import checkout, entries, long_options, long_run, nightly, passes
from tests.runner.entries import Entry, Paths
from tests.runner.passes import Pass
from tests.runner.selection import Standing, admit, for_change, stale, without_pass_since

DECLARED = entries.read(PRODUCT)
NOT_THE_PRODUCT = Paths(("tests/", "bench/", "docs/", ".*", ".ci/", ".github/", "LICENSE"))


@pytest.fixture(scope="module")
def files() -> list[str]:
    return checkout.files(PRODUCT)


@pytest.fixture(scope="module")
def real() -> list[Standing]:
    """The real entries, as if none had passed."""
    return [Standing(x.entry, x.inputs) for x in long_run.standings(PRODUCT, DECLARED.entries)]


def standing(name, covers="", minutes=1.0, *, day=0, cpu=None, holds=False, **fields) -> Standing:
    at = datetime(2027, 1, day or 1, tzinfo=UTC)
    last = Pass(digest="d", commit="c", at=at, wall=minutes * 60, cpu=cpu) if day or cpu else None
    entry = Entry(name, (), Paths(tuple(covers)), minutes, **fields)
    return Standing(entry, frozenset(covers), last, holds)


def names(standings) -> list[str]:
    return [each.entry.name for each in standings]


def test_every_long_or_metal_test_is_in_exactly_one_entry(files):
    tests = [file for file in files if "/test_" in file and file.endswith(".py")]
    slow = [x for x in tests if "/metal/" in x or "mark." + "long" in (PRODUCT / x).read_text()]
    slow = {*slow, *(str(path.relative_to(PRODUCT)) for path in conftest.slow_files())}
    listed = [file for entry in DECLARED.entries for file in entry.files]
    assert sorted(slow) == sorted(file for file in listed if file in slow)
    assert [] == [x.name for x in DECLARED.entries if {*x.files}.isdisjoint(slow)]
    assert [] == [x.name for x in DECLARED.entries if x.is_metal == bool(x.shard)]
    assert passes.read(PRODUCT).keys() <= {entry.name for entry in DECLARED.entries}


def test_the_queue_knows_each_entry_that_boots_a_laboratory():
    boots = re.compile(r"\b(require_laboratory|laboratory|new_laptop|three_pcs)\(")
    others = [file for x in DECLARED.entries if not x.has_laboratory for file in x.files]
    assert [] == [file for file in others if boots.search((PRODUCT / file).read_text())]


def test_the_nightly_jobs_run_all_entries_within_their_limit():
    jobs = nightly.jobs(long_run.standings(PRODUCT, DECLARED.entries))
    run = [x.name for job in jobs for x in long_options.parse(job.split()[1:], DECLARED).entries]
    assert sorted(x.name for x in DECLARED.entries if x.shard != nightly.LEFT_OUT) == sorted(run)
    workflow = yaml.safe_load((PRODUCT / ".github/workflows/ci.yml").read_bytes())
    assert 2 * max(jobs.values()) <= workflow["jobs"]["test"]["timeout-minutes"]


def test_an_entry_or_ci_covers_every_file_of_the_product(files):
    files = [*files, "fleet/unknown/new.py"]
    product = {x for x in files if not x.endswith(".md")} - NOT_THE_PRODUCT.among(files)
    covered = [paths.among(files) for paths in (DECLARED.ci, *(x.covers for x in DECLARED.entries))]
    assert {"fleet/unknown/new.py"} == product.difference(*covered)


def test_every_declared_path_exists(files):
    """A renamed file would silently lose its entries."""
    patterns = {*DECLARED.ci.patterns, *(x for e in DECLARED.entries for x in e.covers.patterns)}
    assert [] == [each for each in sorted(patterns) if not Paths((each,)).among(files)]


@pytest.mark.parametrize(
    ("entry", "file"),
    [
        ("e2e/household/test_household.py", "tests/support/household/client.py"),
        ("e2e/backups/test_volumes.py", "tests/support/notes.nomad.j2"),
        ("e2e/page", "tests/e2e/page/conftest.py"),
        ("metal/test_stick.py", "constraints.txt"),
    ],
)
def test_an_entry_depends_on_its_test_code_and_the_pins(real, entry, file):
    assert entry in names(each for each in real if file in each.inputs)


def test_an_edit_to_the_manual_selects_nothing(real):
    edited = frozenset({"docs/guides/backup.md", "README.md", "roles/consul/README.md"})
    assert for_change([], edited, 45) == for_change(real, edited, 45)


@pytest.mark.parametrize(
    ("found_by", "fixed_in"),
    [
        ("e2e/machines/test_new_addresses.py", "roles/consul/tasks/main.yml"),
        ("e2e/household/test_household.py", "fleet/home/state/files.py"),
        ("e2e/household/test_household.py", "monitor/power_manager.py flows/place_volume.py"),
        ("e2e/household/test_household_deaths.py", "fleet/backups/defaults.py"),
        ("e2e/household/test_household_seeds.py", "clients/cluster/connection.py"),
        ("e2e/household/test_household_seeds.py", "tasks/backups/save_volumes.py"),
        ("e2e/backups/test_volumes.py", "clients/cluster/volume_jobs.py"),
        ("e2e/cluster/test_cluster_operations.py", "roles/nomad/files/nomad-disk-settings"),
        ("e2e/health/test_fault_drill.py", "fleet/health/rules/units.py"),
        ("e2e/health/test_fault_drill.py", "tasks/cluster/deployment.py"),
    ],
)
def test_a_change_reaches_the_entry_that_once_found_a_fault_in_it(real, found_by, fixed_in):
    chosen = for_change(real, frozenset(fixed_in.split()), 45)
    assert found_by in names((*chosen.run, *chosen.deferred))


@pytest.mark.parametrize(
    ("changed", "budget", "run", "deferred", "uncovered"),
    [
        ("a", 45, ["small"], ["wide"], ""),
        ("ab", 45, ["other", "small"], ["wide"], ""),
        ("abc", 45, ["wide"], ["small", "other"], ""),
        ("abc", 9, ["other", "small"], ["wide"], "c"),
        ("p", 45, [], ["slow"], ""),
        ("s", 45, [], ["slow"], "s"),
        ("z", 45, [], [], ""),
    ],
)
def test_the_cheapest_entries_cover_a_change(changed, budget, run, deferred, uncovered):
    known = [standing("small", "a", 2), standing("other", "b", 3), standing("wide", "abc", 10)]
    known += [standing("passed", "p", holds=True), standing("slow", "ps", 60)]
    chosen = for_change(known, frozenset(changed), budget)
    assert (run, deferred) == (names(chosen.run), names(chosen.deferred))
    assert set(uncovered) == chosen.uncovered


def test_stale_entries_run_oldest_first_and_a_release_needs_a_recent_pass():
    known = [standing("metal/x"), standing("new", day=9), standing("old", day=2), standing("never")]
    known.append(standing("holds", day=1, holds=True))
    assert ["never", "old", "new", "metal/x"] == names(stale(known))
    pinned = datetime(2027, 1, 5, tzinfo=UTC)
    assert {"never", "holds", "old", "metal/x"} == {*names(without_pass_since(known, pinned))}


@pytest.mark.parametrize(
    ("running", "waiting", "admitted"),
    [
        ("", "alone light", "alone"),
        ("light", "alone light", None),
        ("alone", "light", None),
        ("untimed", "untimed", "untimed"),
        ("heavy", "heavy light", "light"),
        ("lab lab", "lab light", "light"),
        ("light light light light", "light", None),
    ],
)
def test_entries_are_admitted_by_their_share_of_the_cores(running, waiting, admitted):
    kinds = (
        standing("alone", cpu=6, alone=True),
        standing("heavy", cpu=90),
        standing("lab", cpu=30, has_laboratory=True),
        standing("light", cpu=12),
        standing("untimed"),
    )
    kind = {each.entry.name: each for each in kinds}
    next_one = admit([kind[x] for x in waiting.split()], [kind[x] for x in running.split()], 2)
    assert admitted == (next_one and next_one.entry.name)


@pytest.mark.parametrize("words", ["-k a", "-xka", "-m root", "--lf", "--deselect=a", "a.py"])
def test_a_selection_of_tests_is_no_pass(words):
    assert long_options.parse(words.split(), DECLARED).selects_tests


def test_entries_are_chosen_by_name_or_shard():
    words = "--shard boot,move -x --fresh --shard=kernel tests/e2e/health/test_chaos.py"
    options = long_options.parse(words.split(), DECLARED)
    assert {"boot", "move", "kernel", "flows"} == {entry.shard for entry in options.entries}
    assert (("-x",), True, False) == (options.pytest, options.fresh, options.selects_tests)
    for wrong in ("--shard", "--shard nothing", "--budget soon"):
        with pytest.raises(InvalidRequest):
            long_options.parse(wrong.split(), DECLARED)


def test_an_entrys_file_is_a_plain_path_for_the_other_stages():
    path = "tests/integration/runtime/test_up.py"
    assert long_options.parse([path], DECLARED).entries
    options = long_options.parse([path], DECLARED, is_queued=False)
    assert ((), (path,)) == (options.entries, options.pytest)
