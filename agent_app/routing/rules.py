"""Classify a question's domain by keyword rules and by similarity to examples."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

import numpy as np
import yaml
from numpy.typing import NDArray

from standalone.base.errors import SetupFailed

RULES_FILE = Path(__file__).with_name("rules.yaml")
# How many of a domain's examples a question is held against: those that are nearest to it.
NEAREST = 3
# Cosine that the best domain must have, and must have more than the second: what serves half of
# the questions in bench/routing.yaml best. `./muster bench routing` measures with the other half.
NEAR = 0.10
MARGIN = 0.02
_READ = 4_000

Vector = Sequence[float]
Places = NDArray[np.float64]
"""The embeddings of a domain's example sentences, one per row."""


@dataclass(frozen=True)
class Rule:
    """A domain with its keyword patterns and example sentences."""

    domain: str
    patterns: tuple[re.Pattern[str], ...]
    examples: tuple[str, ...]


def load_rules(path: Path = RULES_FILE) -> tuple[Rule, ...]:
    """Load the rules from a file, in order. Raises SetupFailed if the file is invalid."""
    try:
        entries = yaml.safe_load(path.read_text(encoding="utf-8"))["rules"]
        return tuple(
            Rule(
                domain=entry["domain"],
                patterns=tuple(
                    re.compile(pattern, re.IGNORECASE | re.DOTALL)
                    for pattern in entry.get("patterns", ())
                ),
                examples=tuple(entry.get("examples", ())),
            )
            for entry in entries
        )
    except (OSError, yaml.YAMLError, KeyError, TypeError, re.error) as error:
        raise SetupFailed(
            f"The rules in {path} are invalid: {error}",
            remedy="Each rule needs a domain, and its patterns and examples must be lists.",
        ) from error


def by_rule(text: str, rules: Iterable[Rule], domains: Iterable[str]) -> tuple[str, str] | None:
    """Return the first of `domains` whose rule matches, and the matching words.

    Only the start and end of a long text are searched.
    """
    wanted = frozenset(domains)
    read = text if len(text) <= _READ else f"{text[: _READ // 2]}\n{text[-_READ // 2 :]}"
    for rule in rules:
        if rule.domain not in wanted:
            continue
        for pattern in rule.patterns:
            match = pattern.search(read)
            if match:
                return rule.domain, match[0][:40]
    return None


def places(vectors: Sequence[Vector]) -> Places:
    """Normalise a domain's example vectors to length 1."""
    rows = np.asarray(vectors, dtype=np.float64)
    lengths = np.linalg.norm(rows, axis=1, keepdims=True)
    return rows / np.where(lengths, lengths, 1.0)


def scores(vector: Vector, domains: Mapping[str, Places]) -> dict[str, float]:
    """Score each domain by the mean cosine similarity to its three nearest examples."""
    row = np.asarray(vector, dtype=np.float64)
    row = row / (np.linalg.norm(row) or 1.0)
    return {
        domain: float(np.sort(there @ row)[-NEAREST:].mean()) for domain, there in domains.items()
    }


def by_similarity(
    found: Mapping[str, float], *, near: float = NEAR, margin: float = MARGIN
) -> tuple[str, str] | None:
    """The clearly most similar domain, with its scores; None if there is no clear winner."""
    ranked = sorted(found.items(), key=lambda item: (-item[1], item[0]))
    if not ranked or ranked[0][1] < near:
        return None
    second = ranked[1][1] if len(ranked) > 1 else -1.0
    if ranked[0][1] - second < margin:
        return None
    return ranked[0][0], f"{ranked[0][1]:.2f} against {max(second, 0):.2f}"
