"""Run Ansible's commands and modules on a machine, for the connection plugin `muster_ssh`.

This file is sent over SSH and runs in the machine's Python until its session ends. Starting Python
and compiling Ansible's libraries is most of a module's cost, so the server does both once. Each
module runs in a fork, and leaves no state behind for the next.

A request is a line of JSON and `size` bytes of input. The response is a line with the exit code and
the sizes of stdout and stderr, followed by both. An empty line asks whether the server is ready.
"""

import atexit
import base64
import gc
import importlib
import io
import json
import os
import re
import signal
import sys
import zipfile
from functools import cache
from importlib.machinery import ModuleSpec
from types import CodeType, ModuleType

_IDLE_SECONDS = 30
_ARCHIVE = re.compile(rb"\nzip_data='([^']+)'")
_PRELOADED = ("runpy", "ansible.module_utils.basic")


class Importer:
    """Imports from the current module's archive, whose files are already compiled."""

    def __init__(self) -> None:
        self.code: dict[str, CodeType] = {}

    def find_spec(self, name: str, *_: object) -> "ModuleSpec | None":
        if name not in self.code:
            return None
        # A module writes its archive to the disk, and puts it first. One that restarts Python, as
        # `apt` does, finds the archive by `__file__`, and reads sources from it.
        path = f"{sys.path[0]}/{self.code[name].co_filename}"
        spec = ModuleSpec(name, self, origin=path, is_package=path.endswith("/__init__.py"))  # type: ignore[arg-type]
        spec.has_location = True
        return spec

    def create_module(self, _: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        exec(self.code[module.__name__], vars(module))  # noqa: S102

    def get_code(self, name: str) -> CodeType:
        return self.code[name]

    def get_source(self, name: str) -> str:
        with zipfile.ZipFile(sys.path[0]) as archive:
            return archive.read(self.code[name].co_filename).decode()


def main() -> None:
    """Serve requests until `exit`, the end of the input, or the idle timeout."""
    importer = Importer()
    sys.meta_path.insert(0, importer)
    while (line := _read_line()) not in (b"", b"exit\n"):
        if line == b"\n":
            _respond(b"muster: ready\n")
            continue
        request = json.loads(line)
        data = sys.stdin.buffer.read(request["size"])
        if len(data) < request["size"]:
            return
        archive = None if request["environment"] is None else _ARCHIVE.search(data)
        if archive:
            importer.code = _compile_archive(archive[1])
            for name in _PRELOADED:
                importlib.import_module(name)
            gc.freeze()
        if _fork(b"" if archive else data):
            if not archive:
                _exec_shell(request["command"])
            os.environ.update(request["environment"] or {})
            _run_module(data)
            return


def _read_line() -> bytes:
    signal.alarm(_IDLE_SECONDS)
    line = sys.stdin.buffer.readline()
    signal.alarm(0)
    return line


def _respond(response: bytes) -> None:
    sys.stdout.buffer.write(response)
    sys.stdout.buffer.flush()


def _fork(stdin: bytes) -> bool:
    """Return True in a child with this input. The parent waits for it, and sends the response."""
    files = [os.fdopen(os.memfd_create("muster"), "w+b") for _ in range(3)]
    files[0].write(stdin)
    files[0].seek(0)
    with files[0], files[1], files[2]:
        if not (child := os.fork()):
            for number, file in enumerate(files):
                os.dup2(file.fileno(), number)
            return True
        code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        out, err = (os.pread(f.fileno(), os.fstat(f.fileno()).st_size, 0) for f in files[1:])
    _respond(b"%d %d %d\n" % (code if code >= 0 else 128 - code, len(out), len(err)) + out + err)
    return False


def _run_module(script: bytes) -> None:
    """Run a module, and skip Python's teardown at exit, which takes longer than most modules."""
    code = 1

    @atexit.register  # first, so it runs after the module's own cleanup
    def _exit() -> None:
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(code)

    try:
        exec(compile(script, "<stdin>", "exec"), {"__name__": "__main__"})  # noqa: S102
        code = 0
    except SystemExit as end:
        code = end.code if isinstance(end.code, int) else int(end.code is not None)
        raise


def _exec_shell(command: str) -> None:
    # Python ignores these signals, and the command would inherit that.
    for number in (signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(number, signal.SIG_DFL)
    os.execl("/bin/sh", "sh", "-c", command)  # noqa: S606


@cache
def _compile_archive(encoded: bytes) -> dict[str, CodeType]:
    with zipfile.ZipFile(io.BytesIO(base64.b64decode(encoded))) as archive:
        return {
            path[:-3].removesuffix("/__init__").replace("/", "."): _compile(
                path, archive.read(path)
            )
            for path in archive.namelist()
            if path.endswith(".py")
        }


@cache
def _compile(path: str, source: bytes) -> CodeType:
    return compile(source, path, "exec")


if __name__ == "__main__":
    main()
