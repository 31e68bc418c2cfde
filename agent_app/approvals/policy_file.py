"""Reloads the policy file when it changes. An invalid file never grants more permissions."""

import logging
from collections.abc import Callable, Collection
from pathlib import Path

from agent_app.approvals.policy import Policy, stricter
from agent_app.approvals.policy_parser import ParsedPolicy, PolicyBroken, read, unmatched_rules
from fleet.base.loose_names import as_saved
from standalone.base.errors import SetupFailed

log = logging.getLogger(__name__)

_Mark = tuple[int, int, int] | None
"""A file's identity, modification time and size; None if `stat` fails."""


class PolicyFile:
    """The policy of a file, or an empty policy without a file. Used on one event loop.

    The constructor raises SetupFailed if the file is invalid. If the file becomes invalid later,
    the old rules stay in force together with the new deny and ask rules, and nothing runs without
    approval. `problem` holds the error; `tell` logs the failure and the recovery. Without a
    `path`, a file that appears at `expected` becomes the policy.
    """

    def __init__(
        self, path: Path | None, tell: Callable[[str, str], object], expected: Path | None = None
    ) -> None:
        self._path = path
        self._expected = expected
        self._tell = tell
        self._mark = self._look()
        self._good = read(path)
        self._policy = self._good.policy
        self._tools: frozenset[str] = frozenset()
        self.problem: str | None = None

    def check(self, tools: Collection[str]) -> None:
        """Raise SetupFailed if a rule refers to an unknown tool."""
        if self._path is not None and (wrong := unmatched_rules(self._good, tools)):
            raise PolicyBroken(self._path, wrong, self._policy)
        self._tools = frozenset(tools)

    def current(self, tools: Collection[str] = ()) -> Policy:
        """The rules in force now; `tools` are the names of the existing tools.

        Every call checks the file for changes (in microseconds) and rereads it only if it changed,
        so a new rule applies immediately.
        """
        self._path = self._path or self._find()
        if self._path is None:
            return self._policy
        mark, names = self._look(), frozenset(tools)
        if mark != self._mark or (names and names != self._tools):
            is_new, self._mark, self._tools = mark != self._mark, mark, names
            self._read(self._path, is_new=is_new)
        return self._policy

    def _find(self) -> Path | None:
        try:
            found, self.problem = self._expected and as_saved(self._expected), None
        except SetupFailed as error:
            found, self.problem = None, error.detail
        return found if found and found.is_file() else None

    def _read(self, path: Path, *, is_new: bool) -> None:
        before = self.problem
        try:
            self._good = self._checked(path)
        except PolicyBroken as error:
            self._policy = stricter(self._good.policy, error.understood)
            self.problem = (
                f"{error.detail} Until it is corrected, the rules of before hold as well, and "
                "every change is asked for."
            )
            if self.problem != before:
                self._tell("error", self.problem)
                log.error("%s", self.problem)
            return
        self._policy, self.problem = self._good.policy, None
        if is_new or before:
            self._tell("info", f"The policy {path} was read again.")

    def _checked(self, path: Path) -> ParsedPolicy:
        """Read and validate the rules. Raises PolicyBroken, even for an empty file: an editor may
        be mid-save.
        """
        found = read(path)
        if found == ParsedPolicy() and self._good != found and not path.read_bytes().strip():
            raise PolicyBroken(path, ["it is empty; write {} for no rules"], Policy())
        if self._tools and (wrong := unmatched_rules(found, self._tools)):
            raise PolicyBroken(path, wrong, found.policy)
        return found

    def _look(self) -> _Mark:
        if self._path is None:
            return None
        try:
            found = self._path.stat()
        except OSError:
            return None
        return found.st_ino, found.st_mtime_ns, found.st_size
