"""Back up one instant of a folder.

restic passes over the folder while its jobs run. If nothing changed meanwhile, that is an instant.
Otherwise it passes again with the jobs frozen, and reads only the files that have changed.
Among very many files, the pause only copies those that are changing; see `copies`.
If it takes too long, the earlier pass is kept, with the tag `inconsistent`.

A folder that is as it was in the last pause needs no other: its snapshot repeats that content.
"""

import json
import math
import os
import shutil
import time
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from pathlib import Path

from . import copies, mounts, processes
from .files import Scan, Tree
from .freezer import frozen
from .link import Failed, Message
from .restic import Restic, literal

# Up to this many changed bytes are read in the pause, without a pass before it.
_FEW_BYTES = 64 * 2**20
_BUSY_SECONDS = 10.0
_LONG_PASS_SECONDS = 60.0
_MOST_PASSES = 3
_MOST_COPIES = 2
_SILENCE_SECONDS = 20.0
_INCOMPLETE = 3
# A pass is faster while the jobs are frozen, so a prediction may be this much too long.
_PREDICTION_ERROR = 2


def tree_of(request: Message, cache: Path) -> Tree:
    """What a backup has of the request's `folder`. The folders in `left_out` are stored empty."""
    root = os.path.realpath(request["folder"])
    replaced = (f"{each}/{mounts.WORK}" for each in (root, *mounts.inside(Path(root))))
    return Tree(root, {*replaced, str(cache)}, {f"{root}/{each}" for each in request["left_out"]})


def look(request: Message) -> Message:
    """The folder's present fingerprint. Writes nothing."""
    tree = tree_of(request, Path(request["cache"]))
    return {"fingerprint": tree.scan(processes.mapped_files(), (), only_looks=True).fingerprint()}


