"""Preloaded modules are kept only while none of them has changed."""

import subprocess
import sys

import pytest

SCRIPT = """
import pathlib, sys
from fleet.host.preload import Preloaded
preloaded = Preloaded(["own.user"], pathlib.Path.cwd())
file = pathlib.Path("own/__init__.py")
before = file.stat().st_ctime_ns
while sys.argv[1] and file.stat().st_ctime_ns == before:
    file.write_text(sys.argv[1])
preloaded.forget_if_changed()
import own.user
"""


@pytest.mark.parametrize(("edit", "imports"), [("", ["1"]), ("VALUE = 22", ["1", "22"])])
def test_a_change_also_reloads_the_modules_that_use_it(tmp_path, edit, imports):
    (tmp_path / "own").mkdir()
    (tmp_path / "own/__init__.py").write_text("VALUE = 1")
    (tmp_path / "own/user.py").write_text("from own import VALUE; print(VALUE)")
    command = [sys.executable, "-c", SCRIPT, edit]
    assert imports == subprocess.check_output(command, cwd=tmp_path, text=True).split()
