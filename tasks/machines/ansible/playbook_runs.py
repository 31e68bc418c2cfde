"""Run one playbook in a process of its own, and report its events as they happen."""

import hashlib
import json
import os
import queue
import shutil
import stat
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from pathlib import Path
from typing import IO, cast

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.base.processes import marked
from fleet.home.ansible_secrets import forms_of, read_secrets
from fleet.home.configuration import ansible_config, site
from fleet.home.settings import Settings
from fleet.machines.ansible import inventory_files
from standalone.base import locks
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT
from standalone.base.redaction import Redactor
from tasks.machines.ansible.child import Ended, Order
from tasks.machines.ansible.events import End, Event
from tasks.machines.ansible.results import PlaybookResult, result_of

_KEPT_VARIABLES = ("HOME", "USER", "LOGNAME", "TZ")
_POLL_SECONDS = 0.5
_ENDING_SECONDS = 5.0
_STDERR_LENGTH = 2000
_LOCK_SECONDS = 30
# ssh makes sockets below it, whose paths may have 107 bytes at most, with a user's name of 32.
_LONGEST_PARENT = 33


class PlaybookRun(Frozen):
    """The playbook to run, on the hosts in `limit`, at least one.

    `machine_ids` and `flow_run_id` mark the processes, so that they can be found after a crash.
    """

    playbook: Path
    limit: tuple[str, ...]
    tags: tuple[str, ...] = ()
    check: bool = False
    variables: dict[str, object] = Field(default_factory=dict)
    machine_ids: tuple[str, ...] = ()
    flow_run_id: str


def run(
    settings: Settings, request: PlaybookRun, *, on_event: Callable[[Event], None]
) -> PlaybookResult:
    """Run a playbook to its end, or for `settings.run_timeout` seconds.

    Calls `on_event` in this thread for each event, without secrets. All processes of the run are
    ended and its private folder is removed, even if this function raises. Raises SetupFailed if the
    file of secrets, the playbook or the inventory is unusable, or if the private folder is open to
    other users.
    """
    secrets = read_secrets(settings.secrets_file)
    inventories = site.inventories(settings.site)
    inventory_files.check_inventories(inventories)
    if request.playbook.is_file():
        inventory_files.check_file(request.playbook)
    began = time.monotonic()
    events: list[Event] = []
    with _private_dir(settings) as private_dir:
        order = Order(
            private_dir=private_dir,
            project_dir=settings.site if settings.site.is_dir() else PRODUCT,
            playbook=request.playbook,
            inventory=tuple(map(str, inventories)),
            limit=request.limit,
            tags=request.tags,
            check=request.check,
            variables=request.variables,
            secrets=secrets,
        )
        with _child(settings, request, order) as child:
            end = _follow(child, events, began + settings.run_timeout, on_event)
        if end is None:
            end = Ended(end=End.KILLED, status=None, note=_last_words(private_dir))
    note = Redactor(forms_of(secrets))(end.note)
    return result_of(events, end=end.end, duration=time.monotonic() - began, note=note)


def environment(
    settings: Settings, request: PlaybookRun, private_dir: Path, outer: dict[str, str]
) -> dict[str, str]:
    """Build the child process's environment: only what Ansible needs, no secrets. Pure."""
    kept = {name: outer[name] for name in _KEPT_VARIABLES if name in outer}
    path = os.pathsep.join([str(Path(sys.executable).parent), outer.get("PATH", os.defpath)])
    if request.playbook.parent == PRODUCT / "playbooks":
        # A cluster need not have clients, and then their group does not exist.
        kept["ANSIBLE_HOST_PATTERN_MISMATCH"] = "ignore"
    return (
        kept
        | ansible_config.defaults(settings.site)
        | site.ansible_variables(settings.site)
        | {
            "PATH": path,
            "LANG": "C.UTF-8",
            "LC_ALL": "C.UTF-8",
            "MUSTER_HOME": str(settings.home),
            "ANSIBLE_HOME": str(private_dir / "home"),
            "ANSIBLE_LOCAL_TEMP": str(private_dir / "tmp"),
            "ANSIBLE_SSH_CONTROL_PATH_DIR": str(private_dir / "cp"),
            "ANSIBLE_TIMEOUT": str(settings.connect_timeout),
            # A task that hangs on one machine fails there, and the others continue.
            "ANSIBLE_TASK_TIMEOUT": str(max(1, int(settings.run_timeout / 2))),
            "MUSTER_LOCAL_PLAYS": "1",
            "MUSTER_MODULE_CACHE": str(settings.cache_dir / "ansible-modules"),
            # A task's effects are read from its arguments.
            "ANSIBLE_INJECT_INVOCATION": "True",
            "ANSIBLE_NOCOLOR": "1",
            # ansible-runner switches it off unless it is set.
            "ANSIBLE_HOST_KEY_CHECKING": "True",
            marked.HOME_MARK: str(settings.home),
            marked.RUN_MARK: request.flow_run_id,
            marked.PLAYBOOK_MARK: str(private_dir),
            marked.MACHINE_MARK: ",".join(request.machine_ids),
        }
    )


