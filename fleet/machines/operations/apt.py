"""Build apt commands and parse their output. Pure.

Package names are always separate arguments, never interpolated into a script.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field

from standalone.base import progress
from standalone.base.errors import ConfigurationFailed, MirrorUnreachable, PackagesLocked
from standalone.base.failure_output import cause_in
from standalone.base.remote_text import sanitize

# Debian's rule for names, without a hyphen at the end: apt would remove "vlc-".
_NAME = r"[a-z0-9][a-z0-9.+-]{0,98}[a-z0-9+](:[a-z0-9]{1,20})?"
PACKAGE = rf"^{_NAME}(?![\s\S])"
"""NAME or NAME:ARCHITECTURE."""
WANTED = rf"{_NAME}([=/][A-Za-z0-9.+:~-]{{0,99}}[A-Za-z0-9~])?"
"""A package, with =VERSION or /RELEASE if wanted."""
_REBOOT_REQUIRED = "/run/reboot-required"
IS_REBOOT_REQUIRED = ("test", "-e", _REBOOT_REQUIRED)

_UNIT = "muster-packages"
_LOG = f"/run/{_UNIT}.log"
_REFRESHED = f"/run/{_UNIT}.refreshed"
_COUNTS = re.compile(r"(\d+) upgraded, (\d+) newly installed")
_STATE = re.compile(r"^state ([^\s:]+)(:\S+)? (\S+) (\S+) (\S+) ?(\S*)$", re.MULTILINE)
_SELECTED = re.compile(rf"^Note, selecting '({_NAME})' instead of '([^':]+)", re.MULTILINE)
_ERRORS = re.compile(r"^E: (.+)$", re.MULTILINE)
_UNMET = re.compile(r"(?:unmet|Unsatisfied) dependencies:((?:\n .*)+)")
_SOURCE = re.compile(r"^(Hit|Get|Err):\d+ (\S+ [^\s/]*)", re.MULTILINE)
_LOCKED = re.compile(r"Could not get lock|was locked by another process")
_REMEDIES = {
    "Unable to locate package": "Check the package's name.",
    "Held packages were changed": "Release it first, on the machine: apt-mark unhold NAME",
    "enough free space": "Make room: muster machine clean",
    "No space left on device": "Make room: muster machine clean",
    "remove is disabled": "Ask again: the preview then names what would be removed.",
}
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
# With -y it fails where the real run would, such as for a package on hold.
_SIMULATE = "LC_ALL=C.UTF-8 apt-get -s -y -q"
# Only then does it say which package it takes for a virtual one.
_WITH_NOTES = "-o quiet=0 -o quiet::NoProgress=true"
# Finish an interrupted installation. If that fails, apt waits for the lock or names the cause.
_REPAIR = "dpkg --force-confdef --force-confold --configure -a 2>/dev/null"
_REFRESH = f"apt-get -q --error-on=any update && touch {_REFRESHED}"
_STATES = """for name; do dpkg-query --show \
    --showformat='state ${Package}:${Architecture} ${Status} ${Version}\\n' \
    -- "${name%%[:=/]*}" 2>/dev/null; done"""
# apt would take an unknown name for a pattern.
_UNKNOWN = """
unknown() {
    set -- "${1%%[:=/]*}"
    apt-cache pkgnames "$1" | grep -Fqx -- "$1" && return 1
    echo "unknown $1"
    providers=$(apt-cache --all-names pkgnames "$1" | grep -Fqx -- "$1" &&
        LC_ALL=C.UTF-8 apt-cache showpkg "$1" | sed '1,/^Reverse Provides:/d; s/ .*//' | sort -u)
    [ -z "$providers" ] || echo virtual "$1" $providers
    return 0
}
"""
# Only a version or a release that was asked for may be older than the installed one.
_OLDER = '$(case "$*" in (*[=/]*) echo --allow-downgrades ;; esac)'
_PLAN_INSTALL = f"""{_UNKNOWN}
for name; do unknown "$name" && [ -z "$providers" ] && exit; done
{_STATES}
{_SIMULATE} {_WITH_NOTES} install {_OLDER} -- "$@"
"""
# Only packages that are there: to apt, "vlc+" means install.
_PLAN_REMOVAL = f"""{_UNKNOWN}
for name; do
    shift
    # To apt, the machine's own architecture includes "all"; to dpkg it does not.
    dpkg-query --show -- "$name" >/dev/null 2>&1 || name=${{name%":$(dpkg --print-architecture)"}}
    case $(dpkg-query --show --showformat='${{db:Status-Status}} ' -- "$name" 2>/dev/null) in
        *half-* | *unpacked* | *triggers-* | installed* | *" installed"*) set -- "$@" "$name" ;;
        *) [ -n "$(ls /var/lib/apt/lists/*Packages* 2>/dev/null)" ] && unknown "$name" &&
            [ -n "$providers" ] && {_SIMULATE} {_WITH_NOTES} remove -- "$name" 2>&1 | grep ^Note ;;
    esac
