"""The role `expert` on a machine with a graphics card, which a fake llama.cpp claims to see."""

import json
import platform
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest
import yaml

from fleet.cluster import credentials
from fleet.models.choices import order_path
from lab.proxy_process import ensure_proxy
from tasks.machines.ansible.events import End
from tasks.models.llama_cpp.llama_recipe import PROGRAMS
from tests.support.cluster import Cluster, cluster_of
from tests.support.laboratory import inside

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]

SERVER = """#!/bin/sh
case $1 in
--list-devices) cat /srv/devices ;;
*) echo "$@" ;;
esac
"""
# It is asked for its host and port like the real one, and listens there.
CARD = """#!/usr/bin/python3
import socket, sys
with socket.create_server((sys.argv[2], int(sys.argv[4]))) as server:
    while True:
        server.accept()[0].close()
"""
PORT = ("--port", "1")


@pytest.fixture(scope="module")
def one(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    """A machine that gets this llama.cpp, and may use its card."""
    home = tmp_path_factory.mktemp("expert") / "home"
    with cluster_of(home) as made:
        ensure_proxy(made.settings)
        made.boot("a")
        made.choose()
        credentials.prepare(made.settings, list(made.machines.values()), datetime.now(UTC))
        engine = home / "bin"
        engine.mkdir()
        for name, text in zip(PROGRAMS, (SERVER, CARD), strict=True):
            (engine / name).write_text(text)
            (engine / name).chmod(0o755)
        order_path(made.settings).write_text(json.dumps(order(made, engine)))
        yield made


def order(made: Cluster, engine: Path) -> dict[str, object]:
    """What `muster model place` would write for this machine."""
    given = {
        "engines": [str(engine)],
        "command": f"/srv/muster/experts/{engine.name}/{PROGRAMS[0]}",
        "models": [],
        "shares": False,
        "graphics": True,
        "architecture": platform.machine(),
    }
    return {
        "served": [],
        "key": str(credentials.expert_key(made.settings)),
        "starter": str(engine / PROGRAMS[0]),
        "machines": {"a": given},
    }


def served(made: Cluster, devices: str, **variables: bool) -> str:
    """What llama.cpp is given by the job, with these devices and variables of the site."""
    inside(made.settings, "a", "sh", "-c", f"echo '{devices}' > /srv/devices")
    inside(made.settings, "a", "sh", "-c", "systemctl stop muster-graphics || true")
    file = made.settings.site / "inventory" / "group_vars" / "machines.yaml"
    file.write_text(yaml.safe_dump(yaml.safe_load(file.read_text()) | variables))
    result = made.play("experts.yaml")
    assert End.SUCCESSFUL == result.end, result
    return inside(made.settings, "a", "/srv/muster/experts/serve", *PORT)


def test_a_model_gets_the_help_of_the_card(one: Cluster) -> None:
    """As long as the card's service answers."""
    assert "--port 1 --rpc 127.0.0.1:5586 --fit on" == served(one, "Vulkan0: Radeon RX 580")
    inside(one.settings, "a", "systemctl", "stop", "muster-graphics")
    assert "--port 1" == inside(one.settings, "a", "/srv/muster/experts/serve", *PORT)


@pytest.mark.parametrize("devices", ["", "Vulkan0: NVIDIA GeForce GTX 970 (NVK GM204)"])
def test_a_card_that_would_not_help_is_left_alone(one: Cluster, devices: str) -> None:
    """Without a driver, or with the slow one for NVIDIA's cards."""
    assert "--port 1" == served(one, devices)


def test_the_owner_keeps_the_card(one: Cluster) -> None:
    """The variable leaves it to whoever sits in front of the machine."""
    assert "--port 1" == served(one, "Vulkan0: Radeon RX 580", expert_graphics=False)


def test_a_damaged_llama_cpp_is_replaced(one: Cluster) -> None:
    """A power cut can leave an empty file."""
    damaged = f"/srv/muster/experts/bin/{PROGRAMS[0]}"
    inside(one.settings, "a", "truncate", "--size=0", damaged)
    assert "--port 1" == served(one, "")
