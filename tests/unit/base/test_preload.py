"""Preloaded modules are kept only while none of them has changed."""

import subprocess
import sys

import pytest

SCRIPT = """
import pathlib, sys
from fleet.base.processes.preload import Preloaded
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


def test_a_child_finishes_its_threads_handlers_and_files():
    script = """
import atexit, threading
from fleet.base.processes.preload import exit_child
file = open(1, "w")
threading.Thread(target=lambda: (threading.main_thread().join(), file.write("thread "))).start()
atexit.register(file.write, "handler")
exit_child(3)
"""
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, check=False)
    assert (3, b"thread handler") == (done.returncode, done.stdout)
