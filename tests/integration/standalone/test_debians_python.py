"""Debian 12's Python imports each file that pyproject.toml keeps at 3.11.

Compiling would not do: an unquoted forward annotation fails only when it is evaluated.
"""

import subprocess
import tomllib
from itertools import groupby
from pathlib import Path

import pytest

from standalone.base.product import PRODUCT

_PYTHON = Path("/usr/bin/python3.11")
_RUFF = tomllib.loads((PRODUCT / "pyproject.toml").read_text())["tool"]["ruff"]
_FOUND = {
    pattern: [path for path in PRODUCT.glob(pattern) if path.is_file()]
    for pattern in _RUFF["per-file-target-version"]
}
_FILES = {path for paths in _FOUND.values() for path in paths}
_IMPORT = """
import importlib, runpy, sys
from importlib.machinery import ModuleSpec
from pathlib import Path

class FakeClass(type):
    def __getattr__(cls, name):
        if name.startswith("__"):
            raise AttributeError(name)
        return FakeClass(name, (), {})

class FakeLibraries:
    def find_spec(self, name, *_):
        if name.partition(".")[0] in {"ansible", "rattler", "zeroconf"}:
            return ModuleSpec(name, self, is_package=True)
    def create_module(self, spec):
        return None
    def exec_module(self, module):
        module.__getattr__ = lambda name: FakeClass(name, (), {})

sys.meta_path.append(FakeLibraries())
checkout, *files = map(Path, sys.argv[1:])
folder = files[0].parent
sys.path += [str(checkout), str(folder), str(folder.parent), str(checkout / "standalone/member")]
for file in files:
    if "\\nfrom ." in file.read_text():
        importlib.import_module(f"{folder.name}.{file.stem}")
    else:
        runpy.run_path(str(file))
for module in list(sys.modules.values()):
    if (file := vars(module).get("__file__")) and Path(file).is_relative_to(checkout):
        print(file)
"""


def test_each_pattern_names_a_file():
    assert [] == [pattern for pattern, paths in _FOUND.items() if not paths]


@pytest.mark.skipif(not _PYTHON.exists(), reason="needs Debian 12's Python")
def test_each_file_imports_and_needs_no_file_outside_the_list():
    """One process for each folder, since programs import their neighbours by plain names."""
    for _, files in groupby(sorted(_FILES, key=lambda path: path.parent), lambda path: path.parent):
        command = [_PYTHON, "-IBS", "-c", _IMPORT, PRODUCT, *files]
        done = subprocess.run(command, capture_output=True, text=True, check=False, input="")
        assert 0 == done.returncode, done.stderr
        assert set() == set(map(Path, done.stdout.splitlines())) - _FILES
