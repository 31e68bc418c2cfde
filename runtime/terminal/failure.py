"""Print failures: what happened, and what to do next."""

import errno
import os
import subprocess

from standalone.base.errors import DeadlineExceeded, DiskFull, MusterError, SetupFailed

_FULL = frozenset({errno.ENOSPC, errno.EDQUOT})
_CLOSED = frozenset({errno.EACCES, errno.EPERM, errno.EROFS, errno.ENOTDIR})


def print_failure(detail: str, remedy: str) -> None:
    """Print a failure to standard error: its cause, its remedy, then a program's raw output."""
    from rich.console import Console
    from rich.text import Text

    from fleet.base.error_details import split_details

    detail, output = split_details(detail)
    console = Console(stderr=True, soft_wrap=True, highlight=False)
    console.print(Text(f"✗ {detail}", style="bold red"))
    if remedy:
        console.print(Text(f"  {remedy}"))
    for line in output.splitlines():
        console.print(Text(f"  Details: {line}", style="dim"))


def host_error(error: BaseException) -> MusterError | None:  # noqa: PLR0911 - one for each cause
    """Explain a disk, permission, program or database error; None for other exceptions."""
    from fleet.base.database_errors import failure_of
    from standalone.base.failure_output import cause_in

    if isinstance(error, subprocess.TimeoutExpired):
        command = error.cmd if isinstance(error.cmd, str) else " ".join(map(str, error.cmd))
        return DeadlineExceeded(
            f"`{command}` took longer than {error.timeout:.0f} s.",
            remedy="Try again when this host is less busy, or raise MUSTER_START_TIMEOUT.",
        )
    if isinstance(error, subprocess.CalledProcessError):
        program = error.cmd.split()[0] if isinstance(error.cmd, str) else error.cmd[0]
        cause = cause_in(os.fsdecode(error.stderr or "")) or f"exit code {error.returncode}"
        return SetupFailed(f"{program} failed: {cause}")
    if not isinstance(error, OSError):
        return failure_of(error)
    where = f"{error.filename}: " if error.filename else ""
    if error.errno in _FULL:
        return DiskFull(
            f"{where}{error.strerror}.",
            remedy="Make room on the disks of MUSTER_HOME and MUSTER_CACHE_DIR, then try again.",
        )
    if error.errno in _CLOSED:
        return SetupFailed(
            f"{where}{error.strerror}.",
            remedy="Check MUSTER_HOME, and run this as its owner (root, if root ran `up`).",
        )
    if error.errno == errno.ENOENT and error.filename and os.sep not in str(error.filename):
        return SetupFailed(
            f"The program {error.filename} is missing.", remedy="Install it, then try again."
        )
    return None
