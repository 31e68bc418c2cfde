"""Import modules before forking, so that the children start quickly and share their memory."""

import atexit
import gc
import importlib
import io
import os
import runpy
import sys
import threading
import traceback
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import NoReturn

from fleet.base.processes.heap import release_free_memory
from standalone.base.product import PRODUCT


class Preloaded:
    """Imports modules. Raises RuntimeError if one starts a thread, which a fork would lose."""

    def __init__(self, names: Iterable[str], product: Path = PRODUCT) -> None:
        gc.disable()
        try:
            for name in names:
                importlib.import_module(name)
        finally:
            gc.freeze()  # a collection writes to every object, and so would copy all pages
            gc.enable()
        if threading.active_count() > 1:
            raise RuntimeError(f"imports started threads: {threading.enumerate()}")
        packages = {path.parent.name for path in product.glob("*/__init__.py")}
        self._own = {
            name: module.__file__
            for name, module in sys.modules.items()
            if name.partition(".")[0] in packages
        }
        self._stamps = self._read_stamps()
        release_free_memory()

    def forget_if_changed(self) -> None:
        """In a child: drop all of Muster's modules if one has changed, so versions never mix."""
        if self._read_stamps() != self._stamps:
            for name in self._own:
                del sys.modules[name]
        importlib.invalidate_caches()

    def _read_stamps(self) -> list[int]:
        try:
            return [os.stat(file).st_ctime_ns for file in self._own.values() if file]
        except OSError:
            return []


def run_as_main(module: str) -> int:
    """Do the same as `python -m MODULE`, and return its exit code."""
    if not hasattr(sys.modules.get(module), "__path__"):
        sys.modules.pop(module, None)  # runpy warns of a preloaded one
    try:
        runpy.run_module(module, run_name="__main__", alter_sys=True)
    except SystemExit as end:
        return status_of(end)
    except BaseException:
        traceback.print_exc()
        return 1
    return 0


def exit_child(status: int) -> NoReturn:
    """Exit as Python does, but leave the modules alone: freeing them copies the parent's pages."""
    vars(threading)["_shutdown"]()
    atexit._run_exitfuncs()
    buffered = (io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom)
    for file in (sys.stdout, sys.stderr, *(x for x in gc.get_objects() if type(x) in buffered)):
        with suppress(OSError, ValueError):  # it is closed
            file.flush()
    os._exit(status)


def status_of(end: SystemExit) -> int:
    """The exit code that Python would use for this SystemExit; prints its message to stderr."""
    if end.code is None or isinstance(end.code, int):
        return (end.code or 0) & 0xFF
    print(end.code, file=sys.stderr)  # noqa: T201
    return 1
