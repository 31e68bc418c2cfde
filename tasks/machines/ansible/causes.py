"""Classify Ansible's task failures as transient or permanent errors. Pure."""

import re

from fleet.base.error_details import with_details
from fleet.base.frozen import Frozen
from fleet.machines.ssh_options import ABSENT, moved_server
from standalone.base.errors import (
    HostKeysChanged,
    MirrorUnreachable,
    MusterError,
    PackagesLocked,
    PlaybookFailed,
    Unreachable,
)
from tasks.machines.ansible.remedies import remedy_for

_PACKAGES_LOCKED = re.compile(
    r"could not get lock|unable to (?:acquire|lock)\b.*\block|failed to lock apt"
    r"|is held by process|is another process using it|lock was locked by another process",
    re.IGNORECASE | re.DOTALL,
)
# Ansible adds no reason to this message.
_NO_LISTS = re.compile(r"failed to update apt cache", re.IGNORECASE)
# In the words of apt, curl, git, pip and Python, of a download that may do a little later.
_NO_DOWNLOAD = re.compile(
    r"unable to fetch some archives|hash sum mismatch|could not resolve host"
    r"|temporary failure (?:in name resolution|resolving)|name or service not known"
    r"|(?:urlopen error|connection failure:).*(?:timed out|unreachable|refused|reset)"
    r"|status code was (?:429|50[234])\b|tls handshake timeout",
    re.IGNORECASE,
)
_HOST_KEYS = re.compile(
    r"host key verification failed|remote host identification has changed"
    r"|no \S+ host key is known",
    re.IGNORECASE,
)
_FULL_DISK = re.compile(r"no space left on device|disk quota exceeded", re.IGNORECASE)
_READ_ONLY_DISK = re.compile(r"read-only file system", re.IGNORECASE)
# Errors of Ansible itself, before it reaches the machine: no space, read-only, or over the quota.
_OWN_DISK = re.compile(r"Task failed: \[Errno (?:28|30|122)\]|could not write content temp file")
# Ansible also calls a machine unreachable if it cannot write there.
_NO_FOLDER = re.compile(r"failed to create temporary directory", re.IGNORECASE)
# The connection had been there, and ended while Ansible worked.
_CUT_OFF = re.compile(r"broken pipe|closed by remote host|shared connection|reset by peer", re.I)
_REFUSED_LOGIN = re.compile(r"permission denied|too many authentication failures", re.IGNORECASE)

_REBOOT = "If the playbook reboots it, use ansible.builtin.reboot, which waits for it. "


class TaskFailure(Frozen):
    """A task that ended a host's play."""

    host: str
    task: str
    role: str | None
    message: str
    unreachable: bool

    @property
    def step(self) -> str:
        return f"{self.role} : {self.task}" if self.role else self.task


def cause_of(failure: TaskFailure) -> MusterError:
    """The typed error for a failed task."""
    message = " ".join(failure.message.split())
    if failure.unreachable and _HOST_KEYS.search(message):
        last = " ".join(failure.message.split("\n")[-2:])  # after a screen of warnings
        return HostKeysChanged(
            with_details(
                f"{failure.host} has other SSH host keys than it reported when it called home.",
                last,
            ),
            remedy="If you reinstalled it, or the playbook made new keys, enrol it again "
            f"with a new token: muster machine token {failure.host}. If not, another machine has "
            "its address.",
        )
    disk = _cause_on_disk(failure.host, message)
    if disk is not None:
        return disk
    if failure.unreachable and _REFUSED_LOGIN.search(message):
        return PlaybookFailed(
            with_details(f"{failure.host} refuses the operator's key.", message),
            remedy=f"Run this, then run the command that it prints on the machine as root: muster "
            f"machine token {failure.host}",
        )
    if failure.unreachable:
        reboot = _REBOOT if _CUT_OFF.search(message) else ""
        absent = " is off or not on the network: it" if ABSENT.search(message) else ""
        cause = f"{failure.host}{absent} did not answer at task {failure.step!r}."
        return Unreachable(
            with_details(cause, message),
            remedy=moved_server(failure.host, message)
            or f"{reboot}Check its power and its network, then retry the run.",
        )
    packages = _cause_in_packages(failure, message)
    if packages is not None:
        return packages
    return PlaybookFailed(
        f"Task {failure.step!r} failed on {failure.host}: {message}",
        remedy=remedy_for(message),
    )


def _cause_on_disk(host: str, message: str) -> PlaybookFailed | None:
    """The error for a disk that cannot be written; None for other failures."""
    if _OWN_DISK.match(message):
        return PlaybookFailed(
            f"Ansible cannot write its temporary files for {host} on Muster's own host: {message}",
            remedy="Free some space on Muster's host (`df -h` shows where), then retry the run.",
        )
    if _FULL_DISK.search(message):
        return PlaybookFailed(
            f"A disk of {host} is full: {message}",
            remedy="Free some space there (`df -h` shows where), then retry the run.",
        )
    if _READ_ONLY_DISK.search(message):
        return PlaybookFailed(
            f"A disk of {host} is read-only: {message}",
            remedy="The disk may be failing. Look at the kernel's log (dmesg) before a reboot.",
        )
    if _NO_FOLDER.search(message):
        return PlaybookFailed(
            f"Ansible cannot write into the home of its user on {host}: {message}",
            remedy="See whether its disk is full or read-only (`df -h`, `findmnt`), and whether "
            "the user owns its home. Then retry the run.",
        )
    return None


def _cause_in_packages(failure: TaskFailure, message: str) -> MusterError | None:
    """The error for a problem of apt that a retry may solve; None for other failures."""
    if _PACKAGES_LOCKED.search(message):
        return PackagesLocked(
            f"Another program on {failure.host} holds the package database "
            f"(task {failure.step!r}): {message}",
            remedy="Let that program finish, then retry the run.",
        )
    if _NO_LISTS.search(message):
        return MirrorUnreachable(
            f"{failure.host} could not fetch Debian's package lists (task {failure.step!r}): "
            f"{message}",
            remedy="Run `apt-get update` on the machine: its mirror may be unreachable, or its "
            "clock may be wrong. Then retry the run.",
        )
    if _NO_DOWNLOAD.search(message):
        return MirrorUnreachable(
            f"{failure.host} could not download something (task {failure.step!r}): {message}",
            remedy="Check the machine's network and its name server, then retry the run.",
        )
    return None
