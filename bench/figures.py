"""Measured figures, and their table."""

import statistics
from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class Figure:
    """One row of the table: samples in `unit`, and the goal as text.

    With `usual`, the samples are at ten times that size. `before` is the same for another commit.
    """

    what: str
    samples: tuple[float, ...]
    unit: str
    goal: str
    digits: int = 2
    note: str = ""
    usual: tuple[float, ...] = ()
    before: Figure | None = None

    @property
    def median(self) -> float:
        return statistics.median(self.samples)

    @property
    def medians(self) -> str:
        """As in "12 → 40 ms", or "40 ms" for one size."""
        sizes = filter(None, (self.usual, self.samples))
        medians = (f"{statistics.median(each):.{self.digits}f}" for each in sizes)
        return f"{' → '.join(medians)} {self.unit}"


def percentile(samples: Sequence[float], share: float) -> float:
    """The percentile of the samples at `share` (0 to 1), by the nearest-rank method."""
    ordered = sorted(samples)
    rank = max(1, -(-len(ordered) * share // 1))
    return ordered[int(rank) - 1]


def markdown(figures: Sequence[Figure]) -> str:
    """The figures as a Markdown table, without empty columns."""
    rows = [
        {
            "what": figure.what,
            "before": figure.before.medians if figure.before else "",
            "median": figure.medians,
            "min – max": " – ".join(f"{of(figure.samples):.{figure.digits}f}" for of in (min, max)),
            "runs": str(len(figure.samples)),
            "goal": figure.goal,
            "remarks": figure.note,
        }
        for figure in figures
    ]
    columns = [name for row in rows[:1] for name in row if any(each[name] for each in rows)]
    lines = [columns, ["---"] * len(columns), *([row[name] for name in columns] for row in rows)]
    return "\n".join(f"| {' | '.join(line)} |" for line in lines)
