"""Which backups of the cluster are kept."""

from pathlib import Path

from flows.backup_cluster import outdated


def test_backups_by_hand_push_out_no_earlier_day() -> None:
    nightly = [Path(f"cluster-2026-03-{day:02}.backup") for day in range(1, 16)]
    by_hand = [Path(f"cluster-2026-03-15-10{minute:02}00.backup") for minute in range(20)]
    assert nightly[:1] == outdated([*nightly, *by_hand])
