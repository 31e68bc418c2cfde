"""Who holds a home, and whether the one before came to its end."""

import os

import pytest

from fleet.home.settings import Settings
from runtime.claim import _who, claim, holder
from runtime.opening import settings as found_settings
from runtime.up.preflight import make_folders
from standalone.base.errors import DeadlineExceeded


def test_a_home_is_held_while_up_runs(settings: Settings):
    """The holder is known with its ports while it runs, and nobody afterwards."""
    make_folders(settings)
    assert holder(settings) is None
    with claim(settings):
        found = holder(settings)
        assert found is not None
        assert (os.getpid(), settings.api_port) == (found.pid, found.api_port)
    assert holder(settings) is None


def test_commands_ask_the_up_that_runs(settings: Settings, monkeypatch: pytest.MonkeyPatch):
    """Wherever it listens: `chat` shows its key to nobody else."""
    monkeypatch.setenv("MUSTER_HOME", str(settings.home))
    make_folders(settings)
    assert 8000 == found_settings().agent_port
    with claim(settings.model_copy(update={"agent_port": 28001})):
        assert (28001, settings.api_port) == (
            found_settings().agent_port,
            found_settings().api_port,
        )


def test_a_crash_is_told_from_an_end(settings: Settings):
    """What a killed `up` wrote is still there; what an ended one wrote is not."""
    make_folders(settings)
    with claim(settings) as crashed:
        assert not crashed
        record = (settings.home / "run" / "up.json").read_text()
    with claim(settings) as crashed:
        assert not crashed
    (settings.home / "run" / "up.json").write_text(record)
    with claim(settings) as crashed:
        assert crashed


def test_an_end_that_failed_leaves_its_mark(settings: Settings):
    """What could not be stopped, or cleaned up, is the next one's to clean up."""
    make_folders(settings)
    with pytest.raises(DeadlineExceeded), claim(settings):
        raise DeadlineExceeded("These processes did not end: 1.")
    with claim(settings) as crashed:
        assert crashed


def test_an_up_on_ipv6_is_named_by_its_urls(settings: Settings):
    """An address with colons stands in brackets, or nobody could open it."""
    make_folders(settings)
    on_ipv6 = settings.model_copy(update={"api_host": "::1", "prefect_host": "fd00::1"})
    with claim(on_ipv6):
        told = _who(holder(on_ipv6))
    assert f"http://[fd00::1]:{settings.prefect_port}" in told
    assert f"http://[::1]:{settings.api_port}" in told
