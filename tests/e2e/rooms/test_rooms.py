"""Two rooms on laboratory machines, with real sshd, ALSA's tools, the wake-word model, Whisper,
Piper, SmolLM3 3B and SmolVLM. Sound cards and camera are fakes, and the voices are synthetic.

Both microphones hear both speakers undamped. The tests build on each other, in their order.
"""

import io
import subprocess
from base64 import b64encode
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from datetime import UTC, datetime
from typing import Any

import httpx
import numpy as np
import pytest
from PIL import Image, ImageDraw

from clients.voice.connection import CHUNK_BYTES
from fleet.models.local_expert import read_status
from fleet.rooms.gate import wake_word_detector
from fleet.rooms.records import statuses
from lab import machine as lab_machine
from lab.addresses import lab_subnet
from tests.e2e.conftest import StartStand
from tests.e2e.owner import Owner
from tests.support import speech
from tests.support.fake_house import FakeHouse, espeak, fake_house, fit_fake_card
from tests.support.laboratory import inside
from tests.support.llama_server import model_file
from tests.support.muster_up import Stand
from tests.support.room_talk import WAKE_WORD, Person, wait_for_state
from tests.support.unrelated_speech import unrelated_speech
from tests.support.waiting import wait_for

MODEL = "smollm3-3b"
MACHINES = {"kitchen": "lab-1", "hall": "lab-2"}
ECHOES = dict.fromkeys(MACHINES, tuple(MACHINES))
COUNT, TWO = "How many machines are there?", r"\b(2|two) computers"
WAKE_WORD_BY_PIPER = "Okay, naboo. Okay nabu! Okay nahboo. Okay, naboo."
_FAKE_CAMERA = """
echo "$0" | base64 -d > /root/view.jpg
echo 'exec /usr/bin/fswebcam --device FILE:/root/view.jpg "$@"' > /usr/local/bin/fswebcam
chmod +x /usr/local/bin/fswebcam
"""
# This microphone has no clock, so it delivers a recording as fast as Muster takes it.
_MICROPHONE_FROM_FIFO = """
cp /etc/asound.conf /root/asound.conf
mkfifo /run/microphone
sed -i 's|capture.pcm .*|capture.pcm { type file; slave.pcm null; file "/dev/null"; \
infile "/run/microphone" }|' /etc/asound.conf
"""

# The first run downloads 6 GB and converts them.
pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]


class Home:
    """Muster and its house, which lives in the laboratory's network and so ends with it."""

    def __init__(self, stand: Stand) -> None:
        self.stand, self.settings = stand, stand.settings
        self._stack = ExitStack()
        self.house = self.open_house()

    def open_house(self) -> FakeHouse:
        self.house = self._stack.enter_context(fake_house(self.settings, ECHOES))
        return self.house

    def close(self) -> None:
        self._stack.close()

    def person(self, room: str, next_door: float = 0.0) -> Person:
        return Person(self.house, room, dict.fromkeys(MACHINES, next_door) | {room: 1.0})

    def messages(self, room: str, role: str) -> list[dict[str, Any]]:
        with closing(Owner(self.settings, f"room-{room}")) as owner:
            answer = owner.http.get(f"/api/conversations/{owner.conversation}/messages")
        return [each for each in answer.raise_for_status().json() if each["role"] == role]

    def turns(self) -> dict[str, int]:
        return {room: len(self.messages(room, "user")) for room in MACHINES}

    def turns_since(self, before: dict[str, int]) -> dict[str, int]:
        return {room: count - before[room] for room, count in self.turns().items()}

    def wait_until_listening(self) -> None:
        wait_for_state(self.settings, "listening", *MACHINES)


@pytest.fixture(scope="module")
def home(start_stand: StartStand) -> Iterator[Home]:
    model_file(MODEL)
    model_file("smolvlm-256m")
    stand = start_stand(2, agent=True, local_expert_model=MODEL)
    stand.start()
    stand.wait_until_up()
    for room, machine in MACHINES.items():
        fit_fake_card(stand.settings, machine, room)
    with closing(Home(stand)) as home:
        yield home


def show(what: str, heard: object) -> None:
    print(f"{what}: {heard}")  # noqa: T201


def test_rooms_are_added(home: Home) -> None:
    """ALSA's tools are installed, a muted microphone is unmuted, and the test sound is played."""
    for room, machine in MACHINES.items():
        assert "" == home.stand.on_machine(machine, "sh", "-c", "command -v arecord")
        home.house.mute(room)
        began = home.house.now
        said = home.stand.muster("room", "add", room, "--on", machine, "--yes")
        show("room add", said)
        assert "Turned up: Capture" in said
        assert f"The room {room} is set up" in said
        assert home.house.sounds(room, began)
    home.wait_until_listening()
    listed = {(x["name"], x["on"], x["state"]) for x in home.stand.muster_json("room", "list")}
    assert {(room, machine, "listening") for room, machine in MACHINES.items()} == listed


def test_a_microphone_that_is_switched_off_makes_its_room_deaf(home: Home) -> None:
    """It stays so during the next tests, in which its condition has the time to appear."""
    home.house.mute("hall")
    wait_for_state(home.settings, "deaf", "hall")


