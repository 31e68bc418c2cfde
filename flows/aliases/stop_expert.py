"""The released name of a flow of the catalogue."""

from flows.operations import stop_expert as stop_expert  # noqa: PLC0414