done
[ $# = 0 ] || {_SIMULATE} remove -- "$@"
"""
# Lists from the last hour get the first try. With others, nothing that was not checked may go.
_INSTALL = f"""
{_REPAIR}
[ -n "$(find {_REFRESHED} -mmin -60 2>/dev/null)" ] &&
    {_APT} install {_OLDER} --no-remove -- "$@" && exit
apt-get -q update && touch {_REFRESHED}
{_APT} install {_OLDER} --no-remove -- "$@"
"""
OLD_KERNELS = (
    "apt-get -s -q autoremove | "
    r"sed -En 's/^Remv (linux-(image|headers|modules|kbuild)-[0-9][^ ]*) .*/\1/p'"
)
"""A script that lists unused kernels. apt keeps the running one and the newest."""
# A new kernel is a new package, which a plain upgrade holds back. Debian asks for a reboot only
# after a kernel or dbus, but microcode and replaced libraries that are still in use need one too.
_UPGRADE = f"""
{_REPAIR}
{_APT} --with-new-pkgs upgrade || exit
if grep -Eq '^Setting up (linux-image-[0-9]|[a-z0-9]+-microcode)' {_LOG} ||
    grep -Eqs '/usr/lib/.*[.]so[.0-9]* [(]deleted[)]$' /proc/[0-9]*/maps
then touch {_REBOOT_REQUIRED}; fi
old=$({OLD_KERNELS})
[ -z "$old" ] || {_APT} purge -- $old >/dev/null
"""
_KEPT_BACK = f"""
held=$(apt-mark showhold)
for name in $(LC_ALL=C.UTF-8 apt list --upgradable 2>/dev/null | sed -n 's,/.*upgradable.*,,p'); do
    if echo "$held" | grep -Fqx -- "$name"; then echo "held $name"; continue; fi
    [ $((asked += 1)) -gt 10 ] ||
        gone=$({_SIMULATE} install -- "$name" 2>&1 | sed -n 's/^Remv \\([^ ]*\\).*/\\1/p')
    if [ -n "$gone" ]; then echo removes "$name" $gone; else echo "other $name"; fi
    gone=
done
"""
KEPT_BACK = ("sh", "-c", _KEPT_BACK)
"""Lists the updates that are still pending, each with its reason."""
# A transient unit outlives the connection, so that no package is left half installed. A retry
# waits for the unit of the attempt before it.
_IN_A_UNIT = f"""
show() {{ tail "$@" {_LOG} 2>/dev/null | sed -u 's/^/{progress.PREFIX}/' >&2; }}
systemctl --quiet is-active {_UNIT} && show -n 5
while systemctl --quiet is-active {_UNIT}; do sleep 1; done
: >{_LOG}
systemd-run --quiet --wait --collect --unit={_UNIT} \
    --setenv=DEBIAN_FRONTEND=noninteractive --setenv=LC_ALL=C.UTF-8 \
    --property=StandardOutput=truncate:{_LOG} --property=StandardError=inherit sh -c "$@" &
unit=$!
show -n +1 -f -s 0.1 --pid=$unit &
wait $unit
code=$?
wait
grep ' newly installed' {_LOG} | head -n 1; shift 2
[ "$code" = 0 ] || tail --bytes=200000 {_LOG}
{_STATES}
exit "$code"
"""


@dataclass(frozen=True)
class State:
    """A package as dpkg has it; see "Package states" in dpkg(1)."""

    status: str = "not-installed"
    version: str = ""
    is_held: bool = False
    needs_reinstallation: bool = False

    @property
    def works(self) -> bool:
        """Whether it is configured. With pending triggers it is; while it awaits some, not yet."""
        return self.status in {"installed", "triggers-pending"} and not self.needs_reinstallation

    @property
    def is_present(self) -> bool:
        """Whether any of its files are there, other than its configuration."""
        return self.status not in {"not-installed", "config-files"}


@dataclass(frozen=True)
class Report:
    """What one of this module's commands printed. A simulation has `installs` and `removes`."""

    states: Mapping[str, State] = field(default_factory=dict)
    installs: tuple[str, ...] = ()
    removes: tuple[str, ...] = ()
    changes: int = 0
    unknown: tuple[str, ...] = ()
    virtual: Mapping[str, str] = field(default_factory=dict)
    """The unknown names that other packages provide, each with a list of those."""
    selected: Mapping[str, str] = field(default_factory=dict)
    """The virtual packages with only one provider, which apt takes instead."""
    error: str = ""

    def resolved(self, package: str) -> str:
        """The package or its only provider, with the same architecture, version or release."""
        return re.sub("^[^:=/]+", lambda name: self.selected.get(name[0], name[0]), package)

    def state(self, package: str) -> State:
        for_any = self.states.get(f"{package.partition(':')[0]}:all", State())
        return self.states.get(package, for_any)


def package_named(name: str) -> str:
    """Map a program's common name to its Debian package name."""
    bare = without_version(name)
    return _ALIASES.get(bare.lower(), bare.lower()) + name.removeprefix(bare)


def without_version(wanted: str) -> str:
    return re.split("[=/]", wanted)[0]


def refresh() -> list[str]:
    """Build a command that fetches the package lists; it fails if any stays old."""
    return _in_a_unit(f"{_REPAIR}; {_REFRESH}")


def upgrade() -> list[str]:
    return _in_a_unit(_UPGRADE)


def install(*packages: str, may_remove: bool = False) -> list[str]:
    """With `may_remove`, the lists stay as they were for the simulation."""
    script = f'{_REPAIR}; {_APT} install {_OLDER} -- "$@"' if may_remove else _INSTALL
    return _in_a_unit(script, *packages)


def remove(*packages: str) -> list[str]:
    return _in_a_unit(f'{_REPAIR}; {_APT} remove -- "$@"', *packages)


def purge(*packages: str) -> list[str]:
    return _in_a_unit(f'{_REPAIR}; {_APT} purge -- "$@"', *packages)


def states(*packages: str) -> list[str]:
    return ["sh", "-c", _STATES, "sh", *packages]


def planned_upgrade() -> list[str]:
    return ["sh", "-c", f"{_SIMULATE} --with-new-pkgs upgrade"]


def planned_install(*packages: str) -> list[str]:
    return ["sh", "-c", _PLAN_INSTALL, "sh", *packages]


def planned_removal(*packages: str) -> list[str]:
    return ["sh", "-c", _PLAN_REMOVAL, "sh", *packages]


def states_in(output: str) -> dict[str, State]:
    """The packages' states, also as NAME:ARCHITECTURE. NAME is the architecture that is there."""
    found: dict[str, State] = {}
    for name, architecture, want, flag, status, version in _STATE.findall(output):
        state = State(status, sanitize(version, 80), want == "hold", flag == "reinstreq")
        found[name + architecture] = state
        if name not in found or (not found[name].works and state.is_present):
            found[name] = state
    return found


def report_in(output: str) -> Report:
    def after(word: str) -> tuple[str, ...]:
        names = re.findall(rf"^{word} ([a-z0-9][a-z0-9.+:-]*)(?: |$)", output, re.MULTILINE)
        return tuple(dict.fromkeys(names))

    virtual = re.findall(r"^virtual (\S+) (.+)", output, re.MULTILINE)
    counts = _COUNTS.search(output)
    return Report(
        states=states_in(output),
        installs=after("Inst"),
        removes=after("Remv"),
        changes=int(counts[1]) + int(counts[2]) if counts else 0,
        unknown=after("unknown"),
        virtual={name: sanitize(", ".join(rest.split()), 300) for name, rest in virtual},
        selected={name: real.partition(":")[0] for real, _, name in _SELECTED.findall(output)},
        error=error_in(output).detail if _ERRORS.search(output) else "",
    )


def kept_back_in(output: str) -> dict[str, list[str]]:
    """The updates that `KEPT_BACK` printed, by reason: "held", "removes" or "other"."""
    found: dict[str, list[str]] = {}
    for reason, name, rest in re.findall(r"^(held|removes|other) (\S+)(.*)", output, re.MULTILINE):
        gone = f" ({', '.join(rest.split())})" if rest.strip() else ""
        found.setdefault(reason, []).append(sanitize(name + gone, 200))
    return found


def has_working_source(output: str) -> bool:
    """Whether a failed `refresh` has still fetched or confirmed the lists of some source."""
    sources = _SOURCE.findall(output)
    failed = {source for word, source in sources if word == "Err"}
    return "No space left" not in output and any(source not in failed for _, source in sources)


def error_in(output: str) -> ConfigurationFailed:
    """The error for a failed apt command. Its class decides whether the step is retried."""
    output = _STATE.sub("", output)
    errors = [each for each in _ERRORS.findall(output) if not each.startswith("Some index files")]
    if not errors or errors[-1].startswith("Sub-process"):
        reason = verdict = cause_in(output).rstrip(".") or "no output"
    else:
        lines = [f"{each.rstrip('.')}." for each in (*_UNMET.findall(output)[-1:], *errors[-3:])]
        reason, verdict = cause_in("\n".join(lines)).rstrip("."), " ".join(errors[-2:])
    if _LOCKED.search(verdict):
        return PackagesLocked(f"{reason}.", remedy="Retry when the other apt has finished.")
    if "to fetch" in verdict:
        return MirrorUnreachable(f"{reason}.", remedy="Check its network and apt's sources.")
    remedies = (remedy for words, remedy in _REMEDIES.items() if words in output)
    return ConfigurationFailed(f"{reason}.", remedy=next(remedies, "Fix that, then try again."))


def _in_a_unit(script: str, *arguments: str) -> list[str]:
    # systemd expands variables in a command line, unless the dollar sign is doubled.
    return ["sh", "-c", _IN_A_UNIT, "sh", script.replace("$", "$$"), "sh", *arguments]
