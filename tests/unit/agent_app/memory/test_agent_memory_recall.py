"""Several rankings become one."""

from hypothesis import given
from hypothesis import strategies as st

from agent_app.memory.recall import fuse

RANKINGS = st.lists(st.lists(st.integers(1, 30), unique=True, max_size=20), max_size=3)


def test_what_both_find_comes_first() -> None:
    """A memory found by meaning and by words beats one that a single search found first."""
    assert [3, 9, 1] == [number for number, _ in fuse([[1, 3], [9, 3]], 5)]


def test_equal_scores_put_the_newer_first() -> None:
    """Of two equally good memories the newer is the first."""
    assert [8, 2] == [number for number, _ in fuse([[2], [8]], 5)]


def test_nothing_gives_nothing() -> None:
    """Where nothing is found nothing is ranked."""
    assert [] == fuse([[], []], 5)


@given(RANKINGS, st.integers(0, 10))
def test_a_fusion_is_a_ranking(rankings: list[list[int]], limit: int) -> None:
    """It holds each found id once, by falling score, as many as are asked for."""
    fused = fuse(rankings, limit)
    found = {number for ranking in rankings for number in ranking}
    scores = [score for _, score in fused]
    assert min(limit, len(found)) == len({number for number, _ in fused})
    assert sorted(scores, reverse=True) == scores
