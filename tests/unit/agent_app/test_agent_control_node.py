"""The control node's files are reached through one module."""

import asyncio
import re
from pathlib import Path

import agent_app
from agent_app import control_node
from agent_app.control_node import pinned_host_keys, todo_entries
from fleet.home.settings import Settings
from tests.support.meaning import ready_machine

PATHS = re.compile(r"\b(todo_file|ssh_key_file|known_hosts_path|known_hosts_dir)\b")


def test_one_module_knows_the_paths() -> None:
    """An agent that runs elsewhere needs changes in this module alone."""
    sources = Path(agent_app.__file__).parent.rglob("*.py")
    knowing = [path for path in sources if PATHS.search(path.read_text(encoding="utf-8"))]
    assert [Path(control_node.__file__)] == knowing


def test_missing_files_are_no_failure(tmp_path: Path) -> None:
    """On another machine than the registry there may be none."""
    settings = Settings(home=tmp_path)
    assert [] == list(asyncio.run(todo_entries(settings)))
    assert frozenset() == pinned_host_keys(settings, ready_machine("lab-1"))
    settings.todo_file.mkdir()
    assert () == asyncio.run(todo_entries(settings))
