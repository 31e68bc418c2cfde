"""The program with which a member reports a dead control node. It runs there, as root.

Muster calls `obey` over SSH every two minutes, and a timer calls `check` every minute. While Muster
is silent, as in an update, the control node's SSH server counts as its sign of life. Time is
counted in checks since the member's boot, so neither a wrong clock nor a power cut raises an alarm.
"""

import fcntl
import importlib.util
import json
import logging
import os
import shutil
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

MINUTES = 10
_USUAL_SILENCE = 3
_QUICK_TRIES, _RETRY_MINUTES = 5, 15
# A control node that runs for this long without calling has no use for this member any more.
_ABANDONED_MINUTES = 24 * 60
_FOLDER, _COUNTS = "var/lib/muster-watcher", "run/muster-watcher.json"
_TIMER = "muster-watcher.timer"
_UNITS = {
    "etc/systemd/system/muster-watcher.service": f"""[Unit]
Description=Report a dead Muster control node
StartLimitIntervalSec=0

[Service]
Type=oneshot
ExecStart=/usr/bin/python3 -I /{_FOLDER}/watcher.py /
TimeoutStartSec=10min
SyslogLevel=notice
LogLevelMax=notice
""",
    f"etc/systemd/system/{_TIMER}": """[Unit]
Description=Check every minute that Muster's control node is alive

[Timer]
OnActiveSec=60
OnUnitInactiveSec=60
AccuracySec=1

[Install]
WantedBy=timers.target
""",
}


def obey(root: str, program: str, order: dict[str, Any] | None) -> None:
    """Install what is missing and start counting anew; without an order, remove everything."""
    top, folder = Path(root), Path(root, _FOLDER)
    with _locked(folder):
        if order is None:
            _remove(top)
            return
        _ensure_apprise()
        (top / _COUNTS).unlink(missing_ok=True)
        (folder / "sent").unlink(missing_ok=True)
        _write(folder / "watcher.py", program)
        _write(folder / "order.json", json.dumps(order))
        written = [_write(top / name, text, 0o644) for name, text in _UNITS.items()]
        if any(written) or subprocess.call(["systemctl", "is-active", "--quiet", _TIMER]):
            _run(f"systemctl daemon-reload && systemctl enable --now {_TIMER}")
        if order["verify"] and not all(_plugin(url) is not None for url in order["urls"]):
            sys.exit("its version of Apprise does not accept every notification URL")


def check(top: Path) -> None:
    with _locked(folder := top / _FOLDER):
        order = json.loads((folder / "order.json").read_text())
        missed, answered = _read(top / _COUNTS) or (0, 0)
        is_alive = (answered or missed >= _USUAL_SILENCE) and _answers(order["host"], order["port"])
        missed, answered = (0, answered + 1) if is_alive else (missed + 1, answered)
        _write(top / _COUNTS, json.dumps([missed, answered]))
        late = missed - MINUTES
        if answered >= _ABANDONED_MINUTES:
            _remove(top)
        elif late >= 0 and (late < _QUICK_TRIES or late % _RETRY_MINUTES == 0):
            notify(order, folder / "sent")


def _answers(host: str, port: int) -> bool:
    """A frozen system may still accept connections, but sends no greeting."""
    with suppress(OSError), socket.create_connection((host, port), timeout=10) as connection:
        return bool(connection.recv(256))
    return False


def notify(order: dict[str, Any], record: Path) -> None:
    sent = _read(record)
    for number, url in enumerate(order["urls"], 1):
        if number not in sent:
            # Before it is sent: a full disk must not cause a message at every try.
            _write(record.with_name("sending"), json.dumps([*sent, number]))
            if _send(url, order["title"], order["body"]):
                record.with_name("sending").replace(record)
                sent.append(number)
            sys.stderr.write(f"target {number}: {'sent' if number in sent else 'failed'}\n")


def _send(url: str, title: str, body: str) -> bool:
    from apprise import Apprise  # noqa: PLC0415 - `obey` installs it

    with suppress(Exception):  # its text may quote the URL
        plugin = _plugin(url)
        # A slow service that has accepted the message would get it again.
        plugin.socket_read_timeout = max(plugin.socket_read_timeout, 20)
        return bool(Apprise([plugin]).notify(body, title, "warning", body_format="text"))
    return False


def _plugin(url: str) -> Any:
    from apprise import Apprise  # noqa: PLC0415 - `obey` installs it

    logging.getLogger("apprise").disabled = True  # it logs parts of URLs
    with suppress(Exception):
        return Apprise.instantiate(url)
    return None


def _ensure_apprise() -> None:
    if importlib.util.find_spec("apprise") is None:
        apt = "DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=60"
        install = f"{apt} install --no-install-recommends --no-remove apprise"
        _run(f"{install} || {{ {apt} update; {install}; }}")
        importlib.invalidate_caches()


def _remove(top: Path) -> None:
    shutil.rmtree(top / _FOLDER)
    subprocess.call(["systemctl", "disable", "--now", "--quiet", _TIMER])  # it may not exist
    for name in (*_UNITS, _COUNTS):
        (top / name).unlink(missing_ok=True)
    _run("systemctl daemon-reload")


def _run(script: str) -> None:
    # Not a pipe, which would kill dpkg if the connection is lost.
    with tempfile.TemporaryFile("w+", errors="replace") as log:
        if subprocess.call(["sh", "-c", script], stdin=subprocess.DEVNULL, stdout=log, stderr=log):
            log.seek(0)
            sys.exit(log.read().strip().rpartition("\n")[2])


@contextmanager
def _locked(folder: Path) -> Iterator[None]:
    folder.mkdir(mode=0o700, exist_ok=True)
    with (folder / "lock").open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def _read(file: Path) -> list[int]:
    return json.loads(file.read_text()) if file.exists() else []


def _write(file: Path, text: str, mode: int = 0o600) -> bool:
    """Return whether the file has changed."""
    if file.exists() and file.read_bytes() == text.encode():
        return False
    with (new := file.with_suffix(".new")).open("wb") as stream:
        new.chmod(mode)
        stream.write(text.encode())
        stream.flush()
        os.fsync(stream.fileno())
    new.replace(file)
    return True


if __name__ == "__main__":
    check(Path(sys.argv[1]))