def private_parent(settings: Settings) -> Path:
    """Return the parent of the playbook runs' private folders, in the Muster home if possible.

    The path must be short, and must not contain characters that separate hosts in `--limit`.
    """
    parent = settings.home / "runs"
    if len(os.fsencode(parent)) <= _LONGEST_PARENT and not set(str(parent)) & set(" \t,:"):
        return parent
    digest = hashlib.sha256(str(settings.home).encode()).hexdigest()[:12]
    return Path("/tmp", f"muster-runs-{digest}")  # noqa: S108 - `up` puts TMPDIR into the home


def _check_owner(parent: Path) -> None:
    """Raise SetupFailed if another user could replace the files of a run.

    In the system's temporary folder, another user could guess the folder name and create it first.
    """
    found = parent.lstat()
    if not stat.S_ISDIR(found.st_mode) or found.st_uid != os.geteuid() or found.st_mode & 0o022:
        raise SetupFailed(
            f"{parent} is open to other users of this host.",
            remedy="Remove it, or choose a shorter path for MUSTER_HOME.",
        )


def _changing_folders(settings: Settings) -> AbstractContextManager[int]:
    path = settings.locks_dir / "runs.lock"
    return locks.exclusively(path, what="The folder of playbook runs", timeout=_LOCK_SECONDS)


def _remove(settings: Settings, path: Path) -> None:
    """Remove a run's private folder, and its parent if under the system's temporary folder."""
    with _changing_folders(settings):
        shutil.rmtree(path, ignore_errors=True)
        if not path.is_relative_to(settings.home):
            with suppress(OSError):  # another run's folder is still there
                path.parent.rmdir()


def remove_leftovers(settings: Settings) -> None:
    """Remove the private folders of runs that were killed."""
    parent = private_parent(settings)
    if parent.exists():
        with _changing_folders(settings):
            _remove_unlocked(settings, parent)


def _remove_unlocked(settings: Settings, parent: Path) -> None:
    """Remove the folders that no run holds. The caller holds `runs.lock`."""
    if not parent.is_relative_to(settings.home):
        _check_owner(parent)
    for old in parent.iterdir():
        if not locks.is_held(old / "lock"):
            shutil.rmtree(old, ignore_errors=True)


@contextmanager
def _private_dir(settings: Settings) -> Iterator[Path]:
    """A folder for one run, with mode 0700. Folders of ended runs are removed first."""
    parent = private_parent(settings)
    with ExitStack() as stack:
        settings.locks_dir.mkdir(parents=True, exist_ok=True)
        with _changing_folders(settings):
            parent.mkdir(parents=True, exist_ok=True, mode=0o700)
            _remove_unlocked(settings, parent)
            path = Path(tempfile.mkdtemp(dir=parent))
            stack.callback(_remove, settings, path)
            held = locks.hold(path / "lock", what=str(path), timeout=_LOCK_SECONDS)
            stack.enter_context(held)
        yield path


@contextmanager
def _child(
    settings: Settings, request: PlaybookRun, order: Order
) -> Iterator[subprocess.Popen[str]]:
    with (order.private_dir / "stderr").open("w", encoding="utf-8") as stderr:
        child = subprocess.Popen(
            [sys.executable, "-m", "tasks.machines.ansible.child"],
            cwd=PRODUCT,
            env=environment(settings, request, order.private_dir, dict(os.environ)),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=stderr,
            text=True,
            # Signals to the flow's process group must reach only the flow.
            start_new_session=True,
        )
    try:
        orders = cast("IO[str]", child.stdin)
        orders.write(order.model_dump_json() + "\n")
        orders.flush()
        yield child
    finally:
        _end(child, order.private_dir)


def _end(child: subprocess.Popen[str], private_dir: Path) -> None:
    """Stop the child process, Ansible, its workers and their persistent ssh connections.

    Processes are found by an environment tag; ssh masters overwrite it, so match their socket path.
    """
    left = marked.marked(marked.PLAYBOOK_MARK, str(private_dir))
    left += marked.with_argument(f"ssh: {private_dir}")
    marked.end(left, grace=_ENDING_SECONDS)
    child.kill()
    child.wait()
    for pipe in (child.stdin, child.stdout):
        if pipe is not None:
            pipe.close()


def _follow(
    child: subprocess.Popen[str],
    events: list[Event],
    deadline: float,
    on_event: Callable[[Event], None],
) -> Ended | None:
    """Read the child's lines. Returns how Ansible ended; None if the child ended unexpectedly."""
    lines: queue.SimpleQueue[str | None] = queue.SimpleQueue()
    threading.Thread(target=_read, args=(cast("IO[str]", child.stdout), lines), daemon=True).start()
    while time.monotonic() < deadline:
        try:
            line = lines.get(timeout=_POLL_SECONDS)
        except queue.Empty:
            continue
        if line is None:
            return None
        said = json.loads(line)
        if "ended" in said:
            return Ended.model_validate(said["ended"])
        event = Event.model_validate(said)
        events.append(event)
        on_event(event)
    return Ended(end=End.TIMEOUT, status=None)


def _read(stream: IO[str], lines: queue.SimpleQueue[str | None]) -> None:
    try:
        for line in stream:
            if line.endswith("\n"):  # otherwise the child was killed while it wrote the line
                lines.put(line)
    except ValueError:
        pass  # closed by the main thread
    lines.put(None)


def _last_words(private_dir: Path) -> str:
    path = private_dir / "stderr"
    said = path.read_text(encoding="utf-8", errors="replace") if path.exists() else ""
    return f"Ansible's process ended unexpectedly. {said[-_STDERR_LENGTH:].strip()}".strip()
