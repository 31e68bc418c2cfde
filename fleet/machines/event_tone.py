"""Whether an event of a machine's timeline reports a failure. Pure."""

from typing import Literal

from fleet.machines.records import Event

EventTone = Literal["", "warn", "bad"]

_BAD_ENDINGS = ("failed", "crashed", "aborted", "offline")
_WARNING_ENDINGS = ("refused", "cancelled", "unknown", "other-hardware")


def tone_of(event: Event) -> EventTone:
    data = event.data or {}
    if event.kind == "operation-finished":
        result = data.get("result", {})
        if result.get("outcome") == "interrupted":  # nobody has seen the machine fail
            return "warn"
        status = result.get("status")
        return "bad" if status == "failed" else "warn" if status == "skipped" else ""
    if event.kind == "playbook-finished":
        # Without Ansible's recap, the playbook did not get to its end.
        return "bad" if data.get("failed") or data.get("unreachable") or "ok" not in data else ""
    if event.kind.endswith(_BAD_ENDINGS):
        return "bad"
    return "warn" if event.kind.endswith(_WARNING_ENDINGS) else ""
