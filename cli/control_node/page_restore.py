"""Root's side of a restore from the page: `python -m cli.control_node.page_restore answer|work`.

`answer` serves one request of the socket. `work` is the unit `muster-restore`, which outlives
Muster's services. It runs `muster backup restore`, and goes on after a failure or a power cut.
"""

import base64
import json
import secrets
import socket
import subprocess
import sys
from collections.abc import Callable, Sequence
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from sqlalchemy.exc import SQLAlchemyError

from cli.control_node.handover import node_environment
from cli.control_node.recovery import frontend
from cli.output.exit_codes import NEEDS_ATTENTION
from fleet.backups import contents, kit_copy, page_restore, recovery, status
from fleet.backups.page_restore import Request, Restoration
from fleet.backups.repository import KIT, Repository, own_kit, write_kit
from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.home import control_node, privileges
from fleet.home.privileges import as_root
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from runtime.opening import known_machines, settings_for_machines
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import BackupFailed, InvalidRequest, MusterError
from standalone.base.product import COMMAND
from standalone.base.remote_text import sanitize
from tasks.backups import identity, setup
from tasks.home.control_node import backup_disk, kit_preview, units

_ORDER = "order.json"
_LONGEST_REQUEST = 2 * page_restore.KIT_BYTES
_LONGEST_ERROR = 1000


class Order(Frozen):
    """What only root may read. `disk` is the UUID of the filesystem that has the repository."""

    kit: Repository
    disk: str = ""


def _start_unit() -> None:
    units.systemctl("start", "--no-block", "muster-restore.service")


@dataclass(frozen=True)
class Node:
    """This control node. `offered` is in memory, so a kit reaches the disk only once approved."""

    settings: Settings
    offered: Path = Path("/run/muster-restore")
    approved: Path = Path("/var/lib/muster-restore")
    command: Sequence[str] = (str(COMMAND),)
    ports: Sequence[int] = (443, Settings.model_fields["lan_https_port"].default)
    filesystems: Callable[[], Sequence[backup_disk.Filesystem]] = backup_disk.candidates
    start_work: Callable[[], object] = _start_unit

    @property
    def socket(self) -> Path:
        return self.settings.restore_socket

    def read(self) -> Restoration | None:
        return page_restore.read(self.socket)

    def note(self, state: Restoration, /, **changes: object) -> Restoration:
        state = state.model_copy(update=changes)
        with as_root():
            file = page_restore.state_folder(self.socket) / state.ticket
            atomic_write(file, state.model_dump_json())
        return state

    def order_in(self, folder: Path) -> Order | None:
        with as_root():
            return Order.from_file(folder / _ORDER)

    def store(self, folder: Path, order: Order) -> None:
        with as_root():
            folder.mkdir(mode=0o700, exist_ok=True)
            atomic_write(folder / _ORDER, order.model_dump_json(), 0o600)

    def drop_kit(self) -> None:
        with as_root():
            for file in self.offered / _ORDER, self.approved / KIT, self.approved / _ORDER:
                file.unlink(missing_ok=True)


def answer(line: bytes, node: Node) -> str:
    """Serve a request. The answer is `{}`, or the problem."""
    try:
        request = Request.model_validate_json(line)
        kit = base64.b64decode(request.kit)
    except ValueError:  # its text would quote the kit
        return _problem(InvalidRequest("The request is not `look`, `start` or `forget`."))
    lock = node.settings.locks_dir / "page-restore.lock"
    try:
        with locks.hold(lock, what="Another recovery kit", timeout=page_restore.LOOK_SECONDS):
            if node.order_in(node.approved):
                raise localized(InvalidRequest, "kit-restore-running")
            if request.action == "start":
                _start(node, request.backup)
            else:
                _forget(node)
            if request.action == "look":
                _look(node, page_restore.parse_kit(kit), request.address)
    except MusterError as error:
        return _problem(error)
    return "{}\n"


def _problem(error: MusterError) -> str:
    told = {"detail": error.detail, "remedy": error.remedy, "translations": error.translations}
    return json.dumps(told) + "\n"


def _forget(node: Node) -> None:
    node.drop_kit()
    with as_root():
        for file in page_restore.state_folder(node.socket).iterdir():
            file.unlink()


def _look(node: Node, kit: Repository, address: str) -> None:
    _require_unused(node.settings)
    seen = kit_preview.preview(node.settings, kit, address, node.filesystems(), node.ports)
    node.store(node.offered, Order(kit=seen.kit, disk=seen.disk))
    node.note(Restoration(ticket=secrets.token_hex(16), found=seen.found))