class Backup:
    """`request` is as for `tree_of`, and its `pause` has the fields of
    `tasks.backups.volumes.transfer.Pause`.

    The last backup had the folders in `newly_left_out`. With `must_be_consistent`, a failed pause
    stores nothing.
    """

    def __init__(self, restic: Restic, request: Message, state: Path) -> None:
        self._tree = tree = tree_of(request, state.parent)
        newly = (f"{tree.root}/{each}" for each in request["newly_left_out"])
        trees = (Tree(x, {*tree.hollow} - {x}) for x in newly if os.path.realpath(x) == x)
        self._newly_left_out = sum(each.scan((), ()).size for each in trees)
        self._has_pause_failed = request["has_pause_failed"]
        self._must_be_consistent = request["must_be_consistent"]
        self._restic, self._relay, self._link = restic, restic.relay, restic.relay.link
        self._pause, self._record = request["pause"], state / "last.json"
        self._parent, self._saved = "", set[int]()
        self._fingerprint: int | None = None
        self._pause_seconds = 0.0
        self._shown: object = None
        with suppress(OSError, ValueError):
            parent, saved = json.loads(self._record.read_text())
            if parent in self._relay.listing("snapshots"):
                self._parent, self._saved = parent, set(saved)
            else:  # it is in the other repository; without a parent, restic would read all files
                self._parent = self._link.ask("parent")[0]["snapshot"]
            # If this backup fails, the next one must not begin with the pause again.
            self._record.write_text(json.dumps([parent, []]))

    def run(self) -> Message:
        """Return the pause's length, and a path that changed in the last pass or a fingerprint."""
        result = self._passes()
        self._relay.commit()
        self._record.write_text(json.dumps([self._parent, list(self._saved)]))
        return result | {"fingerprint": self._fingerprint}

    def _passes(self) -> Message:
        scan = self._scan()
        if self._saved and (fingerprint := scan.fingerprint()) in self._saved:
            # Otherwise restic would read the mapped files, which may be written at any moment.
            options = [*self._options(scan), "--ignore-ctime"]
            changed, _ = self._pass(scan, options, self._show_progress, fingerprint)
            if not changed:
                return {}
            scan = self._scan()
        is_busy = time.time() - scan.last_change < _BUSY_SECONDS
        is_nearly_saved = self._parent and scan.unsaved_bytes <= _FEW_BYTES
        failure, predicted = None, 0.0
        if is_busy and is_nearly_saved and not self._has_pause_failed and self._cgroups(scan):
            result = self._try_pause(scan)
            if not (failure := result.get("pause_failure")):
                return result
            scan = self._scan()
        for _ in range(_MOST_PASSES):
            began, unsaved = time.monotonic(), scan.unsaved_bytes
            self._relay.sending_seconds = 0.0
            changed, is_mapped = self._pass(scan, self._options(scan), self._show_progress)
            if not (changed or is_mapped):
                return {}
            seconds, scan = time.monotonic() - began, self._scan()
            self._link.ask("inspect", **self._survey(scan))  # it may have been emptied
            if not self._cgroups(scan):
                return {"changed": changed}
            share = min(1, scan.unsaved_bytes / max(1, unsaved))
            predicted = (seconds - self._relay.sending_seconds) * share
            is_catching_up = _FEW_BYTES < scan.unsaved_bytes < unsaved / 2
            if not is_catching_up or seconds < _LONG_PASS_SECONDS:
                break
        return self._keep_inconsistent(failure) if failure else self._finish(scan, predicted)

    def _finish(self, scan: Scan, predicted: float) -> Message:
        """Pause, unless the last backup's pause failed and this one would clearly fail too."""
        limit = self._pause["seconds"]
        if self._has_pause_failed and predicted > limit * _PREDICTION_ERROR:
            failure = f"its jobs were not paused, as they allow only {limit:g} s"
        else:
            result = self._try_pause(scan)
            if not (failure := result.get("pause_failure")):
                return result
        if predicted > limit:
            size = f"{scan.unsaved_bytes / 1e6:.0f} MB"
            failure += f"; {size} of changing files need a pause of about {math.ceil(predicted)} s"
        return self._keep_inconsistent(failure)

    def _keep_inconsistent(self, cause: str) -> Message:
        code, errors = self._restic.run(["tag", "--add=inconsistent", self._parent])
        if code or self._relay.snapshot == self._parent:  # restic only warns if it cannot tag
            raise Failed(" ".join([f"{cause}.", *errors[-3:]]))
        self._parent = self._relay.snapshot
        return {"pause_failure": cause}

    def _try_pause(self, scan: Scan) -> Message:
        """If the result has a `pause_failure`, nothing of this pass remains."""
        before = self._parent, self._saved, self._relay.snapshot
        try:
            result = self._with_copies(scan) or self._paused_pass(scan)
        except Failed as error:
            if error.kind != "pause":
                raise
            self._relay.discard_held()
            if self._must_be_consistent:
                raise
            self._parent, self._saved, self._relay.snapshot = before
            result = {"pause_failure": str(error)}
        self._link.ask("pause", is_over=True)
        return result

    def _with_copies(self, scan: Scan) -> Message | None:
        """Back up with a short pause that only copies the changing files.

        Returns None, and discards these passes, if other entries change too.
        """
        tried, snapshot = set[str](), self._relay.snapshot
        for attempt in range(_MOST_COPIES):
            scan = self._scan() if attempt else scan
            if (paths := copies.choose(self._tree, scan, self._relay.spool)) <= tried:
                break
            if self._pass_over_copies(scan, paths):
                return {"pause_seconds": self._pause_seconds}
            self._relay.discard_held()
            self._relay.snapshot, tried = snapshot, tried | paths
        return None

    def _pass_over_copies(self, scan: Scan, paths: Collection[str]) -> bool:
        """Run restic with the copies mounted; return whether the snapshot is consistent."""
        others, folder = self._tree.without(paths), self._relay.spool / "copies"
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        before, options = others.scan(processes.mapped_files(), ()), self._options(scan)
        is_whole, fingerprint = self._copy(scan, paths, folder, before)
        if not is_whole:
            return False
        self._relay.is_holding = True
        wrapper = copies.mounting(self._tree.root, paths, folder)
        code, _ = self._run_restic(options, self._show_progress, wrapper)
        if others.mark_changes(before, before.mapped) or code:
            return False
        # The copies have other inodes, so restic will read their originals next time.
        self._parent, self._saved = self._relay.snapshot, set(before.versions.values())
        self._fingerprint = fingerprint
        return True

    def _copy(
        self, scan: Scan, paths: Collection[str], folder: Path, others: Scan
    ) -> tuple[bool, int | None]:
        """Pause the jobs, and copy the paths.

        Returns whether the copies include all that may be changing, and the fingerprint.
        """
        part, limit = self._tree.only(paths), self._pause["seconds"]
        cgroups, rest = self._cgroups(scan), sum(others.versions.values())
        self._link.ask("pause", is_over=False)
        began = time.monotonic()
        with frozen(cgroups, limit):
            still = part.scan(mapped := processes.mapped_files(), ())
            fingerprint = still.fingerprint(rest)
            is_copied = copies.make(self._tree.root, paths, folder, limit)
            has_changed = part.mark_changes(still, still.mapped)
        self._pause_seconds += time.monotonic() - began
        if self._pause_seconds > limit:
            raise Failed(f"its jobs were resumed after {limit:g} s, before the end", "pause")
        self._link.ask("pause", is_over=True)
        is_other_mapped = others.mapped or any(each in others.versions for each in mapped)
        return is_copied and not (has_changed or is_other_mapped), fingerprint

    def _paused_pass(self, scan: Scan) -> Message:
        options, limit = self._options(scan), self._pause["seconds"]

        def watch(_: Message) -> None:
            if time.monotonic() - began > limit:
                raise Failed(f"its jobs were resumed after {limit:g} s, before the end", "pause")
            if self._link.silence > _SILENCE_SECONDS:
                raise Failed("its jobs were resumed, because the repository did not answer")

        self._link.ask("pause", is_over=False)
        self._relay.is_holding = True
        cgroups, began = self._cgroups(scan), time.monotonic()
        with frozen(cgroups, limit):
            still = self._scan()
            changed, _ = self._pass(still, options, watch, still.fingerprint())
            watch({})
        return {"changed": changed, "pause_seconds": self._pause_seconds + time.monotonic() - began}

    def _pass(
        self,
        scan: Scan,
        options: Collection[str],
        watch: Callable[[Message], None],
        fingerprint: int | None = None,
    ) -> tuple[str | None, bool]:
        """Run restic; return a path that changed meanwhile, and whether any file was mapped."""
        mapped = scan.mapped.keys() | (scan.versions.keys() & processes.mapped_files())
        before = fingerprint or scan.fingerprint()
        code, errors = self._run_restic(options, watch)
        changed = self._tree.mark_changes(scan, mapped)
        if code == _INCOMPLETE and changed:
            harmless = ("no such file", "at least one source file")
            errors = [each for each in errors if not any(h in each.lower() for h in harmless)]
            code = code if errors else 0
        if code:
            raise Failed(" ".join(errors[-3:]) or f"restic exited with {code}")
        self._parent, self._saved = self._relay.snapshot, set(scan.versions.values())
        self._fingerprint = None if changed else before
        if fingerprint and not changed:
            self._saved.add(fingerprint)
        return changed, bool(mapped)

    def _run_restic(
        self,
        options: Collection[str],
        watch: Callable[[Message], None],
        wrapper: Sequence[str] = (),
    ) -> tuple[int, list[str]]:
        parent = f"--parent={self._parent}" if self._parent else "--force"
        excluded = [f"--exclude={literal(each)}" for each in self._tree.excluded]
        excluded += [f"--exclude={literal(each)}/*" for each in self._tree.hollow]
        arguments = ["backup", "--json", parent, *excluded, *options, self._tree.root]
        return self._restic.run(arguments, watch, wrapper)

    def _scan(self) -> Scan:
        return self._tree.scan(processes.mapped_files(), self._saved)

    def _options(self, scan: Scan) -> list[str]:
        """Muster ends the session here if the folder looks wrong."""
        self._link.ask("inspect", **self._survey(scan))
        return self._link.ask("options")[0]["options"]

    def _survey(self, scan: Scan) -> Message:
        around = mounts.around(Path(self._tree.root))
        survey = {"size": scan.size, "files": scan.files, "mounts": around}
        return survey | {"newly_left_out": self._newly_left_out}

    def _cgroups(self, scan: Scan) -> set[Path]:
        if not (pause := self._pause):
            return set()
        return processes.cgroups_to_pause(scan.versions, pause["allocations"], pause["spared"])

    def _show_progress(self, status: Message) -> None:
        """Only on a change, because Muster gives up on a backup that sends nothing."""
        done = (status.get("bytes_done"), status.get("files_done"))
        if status and done != self._shown:
            self._shown = done
            self._link.ask("progress", text=f"{status['percent_done']:.0%}")
