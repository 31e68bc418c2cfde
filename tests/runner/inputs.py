"""The files on which an entry's pass depends: the paths that it covers, its tests and the pins."""

import ast
import hashlib
from collections.abc import Iterator
from pathlib import Path, PurePosixPath

from tests.runner import checkout
from tests.runner.entries import Entry, Paths

# Test code with one of these words reads these files.
_DATA = {
    '.nomad.j2"': "tests/support/*.nomad.j2",
    '/ "playbooks"': "tests/support/playbooks/",
    "presses.js": "tests/support/presses.js",
}


class Inputs:
    """Reads each file of the checkout once, so make a new one to see later edits."""

    def __init__(self, root: Path) -> None:
        self._root, self._files = root, frozenset(checkout.files(root))
        self._data = {
            mention: Paths((paths,)).among(self._files) for mention, paths in _DATA.items()
        }
        self._used: dict[str, frozenset[str]] = {}
        self._hashes: dict[str, bytes] = {}

    def of(self, entry: Entry) -> frozenset[str]:
        tests, waiting = set[str](), list(entry.files)
        while waiting:
            if (file := waiting.pop()) not in tests:
                tests.add(file)
                waiting += self._used_by(file)
        return entry.covers.among(self._files) | tests

    def digest(self, entry: Entry) -> str:
        digest = hashlib.sha256()
        for file in sorted(self.of(entry)):
            if file not in self._hashes:
                self._hashes[file] = hashlib.sha256((self._root / file).read_bytes()).digest()
            digest.update(file.encode() + self._hashes[file])
        return digest.hexdigest()[:16]

    def _used_by(self, test: str) -> frozenset[str]:
        """The test code that a file imports, its conftest files, and the data it reads."""
        if test.endswith(".py") and test not in self._used:
            text = (self._root / test).read_text("utf-8")
            used = {f"{module.replace('.', '/')}.py" for module in _imports(text)}
            used |= {f"{folder}/conftest.py" for folder in PurePosixPath(test).parents}
            used = used.union(*(files for word, files in self._data.items() if word in text))
            self._used[test] = self._files & {each for each in used if each.startswith("tests/")}
        return self._used.get(test, frozenset())


def _imports(source: str) -> Iterator[str]:
    """Everything that may be an imported module. A file in mid-edit has none."""
    try:
        tree = ast.parse(source)
    except SyntaxError:
        return
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (each.name for each in node.names)
        elif isinstance(node, ast.ImportFrom) and node.module:
            yield node.module
            yield from (f"{node.module}.{each.name}" for each in node.names)
