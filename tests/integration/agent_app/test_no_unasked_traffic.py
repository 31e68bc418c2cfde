"""With warm caches, Muster tries no name or address: no connection in trust.md is then due."""

import asyncio
import os
import subprocess
import sys

import pytest

from clients.voice.wav import read_wav
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.support import quiet_journey, speech
from tests.support.sealed_network import destinations_of

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]


def test_up_a_memory_search_and_a_spoken_turn_contact_nobody(tmp_path_factory):
    folder, muster = tmp_path_factory.mktemp("quiet"), PRODUCT / "muster"
    variables = {
        "MUSTER_HOME": str(folder / "home"),
        "MUSTER_CACHE_DIR": str(Settings().cache_dir),
        "MUSTER_CONFIG": os.devnull,
        "MUSTER_LOCAL_EXPERT": "false",
    }
    subprocess.run([muster, "memory", "embeddings"], env=os.environ | variables, check=True)
    speech.transcribe(asyncio.run(speech.shared_engines().synthesize("Hello.", "en", 16_000)))
    (folder / "in.wav").write_bytes(speech.wav(speech.synthesize("Which machines are there?")))

    journey = [sys.executable, "-I", quiet_journey.__file__, muster]
    assert set() == destinations_of(journey, folder, **variables)
    assert not (folder / ".cache/Microsoft").exists()
    assert "computer" in speech.transcribe(read_wav(folder / "out.wav")).lower()


def test_names_and_addresses_of_native_programs_are_recorded(tmp_path):
    script = """
        getent hosts telemetry.example.org
        timeout 5 bash -c ': </dev/tcp/192.0.2.7/443'
        echo >/dev/udp/192.0.2.8/123
    """
    tried = destinations_of(["bash", "-c", script], tmp_path)
    assert {"telemetry.example.org", "192.0.2.7", "192.0.2.8"} <= tried


def test_onnxruntime_without_muster_leaves_its_device_id(tmp_path):
    destinations_of([sys.executable, "-c", "import onnxruntime"], tmp_path)
    assert (tmp_path / ".cache/Microsoft").exists()
