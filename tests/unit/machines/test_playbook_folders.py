"""The private folders of playbook runs, which hold ssh's sockets."""

import tempfile
from pathlib import Path

import pytest

from fleet.home.settings import Settings
from tasks.machines.ansible.playbook_runs import private_parent


@pytest.mark.parametrize("length", [10, 28, 29, 45, 60, 120])
def test_a_socket_fits_wherever_the_home_is(length, monkeypatch):
    home = Path("/" + "h" * (length - 1))
    monkeypatch.setattr(tempfile, "tempdir", str(home / "tmp"))
    socket = f"tmp12345678/cp/12345678-{'u' * 32}.{'x' * 16}"
    assert len(str(private_parent(Settings(home=home)) / socket)) <= 107
