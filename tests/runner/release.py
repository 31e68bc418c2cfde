"""`./muster test release`: what a release still needs.

That is a pass of each entry under `release` in tests/entries.yaml since the pins last changed,
and then `.ci/run` on the very commit.
"""

import subprocess
from dataclasses import dataclass
from pathlib import Path

from tests.runner import checkout, entries, long_run, selection
from tests.runner.selection import Standing

CI = ".ci/run"
_CI_PASSED = "release-ci-passed"


@dataclass(frozen=True)
class Missing:
    """What a release still lacks. `undeclared` lists names under `release` that match no entry."""

    entries: tuple[Standing, ...]
    undeclared: tuple[str, ...]
    is_uncommitted: bool
    needs_ci: bool

    @property
    def reasons(self) -> list[str]:
        """What holds the release up; none if it may go out."""
        return [
            *(f"a pass of {each.entry.name}" for each in self.entries),
            *(f"the entry {name}, which {entries.FILE} lacks" for name in self.undeclared),
            *(["a commit of all changes, also of new passes"] if self.is_uncommitted else ()),
            *([f"{CI} on the final commit"] if self.needs_ci else ()),
        ]

    @property
    def is_only_ci(self) -> bool:
        return self.needs_ci and len(self.reasons) == 1


def missing(root: Path, reports: Path) -> Missing:
    """What the checkout still lacks for a release. Raises InvalidRequest outside a clone."""
    declared, note = entries.read(root), reports / _CI_PASSED
    chosen = [each for each in declared.entries if each.name in declared.release]
    since = checkout.last_change(root, declared.pins)
    return Missing(
        selection.without_pass_since(long_run.standings(root, chosen), since),
        tuple(sorted({*declared.release} - {each.name for each in chosen})),
        is_uncommitted=bool(checkout.changed_since(root, "HEAD")),
        needs_ci=not (note.exists() and note.read_text() == checkout.commit(root)),
    )


def run_ci(root: Path, reports: Path) -> None:
    """Run CI and record a pass, unless the checkout has changed meanwhile."""
    commit = checkout.commit(root)
    has_passed = subprocess.call([root / CI]) == 0
    if has_passed and not checkout.changed_since(root, commit):
        reports.mkdir(parents=True, exist_ok=True)
        (reports / _CI_PASSED).write_text(commit)
