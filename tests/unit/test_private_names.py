"""The private names of libraries that Muster reads. Use the public one as soon as it exists."""

from pkgutil import resolve_name

import pytest

# Each private name, and the public names that would replace it.
NAMES = {
    # fleet/base/processes/preload.py
    "threading:_shutdown": ["threading:shutdown"],
    "atexit:_run_exitfuncs": ["atexit:run_exitfuncs"],
    # cli/completion.py
    "typer._click.shell_completion:CompletionItem": ["typer:CompletionItem"],
    "typer._click.shell_completion:add_completion_class": [
        "typer:add_completion_class",
        "typer.completion:add_completion_class",
    ],
    "typer._completion_classes:FishComplete": ["typer.completion:FishComplete"],
    # tasks/machines/ansible/connection/muster_ssh.py
    "ansible.plugins.connection.ssh:Connection._build_command": [
        "ansible.plugins.connection.ssh:Connection.build_command"
    ],
}


def exists(name: str) -> bool:
    try:
        resolve_name(name)
    except ImportError, AttributeError:
        return False
    return True


@pytest.mark.filterwarnings("ignore:DSA is deprecated")  # Ansible imports it
@pytest.mark.parametrize("private", NAMES)
def test_a_private_name_exists_and_has_no_public_one(private: str) -> None:
    assert exists(private)
    assert [] == [name for name in NAMES[private] if exists(name)]


def test_ansibles_handlers_have_only_a_private_id() -> None:
    """The plugin owed_handlers reads it."""
    handler = resolve_name("ansible.playbook.handler:Handler")()
    assert ["_uuid"] == [name for name in dir(handler) if "uuid" in name]
