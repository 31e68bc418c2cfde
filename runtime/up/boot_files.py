"""Build the boot assets for `up`, in the foreground, where the build can ask its question."""

import os
import subprocess
import sys

from fleet.home.settings import Settings
from fleet.machines.installation.assets import live_id
from runtime.up.environment import environment
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT


def ensure_boot_files(settings: Settings, *, accept_unsigned: bool) -> None:
    """Build the boot assets unless a version is live. Raises SetupFailed.

    The build has its own process, so that `up` does not keep its memory.
    """
    if live_id(settings) is not None:
        return
    command = [sys.executable, "-m", "cli", "assets", "build", "--here"]
    command += ["--accept-unsigned"] if accept_unsigned else []
    done = subprocess.run(command, cwd=PRODUCT, env=environment(settings, os.environ), check=False)
    if done.returncode != 0:
        raise SetupFailed(
            "The boot files were not built, so no PC can be installed.",
            remedy="Follow the message above, and start again. Finished downloads are kept.",
        )
