"""Install Debian packages on this computer.

`install_packages` runs `python -m fleet.home.apt.packages NAME…` in a process of its own.
"""

import json
import os
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from standalone.base.programs import captured, run_checked

# Debian enables a service for each of these, but we only need their programs.
_SERVICES = {"nginx-common": "nginx", "openssh-server": "ssh", "postgresql-common": "postgresql"}
_POLICY = Path("/usr/sbin/policy-rc.d")
_NO_STARTS = """\
#!/bin/sh
# Muster's, for as long as it installs packages.
[ -d /proc/{pid} ] && exit 101
exit 0
"""
_LOCK_SECONDS = 300


def missing_packages(wanted: Sequence[str]) -> tuple[str, ...]:
    """The packages in `wanted` that are not installed, in the same order."""
    result = captured(
        ["dpkg-query", "--show", "--showformat", "${Package}\t${db:Status-Status}\n", *wanted]
    )
    return not_installed(wanted, result.stdout)


def not_installed(wanted: Sequence[str], statuses: str) -> tuple[str, ...]:
    """The packages that are missing in dpkg-query's `<package>\\t<status>` lines. Pure."""
    lines = (line.split("\t") for line in statuses.splitlines())
    installed = {package for package, status in lines if status == "installed"}
    return tuple(package for package in wanted if package not in installed)


def install_packages(packages: Sequence[str]) -> None:
    """Install Debian packages with apt-get. Raises SetupFailed with the end of apt's output.

    The installation finishes even if this process is killed: an interrupted dpkg would block all
    later installations on this host.
    """
    status, told = run_to_its_end([sys.executable, "-m", "fleet.home.apt.packages", *packages])
    if status != 0:
        try:
            failure = json.loads(told)
        except ValueError:
            failure = {"detail": f"Installing packages failed with status {status}.", "remedy": ""}
        raise SetupFailed(failure["detail"], remedy=failure["remedy"])


def run_to_its_end(command: Sequence[str]) -> tuple[int, str]:
    """Run a command that survives Ctrl-C and the exit of `up`; return status and output."""
    process = subprocess.Popen(
        command,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        text=True,
        cwd=PRODUCT,
        # `up` ends all processes that have its mark in their environment.
        env={name: value for name, value in os.environ.items() if not name.startswith("MUSTER_")},
        start_new_session=True,
    )
    told, _ = process.communicate()
    return process.returncode, told


def main(packages: Sequence[str]) -> int:
    """Install packages; print a failure as JSON."""
    try:
        install_here(packages)
    except SetupFailed as error:
        sys.stdout.write(json.dumps({"detail": error.detail, "remedy": error.remedy}))
        return 1
    return 0


def install_here(packages: Sequence[str]) -> None:
    """Install packages in this process, without starting their services.

    Services that Muster runs directly are also disabled for the next boot, unless this host already
    had them.
    """
    # Wait for the lock: a new host updates itself in its first minutes.
    apt = ["apt-get", "-o", f"DPkg::Lock::Timeout={_LOCK_SECONDS}"]
    absent = missing_packages(tuple(_SERVICES))
    with _no_service_starts():
        _run([*apt, "update"], [*apt, "install", "--yes", "--no-install-recommends", *packages])
        for package in sorted({*absent} - {*missing_packages(absent)}):
            _run(["update-rc.d", _SERVICES[package], "disable"])


@contextmanager
def _no_service_starts(policy: Path = _POLICY) -> Iterator[None]:
    """Keep Debian's packages from starting services, with the policy file that they respect.

    The host's own policy file stays in force. Muster's file is valid only while this process lives,
    so one that a killed Muster left behind does no harm and is replaced.
    """
    own = not policy.exists() or "# Muster's" in policy.read_text(errors="replace")
    if own:
        policy.write_text(_NO_STARTS.format(pid=os.getpid()))
        policy.chmod(0o755)
    try:
        yield
    finally:
        if own:
            policy.unlink(missing_ok=True)


def _run(*commands: Sequence[str]) -> None:
    environment = os.environ | {"DEBIAN_FRONTEND": "noninteractive"}
    for command in commands:
        run_checked(
            command,
            f"`{' '.join(command)}` failed",
            remedy="Run it by hand to see the whole output.",
            env=environment,
        )


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
