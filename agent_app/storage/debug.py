"""Debug mode: a redacted record of tools, prompts and routing, one JSON line each, with rotation.

Off by default; it can be toggled at run time, and the choice persists. Writes never block the
agent: lines go through a bounded queue to a writer thread.
"""

import json
import logging
import os
import queue
import re
import threading
import time
from collections.abc import Callable
from contextlib import closing, suppress
from datetime import UTC, datetime
from io import TextIOWrapper
from logging.handlers import RotatingFileHandler
from pathlib import Path
from typing import Any

from agent_app.events import Hub
from agent_app.storage.secrets import masked
from agent_app.storage.store import Store

log = logging.getLogger(__name__)

FILE = "debug.jsonl"
LARGEST_FILE = 5_000_000
KEPT_FILES = 5
# Files that were last written to before so many seconds are deleted at the next start or rotation.
KEPT_SECONDS = 30 * 86_400.0
LONGEST_TEXT = 32_768
_QUEUED = 1_000
_SWITCH = "debug"


class DebugRecord:
    """The debug log in `directory`; it is written only while `enabled`."""

    def __init__(
        self,
        store: Store,
        directory: Path,
        redact: Callable[[str], str],
        *,
        hub: Hub | None = None,
        enabled: bool = False,
        largest: int = LARGEST_FILE,
        kept: int = KEPT_FILES,
    ) -> None:
        self.path = directory / FILE
        self.enabled = enabled
        self.dropped = 0
        self._store = store
        self._redact = redact
        self._hub = hub
        self._files = _Files(self.path, maxBytes=largest, backupCount=kept - 1, delay=True)
        self._queue: queue.Queue[dict[str, Any] | threading.Event | None] = queue.Queue(_QUEUED)
        self._writer: threading.Thread | None = None

    async def load(self) -> bool:
        """Load the stored on/off state; default to the setting if none is stored."""
        query = "SELECT value FROM switches WHERE name = ?"
        row = await self._store.run(lambda c: c.execute(query, (_SWITCH,)).fetchone())
        if row is not None:
            self.enabled = bool(row["value"])
        return self.enabled

    async def switch(self, on: bool, *, by: str) -> None:
        """Turn debug mode on or off persistently, and record who changed it."""
        query = "INSERT INTO switches VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET value = ?"
        await self._store.run(lambda c: c.execute(query, (_SWITCH, int(on), int(on))))
        self.enabled = True
        self.record("switch", on=on, by=by)
        self.enabled = on
        if self._hub is not None:
            state = "on" if on else "off"
            self._hub.publish("log", "", level="info", text=f"Debug mode was switched {state}.")

    def record(self, kind: str, **data: Any) -> None:
        """Queue a record without blocking, from any thread; does nothing while debug mode is off.

        If the disk cannot keep up, records are dropped and their count is logged.
        """
        if not self.enabled:
            return
        if self._writer is None:
            self._writer = threading.Thread(target=self._write_all, name="debug", daemon=True)
            self._writer.start()
        entry = {"at": datetime.now(UTC).isoformat(timespec="milliseconds"), "kind": kind} | data
        try:
            self._queue.put_nowait(entry)
        except queue.Full:
            self.dropped += 1

    def flush(self, seconds: float = 5.0) -> None:
        """Block until all queued records are on disk."""
        if self._writer is not None and self._writer.is_alive():
            written = threading.Event()
            self._queue.put(written, timeout=seconds)
            written.wait(seconds)

    def close(self) -> None:
        """Flush the remaining records and stop the writer thread; blocks briefly."""
        if self._writer is not None:
            self._queue.put(None, timeout=5)
            self._writer.join(5)
            self._writer = None

    def tail(self, limit: int = 200) -> list[dict[str, Any]]:
        """The newest records, oldest first; reads files.

        Records truncated by a full disk or a crash are skipped.
        """
        records: list[dict[str, Any]] = []
        for path in (self.path, self.path.with_suffix(".1.jsonl")):
            if len(records) < limit:
                records = [*_read(path, limit), *records]
        return records[-limit:]

    def _write_all(self) -> None:
        _drop_old(self.path.parent)
        while (entry := self._queue.get()) is not None:
            if isinstance(entry, threading.Event):
                entry.set()
                continue
            try:
                self._write(entry)
            except OSError as error:
                self.dropped += 1
                log.warning("a debug record is lost: %s", type(error).__name__)

    def _write(self, entry: dict[str, Any]) -> None:
        dropped = self.dropped
        if dropped:
            entry["dropped_before"] = dropped
        plain = json.loads(json.dumps(entry, default=repr))
        line = json.dumps(_shortened(masked(plain, self._redact)), ensure_ascii=False)
        self.path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        with closing(self._files):  # reopened for each record, in case the owner deletes the file
            self._files.emit(logging.makeLogRecord({"msg": line}))
        self.dropped -= dropped


class _Files(RotatingFileHandler):
    """debug.jsonl, debug.1.jsonl and so on, readable only by their owner."""

    def rotation_filename(self, default_name: str) -> str:
        return re.sub(r"\.jsonl(\.\d+)$", r"\1.jsonl", default_name)

    def doRollover(self) -> None:  # noqa: N802
        super().doRollover()
        _drop_old(Path(self.baseFilename).parent)

    def handleError(self, record: logging.LogRecord) -> None:  # noqa: ARG002, N802
        raise  # noqa: PLE0704 - the writer counts lost records

    def _open(self) -> TextIOWrapper:
        file = os.open(self.baseFilename, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600)
        return os.fdopen(file, "a", encoding="utf-8", errors="replace")


def _drop_old(folder: Path) -> None:
    """Delete rotated files that are past their retention time."""
    with suppress(OSError):
        for path in folder.glob("debug.*.jsonl"):
            if path.stat().st_mtime < time.time() - KEPT_SECONDS:
                path.unlink()


def _read(path: Path, limit: int) -> list[dict[str, Any]]:
    records: list[dict[str, Any]] = []
    with suppress(FileNotFoundError):
        # Not splitlines: a text in a record may hold what Unicode calls a line's end.
        for line in path.read_text(encoding="utf-8", errors="replace").split("\n")[-limit - 1 :]:
            with suppress(ValueError):
                records.append(json.loads(line))
    return records


def _shortened(value: Any) -> Any:
    """Truncate overlong strings in a value, after redaction. Pure."""
    if isinstance(value, str) and len(value) > LONGEST_TEXT:
        return f"{value[:LONGEST_TEXT]}[… {len(value) - LONGEST_TEXT} more characters …]"
    if isinstance(value, dict):
        return {key: _shortened(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_shortened(item) for item in value]
    return value
