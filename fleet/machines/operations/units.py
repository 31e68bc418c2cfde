"""Build systemctl commands and parse their output; see systemd(1), "Unit states". Pure."""

import re
from dataclasses import dataclass

from standalone.base.remote_text import sanitize

SERVICE = r"^[A-Za-z0-9_][A-Za-z0-9:_.@\\-]{0,254}(?![\s\S])"
"""The name of one systemd unit; never an option or a glob."""
RULE = "Name one unit, with letters, digits and : _ . @ \\ -, without patterns."
FAILED_UNIT = re.compile(r"\bJob for (\S+) failed")
"""Finds the unit in systemctl's error, which gives no cause."""
POWER_UNITS = re.compile(
    r"systemd-(poweroff|reboot|soft-reboot|halt|kexec|exit|suspend|hibernate|hybrid-sleep)"
)

_WATCH_SECONDS, _WATCH_AFTER_FAILURE, _LONGEST_WATCH = 10, 30, 120

# A stop or restart spreads to the units that require this one, or are bound to it or part of it.
_NEEDED_BY = "RequiredBy,RequisiteOf,BoundBy,ConsistsOf"
_SHOW = f"""
set -f
shown=$(systemctl show -p Id,LoadState,ActiveState,SubState,Result,{_NEEDED_BY} \
    -p ExecMainStartTimestampMonotonic,ExecMainExitTimestampMonotonic \
    -p InvocationID,Conflicts,TriggeredBy,SuccessAction,RefuseManualStart,RefuseManualStop \
    -- "$1") || exit
for word in $shown; do case $word in Id=*) id=${{word#Id=}} ;; esac; done
printf '%s\\n' "$shown" "Enabled=$(systemctl is-enabled -- "$id" 2>/dev/null)"
"""
_DEPENDENTS = f"""
all=$1; found=$(printf %s "$shown" | sed -En 's/^({_NEEDED_BY.replace(",", "|")})=//p')
while new=; do
    for unit in $found; do case " $all $new " in *" $unit "*) ;; *) new="$new $unit" ;; esac; done
    [ -n "$new" ] || break
    all="$all $new"; found=$(systemctl show --value -p {_NEEDED_BY} -- $new)
done
echo "Dependents=$all"
"""
# A program that fails at once has still "started", unless its unit waits for a notification.
# systemd forgets a unit that has ended, so only the journal knows whether a condition skipped it.
_WATCHED = f"""
systemctl "$2" -- "$1" || echo "Error=$?"
first=$(systemctl show --value -p InvocationID -- "$1")
echo "First=$first"
sleep 2
waited=2
while [ $((waited += 1)) -le "$3" ] && now=$(systemctl show -p SubState,InvocationID -- "$1"); do
    case $now in *SubState=running* | *SubState=reload*) ;; *) break ;; esac
    case $now in *"InvocationID=$first"*) sleep 1 ;; *) break ;; esac
done
{_SHOW}
journalctl -q -o cat -n 1 -u "$1" |
    grep -Eq "unmet condition|ondition check|'exec-condition'" && echo Skipped=yes
true
"""
_FAILING = r"""
own=$(dpkg --listfiles "$@" 2>/dev/null | sed -n 's|.*/systemd/system/\([^/]*\.service\)$|\1|p')
[ -n "$own" ] || exit 0
sleep 2
systemctl list-units --plain --no-legend --full --state=failed,auto-restart | cut -d ' ' -f 1 |
    grep -Fx -e "$own"
"""


@dataclass(frozen=True)
class Unit:
    """A unit's properties, by their names in `systemctl show`."""

    properties: dict[str, str]

    def __getitem__(self, name: str) -> str:
        return self.properties.get(name, "")

    def names(self, *properties: str) -> tuple[str, ...]:
        return tuple(dict.fromkeys(name for each in properties for name in self[each].split()))

    @property
    def runs(self) -> bool:
        return self["ActiveState"] in {"active", "reloading", "refreshing"}

    @property
    def is_stopped(self) -> bool:
        return self["ActiveState"] in {"inactive", "failed"}

    @property
    def starts_at_boot(self) -> bool:
        return self["Enabled"] in {"enabled", "enabled-runtime"}

    @property
    def has_failed(self) -> bool:
        return self["ActiveState"] == "failed" or self["SubState"].startswith("auto-restart")

    def watch_seconds(self, *, is_troubled: bool) -> int:
        """How long it must stay up after a start: longer than it lasted before, within reason."""
        if not is_troubled:
            return _WATCH_SECONDS
        began, ended = (int(self[f"ExecMain{x}TimestampMonotonic"] or 0) for x in ("Start", "Exit"))
        lasted = (ended - began) // 1_000_000
        if lasted >= _LONGEST_WATCH:
            return _WATCH_AFTER_FAILURE
        return min(max(2 * lasted, _WATCH_AFTER_FAILURE), _LONGEST_WATCH)

    def cannot_be(self, *, enabled: bool) -> str:
        """Why it cannot be enabled or disabled; see `is-enabled` in systemctl(1)."""
        state = self["Enabled"].removesuffix("-runtime")
        if state == "masked":
            return state if enabled else ""
        if state in {"enabled", "disabled", "linked", "indirect", "generated"}:
            return ""
        return state or "invalid"

    @property
    def after_start(self) -> str:
        """How a start ended: "runs", "finished", "condition", "crashes" or "failed"."""
        is_another = self["First"] not in {"", self["InvocationID"]} and not self.is_stopped
        if is_another or self["SubState"].startswith("auto-restart"):
            return "crashes"
        if self.runs:
            return "runs"
        if self["ActiveState"] != "inactive" or self["Result"] != "success" or self["Error"]:
            return "failed"
        return "condition" if self["Skipped"] else "finished"


def full_name(service: str) -> str:
    """Never a target: starting reboot.target would bypass the drain and the guard."""
    kinds = (".service", ".socket", ".timer", ".path", ".mount", ".automount", ".swap")
    return service if service.endswith(kinds) else f"{service}.service"


def show(unit: str) -> list[str]:
    return ["sh", "-c", _SHOW + _DEPENDENTS, "sh", unit]


def changed(verb: str, unit: str) -> list[str]:
    """Stop, enable or disable a unit, and show it."""
    return ["sh", "-c", f'systemctl "$2" -- "$1" >&2 || exit{_SHOW}', "sh", unit, verb]


def watched(verb: str, unit: str, seconds: int) -> list[str]:
    """Start or restart a unit, and show it once its process has ended or has run for `seconds`."""
    return ["sh", "-c", _WATCHED, "sh", unit, verb, str(seconds)]


def failing(*packages: str) -> list[str]:
    """List the services of these packages that have failed or keep restarting, a moment later."""
    return ["sh", "-c", _FAILING, "sh", *packages]


def last_log_lines(unit: str) -> list[str]:
    return ["journalctl", "--quiet", "--no-pager", "--output=cat", "--lines=15", f"--unit={unit}"]


def unit_in(output: str) -> Unit:
    pairs = (line.partition("=") for line in output.splitlines())
    return Unit({name: sanitize(value, 10_000) for name, _, value in pairs})
