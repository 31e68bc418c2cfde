"""Which backups of the cluster are kept."""

import os
import time
from datetime import date
from pathlib import Path

from fleet.backups.recovery import newest_cluster_backup
from fleet.home.settings import Settings
from flows.backup_cluster import outdated


def test_backups_by_hand_push_out_no_earlier_day() -> None:
    nightly = [Path(f"cluster-2026-03-{day:02}.backup") for day in range(1, 16)]
    by_hand = [Path(f"cluster-2026-03-15-10{minute:02}00.backup") for minute in range(20)]
    assert nightly[:1] == outdated([*nightly, *by_hand])


def test_backups_from_the_future_push_out_none() -> None:
    future = [Path(f"cluster-2031-03-{day:02}.backup") for day in range(1, 16)]
    assert [] == outdated([Path("cluster-2026-03-01.backup"), *future], date(2026, 3, 1))


def test_a_backup_from_the_future_is_not_the_one_to_restore(tmp_path: Path) -> None:
    (folder := tmp_path / "backups").mkdir()
    for name, days in {"old": -2, "new": -1, "future": 365}.items():
        (file := folder / f"{name}.backup").touch()
        os.utime(file, (0, time.time() + days * 86400))
    assert folder / "new.backup" == newest_cluster_backup(Settings(home=tmp_path))
