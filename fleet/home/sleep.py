"""Keep this computer from suspending, with an inhibitor lock of systemd-logind."""

import logging
import select
import subprocess
from pathlib import Path

from fleet.base.frozen import Frozen
from fleet.home.state.reading import read_or_warn
from standalone.base.atomic_files import atomic_write

logger = logging.getLogger(__name__)

_SYSTEMD = Path("/run/systemd/system")
# By default the lid overrides a lock on sleep. polkit may allow that lock, but not the lid's.
_LOCKS = ("sleep:idle:handle-lid-switch", "sleep:idle")
_ANSWER_SECONDS = 10.0
_HOLD = ("sh", "-c", "echo held; exec cat")
_STATUS = "run/awake.json"


class Wakefulness(Frozen):
    """A computer that runs `muster up`. `is_refused`: Muster could not keep it from suspending."""

    host: str
    is_installing: bool = False
    is_refused: bool = False


def read_wakefulness(home: Path) -> Wakefulness | None:
    """None on a control node."""
    return read_or_warn(home, home / _STATUS, Wakefulness)


def write_wakefulness(home: Path, state: Wakefulness) -> None:
    (home / _STATUS).parent.mkdir(mode=0o700, exist_ok=True)
    atomic_write(home / _STATUS, state.model_dump_json())


class SleepInhibitor:
    """The lock lasts as long as a pipe from this process, so it also ends with a kill -9."""

    def __init__(self, reason: str) -> None:
        self._reason = reason
        self._process: subprocess.Popen[bytes] | None = None

    def hold(self) -> bool:
        """Take the lock unless it is held already; return whether it is held now."""
        if self._process and self._process.poll() is None:
            return True
        self.close()
        return _SYSTEMD.is_dir() and any(map(self._take, _LOCKS))

    def close(self) -> None:
        """Let the computer suspend again."""
        if process := self._process:
            self._process = None
            with process:
                process.kill()

    def _take(self, what: str) -> bool:
        options = [f"--what={what}", "--mode=block", "--who=Muster", f"--why={self._reason}"]
        try:
            self._process = subprocess.Popen(
                ["systemd-inhibit", *options, *_HOLD],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                start_new_session=True,  # no terminal, on which it could ask for a password
            )
        except OSError as error:
            logger.warning("cannot inhibit %s: %s", what, error)
            return False
        output, answer = self._process.stdout, "logind did not answer"
        if output and select.select([output], [], [], _ANSWER_SECONDS)[0]:
            answer = output.readline().decode(errors="replace").strip()
        if answer != "held":
            logger.warning("cannot inhibit %s: %s", what, answer)
            self.close()
        return self._process is not None
