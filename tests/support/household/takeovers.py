"""A household with a standby: what its owner does, and what must hold whatever happens."""

import json
import os
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from threading import Event, Thread
from typing import Any

from agent_app.records import room_conversation
from lab import machine
from lab.store import load_record
from tests.support import restic_locks, speech
from tests.support.fake_house import FakeHouse
from tests.support.household import events
from tests.support.household.checks import log
from tests.support.household.house import House
from tests.support.household.phone import Phone
from tests.support.household.three_servers import ROOM
from tests.support.laptop import SECONDS
from tests.support.room_talk import Person
from tests.support.waiting import wait_for

_LOOK_SECONDS = 2.0
_SETTLE_SECONDS = 420


class Household:
    """`house.control` is where Muster is expected. `rung` has the reminders' texts."""

    def __init__(self, house: House, air: FakeHouse) -> None:
        self.house, self.air, self.phone = house, air, Phone(house)
        self.person = Person(air, ROOM, {ROOM: 1.0})
        self.notifications = events.receive_notifications(house)
        self.standby, self.rung, self.quiet_since = "", list[str](), air.now
        self.household_key, self.left_locks = "", set[Path]()
        self.addresses = {pc: house.address(pc) for pc in house.pcs}

    def make_standby(self, pc: str) -> None:
        began = time.monotonic()
        self.house.muster("control-node", "standby", pc, "--yes")
        log.info("Making %s the standby took %d s.", pc, time.monotonic() - began)
        self.standby = pc
        self.wait_for_verdict("following")

    def standbys_view(self) -> dict[str, Any]:
        file = self.house.root(self.standby) / "run/muster-standby/status.json"
        try:
            return json.loads(file.read_bytes())
        except FileNotFoundError:
            return {}

    def wait_for_verdict(self, verdict: str) -> None:
        wait_for(verdict, lambda: verdict == self.standbys_view().get("verdict"), SECONDS)

    def wait_for_decision(self) -> float:
        wait_for("the decision", lambda: self.standbys_view().get("is_taking_over"), SECONDS)
        return time.monotonic()

    def wait_for_successor(self) -> float:
        """The time of its first answer at muster.local, to the phone's old sign-in."""
        self.house.control, self.standby = self.standby, ""
        wait_for("the successor's page", self.phone.is_let_in, SECONDS)
        assert self.phone.says("What time is it?")["text"]
        return time.monotonic()

    def is_armed(self) -> bool:
        return json.loads(self._freshness_file().read_bytes())["is_armed"]

    def wait_until_armed(self) -> None:
        def is_armed() -> bool:
            return self.standbys_view().get("verdict") == "following" and self.is_armed()

        wait_for("the standby to be armed", is_armed, SECONDS)

    def backdate_standbys_fault(self) -> None:
        """Skip the five minutes for which Muster waits before it reports the fault."""
        file = self._freshness_file()
        if (state := json.loads(file.read_bytes()))["watched_until"] is None:
            since = datetime.now(UTC) - timedelta(minutes=6)
            file.write_text(json.dumps(state | {"since": since.isoformat()}))

    def watchers(self) -> list[str]:
        """The members that would report the control node's death in the standby's place."""
        order = "var/lib/muster-watcher/order.json"
        return [pc for pc in self.house.pcs if (self.house.root(pc) / order).exists()]

    @contextmanager
    def repository_locked(self) -> Iterator[None]:
        """A restic on the control node holds an exclusive lock, until the block ends or it dies."""
        pc, root = self.house.control, self.house.root(self.house.control)
        (root / "run/hold.py").write_bytes(Path(restic_locks.__file__).read_bytes())
        script = """mkfifo --mode=666 /run/hold.pipe; chmod 644 /run/hold.py
            systemd-run --uid=musterd -p Restart=on-failure -p RestartSec=5 \
                -E MUSTER_CONFIG=/etc/muster/muster.toml \
                /opt/muster/.venv/bin/python -P /run/hold.py /run/hold.pipe"""
        self.house.on(pc, script)
        pipe = root / "run/hold.pipe"
        writer = wait_for("the lock", lambda: restic_locks.has_reader(pipe), _SETTLE_SECONDS)
        try:
            yield
        finally:
            os.close(writer)

    def wait_for_room(self) -> None:
        def listens() -> bool:
            return ["listening"] == [each["state"] for each in self.phone.call("GET", "/api/rooms")]

        wait_for("the room to listen", listens, _SETTLE_SECONDS)

    def wait_for_member(self, pc: str) -> None:
        """A former control node has stopped its Muster, and works in the cluster."""

        def is_member() -> bool:
            (own,) = (each for each in self.house.node.machines() if each["name"] == pc)
            is_online = "'status': 'online'" in str(own["health"])
            return (
                is_online and "The cluster works" in self.house.attempt("cluster", "status").stdout
            )

        markers = [self.house.root(pc) / "etc/muster" / x for x in ("superseded", "standby")]
        wait_for(f"{pc} to stop Muster", lambda: any(map(Path.exists, markers)), _SETTLE_SECONDS)
        wait_for(f"{pc} to work in the cluster", is_member, _SETTLE_SECONDS)

    def reboot(self, pc: str) -> None:
        os.sync()  # or its shutdown would write all PCs' files, which can take over a minute
        machine.stop(self.house.lab, pc, timeout=SECONDS)
        self.house.pcs.remove(pc)
        self.house.switch_on(pc)

    @contextmanager
    def no_takeover(self) -> Iterator[None]:
        """After this block, the standby follows the same control node again."""
        yield
        wait_for("the page", self.phone.is_let_in, SECONDS)
        self.wait_until_armed()
        assert not self.standbys_view()["attempts"]

    def remind(self, text: str, when: str) -> None:
        reminder = {"text": text, "when": when, "conversation": room_conversation(ROOM)}
        self.phone.call("POST", "/api/reminders", reminder)

    def hears_ring(self, text: str, since: float) -> None:
        """Listen for a reminder, and dismiss it."""
        log.info("Heard in the %s: %s", ROOM, heard := self.person.hears(text, since))
        assert not [each for each in self.rung if each in heard]
        speech.synthesize("Stop.")  # beforehand, to be in time for the pause between two rings
        self.air.next_sound(ROOM, self.air.now, gap=1.0)
        self.person.hears("dismissed", self.person.says("Stop."))
        self.rung.append(text)
        wait_for("silence", lambda: not self.air.sounds(ROOM, self.air.now - 3))
        self.quiet_since = self.air.now

    @contextmanager
    def cable_pulled(self, pc: str) -> Iterator[None]:
        port = f"m{load_record(self.house.lab, pc).number}"
        link = ["ip", "-n", self.house.laptop.stand.netns, "link", "set", port]
        subprocess.run([*link, "down"], check=True)
        try:
            yield
        finally:
            subprocess.run([*link, "up"], check=True)

    @contextmanager
    def watched(self) -> Iterator[None]:
        """At no time in this block do two PCs let the phone in, or one a revoked key."""
        faults, has_ended = list[str](), Event()
        watcher = Thread(target=self._watch, args=(faults, has_ended))
        watcher.start()
        try:
            yield
            self.check()
        finally:
            has_ended.set()
            watcher.join()
        assert not faults, faults

    def check(self) -> None:
        house, phone = self.house, self.phone
        wanted = {self.addresses[house.control]}
        wait_for(f"muster.local at {wanted}", lambda: wanted == phone.addresses(), _SETTLE_SECONDS)
        wait_for("the page", phone.is_let_in, _SETTLE_SECONDS)
        wait_for("the only agent", lambda: [house.control] == self._agents(), _SETTLE_SECONDS)
        assert phone.is_let_in(key=house.laptop.key)
        assert not [key for key in house.revoked if phone.is_let_in(key=key)]
        assert not [each for each in self.notifications if b"pipecatapp is down" in each]
        for text in self.rung:
            assert 1 == sum(text in each for each in phone.notices(room_conversation(ROOM))), text
            assert not [each for each in self.notifications if text.encode() in each]
        heard = [
            f"{start - self.quiet_since:.0f} s later: {self.air.transcript(ROOM, start, end)}"
            for start, end in self.air.sounds(ROOM, self.quiet_since)
        ]
        assert not heard, f"the room has rung again, {heard}"

    def _freshness_file(self) -> Path:
        return self.house.root(self.house.control) / "var/lib/muster/run/standby.json"

    def _agents(self) -> list[str]:
        count = r"pgrep --count --full '^\S*python -m agent_app.app' || :"
        return [pc for pc in self.house.pcs for _ in range(int(self.house.on(pc, count)))]

    def _watch(self, faults: list[str], has_ended: Event) -> None:
        """The revoked keys are tried only after a change, since many failures lock a device out."""
        before = set[str]()
        while not has_ended.wait(_LOOK_SECONDS):
            revoked, places = list(self.house.revoked), dict(self.addresses)
            answering = {pc for pc, at in places.items() if self.phone.is_let_in(at=at)}
            if len(answering) > 1:
                faults.append(f"{time.strftime('%T')}: {sorted(answering)} answer")
            faults += [
                f"{time.strftime('%T')}: {pc} accepts a revoked key"
                for pc in answering - before
                if any(self.phone.is_let_in(key=key, at=places[pc]) for key in revoked)
            ]
            before = answering
