"""An Ansible callback plugin that lowers the CPU time of each task on Muster's host.

Ansible forks a worker for each task and machine. What the main process has not loaded by then,
every worker loads again.
"""

import gc
from typing import Any

from ansible import constants
from ansible.module_utils.common.json import Direction, get_module_decoder, get_module_encoder
from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import lookup_loader
from ansible.template import Templar, trust_as_template

DOCUMENTATION = """
name: cheap_workers
type: notification
short_description: Load common plugins once, and poll for results less often
description:
  - An C(internal_poll_interval) in ansible.cfg is kept.
"""

# Ansible's default is 1 ms. The setting has no variable, so Muster's ansible.cfg could not pass it
# on to a site that has its own.
_POLL_SETTING = "DEFAULT_INTERNAL_POLL_INTERVAL"
_POLL_SECONDS = 0.004
# Any filter or test loads them all. Ansible loads them anew when a role brings its own.
_SAMPLE = (
    "{{ [1] | select('truthy') | list | length | bool if a | default('') is match('') else 0 }}"
)


class CallbackModule(CallbackBase):
    """Ansible finds the plugin by this name, and calls its methods in the main process."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "cheap_workers"

    def v2_playbook_on_start(self, playbook: Any) -> None:
        if constants.config.get_config_value_and_origin(_POLL_SETTING)[1] == "default":
            constants.set_constant(_POLL_SETTING, _POLL_SECONDS)
        Templar(playbook.get_loader()).template(trust_as_template(_SAMPLE))
        lookup_loader.get("ansible.builtin.file", class_only=True)
        get_module_encoder("legacy", Direction.CONTROLLER_TO_MODULE)
        get_module_decoder("legacy", Direction.MODULE_TO_CONTROLLER)
        # A collection in a worker would copy every page of memory that it looks at.
        gc.freeze()
