"""Commands that take care of a machine, and what their output means. Pure.

Every command is a fixed argument list; a package's name, checked against Debian's rules, is one
argument of its own and never a part of a script.
"""

import re
from collections.abc import Sequence

from agent_app.plain_text import one_line

# Debian's rule for names, without a hyphen at the end: apt would remove "vlc-".
PACKAGE = r"^[a-z0-9][a-z0-9.+-]{0,98}[a-z0-9+](?![\s\S])"
PACKAGE_UNIT = "muster-packages"

_LOG = f"/run/{PACKAGE_UNIT}.log"
_SHOWN = 6
_COUNTS = re.compile(r"(\d+) upgraded, (\d+) newly installed")
_PLANNED = re.compile(r"^Inst (\S+)", re.MULTILINE)
_PLANNED_REMOVALS = re.compile(r"^Remv (\S+)", re.MULTILINE)
_INSTALLED = re.compile(r"^\S+ ok installed (\S+)", re.MULTILINE)
_ERRORS = re.compile(r"^E: (.+)$", re.MULTILINE)
_UNKNOWN = re.compile(r"^E: Unable to locate package (\S+)", re.MULTILINE)
_KERNEL = re.compile(r"^(?:Setting up|Inst) linux-image-\d", re.MULTILINE)
# What people call a program, where Debian calls its package otherwise.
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

# apt keeps configuration that was edited, and waits for another apt to finish.
_APT = (
    "apt-get -y -q -o DPkg::Lock::Timeout=300 -o Dpkg::Options::=--force-confdef "
    "-o Dpkg::Options::=--force-confold"
)
_UPGRADE = f"dpkg --configure -a && apt-get -q update && {_APT} upgrade"
# A name that is no package's would be taken for a pattern.
_INSTALL = (
    "dpkg --configure -a && apt-get -q update && "
    '{ apt-cache pkgnames "$1" | grep -Fqx -- "$1" || '
    '{ echo "E: Unable to locate package $1"; exit 100; }; } && '
    f'{_APT} install -- "$1"'
)
# apt reads an unknown name as a pattern, and would install "vlc" when told to remove "vlc+".
_REMOVE = (
    "dpkg --configure -a && "
    '{ dpkg -s -- "$1" 2>/dev/null | grep -q "^Status: .* ok installed" || '
    '{ echo "E: $1 is not installed"; exit 100; }; } && '
    f'{_APT} remove -- "$1"'
)
# The work is a unit of the machine's own: it goes on when the connection or the agent ends, since a
# package that is half installed is worse than one that nobody watches. One at a time.
_IN_A_UNIT = (
    f"systemd-run --quiet --wait --collect --unit={PACKAGE_UNIT} "
    "--setenv=DEBIAN_FRONTEND=noninteractive --setenv=LC_ALL=C.UTF-8 "
    f"--property=StandardOutput=truncate:{_LOG} --property=StandardError=inherit "
    'sh -c "$@"; code=$?; '
    f'cat {_LOG}; exit "$code"'
)


NEEDED = frozenset({"openssh-server", "python3", "python3-minimal", "sudo", "systemd"})
"""Packages without which Muster cannot reach or configure a machine."""


def package_named(name: str) -> str:
    """Debian's name for a program as people call it."""
    return _ALIASES.get(name, name)


def upgrade() -> list[str]:
    """Bring all packages up to date."""
    return ["sh", "-c", _IN_A_UNIT, "sh", _UPGRADE]


def install(package: str) -> list[str]:
    """Install a package."""
    return ["sh", "-c", _IN_A_UNIT, "sh", _INSTALL, "sh", package]


def remove(package: str) -> list[str]:
    """Remove a package, and what cannot be without it."""
    return ["sh", "-c", _IN_A_UNIT, "sh", _REMOVE, "sh", package]


def installed_version(package: str) -> list[str]:
    """Which version of a package is installed, if one is."""
    return ["dpkg-query", "--show", "--showformat=${Status} ${Version}\\n", "--", package]


def planned_upgrade() -> list[str]:
    """What an upgrade would change, by the package lists that the machine has."""
    return ["apt-get", "-s", "-q", "upgrade"]


def planned_install(package: str) -> list[str]:
    """What else would come with a package."""
    return ["apt-get", "-s", "-q", "install", "--", package]


def planned_removal(package: str) -> list[str]:
    """What else would go with a package."""
    return ["apt-get", "-s", "-q", "remove", "--", package]


def delayed(action: str) -> list[str]:
    """`systemctl ACTION` (reboot, poweroff) in a second, when the connection is closed again."""
    return [
        "systemd-run",
        "--quiet",
        "--collect",
        "--on-active=1s",
        "--timer-property=AccuracySec=100ms",
        "systemctl",
        action,
    ]


BOOT_ID = ["cat", "/proc/sys/kernel/random/boot_id"]
"""Says another word after each start of a machine."""


def as_root(argv: Sequence[str], user: str) -> list[str]:
    """The command as root, also where another user logs in."""
    return [*argv] if user == "root" else ["sudo", "-n", *argv]