def _start(node: Node, backup: str) -> None:
    """The offer may be days old, so all is checked again."""
    state, order = node.read(), node.order_in(node.offered)
    if not (state and order and state.found.backup == backup):
        raise localized(InvalidRequest, "kit-restore-outdated")
    _require_unused(node.settings)
    seen = kit_preview.preview(node.settings, order.kit, "", node.filesystems(), node.ports)
    if seen.found.backup != backup:
        raise localized(InvalidRequest, "kit-restore-outdated")
    node.store(node.approved, Order(kit=seen.kit, disk=seen.disk))
    node.note(state, state="running")
    try:
        node.start_work()
    except MusterError:
        _forget(node)  # or the next boot would start it
        raise


def _require_unused(settings: Settings) -> None:
    with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
        ready = [name for name, _, _ in machines.once_ready(session)]
    if key := page_restore.obstacle(settings, ready):
        raise localized(InvalidRequest, key)


def work(node: Node) -> int:
    """Carry the approved restore out. The exit code 1 has systemd try again."""
    settings, state, order = node.settings, node.read(), node.order_in(node.approved)
    if not (state and order):
        node.drop_kit()
        return 0
    try:
        is_back = status.read(settings.home).home_id == order.kit.home_id
        if _has_begun(settings) or not is_back:  # else it was finished by hand
            state = _restore(node, state, order)
        if order.disk:
            _name_machine_again(settings, order.kit)
    except (MusterError, OSError, SQLAlchemyError) as error:
        text = error.detail if isinstance(error, MusterError) else str(error)
        for secret in filter(None, order.kit.secrets):
            text = text.replace(secret, "***")
        state = node.note(node.read() or state, error=sanitize(text, _LONGEST_ERROR))
        if _has_begun(settings):
            return 1
        node.note(state, state="failed")
        node.drop_kit()
        if control_node.STANDBY.exists():  # the page must come back, to say what has failed
            units.start(settings)
        return 0
    node.note(state, state="done", step="", error="")
    node.drop_kit()
    return 0


def _has_begun(settings: Settings) -> bool:
    """Whether the home has been touched, so that the only way leads forward."""
    return _phase(settings) != "prepare"


def _phase(settings: Settings) -> str:
    if contents.unfinished_restore(settings).exists():
        return "replace"
    return "revive" if recovery.is_under_way(settings) else "prepare"


def _restore(node: Node, state: Restoration, order: Order) -> Restoration:
    settings, kit = node.settings, node.approved / KIT
    command = [*node.command, "backup", "restore", str(kit), "--yes", "--json"]
    if not _has_begun(settings):
        _require_unused(settings)
        # Without an id, the command finishes what it has begun.
        command += ["--backup", state.found.backup]
        if order.disk:
            state = node.note(state, step="mount the disk with the backups")
        served = _serve_disk(settings, order) if order.disk else order.kit
        with as_root():
            write_kit(kit, served)
    with as_root():
        process = subprocess.Popen(
            command,
            env=node_environment(),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
        )
    failure = ""
    with process:
        for line in process.stdout or ():
            sys.stderr.write(line)
            if line.startswith("• "):
                step = sanitize(line[2:].strip())
                phase = _phase(settings) if _has_begun(settings) else state.phase
                phase = "replace" if step == "stop Muster" else phase
                state = node.note(state, step=step, phase=phase, error="")
            elif line.startswith("✗ ") and not line.endswith(" s)\n"):  # not a failed step
                failure = f"{failure} {line[2:].strip()}".strip()
    if process.returncode not in {0, NEEDS_ATTENTION}:
        raise BackupFailed(failure or f"The restore ended with exit code {process.returncode}.")
    return state.model_copy(update={"has_stopped_jobs": process.returncode == NEEDS_ATTENTION})


def _serve_disk(settings: Settings, order: Order) -> Repository:
    """Offer the disk's backups as the dead PC did; return a kit that finds them here.

    The restore changes this computer's host keys and its address in the registry.
    """
    own = next(each for each in known_machines(settings) if each.name == socket.gethostname())
    if not (control_node.STANDBY.exists() or order.kit.sftp is None):
        with as_root():
            backup_disk.adopt(order.disk)
        setup.on_machine(settings, own)  # the role needs this home's key too
        frontend(settings).run("run-playbook", {"limit": own.name, "playbook": setup.PLAYBOOK})
    login = order.kit.sftp and order.kit.sftp.model_copy(
        update={"host": "localhost", "host_keys": order.kit.sftp.host_keys + identity.host_keys()}
    )
    return order.kit.model_copy(update={"sftp": login})


def _name_machine_again(settings: Settings, kit: Repository) -> None:
    """Other machines cannot back up to `localhost`, and the owner's kit stays the right one."""
    present = Repository.from_file(own_kit(settings))
    if present and present.address == kit.address:
        write_kit(own_kit(settings), present.model_copy(update={"sftp": kit.sftp}))
        kit_copy.record(settings.home, kit, "restore")


def main(action: str) -> int:
    privileges.drop()
    node = Node(settings_for_machines(strict=False))
    if action == "work":
        return work(node)
    sys.stdout.write(answer(sys.stdin.buffer.readline(_LONGEST_REQUEST), node))
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
