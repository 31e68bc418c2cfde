"""Reads the API keys of the configured model servers."""

from collections.abc import Sequence

from agent_app.llm.experts import Expert, bare_key
from fleet.base.written import read_written
from standalone.base.errors import SetupFailed


def read_keys(experts: Sequence[Expert]) -> dict[str, str]:
    """Read the API key from each expert's `key_file`. Raises SetupFailed if unreadable."""
    keys: dict[str, str] = {}
    for expert in experts:
        if expert.key_file is None:
            continue
        try:
            keys[expert.name] = bare_key(read_written(expert.key_file))
        except (OSError, ValueError, SetupFailed) as error:
            raise SetupFailed(
                f"The key of the expert {expert.name} cannot be read: {error}",
                remedy="Correct key_file in MUSTER_EXPERTS.",
            ) from error
    return keys
