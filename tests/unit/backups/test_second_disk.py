"""Which repositories on machines outlive Muster's own computer."""

from unittest.mock import Mock

import pytest

from fleet.home.settings import Settings
from tasks.backups import save


@pytest.mark.parametrize(
    ("host", "is_apart"),
    [("192.0.2.2", True), ("nas.example", True), ("192.0.2.1", False), ("10.9.0.2", False)],
)
def test_this_computer_and_its_laboratory_do_not_count(tmp_path, monkeypatch, host, is_apart):
    monkeypatch.setattr(save, "own_addresses", lambda: {"192.0.2.1"})
    settings = Settings(home=tmp_path, lab_subnet="10.9.0.0/24")
    assert is_apart == save.is_on_second_disk(settings, Mock(sftp=Mock(host=host)))
