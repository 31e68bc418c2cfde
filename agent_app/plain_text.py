"""Sanitise untrusted text for display."""

from fleet.base.plain_text import one_line, plain, storable, written_out

__all__ = ["one_line", "plain", "storable", "written_out"]
