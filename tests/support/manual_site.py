"""Builds the manual's site with Sphinx."""

import subprocess
import sys
from pathlib import Path

from standalone.base.product import PRODUCT


def build_manual(folder: Path, builder: str) -> None:
    """Fail on any warning. The builder `dummy` resolves all links, but writes no pages."""
    command = [sys.executable, "-m", "sphinx", "-qW", "-b", builder, "-c", "docs", ".", folder]
    built = subprocess.run(command, cwd=PRODUCT, capture_output=True, text=True, check=False)
    assert 0 == built.returncode, built.stderr
