"""The released name of a flow of the catalogue."""

from flows.operations import scale_expert as scale_expert  # noqa: PLC0414
