"""The command line of `updater.pyz`.

While an update is unfinished, the launchers pass every command here, since Muster's own code may
be half installed or broken.
"""

import os
import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import NoReturn

from standalone.base.errors import InvalidRequest, MusterError
from standalone.updater import engine, launch
from standalone.updater.state import UpdateStatus, Workplace

WAITING_UP = "waiting-up"
"""A file in the updater's folder, with the process id of the `up` that will start again."""
_STEPS = {
    "prepare": "keeping a copy of this version, and preparing the new one",
    "wait": "waiting until no run or installation is active",
    "backup": "stopping Muster and backing up its data",
    "install": "installing",
    "check": "migrating, and checking health",
    "restore": "going back: restoring code and data",
    "start": "going back: starting Muster",
}


def main() -> None:
    place, words = Workplace(Path(sys.argv[0]).absolute().parent), sys.argv[1:]
    try:
        sys.exit(_dispatch(place, words))
    except PermissionError as error:
        sys.exit(
            f"✗ {error.filename}: {error.strerror}. Run this as the user who began the update."
        )
    except MusterError as error:
        sys.exit(f"✗ {error}")
    except (KeyboardInterrupt, EOFError):
        sys.exit("An update that has begun goes on. See: ./muster self status")


def hand_over(place: Workplace, *words: str) -> NoReturn:
    """Become the updater's command line: this process's own code is about to be replaced."""
    sys.stdout.flush()
    os.closerange(3, 10)  # the launcher's lock on the virtual environment
    os.execv(launch.PYTHON, [launch.PYTHON, "-I", str(place.program), *words])  # noqa: S606


def report(place: Workplace, status: UpdateStatus, *, is_running: bool) -> list[str]:
    """What has become of the latest update. Pure."""
    if (latest := status.latest) is None:
        return []
    update = f"The update from {latest.old} to {latest.new}"
    if is_running and latest.outcome == "unfinished":
        return [f"{update} is running: {_STEPS[latest.step]}."]
    lines = [f"✗ {update} failed: {latest.error}"] if latest.error else []
    if latest.obstacle:
        lines += [
            f"✗ Muster cannot go back to {latest.old}: {latest.obstacle}",
            "Fix the cause, then run: ./muster self rollback",
            f"To use other commands before that, delete {place.folder / 'unfinished'}.",
        ]
    elif latest.outcome == "unfinished":
        lines += [f"✗ {update} was interrupted while {_STEPS[latest.step]}."]
        lines += [] if latest.goes_back else ["To finish it: ./muster self update"]
        lines += ["To undo it: ./muster self rollback"]
    elif latest.outcome == "updated":
        lines += [f"✓ Muster is updated from {latest.old} to {latest.new}."]
    else:
        lines += [f"✓ Muster is at {latest.old}, the version from before the update."]
    if latest.outcome != "unfinished" and (status.machines_behind or status.machines_error):
        lines += [f"! Not all machines are up to date yet. {status.machines_error}".strip()]
        if status.machines_behind and not is_running:
            lines += ["To bring them up to date: ./muster self update"]
    return [*lines, f"The log: {place.log}"] if latest.error or latest.obstacle else lines


def exit_code(status: UpdateStatus, *, is_rollback: bool) -> int:
    """0 done, 1 failed, 3 something needs the owner. Pure."""
    outcome = status.latest and status.latest.outcome
    if outcome == "unfinished" or (outcome == "failed" and not is_rollback):
        return 1
    return 3 if status.machines_behind else 0


def _dispatch(place: Workplace, words: Sequence[str]) -> int:
    first = words[0] if words else ""
    if first == "--work":
        engine.work(place)
        return 0
    if first == "--up":
        (place.folder / WAITING_UP).write_text(str(os.getpid()))
        _say("Muster is being updated, and will start here again.")
        _follow(place, lambda: place.is_unfinished)
        if not place.is_unfinished:
            os.execv(words[1], list(words[1:]))  # noqa: S606
    verb = "".join(words[words.index("self") + 1 :][:1]) if "self" in words else ""
    acts = verb in {"update", "rollback"} and not {"--plan", "--help", "-h"} & set(words)
    if acts and verb == "rollback":
        _confirm(place, words)
        launch.roll_back(place)
    elif acts and place.is_unfinished and not launch.is_running(place):
        launch.resume(place)
    if is_following := acts or first == "--follow":
        _follow(place, lambda: True)
    status = place.read()
    _say(*report(place, status, is_running=launch.is_running(place)))
    if "--json" in words and (verb or is_following):
        sys.stdout.write(status.to_json())
    if not is_following:
        return 0 if verb else 1
    return exit_code(status, is_rollback=verb == "rollback")


def _confirm(place: Workplace, words: Sequence[str]) -> None:
    attempt = launch.undoable(place)
    if attempt.outcome == "updated":
        _say(f"Muster's databases go back to {attempt.at[:16]} UTC.")
        if (
            not {"--yes", "-y"} & set(words)
            and input(f"To confirm, type {attempt.old}: ") != attempt.old
        ):
            raise InvalidRequest("Nothing was changed.")


def _follow(place: Workplace, goes_on: Callable[[], bool]) -> None:
    """Print each step. The updater has its own deadlines."""
    shown = ""
    while goes_on() and launch.is_running(place):
        status = place.read()
        step = "bringing the machines up to date" if status.machines_behind else shown
        if status.latest and status.latest.outcome == "unfinished":
            step = _STEPS[status.latest.step]
        if step != shown:
            _say(f"{time.strftime('%T')} {(shown := step)}")
        time.sleep(0.2)


def _say(*lines: str) -> None:
    sys.stderr.writelines(f"{line}\n" for line in lines)
