"""Free disk space on machines."""

from dataclasses import dataclass
from typing import Annotated

from catalogue.operation import Change, Risk, Steps, operation
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.base.sizes import size_text
from fleet.machines.operations import apt
from standalone.base.errors import ConfigurationFailed

Days = Annotated[int, Arg("Keep the journal of this many days.", most=3650)]

_SECONDS = 300.0
# journalctl --vacuum-time judges a file by its first entry, so it would delete newer ones too.
_OLD_JOURNALS = "find /var/log/journal -xdev -type f -name '*@*.journal*' ! -newermt \"-$1 days\""
# apt would rebuild its two index files at once, so deleting them frees nothing.
_EMPTY_CACHE = ["apt-get", "clean", "-oDir::Cache::pkgcache=", "-oDir::Cache::srcpkgcache="]
_LOOK = rf"""
sum() {{ awk -v part="$1" '{{ blocks += $1 }} END {{ printf "%s %.0f\n", part, blocks * 512 }}'; }}
eval "$(apt-config shell cache Dir::Cache::archives/d)"
find "$cache" "$cache/partial" -maxdepth 1 -type f ! -name lock -printf '%b\n' | sum cache
{_OLD_JOURNALS} -printf '%b\n' | sum journal
newest=$(dpkg-query --show --showformat '${{db:Status-Abbrev}}${{Package}}\n' 'linux-image-[0-9]*' |
    sed -n 's/-unsigned$//; s/^.i linux-image-//p' | sort --version-sort | tail -n 1)
for name in $({apt.OLD_KERNELS}); do
    case ${{name%-unsigned}} in *-"$(uname -r)" | *-"$newest") continue; esac
    version=${{name#linux-image-}}
    {{ dpkg --listfiles "$name"; echo "/boot/initrd.img-${{version%-unsigned}}"; }} | tr '\n' '\0' |
        find -files0-from - -maxdepth 0 -type f -printf '%b\n' | sum "kernel:$name"
done
"""


@dataclass(frozen=True)
class Waste:
    """The bytes on disk of what can be deleted. `kernels` has them by package."""

    cache: int
    journal: int
    kernels: dict[str, int]

    @property
    def total(self) -> int:
        return self.cache + self.journal + sum(self.kernels.values())

    @property
    def is_empty(self) -> bool:
        return not (self.total or self.kernels)


@operation("machine clean", tool="free_disk_space", risk=Risk.DESTRUCTIVE)
def clean_machines(shell: Shell, journal_days: Days = 7) -> Steps:
    """Free disk space: delete apt's cache, old kernels and old journal files."""
    before = _waste(shell, journal_days)
    plan = Text(
        "clean-plan",
        total=size_text(before.total),
        cache=size_text(before.cache),
        journal=size_text(before.journal),
        kernels=size_text(sum(before.kernels.values())),
        names=", ".join(before.kernels) or "none",
    )
    actor = yield Change(Text("clean-plan-nothing") if before.is_empty else plan)
    if before.is_empty:
        return actor.result("nothing-to-clean")

    def run_apt(command: list[str]) -> None:
        if (done := shell.run(command, seconds=shell.settings.run_timeout)).exit_code:
            raise apt.error_in(f"{done.stdout}\n{done.stderr}")

    # Kernels come last: dpkg needs some room itself.
    if before.journal:
        delete = ["sh", "-c", f"{_OLD_JOURNALS} -delete", "sh", str(journal_days)]
        actor.step("delete old journal files", lambda: shell.output(delete))
    if before.cache:
        actor.step("empty apt's cache", lambda: run_apt(_EMPTY_CACHE), retry=True)
    if before.kernels:
        actor.step("purge old kernels", lambda: run_apt(apt.purge(*before.kernels)), retry=True)
    after = _waste(shell, journal_days)
    if left := before.kernels.keys() & after.kernels.keys():
        raise ConfigurationFailed(f"{', '.join(sorted(left))} is still installed afterwards.")
    freed = max(before.total - after.total, 0)
    return actor.result("cleaned", detail=size_text(freed), count=freed)


def _waste(shell: Shell, days: int) -> Waste:
    output = shell.output(["sh", "-c", _LOOK, "sh", str(days)], seconds=_SECONDS)
    sizes = {part: int(size) for part, size in map(str.split, output.splitlines())}
    cache, journal = sizes.pop("cache"), sizes.pop("journal")
    return Waste(cache, journal, {part.removeprefix("kernel:"): n for part, n in sizes.items()})
