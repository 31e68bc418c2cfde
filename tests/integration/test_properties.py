"""The unit tests' properties, looked at with many more examples than there."""

import subprocess
import sys
from pathlib import Path

import pytest

from standalone.base.product import PRODUCT

PYTEST = Path(sys.executable).with_name("pytest")


@pytest.mark.long
@pytest.mark.timeout(1800)
def test_the_properties_hold_for_many_examples() -> None:
    """What holds for twenty examples of each property holds for hundreds."""
    done = subprocess.run(
        [
            str(PYTEST),
            "tests/unit",
            "-q",
            "-m",
            "hypothesis",
            "--hypothesis-profile",
            "deep",
            "-p",
            "no:cacheprovider",
            "-n",
            "2",
        ],
        cwd=PRODUCT,
        text=True,
        capture_output=True,
        timeout=1700,
        check=False,
    )
    assert 0 == done.returncode, done.stdout[-8000:] + done.stderr[-2000:]
