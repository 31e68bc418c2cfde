"""An Ansible callback plugin that gives the tasks of Muster's roles the connection `muster_ssh`.

The owner's roles share their plays with Muster's, so the choice is made for each task.
"""

from pathlib import Path
from typing import Any

from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import connection_loader

DOCUMENTATION = """
name: own_roles
type: notification
short_description: Run the tasks of Muster's roles in one SSH session for each machine
description:
  - The variable C(ansible_connection) takes precedence, so setting it to C(ssh) turns this off.
"""

# By name, because owners of a clone may keep their roles in the same folder.
ROLES = (
    "backup_target",
    "bootstrap_agent",
    "common",
    "compose",
    "consul",
    "docker",
    "expert",
    "hashicorp",
    "nomad",
    "provisioning_api",
    "pxe_server",
    "skip_self",
)
_HERE = Path(__file__).resolve()
_FOLDERS = tuple(f"{_HERE.parents[4]}/roles/{role}/" for role in ROLES)
_CONNECTION = "muster_ssh"


class CallbackModule(CallbackBase):
    """Ansible finds the plugin by this name, and calls its methods in the main process."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "own_roles"

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        connection_loader.add_directory(str(_HERE.parents[1] / "connection"))
        self._connection: Any = connection_loader.get(_CONNECTION, class_only=True)
        self._first_role = ""

    def v2_playbook_on_play_start(self, play: Any) -> None:
        self._first_role = next((role.get_role_path() for role in play.get_roles()), "")

    def v2_playbook_on_task_start(self, task: Any, is_conditional: bool) -> None:  # noqa: ARG002
        path = self._first_role if task.action == "gather_facts" else task.get_path()
        if path and f"{Path(path).resolve()}/".startswith(_FOLDERS):
            if task.connection == "ssh":
                task.connection = _CONNECTION
        elif task.connection != _CONNECTION and not task.action.endswith("validate_argument_spec"):
            # It may reboot the machine, reset the connection or replace Python.
            self._connection.end_sessions()

    def v2_playbook_on_handler_task_start(self, task: Any) -> None:
        self.v2_playbook_on_task_start(task, is_conditional=False)

    def v2_playbook_on_stats(self, stats: Any) -> None:  # noqa: ARG002
        self._connection.end_sessions()
