"""Reciprocal rank fusion. Pure."""

from collections import defaultdict
from collections.abc import Sequence

# The usual constant of reciprocal-rank fusion: how quickly lower ranks lose weight.
_DAMPING = 60


def fuse(rankings: Sequence[Sequence[int]], limit: int) -> list[tuple[int, float]]:
    """Merge best-first rankings; return the top `limit` ids with their scores, best first.

    An id's score is the sum of 1 / (60 + rank) over the rankings that contain it. Ties go to the
    newer memory (the higher id).
    """
    scores: defaultdict[int, float] = defaultdict(float)
    for ranking in rankings:
        for rank, number in enumerate(dict.fromkeys(ranking), start=1):
            scores[number] += 1 / (_DAMPING + rank)
    best = sorted(scores.items(), key=lambda item: (item[1], item[0]), reverse=True)
    return best[:limit]
