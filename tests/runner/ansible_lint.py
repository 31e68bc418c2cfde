"""`python -m tests.runner.ansible_lint`: ansible-lint, with all syntax checks in one process.

By itself, it spends half of its time starting Ansible once for each playbook and role.
"""

import gc
import json
import subprocess
import sys
import tempfile
from collections.abc import Callable, Mapping, Sequence
from unittest.mock import patch

from ansiblelint.__main__ import main as lint
from ansiblelint.file_utils import Lintable
from ansiblelint.runner import Runner


def _are_valid(files: Sequence[Lintable], environment: Mapping[str, str]) -> bool:
    """Whether all these playbooks and roles pass Ansible's syntax check."""
    playbooks = [file.path for file in files if file.kind == "playbook"]
    roles = [{"import_role": {"name": str(file.abspath)}} for file in files if file.kind == "role"]
    with tempfile.NamedTemporaryFile("w", suffix=".yml") as play:
        json.dump([{"hosts": "localhost", "tasks": roles}], play)
        play.flush()
        command = ["ansible-playbook", "--syntax-check", "-i", "localhost,", play.name, *playbooks]
        done = subprocess.run(command, env=environment, input=b"", capture_output=True, check=False)
    return done.returncode == 0


def _check_syntax(runner: Runner, check: Callable[[Lintable], list], files: list[Lintable]) -> list:
    """After a failure, ansible-lint's own check of each file reports the mistakes."""
    return [] if _are_valid(files, runner.app.runtime.environ) else list(map(check, files))


if __name__ == "__main__":
    gc.set_threshold(50_000)
    # This raises if a new version of ansible-lint lacks the method.
    with patch.object(Runner, "_map_syntax_check_workers", _check_syntax):
        sys.exit(lint(sys.argv))
