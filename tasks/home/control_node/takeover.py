"""The takeover steps, run as root on the standby. standalone/standby/watch.py decides when.

They work like the arrival after a move (`arrival.py`), but restore the standby's own copy and
commit without the former control node.
"""

import asyncio
import re
import shutil
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from clients.restic import Restic, Snapshot
from clients.ssh import fencing
from fleet.backups import contents, status
from fleet.backups import recovery as recovery_record
from fleet.backups.contents import Manifest
from fleet.backups.repository import KIT, Repository
from fleet.cluster import standby
from fleet.home import active, control_node, privileges
from fleet.home.configuration.files import parse
from fleet.home.settings import Settings, load_settings
from fleet.machines.own_computer import own_machine
from fleet.rooms import records as rooms
from standalone.base.atomic_files import atomic_write, sync_paths
from standalone.base.errors import MusterError, SetupFailed
from standalone.standby.place import Order, Place
from tasks.backups import access, work
from tasks.backups.databases import copy_path
from tasks.backups.locate import locate
from tasks.home.control_node import recovery, units
from tasks.home.control_node.install_plan import HOME, PRODUCT
from tasks.machines import ssh

_PLACE = Place()
_CONNECT_SECONDS = 5
# No key has this digest. An empty `agent_keys` would let `agent_open_on_loopback` apply.
_NO_KEY = "0" * 64
_UNIT = Path("/etc/systemd/system/muster-standby.service")
_UNIT_TEXT = """\
[Unit]
Description=Watch Muster's control node, and take over when it is dead
ConditionPathExists={standby}
After=network.target postgresql.service ssh.service
StartLimitIntervalSec=0

[Service]
User=root
Environment=MUSTER_CONFIG={settings} PYTHONUNBUFFERED=1 LC_ALL=C.UTF-8
ExecStart={product}/.venv/bin/python -P -m standalone.standby.watch {user}
RuntimeDirectory=muster-standby
Restart=on-failure
RestartSec=10

[Install]
WantedBy=multi-user.target
"""


def start_watch() -> None:
    places = {"standby": control_node.STANDBY, "settings": control_node.SETTINGS}
    atomic_write(_UNIT, _UNIT_TEXT.format(**places, product=PRODUCT, user=HOME.owner()))
    units.systemctl("enable", _UNIT.name)
    units.systemctl("restart", _UNIT.name)


def unpack(folder: Path) -> str:
    """Write the standby's copy into a new folder as a backup; return the control node's name."""
    order, now = _PLACE.order(), datetime.now(UTC)
    recent_at, rest = _PLACE.recent_at(), _PLACE.label("rest")
    if not (order and recent_at and rest):
        raise SetupFailed("This standby has no whole copy yet.")
    _PLACE.loaded.unlink(missing_ok=True)
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(0o700)
    try:
        for part in ("recent", "rest"):
            with _PLACE.copy(part) as store:
                store.write_out(folder)
    except ValueError as error:
        raise SetupFailed(
            str(error), remedy="Restore a backup: muster backup restore KIT"
        ) from None
    record = standby.Takeover(
        former=order.control,
        at=now,
        recent_at=datetime.fromtimestamp(recent_at, UTC),
        rest_at=datetime.fromtimestamp(rest["at"], UTC),
        is_by_hand=_PLACE.asked.exists(),
    )
    adapt(folder, order, record)
    return order.control


def adapt(folder: Path, order: Order, record: standby.Takeover) -> None:
    """Change the control node's backup into that of its successor."""
    home, file = folder / "home", folder / contents.MANIFEST
    _succeed(home, order)
    atomic_write(home / standby.TAKEOVER, record.model_dump_json())
    manifest = Manifest.model_validate_json(file.read_bytes())
    has_agent = copy_path(folder, "agent", "sqlite").exists()
    changes = {
        "count": len(contents.files_below(folder)) - 1,
        "term": order.term,
        "databases": manifest.databases | ({"agent": "sqlite"} if has_agent else {}),
        "cluster_snapshot": None,
        "control_node": None,
    }
    file.write_text(manifest.model_copy(update=changes).model_dump_json())


