"""The command `muster` of an installed package.

A wheel puts all of Muster into this one folder, so that names like `tasks` never lie in a user's
site-packages. Only the processes that this command starts import from it.
"""

import os
import sys
from pathlib import Path


def main() -> None:
    here = Path(__file__).resolve().parent
    # In a clone this folder has nothing but this file.
    product = str(here if (here / "cli").is_dir() else here.parent)
    work = Path(sys.prefix, ".update")
    if (work / "unfinished").exists() and "MUSTER_UPDATER" not in os.environ:
        # The code may be half installed or broken, so the updater answers.
        python = os.path.realpath(sys.executable)
        os.execv(python, [python, "-I", str(work / "updater.pyz"), *sys.argv[1:]])  # noqa: S606
    inherited = os.environ.get("PYTHONPATH", "")
    if product not in inherited.split(os.pathsep):
        os.environ["PYTHONPATH"] = f"{product}{os.pathsep}{inherited}".rstrip(os.pathsep)
    sys.path.insert(0, product)

    from cli.encoding import tolerate_locale  # noqa: PLC0415
    from cli.main import main as run  # noqa: PLC0415 - importable only from here on

    tolerate_locale()
    run()
