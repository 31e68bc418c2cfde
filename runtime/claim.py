"""Allow one `up` per Muster home, and record its addresses for other commands."""

import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from datetime import UTC, datetime
from pathlib import Path

from fleet.backups.contents import refuse_unfinished_restore
from fleet.base.frozen import Frozen
from fleet.base.host.listening import http_url
from fleet.home.lan import record_address
from fleet.home.settings import Settings
from runtime.terminal.next_command import UpFailed
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded

# Sockets have short paths. Homes with longer paths use the system's folder for temporary files.
_LONGEST_TEMPORARY = 64


class Claim(Frozen):
    """The `up` process that has locked a Muster home, and the addresses it listens on."""

    pid: int
    since: datetime
    api_host: str
    api_port: int
    prefect_host: str
    prefect_port: int
    agent_host: str = "127.0.0.1"
    agent_port: int = 8000
    lan: bool | None = None
    lan_https_port: int | None = None
    lan_http_port: int | None = None


def run_dir(settings: Settings) -> Path:
    """The folder for lock, sockets and generated configuration; only its owner can read it."""
    return settings.home / "run"


def temporary_dir(settings: Settings) -> Path | None:
    """The control plane's folder for temporary files; None if its path is too long for sockets.

    The folder is in the Muster home, because Prefect uses fixed names below TMPDIR, and another
    user's Prefect may have made those folders already.
    """
    path = settings.home / "tmp"
    return path if len(str(path).encode()) <= _LONGEST_TEMPORARY else None


@contextmanager
def claim(settings: Settings) -> Iterator[bool]:
    """Lock the Muster home for one `up`. Raises SetupFailed, naming the holder, if it is locked.

    Yields whether the previous `up` crashed and may have left something behind.
    """
    with ExitStack() as held:
        try:
            held.enter_context(locks.hold(lock_path(settings), what="this home", timeout=0))
        except DeadlineExceeded as error:
            other = Claim.from_file(_record(settings))
            raise UpFailed(
                f"Muster is already running on {settings.home}{_who(other)}.",
                remedy="Stop it with Ctrl-C in its terminal, or use another home folder: --home "
                "DIR (MUSTER_HOME).",
                command="./muster machine list",
            ) from error
        refuse_unfinished_restore(settings)
        crashed = _record(settings).exists()
        mine = Claim(
            pid=os.getpid(),
            since=datetime.now(UTC),
            api_host=settings.api_host,
            api_port=settings.api_port,
            prefect_host=settings.prefect_host,
            prefect_port=settings.prefect_port,
            agent_host=settings.agent_host,
            agent_port=settings.agent_port,
            lan=settings.lan,
            lan_https_port=settings.lan_https_port,
            lan_http_port=settings.lan_http_port,
        )
        if settings.lan:
            record_address(settings)
        _record(settings).write_text(mine.model_dump_json())
        yield crashed
        # After an exception the record stays, so that the next `up` cleans up.
        _record(settings).unlink(missing_ok=True)


def holder(settings: Settings) -> Claim | None:
    """Return the `up` process that is running in this Muster home, if any."""
    try:
        return Claim.from_file(_record(settings)) if locks.is_held(lock_path(settings)) else None
    except PermissionError:
        return None  # another user's home


def lock_path(settings: Settings) -> Path:
    """The lock that a running `up` holds."""
    return run_dir(settings) / "up.lock"


def _record(settings: Settings) -> Path:
    return run_dir(settings) / "up.json"


def _who(found: Claim | None) -> str:
    if found is None:
        return ""
    return (
        f": process {found.pid} since {found.since.astimezone():%F %T}, "
        f"Prefect at {http_url(found.prefect_host, found.prefect_port)}, "
        f"API at {http_url(found.api_host, found.api_port)}"
    )
