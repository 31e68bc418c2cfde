"""Where `muster ansible playbook` finds a playbook, and what it leaves in the audit log."""

import json

from typer.testing import CliRunner

from cli.commands.ansible import _playbook
from cli.main import app
from standalone.base.product import PRODUCT
from tests.support.command_line import run_muster


def test_a_playbook_is_found_from_any_folder(tmp_path, monkeypatch) -> None:
    monkeypatch.chdir("/")
    assert str(PRODUCT / "playbook.yaml") == _playbook("playbook.yaml", tmp_path)
    assert str(PRODUCT / "playbooks/cluster.yaml") == _playbook("cluster.yaml", tmp_path)
    (tmp_path / "playbook.yaml").touch()
    assert str(tmp_path / "playbook.yaml") == _playbook("playbook.yaml", tmp_path)
    for word in ("--limit", "muster", "@vars.yaml", "missing.yaml"):
        assert word == _playbook(word, tmp_path)


def test_a_run_by_hand_keeps_its_exit_code_and_is_audited_without_variables(settings, tmp_path):
    settings.home.mkdir(exist_ok=True)
    (playbook := tmp_path / "broken.yaml").write_text("- nonsense: 1")
    env, words = settings.to_environment(), (str(playbook), "-e", "pin=4711", "-l", "localhost")
    assert 4 == run_muster("ansible", "playbook", *words, **env).returncode
    assert not (settings.home / "registry.db").exists()
    [entry] = json.loads(CliRunner().invoke(app, "audit --json", env=env).stdout)
    assert f"Run ansible-playbook {playbook} -l localhost" == entry["what"]
    assert ("failed", "Ansible ended with exit code 4.") == (entry["outcome"], entry["detail"])
