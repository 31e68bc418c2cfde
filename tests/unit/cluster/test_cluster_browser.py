"""`job open` hands a link with a secret to the browser."""

import asyncio
import webbrowser
from pathlib import Path

from cli.cluster_browser import Target, show
from fleet.home.settings import Settings
from tests.support.cluster import ready_machine


def test_the_browser_finds_the_key_after_the_command_has_ended(tmp_path, monkeypatch, capsys):
    opened = []
    monkeypatch.setenv("DISPLAY", ":0")
    monkeypatch.setattr(webbrowser, "open", lambda url: not opened.append(url))
    machine = ready_machine("pc", "192.0.2.7", ())
    target = Target("diary", machine, "", 0, query="/secret/", named_url="https://diary.local")
    asyncio.run(show(Settings(home=tmp_path), target, None, browser=True, as_json=False))
    page = Path(opened[0].removeprefix("file://"))
    assert "url=https://diary.local/secret/" in page.read_text()
    assert 0o600 == page.stat().st_mode & 0o777
    assert "secret" not in opened[0] + capsys.readouterr().out
