"""ansible-lint as `./muster test` runs it."""

import subprocess
from pathlib import Path

import pytest

from tests.runner.stages import make_stages


@pytest.mark.parametrize(
    ("file", "text"),
    [
        ("playbook.yaml", "- {hosts: all, tasks: [{no_such_module: {}}]}"),
        ("roles/one/tasks/main.yml", "- {no_such_module: {}}"),
    ],
)
def test_the_joint_syntax_check_finds_a_mistake(tmp_path: Path, file: str, text: str):
    (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / file).write_text(text)
    [command] = (each.command for each in make_stages(["lint"], ()) if each.name == "ansible-lint")
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert 0 != done.returncode
    assert "syntax-check[unknown-module]" in done.stdout
