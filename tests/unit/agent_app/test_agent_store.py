"""The agent's database: scripts once each, transactions whole, damage told."""

import asyncio
import sqlite3
from pathlib import Path

import pytest

from agent_app.storage.store import Store
from standalone.base.errors import SetupFailed


@pytest.fixture
def scripts(tmp_path: Path) -> Path:
    folder = tmp_path / "schema"
    folder.mkdir()
    (folder / "0001_words.sql").write_text("CREATE TABLE words (word TEXT) STRICT;")
    return folder


def run(store: Store, work):
    return asyncio.run(store.run(work))


def words(connection: sqlite3.Connection) -> list[str]:
    return [row["word"] for row in connection.execute("SELECT word FROM words ORDER BY rowid")]


def add(word: str):
    return lambda connection: connection.execute("INSERT INTO words VALUES (?)", (word,))


def test_a_script_is_applied_once_and_new_ones_later(tmp_path: Path, scripts: Path):
    """A database that exists is brought up to date, and keeps what it holds."""
    store = Store(tmp_path / "agent.db", scripts=scripts)
    run(store, add("kept"))
    store.close()
    (scripts / "0002_more.sql").write_text("ALTER TABLE words ADD COLUMN language TEXT;")
    store = Store(tmp_path / "agent.db", scripts=scripts)
    assert ["kept"] == run(store, words)
    run(store, lambda c: c.execute("SELECT language FROM words").fetchall())
    store.close()


def test_a_newer_database_is_refused(tmp_path: Path, scripts: Path):
    """An older Muster never writes into what a newer one made."""
    Store(tmp_path / "agent.db", scripts=scripts).close()
    (scripts / "0001_words.sql").rename(scripts / "0001_other.sql")
    with pytest.raises(SetupFailed, match="newer than this Muster"):
        Store(tmp_path / "agent.db", scripts=scripts)


def test_a_damaged_database_is_told(tmp_path: Path, scripts: Path):
    """What is no database is an error with a remedy, and is left as it is."""
    path = tmp_path / "agent.db"
    path.write_bytes(b"no database at all" * 100)
    with pytest.raises(SetupFailed, match="cannot be used"):
        Store(path, scripts=scripts)
    assert path.read_bytes().startswith(b"no database")


def test_a_script_that_fails_leaves_nothing(tmp_path: Path, scripts: Path):
    """Half a script is no script."""
    (scripts / "0002_bad.sql").write_text("CREATE TABLE half (a TEXT) STRICT; NONSENSE;")
    with pytest.raises(SetupFailed):
        Store(tmp_path / "agent.db", scripts=scripts)
    (scripts / "0002_bad.sql").unlink()
    store = Store(tmp_path / "agent.db", scripts=scripts)
    tables = run(
        store, lambda c: [row["name"] for row in c.execute("SELECT name FROM sqlite_master")]
    )
    assert "half" not in tables
    store.close()


def test_work_that_raises_is_undone(tmp_path: Path, scripts: Path):
    """A transaction is whole or was never there."""
    store = Store(tmp_path / "agent.db", scripts=scripts)

    def fails(connection: sqlite3.Connection) -> None:
        add("lost")(connection)
        raise ValueError("on purpose")

    with pytest.raises(ValueError, match="on purpose"):
        run(store, fails)
    assert [] == run(store, words)
    store.close()


def test_a_cancelled_caller_undoes_nothing(tmp_path: Path, scripts: Path):
    """What has begun is committed, whoever asked for it."""
    store = Store(tmp_path / "agent.db", scripts=scripts)

    async def cancelled() -> None:
        task = asyncio.create_task(store.run(add("kept")))
        await asyncio.sleep(0)
        task.cancel()
        with pytest.raises(asyncio.CancelledError):
            await task

    asyncio.run(cancelled())
    assert ["kept"] == run(store, words)
    store.close()


def test_neighbours_share_a_commit_and_fail_alone(tmp_path: Path, scripts: Path):
    """Of work that was committed together, one that fails takes nothing else with it."""
    store = Store(tmp_path / "agent.db", scripts=scripts)

    def fails(connection: sqlite3.Connection) -> None:
        add("lost")(connection)
        raise ValueError("on purpose")

    async def play() -> list[object]:
        works = [add("one"), fails, add("two"), add("three")]
        return await asyncio.gather(
            *(store.run(work, shares=True, lazily=number < 3) for number, work in enumerate(works)),
            return_exceptions=True,
        )

    results = asyncio.run(play())
    assert [ValueError] == [type(each) for each in results if isinstance(each, Exception)]
    assert ["one", "two", "three"] == run(store, words)
    store.close()


def test_work_that_waits_is_done_before_what_follows_and_at_the_end(tmp_path: Path, scripts: Path):
    """Nothing that was asked for is left undone, and the order is that of the asking."""
    store = Store(tmp_path / "agent.db", scripts=scripts)

    async def play() -> list[str]:
        waits = asyncio.ensure_future(store.run(add("first"), shares=True, lazily=True))
        await asyncio.sleep(0)
        found = await store.run(words)
        await waits
        last = asyncio.ensure_future(store.run(add("last"), shares=True, lazily=True))
        await asyncio.sleep(0)
        last.cancel()
        return found

    assert ["first"] == asyncio.run(play())
    store.close()
    store = Store(tmp_path / "agent.db", scripts=scripts)
    assert ["first", "last"] == run(store, words)
    store.close()


def test_the_log_of_changes_is_taken_over_beside_the_commits(tmp_path: Path, scripts: Path):
    """It begins anew after each rest, though no commit takes anything over itself."""
    store = Store(tmp_path / "agent.db", scripts=scripts)
    log = tmp_path / "agent.db-wal"
    for _ in range(4):
        for _ in range(250):
            run(store, add("x" * 2_000))
        # The last write is answered before its thread asks for the checkpoint.
        for thread in (store._thread, store._checkpoints):
            thread.submit(lambda: None).result()
    # Without it there would be 8 MB and more.
    assert log.stat().st_size < 4_000_000
    assert 1_000 == len(run(store, words))
    store.close()


def test_the_file_is_its_owners_alone(tmp_path: Path, scripts: Path):
    """Conversations are nobody else's business."""
    path = tmp_path / "agent" / "agent.db"
    Store(path, scripts=scripts).close()
    assert 0o600 == path.stat().st_mode & 0o777