def test_a_timer_rings_where_it_was_set_until_it_is_stopped(home: Home) -> None:
    cook, house, began = home.person("kitchen"), home.house, home.house.now
    show("timer", cook.asks("Set a timer for one minute.", r"started.*(1|one) minute"))
    speech.synthesize("Stop.")
    show("ring", cook.hears("timer is up", house.now))
    house.next_sound("kitchen", house.now, gap=1.0)  # it rings again
    stopped = cook.says("Stop.")
    show("stop", cook.hears("dismissed", stopped))
    quiet = house.now
    house.wait_until(quiet + 15)  # two rings' time
    assert [] == house.sounds("kitchen", quiet)
    assert [] == house.sounds("hall", began)
    assert {"kitchen": 2, "hall": 0} == home.turns()


def test_the_fleet_is_asked_about_and_a_follow_up_needs_no_wake_word(home: Home) -> None:
    cook, follow_up = home.person("kitchen"), "What time is it?"
    speech.synthesize(follow_up, cook.voice)  # ahead, because the room waits only a few seconds
    show("fleet", cook.asks(COUNT, TWO))
    show("follow-up", cook.hears(r"\bit('s| is) \d", cook.says(follow_up)))
    cook.lets_the_conversation_end()


def test_the_language_model_answers(home: Home) -> None:
    wait_for("the model", lambda: (it := read_status(home.settings.home)) and it.is_served, 600)
    cook = home.person("kitchen")
    show(MODEL, cook.asks("What is the capital of France?", "paris"))
    written = home.messages("kitchen", "assistant")[-1]
    show("written", written["text"])
    assert "local" == written["meta"]["expert"]
    cook.lets_the_conversation_end()


def test_a_picture_is_taken_only_if_the_owner_allows_it(home: Home) -> None:
    view, jpeg = Image.new("RGB", (400, 400), "white"), io.BytesIO()
    ImageDraw.Draw(view).ellipse((80, 80, 320, 320), "blue")
    view.save(jpeg, "JPEG")
    inside(home.settings, "lab-1", "sh", "-ec", _FAKE_CAMERA, b64encode(jpeg.getvalue()).decode())
    show("camera off", home.person("kitchen").asks("What do you see?", "may not use the camera"))
    began = datetime.now(UTC)
    home.stand.muster("room", "set", "kitchen", "--camera", "on", "--yes")
    wait_for("the room's restart", lambda: statuses(home.settings)["kitchen"].since > began)
    wait_for_state(home.settings, "listening", "kitchen")
    show("camera on", home.person("kitchen").asks("What do you see?", "blue|circle"))


def test_a_deaf_room_is_a_condition_that_its_test_repairs(home: Home) -> None:
    key = {"Authorization": f"Bearer {home.settings.operator_key_file.read_text().strip()}"}

    def is_reported() -> bool:
        url = f"{home.settings.own_api_url}/api/v1/status?machines=0"
        status = httpx.get(url, headers=key, timeout=30, trust_env=False).json()
        return "room_deaf:lab-2:hall" in {each["id"] for each in status["attention"]}

    wait_for("the condition", is_reported, 300)
    show("room list", home.stand.muster("room", "list"))
    assert "Turned up: Capture" in home.stand.muster("room", "test", "hall")
    home.wait_until_listening()
    wait_for("the condition's end", lambda: not is_reported())


@pytest.mark.parametrize(("near", "far"), [("kitchen", "hall"), ("hall", "kitchen")])
def test_only_the_nearer_room_answers(home: Home, near: str, far: str) -> None:
    person, before, began = home.person(near, next_door=0.5), home.turns(), home.house.now
    show(f"nearer the {near}", person.asks(COUNT, TWO))
    person.lets_the_conversation_end()
    assert wakes_in(home.house, far, began), "the other room did not hear the wake word"
    assert [] == home.house.sounds(far, began)
    assert {near: 1, far: 0} == home.turns_since(before)


def wakes_in(house: FakeHouse, room: str, since: float) -> int:
    """How often the wake-word model alone fires on what the room's microphone has heard."""
    pcm = house.recording(f"{room}_microphone", since).tobytes()
    detect = wake_word_detector(WAKE_WORD.replace(" ", "_"))
    return sum(detect(pcm[at : at + CHUNK_BYTES]) for at in range(0, len(pcm), CHUNK_BYTES))


def test_muster_does_not_wake_itself(home: Home) -> None:
    """It says its wake word so that the model fires in both rooms. A question is then not heard."""
    person, house = home.person("kitchen", next_door=0.5), home.house
    before, began = home.turns(), house.now
    with closing(Owner(home.settings, "main")) as owner:
        owner.says(f"tell the kitchen that dinner is ready. {WAKE_WORD_BY_PIPER}")
    show("message", person.hears("dinner is ready", began))
    assert all(wakes_in(house, room, began) for room in MACHINES)
    asked = person.says(COUNT)
    person.lets_the_conversation_end()
    assert [] == house.sounds("kitchen", asked) + house.sounds("hall", began)
    assert {"kitchen": 0, "hall": 0} == home.turns_since(before)


