"""Pack the runner's modules into the one file that members get.

Python reads that file once, and a rename replaces it, so no process sees two versions. The role
`compose` runs this module as a script, which therefore imports nothing of ours.
"""

import hashlib
import sys
from functools import cache
from pathlib import Path

SOURCES = Path(__file__).resolve().parents[2] / "roles/compose/files/muster-compose"
INSTALLED = "/usr/local/lib/muster-compose"
_PROGRAM = """\
# Muster packs this file from roles/compose/files/muster-compose. Changes are lost.
import runpy
import sys
from importlib.machinery import SourceFileLoader
from importlib.util import spec_from_loader

FILES = {files}


class Loader(SourceFileLoader):
    @classmethod
    def find_spec(cls, name, *_):
        if (path := name + ".py") in FILES:
            return spec_from_loader(name, cls(name, path))

    def get_data(self, path):
        return FILES[path]

    def path_stats(self, path):
        raise OSError  # no cached bytecode


sys.meta_path.insert(0, Loader)
if __name__ == "__main__":  # otherwise it only makes its modules importable
    runpy.run_module("_main", run_name="__main__")
"""


@cache
def program(sources: Path = SOURCES) -> str:
    """The text of `__main__.py` on a member."""
    paths = sorted(sources.glob("*.py"))
    files = {each.name.replace("__main__", "_main"): each.read_bytes() for each in paths}
    return _PROGRAM.format(files=files)


def digest() -> str:
    return hashlib.sha256(program().encode()).hexdigest()


if __name__ == "__main__":
    sys.stdout.write(program())
