"""Kernel ridge regression over sentence embeddings and TF-IDF n-grams. Pure.

Embeddings recognise English paraphrases. Word and character n-grams cover German, typos, and
opposites such as "on" and "off", whose embeddings are almost equal. Training is one linear solve.
A score is near 1 for a typical sentence of an intent, and near 0 for one unlike all examples.
"""

import math
import re
from collections import defaultdict
from collections.abc import Sequence
from itertools import pairwise

import numpy as np
from numpy.typing import NDArray

Matrix = NDArray[np.float32]

_EMBEDDING_SHARE = 0.5
_RIDGE = 0.1
_NGRAM = 4


def _ngrams(text: str) -> set[str]:
    words = re.findall(r"\w+", text)
    padded = [f"<{word}>" for word in words]
    return {
        *(f"={word}" for word in words),
        *map(" ".join, pairwise(["^", *words, "$"])),
        *(word[at : at + _NGRAM] for word in padded for at in range(len(word) - _NGRAM + 1)),
    }


class Classifier:
    """Scores texts against labelled examples; `vectors` are their unit-length embeddings.

    The `weights` of a classifier with the same examples spare the training.
    """

    def __init__(
        self,
        texts: Sequence[str],
        labels: Sequence[str],
        vectors: Matrix,
        weights: Matrix | None = None,
    ) -> None:
        self._labels = sorted(set(labels))
        self._vectors = vectors
        rows: defaultdict[str, list[int]] = defaultdict(list)
        for row, text in enumerate(texts):
            for ngram in _ngrams(text):
                rows[ngram].append(row)
        self._rows = {ngram: np.array(found) for ngram, found in rows.items()}
        self._norms = np.array([self._norm(_ngrams(text)) for text in texts], np.float32)
        self.weights = self._solve(texts, labels) if weights is None else weights

    def _solve(self, texts: Sequence[str], labels: Sequence[str]) -> Matrix:
        kernel = np.stack([self._kernel(*each) for each in zip(texts, self._vectors, strict=True)])
        kernel[np.diag_indices_from(kernel)] += _RIDGE
        targets = np.equal.outer(np.array(labels), np.array(self._labels)).astype(np.float32)
        return np.linalg.solve(kernel, targets)

    def scores(self, text: str, vector: Matrix) -> dict[str, float]:
        """The score of each label "intent:topic", and of each intent, which is their sum."""
        scores = np.einsum("i,ij->j", self._kernel(text, vector), self.weights)
        found = defaultdict[str, float](float)
        for label, score in zip(self._labels, scores.tolist(), strict=True):
            for name in {label, label.partition(":")[0]}:
                found[name] += score
        return found

    def _weight(self, ngram: str) -> float:
        return math.log((len(self._vectors) + 2) / (len(self._rows.get(ngram, ())) + 1))

    def _norm(self, ngrams: set[str]) -> float:
        return math.sqrt(sum(map(self._weight, ngrams)))

    def _kernel(self, text: str, vector: Matrix) -> Matrix:
        """The text's similarity to each example."""
        ngrams = _ngrams(text)
        shared = np.zeros(len(self._vectors), np.float32)
        for ngram in ngrams & self._rows.keys():
            shared[self._rows[ngram]] += self._weight(ngram)
        lexical = shared / (self._norms * self._norm(ngrams))
        # einsum avoids BLAS, whose threads stall on a busy host.
        semantic = np.einsum("ij,j->i", self._vectors, vector) ** 3
        return _EMBEDDING_SHARE * semantic + (1 - _EMBEDDING_SHARE) * lexical
