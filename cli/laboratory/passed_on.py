"""Forward commands to the laboratory's control node when it runs the agent."""

import os

from fleet.settings import Settings


def pass_on(settings: Settings, *command: str) -> None:
    """Exec the command on the lab's control node; return only if that node is not running."""
    if not (settings.home / "lab" / "control-1" / "machine.json").exists():
        return  # spares most homes the imports
    from lab import control_node, machine

    if machine.get_machine(settings, control_node.NAME).leader_pid is not None:
        inside = machine.console_command(settings, control_node.NAME, command)
        os.execvp(inside[0], inside)  # noqa: S606
