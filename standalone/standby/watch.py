"""`python -m standalone.standby.watch USER`: watch the control node, and take over when it is dead.

It runs as root in the unit muster-standby. A takeover has two steps. `adopt` restores the copy and
changes nothing outside, so it is dropped if the control node comes back meanwhile. `commit` tells
the machines of the new term, and from then on there is no way back, not even after a power cut.
"""

from __future__ import annotations

import logging
import select
import shutil
import socket
import subprocess
import sys
import time
from dataclasses import replace

from standalone.base import router
from standalone.base.failure_output import cause_in
from standalone.base.programs import output_or_nothing
from standalone.member import control_node_watcher
from standalone.standby import consul, status
from standalone.standby.decision import Look, Verdict, verdict
from standalone.standby.place import Order, Place

logger = logging.getLogger(__name__)

_EVERY_SECONDS = 5.0
_CALL_SECONDS = 12.0
# Each probe of SSH is a line in the control node's log.
_PROBE_SECONDS = 20.0
_UNFOLLOWED_SECONDS = 600.0
_RETRY_SECONDS = 120.0
_STEP = (sys.executable, "-P", "-m", "cli.control_node.arrival")


class Watch:
    """Watches the control node, and takes over when it is dead.

    Times are monotonic and count from this program's start, so a power cut restarts the wait.
    """

    def __init__(self, place: Place) -> None:
        self._place = place
        self._started_at = self._answered_at = self._retry_at = self._notify_at = time.monotonic()
        self._probed_at, self._has_answered = -_PROBE_SECONDS, False
        self._status = status.Status(control="", verdict="waiting")

    def round(self, *, is_asked: bool) -> None:
        """Only a round that ends counts as a sign of life, so a crash in a loop gives none."""
        self._look_and_act(is_asked=is_asked)
        self._place.note_round()

    def _look_and_act(self, *, is_asked: bool) -> None:
        place, order = self._place, self._place.order()
        if order is None:
            status.write(self._status)
            return
        if (latest := place.latest_term()) > order.term:
            if place.loaded.exists() and place.loaded.read_text() == str(latest):
                self._run("commit")  # it has reached the machines, and was cut short
            else:  # another computer is the control node now, and has not called
                self._publish(control=order.control, verdict="following")
            return
        found = self._decide(order, is_final=is_asked)
        if found == "following":
            self._forget_outage()
        elif is_asked:
            place.asked.touch()
            self._retry_at = 0
        has_copy = self._status.recent_at is not None and self._status.rest_at is not None
        if has_copy and self._is_due(found) and time.monotonic() >= self._retry_at:
            self._take_over(order)
        elif found == "by_hand":
            self._notify(order, "silent")

    def _decide(self, order: Order, *, is_final: bool = False) -> Verdict:
        place = self._place
        look = Look(silence=0, patience=order.patience, is_answering=True)
        if not self._answers(order, is_final=is_final):
            look = Look(
                silence=time.monotonic() - self._answered_at,
                patience=order.patience,
                is_planned=time.time() < order.rests_until,
                is_followed=not place.unfollowed.exists(),
                has_router=router.is_connected(order.host, unless=order.host),
                licence=consul.licence(order),
            )
        if (found := verdict(look)) != self._status.verdict:
            logger.info("%s: %s, from %s", order.control, found, look)
        rest = place.label("rest")
        times = {"recent_at": place.recent_at(), "rest_at": rest and rest["at"]}
        self._publish(control=order.control, verdict=found, **times)
        return found

    def _answers(self, order: Order, *, is_final: bool) -> bool:
        """Whether the control node is alive, by Muster's heartbeats, Consul's gossip or SSH.

        Heartbeats alone are not enough, because an update stops Muster while the PC runs on.
        """
        now, call = time.monotonic(), self._place.last_call()
        heard_at = call.heard_at if call else -_CALL_SECONDS
        self._answered_at = max(self._answered_at, heard_at)
        if now - heard_at < _CALL_SECONDS:
            return True
        if is_final or now - self._probed_at >= _PROBE_SECONDS:
            self._probed_at = now
            self._has_answered = consul.hears(order) or _greets(order)
            if self._has_answered:
                self._answered_at = time.monotonic()
        if self._has_answered and now - max(heard_at, self._started_at) > _UNFOLLOWED_SECONDS:
            self._place.unfollowed.touch()
        return self._has_answered

    def _is_due(self, found: Verdict) -> bool:
        return found == "take_over" or (found != "following" and self._place.asked.exists())

    def _take_over(self, order: Order) -> None:
        logger.info("Taking over from %s.", order.control)
        self._publish(is_taking_over=True, error="")
        error = self._run("adopt")
        if not error and not self._is_due(self._decide(order, is_final=True)):
            error = f"{order.control} may be alive after all, so nothing was changed."
        elif error := error or self._run("commit"):
            self._notify(order, "failed")
            self._retry_at = time.monotonic() + _RETRY_SECONDS * 2 ** min(self._status.attempts, 5)
        if error:
            logger.warning("%s", error)
            self._publish(is_taking_over=False, error=error, attempts=self._status.attempts + 1)

    def _run(self, step: str) -> str:
        """Run a takeover step in a child process; return its error message, or "" on success."""
        done = subprocess.run([*_STEP, step], stderr=subprocess.PIPE, text=True, check=False)
        sys.stderr.write(done.stderr)
        return (cause_in(done.stderr) or f"The step {step} failed.") if done.returncode else ""

    def _notify(self, order: Order, occasion: str) -> None:
        """Send the occasion's notification, at most once per target and outage."""
        if time.monotonic() >= self._notify_at:
            title, body = order.messages[occasion]
            record = self._place.folder / f"sent-{occasion}"
            control_node_watcher.notify({"urls": order.urls, "title": title, "body": body}, record)
            self._notify_at = time.monotonic() + _RETRY_SECONDS

    def _forget_outage(self) -> None:
        place = self._place
        for file in (place.asked, place.loaded, *place.folder.glob("sent-*")):
            file.unlink(missing_ok=True)

    def _publish(self, **changes: object) -> None:
        self._status = replace(self._status, **changes)  # type: ignore[arg-type]
        status.write(self._status)


def _greets(order: Order) -> bool:
    """Whether the control node's SSH server answers with a known host key.

    The key is checked because another PC may have that address after a power cut.
    """
    shown = output_or_nothing(["ssh-keyscan", "-T", "10", "-p", str(order.port), order.host])
    keys = {" ".join(line.split()[1:]) for line in shown.splitlines() if not line.startswith("#")}
    return bool(keys.intersection(order.host_keys or keys))


def main(user: str) -> None:
    logging.basicConfig(level=logging.INFO, format="%(message)s")
    place = Place()
    watch, is_asked = Watch(place), False
    status.REQUESTS.unlink(missing_ok=True)
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as requests:
        requests.bind(str(status.REQUESTS))
        status.REQUESTS.chmod(0o600)
        shutil.chown(status.REQUESTS, user)
        while place.is_dormant:
            watch.round(is_asked=is_asked)
            if place.is_dormant:
                ready, _, _ = select.select([requests], [], [], _EVERY_SECONDS)
                is_asked = bool(ready and requests.recv(64))


if __name__ == "__main__":
    main(sys.argv[1])
