"""How far a download is: counted while pip moves its files about."""

import shutil
import threading
from pathlib import Path

from tasks.base.pip_download import bytes_below


def test_folders_that_come_and_go_are_counted_without_a_failure(tmp_path: Path):
    """Another thread makes and removes folders all the while; the count never raises."""
    done = threading.Event()
    (tmp_path / "kept").write_bytes(b"12345")

    def churn() -> None:
        while not done.is_set():
            for number in range(20):
                (tmp_path / f"d{number}" / "e").mkdir(parents=True)
                (tmp_path / f"d{number}" / "e" / "f").write_text("x")
            for number in range(20):
                shutil.rmtree(tmp_path / f"d{number}")

    thread = threading.Thread(target=churn)
    thread.start()
    try:
        counts = [bytes_below(tmp_path) for _ in range(200)]
    finally:
        done.set()
        thread.join()
    assert all(count >= 5 for count in counts)
    assert 5 == bytes_below(tmp_path)
