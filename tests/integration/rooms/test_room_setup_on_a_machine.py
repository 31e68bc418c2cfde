"""Adding and testing a room, with a real sshd, ALSA's tools, and PulseAudio in place of a card."""

import os
import shutil
import subprocess
from contextlib import closing
from types import SimpleNamespace

import pytest

from catalogue.operation import Cluster, finish
from catalogue.parameters import values_in
from catalogue.rooms import setup as entries
from catalogue.state import HostActor
from clients.ssh.room_devices import RoomDevices
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from fleet.rooms import records as rooms
from standalone.base.errors import ConfigurationFailed
from tests.support.loopback_member import loopback_member
from tests.support.sample_fleet import add_machine
from tests.support.waiting import wait_for

pytestmark = pytest.mark.skipif(
    not all(map(shutil.which, ("arecord", "pulseaudio"))), reason="needs alsa-utils and pulseaudio"
)


@pytest.fixture(scope="module")
def house(tmp_path_factory):
    """The machine attic-3. Its microphone hears a steady tone."""
    top = tmp_path_factory.mktemp("room")
    (top / "alsa.conf").write_text("pcm.!default { type pulse }\nctl.!default { type pulse }\n")
    sound = {"PULSE_SERVER": f"unix:{top}/socket", "ALSA_CONFIG_PATH": f"{top}/alsa.conf"}
    env = os.environ | sound | {"HOME": str(top), "XDG_RUNTIME_DIR": str(top)}
    modules = "null-sink norewinds=1", "sine-source source_name=tone"
    modules += (f"native-protocol-unix socket={top}/socket auth-anonymous=1",)
    server = ["pulseaudio", "-n", "--exit-idle-time=-1", *(f"--load=module-{x}" for x in modules)]
    settings = Settings(home=top / "home")
    settings.home.mkdir()
    with closing(open_registry(settings.registry_url)) as registry:
        with registry.write() as session:
            add_machine(session, settings, "attic-3")
        with (
            loopback_member(settings, registry, top) as member,
            subprocess.Popen(server, env=env) as pulse,
            registry.read() as session,
        ):
            variables = " ".join(f"{name}={value}" for name, value in sound.items())
            for name in "arecord", "aplay", "amixer", "env", "timeout":
                member.script(name, f'{variables} exec {shutil.which(name)} "$@"')
            try:
                wait_for("PulseAudio", (top / "socket").exists)
                yield SimpleNamespace(
                    cluster=Cluster(settings, machines.listing(session)),
                    member=member,
                    amixer=lambda *words: subprocess.run(["amixer", *words], env=env, check=True),
                )
            finally:
                pulse.terminate()


def perform(house, entry, **given):
    """Run the steps as their flow does, but install nothing. Returns the result's sentence."""
    steps = entry.steps(house.cluster, **values_in(entry.parameters, given))
    next(steps)
    actor = SimpleNamespace(
        result=HostActor().result, step=lambda _, call: call(), install=lambda *_: None
    )
    return finish(steps, actor).sentence()


def test_a_muted_card_is_unmuted_and_heard_and_adding_again_keeps_the_switches(house):
    settings = house.cluster.settings
    house.amixer("sset", "Master", "0%", "mute")
    house.amixer("sset", "Capture", "nocap")
    said = perform(house, entries.add_room, room="kitchen", machine="attic-3")
    assert "Turned up: Master, Capture." in said
    assert "It hears." in said
    with rooms.editing(settings) as stored:
        stored["kitchen"] = muted = stored["kitchen"].model_copy(update={"muted": True})
    said = perform(house, entries.add_room, room="kitchen")
    assert "Turned up" not in said
    assert "microphone was not tried" in said
    assert {"kitchen": muted} == rooms.read(settings)

    with pytest.raises(ConfigurationFailed, match="The speaker was not found"):
        perform(house, entries.add_room, room="kitchen", speaker="Unplugged")
    assert {"kitchen": muted} == rooms.read(settings)


def test_a_microphone_that_is_switched_off_is_pure_silence(house):
    house.amixer("sset", "Capture", "nocap")
    assert 0 == RoomDevices(house.cluster.settings, *house.cluster.fleet).level("default")


def test_a_camera_needs_its_program_and_a_device(house):
    devices = RoomDevices(house.cluster.settings, *house.cluster.fleet)
    with pytest.raises(ConfigurationFailed, match="camera needs a program"):
        devices.picture()
    house.member.script("fswebcam", r"printf '\033[31mstat: No such file\n\033[0m' >&2")  # a fake
    with pytest.raises(ConfigurationFailed, match=r"camera was not found \(stat: No such file\)"):
        devices.picture()