_PLAN = {
    "en": {
        # A machine that was never updated knows no package at all.
        "unknown": "Its package lists do not have {0} yet. They are fetched first; if Debian has "
        "no such package, nothing changes.",
        "fails": "This will fail: {0}",
        "nothing": "Nothing to do by the package lists that it has; they are fetched anew first.",
        "one": "{0} package: {1}.",
        "several": "{0} packages: {1}.",
        "many": "{0} packages: {1} and {2} more.",
    },
    "de": {
        "unknown": "Die Paketlisten dort kennen {0} noch nicht. Sie werden zuerst geholt; hat "
        "Debian kein solches Paket, ändert sich nichts.",
        "fails": "Das wird scheitern: {0}",
        "nothing": "Nach den Paketlisten dort ist nichts zu tun; sie werden zuerst neu geholt.",
        "one": "{0} Paket: {1}.",
        "several": "{0} Pakete: {1}.",
        "many": "{0} Pakete: {1} und {2} weitere.",
    },
}


def plan_text(output: str, language: str = "en") -> str:
    """What apt says it would do, on a line or two."""
    texts = _PLAN.get(language, _PLAN["en"])
    if unknown := _UNKNOWN.search(output):
        return texts["unknown"].format(one_line(unknown[1], 100))
    if errors := _ERRORS.findall(output):
        return one_line(texts["fails"].format(errors[-1]), 300)
    names = _PLANNED.findall(output)
    if not names:
        return texts["nothing"]
    number = "one" if len(names) == 1 else "several" if len(names) <= _SHOWN else "many"
    shown = ", ".join(names[:_SHOWN])
    return one_line(texts[number].format(len(names), shown, len(names) - _SHOWN), 300)


def removals_in(output: str) -> tuple[str, ...]:
    """The packages that apt says it would remove."""
    return tuple(_PLANNED_REMOVALS.findall(output))


def removal_text(packages: Sequence[str], language: str = "en") -> str:
    """Which packages would go, on a line."""
    if language == "de":
        what = "Paket würde" if len(packages) == 1 else "Pakete würden"
        return one_line(f"{len(packages)} {what} entfernt: {', '.join(packages)}.", 600)
    count = f"{len(packages)} package{'s' * (len(packages) != 1)}"
    return one_line(f"{count} would be removed: {', '.join(packages)}.", 600)


def version_in(output: str) -> str | None:
    """The installed version that dpkg-query printed; None where the package is not installed."""
    found = _INSTALLED.search(output)
    return one_line(found[1], 80) if found else None


def version_text(machine: str, package: str, version: str | None, language: str) -> str:
    """Whether a package is installed, in a sentence."""
    if language == "de":
        if version is None:
            return f"{package} ist auf {machine} nicht installiert."
        return f"{package} {version} ist auf {machine} installiert."
    if version is None:
        return f"{package} is not installed on {machine}."
    return f"{package} {version} is installed on {machine}."


def removed_text(machine: str, package: str, language: str) -> str:
    """What a removal did, in a sentence."""
    if language == "de":
        return f"{package} ist von {machine} entfernt."
    return f"{package} is removed from {machine}."


def updated_text(machine: str, output: str, language: str) -> str:
    """What an upgrade did, in a sentence."""
    found = _COUNTS.search(output)
    count = int(found[1]) + int(found[2]) if found else 0
    kernel = _KERNEL.search(output) is not None
    if language == "de":
        told = f"{count} Paket{'e' * (count != 1)} erneuert" if count else "es gab nichts zu tun"
        hint = f" Ein neuer Kernel wartet: starte {machine} neu, wenn es passt." if kernel else ""
        return f"{machine} ist auf dem neuesten Stand: {told}.{hint}"
    told = f"{count} package{'s' * (count != 1)} renewed" if count else "there was nothing to do"
    hint = f" A new kernel waits: restart {machine} when it suits you." if kernel else ""
    return f"{machine} is up to date: {told}.{hint}"


def installed_text(machine: str, package: str, output: str, language: str) -> str:
    """What an installation did, in a sentence."""
    is_new = (found := _COUNTS.search(output)) is None or int(found[1]) + int(found[2]) > 0
    if language == "de":
        was = "ist jetzt" if is_new else "war schon"
        return f"{package} {was} auf {machine} installiert."
    return f"{package} {'is now' if is_new else 'was already'} installed on {machine}."


def failed_text(machine: str, output: str, language: str) -> str:
    """Why apt failed, in its own last words."""
    if f"{PACKAGE_UNIT}.service" in output and "already" in output:
        busy = {"de": f"Auf {machine} wird gerade schon etwas installiert. Versuch es später."}
        return busy.get(language, f"Something is being installed on {machine} already. Try later.")
    lines = _ERRORS.findall(output) or output.strip().splitlines() or ["no reason was given"]
    why = one_line(lines[-1], 200)
    if language == "de":
        return f"Das ging auf {machine} schief: {why}"
    return f"That failed on {machine}: {why}"
