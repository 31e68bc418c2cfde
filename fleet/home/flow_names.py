"""Flows' names as people are shown them. Pure."""

import re

# The flows for any job or application keep "expert" in their names only for scripts.
_FOR_ANY_JOB = re.compile(r"^(deploy|stop|scale|roll-back)-expert(?![\w-])")


def shown(text: str) -> str:
    """A text that begins with a flow's name, such as a run's title or a step."""
    return _FOR_ANY_JOB.sub(r"\1", text)