def test_a_muted_room_records_nothing(home: Home) -> None:
    home.stand.muster("room", "mute", "hall")
    wait_for_state(home.settings, "muted", "hall")
    wait_for("arecord to end", lambda: not home.stand.on_machine("lab-2", "pidof", "arecord"))


def test_twenty_minutes_of_unrelated_speech_start_no_turn(home: Home) -> None:
    """They pass through arecord, SSH and the hall's detector, faster than real time. Then the same
    microphone delivers the wake word and a question, which are answered.
    """
    talk, house, before = unrelated_speech(20 * 60), home.house, home.turns()
    hiss = np.random.default_rng(0).integers(-25, 25, CHUNK_BYTES * 5, np.int16).tobytes()
    inside(home.settings, "lab-2", "sh", "-ec", _MICROPHONE_FROM_FIFO)
    whole_chunks = f"dd bs={CHUNK_BYTES} iflag=fullblock status=none 1<>/run/microphone"
    feed = lab_machine.console_command(home.settings, "lab-2", ["sh", "-c", whole_chunks])
    with subprocess.Popen(feed, stdin=subprocess.PIPE) as feeder:

        def deliver(pcm: bytes) -> None:
            assert feeder.stdin is not None
            feeder.stdin.write(pcm)
            feeder.stdin.flush()

        def hiss_until(what: str, look: Callable[[], object]) -> None:
            wait_for(what, lambda: deliver(hiss) or look(), 300)

        def has_answered(sounds: list[tuple[float, float]]) -> bool:
            return any(start + 2 < end < house.now - 1 for start, end in sounds)

        try:
            home.stand.muster("room", "unmute", "hall")
            hiss_until("the hall", lambda: statuses(home.settings)["hall"].state == "listening")
            began, listening = house.now, statuses(home.settings)["hall"]
            deliver(talk)
            deliver(speech.silence(90))  # more than the pipes hold, so that all of it was heard
            show("twenty minutes", f"heard in {house.now - began:.0f} s")
            assert listening == statuses(home.settings)["hall"]
            assert [] == house.sounds("hall", began)
            deliver(hiss + espeak(WAKE_WORD) + speech.silence(1))
            hiss_until("the wake word's sound", lambda: house.sounds("hall", began))
            deliver(speech.synthesize(COUNT))
            hiss_until("the answer", lambda: has_answered(house.sounds("hall", began)))
        finally:
            home.stand.muster("room", "mute", "hall")
            wait_for_state(home.settings, "muted", "hall")
            feeder.kill()
            inside(home.settings, "lab-2", "mv", "/root/asound.conf", "/etc/asound.conf")
            home.stand.muster("room", "unmute", "hall")
    show("after twenty minutes", home.person("hall").hears(TWO, began))
    assert {"kitchen": 0, "hall": 1} == home.turns_since(before)


def test_a_microphone_that_stalls_is_opened_again(home: Home) -> None:
    home.wait_until_listening()
    inside(home.settings, "lab-2", "sh", "-c", "kill -STOP $(pidof arecord)")
    wait_for_state(home.settings, "deaf", "hall")
    home.wait_until_listening()
    show("after a stall", home.person("hall").asks(COUNT, TWO))


def test_it_answers_after_a_reboot_of_its_pc(home: Home) -> None:
    home.stand.on_machine("lab-1", "systemctl", "reboot")
    wait_for_state(home.settings, "off", "kitchen")
    home.wait_until_listening()
    show("after a reboot", home.person("kitchen").asks(COUNT, TWO))


def test_it_answers_after_the_agent_was_killed(home: Home) -> None:
    """No recorder stays behind, which would keep a real card busy."""
    assert 1 == home.stand.kill(home.stand.find("agent_app.app"))
    wait_for_state(home.settings, "stopped", "kitchen")
    home.wait_until_listening()
    show("after a crash", home.person("kitchen").asks(COUNT, TWO))
    assert 1 == len(home.stand.on_machine("lab-1", "pidof", "arecord").split())


def test_it_answers_after_a_restart_of_muster(home: Home) -> None:
    assert 0 == home.stand.stop()
    assert [] == home.stand.marked()
    home.close()
    home.stand.start()
    home.stand.wait_until_up()
    home.open_house()
    home.wait_until_listening()
    show("after a restart", home.person("hall").asks(COUNT, TWO))


def test_it_answers_at_a_new_address(home: Home) -> None:
    """Muster is told the address here. test_new_addresses.py shows how it finds one itself."""
    subnet = lab_subnet(home.settings)
    new = subnet.address(50)
    move = f"ip address flush dev eth0; ip address add {new}/{subnet.prefix_length} dev eth0"
    inside(home.settings, "lab-1", "sh", "-ec", move)
    wait_for_state(home.settings, "off", "kitchen")
    home.stand.muster("machine", "address", "lab-1", new, "--yes")
    home.wait_until_listening()
    show("at a new address", home.person("kitchen").asks(COUNT, TWO))
