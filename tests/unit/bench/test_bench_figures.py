"""What the figures of a benchmark are made of."""

from bench.figures import Figure, markdown, percentile
from bench.playbook_run import TASKS, Duration, Pair, figures_of
from bench.usage import Counters, Rates, rates


def pair(bare: float, flow: float, work: float = 0.0) -> Pair:
    return Pair(Duration(bare, 1.0), Duration(flow, 1.0 + work))


def test_a_ratio_is_free_of_start_and_end() -> None:
    """Pair by pair and of the medians; a single slow pair moves neither."""
    empty = [pair(1.0, 2.0, 0.5), pair(1.0, 2.0, 0.5), pair(1.0, 9.0, 0.5)]
    pairs = [pair(10.0, 11.5, 0.8), pair(10.0, 11.5, 0.8), pair(20.0, 11.5, 0.8)]
    figures = {figure.what: figure for figure in figures_of(empty, pairs)}
    assert 1.05 == round(figures["ratio without start and end"].median, 6)
    assert 1.05 == round(figures["the same of the medians"].median, 6)
    assert 1.0 == figures["start and end of a run"].median
    assert round(0.3 / TASKS * 1000, 6) == round(figures["processor time added per task"].median, 6)


def test_a_process_that_ends_counts_only_with_its_work_in_the_window() -> None:
    before = {1: Counters("init", 0, 5, 0), 2: Counters("cron", 1, 100, 7_000_000)}
    after = {1: Counters("init", 0, 107, 8_000_000), 3: Counters("new", 1, 1, 0)}
    assert Rates({"init": 2, "new": 1}, {"init": 864, "new": 0}) == rates(before, after, 100)


def test_a_percentile_is_a_sample() -> None:
    """The smallest that so large a share does not exceed."""
    assert 99 == percentile([float(n) for n in range(1, 101)], 0.99)


def test_the_table_shows_both_sizes_of_both_commits_and_no_empty_column() -> None:
    before = Figure("lists", (90,), "ms", "", 0, usual=(9,))
    now = Figure("lists", (30, 50, 40), "ms", "", 0, usual=(12, 10, 11), before=before)
    assert [
        "| what | before | median | min – max | runs |",
        "| --- | --- | --- | --- | --- |",
        "| lists | 9 → 90 ms | 11 → 40 ms | 30 – 50 | 3 |",
    ] == markdown([now]).splitlines()
