"""The environment of every process of the control plane."""

import os
import sys
from collections.abc import Mapping
from pathlib import Path

from pydantic import SecretStr

from clients.prefect.access import auth_string
from clients.prefect.environment import prefect_environment
from fleet.base.processes import marked
from fleet.home.local_keys import ensure_local_keys, ensure_prefect_password
from fleet.home.settings import Settings
from runtime.claim import temporary_dir


def environment(settings: Settings, inherited: Mapping[str, str]) -> dict[str, str]:
    """Build the control plane's environment: Muster and Prefect settings, and the home's tag.

    The settings include the digests of two local keys: one authenticates the agent and `./muster
    status` to the API, the other `./muster chat` to the agent. Prefect always gets a password.
    """
    keys = ensure_local_keys(settings)
    ensure_prefect_password(settings)
    # An agent that has a key is not open, whatever the setting says.
    is_open = settings.agent_open_on_loopback and not settings.agent_keys
    agent_keys = () if is_open else (*settings.agent_keys, keys.chat_digest)
    api_keys = (*settings.api_keys, keys.operator_digest)
    # As a setting, the password is masked like every secret of the settings.
    login = SecretStr(auth_string(settings) or "")
    settings = settings.model_copy(
        update={"api_keys": api_keys, "agent_keys": agent_keys, "prefect_auth_string": login}
    )
    binaries = str(Path(sys.executable).parent)
    temporary = temporary_dir(settings)
    return {
        **inherited,
        **({"TMPDIR": str(temporary)} if temporary else {}),
        "PATH": f"{binaries}{os.pathsep}{inherited.get('PATH', os.defpath)}",
        "PYTHONUNBUFFERED": "1",
        "PYTHONNODEBUGRANGES": "1",  # 3 % of the memory, for the carets in tracebacks
        **settings.to_environment(),
        **prefect_environment(settings),
        marked.HOME_MARK: str(settings.home),
    }
