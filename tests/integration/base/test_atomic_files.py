"""Files after the power of their disk was cut."""

from pathlib import Path

import pytest

from bench.disk import disk_in
from standalone.base.atomic_files import atomic_write

pytestmark = [pytest.mark.long, pytest.mark.root]


def test_what_was_written_is_there_after_a_power_cut(tmp_path: Path) -> None:
    """New and old files alike; one that is written in the usual way is lost."""
    with disk_in(tmp_path) as disk:
        new, old, plain = (disk.path / name for name in ("new.json", "old.json", "plain.json"))
        atomic_write(old, "{}")
        atomic_write(old, '{"number": 2}')
        atomic_write(new, '{"number": 1}', 0o600)
        plain.write_text("{}")
        disk.cut()
        disk.repair()
        assert new.read_text() == '{"number": 1}'
        assert old.read_text() == '{"number": 2}'
        assert not plain.exists() or not plain.read_text()
