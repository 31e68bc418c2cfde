"""An Ansible callback plugin that lowers the CPU time of each task on Muster's host.

Ansible forks a worker for each task and machine. What the main process has not loaded by then,
every worker loads again.
"""

import gc
from typing import Any

from ansible import constants
from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import filter_loader, test_loader

DOCUMENTATION = """
name: cheap_workers
type: notification
short_description: Load filters and tests once, and poll for results less often
description:
  - An C(internal_poll_interval) in ansible.cfg is kept.
"""

# Ansible's default is 1 ms. The setting has no variable, so Muster's ansible.cfg could not pass it
# on to a site that has its own.
_POLL_SETTING = "DEFAULT_INTERNAL_POLL_INTERVAL"
_POLL_SECONDS = 0.01


class CallbackModule(CallbackBase):
    """Ansible finds the plugin by this name, and calls its methods in the main process."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "cheap_workers"

    def v2_playbook_on_start(self, playbook: Any) -> None:  # noqa: ARG002
        if constants.config.get_config_value_and_origin(_POLL_SETTING)[1] == "default":
            constants.set_constant(_POLL_SETTING, _POLL_SECONDS)
        # Any name loads them all. Ansible loads them anew when a role brings its own.
        filter_loader.get("bool")
        test_loader.get("changed")
        # A collection in a worker would copy every page of memory that it looks at.
        gc.freeze()
