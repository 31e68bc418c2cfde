"""Reciprocal rank fusion. Pure."""

from collections import defaultdict
from collections.abc import Sequence

# The usual constant of reciprocal-rank fusion: how quickly lower ranks lose weight.
_DAMPING = 60


def fuse(rankings: Sequence[Sequence[int]], limit: int) -> list[tuple[int, float]]:
    """The best `limit` ids of all rankings (best first) with their scores, best first.

    An id's score is the sum of 1 / (60 + rank) over the rankings that hold it; of equal ones the
    newer memory, the higher id, comes first.
    """
    scores: defaultdict[int, float] = defaultdict(float)
    for ranking in rankings:
        for rank, number in enumerate(dict.fromkeys(ranking), start=1):
            scores[number] += 1 / (_DAMPING + rank)
    best = sorted(scores.items(), key=lambda item: (item[1], item[0]), reverse=True)
    return best[:limit]
