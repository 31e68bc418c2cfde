"""Kept letters survive a dead disk. With real restic."""

import asyncio
import shutil
from collections.abc import Awaitable, Callable
from contextlib import closing, nullcontext
from pathlib import Path

from agent_app.memory.embedder import choose_embedder
from agent_app.storage.store import Store
from agent_app.tools.drawer.store import Drawer
from clients.restic import Restic
from fleet.backups.repository import repository_of
from fleet.home import active
from fleet.home.settings import Settings
from fleet.machines.registry.database import open_registry
from tasks.backups import restore, work
from tasks.backups.fetch import InRepository
from tasks.backups.save import save
from tests.support.backups import create_cheap_repository, settings_below
from tests.support.documents import LETTER


def with_drawer[T](settings: Settings, act: Callable[[Drawer], Awaitable[T]]) -> T:
    async def run(drawer: Drawer) -> T:
        try:
            return await act(drawer)
        finally:
            await drawer.meaning.close()

    with closing(Store(settings.agent_dir / "agent.db")) as store:
        return asyncio.run(run(Drawer(store, choose_embedder(settings), settings)))


def test_a_restore_brings_back_the_files_and_their_search(tmp_path: Path) -> None:
    home = settings_below(tmp_path, embedder="off")
    open_registry(home.registry_url).close()
    with_drawer(home, lambda drawer: drawer.keep("water.txt", LETTER.encode()))
    create_cheap_repository(tmp_path / "repository")
    active.take_over(home)
    save(home, prunes=False)
    restic = Restic(home, repository_of(home))
    source = InRepository(restic, restic.snapshots()[0])

    shutil.rmtree(home.home)
    restore.restore(home, source, nullcontext, work.quietly)

    [hit] = with_drawer(home, lambda drawer: drawer.search("how much is the water bill?"))
    assert "Your bill comes to 184.50 EUR." == hit.ranked[0].text
    assert LETTER.encode() == with_drawer(home, lambda drawer: drawer.file(hit.letter.id))
