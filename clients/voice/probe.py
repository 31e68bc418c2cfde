"""Tries the wake-word library in a child process, because an old CPU kills it with SIGILL."""

import signal
import subprocess
import sys

from fleet.base.messages import localized
from standalone.base.errors import SetupFailed
from standalone.base.programs import captured

_SECONDS = 120
_TRIAL = """
from pymicro_wakeword import MicroWakeWord, MicroWakeWordFeatures, Model
model = MicroWakeWord.from_builtin(Model.OKAY_NABU)
for features in MicroWakeWordFeatures().process_streaming(bytes(32000)):
    model.process_streaming(features)
"""


def require_wake_word() -> None:
    """Raise SetupFailed unless this computer can run the wake-word model. Blocks briefly."""
    try:
        tried = captured([sys.executable, "-c", _TRIAL], timeout=_SECONDS)
    except subprocess.TimeoutExpired:
        raise localized(SetupFailed, "wake-word-failed", cause=f"> {_SECONDS} s") from None
    if tried.returncode == -signal.SIGILL:
        raise localized(SetupFailed, "wake-word-cpu")
    if tried.returncode:
        cause = tried.stderr.strip().rpartition("\n")[2] or str(tried.returncode)
        raise localized(SetupFailed, "wake-word-failed", cause=cause)
