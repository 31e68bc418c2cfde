"""The playbooks in playbooks/ still work under their released paths."""

from standalone.base import product


def test_variables_at_the_root_of_a_clone_apply_to_its_playbooks(tmp_path, monkeypatch):
    monkeypatch.setattr(product, "PRODUCT", tmp_path)
    for file in ("playbooks/cluster.yaml", "group_vars/all.yml"):
        (tmp_path / file).parent.mkdir()
        (tmp_path / file).write_text(file)
    for _ in range(2):
        playbook = product.playbook_path(tmp_path / "cluster.yaml")
        assert "playbooks/cluster.yaml" == playbook.read_text()
        assert "group_vars/all.yml" == (playbook.parent / "group_vars/all.yml").read_text()
