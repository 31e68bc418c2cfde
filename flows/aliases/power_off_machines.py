"""The released name of a flow of the catalogue."""

from flows.operations import power_off_machines as power_off_machines  # noqa: PLC0414
