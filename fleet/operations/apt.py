"""Build apt commands and parse their output. Pure.

Package names are always separate arguments, never interpolated into a script.
"""

import re

from fleet.errors import ConfigurationFailed, MirrorUnreachable, PackagesLocked
from fleet.remote_text import sanitize

# Debian's rule for names, without a hyphen at the end: apt would remove "vlc-".
PACKAGE = r"^[a-z0-9][a-z0-9.+-]{0,98}[a-z0-9+](?![\s\S])"
NEEDED = frozenset({"openssh-server", "python3", "python3-minimal", "sudo", "systemd"})
"""Packages without which Muster cannot reach or configure a machine."""
REBOOT_REQUIRED = "/run/reboot-required"

_UNIT = "muster-packages"
_LOG = f"/run/{_UNIT}.log"
_REFRESHED = f"/run/{_UNIT}.refreshed"
_COUNTS = re.compile(r"(\d+) upgraded, (\d+) newly installed")
_REMOVALS = re.compile(r"^Remv (\S+)", re.MULTILINE)
_INSTALLED = re.compile(r"^\S+ ok installed (\S+)", re.MULTILINE)
_ERRORS = re.compile(r"^E: (.+)$", re.MULTILINE)
_LOCKED = re.compile(r"Could not get lock|was locked by another process")
_ALIASES = {
    "docker": "docker.io",
    "firefox": "firefox-esr",
    "java": "default-jre",
    "node": "nodejs",
    "python": "python3",
    "libre-office": "libreoffice",
    "office": "libreoffice",
    "ssh": "openssh-server",
    "postgres": "postgresql",
    "redis": "redis-server",
}

# Keep edited configuration files, and wait for another apt to finish.
_APT = (
    "apt-get -y -q -o DPkg::Lock::Timeout=300 -o Dpkg::Options::=--force-confdef "
    "-o Dpkg::Options::=--force-confold"
)
# Finish an interrupted installation. If that fails, apt waits for the lock or names the cause.
_REPAIR = "dpkg --force-confdef --force-confold --configure -a 2>/dev/null"
_REFRESH = f"apt-get -q update && touch {_REFRESHED}"
# apt would take an unknown name for a pattern. Lists from the last hour get the first try.
_INSTALL = f"""
attempt() {{
    for name; do
        apt-cache pkgnames "$name" | grep -Fqx -- "$name" ||
            {{ echo "E: Unable to locate package $name"; return 100; }}
    done
    {_APT} install -- "$@"
}}
{_REPAIR}
[ -n "$(find {_REFRESHED} -mmin -60 2>/dev/null)" ] && attempt "$@" && exit
{_REFRESH} && attempt "$@"
"""
# A new kernel is a new package, which a plain upgrade holds back.
_UPGRADE = f"""
{_REPAIR}
{_APT} --with-new-pkgs upgrade || exit
if grep -q '^Setting up linux-image-[0-9]' {_LOG}; then touch {REBOOT_REQUIRED}; fi
"""
# A transient unit outlives the connection, so that no package is left half installed. A retry
# waits for the unit of the attempt before it.
_IN_A_UNIT = f"""
while systemctl --quiet is-active {_UNIT}; do sleep 1; done
systemd-run --quiet --wait --collect --unit={_UNIT} \
    --setenv=DEBIAN_FRONTEND=noninteractive --setenv=LC_ALL=C.UTF-8 \
    --property=StandardOutput=truncate:{_LOG} --property=StandardError=inherit sh -c "$@"
code=$?
grep ' newly installed' {_LOG}; tail -n 20 {_LOG}; exit "$code"
"""


def package_named(name: str) -> str:
    """Map a program's common name to its Debian package name."""
    return _ALIASES.get(name, name)


def refresh() -> list[str]:
    """Build a command to refresh package lists and count updates; it fails on stale lists."""
    plan = "apt-get -s -q --with-new-pkgs upgrade"
    return _in_a_unit(f"{_REPAIR}; apt-get -q --error-on=any update && {plan}")


def upgrade() -> list[str]:
    return _in_a_unit(_UPGRADE)


def install(*packages: str) -> list[str]:
    return _in_a_unit(_INSTALL, *packages)


def remove(*packages: str) -> list[str]:
    """Build the remove command. Pass only installed packages: to apt, "vlc+" means install."""
    return _in_a_unit(f'{_REPAIR}; {_APT} remove -- "$@"', *packages)


def installed_version(package: str) -> list[str]:
    return ["dpkg-query", "--show", "--showformat=${Status} ${Version}\\n", "--", package]


def planned_upgrade() -> list[str]:
    return ["apt-get", "-s", "-q", "--with-new-pkgs", "upgrade"]


def planned_install(*packages: str) -> list[str]:
    return ["apt-get", "-s", "-q", "install", "--", *packages]


def planned_removal(*packages: str) -> list[str]:
    return ["apt-get", "-s", "-q", "remove", "--", *packages]


def removals_in(output: str) -> tuple[str, ...]:
    """Parse the packages to be removed from the output of an apt simulation."""
    return tuple(_REMOVALS.findall(output))


def version_in(output: str) -> str | None:
    """The version that dpkg-query printed; None if the package is not installed."""
    found = _INSTALLED.search(output)
    return sanitize(found[1], 80) if found else None


def changes_in(output: str) -> int:
    """How many packages apt upgrades or installs."""
    found = _COUNTS.search(output)
    return int(found[1]) + int(found[2]) if found else 0


def error_in(output: str) -> ConfigurationFailed:
    """The error for a failed apt command. Its class decides whether the step is retried."""
    errors = _ERRORS.findall(output) or output.strip().splitlines()[-1:] or ["no output"]
    reason = sanitize(". ".join(dict.fromkeys(each.rstrip(".") for each in errors[-2:])), 300)
    if _LOCKED.search(reason):
        return PackagesLocked(f"{reason}.", remedy="Retry when the other apt has finished.")
    if "to fetch" in reason:
        return MirrorUnreachable(f"{reason}.", remedy="Check its network and apt's sources.")
    if "Unable to locate package" in reason:
        return ConfigurationFailed(f"{reason}.", remedy="Check the package's name.")
    return ConfigurationFailed(f"{reason}.", remedy=f"See {_LOG} on the machine.")


def _in_a_unit(script: str, *arguments: str) -> list[str]:
    return ["sh", "-c", _IN_A_UNIT, "sh", script, "sh", *arguments]
