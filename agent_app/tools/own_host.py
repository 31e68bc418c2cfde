"""Examine and perform the catalogue's entries on the `Host`, which the API refuses.

The gate, or the route, confirms and audits them.
"""

import asyncio
from typing import Any, cast

from catalogue import requests
from catalogue.operation import HostSteps, Operation, finish
from catalogue.parameters import values_in
from catalogue.state import Host, HostActor
from fleet.home.settings import Settings


async def examine(settings: Settings, entry: Operation, **given: Any) -> requests.Request:
    """Raises MusterError for a request that cannot work."""
    return await asyncio.to_thread(requests.examine, settings, (), entry, given)


async def submit(settings: Settings, entry: Operation, **given: Any) -> Any:
    """Look again and act. Returns what the entry has made. Raises MusterError."""

    def perform() -> Any:
        steps = entry.steps(Host(settings), **values_in(entry.parameters, given))
        next(steps)
        finish(cast("HostSteps", steps), actor := HostActor())
        return actor.value

    return await asyncio.to_thread(perform)
