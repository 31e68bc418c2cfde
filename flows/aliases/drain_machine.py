"""The released name of a flow of the catalogue."""

from flows.operations import drain_machine as drain_machine  # noqa: PLC0414
