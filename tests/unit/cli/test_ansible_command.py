"""Where `muster ansible playbook` finds a playbook."""

from cli.commands.ansible import _playbook
from fleet.configuration.product import PRODUCT


def test_a_playbook_is_found_from_any_folder(tmp_path, monkeypatch) -> None:
    monkeypatch.chdir("/")
    assert str(PRODUCT / "playbook.yaml") == _playbook("playbook.yaml", tmp_path)
    assert str(PRODUCT / "playbooks/cluster.yaml") == _playbook("cluster.yaml", tmp_path)
    (tmp_path / "playbook.yaml").touch()
    assert str(tmp_path / "playbook.yaml") == _playbook("playbook.yaml", tmp_path)
    for word in ("--limit", "muster", "@vars.yaml", "missing.yaml"):
        assert word == _playbook(word, tmp_path)
