"""Report a version change at the first `up` after an update."""

import re
from pathlib import Path

from standalone.base.product import IS_INSTALLED, PRODUCT, version

_COMMIT = re.compile(r"\+(?:\d+\.)?g([0-9a-f]+)$")


class LastVersion:
    """The Muster version that last ran here; old versions left only a registry to detect."""

    def __init__(self, home: Path) -> None:
        self._note = home / "version"
        was_used = (home / "registry.db").exists()
        try:
            self._before = self._note.read_text(encoding="utf-8").strip()
        except OSError:
            self._before = "an older version" if was_used else ""

    def lines(self, saved: Path | None) -> list[str]:
        """The update notice; `saved` is the registry's backup from before a migration."""
        return update_lines(self._before, version(), saved, is_clone=not IS_INSTALLED)

    def note(self) -> None:
        """Record the current version in the Muster home."""
        if self._before != version():
            self._note.write_text(f"{version()}\n", encoding="utf-8")


def update_lines(before: str, now: str, saved: Path | None, *, is_clone: bool) -> list[str]:
    """Format the update notice; empty on a first run or if nothing changed. Pure."""
    lines = []
    if before and before != now:
        lines.append(f"Updated from {before} to {now}.")
        commits = [found[1] for found in map(_COMMIT.search, (before, now)) if found]
        if is_clone and len(commits) == 2:  # noqa: PLR2004 - both are known
            lines[0] += f" What changed: git log --oneline {'..'.join(commits)}"
        if before.partition("+")[0] != now.partition("+")[0]:
            lines.append(f"What is new, and what you must do: {PRODUCT / 'CHANGELOG.md'}")
    if saved:
        lines.append(f"The registry was migrated. Its copy from before: {saved}")
    return lines
