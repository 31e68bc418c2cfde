"""The steps of a move or a takeover on the new control node, as root.

`install` and `load` leave it on standby. After the commit, systemd runs `finish` until it succeeds,
also after a power cut. A move drives them through tasks/home/move/target.sh, and a standby through
standalone/standby/watch.py.
"""

import shutil
from collections.abc import Callable
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from clients.restic import Snapshot
from fleet.backups import recovery as recovery_record
from fleet.home import control_node, privileges
from fleet.home.settings import Settings, load_settings
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import DeadlineExceeded, SetupFailed
from standalone.base.polling import wait_until
from standalone.standby.place import Place
from tasks.backups import restore, work
from tasks.backups.fetch import InFolder
from tasks.home.control_node import (
    cards,
    computer,
    membership,
    predecessor,
    recovery,
    takeover,
    units,
)
from tasks.home.control_node.install import Frontend, take_over
from tasks.home.control_node.install_plan import HOME, PRODUCT, Use
from tasks.home.control_node.network_choice import Wish
from tasks.home.move.contents import REQUEST, Request

_WORK = Path("/var/lib/muster-move")
_WATCH_SECONDS = 90.0
_LOG = Path("/var/log/muster-move.log")
# Not muster-*: a restore resets the failure counts of those.
_UNIT = Path("/etc/systemd/system/finish-muster-move.service")
_UNIT_TEXT = f"""\
[Unit]
Description=The end of Muster's move to this computer
ConditionPathExists=!{control_node.STANDBY}
Wants=network-online.target
After=network-online.target postgresql.service ssh.service
# Otherwise the boot would not count as finished until the move is.
DefaultDependencies=no
StartLimitIntervalSec=1d
StartLimitBurst=4

[Service]
Type=oneshot
User=root
Environment=MUSTER_CONFIG={control_node.SETTINGS} PYTHONUNBUFFERED=1 LC_ALL=C.UTF-8
ExecStart={PRODUCT}/.venv/bin/python -P -m cli.control_node.arrival finish
StandardOutput=append:{_LOG}
Restart=on-failure
RestartSec=20

[Install]
WantedBy=multi-user.target
"""


def install(frontend: Frontend) -> None:
    """Install a control node on standby, which also listens on the old computer's ports."""
    request = Request.model_validate_json((_WORK / "new" / REQUEST).read_bytes())
    settings, site = load_settings(), computer.site_folder()
    names = {str(each.ip): card.name for card in cards.read_cards() for each in card.addresses}
    wish = Wish(card=names.get(request.address), mode="beside-router")
    # An owner who signs in at the screen would otherwise be locked out.
    use = Use(console=True if request.has_console and not computer.has_desktop() else None)
    take_over(settings, site, predecessor.of_move(request), wish, frontend, use)
    if request.is_standby:
        takeover.start_watch()


def watch() -> None:
    """Start the standby's watch anew, unless it works. Raises SetupFailed if it still does not."""
    if (place := Place()).is_watching():
        return
    takeover.start_watch()
    try:
        wait_until(place.is_watching, what="the standby's watch", timeout=_WATCH_SECONDS)
    except DeadlineExceeded:
        raise SetupFailed(
            "The standby's watch does not work, even after a restart.",
            remedy="For the cause, run there: journalctl -u muster-standby",
        ) from None


def load(old_host: str, step: work.Steps) -> None:
    """Replace the home and the databases with the backup that has arrived."""
    atomic_write(_LOG, "", 0o600)
    atomic_write(_UNIT, _UNIT_TEXT)
    units.systemctl("enable", _UNIT.name)
    privileges.drop(HOME.owner())
    settings = load_settings(strict=False)
    stopped = partial(units.stopped, settings)
    if restore.can_resume(settings):
        restore.resume(settings, None, stopped, step)
    backup = Snapshot(id="move", time=datetime.now(UTC), host=old_host, home_id="")
    source = InFolder(_WORK / "state", backup)
    restore.restore(settings, source, stopped, step, _check)


def _check(unpacked: Path) -> None:
    membership.check_cluster_fits(unpacked)
    takeover.keep_withdrawals(unpacked)


def adopt(step: work.Steps) -> None:
    """Load the standby's own copy."""
    load(takeover.unpack(_WORK / "state"), step)
    takeover.note_loaded()


def commit() -> None:
    takeover.commit(_UNIT.name)


def finish(
    frontend_for: Callable[[Settings], recovery.Frontend],
    follow_addresses: Callable[[Settings, work.Steps], None],
) -> None:
    """Start Muster, run its agent on the cluster, and give the machines its address."""
    privileges.drop(HOME.owner())
    settings = load_settings()
    frontend = frontend_for(settings)
    with work.locked(settings):
        if takeover.is_unfinished():
            takeover.finish(settings, frontend.step)
        elif done := restore.Restored.from_file(recovery_record.record(settings)):
            recovery.finish(settings, done, frontend)
    takeover.forget()
    follow_addresses(settings, frontend.step)
    with privileges.as_root():
        units.systemctl("disable", "--no-reload", _UNIT.name)
        _UNIT.unlink()
        shutil.rmtree(_WORK / "state", ignore_errors=True)
