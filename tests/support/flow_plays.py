"""What the tests of flows let a machine do, and what they look for afterwards."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tasks.machines.ansible.playbook_runs import private_parent
from tests.support.flows import Stage, playbook

FAILS = """
name: Fail on purpose
ansible.builtin.command:
  cmd: cat /root/cure
changed_when: false
"""
COUNTS = """
name: Count the runs
ansible.builtin.lineinfile:
  path: /root/runs
  line: "{{ lookup('pipe', 'date +%s%N') }}"
  create: true
  mode: "0600"
"""
# Goes on once the test has touched the file.
WAITS = """
name: Wait for a word
ansible.builtin.wait_for:
  path: /root/cure
"""
SLOW = """
name: Take a long time
ansible.builtin.command:
  cmd: sleep 120
changed_when: false
"""


@contextmanager
def clean_machine(stage: Stage) -> Iterator[None]:
    """A machine without our files, with its sshd running, also afterwards."""
    stage.inside("rm", "-f", "/root/cure", "/root/runs", "/etc/ansible/facts.d/muster.fact")
    stage.play(playbook())
    yield
    stage.inside("systemctl", "start", "ssh")


def runs_counted(stage: Stage) -> int:
    """How often COUNTS was done."""
    return len(stage.inside("sh", "-c", "cat /root/runs 2>/dev/null || true").splitlines())


def private_folders(stage: Stage) -> list[Path]:
    """The folders of runs that are there."""
    parent = private_parent(stage.settings)
    return list(parent.iterdir()) if parent.exists() else []
