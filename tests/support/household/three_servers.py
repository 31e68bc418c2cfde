"""A control node and two members, all three the cluster's servers, and a room on a member."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import yaml

from fleet.base.checksums import sha256_of
from fleet.home.settings import Settings
from lab.control_node import MODELS_FOLDER
from lab.proxy_process import ensure_proxy
from lab.wheels import WHEELS, bring_wheels
from runtime.up.laboratory.cluster_programs import ensure_consul, ensure_nomad
from tests.support.backups import keep_kit
from tests.support.control_node import NAME
from tests.support.fake_house import FakeHouse, fake_house, fit_fake_card
from tests.support.household.house import KEEPER, OTHER, House
from tests.support.kernel_machine import INSTALL
from tests.support.laboratory import require_laboratory
from tests.support.lan import LanStand
from tests.support.laptop import SECONDS, Laptop
from tests.support.updates import publish_checkout
from tests.support.waiting import wait_for

ROOM = "kitchen"
PATIENCE = 90
"""Seconds of silence before a takeover; the least that Muster allows."""
# What would need the Internet, or a language model.
_OFFLINE = {
    "provisioning_api_compiler": False,
    "provisioning_api_embeddings": False,
    "provisioning_api_settings": {
        "local_expert": False,
        "embedder": "off",
        "offline": True,
        "models_folder": MODELS_FOLDER,
        "connect_timeout": 30,
        "start_timeout": 600,
        "takeover_after": PATIENCE,
    },
}


@contextmanager
def empty_house(folder: Path) -> Iterator[tuple[House, FakeHouse]]:
    """A router, and the air of the room. Muster never runs on the laptop."""
    require_laboratory()
    settings = Settings(home=folder / "lab", lab_subnet="10.214.55.0/24", lab_reservations=False)
    with closing(LanStand(settings)) as stand:
        stand.start_router()
        ensure_proxy(stand.settings)
        with fake_house(stand.settings, {ROOM: [ROOM]}) as air:
            yield House(Laptop(stand, folder)), air


def buy_pc(house: House, pc: str, hostname: str = "") -> None:
    """It gets copies of all that a real PC would download from elsewhere than Debian."""
    house.add_pc(pc, hostname)
    node = house.node_of(pc)
    bring_wheels(house.lab, node.machine)
    (node.root / "etc/pip.conf").write_text(f"[global]\nno-index = true\nfind-links = {WHEELS}\n")
    node.bring_speech_models()
    house.laptop.offer_cluster_programs(node)


def clone_muster(house: House, pc: str) -> None:
    variables: dict[str, object] = dict(_OFFLINE)
    for name, ensure in (("consul", ensure_consul), ("nomad", ensure_nomad)):
        variables[f"{name}_file"] = f"/srv/{name}"
        variables[f"{name}_file_sha256"] = sha256_of(ensure(house.lab))
    house.on(pc, f"{INSTALL} git; git clone -q {house.bring_source(pc)} /root/muster")
    (house.root(pc) / "root/muster/inventory/group_vars/all.yml").write_text(yaml.dump(variables))


def install_control_node(house: House) -> None:
    publish_checkout(house.source)
    clone_muster(house, NAME)
    house.on(NAME, "muster/muster control-node install --no-boot-files --yes")
    house.control = NAME
    house.muster("cluster", "create", "--servers=1", "--yes")


def add_member(house: House, pc: str) -> None:
    def is_ready() -> bool:
        (state,) = (each["state"] for each in house.node.machines() if each["name"] == pc)
        assert "failed" != state, house.on(house.control, "cat /var/lib/muster/TODO.md")
        return "ready" == state

    house.on(pc, house.muster("machine", "add", pc, "--json")["command"])
    wait_for(f"{pc} to be ready", is_ready, SECONDS)


def set_up_two(house: House) -> None:
    """The control node is the only server, and OTHER has the backups."""
    for pc in NAME, OTHER:
        buy_pc(house, pc)
    install_control_node(house)
    add_member(house, OTHER)
    house.muster("backup", "setup", "--yes")
    keep_kit(house.muster)
    make_key(house)


def make_key(house: House) -> None:
    made = house.muster("key", "create", "tablet", "--role=operator", "--yes", "--json")
    house.laptop.key = made["key"]


def add_third(house: House) -> None:
    """KEEPER joins, and all three become servers."""
    buy_pc(house, KEEPER)
    add_member(house, KEEPER)
    house.muster("cluster", "create", "--servers=3", "--yes")


def add_room(house: House) -> None:
    fit_fake_card(house.lab, KEEPER, ROOM)
    house.muster("room", "add", ROOM, "--on", KEEPER, "--yes")
