"""Handlers that a failed run owes, with ansible-playbook itself on files of this host."""

import os
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest

from standalone.base.product import PRODUCT

PLAYBOOK = """
- name: A service and its tools
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Configure the service
      ansible.builtin.copy: {content: "threads = 4", dest: "{{ room }}/demo.conf", mode: "0644"}
      notify: The service
    - name: Install its tools
      ansible.builtin.command: ls {{ room }}/tools
      changed_when: false
  handlers:
    - name: Restart the service
      ansible.builtin.shell: echo restarted >> {{ room }}/log
      listen: The service
    - name: Ask the service
      ansible.builtin.shell: ls {{ room }}/answer && echo asked >> {{ room }}/log
      listen: The service
"""


@dataclass(frozen=True)
class Room:
    path: Path

    def play(self, *arguments: str) -> tuple[int, int]:
        """Run the playbook: its exit code, and how many tasks changed something."""
        command = [str(Path(sys.executable).parent / "ansible-playbook"), "site.yaml"]
        command += [
            "--inventory=localhost,",
            "--connection=local",
            f"--extra-vars=room={self.path}",
        ]
        done = subprocess.run(
            [*command, *arguments],
            cwd=self.path,
            capture_output=True,
            text=True,
            check=False,
            timeout=60,
            env={
                "PATH": os.environ["PATH"],
                "HOME": str(self.path),
                "LC_ALL": "C.UTF-8",
                "ANSIBLE_PYTHON_INTERPRETER": "/usr/bin/python3",
                "ANSIBLE_CALLBACK_PLUGINS": str(PRODUCT / "tasks/machines/ansible/plugins"),
                "MUSTER_HOME": str(self.path),
            },
        )
        assert "Callback dispatch" not in done.stderr, done.stderr
        recap = re.search(r"^localhost .* changed=(\d+)", done.stdout, re.MULTILINE)
        return done.returncode, int(recap.group(1)) if recap else -1

    def bring(self, name: str) -> None:
        (self.path / name).touch()

    def log(self) -> list[str]:
        log = self.path / "log"
        return log.read_text(encoding="utf-8").split() if log.exists() else []


@pytest.fixture
def room(tmp_path: Path) -> Room:
    (tmp_path / "site.yaml").write_text(PLAYBOOK, encoding="utf-8")
    return Room(tmp_path)


def test_a_failed_run_forgets_no_handler(room: Room) -> None:
    """The next run that gets as far runs it, once, though it finds the task unchanged."""
    room.bring("answer")
    assert (2, 1) == room.play()
    room.bring("tools")
    assert 0 == room.play("--check")[0]
    assert [] == room.log()
    assert (0, 2) == room.play()
    assert ["restarted", "asked"] == room.log()
    assert (0, 0) == room.play()
    assert [] == list((room.path / "owed-handlers").iterdir())


def test_a_handler_that_failed_is_run_again(room: Room) -> None:
    """It alone: the one before it had done its work."""
    room.bring("tools")
    assert (2, 2) == room.play()
    room.bring("answer")
    assert (0, 1) == room.play()
    assert ["restarted", "asked"] == room.log()


TEMPLATES = """
- name: Two services
  hosts: localhost
  gather_facts: false
  vars: {service: second}
  tasks:
    - name: Configure them
      ansible.builtin.copy: {content: x, dest: "{{ room }}/{{ item }}.conf", mode: "0644"}
      loop: [first, second]
      notify: Restart {{ item }}
    - name: Install their tools
      ansible.builtin.command: ls {{ room }}/tools
      changed_when: false
  handlers:
    - name: Restart first
      ansible.builtin.shell: echo replaced >> {{ room }}/log
    - name: Restart first
      ansible.builtin.shell: echo first >> {{ room }}/log
    - name: Restart {{ service }}
      ansible.builtin.shell: echo second >> {{ room }}/log
"""


def test_handlers_with_templates_in_their_names_are_owed_too(room: Room) -> None:
    """Each item has its own handler, and of two with the same name Ansible runs the last."""
    (room.path / "site.yaml").write_text(TEMPLATES, encoding="utf-8")
    assert (2, 1) == room.play()
    room.bring("tools")
    assert (0, 2) == room.play()
    assert ["first", "second"] == room.log()
    assert (0, 0) == room.play()
