"""An Ansible callback plugin that aborts a playbook whose prompts nobody can answer.

Without a terminal, Ansible sets a `vars_prompt` variable that has no default to the string `None`,
which then ends up in files on the machines.
"""

import sys
from typing import Any

from ansible.plugins.callback import CallbackBase

DOCUMENTATION = """
name: unanswered_prompts
type: notification
short_description: Refuse prompts without a default where there is no terminal
description:
  - Ends the playbook before its first task. Defaults and variables given with C(-e) are no prompts.
"""


class CallbackModule(CallbackBase):
    """Ansible finds the plugin by this name."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "unanswered_prompts"

    def v2_playbook_on_vars_prompt(self, varname: str, *details: Any, **_: Any) -> None:
        _private, _prompt, _encrypt, _confirm, _salt_size, _salt, default, _unsafe = details
        if default is None and not (sys.__stdin__ and sys.__stdin__.isatty()):
            self._display.error(
                f"The playbook asks for {varname!r} (vars_prompt), and nobody can answer here. "
                "Give it a `default`, or set it in secrets.yaml in Muster's home."
            )
            # Ansible turns other exceptions of plugins into warnings.
            raise SystemExit(1)
