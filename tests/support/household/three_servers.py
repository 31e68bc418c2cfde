"""Households whose control node was installed from a clone, with one or two members."""

from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path

import yaml

from fleet.base.checksums import sha256_of
from fleet.home.settings import Settings
from lab.control_node import MODEL, MODELS_FOLDER
from lab.proxy_process import ensure_proxy
from lab.wheels import WHEELS, bring_wheels
from runtime.up.laboratory.cluster_programs import ensure_consul, ensure_nomad
from runtime.up.laboratory.control_agent import bring_models, expert_packages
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
# These would need the Internet.
_OFFLINE = {"provisioning_api_compiler": False, "provisioning_api_embeddings": False}
_SETTINGS = {
    "local_expert_model": MODEL,
    "embedder": "off",
    "offline": True,
    "models_folder": MODELS_FOLDER,
    "connect_timeout": 30,
    "start_timeout": 600,
    "takeover_after": PATIENCE,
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


def clone_muster(house: House, pc: str, *, with_model: bool = False) -> None:
    settings = _SETTINGS | {"local_expert": with_model}
    variables: dict[str, object] = {**_OFFLINE, "provisioning_api_settings": settings}
    if with_model:
        bring_wheels(house.lab, house.node_of(pc).machine, also=expert_packages())
        bring_models(house.lab, house.node_of(pc).machine)
    for name, ensure in (("consul", ensure_consul), ("nomad", ensure_nomad)):
        variables[f"{name}_file"] = f"/srv/{name}"
        variables[f"{name}_file_sha256"] = sha256_of(ensure(house.lab))
    house.on(pc, f"{INSTALL} git; git clone -q {house.bring_source(pc)} /root/muster")
    (house.root(pc) / "root/muster/inventory/group_vars/all.yml").write_text(yaml.dump(variables))


def set_up_two(house: House) -> None:
    """The control node is the only server, and has a language model. OTHER has the backups."""
    _set_up(house, [OTHER], servers=1, with_model=True)


def set_up_three(house: House) -> None:
    """All three are servers. OTHER has the backups, and KEEPER the room."""
    _set_up(house, [OTHER, KEEPER], servers=3, with_model=False)
    fit_fake_card(house.lab, KEEPER, ROOM)
    house.muster("room", "add", ROOM, "--on", KEEPER, "--yes")


def _set_up(house: House, members: Sequence[str], *, servers: int, with_model: bool) -> None:
    for pc in NAME, *members:
        buy_pc(house, pc)
    publish_checkout(house.source)
    clone_muster(house, NAME, with_model=with_model)
    house.on(NAME, "muster/muster control-node install --no-boot-files --yes")
    house.control = NAME
    _add_members(house, members)
    house.muster("cluster", "create", f"--servers={servers}", "--yes")
    house.muster("backup", "setup", "--on", OTHER, "--yes")
    keep_kit(house.muster)
    made = house.muster("key", "create", "tablet", "--role=operator", "--yes", "--json")
    house.laptop.key = made["key"]


def _add_members(house: House, pcs: Sequence[str]) -> None:
    def are_ready() -> bool:
        states = {each["state"] for each in house.node.machines()}
        assert "failed" not in states, house.on(house.control, "cat /var/lib/muster/TODO.md")
        return {"ready"} == states

    for pc in pcs:
        house.on(pc, house.muster("machine", "add", pc, "--no-careful", "--json")["command"])
    wait_for("the members to be ready", are_ready, SECONDS)
