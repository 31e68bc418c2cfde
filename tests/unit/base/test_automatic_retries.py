"""How long a run tries again by itself."""

import logging
import time
from pathlib import Path

import pytest

from fleet.home.settings import Settings
from standalone.base.errors import (
    MirrorUnreachable,
    MusterError,
    PackagesLocked,
    PlaybookFailed,
    Unreachable,
)
from tasks.base.retry import retry_transient


@pytest.mark.parametrize(
    ("error", "lock_timeout", "tries"),
    [
        (Unreachable, 60.0, 3),
        (MirrorUnreachable, 60.0, 3),
        (PlaybookFailed, 60.0, 1),
        # An upgrade that ends at the sixth look, and one that never does.
        (PackagesLocked, 60.0, 6),
        (PackagesLocked, 0.001, 1),
    ],
)
def test_patience_fits_what_is_waited_for(
    tmp_path: Path, error: type[MusterError], lock_timeout: float, tries: int
) -> None:
    """Retries are counted, but for apt's lock, which has a time."""
    settings = Settings(
        home=tmp_path, transient_retries=2, transient_retry_delay=0, lock_timeout=lock_timeout
    )
    seen: list[int] = []

    def work() -> str:
        seen.append(1)
        if len(seen) == 6:
            return "done"
        time.sleep(0.002)
        raise error("no")

    if tries == 6:
        assert "done" == retry_transient(settings, logging.getLogger())(work)
    else:
        with pytest.raises(error):
            retry_transient(settings, logging.getLogger())(work)
    assert tries == len(seen)
