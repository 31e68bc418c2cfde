"""The Ansible variables that operations have set on a machine. A reinstallation keeps them."""

from typing import Any

from sqlalchemy.orm import Session

from fleet.machines.registry import machines


def remember(
    session: Session, reference: str, name: str, value: Any, key: str | None = None
) -> bool:
    """Set a variable, or one key of a mapping; None removes it. Returns whether that changed it.

    Raises UnknownMachine.
    """
    row = machines.locked(session, reference)
    before = row.variables
    if key is not None:
        value = _with(before.get(name, {}), key, value) or None
    row.variables = _with(before, name, value)
    return row.variables != before


def _with(mapping: dict[str, Any], key: str, value: Any) -> dict[str, Any]:
    return {name: each for name, each in (mapping | {key: value}).items() if each is not None}
