"""Install a dormant control node on a machine, for a move or as the standby."""

from functools import partial

from flows.runtime.step import run_step
from tasks.home.move import contents, switch
from tasks.home.move.target import Target


def prepare(target: Target, *, as_standby: bool = False) -> None:
    """Install Muster and copy boot files and models, skipping what the machine already has.

    The caller holds the machine's lock.
    """

    def install() -> None:
        files = contents.installation(target.settings, target.machine, as_standby=as_standby)
        target.install(files, contents.fingerprint(files))

    run_step("install Muster", install, retry=True)
    run_step("copy boot files and models", partial(switch.copy_large_folders, target), retry=True)
