"""The released name of a flow of the catalogue."""

from flows.operations import retire_machine as retire_machine  # noqa: PLC0414
