"""The released name of a flow of the catalogue."""

from flows.operations import reboot_machines as reboot_machines  # noqa: PLC0414