def _succeed(home: Path, order: Order) -> None:
    (home / standby.CHOICE).unlink(missing_ok=True)
    rooms.leave_behind(home, order.control_id or order.control)


def keep_withdrawals(folder: Path) -> None:
    """Before a manual takeover, take the access from backups that are newer than the copy.

    The owner can make a standby take over even if it was offline and missed revocations.
    """
    home, order = folder / "home", _PLACE.asked.exists() and _PLACE.order()
    record, kit = (
        standby.Takeover.from_file(home / standby.TAKEOVER),
        Repository.from_file(home / KIT),
    )
    if not (order and record and kit):
        return
    settings = load_settings(strict=False).model_copy(update={"connect_timeout": _CONNECT_SECONDS})
    home_id = status.read(home).home_id
    copy = Snapshot(id="standby", time=record.recent_at, host=record.former, home_id=home_id)
    granted, repositories = _configured_keys(folder), list[Restic]()
    for repository in (kit, kit.swapped()) if kit.second else (kit,):
        with suppress(MusterError):  # it may have died with the control node
            (restic := locate(settings, repository)).snapshots()
            repositories.append(restic)
    with suppress(MusterError):
        access.take_from_later_backups(folder, copy, repositories)
    _succeed(home, order)
    # A control node's restore leaves the settings as they are.
    if revoked := "|".join(granted - _configured_keys(folder)):
        with privileges.as_root():
            for file in (control_node.SETTINGS, control_node.OWNER_SETTINGS):
                file.write_text(re.sub(revoked, _NO_KEY, file.read_text(), flags=re.IGNORECASE))


def _configured_keys(backup: Path) -> set[str]:
    """The digests of the keys that an unpacked backup's settings grant."""
    with suppress(OSError, ValueError, SetupFailed):
        found = parse((backup / "site/muster.toml").read_bytes(), "muster.toml")
        granted = f"{found.get('agent_keys')} {found.get('api_keys')}"
        return set(re.findall("[0-9a-f]{64}", granted.lower()))
    return set()


def note_loaded() -> None:
    number = active.read(load_settings()).term.number
    with privileges.as_root():
        atomic_write(_PLACE.loaded, str(number))


def commit(finishing_unit: str) -> None:
    """Record the new term on the machines, then start Muster here.

    The machines come first, because a former control node that boots now checks them for a later
    term.
    """
    privileges.drop(HOME.owner())
    settings = load_settings().model_copy(update={"connect_timeout": _CONNECT_SECONDS})
    fleet, record = recovery.fleet_of(settings), standby.last_takeover(settings)
    ssh.pin_fleet(settings, fleet)
    living = [m for m in fleet if m.can_be_managed and m.name != (record and record.former)]
    own = own_machine(living)
    # Its own record comes first: after a power cut, that tells the watch to go on.
    for group in ([own] if own else [], [each for each in living if each != own]):
        asyncio.run(fencing.ask_all(settings, group))
    active.require_active(settings)
    with privileges.as_root():
        control_node.STANDBY.unlink(missing_ok=True)
        sync_paths(control_node.STANDBY.parent)
    units.systemctl("start", "--no-block", "muster.target", finishing_unit)


def is_unfinished() -> bool:
    with privileges.as_root():
        return _PLACE.loaded.exists()


def finish(settings: Settings, step: work.Steps) -> None:
    """Unlike a restore, this leaves the cluster alone: it has just lost a server.

    systemd's agent goes on answering, until `muster cluster agent` or a playbook makes it a job.
    """
    with step("start Muster"):
        units.start(settings)
    if recovery_record.is_under_way(settings):
        recovery_record.end(settings)


def forget() -> None:
    """Delete the watch and the copy, whose keys would otherwise outlive their revocation."""
    units.systemctl("disable", "--no-reload", _UNIT.name, check=False)
    with privileges.as_root():
        _UNIT.unlink(missing_ok=True)
        shutil.rmtree(_PLACE.folder, ignore_errors=True)
