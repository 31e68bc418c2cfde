"""The operator's secret Ansible variables, from a YAML file that only its owner can read."""

import base64
import json
import stat
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from fleet.base.loose_names import require_file
from fleet.base.written import read_yaml
from fleet.home.state.reading import warn_if_empty
from standalone.base.errors import SetupFailed


def read_secrets(path: Path) -> dict[str, Any]:
    """The variables in the file; none if it does not exist.

    Raises SetupFailed if others can read the file, or if it is not a mapping of names.
    """
    require_file(path)
    try:
        mode = stat.S_IMODE(path.stat().st_mode)
        if mode & 0o077:
            raise SetupFailed(
                f"{path} can be read by others (mode {mode:04o}).",
                remedy=f"Run: chmod 600 {path}",
            )
        content = read_yaml(path)
    except FileNotFoundError:
        return {}
    warn_if_empty(path)
    if content is None:
        return {}
    if isinstance(content, str) and content.startswith("$ANSIBLE_VAULT"):
        raise SetupFailed(
            f"{path} is encrypted by ansible-vault.",
            remedy="Decrypt the file; its permissions protect it. Encrypted variables belong in "
            "group_vars of your site's inventory.",
        )
    if not isinstance(content, dict) or not all(isinstance(name, str) for name in content):
        raise SetupFailed(
            f"{path} is not a mapping of variable names to values.",
            remedy="Write one `name: value` per line.",
        )
    return content


def forms_of(secrets: Any) -> Iterator[str]:
    """Return every string and number in the secrets, in each form that output could contain."""
    for value in values_of(secrets):
        quoted = {repr(value), json.dumps(value), json.dumps(value, ensure_ascii=False)}
        yield from {value, *(form[1:-1] for form in quoted)}
        yield base64.b64encode(value.encode()).decode()


def values_of(secrets: Any) -> Iterator[str]:
    """Return every string and number in the secrets, at any depth."""
    if isinstance(secrets, dict):
        for value in secrets.values():
            yield from values_of(value)
    elif isinstance(secrets, list):
        for value in secrets:
            yield from values_of(value)
    elif isinstance(secrets, (str, int, float)) and not isinstance(secrets, bool):
        yield str(secrets)
