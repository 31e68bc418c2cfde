"""Audited SSH sessions and copies. A flow could not use the caller's terminal and files."""

import os
import posixpath
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

import typer

from catalogue.audit_log import AuditLog
from cli.auditing import requester
from clients.ssh.application_files import RemotePath, ssh_to, volume_of
from fleet.base.messages import localized, translations
from fleet.home import active, privileges
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.ssh_options import write_known_hosts
from runtime.opening import registry
from standalone.base.errors import InvalidRequest
from standalone.base.remote_text import sanitize

_RSYNC = ("rsync", "--recursive", "--links", "--times", "--partial-dir=.rsync-partial", "-h")
_OWNERS = ("--owner", "--group", "--numeric-ids")
# The remote shell's command names the machine and the path, so this only marks the remote side.
_REMOTE = "machine:"


@contextmanager
def access(settings: Settings, reference: str, action: str, **words: str) -> Iterator[Machine]:
    """Yield a machine to log in to. The audit log gets the block's start and its end."""
    with registry(settings) as opened:
        with opened.read() as session:
            machine = machines.get(session, reference)
        key = f"access-title-{action.replace('_', '-')}"
        report = requester().asks(action, translations(key, machine=machine.name, **words))
        (log := AuditLog(settings, opened)).record(report)
        try:
            active.require_active(settings)
            if not (machine.address and machine.ssh_host_keys):
                raise localized(InvalidRequest, "shell-not-joined", machine=machine.name)
            write_known_hosts(settings, machine)
            yield machine
        except typer.Exit as end:
            log.record(report.ended("failed", f"Exit code {end.exit_code}."))
            raise
        except BaseException as error:
            log.record(report.ended_by(error))
            raise
        log.record(report.ended("ok"))


def has_terminal() -> bool:
    """A remote terminal would garble what is piped in or out."""
    return os.isatty(0) and os.isatty(1)


def log_in(settings: Settings, machine: Machine, *command: str) -> None:
    """Run a shell's command, or a shell, on this process's streams. Exits like it if it fails."""
    terminal = ["-tt"] if has_terminal() else []
    ssh = ssh_to(settings, machine, "-oLogLevel=ERROR", *terminal)
    if code := subprocess.call([*ssh, *command]):
        raise typer.Exit(code)


def ensure_rsync() -> None:
    if not shutil.which("rsync"):
        from fleet.home.apt.packages import install_packages

        if os.geteuid() != 0 or not shutil.which("apt-get"):
            raise localized(InvalidRequest, "access-no-local-rsync")
        typer.echo("Installing rsync.", err=True)
        install_packages(["rsync"])


def copy_in(settings: Settings, sources: Sequence[str], name: str, path: str, service: str) -> None:
    """`sources` are absolute."""
    with privileges.as_root():
        if missing := [each for each in sources if not os.path.exists(each)]:
            raise localized(InvalidRequest, "access-missing", path=missing[0])
        if len(sources) > 1 or os.path.isdir(sources[0]):
            path = posixpath.join(path, "")
    with _remote(settings, "copy_in", name, path, service) as remote:
        nested = remote.nested()
        with privileges.as_root():
            hidden = [posixpath.join(path, each) for each in nested if _is_filled(sources, each)]
        if hidden:
            words = {"path": sanitize(str(remote)), "detail": sanitize(", ".join(hidden))}
            raise localized(InvalidRequest, "access-hidden", **words)
        _rsync(remote, ["receive"], *_OWNERS, *sources, _REMOTE)


def copy_out(settings: Settings, name: str, path: str, service: str, destination: str) -> None:
    # rsync accepts only the name that it has asked for, which it reads as a pattern.
    wanted = posixpath.basename(path)
    if re.search(r"[*?\[]", wanted):
        wanted = re.sub(r"[*?\[\]\\]", "?", wanted)
    with _remote(settings, "copy_out", name, path, service) as remote:
        _rsync(remote, ["send"], f"{_REMOTE}./{wanted}", destination)


def seed(settings: Settings, source: str, name: str, path: str, size: int) -> None:
    """Make a path of a new application's folder an exact copy of `source`."""
    slash = "/" if os.path.isdir(source) else ""
    # A database's log from an interrupted attempt must not stay if the original has none by now.
    exact = ("--perms", "--chmod=Fug-s", "--hard-links", "--delete", *_OWNERS)
    with _remote(settings, "copy_in", name, f"./{path}{slash}", "") as remote:
        _rsync(remote, ["seed", size], *exact, source + slash, _REMOTE)


@contextmanager
def _remote(
    settings: Settings, action: str, name: str, path: str, service: str
) -> Iterator[RemotePath]:
    volume = volume_of(settings, name)
    with access(settings, volume.machine, action, path=f"{name}:{path}") as machine:
        remote = RemotePath(settings, machine, volume, path, service)
        with remote.in_place():
            yield remote


def _is_filled(sources: Sequence[str], inner: str) -> bool:
    """Whether rsync would put a file at or below this path in its destination."""
    for source in sources:
        top = Path(source) if source.endswith(("/", "/.")) else Path(source).parent
        if (path := top / inner).is_relative_to(source) and _has_content(path):
            return True
    return False


def _has_content(path: Path) -> bool:
    return any(path.iterdir()) if path.is_dir() else os.path.lexists(path)


def _rsync(remote: RemotePath, request: Sequence[object], *arguments: str) -> None:
    as_caller, as_service = privileges.switching_commands()
    shell = shlex.join([*as_service, *remote.command(str(request[0]), *request[1:])])
    shown = "--info=progress2" if sys.stderr.isatty() else "--info=stats1"
    command = [*as_caller, *_RSYNC, shown, f"--rsh={shell}", *arguments]
    # With RSYNC_PROTECT_ARGS, the other end would not see the arguments that it completes.
    environment = {key: value for key, value in os.environ.items() if not key.startswith("RSYNC_")}
    with privileges.as_root():
        rsync = subprocess.Popen(command, stdout=2, stderr=subprocess.PIPE, env=environment)
    try:
        errors = rsync.communicate()[1]
    except KeyboardInterrupt:
        with suppress(OSError), privileges.as_root():
            rsync.terminate()
        rsync.communicate()
        typer.echo("\nInterrupted. The same command resumes the copy.", err=True)
        raise
    if rsync.returncode:
        raise remote.failure(rsync.returncode, errors)
