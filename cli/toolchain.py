"""Install the compiler for llama.cpp, as root on Debian."""

import os
import shutil

from cli.output.progress import Reporter
from cli.packages import ensure_packages
from tasks.llama_cpp.toolchain import DEBIAN_PACKAGES, find_toolchain


def ensure_toolchain(reporter: Reporter) -> None:
    """Install compiler, cmake and ninja as root on Debian; elsewhere do nothing.

    Elsewhere, the build reports missing tools. Raises SetupFailed with the end of apt's output.
    """
    if find_toolchain() is None and os.geteuid() == 0 and shutil.which("dpkg-query"):
        ensure_packages(DEBIAN_PACKAGES, reporter)
