"""The released name of a flow of the catalogue."""

from flows.operations import roll_back_expert as roll_back_expert  # noqa: PLC0414
