"""Detect whether the flows need redeploying; `up` skips that if nothing has changed.

Deploying takes some ten seconds on an old PC.
"""

import hashlib
import json
import sys
from contextlib import closing
from pathlib import Path

from clients.errors import Refused, ServiceUnreachable
from clients.prefect.client import Prefect
from clients.prefect.environment import engine_socket
from fleet.backups.standing_schedules import have_work
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT

_SOURCES = (
    "prefect.yaml",
    "constraints.txt",
    *(
        f"{room}/**/*.py"
        for room in ("catalogue", "flows", "tasks", "clients", "fleet", "standalone")
    ),
)


def is_deployed(settings: Settings) -> bool:
    """Whether nothing has changed since the last deployment: flows, settings, Prefect's server."""
    try:
        noted = _note(settings).read_text()
    except OSError:
        return False
    return noted == fingerprint(settings)


def was_ever_deployed(settings: Settings) -> bool:
    return _note(settings).exists()


def note_deployed(settings: Settings) -> None:
    """Record the current fingerprint after deploying the flows to Prefect."""
    found = fingerprint(settings)
    if found is not None:
        _note(settings).parent.mkdir(parents=True, exist_ok=True)
        _note(settings).write_text(found)


def fingerprint(settings: Settings) -> str | None:
    """A digest of our flows and of Prefect's deployments; None if Prefect does not answer."""
    with closing(Prefect(settings)) as prefect:
        try:
            known = prefect.deployed_state()
        except ServiceUnreachable, Refused:
            return None
    ours = (
        sys.executable,
        str(PRODUCT),
        settings.work_pool,
        settings.max_runs,
        str(engine_socket(settings)),
        have_work(settings),
    )
    found = hashlib.sha256(json.dumps([ours, known], sort_keys=True).encode())
    for pattern in _SOURCES:
        for path in sorted(PRODUCT.glob(pattern)):
            found.update(f"\0{path.name}\0".encode() + path.read_bytes())
    if (own := settings.site / "prefect.yaml").exists():
        found.update(own.read_bytes())
    return found.hexdigest()


def _note(settings: Settings) -> Path:
    return settings.home / "run" / "deployed"
