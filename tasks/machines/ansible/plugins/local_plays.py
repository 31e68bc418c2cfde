"""An Ansible callback plugin that runs plays for `localhost` in a run that has a limit.

Ansible applies `--limit` to these plays too, and skips them. Adding `localhost` to the limit would
also run the plays for its groups, such as `all`, if the inventory lists it.
"""

import os
import re
from typing import Any

from ansible.plugins.callback import CallbackBase

DOCUMENTATION = """
name: local_plays
type: notification
short_description: Run plays that name localhost despite the limit of a run by Muster
description:
  - Does nothing unless C(MUSTER_LOCAL_PLAYS) is set.
"""

_NAMES = ("localhost", "127.0.0.1")
_NAMED = re.compile(r"(?<![\w.!-])(localhost|127\.0\.0\.1)(?![\w.-])")


class CallbackModule(CallbackBase):
    """Ansible finds the plugin by this name."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "local_plays"

    def v2_playbook_on_start(self, playbook: Any) -> None:
        plays = playbook.get_plays()
        if not (plays and os.environ.get("MUSTER_LOCAL_PLAYS")):
            return
        inventory = plays[0].get_variable_manager()._inventory
        added = [name for name in _NAMES if name not in inventory._subset]
        # A regular expression matches only listed hosts; the implicit localhost is in no group.
        others = [f"!~{re.escape(name)}$" for name in added if name in inventory.hosts]
        for play in plays if others else ():
            hosts = [play.hosts] if isinstance(play.hosts, str) else list(play.hosts)
            if not _NAMED.search(" ".join(hosts)):
                play.name = play.get_name()
                play.hosts = [*hosts, *others]
        inventory._subset += added
        inventory.clear_pattern_cache()
