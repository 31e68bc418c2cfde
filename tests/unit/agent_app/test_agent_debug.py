"""Debug mode: off by default, switched at run time, rotated, never in the way."""

import asyncio
import json
import os
import stat
import time
from pathlib import Path
from typing import Any

from agent_app.storage.debug import DebugRecord
from agent_app.storage.store import Store
from standalone.base.redaction import Redactor


def recording(home: Path, work: Any, **more: Any) -> Any:
    """What `work(debug)` gives."""
    store = Store(home / "agent.db")
    debug = DebugRecord(store, home / "debug", Redactor(["canary-secret"]), **more)
    try:
        return asyncio.run(work(debug))
    finally:
        debug.close()
        store.close()


def test_it_is_off_and_records_nothing(tmp_path):
    """Without a switch or setting there is no file."""

    async def work(debug: DebugRecord) -> None:
        assert not await debug.load()
        debug.record("tool", x=1)
        assert not debug.path.exists()

    recording(tmp_path, work)


def test_the_switch_outlives_a_restart(tmp_path):
    """As it was left, whatever the setting says."""

    async def switch(debug: DebugRecord) -> None:
        await debug.switch(True, by="local")

    async def look(debug: DebugRecord) -> bool:
        return await debug.load()

    async def off(debug: DebugRecord) -> None:
        await debug.switch(False, by="local")

    recording(tmp_path, switch)
    assert recording(tmp_path, look)
    recording(tmp_path, off)
    assert not recording(tmp_path, look, enabled=True)


def test_records_are_redacted_lines_for_the_owner_alone(tmp_path):
    """One JSON object a line, secrets masked by value and by name, in a file of mode 0600."""

    async def work(debug: DebugRecord) -> list[dict[str, Any]]:
        await debug.switch(True, by="local")
        debug.record(
            "prompt",
            text="a canary-secret b",
            inner={"api_key": "abc", "x": ["canary-secret"]},
            odd=Path("/x"),
            long="y" * 100_000,
        )
        await asyncio.to_thread(debug.flush)
        assert 0o600 == stat.S_IMODE(debug.path.stat().st_mode)
        return debug.tail()

    switched, record = recording(tmp_path, work)
    assert ("switch", "prompt") == (switched["kind"], record["kind"])
    assert "canary" not in json.dumps(record)
    assert "[redacted]" == record["inner"]["api_key"]
    assert "more characters" in record["long"]


def test_files_are_rotated_by_size_and_few_are_kept(tmp_path):
    """Never more than so many files of about that size; the newest records are there."""

    async def work(debug: DebugRecord) -> list[dict[str, Any]]:
        await debug.switch(True, by="local")
        for number in range(300):
            debug.record("tool", number=number, text="z" * 100)
        await asyncio.to_thread(debug.flush)
        files = sorted(path.name for path in debug.path.parent.iterdir())
        assert ["debug.1.jsonl", "debug.2.jsonl", "debug.jsonl"] == files
        assert all(path.stat().st_size <= 4000 for path in debug.path.parent.iterdir())
        return debug.tail(5)

    found = recording(tmp_path, work, largest=4000, kept=3)
    assert [295, 296, 297, 298, 299] == [record["number"] for record in found]


def test_a_disk_that_does_not_keep_up_costs_records_not_time(tmp_path):
    """What does not fit the queue is dropped and counted in a later record."""

    async def work(debug: DebugRecord) -> list[dict[str, Any]]:
        await debug.switch(True, by="local")
        for number in range(5_000):
            debug.record("tool", number=number)
        await asyncio.to_thread(debug.flush)
        debug.record("tool", number=-1)
        await asyncio.to_thread(debug.flush)
        return debug.tail(10_000)

    found = recording(tmp_path, work)
    dropped = sum(record.get("dropped_before", 0) for record in found)
    assert 5_002 == len(found) + dropped


def test_a_folder_that_cannot_be_written_stops_nothing(tmp_path):
    """The agent goes on; what is lost is counted."""
    (tmp_path / "debug").write_text("a file where the folder should be")

    async def work(debug: DebugRecord) -> int:
        await debug.switch(True, by="local")
        debug.record("tool", x=1)
        await asyncio.to_thread(debug.flush)
        return debug.dropped

    assert 2 == recording(tmp_path, work)


def test_old_files_go(tmp_path):
    """What was recorded long ago is deleted when recording begins; newer files stay."""

    async def work(debug: DebugRecord) -> list[bool]:
        debug.path.parent.mkdir()
        old, newer = (debug.path.with_name(f"debug.{number}.jsonl") for number in (2, 1))
        for path, age in ((old, 40), (newer, 20)):
            path.write_text("{}\n")
            at = time.time() - age * 86_400
            os.utime(path, (at, at))
        debug.record("tool", x=1)
        await asyncio.to_thread(debug.flush)
        return [old.exists(), newer.exists()]

    assert [False, True] == recording(tmp_path, work, enabled=True)


def test_no_record_keeps_the_others_from_being_read(tmp_path):
    """Not one with Unicode's own line ends in it, nor what a full disk left of one."""

    async def work(debug: DebugRecord) -> list[str]:
        await debug.switch(True, by="local")
        debug.record("tool", text="a\u2028b\x85c")
        debug.flush()
        with debug.path.open("a", encoding="utf-8") as file:
            file.write('{"at": "2026-\n')
        debug.record("tool", text="last")
        debug.flush()
        return [entry.get("text", "") for entry in debug.tail(3)]

    assert ["a\u2028b\x85c", "last"] == recording(tmp_path, work)[-2:]
